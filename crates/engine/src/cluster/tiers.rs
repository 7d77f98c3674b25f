//! Remote storage, as it is seen from outside the brokers.

use highwater_protocol::tiers::RemoteSegment;
use highwater_protocol::{BrokerId, Offset, PartitionId};

use super::{Cluster, Handling};
use crate::broker::Broker;

#[doc(hidden)]
impl Cluster {
    #[must_use]
    pub fn is_tiered(&self, partition: PartitionId) -> bool {
        self.config().tiering_of(partition).is_some()
    }

    #[must_use]
    pub fn is_remote_storage_down(&self) -> bool {
        self.hosts.remote.is_down
    }

    /// In the order of their upload.
    pub fn remote_segments(
        &self,
        partition: PartitionId,
    ) -> impl DoubleEndedIterator<Item = &RemoteSegment> {
        self.hosts.remote.logs.get(&partition).into_iter().flat_map(|it| it.segments())
    }

    /// How far the leader's log is uploaded.
    #[must_use]
    pub fn uploaded_end(&self, partition: PartitionId) -> Option<Offset> {
        Some(self.hosts.remote.uploaded(partition, &self.acting_leader(partition)?.log).0)
    }

    /// The bytes of a broker's log that are not uploaded.
    #[doc(hidden)]
    #[must_use]
    pub fn bytes_to_upload(&self, broker: BrokerId, partition: PartitionId) -> Option<u64> {
        let log = &self.replica(broker, partition).filter(|_| self.is_tiered(partition))?.log;
        let (uploaded, partial) = self.hosts.remote.uploaded(partition, log);
        Some(self.ledger.sizes.sum(log.range(uploaded, log.end())).saturating_sub(partial))
    }

    /// Whether a follower can't start its copy, because remote storage is down.
    #[must_use]
    pub fn awaits_remote_storage(&self, follower: BrokerId, partition: PartitionId) -> bool {
        self.is_remote_storage_down()
            && self.is_tiered(partition)
            && self.acting_leader(partition).zip(self.replica(follower, partition)).is_some_and(
                |(leader, own)| {
                    leader.log.is_remote(own.log.end())
                        || self.missing_bytes(leader.broker, follower, partition)
                            > self.hosts.log_size(leader.broker, partition) as i64
                },
            )
    }

    /// Whether a consumer's position is only in remote storage, which is down.
    #[must_use]
    pub fn reads_await_remote_storage(&self, partition: PartitionId) -> bool {
        self.is_remote_storage_down()
            && self.acting_leader(partition).is_some_and(|leader| {
                let consumer = self
                    .consumer()
                    .filter(|it| {
                        it.partition == partition && it.seeking == crate::consumer::Seeking::Done
                    })
                    .map(|it| it.position);
                self.groups()
                    .filter_map(|it| Some(it.reader_of(partition)?.1))
                    .chain(consumer)
                    .any(|it| leader.log.is_remote(it))
            })
    }

    pub(super) fn run_remote_log_tasks(&mut self) {
        if self.config().has_tiered_topics() {
            self.network
                .listening
                .minus(self.network.frozen)
                .iter()
                .for_each(|id| self.at_broker(id, Broker::run_remote_log_task));
        }
    }

    /// Preloaded records were written long ago, so uploads and local retention by size have dealt with them.
    pub(crate) fn tier_preloads(&mut self) {
        if self.config().has_tiered_topics() {
            self.run_remote_log_tasks();
            self.network
                .listening
                .iter()
                .for_each(|id| self.at_broker(id, Broker::delete_local_segments));
            self.hosts.storage.deleted.clear();
            self.settle(&mut Handling::of(None, &mut Vec::new()));
        }
    }
}

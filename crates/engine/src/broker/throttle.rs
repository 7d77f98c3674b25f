//! Limits the responses that a follower gets, by its replication quota, by the bytes transferred and to whole batches.

use highwater_protocol::fetch::{FetchReply, FetchRequest, whole_batches};
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, PartitionId};

use super::state::Broker;
use crate::network::FetchAnswerPart;
use crate::turn::Turn;

impl Broker {
    /// The most records of a partition that a follower may fetch now.
    pub(super) fn fetch_limit(
        &self,
        partition: PartitionId,
        request: &FetchRequest,
        turn: &Turn<'_>,
    ) -> u32 {
        let log = self.replica(partition).map(|replica| &replica.log);
        let splits_batch = |count| {
            let next = log.and_then(|log| log.entry(request.offset.plus(count)));
            next.is_some_and(|entry| turn.ledger.position_in_batch(entry.record) > 0)
        };
        let limit = whole_batches(self.room(partition, request.replica, turn), splits_batch);
        if !turn.ledger.has_sizes() {
            return limit;
        }
        (1..=self.transferred(partition, request, turn).min(limit))
            .rfind(|count| !splits_batch(*count))
            .unwrap_or(0)
    }

    /// How many entries have reached a follower with all their bytes.
    fn transferred(&self, partition: PartitionId, request: &FetchRequest, turn: &Turn<'_>) -> u32 {
        let Some(replica) = self.replica(partition) else { return 0 };
        let storage = &turn.hosts.storage;
        let is_in_sync =
            replica.leadership().is_some_and(|it| it.isr.maximal().contains(request.replica));
        // Without a speed limit, one response takes no longer than any message.
        let is_fast = |id| {
            turn.hosts.append_limit(id).is_none()
                && !turn.hosts.is_throttled(id)
                && !turn.config.counts_steps
        };
        let sizes = turn.config.broker_settings.fetch_sizes;
        let response = sizes.window().min(sizes.response(1));
        let response = if is_fast(self.id) && is_fast(request.replica) { response } else { 0 };
        let tolerance = response + if is_in_sync { storage.tolerance(partition) } else { 0 };
        let bytes =
            tolerance.saturating_add_signed(storage.log(request.replica, partition).received);
        turn.ledger
            .sizes
            .count_within(replica.log.range(request.offset, replica.log.end()).iter(), bytes)
    }

    fn room(&self, partition: PartitionId, follower: BrokerId, turn: &Turn<'_>) -> u32 {
        let most = turn.config.fetch_records_max;
        let Some(quota) = turn.hosts.quotas.get(&follower) else { return most };
        let leadership = self.replica(partition).and_then(Replica::leadership);
        let is_in_sync = leadership.is_some_and(|state| state.isr.committed().contains(follower));
        quota.fetch_limit(is_in_sync, turn.now).map_or(most, |limit| limit.min(most))
    }
}

/// Counts a response against the follower's quota.
pub(super) fn record(follower: BrokerId, answers: &[FetchAnswerPart], turn: &mut Turn<'_>) {
    let Some(quota) = turn.hosts.quotas.get_mut(&follower) else { return };
    for (.., reply) in answers {
        if let FetchReply::Records { entries, .. } = reply {
            quota.record(entries.len() as u32, turn.now);
        }
    }
}

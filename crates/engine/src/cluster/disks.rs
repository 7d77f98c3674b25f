//! When a broker notices that a disk is full or has failed. What follows is decided in `highwater_protocol::log_dirs`.

use highwater_protocol::fetch::FetchReply;
use highwater_protocol::log_dirs::{self, Dir};
use highwater_protocol::{BrokerId, BrokerSet};

use super::{Cluster, Handling};
use crate::broker::Broker;
use crate::command::Stop;
use crate::event::Fact;
use crate::network::Message;

impl Cluster {
    /// A broker is about to append the records of a message.
    pub(super) fn write_records(
        &mut self,
        id: BrokerId,
        message: &Message,
        handling: &mut Handling<'_>,
    ) {
        let partitions = match message {
            Message::Produce { batch, .. } => {
                let batch = self.ledger.batch(*batch);
                let appends = self.broker(id).is_some_and(|broker| self.admits(broker, batch.partition, batch.acks));
                Vec::from_iter(appends.then_some(batch.partition))
            }
            Message::FetchAnswer(parts) => parts
                .iter()
                .filter(|(.., reply)| matches!(reply, FetchReply::Records { entries, .. } if !entries.is_empty()))
                .map(|(partition, ..)| *partition)
                .collect(),
            _ => return,
        };
        for partition in partitions {
            self.write_to_dir(id, self.hosts.dir_of(id, partition), handling);
        }
    }

    /// Start-up and checkpoints write to every directory.
    pub(super) fn write_to_all_dirs(&mut self, id: BrokerId, handling: &mut Handling<'_>) {
        for dir in 1..=self.config().log_dirs {
            self.write_to_dir(id, dir, handling);
        }
    }

    /// A failed write takes its directory offline.
    pub(super) fn write_to_dir(&mut self, broker: BrokerId, dir: Dir, handling: &mut Handling<'_>) {
        if !self.would_fail(broker, dir) {
            return;
        }
        self.hosts.offline.insert((broker, dir));
        if log_dirs::halts(dir, self.hosts.online_dirs(broker).count(), self.kafka()) {
            self.effects.fact(Fact::HaltedByLogDir { broker, dir });
            self.end_process(broker, Stop::Crash, handling);
        } else {
            self.effects.fact(Fact::LogDirOffline { broker, dir });
            self.at_broker(broker, Broker::stop_offline_replicas);
        }
    }

    /// Whether a broker's disk has been replaced since it last ran.
    #[doc(hidden)]
    #[must_use]
    pub fn has_new_disk(&self, broker: &Broker) -> bool {
        !broker.has_process() && self.hosts.new_disks.get(&broker.id) == Some(&broker.incarnation)
    }

    /// The brokers whose disk was replaced at any time.
    #[doc(hidden)]
    #[must_use]
    pub fn replaced_disks(&self) -> BrokerSet {
        self.hosts.new_disks.keys().copied().collect()
    }

    /// Whether a running broker has a disk fault that it has not noticed yet.
    pub(crate) fn has_unnoticed_disk_fault(&self) -> bool {
        self.hosts.faults.keys().any(|(broker, dir)| self.would_fail(*broker, *dir))
    }

    fn would_fail(&self, broker: BrokerId, dir: Dir) -> bool {
        self.hosts.faults.contains_key(&(broker, dir))
            && !self.hosts.offline.contains(&(broker, dir))
            && !self.network.frozen.contains(broker)
            && self.broker(broker).is_some_and(Broker::has_process)
    }
}

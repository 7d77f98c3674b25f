//! A broker that goes on without a failed log directory.

use highwater_protocol::lifecycle::BrokerTimeout;
use highwater_protocol::recovery::LogDir;
use highwater_protocol::replica::{Replica, Role};
use highwater_protocol::{ErrorCode, PartitionId};

use super::state::Broker;
use crate::command::Node;
use crate::effects::BrokerTimer;
use crate::network::Message;
use crate::turn::Turn;

impl Broker {
    /// The replica that a request is for. Source: `ReplicaManager.getPartitionOrError`.
    pub(super) fn online_replica(
        &self,
        partition: PartitionId,
        turn: &Turn<'_>,
    ) -> Result<&Replica, ErrorCode> {
        if turn.hosts.is_offline(self.id, partition) {
            return Err(ErrorCode::KafkaStorageError);
        }
        self.replica(partition).ok_or(ErrorCode::NotLeaderOrFollower)
    }

    /// Replicas in an offline directory stop leading and fetching.
    pub(crate) fn stop_offline_replicas(&mut self, turn: &mut Turn<'_>) {
        for partition in self.offline_replicas(turn) {
            if let Some(replica) = self.replica_mut(partition) {
                replica.role = Role::Idle;
            }
            self.settled.remove(&partition);
            self.stop_leading(partition, turn);
        }
        if turn.kafka().has_log_dir_report_timeout() {
            let at = turn.now + turn.config.broker_settings.log_dir_failure_timeout;
            self.remind(at, BrokerTimer::GiveUp(BrokerTimeout::LogDirReport), turn);
        }
        self.report_offline_replicas(turn);
    }

    /// Kafka repeats this in every heartbeat. Here it is sent whenever the controller may not know.
    pub(super) fn report_offline_replicas(&self, turn: &mut Turn<'_>) {
        if turn.config.log_dirs > 1 && self.is_up() && turn.kafka().reports_log_dir_failure() {
            turn.send(Node::Controller, Message::OfflineReplicas(self.offline_replicas(turn)));
        }
    }

    /// The process ends. A directory that can't be written gets no clean-shutdown file, and the next process tries it again.
    pub(super) fn close_log_dirs(&mut self, turn: &mut Turn<'_>) {
        let hosts = &mut *turn.hosts;
        if hosts.offline.iter().chain(hosts.faults.keys()).any(|(id, _)| *id == self.id) {
            self.disk.log_dir = LogDir::Unmarked;
        }
        hosts.offline.retain(|(id, _)| *id != self.id);
    }

    /// The directories as a starting process finds them.
    pub(super) fn found_log_dirs(&self, turn: &Turn<'_>) -> Vec<LogDir> {
        let state = |dir| {
            if turn.hosts.offline.contains(&(self.id, dir)) {
                LogDir::Offline
            } else {
                self.disk.log_dir
            }
        };
        (1..=turn.config.log_dirs).map(state).collect()
    }

    fn offline_replicas(&self, turn: &Turn<'_>) -> Vec<PartitionId> {
        self.replicas.keys().copied().filter(|id| turn.hosts.is_offline(self.id, *id)).collect()
    }
}

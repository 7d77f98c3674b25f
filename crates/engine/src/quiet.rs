//! Whether anything is still going to happen by itself.
//!
//! Idle fetches go round for ever and timers never end; this module tells those apart from work
//! that will still change something.

use highwater_protocol::fetch::FetchReply;
use highwater_protocol::isr::BrokerStanding;

use crate::broker::{Broker, Process};
use crate::cluster::Cluster;
use crate::command::Node;
use crate::config::PartitionId;
use crate::effects::{BrokerTimer, ClientTimer, ControllerTimer, Timer};
use crate::network::{InFlight, Message};

impl Cluster {
    /// Whether only idle traffic is left: nobody waits, starts, stops or lags in a way that time
    /// alone will change.
    #[must_use]
    pub fn is_quiet(&self) -> bool {
        self.metadata_loss().is_some()
            || (self.has_traffic() || self.group_is_quiet()) && self.records_are_quiet()
    }

    /// The same, whatever a consumer group is still doing: what it reads, it doesn't change.
    #[must_use]
    pub fn records_are_quiet(&self) -> bool {
        if self.has_unnoticed_disk_fault()
            || self.retiring.iter().any(|id| self.next_retirement_step(id).is_some())
        {
            return false;
        }
        if self.has_traffic() {
            return self.is_steady();
        }
        self.producer.pending.is_empty()
            && self.traffic().buffers.is_empty()
            && self.traffic().buffered() == 0
            && self.transaction_coordinator.is_idle()
            && self.brokers.iter().all(|broker| {
                let waits = matches!(broker.process, Process::Starting | Process::ShuttingDown);
                (!waits || self.is_frozen()) && !broker.starts_again
            })
            && self.outbox_is_quiet()
            && self.network.in_flight.values().all(|message| self.is_idle_message(message))
            && self.agenda.timers().all(|timer| self.is_idle_timer(timer))
            && self.partitions().all(|partition| self.is_settled(partition))
    }

    pub(crate) fn is_idle_timer(&self, timer: &Timer) -> bool {
        match timer {
            Timer::Broker { timer, .. } => match timer {
                BrokerTimer::StartAgain => false,
                BrokerTimer::Register
                | BrokerTimer::HeartbeatAgain
                | BrokerTimer::IsrRequestsAgain => self.is_frozen(),
                BrokerTimer::ShrinkCheck
                | BrokerTimer::Checkpoint
                | BrokerTimer::Retention
                | BrokerTimer::Cleaner
                | BrokerTimer::RemoteLog
                | BrokerTimer::Flush
                | BrokerTimer::GiveUp(_)
                | BrokerTimer::ParkedExpiry(_)
                | BrokerTimer::ProduceExpiry
                | BrokerTimer::ShutdownRetry { .. }
                | BrokerTimer::FetchAgain => true,
            },
            Timer::Client(client, timer) => match timer {
                ClientTimer::BrokerGone(_) => false,
                // What a member of the group has to do, it knows itself.
                ClientTimer::Again => *client != Node::Producer,
                ClientTimer::TransactionTimeout(id) => {
                    !self.ledger.is_open(*id) || self.transaction_log_shortage().is_some()
                }
                ClientTimer::RequestTimeout { .. }
                | ClientTimer::Disconnected { .. }
                | ClientTimer::DeliveryTimeout(_)
                | ClientTimer::RefreshMetadata
                | ClientTimer::Traffic(_)
                | ClientTimer::SendBuffer(_)
                | ClientTimer::Linger
                | ClientTimer::MetadataMaxAge
                | ClientTimer::Resend(_)
                | ClientTimer::MetadataTooOld => true,
            },
            Timer::Controller(ControllerTimer::SessionScan) => {
                let is_missed = |broker: &Broker| {
                    !self.beats(broker.id) && self.standing(broker.id) != BrokerStanding::Fenced
                };
                self.is_headless() || !self.brokers.iter().any(is_missed)
            }
            Timer::Controller(ControllerTimer::UncleanTask | ControllerTimer::PreferredTask) => {
                true
            }
            Timer::Voter(id) => !self.awaits_change(*id),
            Timer::Group
            | Timer::Transactions
            | Timer::ReplicaRequestTimeout { .. }
            | Timer::Writeback(..)
            | Timer::ParkedFetches
            | Timer::OffsetsRetention => true,
            Timer::FetchTimeout(id, since) => !self.is_frozen_since(*id, *since),
            Timer::UncleanRecovery(_) => false,
        }
    }

    fn is_idle_message(&self, under_way: &InFlight) -> bool {
        match &under_way.message {
            Message::Fetch(_) => true,
            Message::FetchAnswer(parts) => parts.iter().all(|(partition, _, reply)| {
                let FetchReply::Records { entries, high_watermark, .. } = reply else {
                    return false;
                };
                let Node::Broker(follower) = under_way.to else {
                    return false;
                };
                let known = self.replica(follower, *partition).map(|r| r.log.high_watermark());
                entries.is_empty() && known == Some(*high_watermark)
            }),
            Message::MetadataRecords(update) => {
                let Node::Broker(broker) = under_way.to else {
                    return false;
                };
                let newest = update.since + update.records.len() as u32;
                self.broker(broker).is_some_and(|broker| newest <= broker.image.offset)
            }
            Message::ConsumerAsks(_) => true,
            Message::Letter(_) => self.is_frozen(),
            _ => false,
        }
    }

    /// Whether a partition's replicas will stay as they are.
    fn is_settled(&self, partition: PartitionId) -> bool {
        let Some(registration) = self.registration(partition) else {
            return true;
        };
        let Some(leader) = registration.leader else {
            return true;
        };
        let Some(home) = self
            .broker(leader)
            .filter(|broker| broker.is_up() && !self.is_stalled(leader, partition))
        else {
            // The controller will notice (a session scan is due) or can't.
            return true;
        };
        let Some(replica) = home.replica(partition) else {
            return true;
        };
        let Some(leadership) = replica.leadership() else {
            return false;
        };
        if leadership.isr.pending().is_some() && !self.is_cut(home.node(), Node::Controller) {
            return false;
        }
        registration.replicas.iter().filter(|id| **id != leader).all(|id| {
            let Some(follower) = self.broker(*id) else {
                return true;
            };
            let member = leadership.isr.committed().contains(*id);
            if !follower.is_up()
                || self.is_stalled(*id, partition)
                || self.is_cut(home.node(), follower.node())
            {
                // An unreachable member with the same log end stays for ever; another one is
                // removed when its time has come, if there is a controller.
                let known = leadership.remote(*id).and_then(|remote| remote.log_end);
                return !member || known == Some(replica.log.end()) || self.is_frozen();
            }
            !member
                && (self.is_falling_behind(*id, partition)
                    || self.awaits_remote_storage(*id, partition))
                || self.follower_is_settled(home, follower, partition, member)
        })
    }

    fn follower_is_settled(
        &self,
        home: &Broker,
        follower: &Broker,
        partition: PartitionId,
        member: bool,
    ) -> bool {
        let (Some(ours), Some(theirs)) = (home.replica(partition), follower.replica(partition))
        else {
            return true;
        };
        let same = ours.log.end() == theirs.log.end()
            && ours.log.high_watermark() == theirs.log.high_watermark();
        let may_join = matches!(home.image.standing(follower.id), BrokerStanding::Active(_));
        // A leader refuses those who follow it in an older epoch, until they hear of the new one.
        let is_refused = self.kafka().fences_fetch() && theirs.leader_epoch != ours.leader_epoch;
        let follows = !is_refused && theirs.following().is_some_and(|f| f.leader == Some(home.id));
        let controller_away = self.is_cut(home.node(), Node::Controller);
        if !follows {
            return self.is_cut(follower.node(), Node::Controller);
        }
        // The fetch that tells the leader how far the follower is may still move the high watermark.
        let fetched = ours.leadership().and_then(|state| state.remote(follower.id)?.log_end);
        let is_reported =
            fetched == Some(theirs.log.end()) || ours.log.high_watermark() == ours.log.end();
        same && is_reported && (member || !may_join || controller_away)
    }
}

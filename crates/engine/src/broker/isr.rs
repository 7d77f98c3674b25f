//! Who is in the ISR of the partitions that a broker leads, and how its requests travel to the controller: one request at a
//! time, with everything that waited for its turn.
//!
//! Who may be in the ISR is decided in `highwater_protocol::leading`, what an answer does to it in
//! `highwater_protocol::replica`. Source: `DefaultAlterPartitionManager` (KIP-497, 2.7). Before that a leader wrote each
//! change to ZooKeeper itself, at once.

use highwater_protocol::generation::IsrChange;
use highwater_protocol::isr::{AfterFailure, IsrOutcome, PendingIsr, resent_at};
use highwater_protocol::lag::Millis;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};

use super::state::Broker;
use crate::command::Node;
use crate::effects::BrokerTimer;
use crate::event::Fact;
use crate::network::{IsrReply, IsrRequest, Message};
use crate::turn::Turn;

impl Broker {
    /// Proposes a follower for the ISR if it may join.
    pub(super) fn consider_expansion(
        &mut self,
        partition: PartitionId,
        follower: BrokerId,
        turn: &mut Turn<'_>,
    ) {
        let at = (turn.now, turn.config, turn.kafka());
        let joins = self.judge(partition, at, |copy, outlook| copy.may_join(follower, outlook));
        if joins == Some(true) {
            self.propose(partition, PendingIsr::Expand(follower), turn);
        }
    }

    /// Proposes to remove the followers that are too far behind; a leader does so on a timer.
    pub(super) fn shrink_check(&mut self, turn: &mut Turn<'_>) {
        let behind = |id: &PartitionId| {
            let behind =
                self.judge(*id, (turn.now, turn.config, turn.kafka()), Replica::out_of_sync)?;
            (!behind.is_empty()).then_some((*id, behind))
        };
        let led: Vec<(PartitionId, BrokerSet)> = self.replicas.keys().filter_map(behind).collect();
        for (partition, behind) in led {
            self.propose(partition, PendingIsr::Shrink(behind), turn);
        }
    }

    fn propose(&mut self, partition: PartitionId, change: PendingIsr, turn: &mut Turn<'_>) {
        let waits = self.isr_requests.waiting.iter().any(|known| known.partition == partition);
        if waits {
            // OPERATION_NOT_ATTEMPTED: the ISR stays as it is committed, the try is counted.
            self.counters.failed_isr_updates += 1;
            return;
        }
        let leadership = self.replica_mut(partition).and_then(Replica::leadership_mut);
        let Some(leadership) = leadership else { return };
        let proposed = match change {
            PendingIsr::Expand(replica) => leadership.isr.propose_expand(replica),
            PendingIsr::Shrink(replicas) => leadership.isr.propose_shrink(replicas),
        };
        if proposed.is_err() {
            return;
        }
        let isr = leadership.isr.proposed();
        turn.fact(Fact::IsrChangeProposed { partition, leader: self.id, isr });
        self.submit_isr_change(partition, turn);
    }

    /// Puts the pending ISR change of a partition behind those that wait.
    fn submit_isr_change(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        if let Some(request) = self.isr_request(partition, turn) {
            self.isr_requests.waiting.push(request);
            self.send_isr_requests(turn);
        }
    }

    /// Sends everything that waits in one request, unless one is under way.
    pub(super) fn send_isr_requests(&mut self, turn: &mut Turn<'_>) {
        let requests = &mut self.isr_requests;
        if requests.waiting.is_empty() || 0 < requests.sent {
            return;
        }
        if turn.network.is_cut(turn.node, Node::Controller) {
            requests.failed.get_or_insert(turn.now);
            return;
        }
        requests.failed = None;
        match turn.kafka().isr_change() {
            IsrChange::AlterPartition | IsrChange::ZooKeeperController => {
                requests.sent = requests.waiting.len();
                let epoch = self.epoch.unwrap_or_default();
                let message = Message::AlterPartition(epoch, requests.waiting.clone());
                turn.send(Node::Controller, message);
            }
            IsrChange::ZooKeeperWrite => {
                for request in std::mem::take(&mut requests.waiting) {
                    let answer = turn.write_to_zookeeper(self.id, request);
                    self.take_isr_answer(answer, turn);
                }
                turn.effects.publish();
            }
        }
    }

    /// The controller's answer came: each change is forgotten before its leader looks at it, since that may make it ask
    /// again. What has waited meanwhile goes at once.
    pub(super) fn on_isr_answers(&mut self, answers: Vec<IsrReply>, turn: &mut Turn<'_>) {
        if self.isr_requests.sent == 0 {
            return;
        }
        for answer in answers {
            self.isr_requests.waiting.retain(|known| known.partition != answer.partition);
            self.take_isr_answer(answer, turn);
        }
        self.isr_requests.sent = 0;
        self.send_isr_requests(turn);
    }

    /// The way to the controller was cut: no answer will come to the request under way.
    pub(crate) fn isr_requests_failed(&mut self, now: Millis) {
        if 0 < std::mem::take(&mut self.isr_requests.sent) {
            self.isr_requests.failed = Some(now);
        }
    }

    /// The way to the controller is whole again. All the while the broker has tried every 50 ms; its next try gets
    /// through.
    pub(super) fn retry_isr_requests(&self, turn: &mut Turn<'_>) {
        if let Some(failed) = self.isr_requests.failed {
            self.remind(resent_at(failed, turn.now), BrokerTimer::IsrRequestsAgain, turn);
        }
    }

    fn isr_request(&self, partition: PartitionId, turn: &Turn<'_>) -> Option<IsrRequest> {
        let request = self.replica(partition)?.isr_request(self.epoch, turn.kafka())?;
        Some(IsrRequest { partition, request })
    }

    /// A leader took the controller's answer to its ISR change.
    fn take_isr_answer(&mut self, IsrReply { partition, answer }: IsrReply, turn: &mut Turn<'_>) {
        let Some(replica) = self.replica_mut(partition) else { return };
        match replica.accept_isr_answer(&answer) {
            IsrOutcome::Overridden => {}
            IsrOutcome::Stale => self.counters.failed_isr_updates += 1,
            IsrOutcome::Committed(change) => {
                match change {
                    PendingIsr::Expand(_) => self.counters.isr_expands += 1,
                    PendingIsr::Shrink(_) => self.counters.isr_shrinks += 1,
                }
                if turn.kafka().holds_high_watermark_on_shrink() {
                    return;
                }
                self.advance_high_watermark(partition, turn);
                self.complete_produce(partition, turn);
            }
            IsrOutcome::Refused(after) => {
                self.counters.failed_isr_updates += 1;
                if after == AfterFailure::SendAgain {
                    self.submit_isr_change(partition, turn);
                }
            }
        }
    }
}

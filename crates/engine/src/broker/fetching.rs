//! The follower's side of replication: when it asks, and what happens with the answers.
//!
//! What an answer does to a log is decided in `highwater_protocol::follower`.

use highwater_protocol::fetch::{FetchReply, FetchRequest};
use highwater_protocol::follower::{self, Cut, FetchErrorReaction, FetchOutcome, FollowPhase};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::{BrokerId, BrokerSet, ErrorCode, Offset, PartitionId};

use super::state::{Broker, Fetcher};
use crate::command::{Node, Stop};
use crate::effects::{BrokerTimer, Effect, LostRecords};
use crate::event::{Fact, HighWatermarkCause, RemovedBy};
use crate::network::{EpochAnswer, EpochQuestion, FetchAnswerPart, Message};
use crate::turn::Turn;

impl Broker {
    /// Sends the next request to every leader that there is something to ask of.
    pub(crate) fn pump_all(&mut self, turn: &mut Turn<'_>) {
        let leaders: BrokerSet =
            self.replicas.values().filter_map(|replica| replica.following()?.leader).collect();
        for leader in leaders.iter() {
            self.pump(leader, turn);
        }
    }

    /// Sends the next request to a leader, if none is under way. One request covers every partition between the two;
    /// questions about epochs go first.
    fn pump(&mut self, leader: BrokerId, turn: &mut Turn<'_>) {
        match self.fetchers.get(&leader) {
            Some(Fetcher::Waiting) => return,
            Some(Fetcher::BackOff(until)) if turn.now < *until => return,
            _ => {}
        }
        let follower = self.id;
        let (mut questions, mut fetches) = (Vec::new(), turn.buffers.requests.take());
        for (&partition, replica) in self.replicas.iter() {
            let Some(following) = replica.following() else { continue };
            if following.leader != Some(leader) || !self.may_ask(partition, turn.now) {
                continue;
            }
            if let FollowPhase::Truncating { asked } = following.phase {
                questions.push(EpochQuestion { partition, asked });
            } else if let Some(request) =
                replica.fetch_request(self.epoch.unwrap_or_default(), turn.kafka())
            {
                fetches.push((partition, request));
            }
        }
        if questions.is_empty() && fetches.is_empty() {
            return turn.buffers.requests.release(fetches);
        }
        if !turn.reaches(leader) {
            return self.back_off(leader, turn);
        }
        let message = if questions.is_empty() {
            turn.fact(Fact::FetchSent { follower, leader });
            Message::Fetch(fetches)
        } else {
            for question in &questions {
                let EpochQuestion { partition, asked } = *question;
                turn.fact(Fact::EpochAsked { partition, follower, leader, epoch: asked });
            }
            if turn.kafka().fences_fetch() {
                let with_epoch = |it: EpochQuestion| (it, self.leader_epoch(it.partition));
                Message::FencedEpochEnds(questions.into_iter().map(with_epoch).collect())
            } else {
                Message::EpochEnds(questions)
            }
        };
        turn.send(Node::Broker(leader), message);
        self.fetchers.insert(leader, Fetcher::Waiting);
    }

    /// Waits before this leader is asked again.
    fn back_off(&mut self, leader: BrokerId, turn: &mut Turn<'_>) {
        let until = turn.now + turn.config.timings.replica_fetch_backoff;
        self.fetchers.insert(leader, Fetcher::BackOff(until));
        self.remind(until, BrokerTimer::FetchAgain, turn);
    }

    /// The connection to a leader broke while it was asked something.
    pub(crate) fn connection_lost(&mut self, leader: BrokerId, turn: &mut Turn<'_>) {
        if self.fetchers.get(&leader) == Some(&Fetcher::Waiting) {
            self.back_off(leader, turn);
        }
    }

    fn may_ask(&self, partition: PartitionId, now: Millis) -> bool {
        self.delayed.get(&partition).is_none_or(|until| *until <= now)
    }

    /// An answer to a fetch came.
    pub(super) fn on_fetch_answer(
        &mut self,
        leader: BrokerId,
        answers: Vec<FetchAnswerPart>,
        turn: &mut Turn<'_>,
    ) {
        self.fetchers.insert(leader, Fetcher::Idle);
        for (partition, request, reply) in &answers {
            self.take_fetch_reply(leader, *partition, (request, reply), turn);
        }
        turn.buffers.responses.release(answers);
        self.pump(leader, turn);
    }

    fn take_fetch_reply(
        &mut self,
        leader: BrokerId,
        partition: PartitionId,
        (request, reply): (&FetchRequest, &FetchReply),
        turn: &mut Turn<'_>,
    ) {
        let (broker, kafka) = (self.id, turn.kafka());
        let Some(replica) = self.replica_mut(partition) else { return };
        if replica.following().is_none_or(|following| following.leader != Some(leader)) {
            return;
        }
        match replica.accept_fetch(request, reply, kafka) {
            FetchOutcome::Ignored => {}
            FetchOutcome::Cut(cut) => self.note_cut(partition, cut, turn),
            FetchOutcome::Refused(error, mut reaction) => {
                let needs_start = matches!(
                    error,
                    ErrorCode::OffsetMovedToTieredStorage | ErrorCode::OffsetOutOfRange
                );
                if needs_start && self.fails_to_list_start(partition, turn) {
                    reaction = FetchErrorReaction::BackOff;
                } else if error == ErrorCode::OffsetMovedToTieredStorage {
                    self.request_local_start(leader, partition, turn);
                }
                self.on_fetch_refused(leader, partition, reaction, turn);
            }
            FetchOutcome::Accepted(accepted) => {
                let to = replica.log.end();
                self.note_lag(partition, reply, to);
                let from = Offset(to.0 - accepted.appended);
                self.settle(partition, turn);
                if from < to {
                    self.note_numbers(partition, (from, to), turn.ledger);
                    self.flush_after_append(partition, turn);
                    turn.fact(Fact::Replicated { partition, broker, from, to });
                }
                let (from, to) = (accepted.high_watermark_before, accepted.high_watermark_after);
                if from != to
                    && let FetchReply::Records { high_watermark, .. } = reply
                {
                    let leader_value = *high_watermark;
                    let cause = HighWatermarkCause::FollowerResponse { leader_value };
                    turn.fact(Fact::HighWatermarkMoved { partition, broker, from, to, cause });
                    self.wake_consumers(partition, turn);
                }
            }
        }
    }

    fn on_fetch_refused(
        &mut self,
        leader: BrokerId,
        partition: PartitionId,
        reaction: FetchErrorReaction,
        turn: &mut Turn<'_>,
    ) {
        match reaction {
            FetchErrorReaction::Fail => {}
            FetchErrorReaction::BackOff => {
                let until = turn.now + turn.config.timings.replica_fetch_backoff;
                self.delayed.insert(partition, until);
                self.remind(until, BrokerTimer::FetchAgain, turn);
            }
            FetchErrorReaction::ResetToLeader => {
                if turn.send(Node::Broker(leader), Message::LogBounds(partition)) {
                    self.fetchers.insert(leader, Fetcher::Waiting);
                } else {
                    self.back_off(leader, turn);
                }
            }
        }
    }

    /// Notes how many committed records a copy lacks: the leader's high watermark in the response against the own log
    /// end. Source: `FetcherLagMetrics`.
    fn note_lag(&mut self, partition: PartitionId, reply: &FetchReply, end: Offset) {
        let FetchReply::Records { high_watermark, .. } = reply else { return };
        self.lag.insert(partition, high_watermark.0.saturating_sub(end.0));
    }

    /// Notes that a copy fetches from where its log has to end under this leader.
    pub(super) fn settle(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        if self.settled.insert(partition) {
            let log_end = self.replica(partition).map_or(Offset::ZERO, |r| r.log.end());
            turn.fact(Fact::FollowerSettled { partition, broker: self.id, log_end });
        }
    }

    /// Notes a cut of a log.
    pub(super) fn note_cut(&mut self, partition: PartitionId, cut: Cut, turn: &mut Turn<'_>) {
        let (by, entries) = (RemovedBy::Cut(cut.rule), cut.entries.to_vec());
        self.remove(partition, by, (cut.from, cut.to, entries), turn);
        self.rebuild_numbers(partition, false, turn.ledger);
        if cut.to < cut.from
            && self
                .replica(partition)
                .is_some_and(|it| it.log.retention_start() < cut.to && it.log.start() == cut.to)
        {
            turn.fact(Fact::LogStartReset { partition, broker: self.id, to: cut.to });
        }
    }

    pub(super) fn remove(
        &self,
        partition: PartitionId,
        by: RemovedBy,
        (from, to, entries): (Offset, Offset, Vec<Entry>),
        turn: &mut Turn<'_>,
    ) {
        let removal = LostRecords { broker: self.id, partition, by, from, to, entries };
        turn.effects.0.push_back(Effect::Removal(removal));
    }

    /// The leader has said where epochs end.
    pub(super) fn on_epoch_ends_answer(
        &mut self,
        leader: BrokerId,
        answers: Vec<EpochAnswer>,
        turn: &mut Turn<'_>,
    ) {
        self.fetchers.insert(leader, Fetcher::Idle);
        for (EpochQuestion { partition, asked }, result) in answers {
            let Ok(answer) = result else {
                self.on_fetch_refused(leader, partition, FetchErrorReaction::BackOff, turn);
                continue;
            };
            let Some(replica) = self.replica_mut(partition) else { continue };
            let cut = replica.accept_epoch_end(asked, answer, turn.kafka());
            let settled = replica.following().is_some_and(|f| f.phase == FollowPhase::Fetching);
            if let Some(cut) = cut {
                self.note_cut(partition, cut, turn);
                if settled {
                    self.settle(partition, turn);
                }
            }
        }
        self.pump(leader, turn);
    }

    /// The leader has said where its log begins and ends, after a fetch that was out of range.
    pub(super) fn on_log_bounds(
        &mut self,
        leader: BrokerId,
        partition: PartitionId,
        result: Result<(Offset, Offset), ErrorCode>,
        turn: &mut Turn<'_>,
    ) {
        self.fetchers.insert(leader, Fetcher::Idle);
        let broker = self.id;
        let copy = self.replica_mut(partition);
        let copy = copy.filter(|copy| copy.following().is_some_and(|f| f.leader == Some(leader)));
        if let Some(copy) = copy {
            match result {
                Ok((start, end)) => {
                    let unclean = turn.zookeeper.controller.context(partition).unclean;
                    if !follower::may_reset(&copy.log, end, unclean, turn.kafka()) {
                        let log_end = copy.log.end();
                        turn.fact(Fact::CutRefused { partition, broker, log_end, leader_end: end });
                        return self.end_process(Stop::Crash, turn);
                    }
                    let cut = follower::reset_to_leader(&mut copy.log, start, end);
                    self.note_cut(partition, cut, turn);
                }
                Err(_) => return self.back_off(leader, turn),
            }
        }
        self.pump(leader, turn);
    }
}

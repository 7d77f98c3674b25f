//! How a member fetches records, and finds or validates its position.

use highwater_protocol::group::FETCH_WAIT_MAX;
use highwater_protocol::group::position::{PositionCheck, validate_position};
use highwater_protocol::{ErrorCode, RecordId};

use super::{GroupConsumer, ReadPartition};
use crate::command::Node;
use crate::consumer::{Asks, ConsumerAnswer, ConsumerRequest, Validation};
use crate::event::Fact;
use crate::group::{CommitTime, GroupConfig};
use crate::network::Message;
use crate::turn::Turn;

impl GroupConsumer {
    /// Asks leaders for more where nothing is at hand.
    pub(super) fn fetch(&mut self, turn: &mut Turn<'_>) {
        let mut is_lost = false;
        for (id, reading) in self.reading.iter_mut() {
            let is_paused = reading.position.is_some() && (reading.is_paused || self.is_backlogged);
            if is_paused || reading.waits_for.is_some() || !reading.buffered.is_empty() {
                continue;
            }
            let known = self.metadata.leader(*id);
            let leader = known.and_then(|known| known.leader);
            let Some(leader) = leader.filter(|leader| self.metadata.can_reach(*leader, turn))
            else {
                is_lost = true;
                continue;
            };
            let epoch = known.map(|known| known.epoch);
            let request = ConsumerRequest {
                partition: *id,
                isolation: self.isolation,
                leader_epoch: epoch.filter(|_| turn.kafka().fences_fetch()),
                asks: reading.validation.request(asks(reading, &self.config), epoch, turn.kafka()),
                member: Some(self.id.consumer),
            };
            reading.waits_for = Some(leader);
            self.metadata.connect(leader);
            turn.send(Node::Broker(leader), Message::ConsumerAsks(request));
        }
        if is_lost {
            self.look_for_leaders(turn);
        }
    }

    pub(super) fn on_records(
        &mut self,
        request: ConsumerRequest,
        result: Result<ConsumerAnswer, ErrorCode>,
        turn: &mut Turn<'_>,
    ) {
        let (member, partition) = (self.id.consumer, request.partition);
        let Some(reading) = self.reading.get_mut(&request.partition) else { return };
        if reading.waits_for.is_none()
            || !reading.validation.awaits(asks(reading, &self.config), request.asks)
        {
            return;
        }
        reading.waits_for = None;
        match result {
            // A simulated fetch waits until there are records, while Java's would have returned without them.
            Ok(ConsumerAnswer::Records(..))
                if (reading.is_paused || self.is_backlogged)
                    && turn.now > self.paused + FETCH_WAIT_MAX => {}
            Ok(ConsumerAnswer::Records(mut entries, aborted)) => {
                // The position passes an aborted record or a marker as it passes a gap.
                for entry in &mut entries {
                    if !turn.ledger.is_delivered(entry.record, &aborted) {
                        entry.record = RecordId::GAP;
                    }
                }
                reading.buffered = entries;
            }
            Ok(ConsumerAnswer::Truncated) => reading.validation.has_failed = true,
            Ok(ConsumerAnswer::EpochEnd(found)) => {
                let Some(from) = reading.position else { return };
                match validate_position(from, found) {
                    PositionCheck::Valid => reading.validation.has_failed = false,
                    PositionCheck::Diverged(at) if !self.config.never_resets => {
                        reading.position = Some(at.end);
                        reading.validation = Validation::at(Some(at.epoch));
                        turn.ledger.outside.groups[self.group].note_beginning(partition, at.end);
                        turn.fact(Fact::PositionReset { member, partition, from, to: at.end });
                    }
                    _ => reading.outside = reading.position.take(),
                }
            }
            // A member sends no `client.rack`.
            Ok(ConsumerAnswer::PreferredReplica(_)) => {}
            Ok(ConsumerAnswer::Offset(from)) => {
                (reading.position, reading.validation) = (Some(from), Validation::default());
                // Auto-commit stores any position. An application commits one that has changed, which its first has not.
                let is_change = reading.outside.is_some() && turn.kafka().commits_after_reset();
                if self.config.commit() != CommitTime::Auto && !is_change {
                    (reading.committed, reading.is_unstored) = (Some(from), true);
                }
                turn.ledger.outside.groups[self.group].note_beginning(partition, from);
                turn.fact(match reading.outside.take() {
                    Some(at) => Fact::PositionReset { member, partition, from: at, to: from },
                    None => Fact::ReadsOn { member, partition, from, skipped: 0 },
                });
            }
            Err(ErrorCode::OffsetOutOfRange) => reading.outside = reading.position.take(),
            Err(_) => self.look_for_leaders(turn),
        }
    }
}

/// What a consumer needs of a partition next.
fn asks(reading: &ReadPartition, config: &GroupConfig) -> Asks {
    reading.position.map_or(Asks::Where(config.reset), Asks::Records)
}

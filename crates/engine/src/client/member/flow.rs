//! `pause`, `resume` and `seek`. A pause belongs to an assigned partition, and ends when that is revoked.
//! Source: `SubscriptionState.assignFromSubscribed`.

use highwater_protocol::{Offset, PartitionId};

use super::{GroupConsumer, ReadPartition};
use crate::consumer::Validation;
use crate::event::Fact;
use crate::turn::Turn;

impl ReadPartition {
    pub(super) fn seek(&mut self, to: Offset) {
        (self.position, self.outside, self.waits_for) = (Some(to), None, None);
        self.validation = Validation::default();
        self.buffered.clear();
    }
}

impl GroupConsumer {
    /// Whether it has paused any partition.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        self.is_backlogged || self.reading.values().any(|reading| reading.is_paused)
    }

    pub(crate) fn set_paused(&mut self, is_paused: bool, turn: &mut Turn<'_>) {
        self.reading.values_mut().for_each(|reading| reading.is_paused = is_paused);
        self.report_pause(is_paused, turn);
        self.go_on(turn);
    }

    /// Pauses when the queue is full, and resumes when it has shrunk enough.
    pub(super) fn watch_queue(&mut self, turn: &mut Turn<'_>) {
        let Some((capacity, resume_at)) = self.config.queue.zip(self.application.resume_at) else {
            return;
        };
        let queued = self.work.len() as u32;
        let is_backlogged = queued >= capacity || (self.is_backlogged && queued > resume_at);
        if std::mem::replace(&mut self.is_backlogged, is_backlogged) != is_backlogged {
            self.report_pause(is_backlogged, turn);
        }
    }

    fn report_pause(&mut self, is_paused: bool, turn: &mut Turn<'_>) {
        if is_paused {
            self.paused = turn.now;
        }
        let member = self.id.consumer;
        turn.fact(if is_paused {
            Fact::MemberPaused { member }
        } else {
            Fact::MemberResumed { member }
        });
    }

    /// Moves its position, and abandons what it had polled from the partition.
    pub(crate) fn seek(&mut self, partition: PartitionId, to: Offset, turn: &mut Turn<'_>) {
        let Some(reading) = self.reading.get_mut(&partition) else { return };
        reading.seek(to);
        self.work.retain(|task| task.partition != partition);
        turn.ledger.outside.groups[self.group].note_beginning(partition, to);
        turn.fact(Fact::PositionSet { member: self.id.consumer, partition, to });
        self.go_on(turn);
    }
}

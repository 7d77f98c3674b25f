//! Work that fails, whoever does it: the application tries again, and then puts the record aside or ends.
//!
//! A record that was put aside counts as disposed of: what is behind it goes on, and may be committed. Where it is kept for
//! somebody to look at (a dead letter topic) is not modelled.

use super::GroupConsumer;
use crate::event::Fact;
use crate::group::Poison;
use crate::turn::Turn;

impl GroupConsumer {
    /// The work on a record in hand has failed.
    pub(super) fn fail(&mut self, place: usize, poison: Poison, turn: &mut Turn<'_>) {
        let member = self.id.consumer;
        let task = &mut self.work[place];
        task.failed += 1;
        task.done_at = None;
        let (partition, offset, times) = (task.partition, task.offset, task.failed);
        turn.fact(Fact::WorkFailed { member, partition, offset, times });
        if times <= poison.retries {
            return;
        }
        if poison.is_put_aside {
            let task = self.work.remove(place);
            if !turn.ledger.outside.groups[self.group].dead_letters.contains(&task.record) {
                self.end_wait(&task, turn);
            }
            turn.ledger.outside.groups[self.group].dead_letters.push(task.record);
            turn.fact(Fact::PutAside { member, partition, offset });
        } else {
            self.abort(turn);
        }
    }
}

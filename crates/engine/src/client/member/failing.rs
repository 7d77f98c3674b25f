//! Work that fails, whoever does it: the application tries again, and then puts the record aside, skips it or ends.
//!
//! A record that was put aside counts as disposed of: what is behind it goes on, and may be committed. Where it is kept for
//! somebody to look at (a dead letter topic) is not modelled.

use super::{GroupConsumer, PolledRecord};
use crate::event::Fact;
use crate::group::Poison;
use crate::turn::Turn;

impl GroupConsumer {
    /// Whether the work on a record fails. With sizes, the offset that fails counts Kafka's records.
    pub(super) fn fails(&self, task: &PolledRecord, turn: &mut Turn<'_>) -> bool {
        let is_inner = task.part.is_some_and(|part| part.inner_bytes.is_some());
        let Some(at) = self.config.poison.at.filter(|_| !is_inner) else { return false };
        let size = turn.ledger.size_of(task.record);
        if size == 0 {
            return at == task.offset;
        }
        let records = turn.ledger.thousandths_of_records(task.record, size);
        let results = &mut turn.ledger.outside.groups[self.group];
        if !results.failing.contains_key(&task.partition) && results.times_done(task.record) == 0 {
            let processed = results.before_failure.get_or_insert_with(task.partition, || 0);
            *processed += records;
            if *processed > 1_000 * u64::from(at.0) {
                results.failing.insert(task.partition, task.record);
            }
        }
        results.failing.get(&task.partition) == Some(&task.record)
    }

    /// The work on a record in hand has failed.
    pub(super) fn fail(&mut self, place: usize, poison: Poison, turn: &mut Turn<'_>) {
        let member = self.id.consumer;
        let task = &mut self.work[place];
        task.failed += 1;
        task.done_at = None;
        task.keep_one_record();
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
            turn.fact(Fact::PutAside { member, partition, offset, is_skipped: false });
        } else if poison.is_skipped {
            self.work.remove(place);
            turn.fact(Fact::PutAside { member, partition, offset, is_skipped: true });
        } else {
            self.abort(turn);
        }
    }
}

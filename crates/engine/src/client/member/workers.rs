//! How a member's workers process records, and apply the results.

use super::{GroupConsumer, PolledRecord};
use crate::application::Safeguard;
use crate::event::Fact;
use crate::group::CommitTime;
use crate::table::SmallSet;
use crate::turn::Turn;
use crate::wait_log::{FinishedRecord, Subscriber};

impl GroupConsumer {
    /// Finishes the work that is due, and starts more.
    pub(super) fn work(&mut self, turn: &mut Turn<'_>) {
        // A commit holds back the records that it covers, but not the work that is already running.
        let is_held = self.config.commit() == CommitTime::Before && self.waits_for_commit(turn.now);
        loop {
            if !is_held {
                self.start_work(turn);
            }
            let is_done = |task: &PolledRecord| task.done_at.is_some_and(|at| at <= turn.now);
            let Some(place) = self.work.iter().position(is_done) else { return };
            if self.fails(&self.work[place], turn) {
                self.fail(place, self.config.poison, turn);
            } else {
                let task = self.work.remove(place);
                self.finish(&task, turn);
            }
        }
    }

    /// Free workers take records in order.
    fn start_work(&mut self, turn: &Turn<'_>) {
        let running = self.work.iter().filter(|task| task.done_at.is_some()).count();
        let free = usize::from(self.config.workers).saturating_sub(running);
        let keeps_order = self.application.has(Safeguard::KeyOrder);
        let (each, workers, poll_time) =
            (self.micros_per_record(), self.workers(), self.poll_time());
        let mut keys = SmallSet::default();
        let ready = self.work.iter_mut().filter(|task| {
            let is_next = !keeps_order
                || turn.ledger.key_of(task.record).is_none_or(|key| keys.insert(&key.name));
            is_next && task.done_at.is_none()
        });
        for task in ready.take(free) {
            let began = turn.ledger.outside.groups[self.group].began.get(&task.partition);
            let first = self.config.first.filter(|_| began == Some(&task.offset));
            let time = task.time(each, workers);
            // The consumer polls again within a record that stands for more records than one poll has.
            self.polled += time.saturating_sub(poll_time);
            let before = task.part.and_then(|part| part.before).unwrap_or_default();
            let subscriber = Subscriber::Group(self.group);
            task.wait = Some(turn.ledger.wait_so_far(
                subscriber,
                task.partition,
                task.record,
                before,
                turn.now,
            ));
            let time = first.map_or(time, |first| (time + first).saturating_sub(self.config.each));
            task.done_at = Some(turn.now + time);
        }
    }

    fn finish(&self, task: &PolledRecord, turn: &mut Turn<'_>) {
        if let Some(bytes) = task.part.and_then(|part| part.inner_bytes) {
            return self.finish_part(task, bytes, turn);
        }
        let (member, partition, offset) = (self.id.consumer, task.partition, task.offset);
        let key = turn.ledger.key_of(task.record).cloned();
        let event = turn.ledger.outside.event_of(task.record);
        let before = task.part.and_then(|part| part.before);
        let deleted = before.map_or(turn.ledger.sizes.deleted(task.record), |before| before.missed);
        let results = &mut turn.ledger.outside.groups[self.group];
        results.note_finished(partition, turn.now);
        if deleted > 0 {
            results.missed_bytes.insert((event, results.times_done(event) + 1), deleted);
        }
        let fact = if self.discards(task) {
            results.discarded.push(event);
            Fact::ResultDiscarded { member, partition, offset }
        } else if self.application.has(Safeguard::Inbox) && results.times_done(event) > 0 {
            results.deduplicated.push(event);
            Fact::DuplicateSkipped { member, partition, offset }
        } else {
            match key {
                Some(key) if key.is_tombstone => _ = results.cache.remove(&key.name),
                Some(key) => _ = results.cache.insert(key.name, event),
                None => {}
            }
            Fact::WorkDone { member, partition, offset, times: results.note_done(event) }
        };
        if matches!(fact, Fact::WorkDone { times: 1, .. }) {
            self.end_wait(task, turn);
        }
        turn.fact(fact);
    }

    /// Notes that a record no longer waits for the group.
    pub(super) fn end_wait(&self, task: &PolledRecord, turn: &mut Turn<'_>) {
        let PolledRecord { partition, offset, record, wait, .. } = *task;
        let finished = FinishedRecord {
            partition,
            offset,
            record,
            wait: wait.unwrap_or(0),
            finished_at: turn.now,
        };
        turn.ledger.wait_log_mut(Subscriber::Group(self.group)).finished.push(finished);
    }
}

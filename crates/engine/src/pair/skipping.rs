//! How long MirrorMaker stays steady, and what it copies while both clusters skip time.
//!
//! The copied bytes are added to a record that was copied before MirrorMaker stored its position, and to that record's copy.
//! If MirrorMaker is behind, they are taken from the unread records that stand for earlier skips.

use std::ops::Range;

use highwater_protocol::bandwidth::time_for;
use highwater_protocol::lag::Millis;
use highwater_protocol::{Offset, PartitionId, RecordId};

use super::state::{MirrorMaker, MirrorState, Pair, PairTurn, PeriodicTask, Process, Task};
use crate::capacity::FastForward;
use crate::cluster::{Activity, MARGIN, PERIOD, SkippedWrites, SteadyTime, Writer};
use crate::mirror::{Bandwidth, Site};

/// What a task copies during a skip.
struct SkippedCopy {
    /// The source's record that stands for the copied bytes, and the records after it that have fared alike.
    records: Vec<RecordId>,
    /// How many of those the task has fetched.
    fetched: usize,
    pace: Pace,
    writes: SkippedWrites,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Pace {
    KeepsUp,
    Behind,
    /// Retention deletes faster than the task reads, so the task copies a part of each segment before that goes.
    Overtaken,
}

/// What is written in both clusters during a skip.
struct Plan {
    /// By site.
    loads: [Vec<SkippedWrites>; 2],
    copies: Vec<SkippedCopy>,
    steady: SteadyTime,
}

impl Pair<'_> {
    /// As [`crate::Cluster::steady_time`].
    pub(super) fn steady_time(self, next_at: Millis, until: Millis) -> Option<Millis> {
        let skipped = self.source.ledger.clock.skipped();
        let [limit, _] = [
            self.source.skip_limit(next_at - skipped, until)?,
            self.target.skip_limit(next_at - skipped, until)?,
        ];
        // A wait ends as long after MirrorMaker's periodic tasks as it would without a skip.
        let most =
            limit.length().checked_sub((skipped + limit.length() - MARGIN) % self.period())?;
        SteadyTime::until_change(most).shortest(self.steady_times().into_iter(), Some(skipped))
    }

    /// What MirrorMaker and the components of both clusters report.
    pub(super) fn steady_times(self) -> Vec<(Activity, SteadyTime)> {
        let Some(Plan { loads: [source, mut target], copies, steady }) = self.plan() else {
            return vec![(Activity::Mirror, SteadyTime::NONE)];
        };
        target.extend(
            copies.into_iter().filter(|copy| copy.pace != Pace::Overtaken).map(|copy| copy.writes),
        );
        let clusters = self.source.steady_times(&source).chain(self.target.steady_times(&target));
        clusters.chain([(Activity::Mirror, steady)]).collect()
    }

    /// The least multiple of [`PERIOD`] that the intervals of the frequent tasks divide, if there is one within ten minutes.
    fn period(self) -> Millis {
        let tasks = [
            PeriodicTask::StorePosition,
            PeriodicTask::EmitCheckpoints,
            PeriodicTask::SyncGroupOffsets,
        ];
        let fits = |period: &Millis| {
            tasks.iter().all(|task| period.is_multiple_of(task.interval(self.config())))
        };
        (1..=20).map(|count| count * PERIOD).find(fits).unwrap_or(PERIOD)
    }

    fn plan(self) -> Option<Plan> {
        // Names every field, so that a new one does not compile until it is considered here.
        let MirrorMaker {
            config,
            process,
            tasks,
            due,
            // These follow from the tasks.
            link_free_at: _,
            next_reader: _,
            next_at: _,
            rates_due: _,
            // Time does not change these.
            is_cut: _,
            origins: _,
            first_copies: _,
            shortened: _,
            has_failed_over: _,
        } = self.maker;
        let counts_records = matches!(config.bandwidth, Some(Bandwidth::RecordsPerMinute(_)));
        if self.source.fast_forward() != FastForward::Full
            || matches!(process, Process::Stopping(_))
            || counts_records && tasks.iter().any(|task| task.transfer.is_some())
        {
            return None;
        }
        let source =
            self.source.skipped_writes(&|partition, offsets| self.choose(partition, offsets))?;
        let loads = [source, self.target.newest_skipped_writes()?];
        let mut plan = Plan { loads, copies: Vec::new(), steady: SteadyTime::UNLIMITED };
        for task in tasks {
            plan.steady = self.plan_task(task, &mut plan)?.min(plan.steady);
        }
        if *process == Process::Running && self.has_topic_changes() {
            let refresh = due[PeriodicTask::RefreshTopics as usize] - self.source.now;
            plan.steady = plan.steady.min(SteadyTime::until_task(refresh));
        }
        Some(plan)
    }

    /// The source's record for skipped writes: one that is copied if the task keeps up, and otherwise an unread one.
    fn choose(self, partition: PartitionId, offsets: Range<Offset>) -> Option<Offset> {
        let task = self.task(partition);
        match task.filter(|task| task.transfer.is_some() && task.limited_rate().is_none()) {
            Some(task) => self.copied_record(task, offsets).map(|(offset, _)| offset),
            None => {
                // Retention has to pass the task's position before it deletes any of the skipped writes.
                let log = &self.source.acting_leader(partition)?.log;
                let previous = Offset(offsets.end.0.checked_sub(2)?);
                let is_unread = task.and_then(|task| self.fetched_end(task)) <= Some(previous)
                    && !self.maker.first_copies.contains_key(&log.entry(previous)?.record);
                is_unread.then_some(previous.next())
            }
        }
    }

    fn fetched_end(self, task: &Task) -> Option<Offset> {
        let log = &self.source.acting_leader(task.partition)?.log;
        let on_link = task.memory.response.as_ref().map_or(0, |response| response.entries.len());
        Some(self.position_in(task, log).0.plus(on_link as u32))
    }

    /// The newest of these records that neither a restart of MirrorMaker nor a failover would repeat, with the writes to its copy.
    fn copied_record(self, task: &Task, offsets: Range<Offset>) -> Option<(Offset, SkippedWrites)> {
        let (partition, ledger) = (task.partition, &self.target.ledger);
        let end = offsets.end.min(task.stored?);
        let (log, typical) = (
            &self.source.acting_leader(partition)?.log,
            self.target.typical_offsets(partition, Writer::Mirror)?,
        );
        let synced = self.target.committed(partition);
        for offset in (offsets.start.0..end.0).rev().map(Offset) {
            let original = log.entry(offset)?.record;
            let record = *self.maker.first_copies.get(&original)?;
            let at = ledger.batch(ledger.batch_of(record)?.0).acked_append?.first;
            if typical.end <= at || self.syncs_past(task, offset) && synced <= Some(at) {
                continue;
            }
            let is_typical = typical.start <= at
                && self.source.is_plain_traffic(original)
                && self.target.is_plain_traffic(record)
                && !ledger.outside.copies.keys().any(|duplicate| record < *duplicate);
            let (rate, place) = (task.transfer?.1.rate, Some((self.target_leader(partition)?, at)));
            let writes =
                SkippedWrites { partition, rate, record, place, newest: record, later: Vec::new() };
            return is_typical.then_some((offset, writes));
        }
        None
    }

    /// Whether the group's offset in the target is going to pass the copy of the source's record at an offset.
    fn syncs_past(self, task: &Task, offset: Offset) -> bool {
        self.config().settings.syncs_group_offsets
            && !self.has_failed_over()
            && Some(offset) < self.source.committed(task.partition)
    }

    /// Adds what a task copies to the plan, and returns for how long it does so.
    fn plan_task(self, task: &Task, plan: &mut Plan) -> Option<SteadyTime> {
        let Task { partition, ref memory, .. } = *task;
        let Some((flow, share)) = task.transfer else {
            let waits = memory.writes.is_empty() || self.state_of(task) != MirrorState::Copying;
            let is_stored = !self.reaches(Site::Target)
                || memory
                    .sync_writer
                    .position()
                    .is_none_or(|position| task.stored == Some(position));
            let is_idle =
                waits && memory.response.is_none() && is_stored && self.has_synced_group(task);
            return is_idle.then_some(SteadyTime::UNLIMITED);
        };
        let log = &self.source.acting_leader(partition)?.log;
        let load = plan.loads[0].iter().find(|writes| writes.partition == partition);
        let written = load.and_then(|writes| writes.place).map(|(_, offset)| offset);
        let keeps_up = task.limited_rate().is_none();
        let candidates = if keeps_up { written?..written?.next() } else { log.start()..log.end() };
        let (offset, writes) = self.copied_record(task, candidates)?;
        if memory.writes.len() > 2 || !self.syncs_past(task, offset) && !self.has_synced_group(task)
        {
            return None;
        }
        if keeps_up {
            plan.copies.push(SkippedCopy {
                records: Vec::new(),
                fetched: 0,
                pace: Pace::KeepsUp,
                writes,
            });
            return Some(SteadyTime::UNLIMITED);
        }
        let boundary = self.source.next_boundary(partition, offset);
        let records = Vec::from_iter(log.range(offset, boundary).iter().map(|entry| entry.record));
        let fetched = self.fetched_end(task)?.0.checked_sub(offset.0)? as usize;
        let backlog = records
            .iter()
            .skip(fetched)
            .map(|record| self.source.ledger.sizes.added(*record))
            .sum();
        let refill =
            if written.is_some_and(|offset| offset < boundary) { flow.write_rate } else { 0 };
        let is_overtaken = share.rate < refill
            && self.source.is_past_retention(partition, offset.plus(fetched as u32));
        let pace = if is_overtaken { Pace::Overtaken } else { Pace::Behind };
        plan.copies.push(SkippedCopy { records, fetched, pace, writes });
        if is_overtaken {
            return Some(SteadyTime::UNLIMITED);
        }
        let drained = time_for(backlog, share.rate.saturating_sub(refill)).unwrap_or(Millis::MAX);
        Some(
            SteadyTime::until_task(drained)
                .min(self.source.until_offset_is_deleted(partition, offset.next())),
        )
    }

    /// Whether the periodic tasks have nothing to do for the group's offset.
    fn has_synced_group(self, task: &Task) -> bool {
        let is_emitted = || {
            self.next_checkpoint(task).is_none()
                || task.transfer.is_some() && !self.config().settings.syncs_group_offsets
        };
        self.maker.process == Process::Down || is_emitted() && self.next_group_sync(task).is_none()
    }
}

impl PairTurn<'_> {
    /// As [`crate::Cluster::skip`].
    pub(super) fn skip(&mut self, time: Millis) -> u32 {
        let Some(Plan { loads: [mut source, mut target], mut copies, .. }) = self.view().plan()
        else {
            return 0;
        };
        self.source.find_later_records(&mut source);
        self.target.find_later_records(&mut target);
        for copy in &mut copies {
            self.target.find_later_records(std::slice::from_mut(&mut copy.writes));
        }
        let (mut left, mut work) = (time, 0);
        while left > 0 {
            let part = left
                .min(self.source.time_to_next_deletion())
                .min(self.target.time_to_next_deletion());
            left -= part;
            work += self.source.skip_part(&source, part);
            copies.iter().for_each(|copy| self.copy_for(copy, part));
            if left == 0 {
                let overtaken = copies.iter().filter(|copy| copy.pace == Pace::Overtaken);
                overtaken.for_each(|copy| self.credit_deleted(copy, time));
            }
            work += self.target.skip_part(&target, part);
            self.source.report_skip((left == 0).then_some(time), &mut self.out[0]);
            self.target.report_skip((left == 0).then_some(time), &mut self.out[1]);
        }
        if self.maker.process == Process::Running {
            let task = PeriodicTask::RefreshTopics;
            let (next, interval) = (self.source.now + 1, task.interval(&self.maker.config));
            let due = &mut self.maker.due[task as usize];
            *due = next + (*due - next + interval - time % interval) % interval;
            self.maker.schedule(self.source.now, false);
        }
        work
    }

    fn copy_for(&mut self, copy: &SkippedCopy, time: Millis) {
        let mut left = copy.writes.bytes_in(time);
        if copy.pace != Pace::Behind {
            return self.target.add_writes(&copy.writes, left, time);
        }
        let sizes = &mut self.source.ledger.sizes;
        for (index, unread) in copy.records.iter().enumerate().skip(copy.fetched) {
            let bytes @ 1.. = sizes.added(*unread).min(left) else { continue };
            let period = sizes.take_first(*unread, bytes);
            sizes.extend(copy.records[0], bytes, period, &copy.records[1..index]);
            self.target.add_writes(&copy.writes, bytes, period);
            if let Some(uploaded) = self.source.hosts.remote.partial.get_mut(unread) {
                *uploaded = uploaded.saturating_sub(bytes);
            }
            left -= bytes;
        }
    }

    /// Counts as copied what an overtaken task has read of the bytes that the source has deleted meanwhile.
    fn credit_deleted(&mut self, copy: &SkippedCopy, time: Millis) {
        let (sizes, mut left) = (&mut self.source.ledger.sizes, copy.writes.bytes_in(time));
        for &unread in copy.records.iter().skip(copy.fetched) {
            let bytes @ 1.. = sizes.added(unread).min(sizes.deleted(unread)).min(left) else {
                continue;
            };
            sizes.move_deleted(unread, copy.records[0], bytes);
            left -= bytes;
        }
    }

    /// Shortens the next response of a task that is behind, by moving skipped writes to the record after it.
    pub(super) fn split_next_record(&mut self, index: usize) -> Option<()> {
        let (pair, task) = (self.view(), &self.maker.tasks[index]);
        let (partition, most) = (task.partition, pair.response_size(task)?);
        let log = &pair.source_leader(task)?.log;
        let (offset, sizes) = (pair.position_in(task, log).0, &self.source.ledger.sizes);
        let [first, later @ ..] =
            log.range(offset, self.source.next_read_boundary(partition, offset))
        else {
            return None;
        };
        let record = first.record;
        let excess = sizes.retained(record).saturating_sub(most).min(sizes.added(record));
        let distance = later.iter().position(|entry| self.source.is_plain_traffic(entry.record))?;
        let next = later[distance].record;
        if excess > 0 && !self.maker.first_copies.contains_key(&record) {
            self.source.ledger.sizes.move_to_next(record, next, excess);
            let end = offset.plus(distance as u32 + 2);
            for replica in
                self.source.brokers.iter_mut().filter_map(|broker| broker.replica_mut(partition))
            {
                if (offset.next()..end).contains(&replica.log.end()) {
                    let bytes = self.source.hosts.storage.log_mut(replica.broker, partition);
                    (bytes.received, bytes.next) = (bytes.received + excess as i64, Some(next));
                }
                // Those bytes were written back long ago.
                if offset < replica.log.on_disk() {
                    replica.log.flush_to(end);
                }
            }
        }
        Some(())
    }
}

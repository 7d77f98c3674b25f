//! Reads what each consumer has done with the records of a scene.
//!
//! The cluster knows how often a group has processed a record. Which member did that is only in the events.

use highwater_engine::command::Stop;
use highwater_engine::event::Fact;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::{Cluster, Node, PartitionId};
use highwater_protocol::group::GroupState;
use highwater_protocol::read::Isolation;
use highwater_protocol::{Offset, RecordId};

use super::past::Past;
use super::{TAIL, group, record_name};
use crate::consumers::{Consumers, ReadLimit, Start, Work, WorkMark};
use crate::model::{Span, WorkView};

pub(super) fn of(cluster: &Cluster, spans: &[Span], past: &Past<'_>) -> Consumers {
    let mut consumers = Consumers {
        marks: of_single_consumer(cluster),
        read_limit: read_limit(cluster),
        isolation: isolation(cluster),
        ..Consumers::default()
    };
    for (index, group) in cluster.groups().enumerate() {
        for partition in group.partitions() {
            let mut marks = Marks { cluster, group, partition, spans, all: Vec::new() };
            marks.collect(past);
            consumers.marks.append(&mut marks.all);
            if let Some(lag) = group.lag_in([partition].into_iter()) {
                consumers.lags.insert((index, partition.0), lag);
            }
        }
        for member in group.members() {
            let id = member.id.consumer;
            consumers.groups.insert(id, index);
            consumers.slow.extend((member.is_up && member.slow > 0).then_some(id));
            consumers.crashed.extend((!member.is_up && has_crashed(id, past)).then_some(id));
        }
        if matches!(group.state().state, GroupState::PreparingRebalance(_)) {
            let absent = group.state().members.iter().filter(|member| !member.waits);
            consumers.awaited.extend(absent.map(|member| (index, member.claim.member.consumer)));
        }
    }
    for fact in past.recent.iter().rev() {
        let (member, partition, start) = match **fact {
            Fact::ReadsOn { member, partition, from, .. } => {
                (member, partition, Start::Assigned(from.0))
            }
            Fact::PositionReset { member, partition, to, .. } => {
                (member, partition, Start::Reset(to.0))
            }
            _ => continue,
        };
        consumers.starts.insert((member, partition.0), start);
    }
    consumers
}

fn has_crashed(id: u8, past: &Past<'_>) -> bool {
    let stop = past.lasting.iter().find_map(|fact| match **fact {
        Fact::MemberStopped { member, how } if member == id => Some(how),
        _ => None,
    });
    stop.is_some_and(|how| how != Stop::Clean)
}

fn isolation(cluster: &Cluster) -> Option<&'static str> {
    let consumer = cluster.consumer().filter(|_| cluster.ledger().has_transactions())?;
    Some(match consumer.isolation {
        Isolation::ReadCommitted => "read_committed",
        Isolation::ReadUncommitted => "read_uncommitted",
    })
}

fn read_limit(cluster: &Cluster) -> Option<ReadLimit> {
    if let Some(offset) = super::clients::blocking_lso(cluster) {
        return Some(ReadLimit::LastStable(offset));
    }
    let consumer = cluster.consumer()?;
    let log = &cluster.acting_leader(consumer.partition)?.log;
    let is_held = consumer.position == log.high_watermark() && consumer.position < log.end();
    is_held.then_some(ReadLimit::HighWatermark(consumer.position.0))
}

fn of_single_consumer(cluster: &Cluster) -> Vec<WorkMark> {
    let Some(consumer) = cluster.consumer() else { return Vec::new() };
    let log = cluster.acting_leader(consumer.partition).map(|leader| &leader.log);
    let mut marks: Vec<WorkMark> = Vec::new();
    let mut mark = |Offset(offset), work| {
        if marks.iter().all(|mark| mark.offset != offset) {
            let partition = consumer.partition.0;
            marks.push(WorkMark { consumer: Node::Consumer, partition, offset, work });
        }
    };
    for (offset, entry) in consumer.read.iter().rev().take(2 * TAIL as usize) {
        let is_gone = log.is_some_and(|log| {
            let is_deleted = *offset < log.start() || log.has_gap(*offset);
            !is_deleted && log.entry(*offset).is_none_or(|own| own.record != entry.record)
        });
        if is_gone {
            mark(*offset, Work::Vanished(record_name(cluster, entry.record)));
        } else {
            mark(*offset, Work::Processed);
        }
    }
    if consumer.isolation == Isolation::ReadCommitted {
        for offset in (consumer.position.0.saturating_sub(TAIL)..consumer.position.0).map(Offset) {
            let entry = log.and_then(|log| log.entry(offset));
            if entry.is_some_and(|entry| cluster.ledger().is_aborted(entry.record)) {
                mark(offset, Work::Filtered);
            }
        }
    }
    marks
}

/// Collects the marks of one group in one partition.
struct Marks<'a> {
    cluster: &'a Cluster,
    group: GroupStatus<'a>,
    partition: PartitionId,
    spans: &'a [Span],
    all: Vec<WorkMark>,
}

impl Marks<'_> {
    fn collect(&mut self, past: &Past<'_>) {
        let (group, partition) = (self.group, self.partition);
        let is_own = |fact: &&Fact| {
            fact.partition() == Some(partition)
                && member_of(fact)
                    .is_some_and(|id| group.members().any(|member| member.id.consumer == id))
        };
        let facts = Vec::from_iter(past.lasting.iter().copied().filter(is_own));
        let lane = group::lane(self.cluster, self.group, self.partition, self.spans);
        for cell in lane.iter().flat_map(|lane| &lane.work) {
            let offset = Offset(cell.offset);
            match cell.state {
                WorkView::Done(times) => self.add_done(offset, times, &facts),
                WorkView::Never => self.add_unprocessed(offset, &facts),
                WorkView::InHand => {}
            }
        }
        for fact in &facts {
            self.add_fact(fact);
        }
        for member in group.members() {
            for task in member.work.iter().filter(|task| task.partition == partition) {
                self.add(member.id.consumer, task.offset, Work::Polled);
            }
        }
    }

    /// Adds a mark unless that member has one at the offset, so the more important marks have to come first.
    fn add(&mut self, member: u8, Offset(offset): Offset, work: Work) {
        let consumer = Node::Member(member);
        let is_shown = self.spans.iter().any(|span| (span.from..span.to).contains(&offset));
        if is_shown
            && self.all.iter().all(|mark| (mark.consumer, mark.offset) != (consumer, offset))
        {
            self.all.push(WorkMark { consumer, partition: self.partition.0, offset, work });
        }
    }

    /// The member that a mark goes to if no event names one.
    fn reader(&self) -> Option<u8> {
        let reader = self.group.reader_of(self.partition).map(|(member, _)| member);
        Some(reader.or_else(|| self.group.members().next())?.id.consumer)
    }

    fn record_at(&self, offset: Offset) -> Option<RecordId> {
        let entry = self.cluster.acting_leader(self.partition)?.log.entry(offset)?;
        Some(entry.record).filter(|record| *record != RecordId::GAP)
    }

    /// An offset can have had another record before a truncation, so only the latest events at it count.
    fn add_done(&mut self, offset: Offset, times: u32, facts: &[&Fact]) {
        let events = facts.iter().filter_map(|fact| match **fact {
            Fact::WorkDone { member, offset: done, times, .. } if done == offset => {
                Some((member, times))
            }
            _ => None,
        });
        let mut workers = Vec::from_iter(events.take(times as usize));
        if workers.is_empty() {
            workers.extend(self.reader().map(|member| (member, times)));
        }
        for (member, times) in workers {
            self.add(member, offset, processed(times));
        }
    }

    fn add_unprocessed(&mut self, offset: Offset, facts: &[&Fact]) {
        let poller = facts.iter().find_map(|fact| match **fact {
            Fact::Polled { member, from, to, .. } if (from..to).contains(&offset) => Some(member),
            _ => None,
        });
        let (Some(record), Some(member)) = (self.record_at(offset), poller.or(self.reader()))
        else {
            return;
        };
        if self.group.has_to_process(record) {
            self.add(member, offset, Work::Skipped);
        } else if self.group.ignores(record) {
            self.add(member, offset, Work::Filtered);
        }
    }

    /// Adds failures, and what happened to the records that have been deleted since.
    fn add_fact(&mut self, fact: &Fact) {
        let log = self.cluster.acting_leader(self.partition).map(|leader| &leader.log);
        let is_deleted =
            move |offset| log.is_some_and(|log| offset < log.start() || log.has_gap(offset));
        match *fact {
            Fact::PutAside { member, offset, is_skipped: true, .. } => {
                self.add(member, offset, Work::Skipped)
            }
            Fact::PutAside { member, offset, .. } => self.add(member, offset, Work::DeadLetter),
            Fact::WorkFailed { member, offset, times, .. } => {
                self.add(member, offset, Work::Failed(times));
            }
            Fact::WorkDone { member, offset, times, .. } if is_deleted(offset) => {
                self.add(member, offset, processed(times));
            }
            // A member that begins at the log end has passed the earlier records before the group commits anything.
            Fact::ReadsOn { member, from, .. }
                if self.group.committed(self.partition).is_none() =>
            {
                for offset in (from.0.saturating_sub(2 * TAIL)..from.0).map(Offset) {
                    if self
                        .record_at(offset)
                        .is_some_and(|record| self.group.has_to_process(record))
                    {
                        self.add(member, offset, Work::Skipped);
                    }
                }
            }
            Fact::PositionReset { member, from, to, .. } => {
                let passed = (from.0.max(to.0.saturating_sub(2 * TAIL))..to.0).map(Offset);
                for offset in passed.filter(|offset| is_deleted(*offset)) {
                    self.add(member, offset, Work::Skipped);
                }
            }
            _ => {}
        }
    }
}

fn processed(times: u32) -> Work {
    if times > 1 { Work::Repeated(times) } else { Work::Processed }
}

fn member_of(fact: &Fact) -> Option<u8> {
    match *fact {
        Fact::Polled { member, .. }
        | Fact::ReadsOn { member, .. }
        | Fact::WorkDone { member, .. }
        | Fact::WorkFailed { member, .. }
        | Fact::PutAside { member, .. }
        | Fact::PositionReset { member, .. } => Some(member),
        _ => None,
    }
}

//! How long records waited, taken from the events in which consumers received and processed them.
//!
//! No event marks the start of a record's processing, and skipped time may or may not be part of a wait. Each wait therefore
//! has a lower and an upper bound, which are equal for a consumer with a constant processing time in a run without skips.

use std::collections::{BTreeMap, BTreeSet};

use highwater_engine::broker::Broker;
use highwater_engine::command::Command;
use highwater_engine::consumer::Seeking;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::mirror::Site;
use highwater_engine::traffic::RECORD_SIZE;
use highwater_engine::transactions::TransactionPart;
use highwater_engine::{Cluster, Fact, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::{Offset, RecordId};
use highwater_scenario::{FrameCause, Timeline};

use super::state::{State, records};
use crate::consumed::appended_at;

/// What the events show about the waits of a run.
#[derive(Default, Debug)]
pub(super) struct ObservedWaits {
    /// The bounds of the longest wait.
    pub(super) at_least: Millis,
    pub(super) at_most: Millis,
    /// The longest time for which the consumer did not get a committed record.
    pub(super) consumer_stall: Millis,
    pub(super) of_stopped_groups: Backlog,
    pub(super) of_running_groups: Backlog,
}

/// The records that wait at the end.
#[derive(Default, Debug)]
pub(super) struct Backlog {
    /// The longest time since the commit of a record that is certainly waiting.
    pub(super) certain_age: Option<Millis>,
    /// Whether any record may be waiting.
    pub(super) is_possible: bool,
}

/// What the events say about a group, or about the consumer.
#[derive(Default)]
struct Reader {
    /// The nodes' time at its creation.
    created_at: Millis,
    /// The furthest position that it has had in each partition.
    furthest: BTreeMap<PartitionId, Offset>,
    finished: BTreeSet<RecordId>,
    /// The most by which a member was slowed.
    slowest: Millis,
}

impl Reader {
    fn reach(&mut self, partition: PartitionId, position: Offset) {
        let furthest = self.furthest.entry(partition).or_default();
        *furthest = position.max(*furthest);
    }

    /// The age of a record without the skipped time, and with it.
    fn age(&self, state: &Cluster, record: RecordId) -> (Millis, Millis) {
        let since = state.ledger().sent_at(record).max(self.created_at);
        // Retention can move older writes of a load into a record.
        let earliest = if state.ledger().records_in(record) > 1 { self.created_at } else { since };
        (state.node_time() - since, state.now() - state.ledger().run_time(earliest))
    }
}

impl ObservedWaits {
    pub(super) fn of(run: &Timeline) -> ObservedWaits {
        let (mut waits, active) = (ObservedWaits::default(), run.last_clusters().active_site());
        waits.observe(&run.showing(Site::Source), active == Site::Source);
        if active == Site::Target {
            waits.observe(&run.showing(Site::Target), true);
        }
        waits
    }

    fn observe(&mut self, run: &Timeline, is_active: bool) {
        let (mut consumer, mut groups) = (Reader::default(), Vec::new());
        let causes = [&FrameCause::Time].into_iter().chain(run.frames().map(|frame| &frame.cause));
        for (position, cause) in causes.enumerate() {
            let command =
                if let FrameCause::Command(command) = cause { Some(command) } else { None };
            let events = run.events_at(position);
            if position > 0
                && command.is_none()
                && !events.iter().any(|event| is_receipt(&event.fact))
            {
                continue;
            }
            let state = run.state_at(position);
            let created = || Reader { created_at: state.node_time(), ..Reader::default() };
            if command.is_some_and(|command| {
                matches!(**command, Command::Consume(..) | Command::ConsumeInRack(..))
            }) {
                consumer = created();
            }
            groups.resize_with(state.groups().count(), created);
            for (group, reader) in state.groups().zip(&mut groups) {
                reader.slowest =
                    group.members().map(|member| member.slow).fold(reader.slowest, Ord::max);
                events
                    .iter()
                    .for_each(|event| self.observe_group(&state, group, reader, &event.fact));
            }
            for event in events {
                if let Fact::Consumed { from, to, hidden, .. } = event.fact
                    && is_active
                {
                    self.observe_fetch(&state, &mut consumer, to.0 - from.0 - hidden);
                }
            }
        }
        if is_active {
            self.observe_end(run.last(), consumer, groups);
        }
    }

    fn note(&mut self, (at_least, at_most): (Millis, Millis)) {
        self.at_least = self.at_least.max(at_least);
        self.at_most = self.at_most.max(at_most);
    }

    /// Where a broker has a speed, a record with a size can wait while the consumer reads the bytes before it.
    fn note_stall(&mut self, state: &Cluster, time: Option<Millis>) {
        let has_speed =
            |broker: &Broker| super::sizes::append_speed(State(state), broker.id).is_some();
        if !(state.has_sizes() && state.brokers().iter().any(has_speed)) {
            self.consumer_stall = self.consumer_stall.max(time.unwrap_or(0));
        }
    }

    fn observe_fetch(&mut self, state: &Cluster, reader: &mut Reader, count: u32) {
        let read = state.consumer().into_iter().flat_map(|consumer| &consumer.read);
        for (_, entry) in read.rev().take(count as usize) {
            if reader.finished.insert(entry.record) {
                self.note(reader.age(state, entry.record));
                let stall = time_since_commit(state, reader, entry.record);
                self.note_stall(state, stall);
            }
        }
    }

    fn observe_group(
        &mut self,
        state: &Cluster,
        group: GroupStatus<'_>,
        reader: &mut Reader,
        fact: &Fact,
    ) {
        let has = |id| group.members().any(|member| member.id.consumer == id);
        match *fact {
            Fact::Polled { member, partition, to, .. } if has(member) => {
                reader.reach(partition, to)
            }
            Fact::WorkDone { member, partition, offset, times: 1 }
            | Fact::PutAside { member, partition, offset, is_skipped: false }
                if has(member) =>
            {
                let (each, first) = (group.config().each, group.config().first);
                let (shortest, longest) =
                    (each.min(first.unwrap_or(each)), each.max(first.unwrap_or(each)));
                // After a truncation, several records have had that offset.
                let candidates = BTreeSet::from_iter(
                    appended_at(state, partition, offset).map(|entry| entry.record),
                );
                for record in &candidates {
                    let (played, total) = reader.age(state, *record);
                    let work = (longest + reader.slowest) * records_at_most(state, *record);
                    let is_certain = candidates.len() == 1 && reader.finished.insert(*record);
                    let at_least = if is_certain { played.saturating_sub(work) } else { 0 };
                    // The last of the records that one with a size stands for can need only a part of that time.
                    let has_size = state.ledger().size_of(*record) > 0;
                    self.note((
                        at_least,
                        total.saturating_sub(if has_size { 0 } else { shortest }),
                    ));
                }
            }
            _ => {}
        }
    }

    fn observe_end(&mut self, state: &Cluster, mut consumer: Reader, groups: Vec<Reader>) {
        if let Some(known) = state.consumer() {
            if known.seeking == Seeking::Done {
                consumer.reach(known.partition, known.position);
            }
            let backlog = self.observe_backlog(state, &consumer, known.partition, &|_| false);
            self.note_stall(state, backlog.certain_age);
        }
        for (group, mut reader) in state.groups().zip(groups) {
            for partition in group.partitions() {
                // A seek or a reset moves the position without a poll.
                if let Some(progress) = group.progress(partition) {
                    reader.reach(partition, progress.position);
                }
                let is_done =
                    |record| group.has_applied(record) || group.dead_letters().contains(&record);
                let backlog = self.observe_backlog(state, &reader, partition, &is_done);
                let is_running = group.members().any(|member| member.has_process());
                let sum = if is_running {
                    &mut self.of_running_groups
                } else {
                    &mut self.of_stopped_groups
                };
                sum.certain_age = sum.certain_age.max(backlog.certain_age);
                sum.is_possible |= backlog.is_possible;
            }
        }
    }

    /// A record certainly waits if the leader has it beyond every position of the reader. Any unfinished one may.
    fn observe_backlog(
        &mut self,
        state: &Cluster,
        reader: &Reader,
        partition: PartitionId,
        is_done: &dyn Fn(RecordId) -> bool,
    ) -> Backlog {
        let is_unfinished =
            |record: &RecordId| !reader.finished.contains(record) && !is_done(*record);
        let mut backlog = Backlog::default();
        let batches = state.ledger().batches().map(|(_, batch)| batch).filter(|batch| {
            batch.partition == partition
                && (batch.outcome == ProduceOutcome::Pending || !batch.appends.is_empty())
        });
        for record in batches.flat_map(records).filter(is_unfinished) {
            self.note((0, reader.age(state, record).1));
            backlog.is_possible = true;
        }
        let Some((leader, from)) =
            state.acting_leader(partition).zip(reader.furthest.get(&partition))
        else {
            return backlog;
        };
        let ahead = leader.log.range(*from, leader.log.end()).iter().map(|entry| entry.record);
        for record in ahead.filter(is_unfinished) {
            if record != RecordId::GAP && state.ledger().part_of(record) == TransactionPart::None {
                self.note(reader.age(state, record));
                backlog.certain_age =
                    backlog.certain_age.max(time_since_commit(state, reader, record));
            }
        }
        backlog
    }
}

fn is_receipt(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::Consumed { .. } | Fact::Polled { .. } | Fact::WorkDone { .. } | Fact::PutAside { .. }
    )
}

fn time_since_commit(state: &Cluster, reader: &Reader, record: RecordId) -> Option<Millis> {
    Some(state.node_time() - State(state).batch_of(record)?.committed_at?.max(reader.created_at))
}

/// How many of Kafka's records a record can stand for. The generated traffic has none below the default size.
fn records_at_most(state: &Cluster, record: RecordId) -> u64 {
    state.ledger().size_of(record).div_ceil(RECORD_SIZE.into()).max(1)
}

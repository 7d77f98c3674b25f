//! The history of a batch or record as values, before it is worded.

use std::ops::Range;

use highwater_engine::event::{HighWatermarkCause, RemovedBy};
use highwater_engine::ledger::{Append, ProduceOutcome};
use highwater_engine::transactions::TransactionPart;
use highwater_engine::verdict::{Loss, LostBy, Verdict};
use highwater_engine::{Event, EventId, Fact};
use highwater_messages::difference::FateWord;
use highwater_messages::fate::{CopyState, Term};
use highwater_messages::tell;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, Offset, RecordId};

use super::replicas::{self, ReplicaHistory, When};
use super::subject::RecordSubject;
use crate::changed;

/// Something that a history says about its records.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Statement {
    Appended(Append),
    NeverAppended,
    /// The run began with them.
    Preloaded,
    /// A leader's high watermark passed them when it reached this offset.
    Committed(u32),
    NotCommitted,
    /// The consumer read them from this broker.
    Read(BrokerId),
    /// The consumer fetched them from this broker, and did not deliver them.
    Hidden(BrokerId),
    /// This member of a group polled them.
    Polled(u8),
    NotRead,
    Removed(BrokerId, CopyState),
    NotRemoved,
    /// The verdict, and what removed them from its broker.
    Lost(Loss, Option<RemovedBy>),
    LostWithoutVerdict,
    /// The partition is part of the lost metadata.
    Forgotten,
    NotAcknowledged,
    /// They have no acknowledgement, and the leader has them.
    KeptWithoutAck,
    /// They were acknowledged, and the leader has them.
    Kept,
    /// Retention or compaction has removed them from the leader.
    Cleaned,
    AbortedByTimeout,
    Undecided,
    HeldBy(Vec<u8>),
    HeldLastBy(Vec<u8>),
    Nowhere,
}

/// A statement, and the moment that it is about.
type Entry = (Statement, Option<When>);

/// What became of a batch or record.
#[derive(Clone, Debug)]
pub struct History {
    pub terms: Vec<(Term, Vec<Entry>)>,
    pub replicas: Vec<ReplicaHistory>,
    pub fate: FateWord,
}

impl History {
    pub(super) fn of(subject: &RecordSubject<'_>) -> History {
        let replicas = replicas::of(subject);
        let or = |entries: Vec<Entry>, otherwise| {
            if entries.is_empty() { vec![(otherwise, None)] } else { entries }
        };
        let removals = removals(&replicas);
        let last_copy = last_copy(subject, &removals).map(|entry| (Term::LastCopy, vec![entry]));
        let terms = [
            (Term::Appended, or(appends(subject), Statement::NeverAppended)),
            (Term::Committed, vec![committed(subject)]),
            (
                Term::ReadBy,
                or(
                    subject.events().filter_map(|it| read(subject, it)).collect(),
                    partly_read(subject).unwrap_or(Statement::NotRead),
                ),
            ),
            (Term::GoneFrom, or(removals, Statement::NotRemoved)),
            (Term::Loser, vec![verdict(subject)]),
        ];
        let fate = changed::fate_in(&subject.state, &subject.ledger().name);
        History { terms: terms.into_iter().chain(last_copy).collect(), replicas, fate }
    }
}

fn appends(subject: &RecordSubject<'_>) -> Vec<Entry> {
    let mut events = subject.events().filter(
        |event| matches!(event.fact, Fact::Appended { batch, .. } if batch == subject.batch),
    );
    let entry = |append: &Append| {
        (Statement::Appended(*append), events.next().map(|it| subject.when(it.id)))
    };
    subject.ledger().appends.iter().map(entry).collect()
}

/// When a leader's high watermark first passed the last of the records.
fn committed(subject: &RecordSubject<'_>) -> Entry {
    let passed = subject.events().find_map(|event| match event.fact {
        Fact::HighWatermarkMoved {
            partition,
            broker,
            from,
            to,
            cause: HighWatermarkCause::LeaderMinimum { .. },
        } if partition == subject.partition() && subject.was_in(event.id, broker, from.0..to.0) => {
            let state = subject.past.after(event.id);
            let log = &state.replica(broker, partition)?.log;
            let has_last = log.range(log.start(), to).iter().any(|it| subject.is_last(it));
            has_last.then(|| (Statement::Committed(to.0), Some(subject.when(event.id))))
        }
        _ => None,
    });
    let was_committed = subject.is_preloaded() && subject.ledger().committed_at.is_some();
    passed.unwrap_or((
        if was_committed { Statement::Preloaded } else { Statement::NotCommitted },
        None,
    ))
}

/// No event says that a consumer is in the middle of a record that stands for many.
fn partly_read(subject: &RecordSubject<'_>) -> Option<Statement> {
    let mut begun = subject.state.groups().flat_map(|group| group.records_in_progress());
    begun.find(|(_, record)| subject.contains(*record)).map(|(member, _)| Statement::Polled(member))
}

fn read(subject: &RecordSubject<'_>, event: &Event) -> Option<Entry> {
    let statement = match event.fact {
        Fact::Consumed { partition, from, to, broker, hidden }
            if partition == subject.partition() && subject.was_appended_in(from.0..to.0) =>
        {
            let earlier = subject.past.before(event.id).consumer()?.read.len();
            if subject
                .past
                .after(event.id)
                .consumer()?
                .read
                .iter()
                .skip(earlier)
                .any(|(_, it)| subject.is(it))
            {
                Statement::Read(broker)
            } else {
                let is_transactional = subject.ledger().part != TransactionPart::None;
                (hidden > 0 && is_transactional && subject.was_in(event.id, broker, from.0..to.0))
                    .then_some(Statement::Hidden(broker))?
            }
        }
        Fact::Polled { partition, from, to, member }
            if partition == subject.partition() && subject.was_appended_in(from.0..to.0) =>
        {
            let state = subject.past.after(event.id);
            let consumer = state.members().iter().find(|it| it.id.consumer == member)?;
            // A consumer that exits at once keeps nothing of what it has polled.
            let is_polled = match consumer.is_up {
                true => {
                    consumer.work.iter().any(|it| subject.contains(it.record))
                        || is_processed_at_once(subject, event, from..to)
                }
                false => {
                    subject.was_in(event.id, state.registration(partition)?.leader?, from.0..to.0)
                }
            };
            is_polled.then_some(Statement::Polled(member))?
        }
        _ => return None,
    };
    Some((statement, Some(subject.when(event.id))))
}

/// Whether the step of a poll also finishes the work on the records, which leaves nothing of them in the consumer.
fn is_processed_at_once(subject: &RecordSubject<'_>, poll: &Event, polled: Range<Offset>) -> bool {
    let batch = subject.ledger();
    let mut events = subject.moment.timeline.events_at(subject.when(poll.id).position).iter();
    events.any(|event| {
        let (Fact::WorkDone { partition, offset, .. }
        | Fact::DuplicateSkipped { partition, offset, .. }) = event.fact
        else {
            return false;
        };
        let is_done = |record| {
            if matches!(event.fact, Fact::DuplicateSkipped { .. }) {
                let leader =
                    subject.past.after(poll.id).registration(partition).and_then(|it| it.leader);
                return leader
                    .is_some_and(|it| subject.was_in(poll.id, it, offset.0..offset.0 + 1));
            }
            let [before, after] = [subject.past.before(poll.id), subject.past.after(poll.id)]
                .map(|it| it.groups().map(|it| it.times_done(record)).sum::<u32>());
            before < after
        };
        let indexes = batch.appends.iter().filter_map(|it| offset.0.checked_sub(it.first.0));
        partition == batch.partition
            && polled.contains(&offset)
            && indexes
                .map(|it| RecordId(batch.first.0 + it))
                .any(|it| subject.contains(it) && is_done(it))
    })
}

fn removals(replicas: &[ReplicaHistory]) -> Vec<Entry> {
    let all = replicas.iter().flat_map(|it| {
        it.removals.iter().map(|(state, when)| (Statement::Removed(it.broker, *state), Some(*when)))
    });
    let mut all: Vec<Entry> = all.collect();
    all.sort_shared_by_key(|(_, when)| *when);
    all
}

/// The verdict that says that the records are lost, if there is one.
pub(super) fn loss<'s>(subject: &'s RecordSubject<'_>) -> Option<(EventId, &'s Loss)> {
    let batch = subject.ledger();
    subject.state.verdicts().iter().find_map(|(event, verdict)| match verdict {
        Verdict::AckedRecordLost(loss) if loss.batch == subject.batch => {
            let offsets = subject.offsets(batch.acked_append.map_or(loss.first, |at| at.first));
            let concerns = offsets.start < loss.end.0 && loss.first.0 < offsets.end;
            concerns.then_some((*event, loss))
        }
        _ => None,
    })
}

/// Who lost the records, or why nobody did.
fn verdict(subject: &RecordSubject<'_>) -> Entry {
    if let Some((event, loss)) = loss(subject) {
        let by = match loss.by {
            LostBy::Removal(_, removal) => subject.past.event(removal).and_then(tell::removed_by),
            LostBy::NeverHad(_) => None,
        };
        return (Statement::Lost(loss.clone(), by), Some(subject.when(event)));
    }
    let (state, batch) = (&subject.state, subject.ledger());
    let is_acked = batch.acks != Acks::None && matches!(batch.outcome, ProduceOutcome::Acked(_));
    let statement = match state.acting_leader(batch.partition) {
        _ if subject.is_lost() && state.is_forgotten(batch.partition) => Statement::Forgotten,
        _ if subject.is_lost() => Statement::LostWithoutVerdict,
        Some(leader) if !is_acked && !subject.held(leader.broker).is_empty() => {
            Statement::KeptWithoutAck
        }
        None if !is_acked && is_in_a_log(subject) => Statement::Undecided,
        _ if !is_acked => Statement::NotAcknowledged,
        _ if state.ledger().is_aborted_by_timeout(batch) => Statement::AbortedByTimeout,
        Some(leader) if !subject.held(leader.broker).is_empty() => Statement::Kept,
        None if is_in_a_log(subject) => Statement::Undecided,
        _ => Statement::Cleaned,
    };
    (statement, None)
}

/// Who held the last copy, where the leader has none: those of the verdict, or who removed it last.
fn last_copy(subject: &RecordSubject<'_>, removals: &[Entry]) -> Option<Entry> {
    let holders = subject.holders();
    if let Some((_, loss)) = loss(subject) {
        let last: Vec<u8> = loss.last_copies.iter().map(|id| id.0).collect();
        let statement = match last[..] {
            _ if !holders.is_empty() => Statement::HeldBy(holders),
            [] => Statement::Nowhere,
            _ => Statement::HeldLastBy(last),
        };
        return Some((statement, None));
    }
    match removals.last()? {
        (Statement::Removed(broker, _), when) if !is_in_a_log(subject) => {
            Some((Statement::HeldLastBy(vec![broker.0]), *when))
        }
        _ => None,
    }
}

/// On a disk, or in remote segments that a log refers to.
fn is_in_a_log(subject: &RecordSubject<'_>) -> bool {
    subject.state.brokers().iter().any(|it| !subject.held(it.id).is_empty())
}

//! What consumer groups have left out or repeated, in bytes where records have sizes.

use std::collections::BTreeSet;

use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::pair::Pair;
use highwater_engine::{Event, Fact};
use highwater_protocol::{Offset, RecordId};

use super::evidence::Evidence;
use super::sizes::amount;
use super::state::State;

/// The size of each record, or part of one, that some group will never process.
pub(super) fn skipped(
    evidence: &Evidence<'_>,
    state: State<'_>,
    failed_over: Option<Pair<'_>>,
) -> Vec<u64> {
    let mut sizes = Vec::new();
    if let Some(pair) = failed_over {
        for (record, is_skipped) in pair.unprocessed() {
            let size = pair.target.ledger().size_of(record);
            let deleted = size - pair.target.ledger().retained_size(record);
            sizes.extend(if is_skipped { Some(size) } else { (deleted > 0).then_some(deleted) });
        }
        return sizes;
    }
    let sent = evidence.sent.keys().map(|id| state.0.ledger().batch(*id));
    let preloaded = state.0.ledger().batches().take(state.config().preloads.len());
    for batch in sent
        .chain(preloaded.map(|(_, batch)| batch))
        .filter(|batch| state.is_data(batch) && matches!(batch.outcome, ProduceOutcome::Acked(_)))
    {
        for index in 0..batch.count {
            let record = RecordId(batch.first.0 + index);
            let left = state.subscribers(batch.partition).filter_map(|group| {
                let is_left = match batch.acked_append {
                    Some(append) => {
                        group.has_skipped(batch.partition)(append.first.plus(index), record)
                    }
                    None => false,
                };
                let missed = Some(group.missed_bytes(record)).filter(|bytes| *bytes > 0);
                is_left
                    .then(|| state.ledger().size_of(record) - group.processed_bytes(record))
                    .or(missed)
            });
            sizes.extend(left.max());
        }
    }
    sizes
}

pub(super) fn reprocessed(state: State<'_>, failed_over: Option<Pair<'_>>) -> u64 {
    let Some(pair) = failed_over else {
        // No event shows the polls from the middle of a record.
        let parts =
            state.groups().map(|group| group.repeated_bytes()).max().filter(|bytes| *bytes > 0);
        let records = 0..state.ledger().record_count();
        return amount(records.filter_map(|id| repeated_size(state, RecordId(id))).chain(parts));
    };
    let in_source = (0..pair.source.ledger().record_count())
        .filter_map(|id| repeated_size(State(pair.source), RecordId(id)));
    let is_new = |copy: &RecordId| {
        pair.origin(*copy).and_then(|record| repeated_size(State(pair.source), record)).is_none()
    };
    let processed = pair.target.groups().flat_map(|group| group.results().events());
    amount(
        in_source.chain(
            processed.filter(is_new).filter_map(|copy| repeated_size(State(pair.target), copy)),
        ),
    )
}

fn repeated_size(state: State<'_>, record: RecordId) -> Option<u64> {
    // An event can also be published to a topic that the group does not read.
    let readers = state.0.subscribers(state.batch_of(record)?.partition);
    let repeating = readers.filter(|group| group.times_done(record) > 1);
    repeating.map(|group| state.ledger().size_of(record) - group.missed_when_repeated(record)).max()
}

pub(super) fn dead_letters(state: State<'_>) -> u64 {
    let records = BTreeSet::from_iter(state.0.groups().flat_map(|group| group.dead_letters()));
    amount(records.into_iter().map(|record| state.ledger().retained_size(*record)))
}

/// The events that one topic lacks, and that are neither in the outbox nor in a pending write.
pub(super) fn abandoned_events(state: State<'_>) -> u64 {
    let abandoned = state.0.one_sided_events().filter(|(event, partition)| {
        let is_pending = state.ledger().batches().any(|(_, batch)| {
            (batch.name.trim_end_matches('\''), batch.partition, batch.outcome)
                == (event, *partition, ProduceOutcome::Pending)
        });
        let mut outbox = state.publisher().unsent();
        !is_pending
            && !outbox.any(|delivery| (&delivery.event, delivery.partition) == (*event, *partition))
    });
    abandoned.count() as u64
}

/// The records of aborted transactions that some group has processed.
pub(super) fn aborted(state: State<'_>) -> u64 {
    let records = (0..state.ledger().record_count()).map(RecordId);
    let aborted = records.filter(|record| state.ledger().is_aborted(*record));
    aborted.filter(|record| state.groups().any(|group| group.times_done(*record) > 0)).count()
        as u64
}

/// Whether the offset that an event commits or expires has been committed.
pub(super) fn was_committed(
    evidence: &Evidence<'_>,
    state: State<'_>,
    event: &Event,
    offset: Offset,
) -> bool {
    // The position in an idle partition is part of another partition's commit, and has no record of its own.
    if let Fact::OffsetExpired { partition, .. } = event.fact
        && let Some(position) = evidence.run.position_of(event.id)
        && evidence
            .run
            .state_at(position - 1)
            .groups()
            .any(|group| group.committed(partition) == Some(offset))
    {
        return true;
    }
    let mut commits =
        evidence.committed.iter().rev().filter_map(|record| state.ledger().commit_in(*record));
    commits.any(|commit| commit.offset == offset)
}

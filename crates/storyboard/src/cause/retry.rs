//! Whether a producer retries, whether a leader recognizes the retry, and whether the application sends an event again.

use highwater_engine::{Category, Fact};
use highwater_protocol::RecordId;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;
use highwater_scenario::own_cluster::ProducerSetup;

use super::{Decision, DecisionKind};
use crate::write::{Write, is_append, is_retry};

/// The writes that one log has more than once.
fn duplicates(run: &Timeline) -> impl Iterator<Item = Write<'_>> {
    let batches = run.last().ledger().batches().filter(|(_, batch)| batch.appends.len() > 1);
    batches.filter_map(|(_, batch)| Write::of_record(run, batch.first)).filter(Write::is_duplicated)
}

pub(super) fn appended_again(write: &Write<'_>) -> Option<Decision> {
    if write.batch.numbered.is_some() {
        return None;
    }
    let needs_acks_all =
        write.batch.acks != Acks::All && write.run.last().kafka().has_transactions();
    Decision::at(
        write,
        write.events(is_append).next_back()?,
        DecisionKind::AppendedAgain { needs_acks_all },
    )
}

pub(super) fn of_duplicate(run: &Timeline) -> Option<Decision> {
    duplicates(run)
        .next()
        .map_or_else(|| sent_by_application(run, None), |write| appended_again(&write))
}

/// This record or the first one, if the application sent it again and a log has it more than once.
pub(super) fn sent_by_application(run: &Timeline, record: Option<RecordId>) -> Option<Decision> {
    run.events().find_map(|event| {
        let Fact::SentByApplication { batch, .. } = event.fact else { return None };
        let (end, batch) = (run.last(), run.last().ledger().batch(batch));
        let is_meant = record.is_none_or(|record| record == batch.first)
            && end.duplicated_records(batch.partition).contains(&batch.first);
        let write = is_meant.then(|| Write::of_record(run, batch.first))??;
        Decision::at(&write, event, DecisionKind::SentByApplication)
    })
}

pub(super) fn of_changed_duplicate(better: &Timeline, worse: &Timeline) -> Option<[Decision; 2]> {
    duplicates(worse).find_map(|twice| {
        let once = twice.in_run(better).filter(|write| !write.is_duplicated())?;
        let answer = if let Some(event) =
            once.events(|fact| matches!(fact, Fact::Recognized { .. })).next()
        {
            Decision::at(&once, event, DecisionKind::RetryRecognized)?
        } else if once.events(is_retry).next().is_none() {
            Decision::at(
                &once,
                once.events(is_append).next()?,
                DecisionKind::NotRetried(once.batch.acks),
            )?
        } else {
            return None;
        };
        Some([answer, appended_again(&twice)?])
    })
}

/// The decisions about a write that runs out of retries in one run, and succeeds after more of them in another.
pub(super) fn of_changed_limit(acked: &Write<'_>, failed: &Write<'_>) -> Option<[Decision; 2]> {
    let scenario = failed.run.model();
    let client = scenario.effective_settings(failed.run.settings()).client();
    let limit = ProducerSetup::of(scenario).retries.or_else(|| client?.defaults().retries)?;
    let retries = |write: &Write<'_>| write.events(is_retry).count() as u32;
    if !failed.batch.is_traffic() || retries(failed) != limit || retries(acked) <= limit {
        return None;
    }
    let error = failed.events(|fact| fact.category() == Category::Response).next_back()?;
    Some([
        Decision::at(acked, acked.events(is_retry).next_back()?, DecisionKind::RetriedUntilAck)?,
        Decision::at(failed, error, DecisionKind::RetriesExhausted(limit))?,
    ])
}

/// The event that one of two topics lacks.
pub(super) fn of_one_sided(run: &Timeline) -> Option<Decision> {
    let end = run.last();
    let (event, partition) =
        end.one_sided_events().find(|(event, id)| !end.is_publishing(event, *id))?;
    Some(Decision::of_whole_run(run, partition, DecisionKind::NotRelayed).with_record(event))
}

pub(super) fn of_changed_one_sided(better: &Timeline, worse: &Timeline) -> Option<[Decision; 2]> {
    let dropped = of_one_sided(worse)?;
    let name = dropped.record.clone()?;
    let relay = better.events().rfind(|event| {
        matches!(&event.fact, Fact::EventRelayed { name: own, partition } if *own == name && *partition == dropped.partition)
    });
    let position = better.position_of(relay?.id)?;
    Some([
        Decision::new(DecisionKind::Relayed, dropped.partition, position).with_record(&name),
        dropped,
    ])
}

//! Chooses the rows and marks of a run's picture: from its author's `show`, its cause, its events and its captions.

mod captions;
mod timeouts;

use highwater_diagram::focus::{Focus, RecordNote, Replicas, Requests};
use highwater_engine::command::Stop;
use highwater_engine::event::ElectedFrom;
use highwater_engine::fact::RemovedBy;
use highwater_engine::timeouts::Timeout;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Category, Fact, Node};
use highwater_scenario::Timeline;
use highwater_scenario::concept::{Concept, Detail};

use crate::cause::Question;
use crate::moments::script::has_authored_moments;
pub use captions::Captions;
pub(crate) use timeouts::last_expired;

/// The focus that these runs share. `question` is that of their cause.
#[must_use]
pub fn of(runs: &[&Timeline], question: Option<Question>) -> Focus {
    let Some(first) = runs.first() else { return Focus::default() };
    let details = first.model().details();
    // The events of a failure under steady traffic are many, and its cause says which of them matter.
    let is_script = has_authored_moments(first) || !first.is_live();
    let mut focus = if is_script { of_script(runs) } else { Focus::default() };
    match question {
        Some(Question::Truncation) => focus.requests.epoch = true,
        Some(Question::Retry) => focus.requests.retry = true,
        _ => {}
    }
    if !is_script {
        focus.timeouts = timeouts::of_failure(runs, question);
    }
    if runs.iter().any(|run| run.last().ledger().has_transactions()) {
        focus.notes.insert(0, RecordNote::Transaction);
    }
    for detail in details {
        match detail {
            Detail::Fetch => focus.requests.fetch = true,
            Detail::FetchWait => {
                focus.requests.fetch = true;
                focus.timeouts.push(Timeout::FetchWait);
            }
            Detail::Effects => focus.effects = true,
            Detail::Describe => focus.describe = true,
            Detail::Metric(name) => focus.metrics.push(name),
            _ => {}
        }
        if !matches!(detail, Detail::Lso | Detail::Effects | Detail::Result | Detail::Side(_)) {
            focus.replicas = Replicas::Each;
        }
    }
    if focus.requests.of_followers() {
        focus.replicas = Replicas::Each;
    }
    focus
}

fn of_script(runs: &[&Timeline]) -> Focus {
    let captions = Captions::of(runs);
    let has = |is_meant: &dyn Fn(&Fact) -> bool| {
        runs.iter().any(|run| run.events().any(|event| is_meant(&event.fact)))
    };
    let hides = |concept| runs[0].model().hidden().contains(&concept);
    let has_group = runs.iter().any(|run| run.last().groups().next().is_some());
    let is_introduced = !hides(Concept::Leader) && !hides(Concept::HighWatermark);
    let requests = Requests {
        fetch: false,
        epoch: is_introduced
            && !hides(Concept::Epoch)
            && has(&is_truncation)
            && captions.name(&["truncat", "epoch", "잘라", "에포크"]),
        retry: runs.iter().any(|run| has_repeated_write(run))
            || has(&|fact| matches!(fact, Fact::Recognized { .. })),
        commit: runs[0].last().groups().map(|group| group.config().consumers).sum::<u8>() <= 2
            && has(&is_failed_handover)
            && captions.name(&["commit", "커밋"]),
    };
    let mut notes = Vec::new();
    if runs.iter().any(|run| has_keys(run)) {
        notes.push(RecordNote::Key);
    }
    if runs.iter().any(|run| has_expired_records(run)) {
        notes.push(RecordNote::Age);
    }
    let is_about_clients =
        has_group || !notes.is_empty() || runs[0].last().ledger().has_transactions();
    let is_collapsed = is_about_clients
        && !has(&concerns_replicas)
        && !captions.name_replicas()
        && runs.iter().all(|run| run.pair().is_none() && !run.last().config().has_tiered_topics());
    Focus {
        replicas: if is_collapsed { Replicas::Collapsed } else { Replicas::Each },
        requests,
        timeouts: timeouts::of_script(runs),
        notes,
        effects: runs.iter().any(|run| has_effects_that_differ_from_log(run)),
        elections: !hides(Concept::Isr)
            && has(&is_election_outside_isr)
            && captions.name(&["elect", "elr", "선출"]),
        metadata_logs: has(&|fact| matches!(fact, Fact::ControllerElected { .. }))
            && runs.iter().all(|run| !run.last().kafka().uses_zookeeper())
            && captions.name(&["metadata", "메타데이터"]),
        ..Focus::default()
    }
}

fn is_truncation(fact: &Fact) -> bool {
    matches!(fact, Fact::Removed { by: RemovedBy::Cut(_), from, to, .. } if to < from)
}

fn is_election_outside_isr(fact: &Fact) -> bool {
    matches!(fact, Fact::LeaderElected { from, .. } if *from != ElectedFrom::Isr)
}

/// Whether a member has lost its partitions without the commit that it would have made.
fn is_failed_handover(fact: &Fact) -> bool {
    matches!(fact, Fact::OffsetCommitRefused { .. } | Fact::MemberStopped { how: Stop::Crash, .. })
}

/// Whether an event makes one replica differ from another.
fn concerns_replicas(fact: &Fact) -> bool {
    match fact {
        Fact::LinkCut { a, b } => matches!(a.min(b), Node::Broker(_)),
        Fact::Stopped { .. }
        | Fact::Slowed { .. }
        | Fact::HostChanged { .. }
        | Fact::IsrChanged { .. }
        | Fact::ReplicasChanged { .. }
        | Fact::LeaderElected { .. } => true,
        _ => fact.category() == Category::Truncation,
    }
}

fn has_repeated_write(run: &Timeline) -> bool {
    run.last().ledger().batches().any(|(_, batch)| {
        !run.last().config().is_internal(batch.partition)
            && !batch.is_traffic()
            && batch.appends.len() > 1
    })
}

fn has_keys(run: &Timeline) -> bool {
    let ledger = run.last().ledger();
    ledger.batches().any(|(_, batch)| ledger.key_of(batch.first).is_some())
}

/// Whether retention by time has deleted records. With sizes, one record stands for the writes of a long time.
fn has_expired_records(run: &Timeline) -> bool {
    let state = run.last();
    let has_limit = state.config().topics.iter().any(|topic| topic.retention.time.is_some());
    has_limit
        && !state.has_sizes()
        && run.events().any(|event| matches!(event.fact, Fact::RecordsDeleted { .. }))
}

/// Whether a group has processed a record that is lost, or records in another order than they were written in.
fn has_effects_that_differ_from_log(run: &Timeline) -> bool {
    let state = run.last();
    let is_lost = |record| {
        state.ledger().batch_of(record).is_some_and(|(batch, index)| state.is_lost(batch, index))
    };
    state.verdicts().iter().any(|(_, verdict)| matches!(verdict, Verdict::KeyOrderBroken { .. }))
        || state.groups().any(|group| group.results().events().any(is_lost))
}

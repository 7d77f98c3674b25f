//! The moments of a script: its author's captions, or else its notable events.

use highwater_engine::{Category, EventId, Fact, PartitionId, Weight};
use highwater_messages::tell;
use highwater_scenario::Timeline;
use highwater_scenario::failures::Failure;
use highwater_scenario::outcome::user_partitions;

use super::{Moment, MomentKind, RunMoment, Statement};
use crate::alignment::Alignment;
use crate::cause::{Cause, Question};
use crate::{Subject, Which};

/// A script without captions has at most so many moments before its result.
const EVENTS_MAX: usize = 12;
/// So many of them can follow the decision that explains the result.
const AFTER_DECISION: usize = 6;

/// The faults, the landmarks and the responses to named writes, each with its position.
#[must_use]
pub fn notable_events(run: &Timeline) -> Vec<(usize, EventId)> {
    let notable = (1..=run.len()).filter_map(|position| {
        let event = tell::headline(&Vec::from_iter(run.events_at(position)))?;
        let is_named = |batch| !run.last().ledger().batch(batch).is_traffic();
        let is_notable = match event.fact.category() {
            Category::Fault => true,
            Category::Response if event.fact.batch().is_some_and(is_named) => true,
            _ => event.fact.weight() == Weight::Landmark,
        };
        is_notable.then_some((position, event.id))
    });
    notable.collect()
}

/// The index of a run's caption that matches a caption of another run, given that one's index and line.
fn matching_caption(run: &Timeline, index: usize, line: u32) -> Option<usize> {
    // Each side of a contrast has its own line, and a loop repeats its lines.
    let nearest = run
        .captions()
        .enumerate()
        .min_by_key(|(own, caption)| (caption.line.abs_diff(line), own.abs_diff(index)));
    nearest.map(|(own, _)| own)
}

/// The author's captions, with the generated moments that come before the first caption or after the last.
pub(crate) fn with_captions(
    mut generated: Vec<Moment>,
    before: Option<&Timeline>,
    now: &Timeline,
) -> Vec<Moment> {
    let captions = of_captions(before, now);
    if let Some((first, last)) = captions.first().zip(captions.last()) {
        // Outside its captions, a script cuts and restores links to set its scene.
        let is_about_link = |statement: &Statement| match statement {
            Statement::Event(id, _) => now.event(*id).is_some_and(|event| {
                matches!(event.fact, Fact::LinkCut { .. } | Fact::LinkHealed { .. })
            }),
            _ => false,
        };
        generated.retain(|moment| !moment.now.statements.iter().any(is_about_link));
        let start = generated.partition_point(|moment| moment.now.position < first.now.position);
        let end = generated.partition_point(|moment| moment.now.position <= last.now.position);
        generated.splice(start..end, captions);
    }
    generated
}

/// The index of the first of these positions at which a log has a record. A question to the reader is not passed over.
#[must_use]
pub fn first_with_records(run: &Timeline, mut positions: impl Iterator<Item = usize>) -> usize {
    let has_records = |position| {
        let clusters = run.clusters_at(position);
        clusters.sites().iter().any(|site| {
            let cluster = clusters.get(*site);
            let has_log = |id| {
                let mut replicas = cluster.brokers().iter().filter_map(|it| it.replica(id));
                replicas.any(|replica| replica.log.end().0 > 0)
            };
            user_partitions(cluster).any(has_log)
        })
    };
    let question = run.predictions().next().map_or(usize::MAX, |it| it.position);
    positions.position(|position| question <= position || has_records(position)).unwrap_or(0)
}

/// Whether a run's captions are its moments. Those of the playground's failures only add to their events.
#[must_use]
pub fn has_authored_moments(run: &Timeline) -> bool {
    let scenario = run.model();
    let is_failure =
        Failure::named(scenario.slug()).is_some_and(|failure| failure != Failure::NONE);
    run.captions().next().is_some() && !(run.is_live() && (scenario.is_own_cluster() || is_failure))
}

/// A moment for each position with captions.
fn of_captions(before: Option<&Timeline>, now: &Timeline) -> Vec<Moment> {
    if !has_authored_moments(now) {
        return Vec::new();
    }
    let at = |run: &Timeline, position| {
        let captions =
            run.captions().enumerate().filter(|(_, caption)| caption.position == position);
        let statements = captions.map(|(index, _)| Statement::Caption(index)).collect();
        RunMoment { position, statements, subject: Subject::new(PartitionId(0), None) }
    };
    let mut moments = Vec::from_iter(now.captions().enumerate().map(|(index, own)| Moment {
        kind: MomentKind::Step,
        only_in: None,
        at: now.time_at(own.position),
        before: before.and_then(|run| {
            Some(at(run, run.captions().nth(matching_caption(run, index, own.line)?)?.position))
        }),
        now: at(now, own.position),
    }));
    moments.dedup_by_key(|moment| moment.now.position);
    moments
}

/// The notable events around the decision of a cause.
pub(crate) fn of_events(before: Option<&Timeline>, now: &Timeline, cause: &Cause) -> Vec<Moment> {
    let mut events = notable_events(now);
    // An operation, such as a seek, or a retry is notable only if it decides the result.
    if let Some(decision) = cause.decision(Which::Now)
        && let Err(index) =
            events.binary_search_by_key(&decision.position, |(position, _)| *position)
        && let Some(event) = now.events_at(decision.position).iter().find(|event| {
            event.fact.category() == Category::Operation
                || decision.kind.question() == Question::Retry
        })
    {
        events.insert(index, (decision.position, event.id));
    }
    let decided = cause.decision(Which::Now).map_or(now.len(), |decision| decision.position);
    events.truncate(
        EVENTS_MAX
            .max(events.partition_point(|(position, _)| *position <= decided) + AFTER_DECISION),
    );
    events.drain(..events.len().saturating_sub(EVENTS_MAX));
    let before = before.map(|run| (run, Alignment::new(now, run)));
    let mut since = 0;
    let moments = events.into_iter().map(|(position, event)| {
        let at = now.time_at(position);
        let before = before.as_ref().map(|(run, alignment)| {
            let to = run.position_at(alignment.in_other(at));
            run_moment(to, Statement::Between { from: std::mem::replace(&mut since, to), to })
        });
        Moment {
            kind: MomentKind::Step,
            only_in: None,
            at,
            before,
            now: run_moment(position, Statement::Event(event, None)),
        }
    });
    moments.collect()
}

fn run_moment(position: usize, statement: Statement) -> RunMoment {
    RunMoment { position, statements: vec![statement], subject: Subject::new(PartitionId(0), None) }
}

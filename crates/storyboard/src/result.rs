//! The result of a failure, alone or beside a run under other settings, and the moment that shows it.
//!
//! Its numbers cover the whole script, wherever playback holds.

mod copies;
pub mod failover;
mod headings;
mod moment;
mod record;
mod script;
mod writes;

use std::rc::Rc;

use highwater_assessment::assessment::{
    Assessment, Details, Harm, Measure, RecordsResult, ResultLine, Status, WaitsFor,
};
use highwater_assessment::changed::Change;
use highwater_assessment::comparison::{Comparison, Length};
use highwater_engine::pair::Clusters;
use highwater_engine::{Cluster, Fact, PartitionId};
use highwater_messages::{Lang, Locale, result as words};
use highwater_protocol::BrokerSet;
use highwater_protocol::lag::Millis;
use highwater_protocol::version::Rule;
use highwater_scenario::{FrameCause, Setup, Timeline};

use crate::cause::{Cause, DecisionKind, Scope, main_measure, release};
use crate::faults::disturbs;
use crate::moments::script::has_authored_moments;
use crate::{Subject, Which, same_partition, subject};
pub use copies::CopiesResult;
pub use headings::{availability, write_state};
pub use record::MarkedRecord;
pub use writes::WritesResult;

/// A replay begins so long before the first fault.
pub(crate) const LEAD_MS: Millis = 600;

/// One run's part of a result: its assessment, and what its events add to that.
#[derive(Clone, Debug)]
pub struct Side {
    pub assessment: Assessment,
    /// The position at which playback holds.
    pub position: usize,
    pub subject: Subject,
    /// The subject's record, if the result is about a loss and this run has the record in the picture there.
    pub record: Option<MarkedRecord>,
    /// The partitions that accept no writes there.
    stopped: Vec<PartitionId>,
    /// Whether the controller falls back on a last leader that has lost its log.
    elects_empty_leader: bool,
    /// Whether the group failed over without a committed offset in the target.
    lacked_offsets: bool,
    /// For how long the source was down before the failover.
    failover_wait: Option<Millis>,
    /// What became of the number of copies.
    pub copies: Option<CopiesResult>,
}

impl Side {
    fn at_end(run: &Timeline, assessment: Assessment) -> Side {
        Side {
            assessment,
            position: run.len(),
            subject: Subject::new(PartitionId(0), None),
            record: None,
            stopped: Vec::new(),
            elects_empty_leader: assessment.outcome.lost > 0 && record::elects_empty_leader(run),
            lacked_offsets: failover::lacked_offsets(run),
            failover_wait: failover::wait(run),
            copies: CopiesResult::of(run, &assessment),
        }
    }

    fn details(&self) -> Details<'_> {
        Details {
            lost_record: self
                .record
                .as_ref()
                .filter(|record| record.is_lost)
                .map(|record| &*record.name),
            elects_empty_leader: self.elects_empty_leader,
        }
    }

    #[must_use]
    pub fn records_result(&self) -> RecordsResult {
        self.assessment.records_result(self.details())
    }
}

/// What a failure did.
#[derive(Clone, Debug)]
pub struct RunResult {
    /// The run under the present settings.
    pub now: Side,
    before: Option<(Side, Rc<Change>)>,
    /// The time just before the first fault; `None` for a script without traffic or without a fault, which is replayed whole.
    pub start: Option<Millis>,
    pub cause: Cause,
    /// The rule by which two versions decide differently.
    pub rule: Option<Rule>,
    /// Whether an author's captions say what the run is about.
    is_authored: bool,
}

impl RunResult {
    /// The result of a run that is recorded to the end of its script; `None` if nothing fails in it.
    #[must_use]
    pub fn of(run: &Timeline) -> Option<RunResult> {
        let assessment = Assessment::of(run);
        let start = start(&[run], &[&assessment])?;
        let [mut now] = moment::decisive([run], &Comparison::new(&assessment, &assessment), start);
        let scope = scope(partition(&[(run, &now)]), start);
        let cause = Cause::of_run(run, &assessment, scope);
        moment::hold_for_cause(&mut [(Which::Now, run, &mut now)], &cause);
        let is_authored = has_authored_moments(run);
        let mut result = RunResult { now, before: None, start, cause, rule: None, is_authored };
        result.hold_at_clearest_step(None, run);
        subject::choose(&mut [(Which::Now, run, &mut result.now)], &result.cause, scope.partition);
        Some(result)
    }

    /// The same for two runs of one script; also `None` if their settings amount to the same.
    #[must_use]
    pub fn of_change(before: &Timeline, now: &Timeline, change: Rc<Change>) -> Option<RunResult> {
        if Setup::of(before).plays_like(&Setup::of(now)) {
            return None;
        }
        let runs = [before, now];
        let start = start(&runs, &[&change.comparison.before, &change.comparison.now])?;
        let [mut before, mut now] = moment::decisive(runs, &change.comparison, start);
        let scope = scope(partition(&[(runs[0], &before), (runs[1], &now)]), start);
        let cause = Cause::of_change(runs, &change.comparison, scope);
        moment::hold_for_cause(
            &mut [(Which::Before, runs[0], &mut before), (Which::Now, runs[1], &mut now)],
            &cause,
        );
        let rule = release::changed_rule(&cause, runs);
        let (before, is_authored) = (Some((before, change)), has_authored_moments(runs[1]));
        let mut result = RunResult { now, before, start, cause, rule, is_authored };
        result.hold_at_clearest_step(Some(runs[0]), runs[1]);
        let (before, now) = (&mut result.before.as_mut()?.0, &mut result.now);
        let sides = &mut [(Which::Before, runs[0], before), (Which::Now, runs[1], now)];
        subject::choose(sides, &result.cause, scope.partition);
        Some(result)
    }

    /// Whether there is a difference, a harm or an outage to explain.
    #[must_use]
    pub fn needs_cause(&self) -> bool {
        let run = &self.now.assessment;
        match self.comparison() {
            Some(comparison) => {
                comparison.changes_outcome()
                    || comparison.not_comparable.is_some()
                    || self.cause.question().is_some()
            }
            None if self.is_incidental() => false,
            None => matches!(run.status(), Status::Harmed(_)) || run.writes.count > 0,
        }
    }

    /// Whether the only harm of an author's script is an outage that takes it from one step to the next: one in which
    /// nothing is written, or the wait for a crash to be noticed.
    fn is_incidental(&self) -> bool {
        let run = &self.now.assessment;
        let is_detection =
            self.cause.decisions().any(|it| matches!(it.kind, DecisionKind::FailureUnnoticed(_)));
        let has_only_outages = run.harms(Harm::Service).all(|harm| run.outages(harm).is_some());
        self.is_authored
            && self.start.is_none()
            && !run.harms_records()
            && (is_detection || run.is_producer_idle && has_only_outages)
    }

    /// The run that the present one is compared with.
    #[must_use]
    pub fn before(&self) -> Option<&Side> {
        self.before.as_ref().map(|(side, _)| side)
    }

    /// The comparison, if there are two runs.
    #[must_use]
    pub fn comparison(&self) -> Option<&Comparison> {
        self.before.as_ref().map(|(_, change)| &change.comparison)
    }

    /// What happened to the records and to the writes. For two runs, it is the gain and the cost.
    #[must_use]
    pub fn lines(&self, lang: Lang) -> [ResultLine; 2] {
        self.lines_of_length(Length::Short, lang)
    }

    pub(crate) fn lines_of_length(&self, length: Length, lang: Lang) -> [ResultLine; 2] {
        let now = &self.now;
        let Some((_, change)) = &self.before else {
            return [now.assessment.records_line(now.details(), lang), now.writes_line(lang)];
        };
        let [mut first, second] = change.comparison.lines(now.details(), length, lang);
        // The pictures can differ in something that is no measure, such as the leader.
        if change.comparison.is_same()
            && let Some(detail) = change.details(lang).into_iter().next()
        {
            first.lead = words::same_costs(lang);
            first.text = format!("{detail} {}", first.text).trim_end().to_owned();
        }
        [first, second]
    }

    /// The state of the run before at the result, which can be in the middle of a time that it skips.
    #[must_use]
    pub fn state_before(&self, before: &Timeline, now: &Timeline) -> Option<Rc<Cluster>> {
        let position = self.before()?.position;
        let state = before.state_at(position);
        let time = now.time_at(self.now.position).saturating_sub(state.now()) / 1_000 * 1_000;
        if time > 0 && before.frames().nth(position).is_some_and(|it| it.cause == FrameCause::Skip)
        {
            let mut clusters = Clusters::clone(&before.clusters_at(position));
            clusters.skip(time, &mut Default::default());
            return Some(Rc::new(Cluster::clone(clusters.get(before.shown()))));
        }
        Some(state)
    }

    /// The cause in words.
    #[must_use]
    pub fn cause_sentence(&self, locale: &Locale) -> String {
        let settings = self.before.as_ref().map(|(_, change)| change.settings(locale.lang));
        let outcomes = [self.before(), Some(&self.now)]
            .map(|side| Some(side?.assessment.describe(self.main_measure(side?)?, locale.lang)));
        let cause = self.cause.sentence(&settings.unwrap_or_default(), outcomes, locale);
        match self.rule {
            Some(rule) => format!("{cause} {}", release::rule_sentence(rule, locale.lang)),
            None => cause,
        }
    }

    /// The brokers of a run that an outage of either side waits for.
    pub(crate) fn awaited_brokers(&self, run: &Timeline) -> BrokerSet {
        let mut awaited = BrokerSet::default();
        for side in self.before().into_iter().chain([&self.now]) {
            for outages in [side.assessment.writes, side.assessment.reads] {
                if let Some(WaitsFor::Brokers { ids, .. }) =
                    outages.waits_for.or(outages.ending.repair())
                {
                    let own = ids.into_iter().filter_map(|id| run.last().node_ids().find(id?));
                    awaited = own.fold(awaited, BrokerSet::with);
                }
            }
        }
        awaited
    }

    pub(crate) fn main_measure(&self, side: &Side) -> Option<Measure> {
        main_measure(self.comparison(), &side.assessment)
    }

    pub(crate) fn scope(&self) -> Scope {
        scope(Some(self.now.subject.partition), self.start)
    }
}

fn scope(partition: Option<PartitionId>, start: Option<Millis>) -> Scope {
    Scope {
        partition: partition.unwrap_or(PartitionId(0)),
        from: start.map_or(0, |start| start + LEAD_MS),
    }
}

/// The partition in which to look for a cause: that of a lost record, or one that accepts no writes, in only one run if
/// possible. It is one of the last run.
fn partition(sides: &[(&Timeline, &Side)]) -> Option<PartitionId> {
    let (now, _) = sides.last()?;
    let of_record =
        sides.iter().find_map(|(run, side)| Some((*run, side.record.as_ref()?.partition)));
    let stopped = sides.iter().flat_map(|(run, side)| side.stopped.iter().map(|id| (*run, *id)));
    let is_shared =
        |(_, id): &(_, PartitionId)| sides.iter().all(|(_, it)| it.stopped.contains(id));
    of_record
        .or_else(|| stopped.min_by_key(is_shared))
        .map(|(run, id)| same_partition(run, id, now))
}

/// The value of [`RunResult::start`]; `None` if nothing happens in these runs.
fn start(runs: &[&Timeline], assessments: &[&Assessment]) -> Option<Option<Millis>> {
    if !runs.iter().all(|run| run.is_live()) {
        return runs.iter().any(|run| !run.executed().is_empty()).then_some(None);
    }
    let faults = runs.iter().filter_map(|run| {
        let failover = run
            .events()
            .rfind(|it| matches!(it.fact, Fact::ClusterStopped { .. }))
            .or_else(|| failover::event(run))
            .map(|it| it.at);
        let first = |site| {
            let run = run.showing(site);
            let mut events = run.events().filter(|it| it.at > 0);
            events.find(|it| disturbs(&it.fact)).map(|it| it.at)
        };
        failover.or(run.last_clusters().sites().iter().copied().filter_map(first).min())
    });
    // A consumer can fall behind or wait for a transaction without any fault.
    let has_delay = assessments
        .iter()
        .any(|run| run.outcome.without_writes == 0 && run.harm(Measure::LongestWait).is_some());
    // The producers can be too slow without one, too.
    let is_slow = |run: &&Assessment| {
        [Measure::WriteRateDrop, Measure::Blocked].iter().any(|it| run.harm(*it).is_some())
    };
    let has_slowdown = assessments.iter().any(is_slow);
    let without_fault = (has_delay || has_slowdown).then_some(None);
    faults.map(|fault| Some(fault.saturating_sub(LEAD_MS))).min().or(without_fault)
}

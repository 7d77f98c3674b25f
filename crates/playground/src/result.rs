//! The result of a failure, alone or beside a run under other settings, and the moment that shows it.
//!
//! Its numbers cover the whole script, wherever playback holds.

mod copies;
mod effects;
pub(crate) mod failover;
mod moment;
mod record;
mod service;
mod statements;
mod wording;

use std::rc::Rc;

use highwater_answers::changed::Change;
use highwater_engine::{Category, Cluster, Fact, PartitionId};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::{FrameCause, Settings, Timeline};

use crate::advice::OUTAGE_MS;
use crate::grid::Cell;
use crate::label::slow_ack;
use crate::milestones::Milestone;
use crate::playback::{Motion, Pace, Playback};
pub use copies::CopiesResult;
pub use effects::Effect;
pub use record::MarkedRecord;
pub use service::OneCopy;
use service::Service;
pub use statements::{RecordsResult, WritesResult};
pub use wording::{Line, availability, write_state};

/// A replay begins so long before the first fault.
const LEAD_MS: Millis = 600;
/// The most page time from there to the result.
const REPLAY_MS: u32 = 10_000;

/// One run's part of a result.
#[derive(Clone, Debug)]
pub struct Side {
    /// What the whole run came to.
    pub cell: Cell,
    /// The position at which it holds.
    pub position: usize,
    /// The record that the result is about, if this run has it in the picture there.
    pub record: Option<MarkedRecord>,
    /// How its partitions accept writes there.
    service: Service,
    /// Whether a leader accepts writes alone at any time.
    one_copy: Option<OneCopy>,
    /// Whether the controller falls back on a last leader that has lost its log.
    elects_empty_leader: bool,
    acks: Acks,
    /// The time to acknowledge the first record, before any fault.
    first_ack: Option<Millis>,
    /// Whether its outage lasts for as long as a broker stays away.
    waits_for_restart: bool,
    /// Whether any of its lost records was sent with `acks=0`.
    loses_without_ack: bool,
    /// Whether the producer ends up sending to a broker that does not respond, which `acks=0` hides from it.
    ends_at_silent_broker: bool,
    /// Whether too few followers keep up with the writes.
    is_overloaded: bool,
    is_tiered: bool,
    /// Whether the group failed over without a committed offset in the target.
    lacked_offsets: bool,
    /// For how long the source was down before the failover.
    failover_wait: Option<Millis>,
    /// For how long new records are accepted and can't be read.
    unreadable: Millis,
    /// The settings that the run starts with.
    settings: Settings,
    /// When its script did its last action.
    script_length: Millis,
    /// What became of the number of copies.
    pub copies: Option<CopiesResult>,
}

impl Side {
    fn at_end(run: &Timeline) -> Side {
        let (cell, end) = (Cell::of_run(run), run.last());
        Side {
            loses_without_ack: cell.outcome.lost > 0
                && end.lost_records().keys().any(|id| end.ledger().batch(*id).acks == Acks::None)
                || failover::misses_without_ack(run),
            ends_at_silent_broker: end
                .traffic()
                .running()
                .any(|it| end.silent_broker(it.partition).is_some()),
            is_overloaded: run.ends_overloaded(),
            is_tiered: end.deployment().has_tiered_topics(),
            lacked_offsets: failover::lacked_offsets(run),
            failover_wait: failover::wait(run),
            cell,
            position: run.len(),
            record: None,
            copies: CopiesResult::of(run, &cell),
            service: Service::default(),
            waits_for_restart: moment::waits_for_restart(run),
            one_copy: OneCopy::first(run),
            elects_empty_leader: cell.outcome.lost > 0 && record::elects_empty_leader(run),
            acks: run.acks(),
            settings: run.model().effective_settings(run.settings()),
            script_length: run.executed().last().map_or(0, |it| run.time_at(it.position)),
            unreadable: run.unreadable_periods().map(|it| it.end - it.start).sum(),
            first_ack: run
                .last_clusters()
                .source()
                .ledger()
                .ack_latencies()
                .map(|(_, ms)| ms)
                .next(),
        }
    }

    /// Whether no write of its traffic succeeded, which leaves nothing to lose.
    fn never_writes(&self) -> bool {
        self.cell.is_live && self.cell.outcome.acknowledged == 0
    }

    /// Whether a leader failed while it acknowledged writes alone, and only the timing prevented a loss.
    fn was_lucky(&self) -> bool {
        let outcome = &self.cell.outcome;
        self.acks != Acks::All
            && outcome.lost == 0
            && outcome.storage_factor > 1
            && outcome.without_leader >= OUTAGE_MS
    }

    /// Whether it allows unclean elections, unlike the other run, and is without a leader for less time.
    fn elects_sooner_than(&self, other: &Side) -> bool {
        let allows = |side: &Side| side.settings.unclean() == Some(UncleanElection::Enabled);
        allows(self)
            && !allows(other)
            && self.cell.outcome.without_leader < other.cell.outcome.without_leader
    }

    /// The time to acknowledge, apart from outages.
    fn ack_time(&self) -> Option<Millis> {
        slow_ack(&self.cell).or(self.first_ack)
    }
}

/// What a failure did.
#[derive(Clone, Debug)]
pub struct RunResult {
    /// The run under the present settings.
    pub now: Side,
    before: Option<(Side, Rc<Change>)>,
    /// The time just before the first fault; `None` for a script without traffic, which is replayed whole.
    pub start: Option<Millis>,
}

impl RunResult {
    /// The result of a run that is recorded to the end of its script; `None` if nothing fails in it.
    #[must_use]
    pub fn of(run: &Timeline) -> Option<RunResult> {
        let start = start(&[run])?;
        let [now] = moment::decisive([run], start);
        Some(RunResult { now, before: None, start })
    }

    /// The same for two runs of one script; also `None` if their settings amount to the same.
    #[must_use]
    pub fn of_change(before: &Timeline, now: &Timeline, change: Rc<Change>) -> Option<RunResult> {
        if now.model().plays_alike(before.settings(), now.settings()) {
            return None;
        }
        let start = start(&[before, now])?;
        let [before, now] = moment::decisive([before, now], start);
        Some(RunResult { now, before: Some((before, change)), start })
    }

    /// The run that the present one is compared with.
    #[must_use]
    pub fn before(&self) -> Option<&Side> {
        self.before.as_ref().map(|(side, _)| side)
    }

    /// The partition that it is about: that of its record, or one that accepts no writes, in only one run if possible.
    #[must_use]
    pub fn partition(&self) -> Option<PartitionId> {
        let sides = || self.before().into_iter().chain([&self.now]);
        let stopped = sides().flat_map(|it| it.service.stopped.iter().copied());
        let of_record = sides().find_map(|it| Some(it.record.as_ref()?.partition));
        of_record
            .or_else(|| stopped.min_by_key(|id| sides().all(|it| it.service.stopped.contains(id))))
    }

    /// Whether one run loses more than the other.
    fn losses_differ(&self) -> bool {
        self.before().is_some_and(|it| it.cell.loss_size() != self.now.cell.loss_size())
    }

    /// The position of that run, while the present one is at this position and time.
    #[must_use]
    pub fn position_before(&self, before: &Timeline, position: usize, time: Millis) -> usize {
        match self.before() {
            Some(side) if position == self.now.position => side.position,
            _ if position == 0 => 0,
            _ => before.position_at(time),
        }
    }

    /// The state of that run at the result, which can be in the middle of a time that it skips.
    #[must_use]
    pub fn state_before(&self, before: &Timeline, now: &Timeline) -> Option<Rc<Cluster>> {
        let position = self.before()?.position;
        let mut state = before.state_at(position);
        let time = now.time_at(self.now.position).saturating_sub(state.now()) / 1_000 * 1_000;
        if time > 0 && before.frames().nth(position).is_some_and(|it| it.cause == FrameCause::Skip)
        {
            Rc::make_mut(&mut state).skip(time, &mut Vec::new());
        }
        Some(state)
    }

    /// The speed at which a replay reaches the result in at most ten seconds, in percent of the normal one.
    #[must_use]
    pub fn speed(&self, run: &Timeline, milestones: &[Milestone]) -> u32 {
        const STEP_MS: u32 = REPLAY_MS / 100;
        let pace = if run.is_live() { Pace::Milestones(milestones) } else { Pace::Changes };
        let mut clock = Playback::at(self.start.unwrap_or(0));
        let (mut position, mut steps) = (self.start.map_or(0, |time| run.position_at(time)), 0);
        while position < self.now.position {
            position = clock.play(run, position, pace, Motion::Full, u64::from(STEP_MS) * 1_000);
            steps += 1;
        }
        steps.max(100)
    }
}

/// The value of [`RunResult::start`]; `None` if nothing happens in these runs.
fn start(runs: &[&Timeline]) -> Option<Option<Millis>> {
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
            events
                .find(|it| matches!(it.fact.category(), Category::Fault | Category::Operation))
                .map(|it| it.at)
        };
        failover.or(run.last_clusters().sites().iter().copied().filter_map(first).min())
    });
    faults.map(|fault| Some(fault.saturating_sub(LEAD_MS))).min()
}

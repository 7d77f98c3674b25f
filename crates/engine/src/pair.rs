//! One cluster, or two under one clock with MirrorMaker 2 between them.
//!
//! Of things that are due at once, the source's come first, then the target's, then MirrorMaker's.

mod checkpoints;
mod commands;
mod rates;
mod reading;
mod records;
mod skipping;
mod state;
mod writing;

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use highwater_protocol::lag::Millis;
pub use rates::{MirrorLimit, SlowMirror};
pub use records::{MirrorCounts, MirrorFate, MirroredRecord};
use state::{MirrorMaker, PairTurn};
pub use state::{MirrorState, Pair};

use crate::capacity::FastForward;
use crate::cluster::{Activity, Cluster, SteadyTime, StepKind, is_routine};
use crate::command::{Command, PairCommand, Refusal};
use crate::digest::StableHasher;
use crate::event::{Event, Fact, HighWatermarkCause};
use crate::fact::Category;
use crate::mirror::{MirrorConfig, Site};

/// How long a cluster and its mirror can take to become steady after a change.
const SETTLING_MAX: Millis = 200_000;
/// Skips of this length let a run last for weeks.
const LONG_SKIP: Millis = 3_600_000;

/// The events of the source, and those of the target. Each cluster numbers its own.
pub type Events = [Vec<Event>; 2];

/// The state of a run. A copy shares each part until that changes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Clusters {
    source: Rc<Cluster>,
    mirror: Option<(Rc<Cluster>, Rc<MirrorMaker>)>,
}

impl From<Cluster> for Clusters {
    fn from(cluster: Cluster) -> Clusters {
        Clusters { source: Rc::new(cluster), mirror: None }
    }
}

impl Clusters {
    /// A pair at time 0. Both clusters have the same partitions and preloads, which count as mirrored.
    #[must_use]
    pub fn mirrored(source: Cluster, target: Cluster, config: MirrorConfig) -> Clusters {
        let maker = MirrorMaker::new(&source, config);
        Clusters { source: Rc::new(source), mirror: Some((Rc::new(target), Rc::new(maker))) }
    }

    #[inline]
    #[must_use]
    pub fn source(&self) -> &Cluster {
        &self.source
    }

    /// From now on, the source only numbers the events of followers' fetches, which are nearly half of all events. No
    /// outcome depends on them, but the digest of the events does.
    pub fn omit_fetch_events(&mut self) {
        if self.mirror.is_none() && !self.has_sizes() {
            Rc::make_mut(&mut self.source).omits_fetch_events = true;
        }
    }

    /// A cluster of the pair, or the only one.
    #[inline]
    #[must_use]
    pub fn get(&self, site: Site) -> &Rc<Cluster> {
        match (site, &self.mirror) {
            (Site::Target, Some((target, _))) => target,
            _ => &self.source,
        }
    }

    #[inline]
    #[must_use]
    pub fn sites(&self) -> &'static [Site] {
        if self.mirror.is_some() { &Site::ALL } else { &[Site::Source] }
    }

    #[inline]
    #[must_use]
    pub fn pair(&self) -> Option<Pair<'_>> {
        self.mirror.as_ref().map(|(target, maker)| Pair { source: &self.source, target, maker })
    }

    /// Where the producer and the group are.
    #[inline]
    #[must_use]
    pub fn active_site(&self) -> Site {
        if self.pair().is_some_and(Pair::has_failed_over) { Site::Target } else { Site::Source }
    }

    #[inline]
    #[must_use]
    pub fn active(&self) -> &Cluster {
        self.get(self.active_site())
    }

    #[inline]
    #[must_use]
    pub fn now(&self) -> Millis {
        self.source.now()
    }

    #[inline]
    #[must_use]
    pub fn next_at(&self) -> Option<Millis> {
        let Some(pair) = self.pair() else { return self.source.next_at() };
        let maker = pair.maker.next_at.map(|at| at + self.source.ledger.clock.skipped());
        [pair.source.next_at(), pair.target.next_at(), maker]
            .into_iter()
            .flatten()
            .min()
            .filter(|_| !pair.has_lost_metadata())
    }

    /// Whether either cluster has lost its metadata, which ends the run.
    #[must_use]
    pub fn has_lost_metadata(&self) -> bool {
        self.pair().map_or(self.source.metadata_loss().is_some(), Pair::has_lost_metadata)
    }

    /// Whether only idle fetches, steady traffic and periodic tasks are left.
    #[must_use]
    pub fn is_quiet(&self) -> bool {
        self.source.is_quiet()
            && self
                .pair()
                .is_none_or(|it| it.source.has_traffic() || it.is_idle() && it.target.is_quiet())
    }

    /// As [`Cluster::digest`].
    #[must_use]
    pub fn digest(&self) -> u64 {
        let Some(mirror) = &self.mirror else { return self.source.digest() };
        let mut hasher = StableHasher::new(self.source.digest());
        mirror.hash(&mut hasher);
        hasher.finish()
    }

    /// As [`Cluster::events_digest`].
    #[must_use]
    pub fn events_digest(&self) -> u64 {
        self.source
            .events_digest()
            .wrapping_add(self.pair().map_or(0, |it| it.target.events_digest()))
    }

    /// As [`Cluster::take_step`].
    #[inline]
    pub fn take_step(&mut self, out: &mut Events) -> Option<StepKind> {
        if self.mirror.is_none() {
            return Rc::make_mut(&mut self.source).take_step(&mut out[0]);
        }
        let at = self.next_at()?;
        Some(self.turn(out)?.step(at))
    }

    /// As [`Cluster::run_until`].
    pub fn run_until(&mut self, until: Millis, out: &mut Events) {
        while self.next_at().is_some_and(|at| at <= until) {
            self.take_step(out);
        }
        if self.has_lost_metadata() {
            return;
        }
        Rc::make_mut(&mut self.source).run_until(until, &mut out[0]);
        if let Some(turn) = self.turn(out) {
            turn.target.now = turn.source.now;
        }
    }

    /// Whether a record of either cluster has a size.
    #[inline]
    #[must_use]
    pub fn has_sizes(&self) -> bool {
        self.source.has_sizes()
            || self.mirror.as_ref().is_some_and(|(target, _)| target.has_sizes())
    }

    /// Whether either cluster has a copy or a log recovery in progress that will end.
    #[must_use]
    pub fn is_rebuilding(&self) -> bool {
        self.sites().iter().any(|site| self.get(*site).is_rebuilding())
    }

    /// As [`Cluster::skippable`].
    #[inline]
    #[must_use]
    pub fn skippable(&self, until: Millis) -> Option<Millis> {
        if self.has_sizes() { self.steady_time(until) } else { None }
    }

    /// The same for a run without sizes, in which nothing is written or read.
    #[must_use]
    pub fn idle_time(&self, until: Millis) -> Option<Millis> {
        let may_skip =
            self.source.fast_forward() == FastForward::Full && !self.active().has_traffic();
        may_skip.then(|| self.steady_time(until))?.filter(|_| self.is_quiet())
    }

    fn steady_time(&self, until: Millis) -> Option<Millis> {
        match self.pair() {
            Some(pair) => pair.steady_time(self.next_at()?, until),
            None => self.source.steady_time(until),
        }
    }

    /// What stays steady for the shortest time, and so keeps the run from skipping more; `None` if a long skip is possible.
    #[must_use]
    pub fn least_steady(&self) -> Option<Activity> {
        let mut reports = Vec::new();
        for cluster in self.sites().iter().map(|site| self.get(*site)) {
            let writes = cluster.newest_skipped_writes();
            reports.extend(cluster.steady_times(writes.as_deref().unwrap_or_default()));
            reports.extend(writes.is_none().then_some((Activity::Writes, SteadyTime::NONE)));
        }
        reports.extend(self.pair().into_iter().flat_map(Pair::steady_times));
        let (activity, time) = reports.into_iter().min_by_key(|(_, time)| time.length())?;
        let clock = &self.source.ledger.clock;
        // Anything can be unsteady for a while after a statement. That is the script's cost.
        let is_transient = clock.last_skip().is_some_and(|at| self.source.now < at + SETTLING_MAX)
            && self.sites().iter().any(|site| {
                self.source.now < self.get(*site).hosts.storage.changed_at + SETTLING_MAX
            });
        (time.length() < LONG_SKIP && !is_transient).then_some(activity)
    }

    /// As [`Cluster::skip`].
    pub fn skip(&mut self, time: Millis, out: &mut Events) -> u32 {
        match self.turn(out) {
            Some(mut turn) => turn.skip(time),
            None => Rc::make_mut(&mut self.source).skip(time, &mut out[0]),
        }
    }

    /// As [`Cluster::step_or_skip`].
    pub fn step_or_skip(&mut self, until: Millis, out: &mut Events) {
        match self.skippable(until) {
            Some(time) => _ = self.skip(time, out),
            None => _ = self.take_step(out),
        }
    }

    /// The cluster that a command goes to, and the command there. Those for the producer and the group follow them.
    #[must_use]
    pub fn route<'a>(&self, command: &'a Command) -> (Site, &'a Command) {
        self.pair().map_or((Site::Source, command), |it| it.route(command))
    }

    /// As [`Cluster::check`].
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        self.pair().map_or_else(|| self.source.check(command), |it| it.check(command))
    }

    /// Takes one of the steps that divide a load before a command, which [`Clusters::submit`] takes all at once. Returns false
    /// if none is left, or if the command would be refused.
    pub fn prepare(&mut self, command: &Command, out: &mut Events) -> bool {
        if !self.has_sizes() || self.check(command).is_err() {
            return false;
        }
        let (site, command) = match self.route(command) {
            (_, command @ Command::Pair(PairCommand::StopCluster(site, _))) => (*site, command),
            routed => routed,
        };
        let Some(mut turn) = self.turn(out) else {
            return Rc::make_mut(&mut self.source).prepare(command, &mut out[0]);
        };
        let cluster = if site == Site::Source { &mut turn.source } else { &mut turn.target };
        let has_stepped = cluster.prepare(command, &mut turn.out[site as usize]);
        if let Some(leader) = turn.source.refinement.mirrored {
            turn.fetch_at_once(leader);
            turn.source.refinement.mirrored = None;
        }
        if has_stepped {
            turn.run_mirror(false, false);
        }
        has_stepped
    }

    /// As [`Cluster::submit`].
    pub fn submit(&mut self, command: &Command, out: &mut Events) -> Result<(), Refusal> {
        while self.prepare(command, out) {}
        match self.turn(out) {
            Some(mut turn) => turn.submit(command),
            None => Rc::make_mut(&mut self.source).submit(command, &mut out[0]),
        }
    }

    fn turn<'a>(&'a mut self, out: &'a mut Events) -> Option<PairTurn<'a>> {
        let (target, maker) = self.mirror.as_mut()?;
        Some(PairTurn {
            source: Rc::make_mut(&mut self.source),
            target: Rc::make_mut(target),
            maker: Rc::make_mut(maker),
            out,
        })
    }
}

impl PairTurn<'_> {
    fn step(&mut self, at: Millis) -> StepKind {
        let now = at - self.source.ledger.clock.skipped();
        (self.source.now, self.target.now) = (now, now);
        let known = self.out.each_ref().map(Vec::len);
        let kind = if self.source.next_at() == Some(at) {
            self.source.take_step(&mut self.out[0])
        } else if self.target.next_at() == Some(at) {
            let kind = self.target.take_step(&mut self.out[1]);
            if self.maker.has_failed_over { kind } else { Some(StepKind::Replication) }
        } else {
            None
        };
        let [source, target] = [0, 1].map(|site| &self.out[site][known[site]..]);
        let has_changed = !source.iter().chain(target).all(|event| is_routine(&event.fact));
        let has_work = has_changed
            || source.iter().any(|event| changes_readable_range(&event.fact))
            || self.maker.next_at.is_some_and(|due| due <= now)
            || self.source.has_sizes() && self.maker.rates_due <= now
            || !self.target.ledger.external.responses.is_empty();
        if let Some(kind) = kind.filter(|_| !has_work) {
            return kind;
        }
        self.run_mirror(kind.is_none(), has_changed);
        if self.maker.has_failed_over {
            StepKind::Other
        } else {
            kind.unwrap_or(StepKind::Replication)
        }
    }

    /// MirrorMaker does all that it can do now. It writes only in a step of its own, so that the state after a cluster's
    /// step shows what that step did.
    fn run_mirror(&mut self, is_own_step: bool, has_changed: bool) {
        if self.source.has_sizes() && (has_changed || self.maker.rates_due <= self.source.now) {
            self.update_rates(has_changed);
        }
        self.take_responses();
        if is_own_step {
            self.run_periodic_tasks();
        }
        let mut needs_step = false;
        // Partitions take turns on a link with a limited bandwidth.
        let (first, count) = (self.maker.next_reader, self.maker.tasks.len());
        for index in (first..first + count).map(|it| it % count) {
            self.receive(index);
            self.fetch(index);
            if let Some(leader) = self.next_request(index) {
                if is_own_step { self.write(index, leader) } else { needs_step = true }
            }
        }
        // A response lets the next request follow.
        needs_step |= self.take_responses();
        self.send_syncs();
        self.finish_shutdown();
        self.maker.schedule(self.source.now, needs_step);
    }
}

/// Whether a routine fact can change what a consumer gets from a leader.
fn changes_readable_range(fact: &Fact) -> bool {
    matches!(fact, Fact::HighWatermarkMoved { cause: HighWatermarkCause::LeaderMinimum { .. }, .. })
        || fact.category() == Category::Cleanup
}

//! Skips time in which every component is steady.
//!
//! Each component reports its next change, and the earliest one ends the skip. The writes of the skipped time are added to
//! the size of an earlier record that has fared as they would, and each component then advances itself.

mod brokers;
mod clients;
mod component;
mod groups;
mod reads;
mod retention;
mod storage;
mod timers;
mod writes;

use highwater_protocol::lag::Millis;

pub use component::Activity;
use component::{Component, component};
pub(crate) use component::{MARGIN, PERIOD, SKIP_MIN, SteadyTime};
use retention::LogTasks;
pub(crate) use writes::{SkippedWrites, Writer};

use super::{Cluster, Handling};
use crate::capacity::FastForward;
use crate::effects::Effect;
use crate::event::{Event, Fact};
use crate::host::Hosts;

/// The most that a run skips: a year.
pub const SKIPPED_MAX: Millis = 365 * 24 * 3_600_000;

impl Cluster {
    /// Names every field, so that a new one does not compile until it is a component or is covered by one.
    fn components(&self) -> [Component; 12] {
        let Cluster {
            brokers,
            controller,
            producer,
            transaction_coordinator,
            network,
            agenda,
            hosts,
            group,
            // These act only on a timer or a message, which the agenda and the network report.
            quorum: _,
            reader: _,
            backlog: _,
            unread: _,
            recoveries: _,
            // It takes no time.
            refinement: _,
            // A retirement continues when a copy has ended.
            retiring: _,
            // Time does not change these.
            config: _,
            kafka: _,
            now: _,
            ledger: _,
            checks: _,
            events: _,
            effects: _,
            buffers: _,
            omits_fetch_events: _,
        } = self;
        let Hosts {
            storage,
            remote,
            // `Hosts` itself reports these.
            faults: _,
            quotas: _,
            // These change on a timer.
            dirty: _,
            flushed_at: _,
            // Time does not change these.
            log_dirs: _,
            initial_limits: _,
            offline: _,
            dirs: _,
            new_disks: _,
            client_rack: _,
        } = hosts;
        // They advance in this order.
        [
            component(producer),
            component(transaction_coordinator),
            component(hosts),
            component(storage),
            component(&storage.reads),
            component(brokers),
            component(network),
            component(agenda),
            component(group),
            component(remote),
            component(&LogTasks),
            component(controller),
        ]
    }

    pub(crate) fn fast_forward(&self) -> FastForward {
        self.config().capacity.fast_forward
    }

    /// The most that a skip may take before the next step at `next_at` on the nodes' clock. A skip begins after the last
    /// step of a second.
    pub(crate) fn skip_limit(&self, next_at: Millis, until: Millis) -> Option<SteadyTime> {
        let clock = &self.ledger.clock;
        let most = until.checked_sub(self.now())?.min(SKIPPED_MAX - clock.skipped());
        let may_begin = self.now / 1_000 < next_at / 1_000
            && most >= SKIP_MIN
            && clock.last_skip() != Some(self.now)
            && self.hosts.storage.changed_at + MARGIN <= self.now
            && self.fast_forward() != FastForward::Off;
        may_begin.then(|| SteadyTime::until_change(most))
    }

    /// The skipped time, if it has to be a multiple of [`PERIOD`]. A long run can't afford the steps that this leaves.
    pub(crate) fn skipped_in_periods(&self) -> Option<Millis> {
        (!self.config.saves_steps()).then(|| self.ledger.clock.skipped())
    }

    /// What each component reports.
    pub(crate) fn steady_times(
        &self,
        writes: &[SkippedWrites],
    ) -> impl Iterator<Item = (Activity, SteadyTime)> {
        let components = self.components().into_iter();
        components.map(move |component| (component.activity, (component.steady_for)(self, writes)))
    }

    /// As [`Cluster::skippable`], also without sizes.
    pub(crate) fn steady_time(&self, until: Millis) -> Option<Millis> {
        let limit = self.skip_limit(self.agenda.next_at()?, until)?;
        let writes = self.newest_skipped_writes()?;
        limit.shortest(self.steady_times(&writes), self.skipped_in_periods())
    }

    /// Advances every component by a part of a skip that is at most [`Cluster::time_to_next_deletion`].
    /// Returns the work that this took, in replicas.
    pub(crate) fn skip_part(&mut self, writes: &[SkippedWrites], time: Millis) -> u32 {
        writes.iter().for_each(|writes| self.add_writes(writes, writes.bytes_in(time), time));
        self.ledger.clock.skip(self.now, time);
        for component in self.components() {
            (component.advance)(self, time);
        }
        let replicas = self.brokers.iter().flat_map(|broker| broker.replicas.values());
        replicas.map(|replica| 1 + replica.log.entries().len() as u32 / 256).sum()
    }

    /// Turns what has happened in a part of a skip into events. The last part gives the `total` time.
    pub(crate) fn report_skip(&mut self, total: Option<Millis>, out: &mut Vec<Event>) {
        if let Some(time) = total {
            self.note_stalled_subscribers();
            self.effects.0.push_front(Effect::Fact(Fact::TimeSkipped { time }));
        }
        self.settle(&mut Handling::of(None, out));
        if total.is_some() && self.has_sizes() {
            self.update_transfers(out);
        }
    }
}

#[doc(hidden)]
impl Cluster {
    /// How much time can be skipped now, without reaching a time of the run. A run without sizes skips nothing.
    #[inline]
    #[must_use]
    pub fn skippable(&self, until: Millis) -> Option<Millis> {
        if self.has_sizes() { self.steady_time(until) } else { None }
    }

    /// Skips what it can of the time before `until`, or else takes a step.
    pub fn step_or_skip(&mut self, until: Millis, out: &mut Vec<Event>) {
        match self.skippable(until) {
            Some(time) => _ = self.skip(time, out),
            None => _ = self.step(out),
        }
    }

    /// Skips at most the time that [`Cluster::skippable`] has returned, and returns the work that this took.
    pub fn skip(&mut self, time: Millis, out: &mut Vec<Event>) -> u32 {
        let mut writes = self.newest_skipped_writes().unwrap_or_default();
        self.find_later_records(&mut writes);
        let (mut left, mut work) = (time, 0);
        while left > 0 {
            let part = self.time_to_next_deletion().min(left);
            left -= part;
            work += self.skip_part(&writes, part);
            self.report_skip((left == 0).then_some(time), out);
        }
        work
    }
}

//! Runs that have no end, because their traffic is still running. They are recorded as far as they are needed.

use std::ops::Range;

use highwater_protocol::lag::Millis;

use super::{Place, Timeline};
use crate::BranchId;
use crate::availability::{Availability, Service, merged};

/// The most that a run with sizes is extended step by step.
const STEPPED_MAX: Millis = 120_000;

impl Timeline {
    /// Whether traffic is running at the end of the selected branch, or has stopped only because its producer is down.
    #[must_use]
    pub fn is_live(&self) -> bool {
        self.recording().is_live()
    }

    /// Whether the user has not acted. A live run may have waited, as it does to become as long as another run.
    #[doc(hidden)]
    #[must_use]
    pub fn follows_script(&self) -> bool {
        self.actions.is_empty() || self.is_live() && self.selected == BranchId(0)
    }

    /// Records a live run up to a position, within its work budget. Returns whether that position exists.
    pub fn extend_to(&mut self, position: usize) -> bool {
        self.reach(Place::Position(position)) == position
    }

    /// Records a live run up to a time, within its work budget.
    pub fn extend_until(&mut self, time: Millis) {
        // How much is skipped depends on where a wait ends, so a link has to record it.
        let gap = time.saturating_sub(self.last().now());
        if self.source().has_sizes()
            && self.is_live()
            && gap > STEPPED_MAX
            && self.advance(gap).is_ok()
        {
            return;
        }
        while self.last_clusters().next_at().is_some_and(|next| next <= time)
            && self.extend_to(self.len() + 1)
        {}
    }

    /// Shortens a live run to where its script or its last command came to rest, so that it does not depend on how long
    /// somebody has watched it. Returns the run as it was, if that is longer.
    #[doc(hidden)]
    pub fn shorten_to_rest(&mut self) -> Option<Timeline> {
        let rest = self.branches.rest(self.selected).filter(|rest| *rest < self.len())?;
        let longer = self.is_live().then(|| self.clone())?;
        let recording = self.other.as_mut().unwrap_or(&mut self.original);
        *recording = recording.fork(rest);
        self.branches.shorten(self.selected);
        self.actions = self.branches.actions(self.selected);
        Some(longer)
    }

    /// Takes back what [`Timeline::shorten_to_rest`] has returned, unless this run has gone on in another way since then.
    #[doc(hidden)]
    pub fn continue_as(&mut self, longer: Timeline) {
        let later = longer.actions.strip_prefix(&self.actions[..]);
        let has_same_past =
            later.is_some_and(|later| later.iter().all(|wait| self.len() <= wait.position));
        if has_same_past && self.len() < longer.len() {
            *self = Timeline { shown: self.shown, ..longer };
        }
    }

    /// The availability for the run's strongest `acks`, from the start up to a time.
    pub fn availability(
        &self,
        until: Millis,
    ) -> impl Iterator<Item = (Range<Millis>, Availability)> {
        let acks = self.acks();
        let periods = self.availability_log().periods(until);
        merged(periods.map(|(period, status)| (period, status.availability(acks)))).into_iter()
    }

    /// How the clients were served, from the start up to a time. After a failover, that is in the target.
    #[doc(hidden)]
    pub fn service(&self, until: Millis) -> impl Iterator<Item = (Range<Millis>, Service)> {
        let acks = self.acks();
        let periods = self.recording().client_availability().periods(until);
        periods.map(move |(period, status)| (period, status.service(acks)))
    }

    /// When some consumer group was rebalancing, from the start up to a time.
    #[doc(hidden)]
    pub fn rebalances(&self, until: Millis) -> impl Iterator<Item = Range<Millis>> {
        let periods = self.availability_log().periods(until);
        periods.filter(|(_, status)| status.is_rebalancing).map(|(period, _)| period)
    }
}

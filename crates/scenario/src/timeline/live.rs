//! Runs that have no end, because their traffic is still running. They are recorded as far as they are needed.

use std::ops::Range;

use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use super::Timeline;
use crate::availability::Availability;

/// The most that a run with sizes is extended step by step.
const STEPPED_MAX: Millis = 120_000;

impl Timeline {
    /// Whether traffic is running at the end of the selected branch, or has stopped only because its producer is down.
    #[must_use]
    pub fn is_live(&self) -> bool {
        self.recording().is_live()
    }

    /// Whether its traffic waits for more replicas than can keep up with it. Writes then pile up, whatever
    /// happens at the moment when the run ends.
    #[doc(hidden)]
    #[must_use]
    pub fn ends_overloaded(&self) -> bool {
        self.last()
            .traffic()
            .loads()
            .any(|it| it.acks == Acks::All && self.last().outruns_minimum(it.partition))
    }

    /// Records a live run up to a position, within its work budget. Returns whether that position exists.
    pub fn extend_to(&mut self, position: usize) -> bool {
        self.other.as_mut().unwrap_or(&mut self.original).extend_to(position);
        position <= self.len()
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

    /// The availability for the run's strongest `acks`, from the start up to a time.
    pub fn availability(
        &self,
        until: Millis,
    ) -> impl Iterator<Item = (Range<Millis>, Availability)> {
        let acks = self.acks();
        let periods = self.availability_log().periods(until);
        periods.map(move |(period, status)| (period, status.availability(acks)))
    }

    /// When the traffic was accepted and could not be read, because an ISR was below the minimum.
    #[doc(hidden)]
    pub fn unreadable_periods(&self) -> impl Iterator<Item = Range<Millis>> {
        let is_accepted = self.is_live() && self.acks() != Acks::All;
        let periods = self.availability_log().periods(self.last().now());
        periods.filter(move |(_, it)| is_accepted && it.holds_records).map(|(period, _)| period)
    }

    /// For how long, up to a time, consumers had no leader or could not get the records that it accepted.
    #[doc(hidden)]
    #[must_use]
    pub fn time_without_new_reads(&self, until: Millis) -> Millis {
        let is_accepted = self.is_live() && self.acks() != Acks::All;
        let periods = self.availability_log().periods(until);
        periods
            .filter(|(_, it)| !it.is_readable || is_accepted && it.holds_records)
            .map(|(it, _)| it.end - it.start)
            .sum()
    }

    /// When some consumer group was rebalancing, from the start up to a time.
    #[doc(hidden)]
    pub fn rebalances(&self, until: Millis) -> impl Iterator<Item = Range<Millis>> {
        let periods = self.availability_log().periods(until);
        periods.filter(|(_, status)| status.is_rebalancing).map(|(period, _)| period)
    }
}

//! The time that a run has skipped.
//!
//! The nodes' clock stands still during a skip, so no request or session times out because of it. Times in the state of
//! nodes, messages and batches are on that clock. `Cluster::now` and events have the time of the run.

use highwater_protocol::lag::Millis;

/// For each skip: the nodes' time at it, and the sum of the skips up to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Clock(Vec<(Millis, Millis)>);

impl Clock {
    #[inline]
    pub(crate) fn skipped(&self) -> Millis {
        self.0.last().map_or(0, |(_, sum)| *sum)
    }

    pub(crate) fn last_skip(&self) -> Option<Millis> {
        self.0.last().map(|(at, _)| *at)
    }

    pub(crate) fn skip(&mut self, at: Millis, length: Millis) {
        self.0.push((at, self.skipped() + length));
    }

    /// The time of the run at which the nodes' clock reached a time.
    pub(crate) fn run_time(&self, at: Millis) -> Millis {
        let earlier = &self.0[..self.0.partition_point(|(skip, _)| *skip < at)];
        at + earlier.last().map_or(0, |(_, sum)| *sum)
    }
}

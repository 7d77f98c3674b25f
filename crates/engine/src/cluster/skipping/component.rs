//! What a part of a cluster has to provide so that time can be skipped.

use highwater_protocol::lag::Millis;

use super::SkippedWrites;
use crate::cluster::Cluster;

/// How long nothing must have changed before a skip, and how long before the next change it ends.
pub(crate) const MARGIN: Millis = 2_000;
/// The shortest skip.
pub(crate) const SKIP_MIN: Millis = 10_000;
/// The default intervals of heartbeats, checkpoints and ISR checks divide this. Skipping a multiple keeps their times.
pub(crate) const PERIOD: Millis = 30_000;
/// A check that only old data needs is started by the skip that ends within this time of its first use.
pub(super) const CHECK_LEAD: Millis = 2 * PERIOD;

/// What can keep a run from skipping time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[doc(hidden)]
pub enum Activity {
    Writes,
    Transactions,
    /// A throttle in records, or a disk fault that its broker has not noticed.
    Machines,
    Copies,
    Brokers,
    Groups,
    Retention,
    Mirror,
}

/// For how long a component stays as it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct SteadyTime {
    until_change: Millis,
    until_task: Millis,
    /// A skip has to be a multiple of this time.
    cycle: Millis,
}

impl SteadyTime {
    pub(crate) const UNLIMITED: SteadyTime =
        SteadyTime { until_change: Millis::MAX, until_task: Millis::MAX, cycle: 1 };
    pub(crate) const NONE: SteadyTime = SteadyTime { until_change: 0, until_task: 0, cycle: 1 };

    pub(crate) fn unlimited_if(is_steady: bool) -> SteadyTime {
        if is_steady { SteadyTime::UNLIMITED } else { SteadyTime::NONE }
    }

    /// Until something whose result depends on the times of heartbeats and ISR checks, which the skip then keeps.
    pub(crate) fn until_change(time: Millis) -> SteadyTime {
        SteadyTime { until_change: time, ..SteadyTime::UNLIMITED }
    }

    /// Until something that does not depend on those times.
    pub(crate) fn until_task(time: Millis) -> SteadyTime {
        SteadyTime { until_task: time, ..SteadyTime::UNLIMITED }
    }

    /// Something repeats itself with this period, and a skip has to keep its place in it.
    pub(crate) fn in_cycles_of(cycle: Millis) -> SteadyTime {
        SteadyTime { cycle, ..SteadyTime::UNLIMITED }
    }

    pub(crate) fn min(self, other: SteadyTime) -> SteadyTime {
        SteadyTime {
            until_change: self.until_change.min(other.until_change),
            until_task: self.until_task.min(other.until_task),
            cycle: self.cycle.max(other.cycle),
        }
    }

    pub(crate) fn length(self) -> Millis {
        self.until_change.min(self.until_task)
    }

    /// The skip that this limit and all reports allow in a run that has `skipped` so much. Without that time,
    /// the skip does not keep the times of heartbeats and checks.
    pub(crate) fn shortest(
        self,
        mut reports: impl Iterator<Item = (Activity, SteadyTime)>,
        skipped: Option<Millis>,
    ) -> Option<Millis> {
        let least = reports.try_fold(self, |least, (_, report)| {
            Some(least.min(report)).filter(|least| least.length() >= SKIP_MIN)
        })?;
        let (change, task) = (least.until_change - MARGIN, least.until_task - MARGIN);
        let excess = skipped.map_or(change % 1_000, |skipped| (skipped + change) % PERIOD);
        let aligned = change.checked_sub(excess)?;
        let time = aligned.min(task - task % 1_000);
        Some(time - time % least.cycle).filter(|time| *time >= SKIP_MIN)
    }
}

impl FromIterator<SteadyTime> for SteadyTime {
    /// The shortest of several.
    fn from_iter<I: IntoIterator<Item = SteadyTime>>(times: I) -> SteadyTime {
        times.into_iter().fold(SteadyTime::UNLIMITED, SteadyTime::min)
    }
}

/// A part of a cluster that can change with time.
pub(super) trait Steady {
    const ACTIVITY: Activity;

    /// For how long it does nothing but what [`Steady::advance`] does, while these writes continue.
    fn steady_for(cluster: &Cluster, writes: &[SkippedWrites]) -> SteadyTime;

    /// Catches up with the run's clock, which has just advanced by this time.
    fn advance(cluster: &mut Cluster, time: Millis);
}

/// An implementation of [`Steady`] that does not borrow the cluster.
pub(super) struct Component {
    pub(super) activity: Activity,
    pub(super) steady_for: fn(&Cluster, &[SkippedWrites]) -> SteadyTime,
    pub(super) advance: fn(&mut Cluster, Millis),
}

pub(super) fn component<T: Steady>(_: &T) -> Component {
    Component { activity: T::ACTIVITY, steady_for: T::steady_for, advance: T::advance }
}

//! What a skip does with each timer.

use highwater_protocol::control::election::{PREFERRED_TASK_PERIOD, UNCLEAN_TASK_PERIOD};
use highwater_protocol::lag::Millis;

use super::SkippedWrites;
use super::component::{Activity, Steady, SteadyTime};
use crate::agenda::Agenda;
use crate::capacity::FastForward;
use crate::cluster::Cluster;
use crate::effects::{BrokerTimer, ClientTimer, ControllerTimer, Timer};

/// How a timer relates to the run's clock.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TimerKind {
    /// It belongs to a cycle that is the same at any time, and stays on the nodes' clock.
    Cycle,
    /// It is about to change something.
    Pending,
    /// It keeps its time in the run, and ends a skip.
    Deadline,
    /// It keeps its time in the run, or fires right after a skip that has passed that time.
    Deferrable,
    /// It keeps its place in a period. Its component reports the first time at which it would change something.
    Periodic(Millis),
}

impl Steady for Agenda {
    const ACTIVITY: Activity = Activity::Brokers;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        let report = |(at, timer)| match cluster.timer_kind(timer) {
            TimerKind::Pending => SteadyTime::NONE,
            TimerKind::Deadline => SteadyTime::until_task(at - cluster.now),
            TimerKind::Cycle | TimerKind::Deferrable | TimerKind::Periodic(_) => {
                SteadyTime::UNLIMITED
            }
        };
        cluster.agenda.due_times().map(report).collect()
    }

    fn advance(cluster: &mut Cluster, time: Millis) {
        let next = cluster.now + 1;
        let times = cluster.agenda.tasks().map(|(at, timer)| match cluster.timer_kind(timer) {
            TimerKind::Periodic(period) if at < next + time => {
                next + (at - next + period - time % period) % period
            }
            TimerKind::Periodic(_) | TimerKind::Deadline | TimerKind::Deferrable => {
                at.saturating_sub(time).max(next)
            }
            TimerKind::Cycle | TimerKind::Pending => at,
        });
        let times = times.collect();
        cluster.agenda.reschedule(times);
    }
}

impl Cluster {
    fn timer_kind(&self, timer: Timer) -> TimerKind {
        match timer {
            Timer::Broker {
                timer:
                    task @ (BrokerTimer::Retention
                    | BrokerTimer::Cleaner
                    | BrokerTimer::Register
                    | BrokerTimer::GiveUp(_)),
                ..
            } => match self.log_task_interval(task) {
                _ if !self.is_of_current_process(timer) => TimerKind::Deferrable,
                Some(interval) => TimerKind::Periodic(interval),
                None => TimerKind::Deadline,
            },
            Timer::Controller(ControllerTimer::PreferredTask) => {
                TimerKind::Periodic(PREFERRED_TASK_PERIOD)
            }
            Timer::Controller(ControllerTimer::UncleanTask) => {
                TimerKind::Periodic(UNCLEAN_TASK_PERIOD)
            }
            Timer::Broker { timer: BrokerTimer::RemoteLog, .. }
                if self.fast_forward() == FastForward::Full =>
            {
                TimerKind::Periodic(self.upload_interval())
            }
            Timer::OffsetsRetention => {
                TimerKind::Periodic(self.config().broker_settings.offsets_retention_check_interval)
            }
            // A log that gets no more writes is written back during the skip.
            Timer::Writeback(id, partition) if self.hosts.storage.growth(id, partition) == 0 => {
                TimerKind::Deferrable
            }
            Timer::Client(_, ClientTimer::MetadataMaxAge) => TimerKind::Deadline,
            Timer::Client(_, ClientTimer::Again) => TimerKind::Cycle,
            // That match has no wildcard, so it decides for every new timer.
            _ if self.is_idle_timer(&timer) => TimerKind::Cycle,
            _ => TimerKind::Pending,
        }
    }

    pub(super) fn is_of_current_process(&self, timer: Timer) -> bool {
        matches!(timer, Timer::Broker { id, incarnation, .. }
            if self.broker(id).is_some_and(|broker| broker.incarnation == incarnation))
    }
}

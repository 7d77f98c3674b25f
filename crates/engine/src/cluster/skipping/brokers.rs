//! How long brokers, their machines, the controller and the network stay steady.

use highwater_protocol::bandwidth::LimitedBy;
use highwater_protocol::lag::Millis;

use super::SkippedWrites;
use super::component::{Activity, Steady, SteadyTime};
use crate::broker::{Broker, Process};
use crate::cluster::Cluster;
use crate::controller::ControllerNode;
use crate::effects::{ControllerTimer, Effects, Timer};
use crate::host::Hosts;
use crate::network::{Message, Network};

impl Steady for Vec<Broker> {
    const ACTIVITY: Activity = Activity::Brokers;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        let stays = |broker: &Broker| match broker.process {
            Process::Running | Process::Down(_) => !broker.starts_again,
            Process::Starting => cluster.log_recovery_left(broker.id).is_some(),
            Process::ShuttingDown => false,
        };
        SteadyTime::unlimited_if(
            cluster.brokers.iter().all(stays)
                && cluster.partitions().all(|id| cluster.waits_only_for_bytes(id)),
        )
    }

    /// A follower outside the ISR has lagged for that much longer, so the high watermark does not wait for it when it returns.
    fn advance(cluster: &mut Cluster, time: Millis) {
        let followers = cluster.brokers.iter_mut().flat_map(|leader| leader.fetch_times.iter_mut());
        for (&(partition, follower), times) in followers {
            let state = cluster.controller.controller.partition(partition);
            let keeps_up = state.is_some_and(|state| state.isr.contains(&follower))
                || cluster
                    .hosts
                    .storage
                    .transfer(follower, partition)
                    .is_some_and(|copy| copy.share.limited_by == LimitedBy::Writes);
            if !keeps_up {
                times.last_fetch = times.last_fetch.saturating_sub(time);
                times.last_caught_up = times.last_caught_up.saturating_sub(time);
            }
        }
    }
}

impl Steady for Hosts {
    const ACTIVITY: Activity = Activity::Machines;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        SteadyTime::unlimited_if(
            cluster.hosts.quotas.is_empty() && !cluster.has_unnoticed_disk_fault(),
        )
    }

    fn advance(_: &mut Cluster, _: Millis) {}
}

impl Steady for Network {
    const ACTIVITY: Activity = Activity::Brokers;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        let mut messages = cluster.network.in_flight.values();
        SteadyTime::unlimited_if(!messages.any(|sent| matches!(sent.message, Message::Letter(_))))
    }

    fn advance(_: &mut Cluster, _: Millis) {}
}

impl Steady for ControllerNode {
    const ACTIVITY: Activity = Activity::Brokers;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        let elects = |task| {
            let mut trial = cluster.controller.clone();
            trial.fire(task, cluster.session_clock(), &mut Effects::default());
            !cluster.is_headless() && trial.controller.image().offset != cluster.metadata_offset()
        };
        let report = |(at, timer)| match timer {
            Timer::Controller(task) if task != ControllerTimer::SessionScan && elects(task) => {
                SteadyTime::until_task(at - cluster.now)
            }
            _ => SteadyTime::UNLIMITED,
        };
        cluster.agenda.due_times().map(report).collect()
    }

    fn advance(_: &mut Cluster, _: Millis) {}
}

//! Sizes and speeds on a real cluster: token buckets on links, small file systems, quotas, and paced producers.

use std::thread;
use std::time::Duration;

use highwater_engine::Command;
use highwater_engine::capacity::Limit;
use highwater_engine::host::HostAction;
use highwater_engine::traffic::{Partitioning, TrafficPlan};
use highwater_protocol::BrokerId;
use highwater_protocol::backpressure::Producers;
use highwater_protocol::buffer::SendMode;
use highwater_protocol::throttle::WINDOW;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;

use crate::clients::{Clients, Reply};
use crate::cluster::RealCluster;
use crate::failure::LabResult;
use crate::files::log_dir;
use crate::network::Machine;
use crate::plans::commands;
use crate::room::run;

/// The most that a scenario may preload, since the lab's disks are in memory.
const PRELOAD_MAX: u64 = 1_000_000_000;

const LARGE_RECORD: u64 = 10_000;

/// The most producers of a load, since their buffers share one heap.
const PRODUCERS_MAX: u32 = 8;

fn producers(scenario: &Scenario) -> impl Iterator<Item = Producers> {
    commands(scenario).filter_map(|command| producers_of(command.traffic_plan()?, scenario))
}

/// The producers that the engine gives traffic, unless they are unlimited.
fn producers_of(plan: TrafficPlan, scenario: &Scenario) -> Option<Producers> {
    let (config, (topic, _)) =
        (Settings::NONE.config(scenario), scenario.partition(plan.traffic.partition)?);
    (!config.has_unlimited_producers(plan))
        .then(|| config.pipeline(plan, topic.partitions as u32).producers)
}

/// The bytes of each real record, as the first traffic has them.
pub(crate) fn record_size(scenario: &Scenario) -> u64 {
    let first = commands(scenario).find_map(Command::traffic_plan);
    first.map_or(LARGE_RECORD, |plan| size_in_lab(plan, scenario))
}

/// Large records need less CPU, and are used where their size does not matter.
fn size_in_lab(plan: TrafficPlan, scenario: &Scenario) -> u64 {
    let is_free = plan.bytes.is_some() && plan.record_size.is_none();
    if is_free && producers(scenario).next().is_none() { LARGE_RECORD } else { plan.record_bytes() }
}

/// Whether a scenario sets a limit for any broker.
pub(crate) fn sets(scenario: &Scenario, limit: Limit) -> bool {
    scenario.config().capacity.limits.contains_key(&limit)
        || commands(scenario)
            .any(|it| matches!(it, Command::Host(_, HostAction::Limit(own, _)) if *own == limit))
}

/// Why the lab can't play a scenario's sizes.
pub(crate) fn unsupported(scenario: &Scenario) -> Option<&'static str> {
    let is_large = scenario.config().capacity.preloads.values().sum::<u64>() > PRELOAD_MAX;
    let has_many = producers(scenario).any(|producers| producers.count > PRODUCERS_MAX);
    sets(scenario, Limit::DiskSpeed)
        .then_some("the lab can't slow a disk down")
        .or(is_large.then_some("the lab preloads at most 1 GB"))
        .or(has_many.then_some("a load in the lab has at most 8 producers"))
}

/// A topic's sizes, and its lists of throttled replicas.
pub(crate) fn topic_settings(scenario: &Scenario, topic: &str) -> Vec<String> {
    let sizes = scenario.config().capacity.topics.get(topic).copied().unwrap_or_default();
    let is_meant = |id| scenario.partition(id).is_some_and(|(it, _)| *it.name == *topic);
    let list = |limit, side: &str| {
        let is_throttle = |command: &Command| match command {
            Command::Host(_, HostAction::Limit(own, Some(value))) => {
                *own == limit && value.topic.is_none_or(is_meant)
            }
            _ => false,
        };
        commands(scenario)
            .any(is_throttle)
            .then(|| format!("{side}.replication.throttled.replicas=*"))
    };
    [
        sizes.retention.map(|it| format!("retention.bytes={it}")),
        sizes.segment.map(|it| format!("segment.bytes={it}")),
        sizes.segment_time.map(|time| format!("segment.ms={time}")),
        list(Limit::LeaderThrottle, "leader"),
        list(Limit::FollowerThrottle, "follower"),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Applies the limits of the `cluster` line, and waits until the quotas have forgotten the preloads.
pub(crate) fn begin(
    scenario: &Scenario,
    cluster: &RealCluster,
    clients: &mut Clients,
) -> LabResult<()> {
    for (limit, value) in &scenario.config().capacity.limits {
        for broker in scenario.brokers() {
            set_limit(*broker, *limit, Some(*value), cluster, clients)?;
        }
    }
    if sets(scenario, Limit::LeaderThrottle) || sets(scenario, Limit::FollowerThrottle) {
        thread::sleep(Duration::from_millis(WINDOW + 3_000));
    }
    Ok(())
}

pub(crate) fn set_limit(
    broker: BrokerId,
    limit: Limit,
    value: Option<u64>,
    cluster: &RealCluster,
    clients: &mut Clients,
) -> LabResult<Reply> {
    match limit {
        Limit::LeaderThrottle | Limit::FollowerThrottle => {
            let (id, rate) =
                (cluster.node_ids().get(broker), value.unwrap_or(i64::MAX.unsigned_abs()));
            return clients.ask(&[limit.name(), &id.to_string(), &rate.to_string()]);
        }
        Limit::NetworkSpeed => {
            // For `tc`, bps means bytes per second.
            let queue = value.map_or("pfifo".to_owned(), |it| {
                format!("tbf rate {it}bps burst 128kb latency 200ms")
            });
            let name = Machine::Broker(broker).name();
            for end in
                [format!("qdisc replace dev {name}"), format!("-n {name} qdisc replace dev eth0")]
            {
                run("tc", &Vec::from_iter(format!("{end} root {queue}").split(' ')))?;
            }
        }
        Limit::DiskSize => {
            let options =
                format!("remount,size={}", value.map_or("50%".to_owned(), |it| it.to_string()));
            for dir in 1..=cluster.config().log_dirs {
                run("mount", &["-o", &options, &log_dir(broker, dir).to_string_lossy()])?;
            }
        }
        Limit::DiskSpeed => unreachable!("a scenario with it is not started"),
    }
    Ok(Reply::Done(String::new()))
}

pub(crate) fn start_traffic(
    plan: TrafficPlan,
    settings: &str,
    scenario: &Scenario,
    clients: &mut Clients,
) -> LabResult<()> {
    let Some((topic, first)) = scenario.partition(plan.traffic.partition) else { return Ok(()) };
    let partitions = plan.partitioning.map_or(1, |_| topic.partitions);
    let keys = if let Some(Partitioning::Keys(count)) = plan.partitioning { count } else { 0 };
    let (rate, size) = (plan.byte_rate(), size_in_lab(plan, scenario));
    let (count, batch_size) = producers_of(plan, scenario)
        .map_or((0, String::new()), |it| (it.count, format!(",batch.size={}", it.batch_size)));
    let application = scenario.config().producer_buffer;
    let patience = match application.mode {
        SendMode::Async => 0,
        SendMode::Sync | SendMode::Resend => application.resend_time().unwrap_or(i32::MAX as u64),
    };
    let request = format!(
        "load {} {first} {partitions} {keys} {rate} {size} {count} {settings}{batch_size} {patience} {}",
        topic.name, application.source_waits
    );
    clients.demand(&[&request]).map(drop)
}

//! Steady traffic on a real cluster.

use highwater_engine::config::{ClusterConfig, Timings};
use highwater_engine::idempotence::Idempotence;
use highwater_engine::traffic::TrafficPlan;
use highwater_protocol::sender::is_idempotent_by_default;
use highwater_scenario::model::Scenario;

use crate::clients::Clients;
use crate::failure::LabResult;

/// The bytes of a record besides the value of its header.
const RECORD_OVERHEAD: u64 = 24;

pub(crate) fn start(
    plan: TrafficPlan,
    settings: &str,
    scenario: &Scenario,
    clients: &mut Clients,
) -> LabResult<()> {
    // A header gives a record its size, on which its batch depends. Headers came with transactions.
    let padding = plan.record_bytes().saturating_sub(RECORD_OVERHEAD);
    let padding = if scenario.kafka().has_transactions() { padding } else { 0 }.to_string();
    let name = scenario.partition_name(plan.traffic.partition);
    let (topic, number) = name.rsplit_once('-').unwrap_or((&name, "0"));
    clients
        .demand(&["traffic", topic, number, &plan.traffic.rate.to_string(), settings, &padding])
        .map(drop)
}

/// The timeouts of every producer. A generation accepts a delivery timeout with which no producer starts.
pub(crate) fn timeouts(config: &ClusterConfig) -> String {
    let Timings { request_timeout, retry_backoff, .. } = config.timings;
    let least = config.least_delivery_timeout().unwrap_or(request_timeout + 100);
    let delivery_timeout = config.delivery_timeout(None).unwrap_or(0).max(least);
    format!(
        "request.timeout.ms={request_timeout},delivery.timeout.ms={delivery_timeout},retry.backoff.ms={retry_backoff}"
    )
}

/// The settings of the traffic's producers. What the scenario leaves open has the client's default.
pub(crate) fn settings(
    plan: TrafficPlan,
    idempotence: Option<Idempotence>,
    config: &ClusterConfig,
) -> String {
    let (acks, buffer) = (plan.traffic.acks, config.producer_buffer);
    let by_default = config.producer_defaults(None).is_idempotent && plan.retries != Some(0);
    let is_idempotent = idempotence.map_or(by_default, |it| it == Idempotence::On)
        && is_idempotent_by_default(acks, config.kafka);
    let strategy = |rebootstraps| if rebootstraps { "rebootstrap" } else { "none" };
    let settings = [
        Some(format!(
            "acks={},enable.idempotence={is_idempotent},{}",
            acks.name(),
            timeouts(config)
        )),
        plan.retries.map(|retries| format!("retries={retries}")),
        buffer.linger.map(|time| format!("linger.ms={time}")),
        buffer.memory.map(|bytes| format!("buffer.memory={bytes}")),
        buffer.max_block.map(|time| format!("max.block.ms={time}")),
        buffer.rebootstraps.map(|value| format!("metadata.recovery.strategy={}", strategy(value))),
    ];
    Vec::from_iter(settings.into_iter().flatten()).join(",")
}

/// The names of the records that traffic wrote to a partition.
pub(crate) fn records(partition: &str, clients: &mut Clients) -> LabResult<Vec<String>> {
    let names = clients.demand(&["traffic-records", partition])?;
    Ok(names.split_whitespace().map(str::to_owned).collect())
}

//! Steady traffic on a real cluster.

use highwater_engine::config::Timings;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::traffic::Traffic;
use highwater_protocol::sender::is_idempotent_by_default;
use highwater_scenario::model::Scenario;

use crate::clients::Clients;
use crate::failure::LabResult;

pub(crate) fn start(
    traffic: Traffic,
    idempotence: Option<Idempotence>,
    scenario: &Scenario,
    clients: &mut Clients,
) -> LabResult<()> {
    let name = scenario.partition_name(traffic.partition);
    let (topic, number) = name.rsplit_once('-').unwrap_or((&name, "0"));
    let Timings { request_timeout, delivery_timeout, retry_backoff, .. } = *scenario.timings();
    let settings = format!(
        "acks={},enable.idempotence={},request.timeout.ms={request_timeout},delivery.timeout.ms={},retry.backoff.ms={retry_backoff}",
        traffic.acks.name(),
        idempotence != Some(Idempotence::Off)
            && is_idempotent_by_default(traffic.acks, scenario.kafka()),
        delivery_timeout.max(request_timeout + 100),
    );
    clients.demand(&["traffic", topic, number, &traffic.rate.to_string(), &settings]).map(drop)
}

/// The names of the records that traffic wrote to a partition.
pub(crate) fn records(partition: &str, clients: &mut Clients) -> LabResult<Vec<String>> {
    let names = clients.demand(&["traffic-records", partition])?;
    Ok(names.split_whitespace().map(str::to_owned).collect())
}

//! Steady traffic on a real cluster, and its totals beside the engine's.
//!
//! How many records are written depends on how long brokers take to start, so only the kinds of result are compared.

use std::fmt;
use std::time::Duration;

use highwater_engine::Cluster;
use highwater_engine::config::Timings;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::traffic::Traffic;
use highwater_protocol::sender::is_idempotent_by_default;
use highwater_scenario::RunOutcome;
use highwater_scenario::model::Scenario;

use crate::clients::{Clients, ProducerNews};
use crate::failure::LabResult;
use crate::play::Performance;
use crate::room::wait_for;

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

/// What became of all records of a run.
#[derive(Clone, Copy, Default)]
pub(crate) struct Totals {
    acknowledged: u32,
    lost: u32,
    failed: u32,
    duplicated: u32,
}

impl Totals {
    /// Ends the traffic in the engine, and lets every write complete.
    pub(crate) fn of_engine(end: &Cluster) -> Totals {
        let (mut end, mut events) = (end.clone(), Vec::new());
        // This command is never refused.
        let _ = end.submit(&highwater_engine::Command::StopTraffic, &mut events);
        while !end.producer_is_idle() && end.step(&mut events) {}
        let RunOutcome { acknowledged, lost, rejected, unknown, duplicated, .. } =
            RunOutcome::of_records(&end);
        Totals { acknowledged, lost, failed: rejected + unknown, duplicated }
    }

    /// The same on a real cluster.
    pub(crate) fn of_cluster(played: &mut Performance, scenario: &Scenario) -> LabResult<Totals> {
        let Performance { cluster, clients, names, .. } = played;
        clients.demand(&["traffic-off"])?;
        let timeout = Duration::from_millis(scenario.timings().delivery_timeout + 5_000);
        let mut totals = Totals::default();
        for (id, partition) in names.partitions() {
            let written = [names.records_in(id), records(partition, clients)?].concat();
            wait_for(timeout, || {
                written.iter().all(|name| clients.heard(name) != Ok(ProducerNews::Pending))
            });
            let leader =
                cluster.registrations(clients)?.of(partition).last().and_then(|state| state.leader);
            let holders = leader.map_or_else(|| cluster.brokers(), |leader| vec![leader]);
            let logs: Vec<_> = holders
                .into_iter()
                .filter_map(|id| Some(cluster.disk(id)?.log(partition)))
                .collect();
            for name in &written {
                let copies = logs
                    .iter()
                    .map(|log| log.iter().filter(|record| record.value == *name).count());
                let copies = copies.max().unwrap_or(0);
                let is_acked = clients.heard(name)? == ProducerNews::Acked;
                totals.acknowledged += u32::from(is_acked);
                totals.failed += u32::from(!is_acked);
                totals.lost += u32::from(is_acked && copies == 0);
                totals.duplicated += u32::from(copies > 1);
            }
        }
        let preloaded = scenario.preloads().iter().map(|preload| preload.count).sum();
        Ok(Totals { acknowledged: totals.acknowledged.saturating_sub(preloaded), ..totals })
    }

    /// Which kinds of result occurred.
    pub(crate) fn kinds(self) -> [bool; 4] {
        [self.acknowledged, self.lost, self.failed, self.duplicated].map(|count| count > 0)
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Totals { acknowledged, lost, failed, duplicated } = self;
        write!(
            f,
            "{acknowledged} acknowledged, {lost} lost, {failed} failed, {duplicated} duplicated"
        )
    }
}

//! Prints what became of a load's bytes, beside the engine's prediction.

use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::script::OFFSETS_TOPIC;

use super::{Performance, RealPlayer};
use crate::capacity::record_size;
use crate::clients::Clients;
use crate::engine::script_end;
use crate::failure::LabResult;
use crate::members::{Diary, GROUP};

impl RealPlayer<'_> {
    pub(super) fn report_bytes(&mut self, engine: &Timeline) -> LabResult<()> {
        let (scenario, end) = (&self.play.scenario, script_end(engine));
        let (outcome, size) = (engine.score_at(end), record_size(scenario));
        let Some(bytes) = outcome.bytes else { return Ok(()) };
        let Performance { cluster, clients, .. } = &mut self.played;
        let mut report = |name: &str, real: Option<u64>, predicted: u64| {
            let megabytes =
                |bytes: u64| format!("{}.{:03} MB", bytes / 1_000_000, bytes / 1_000 % 1_000);
            let real = real.map_or("unknown".to_owned(), megabytes);
            (self.say)(&format!("{:14}{name} {real}; in the engine: {}", "", megabytes(predicted)));
        };
        let shortfall = engine.state_at(end).traffic().shortfall();
        let failed = bytes.rejected + bytes.timed_out + shortfall.expired + shortfall.timed_out;
        let predicted = [
            ("acknowledged", bytes.acknowledged),
            ("failed", failed),
            ("never sent", shortfall.never_sent),
        ];
        let totals = clients.demand(&["load-totals"])?;
        for (real, (name, predicted)) in totals.split(' ').zip(predicted) {
            report(name, real.parse().ok(), predicted);
        }
        let state = engine.state_at(end);
        let logs = user_partitions(&state).filter_map(|id| Some(&state.acting_leader(id)?.log));
        let committed = logs.flat_map(|log| log.range(log.start(), log.high_watermark()));
        let in_logs = committed.map(|entry| state.ledger().size_of(entry.record)).sum();
        let records = offset_sum(clients, &cluster.addresses(), scenario)?;
        report("in the logs", records.map(|count| count * size), in_logs);
        if let Some((target, mirror)) = cluster.target.as_ref().zip(outcome.mirror) {
            let records = offset_sum(clients, &target.servers(), &target.own)?;
            let predicted = (bytes.acknowledged + mirror.duplicated_bytes)
                .saturating_sub(mirror.lag_bytes + mirror.missing_bytes);
            report("mirrored", records.map(|count| count * size), predicted);
        }
        if let Some(group) = outcome.group_bytes {
            report("skipped", Some(Diary::read(GROUP).skipped() * size), group.skipped);
        }
        let (real, predicted) =
            (totals.rsplit(' ').next().unwrap_or_default(), outcome.ack_latency_p50.unwrap_or(0));
        (self.say)(&format!("{:14}median ack {real} ms; in the engine: {predicted} ms", ""));
        Ok(())
    }
}

/// The sum of the high watermarks of a cluster's topics; `None` if a partition does not respond.
fn offset_sum(clients: &mut Clients, servers: &str, scenario: &Scenario) -> LabResult<Option<u64>> {
    let mut words = vec!["offset-sum", servers];
    words.extend(
        scenario.topics().iter().map(|topic| &*topic.name).filter(|name| *name != OFFSETS_TOPIC),
    );
    Ok(clients.ask(&words)?.told().parse().ok())
}

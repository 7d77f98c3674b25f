//! Measures the totals of a run with traffic on the real cluster, and compares them with the engine's.

use std::collections::BTreeSet;
use std::thread;
use std::time::Duration;

use super::{LineEnd, Performance, RealPlayer};
use crate::clients::ProducerNews;
use crate::clock::unix_time;
use crate::engine::{SETTLE_MS, totals::predict};
use crate::failure::{LabFailure, LabResult};
use crate::members::{Diary, Work, set_work};
use crate::room::wait_for;
use crate::totals::trace::ClientTrace;
use crate::totals::{Period, Totals, tolerance};
use crate::witness::is_internal;
use crate::{plans, traffic};

impl RealPlayer<'_> {
    pub(super) fn compare_totals(&mut self) -> LabResult<()> {
        let script_end = unix_time();
        self.finish_traffic()?;
        let mut real = self.measure_times(script_end)?;
        self.count_records(&mut real)?;
        let predicted = predict(&self.play.scenario, self.play.kafka).map_err(LabFailure::new)?;
        for ((name, value), (_, prediction)) in real.lines().into_iter().zip(predicted.lines()) {
            (self.say)(&format!("{:14}{name}: {value}; in the engine: {prediction}", ""));
        }
        let differences = tolerance::differences(&real, &predicted);
        let end = if differences.is_empty() {
            LineEnd::Holds
        } else {
            LineEnd::Differs(differences.join(", "))
        };
        self.note(self.play.scenario.script().last().map_or(0, |last| last.line), "totals", end);
        self.played.totals = Some(real);
        Ok(())
    }

    /// Ends the traffic, waits for the result of every write, and gives the consumers time to read.
    fn finish_traffic(&mut self) -> LabResult<()> {
        let Performance { clients, names, .. } = &mut self.played;
        clients.demand(&["traffic-off"])?;
        set_work(Work::GoesOn)?;
        let timeout = Duration::from_millis(self.play.scenario.timings().delivery_timeout + 5_000);
        for (id, partition) in names.partitions() {
            let written = [names.records_in(id), traffic::records(partition, clients)?].concat();
            wait_for(timeout, || {
                written.iter().all(|name| clients.heard(name) != Ok(ProducerNews::Pending))
            });
        }
        thread::sleep(Duration::from_millis(SETTLE_MS));
        Ok(())
    }

    fn measure_times(&mut self, script_end: Duration) -> LabResult<Totals> {
        let Performance { cluster, clients, .. } = &mut self.played;
        let sent = clients.times("send-times")?;
        let origin = sent.values().min().copied().unwrap_or(script_end);
        let time = |at: Duration| at.saturating_sub(origin);
        let acks = clients.times("ack-times")?.into_iter().filter_map(|(record, acked)| {
            let period = Period::between(time(*sent.get(&record)?), time(acked));
            Some((record, period))
        });

        let groups = BTreeSet::from_iter(cluster.members().values().map(|member| &member.name));
        let mut consumers = Vec::from_iter(groups.iter().map(|group| Diary::read(group).receipts));
        if plans::has_consumer(&self.play.scenario) {
            consumers.push(clients.times("receive-times")?.into_iter().collect());
        }
        for (_, received) in consumers.iter_mut().flatten() {
            *received = time(*received);
        }

        let starts = cluster.broker_starts.completed().filter(|(launched, _)| origin <= *launched);
        let starts = starts.map(|(launched, ready)| Period::between(time(launched), time(ready)));
        let trace = ClientTrace { acks: acks.collect(), consumers, script_end: time(script_end) };
        Ok(Totals { broker_starts: starts.collect(), ..trace.totals() })
    }

    fn count_records(&mut self, totals: &mut Totals) -> LabResult<()> {
        let Performance { cluster, clients, names, .. } = &mut self.played;
        for (id, partition) in names.partitions().filter(|(_, name)| !is_internal(name)) {
            let mut holders = cluster.brokers();
            holders.retain(|broker| cluster.disk(*broker).is_some_and(|disk| disk.has(partition)));
            totals.replicas = totals.replicas.max(holders.len() as u32);
            let state = cluster.registrations(clients)?.of(partition).last();
            if let Some(leader) = state.and_then(|state| state.leader) {
                holders = vec![leader];
            }
            let logs = Vec::from_iter(
                holders.into_iter().filter_map(|broker| Some(cluster.disk(broker)?.log(partition))),
            );
            for name in [names.records_in(id), traffic::records(partition, clients)?].concat() {
                let copies =
                    logs.iter().map(|log| log.iter().filter(|record| record.value == name).count());
                let copies = copies.max().unwrap_or(0);
                let is_acked = clients.heard(&name)? == ProducerNews::Acked;
                totals.acknowledged += u32::from(is_acked);
                totals.failed += u32::from(!is_acked);
                totals.lost += u32::from(is_acked && copies == 0);
                totals.duplicated += u32::from(copies > 1);
            }
        }
        let preloaded = self.play.scenario.preloads().iter().map(|preload| preload.count).sum();
        totals.acknowledged = totals.acknowledged.saturating_sub(preloaded);
        Ok(())
    }
}

//! The totals of a run with traffic in the engine, from its ledger and its events.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

use highwater_engine::ledger::{Append, Ledger};
use highwater_engine::{Command, Fact};
use highwater_protocol::lag::Millis;
use highwater_protocol::{KafkaVersion, PartitionId, RecordId};
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::{Action, RunOutcome, Settings, Timeline};

use super::{SETTLE_MS, script_end};
use crate::plans;
use crate::totals::trace::ClientTrace;
use crate::totals::{Period, Totals};
use crate::witness::is_internal;

/// Plays a scenario, ends its traffic with the script, and lets the clients finish.
pub(crate) fn predict(scenario: &Scenario, kafka: KafkaVersion) -> Result<Totals, String> {
    let mut stopped = scenario.clone();
    let line = scenario.script().last().map_or(1, |last| last.line + 1);
    stopped.script_mut().push(Statement::on_line(line, Action::Command(Command::StopTraffic)));
    let mut run = Timeline::run_strict(Rc::new(stopped), Settings::of_kafka(kafka))
        .map_err(|error| error.to_string())?;
    let end = run.time_at(script_end(&run));
    for _ in 0..=scenario.timings().delivery_timeout / SETTLE_MS + 1 {
        let was_idle = run.last().producer_is_idle();
        if run.advance(SETTLE_MS).is_err() || was_idle {
            break;
        }
    }
    let last = run.last();
    let own = last.partitions().filter(|id| !is_internal(&scenario.partition_name(*id)));
    let copies = |id| last.brokers().iter().filter(|broker| broker.replica(id).is_some()).count();
    let RunOutcome { acknowledged, lost, rejected, unknown, duplicated, .. } =
        RunOutcome::of_records(last);
    Ok(Totals {
        acknowledged: acknowledged as u32,
        lost: lost as u32,
        failed: (rejected + unknown) as u32,
        duplicated: duplicated as u32,
        replicas: own.map(copies).max().unwrap_or(0) as u32,
        ..trace(&run, end).totals()
    })
}

fn trace(run: &Timeline, script_end: Millis) -> ClientTrace<RecordId> {
    let ledger = run.last().ledger();
    let mut executed = run.executed().iter();
    let start = executed.find(|done| done.action.command().and_then(Command::traffic).is_some());
    let origin = start.map_or(0, |start| run.time_at(start.position));
    let time = |at: Millis| Duration::from_millis(at.saturating_sub(origin));

    let mut acks = BTreeMap::new();
    let mut writes_end = script_end;
    for (record, sent, latency) in ledger.acked_records() {
        if ledger.batch_of(record).is_some_and(|(batch, _)| ledger.batch(batch).is_traffic()) {
            acks.insert(record, Period::between(time(sent), time(sent + latency)));
        }
    }
    for event in run.events() {
        if matches!(event.fact, Fact::Acked { .. } | Fact::Refused { .. } | Fact::Unknown { .. }) {
            writes_end = writes_end.max(event.at);
        }
    }

    let members = plans::members(run.model(), run.last().kafka());
    let mut consumers =
        BTreeMap::from_iter(members.values().map(|member| (Some(&member.name), Vec::new())));
    if plans::has_consumer(run.model()) {
        consumers.insert(None, Vec::new());
    }
    let appends = Appends::of(ledger);
    // The engine plays on until the cluster is quiet, and the lab does not.
    for event in run.events().take_while(|event| event.at <= writes_end + SETTLE_MS) {
        let (group, partition, offsets) = match event.fact {
            Fact::Consumed { partition, from, to, .. } => (None, partition, from.0..to.0),
            Fact::WorkDone { member, partition, offset, .. } => {
                (members.get(&member).map(|member| &member.name), partition, offset.0..offset.0 + 1)
            }
            _ => continue,
        };
        let records = offsets.filter_map(|offset| appends.record_at(partition, offset, event.at));
        consumers.entry(group).or_default().extend(records.map(|record| (record, time(event.at))));
    }
    ClientTrace { acks, consumers: consumers.into_values().collect(), script_end: time(script_end) }
}

/// The records that leaders have appended at each offset.
struct Appends(BTreeMap<(PartitionId, u32), Vec<(Append, RecordId)>>);

impl Appends {
    fn of(ledger: &Ledger) -> Appends {
        let mut by_offset: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for (_, batch) in ledger.batches() {
            for append in &batch.appends {
                for index in 0..batch.count {
                    let known = by_offset.entry((batch.partition, append.first.0 + index));
                    known.or_default().push((*append, RecordId(batch.first.0 + index)));
                }
            }
        }
        Appends(by_offset)
    }

    /// The record that the newest leader had appended at an offset by this time.
    fn record_at(&self, partition: PartitionId, offset: u32, time: Millis) -> Option<RecordId> {
        let earlier =
            self.0.get(&(partition, offset))?.iter().filter(|(append, _)| append.at <= time);
        earlier.max_by_key(|(append, _)| append.epoch).map(|(_, record)| *record)
    }
}

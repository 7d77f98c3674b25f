//! When slow traffic in records gets sizes. Without them each record is simulated, which shows more and ends sooner.

use highwater_engine::Command;
use highwater_engine::capacity::Limit;
use highwater_engine::command::ProducerCommand;
use highwater_engine::host::HostAction;
use highwater_engine::ledger::RECORDS_MAX;
use highwater_engine::traffic::RECORD_SIZE;

use crate::budget::{Exhaustion, Expense};
use crate::generations::Generations;
use crate::model::Scenario;
use crate::recording::Recording;
use crate::run::ScriptEnd;
use crate::script::Action;
use crate::settings::Settings;

/// A speed is no limit for traffic if it copies so many seconds of writes in one second.
const AMPLE_SPEED: u64 = 100;

/// Whether a script that has used up its budget would need less of it as [a long run](Scenario::as_long_run).
pub(crate) fn can_be_shorter(recording: &Recording, end: &ScriptEnd) -> bool {
    matches!(end, ScriptEnd::TooLong { .. })
        && (Exhaustion::of(recording.head()).expense == Expense::TrafficInRecords
            || recording.head().active().traffic().shortfall().time > 0)
}

impl Scenario {
    /// This scenario with sizes for all traffic, and with every kind of skip.
    pub(crate) fn as_long_run(&self) -> Scenario {
        let mut long = self.clone();
        let capacity = &mut long.config.capacity;
        (capacity.sizes_all_traffic, capacity.is_long_run) = (true, true);
        long
    }

    /// Whether the script's waits alone have more records than a run can simulate, under any settings. The first
    /// attempt is then not worth playing.
    pub(crate) fn exceeds_record_limit(&self) -> bool {
        let (mut rate, mut records) = (0, 0);
        for statement in &self.script {
            let is_certain =
                statement.generations == Generations::ALL && statement.under == Settings::NONE;
            match &statement.action {
                Action::Wait(time) if is_certain => records += rate * time / 1_000,
                Action::StopIf(_) => return false,
                action => match action.command() {
                    Some(command) if let Some(plan) = command.traffic_plan() => {
                        rate = u64::from(plan.traffic.rate)
                            * u64::from(is_certain && !plan.needs_sizes());
                    }
                    Some(Command::StopTraffic | Command::Producer(ProducerCommand::Crash)) => {
                        rate = 0
                    }
                    _ => {}
                },
            }
        }
        records > RECORDS_MAX.into()
    }

    /// Whether a speed or a size can be too small for traffic that needs no sizes otherwise.
    pub(crate) fn limits_slow_traffic(&self) -> bool {
        let commands = || self.script.iter().filter_map(|statement| statement.action.command());
        let plans = commands().filter_map(Command::traffic_plan).filter(|plan| !plan.needs_sizes());
        let Some(rate) = plans.map(|plan| plan.byte_rate()).max() else { return false };
        let capacity = &self.config.capacity;
        let at_start = capacity.limits.iter().map(|(limit, bytes)| (*limit, *bytes));
        let later = commands().filter_map(|command| match command {
            Command::Host(_, HostAction::Limit(limit, Some(value))) => Some((*limit, value.bytes)),
            _ => None,
        });
        let retained =
            capacity.topics.values().filter_map(|topic| Some((Limit::DiskSize, topic.retention?)));
        at_start.chain(later).chain(retained).any(|(limit, bytes)| match limit {
            Limit::DiskSize => bytes < u64::from(RECORDS_MAX * RECORD_SIZE),
            _ => bytes < AMPLE_SPEED * rate,
        })
    }
}

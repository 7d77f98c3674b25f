//! When traffic in records gets sizes. Without them each record is simulated, which shows more and takes longer. The
//! verdict is the same.

use highwater_engine::Command;
use highwater_engine::capacity::{FastForward, Limit};
use highwater_engine::command::{PairCommand, ProducerCommand, Stop};
use highwater_engine::config::ClusterConfig;
use highwater_engine::host::HostAction;
use highwater_engine::ledger::RECORDS_MAX;
use highwater_engine::table::SmallMap;
use highwater_engine::traffic::TrafficPlan;
use highwater_protocol::lag::Millis;

use crate::budget::{self, Exhaustion, Expense, WORK_MAX};
use crate::condition::{Claim, Condition};
use crate::model::Scenario;
use crate::recording::{Recording, STEPPED_WITHOUT_SIZES};
use crate::roles::TemplateKind;
use crate::run::ScriptEnd;
use crate::script::Action;

/// The most records that a script's traffic is expected to have if each is simulated.
const SINGLE_RECORDS_MAX: u64 = 12_000;
/// For how long traffic that does not end is expected to be watched after its script.
const LIVE_TIME: Millis = 60_000;
/// The most bytes per second of such traffic. One producer with the default `batch.size` writes twice as much.
const SINGLE_RATE_MAX: u64 = 400_000;
/// The same with a mirror, whose default buffer carries little over a long link.
const MIRRORED_RATE_MAX: u64 = 20_000;
/// Links that count steps were made while more records a second, or a `record.size`, gave traffic sizes.
const COUNTED_RATE_MAX: u32 = 100;

/// For how long a run with sizes takes steps after a change.
const UNSTEADY_TIME: Millis = 120_000;
/// The steps per second of a follower's fetches from one leader, and those of a load.
const FETCH_STEPS: u64 = 6;
const LOAD_STEPS: u64 = 100;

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
        self.make_long_run(&mut long.config);
        long
    }

    pub(crate) fn make_long_run(&self, config: &mut ClusterConfig) {
        let mut commands = self.script.iter().filter_map(|statement| statement.action.command());
        let capacity = &mut config.capacity;
        (capacity.sizes_all_traffic, capacity.is_long_run) = (true, true);
        capacity.has_power_cut = commands.any(cuts_power);
    }

    /// Whether the steps of its waits are expected to use up the budget on a cluster, unless it is played as a long run.
    pub(crate) fn needs_long_run(&self, config: &ClusterConfig) -> bool {
        if config.counts_steps
            || config.capacity.simulates_each_record
            || config.capacity.fast_forward != FastForward::Full
        {
            return false;
        }
        let brokers = config.brokers.len() as u64;
        let has_sizes = config.capacity.sizes_all_traffic || !config.capacity.preloads.is_empty();
        let (mut repetitions, mut time) = (vec![1], 0);
        for statement in &self.script {
            let times: u64 = repetitions.last().copied().unwrap_or(1);
            match &statement.action {
                Action::Template(template) if matches!(template.kind, TemplateKind::For) => {
                    repetitions.push(times.saturating_mul(brokers));
                }
                Action::End => _ = repetitions.pop(),
                Action::Wait(wait) => {
                    let stepped = if has_sizes { UNSTEADY_TIME.min(*wait) } else { *wait };
                    time = times.saturating_mul(stepped).saturating_add(time);
                }
                _ => {}
            }
        }
        let time = if has_sizes { time } else { time.min(STEPPED_WITHOUT_SIZES) };
        let assignments = config.topics.iter().flat_map(|topic| &topic.assignments);
        let followers: u64 = assignments.map(|it| it.len().saturating_sub(1) as u64).sum();
        let steps = FETCH_STEPS * followers.min(brokers * brokers.saturating_sub(1))
            + if has_sizes { LOAD_STEPS } else { 0 };
        let work = (time / 1_000).saturating_mul(steps * u64::from(budget::idle_step(config)));
        work > WORK_MAX.into()
    }

    /// This scenario without sizes for its traffic in records, to compare a load with its single records.
    #[doc(hidden)]
    #[must_use]
    pub fn with_single_records(mut self) -> Scenario {
        self.config.capacity.simulates_each_record = true;
        self
    }

    fn traffic_plans(&self) -> impl Iterator<Item = TrafficPlan> {
        self.script.iter().filter_map(|statement| statement.action.command()?.traffic_plan())
    }

    /// Whether its traffic has too many records to simulate each, or meets something that depends on their sizes.
    pub(crate) fn sizes_all_traffic(&self) -> bool {
        let Some(rate) = self.traffic_plans().map(|plan| plan.byte_rate()).max() else {
            return false;
        };
        let (config, mut plans) = (&self.config, self.traffic_plans());
        if config.counts_steps {
            let had_sizes = |plan: TrafficPlan| {
                plan.record_size.is_some() || plan.traffic.rate > COUNTED_RATE_MAX
            };
            return plans.any(had_sizes) || self.limits_traffic(rate);
        }
        let conditions = self.script.iter().filter_map(|statement| condition(&statement.action));
        !config.capacity.simulates_each_record
            && (plans.any(|plan| plan.needs_sizes())
                || self.expected_records() > SINGLE_RECORDS_MAX
                || rate > if config.mirror.is_some() { MIRRORED_RATE_MAX } else { SINGLE_RATE_MAX }
                || !config.capacity.preloads.is_empty()
                // Single records are processed in whole milliseconds.
                || config.group.is_some_and(|group| group.each_micros > 0)
                || self.limits_traffic(rate)
                || conditions.flat_map(Condition::parts).any(|part| counts_bytes(&part.claim)))
    }

    /// The records that the script's waits have, with those of [`LIVE_TIME`] if the traffic does not end.
    fn expected_records(&self) -> u64 {
        let (mut rates, mut records) = (SmallMap::new(), 0);
        let records_in =
            |rates: &SmallMap<_, u64>, time| rates.values().sum::<u64>() * time / 1_000;
        for statement in &self.script {
            match (&statement.action, statement.action.command()) {
                (Action::Wait(time), _) => records += records_in(&rates, *time),
                (_, Some(Command::StopTraffic | Command::Producer(ProducerCommand::Crash))) => {
                    rates = SmallMap::new();
                }
                (_, Some(command)) if let Some(traffic) = command.traffic() => {
                    rates.insert(traffic.partition, traffic.rate.into());
                }
                _ => {}
            }
        }
        records + records_in(&rates, LIVE_TIME)
    }

    /// Whether a speed or a size can be too small for so many bytes per second.
    fn limits_traffic(&self, rate: u64) -> bool {
        let commands = || self.script.iter().filter_map(|statement| statement.action.command());
        let record_bytes = self.traffic_plans().map(|plan| plan.record_bytes()).fold(0, Ord::max);
        let capacity = &self.config.capacity;
        let at_start = capacity.limits.iter().map(|(limit, bytes)| (*limit, *bytes));
        let later = commands().filter_map(|command| match command {
            Command::Host(_, HostAction::Limit(limit, Some(value))) => Some((*limit, value.bytes)),
            _ => None,
        });
        let retained =
            capacity.topics.values().filter_map(|topic| Some((Limit::DiskSize, topic.retention?)));
        at_start.chain(later).chain(retained).any(|(limit, bytes)| match limit {
            Limit::DiskSize => bytes < u64::from(RECORDS_MAX) * record_bytes,
            _ => bytes < AMPLE_SPEED * rate,
        })
    }
}

fn cuts_power(command: &Command) -> bool {
    match command {
        Command::Stop(_, stop)
        | Command::Restart(_, stop)
        | Command::Pair(PairCommand::StopCluster(_, stop)) => *stop == Stop::PowerCut,
        Command::OnTarget(command) => cuts_power(command),
        _ => false,
    }
}

fn condition(action: &Action) -> Option<&Condition> {
    match action {
        Action::Until(condition) | Action::StopIf(condition) | Action::Expect(condition) => {
            Some(condition)
        }
        Action::Template(template) if let TemplateKind::Action(action) = &template.kind => {
            condition(action)
        }
        _ => None,
    }
}

fn counts_bytes(claim: &Claim) -> bool {
    match claim {
        Claim::Compare(_, claim) | Claim::OnTarget(claim) => counts_bytes(claim),
        _ => matches!(claim, Claim::Backlog(..) | Claim::DiskUsed(..) | Claim::FallingBehind(..)),
    }
}

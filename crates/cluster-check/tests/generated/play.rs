//! Plays the restart, replacement or plan in the engine, and finds the first harm.

use highwater_engine::{Cluster, Fact};
use highwater_scenario::availability::OutageCause;
use highwater_scenario::{RunOutcome, ScriptEnd, Timeline};

use super::case::{Case, Question};
use super::script;
use super::state::{Partition, State};

const SECOND: u64 = 1000;
const HOUR: u64 = 3600 * SECOND;

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Harm {
    LostRecords,
    StoppedWrites,
    FullDisk,
    RejectedPlan,
    NeverInSync,
    LateCopy,
    LostQuorum,
    /// The loss of a rack stops writes after the plan, and that of no rack did before it.
    WeakerRacks,
}

pub(super) struct Played {
    pub(super) harm: Option<Harm>,
    pub(super) scenario: String,
}

/// Plays for an hour, or until the copy ends if that is later.
pub(super) fn play(case: &Case, current: &State, max_seconds: Option<u64>) -> Played {
    let scenario = script::operation(case, current);
    if case.plan.is_rejected_by_tool(current) {
        return Played { harm: Some(Harm::RejectedPlan), scenario };
    }
    if let Some(scenario) = weakened_rack(case) {
        return Played { harm: Some(Harm::WeakerRacks), scenario };
    }
    let mut run = Run { case, asked: current, timeline: script::run(&scenario), scenario };
    let harm = match run.timeline.script_end() {
        ScriptEnd::Finished => run.watch(max_seconds),
        ScriptEnd::Refused { .. } if case.question == Question::Reassign => {
            Some(Harm::RejectedPlan)
        }
        end => Some(run.damage().unwrap_or_else(|| panic!("{end:?}\n{}", run.scenario))),
    };
    Played { harm, scenario: run.scenario }
}

/// The scenario in which the loss of a rack stops writes only because of the plan.
fn weakened_rack(case: &Case) -> Option<String> {
    let harmful_loss = |replicas: &[u32]| {
        case.racks.values().map(|rack| script::rack_loss(case, replicas, rack)).find(|scenario| {
            let timeline = script::run(scenario);
            let last = timeline.service(timeline.last().now()).last();
            last.is_some_and(|(_, service)| service.write_outage.is_some())
        })
    };
    let after = harmful_loss(&case.plan.entries.first()?.replicas)?;
    harmful_loss(&case.topics[0].replicas).is_none().then_some(after)
}

struct Run<'a> {
    case: &'a Case,
    /// The state when the question was asked.
    asked: &'a State,
    timeline: Timeline,
    scenario: String,
}

impl Run<'_> {
    fn watch(&mut self, max_seconds: Option<u64>) -> Option<Harm> {
        let start = self.timeline.time_at(script::end_of_script(&self.timeline));
        self.scenario += &format!("wait {}ms\n", self.timeline.last().now() - start);
        let deadline = max_seconds.map(|seconds| start + seconds * SECOND);
        let end_of_hour = self.asked.millis + HOUR;
        let mut previous_backlog = u64::MAX;
        loop {
            if let Some(harm) = self.damage() {
                return Some(harm);
            }
            let cluster = self.timeline.last();
            let (now, backlog) = (cluster.now(), self.backlog(cluster));
            match (backlog, deadline) {
                (_, Some(deadline)) if now >= deadline && self.is_copying_at(deadline) => {
                    return Some(Harm::LateCopy);
                }
                (None, _) if now >= end_of_hour => return None,

                (Some(bytes), None) if now >= end_of_hour && bytes >= previous_backlog => {
                    return Some(Harm::NeverInSync);
                }
                _ => previous_backlog = backlog.unwrap_or(u64::MAX),
            }
            // The waits start short, because the engine is slow to play on after a harm.
            let stops = [now * 3, end_of_hour].into_iter().chain(deadline);
            self.wait(stops.filter(|stop| *stop > now).min().expect("a later time") - now);
        }
    }

    fn wait(&mut self, millis: u64) {
        self.scenario += &format!("wait {millis}ms\n");
        self.timeline.advance(millis).expect(&self.scenario);
    }

    /// The harm to disks, records and writes so far.
    fn damage(&self) -> Option<Harm> {
        let cluster = self.timeline.last();
        let filled =
            self.timeline.events().find(|event| matches!(event.fact, Fact::DiskFilled { .. }));
        if filled.is_some_and(|event| self.is_covered(event.at)) {
            Some(Harm::FullDisk)
        } else if RunOutcome::of_records(cluster).lost > 0 {
            Some(Harm::LostRecords)
        } else if self.has_lost_quorum() {
            Some(Harm::LostQuorum)
        } else {
            let until = filled.map_or(cluster.now(), |event| event.at);
            self.has_stopped_writes(until).then_some(Harm::StoppedWrites)
        }
    }

    /// Whether no controller is active shortly before a stopped broker starts again, when every election has had its time.
    fn has_lost_quorum(&self) -> bool {
        let time = (self.asked.millis + 19 * SECOND).min(self.timeline.last().now());
        let cluster = self.timeline.state_at(self.timeline.position_at(time));
        !cluster.voters().is_empty() && cluster.active_controller().is_none()
    }

    /// Whether a time is within an hour of the question, or before the end of the copy.
    fn is_covered(&self, time: u64) -> bool {
        time <= self.asked.millis + HOUR || self.is_copying_at(time - 1)
    }

    fn is_copying_at(&self, time: u64) -> bool {
        self.backlog(&self.timeline.state_at(self.timeline.position_at(time))).is_some()
    }

    /// No generated incident stops writes by itself, except until a crashed leader is fenced.
    /// That takes `broker.session.timeout.ms`, which is 9 seconds.
    fn has_stopped_writes(&self, until: u64) -> bool {
        let outages = self.timeline.service(until).filter(|(_, service)| {
            matches!(service.write_outage, Some(OutageCause::NoLeader | OutageCause::BelowMinimum))
        });
        let lengths = outages
            .map(|(period, _)| period.end.saturating_sub(period.start.max(self.asked.millis)));
        lengths.sum::<u64>() > 9 * SECOND
    }

    /// The bytes that the subject lacks, or `None` once it is in every ISR that it has to join.
    fn backlog(&self, cluster: &Cluster) -> Option<u64> {
        let subject = cluster.node_ids().find(self.case.subject).expect("a broker");
        let lagging = self.asked.partitions.iter().filter(|partition| {
            let registration = cluster.registration(partition.id).expect("a partition");
            self.must_join(partition) && !registration.isr.contains(&subject)
        });
        let backlogs = lagging.map(|partition| cluster.backlog(subject, partition.id).unwrap_or(0));
        backlogs.reduce(|total, bytes| total + bytes)
    }

    fn must_join(&self, partition: &Partition) -> bool {
        let subject = &self.case.subject;
        match self.case.question {
            Question::Restart => partition.isr.contains(subject),
            Question::Replace => partition.replicas.contains(subject),
            Question::Reassign => self.case.plan.entries.iter().any(|entry| {
                (entry.topic, entry.partition) == (partition.topic, partition.number)
                    && entry.replicas.contains(subject)
            }),
        }
    }
}

//! A schedule as a scenario: the plan, and at its end what is to be seen then.
//!
//! The engine must come to the same verdict, and the tests of the command line see that it does. Each step begins
//! with a caption such as `4. power-cut 0`, which `highwater_queries::found` replaces with a sentence.

use highwater_engine::command::{Election, Produce};
use highwater_engine::config::{Preload, Timings};
use highwater_engine::{Command, Node, PartitionId, Stop};
use highwater_protocol::epoch_cache::EpochEntry;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, LeaderEpoch, Offset};
use highwater_scenario::condition::{Claim, Condition, ExpectedEpoch, Polarity, RecordRef};
use highwater_scenario::model::{ClusterSetup, Scenario, Statement};
use highwater_scenario::{Action, Text, TopicSetup};

use crate::kafka::model::Kafka;
use crate::kafka::plan::{Instruction, PLAN_TIMINGS, Party, PlanAction, ProcessEnd, Sign};
use crate::kafka::settings::Forbidden;
use crate::kafka::step::Step;
use crate::kafka::world::{ControllerContact, World};

/// Long enough for sessions to run out and for everybody to fall behind who does, twice.
const CALM: Millis = PLAN_TIMINGS.session_timeout * 2 + PLAN_TIMINGS.replica_lag_time_max * 2;

impl Kafka {
    /// The scenario `slug` that plays a schedule and expects what the question asks about; `None` if
    /// a step can't happen when its turn comes.
    #[must_use]
    pub fn scenario(&self, slug: &str, steps: &[Step]) -> Option<String> {
        let plan = self.plan(steps)?;
        let worlds = self.follow(steps)?;
        let partition = PartitionId(self.has_operator().into());
        let mut script = Script { kafka: self, partition, actions: Vec::new() };
        let mut lines = plan.iter().peekable();
        for number in [None].into_iter().chain((0..steps.len()).map(Some)) {
            script.actions.extend(number.map(|number| {
                let name = format!("{}. {}", number + 1, steps[number]);
                Action::Say(Text { ko: None, en: Some(name.into()) })
            }));
            while let Some(line) = lines.next_if(|line| line.step <= number) {
                script.action(&line.action);
            }
        }
        script.ending(worlds.last()?);
        let setup = script.setup(slug);
        Some(setup.with_script(script.actions.into_iter().map(Statement::of).collect()).to_string())
    }
}

struct Script<'a> {
    kafka: &'a Kafka,
    /// The partition that is explored.
    partition: PartitionId,
    actions: Vec<Action>,
}

impl Script<'_> {
    fn setup(&self, slug: &str) -> Scenario {
        let settings = self.kafka.settings();
        let replicas = settings.replication_factor;
        let assignments = if self.kafka.has_operator() {
            vec![None, Some((0..replicas).map(BrokerId).collect())]
        } else {
            vec![None]
        };
        let topic = TopicSetup {
            partitions: assignments.len(),
            replication_factor: replicas,
            min_insync_replicas: settings.min_insync_replicas,
            unclean: Some(settings.unclean),
            assignments,
            ..TopicSetup::named("t".into())
        };
        let plan = PLAN_TIMINGS;
        let timings = Timings {
            network_delay: plan.network_delay,
            replica_lag_time_max: plan.replica_lag_time_max,
            replica_fetch_wait_max: plan.replica_fetch_wait_max,
            replica_fetch_backoff: plan.replica_fetch_backoff,
            high_watermark_checkpoint_interval: plan.high_watermark_checkpoint_interval,
            heartbeat_interval: plan.heartbeat_interval,
            session_timeout: plan.session_timeout,
            request_timeout: plan.request_timeout,
            delivery_timeout: plan.request_timeout,
            boot: plan.boot,
            restart_pause: plan.restart_pause,
            ..Timings::defaults_in(settings.generation)
        };
        let cluster = ClusterSetup::new((0..replicas.into()).collect(), settings.generation);
        let scenario = Scenario::new(slug, cluster).with_topic(topic).with_timings(timings);
        match settings.preloaded {
            0 => scenario,
            count => scenario.with_preload(Preload {
                partition: self.partition,
                name: "old".into(),
                count: count.into(),
                epoch: LeaderEpoch(0),
            }),
        }
    }

    fn action(&mut self, action: &PlanAction) {
        match action {
            PlanAction::Wait(time) => self.wait(*time),
            PlanAction::Do(instruction) => self.command(*instruction),
            PlanAction::Until(sign) => self.until(sign),
        }
    }

    fn wait(&mut self, time: Millis) {
        self.actions.push(Action::Wait(time));
    }

    fn expect(&mut self, condition: Condition) {
        self.actions.push(Action::Expect(condition));
    }

    fn produce(&self, name: &str) -> Produce {
        // The explorer's producer never retries.
        let (acks, retries) = (self.kafka.settings().acks, Some(0));
        Produce { acks, retries, ..Produce::new(name, self.partition) }
    }

    fn command(&mut self, instruction: Instruction) {
        let partition = self.partition;
        self.actions.push(Action::Command(match instruction {
            Instruction::Produce(number, leader) => Command::Produce(Produce {
                at: Some(leader),
                ..self.produce(&format!("r{number}"))
            }),
            Instruction::Consume => Command::consume_from(partition, Offset::ZERO),
            Instruction::Cut(a, b) => Command::CutLink(node(a), node(b)),
            Instruction::Mend(a, b) => Command::HealLink(node(a), node(b)),
            Instruction::Stop(broker, ProcessEnd::Clean) => Command::Stop(broker, Stop::Clean),
            Instruction::Stop(broker, ProcessEnd::Crash) => Command::Stop(broker, Stop::Crash),
            Instruction::Stop(broker, ProcessEnd::PowerCut) => {
                Command::Stop(broker, Stop::PowerCut)
            }
            Instruction::Start(broker) => Command::Start(broker),
            Instruction::PreferredElection => Command::Elect(partition, Election::Preferred),
            // A topic is named by its first partition.
            Instruction::SetMinInsyncReplicas(value) => {
                Command::SetMinInsyncReplicas(PartitionId(0), value)
            }
            Instruction::Reassign(target) => Command::Reassign(partition, target.replicas()),
            Instruction::CancelReassignment => Command::CancelReassignment(partition),
        }));
    }

    fn until(&mut self, sign: &Sign) {
        let partition = self.partition;
        let condition = match *sign {
            Sign::LogEnd(broker, end) => Condition::is(Claim::Leo(partition, broker, end)),
            Sign::HighWatermark(broker, at) => Condition::is(Claim::Hw(partition, broker, at)),
            Sign::Epochs(broker, ref entries) => {
                let entry = |it: &EpochEntry| ExpectedEpoch { epoch: it.epoch, start: it.start };
                Condition::is(Claim::Epochs(partition, broker, entries.iter().map(entry).collect()))
            }
            Sign::Settled(broker) => Condition::is(Claim::Fetching(partition, broker)),
            Sign::OutOfIsr(broker) => not(Claim::IsrHas(partition, broker)),
            Sign::Fenced(broker) => Condition::is(Claim::Fenced(broker)),
            Sign::InUse(broker) => {
                self.actions.push(Action::Until(Condition::is(Claim::Up(broker))));
                not(Claim::Fenced(broker))
            }
            Sign::Down(broker) => Condition::is(Claim::Down(broker)),
        };
        self.actions.push(Action::Until(condition));
    }

    /// What shows that the question's answer is yes.
    fn ending(&mut self, end: &World) {
        match self.kafka.question() {
            Forbidden::AckedRecordLost => self.lost_records(end),
            Forbidden::ConsumedRecordLost => self.expect(not(Claim::Verdicts(0))),
            Forbidden::Diverged => {
                // Replicas are compared when a follower fetches.
                self.heal_links(end);
                self.wait(2 * PLAN_TIMINGS.replica_fetch_wait_max);
                self.expect(Condition::is(Claim::Diverged(self.partition)));
            }
            Forbidden::HighWatermarkWentBack => {
                if let Some(leader) = end.acting_leader() {
                    let claim =
                        Claim::Hw(self.partition, leader.broker, leader.log.high_watermark());
                    self.expect(Condition::is(claim));
                }
            }
            Forbidden::WriteBlocked => self.probe(end),
            Forbidden::Unrecoverable => {
                self.repair(end);
                self.probe(end);
            }
        }
    }

    fn lost_records(&mut self, end: &World) {
        let lost = end.acting_leader().map(|leader| self.kafka.lost_at(end, leader));
        let lost = lost.unwrap_or_default();
        for number in &lost {
            self.expect(Condition::is(Claim::Lost(record(&format!("r{number}")))));
        }
        if lost.is_empty() {
            self.expect(not(Claim::Verdicts(0)));
        }
    }

    fn heal_links(&mut self, end: &World) {
        let brokers: Vec<BrokerId> = end.brokers().collect();
        for (number, broker) in brokers.iter().enumerate() {
            for other in &brokers[number + 1..] {
                self.command(Instruction::Mend(Party::Broker(*broker), Party::Broker(*other)));
            }
        }
    }

    /// Heals the links to the controller, and starts what is down when every session has expired.
    fn repair(&mut self, end: &World) {
        for broker in
            end.brokers().filter(|id| end.contact(*id) == Some(ControllerContact::Isolated))
        {
            self.command(Instruction::Mend(Party::Broker(broker), Party::Controller));
        }
        self.wait(2 * PLAN_TIMINGS.session_timeout);
        for broker in end.brokers().filter(|id| !end.runs(*id)) {
            self.command(Instruction::Start(broker));
            self.until(&Sign::InUse(broker));
        }
    }

    /// Heals all links, waits until nothing changes any more, and writes.
    fn probe(&mut self, end: &World) {
        self.heal_links(end);
        self.wait(CALM);
        // The producer may have to find the leader first.
        let probe = Produce { retries: Some(9), ..self.produce("probe") };
        self.actions.push(Action::Command(Command::Produce(probe)));
        self.wait(CALM);
        self.expect(not(Claim::Acked(record("probe"))));
    }
}

fn not(claim: Claim) -> Condition {
    Condition { polarity: Polarity::IsNot, claim }
}

fn record(name: &str) -> RecordRef {
    RecordRef { batch: name.into(), place: None }
}

fn node(party: Party) -> Node {
    match party {
        Party::Broker(broker) => Node::Broker(broker),
        Party::Controller => Node::Controller,
    }
}

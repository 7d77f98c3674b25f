//! Plays a schedule of the explorer in the engine and compares the two after every step.

mod compare;

use std::rc::Rc;

use highwater_engine::command::{Command, Election, Node, Produce, Stop};
use highwater_engine::config::{ClusterConfig, PartitionId, Preload, Timings, TopicConfig};
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Cluster, Event};
use highwater_explorer::kafka::{
    Disturbance, Forbidden, Instruction, Kafka, PLAN_TIMINGS, Party, PlanAction, ProcessEnd, Sign,
    Step, World,
};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::leader::RemoteReplica;
use highwater_protocol::{BrokerId, LeaderEpoch, Offset};

/// The partition that is explored: the first one of its topic, or with an operator the second one.
fn explored(kafka: &Kafka) -> PartitionId {
    PartitionId(kafka.has_operator().into())
}

fn timings() -> Timings {
    let plan = PLAN_TIMINGS;
    Timings {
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
        ..Timings::defaults()
    }
}

/// Begins the message for the one difference that the explorer states as an assumption: it has no clock, so a
/// follower outside the ISR never holds the high watermark back (`Assumption::GraceIsOver`).
pub(crate) const RECENT_FOLLOWER: &str = "the high watermark waits for a follower outside the ISR";

/// A cluster that a plan is played on.
pub(crate) struct Replay<'a> {
    kafka: &'a Kafka,
    place: PartitionId,
    pub(crate) cluster: Cluster,
    events: Vec<Event>,
}

/// Plays a schedule; fails where the engine and the explorer differ.
pub(crate) fn replay<'a>(kafka: &'a Kafka, steps: &[Step]) -> Result<Replay<'a>, String> {
    let plan = kafka.plan(steps).ok_or("a step can't happen")?;
    let worlds = kafka.follow(steps).ok_or("a step can't happen")?;
    let mut replay = Replay::start(kafka);
    let mut lines = plan.iter().peekable();
    for (number, world) in worlds.iter().enumerate() {
        let step = number.checked_sub(1);
        let place = |what: String| format!("{what}\nafter step {step:?} of {steps:?}");
        while let Some(line) = lines.next_if(|line| line.step == step) {
            replay.act(&line.action).map_err(place)?;
        }
        // Without ZooKeeper a clean stop ends only when whoever is silent was fenced, which the explorer does next.
        let stops = step.is_some_and(|step| {
            matches!(steps[step], Step::Fault(Disturbance::CleanStop(_)))
                && matches!(steps.get(step + 1), Some(Step::Fence(_)))
        });
        if stops && !kafka.settings().generation.uses_zookeeper() {
            continue;
        }
        if let Err(what) = compare::compare(world, &replay.cluster, replay.place) {
            let is_assumed = replay.waits_for_recent_follower(world);
            return Err(place(if is_assumed {
                format!("{RECENT_FOLLOWER}: {what}")
            } else {
                what
            }));
        }
    }
    Ok(replay)
}

fn node(party: Party) -> Node {
    match party {
        Party::Broker(broker) => Node::Broker(broker),
        Party::Controller => Node::Controller,
    }
}

fn stop(ending: ProcessEnd) -> Stop {
    match ending {
        ProcessEnd::Clean => Stop::Clean,
        ProcessEnd::Crash => Stop::Crash,
        ProcessEnd::PowerCut => Stop::PowerCut,
    }
}

impl<'a> Replay<'a> {
    fn start(kafka: &'a Kafka) -> Replay<'a> {
        let settings = kafka.settings();
        let brokers: Vec<BrokerId> = (0..settings.replication_factor).map(BrokerId).collect();
        let place = explored(kafka);
        let preload = Preload {
            partition: place,
            name: Rc::from("old"),
            count: u32::from(settings.preloaded),
            epoch: LeaderEpoch(0),
        };
        let config = ClusterConfig {
            kafka: settings.generation.into(),
            brokers: brokers.clone(),
            topics: vec![TopicConfig {
                name: Rc::from("t"),
                assignments: vec![brokers.to_vec(); usize::from(place.0) + 1],
                min_insync_replicas: settings.min_insync_replicas,
                unclean: Some(settings.unclean),
                retention: Default::default(),
                compaction_lag: Default::default(),
            }],
            preloads: Some(preload).filter(|preload| 0 < preload.count).into_iter().collect(),
            timings: timings(),
            placement_seed: 17,
            ..ClusterConfig::default()
        };
        let cluster = Cluster::start(config).expect("a valid configuration");
        Replay { kafka, place, cluster, events: Vec::new() }
    }

    fn act(&mut self, action: &PlanAction) -> Result<(), String> {
        match action {
            PlanAction::Wait(time) => {
                let until = self.cluster.now() + time;
                self.cluster.run_until(until, &mut self.events);
                Ok(())
            }
            PlanAction::Until(sign) => self.until(sign),
            PlanAction::Do(instruction) => {
                let command = self.command(*instruction);
                self.submit(command)
            }
        }
    }

    fn submit(&mut self, command: Command) -> Result<(), String> {
        let done = self.cluster.submit(&command, &mut self.events);
        done.map_err(|refusal| format!("{command:?} is refused: {refusal:?}"))
    }

    fn command(&self, instruction: Instruction) -> Command {
        match instruction {
            Instruction::Produce(number, leader) => self.produce(&format!("r{number}"), leader),
            Instruction::Consume => Command::consume_from(self.place, Offset::ZERO),
            Instruction::Cut(a, b) => Command::CutLink(node(a), node(b)),
            Instruction::Mend(a, b) => Command::HealLink(node(a), node(b)),
            Instruction::Stop(broker, ending) => Command::Stop(broker, stop(ending)),
            Instruction::Start(broker) => Command::Start(broker),
            Instruction::PreferredElection => Command::Elect(self.place, Election::Preferred),
            // A topic is named by its first partition.
            Instruction::SetMinInsyncReplicas(value) => {
                Command::SetMinInsyncReplicas(PartitionId(0), value)
            }
            Instruction::Reassign(target) => Command::Reassign(self.place, target.replicas()),
            Instruction::CancelReassignment => Command::CancelReassignment(self.place),
        }
    }

    /// A write by a producer that knows the leader.
    fn produce(&self, name: &str, leader: BrokerId) -> Command {
        Command::Produce(Produce {
            acks: self.kafka.settings().acks,
            at: Some(leader),
            ..Produce::new(name, self.place)
        })
    }

    fn until(&mut self, sign: &Sign) -> Result<(), String> {
        let end = self.cluster.now() + 2 * PLAN_TIMINGS.replica_lag_time_max;
        while self.cluster.now() < end {
            if self.shows(sign) {
                return Ok(());
            }
            self.cluster.step(&mut self.events);
        }
        Err(format!("never came to {sign:?}"))
    }

    fn shows(&self, sign: &Sign) -> bool {
        let cluster = &self.cluster;
        let log =
            |broker: &BrokerId| cluster.replica(*broker, self.place).map(|replica| &replica.log);
        match sign {
            Sign::LogEnd(broker, end) => log(broker).is_some_and(|log| log.end() == *end),
            Sign::HighWatermark(broker, offset) => {
                log(broker).is_some_and(|log| log.high_watermark() == *offset)
            }
            Sign::Epochs(broker, entries) => {
                log(broker).is_some_and(|log| log.epochs().entries() == entries)
            }
            Sign::Settled(broker) => {
                cluster.broker(*broker).is_some_and(|broker| broker.is_settled(self.place))
            }
            Sign::OutOfIsr(broker) => cluster
                .registration(self.place)
                .is_some_and(|partition| !partition.isr.contains(broker)),
            Sign::Fenced(broker) => cluster.standing(*broker) == BrokerStanding::Fenced,
            Sign::InUse(broker) => {
                cluster.broker(*broker).is_some_and(|broker| broker.is_up())
                    && cluster.standing(*broker) != BrokerStanding::Fenced
            }
            Sign::Down(broker) => {
                cluster.broker(*broker).is_some_and(|broker| !broker.has_process())
            }
        }
    }

    /// Whether the engine's leader has a lower high watermark than the explorer's only because it waits for a
    /// follower that is outside the ISR and was caught up within `replica.lag.time.max.ms`.
    fn waits_for_recent_follower(&self, world: &World) -> bool {
        let Some(leader) = self.cluster.acting_leader(self.place) else { return false };
        let (Some(broker), Some(leadership), Some(explored)) =
            (self.cluster.broker(leader.broker), leader.leadership(), world.replica(leader.broker))
        else {
            return false;
        };
        let (ours, theirs) = (leader.log.high_watermark(), explored.log.high_watermark());
        let holds_it_back = |remote: &RemoteReplica| {
            let times = broker.fetch_times.get(&(self.place, remote.id));
            let lag = times.map(|it| self.cluster.wall_clock().saturating_sub(it.last_caught_up));
            !leadership.isr.maximal().contains(remote.id)
                && remote.log_end < Some(theirs)
                && lag.is_some_and(|lag| lag <= PLAN_TIMINGS.replica_lag_time_max)
        };
        ours < theirs
            && leader.log.entries() == explored.log.entries()
            && leadership.remotes.iter().any(holds_it_back)
    }

    /// Whether the engine says what the question asks.
    pub(crate) fn says(&mut self, question: Forbidden) -> Result<bool, String> {
        if question == Forbidden::Unrecoverable {
            self.repair()?;
        }
        if matches!(question, Forbidden::WriteBlocked | Forbidden::Unrecoverable) {
            return self.is_blocked();
        }
        if question == Forbidden::Diverged && !self.has_said(question) {
            // The engine compares when a follower fetches.
            self.mend_links()?;
            self.act(&PlanAction::Wait(2 * PLAN_TIMINGS.replica_fetch_wait_max))?;
        }
        Ok(self.has_said(question))
    }

    fn has_said(&self, question: Forbidden) -> bool {
        let mut verdicts = self.cluster.verdicts().iter();
        verdicts.any(|(_, verdict)| verdict.kind() == question.name())
    }

    fn mend_links(&mut self) -> Result<(), String> {
        let cut: Vec<(Node, Node)> = self.cluster.cut_links().collect();
        for (a, b) in cut {
            if matches!((a, b), (Node::Broker(_), Node::Broker(_))) {
                self.submit(Command::HealLink(a, b))?;
            }
        }
        Ok(())
    }

    /// Mends the links to the controller, and starts what is down when every session has run out.
    fn repair(&mut self) -> Result<(), String> {
        let cut: Vec<(Node, Node)> = self.cluster.cut_links().collect();
        for (a, b) in cut {
            if a == Node::Controller || b == Node::Controller {
                self.submit(Command::HealLink(a, b))?;
            }
        }
        self.act(&PlanAction::Wait(2 * PLAN_TIMINGS.session_timeout))?;
        let brokers: Vec<BrokerId> = self.cluster.brokers().iter().map(|b| b.id).collect();
        for broker in brokers {
            if self.cluster.broker(broker).is_some_and(|broker| !broker.has_process()) {
                self.submit(Command::Start(broker))?;
                self.until(&Sign::InUse(broker))?;
            }
        }
        Ok(())
    }

    /// Mends every link between brokers, waits until nothing changes any more, and writes.
    fn is_blocked(&mut self) -> Result<bool, String> {
        self.mend_links()?;
        let calm = PLAN_TIMINGS.session_timeout * 2 + PLAN_TIMINGS.replica_lag_time_max * 2;
        self.act(&PlanAction::Wait(calm))?;
        let leader = self.cluster.registration(self.place).and_then(|partition| partition.leader);
        let Some(leader) = leader else { return Ok(true) };
        self.submit(self.produce("probe", leader))?;
        self.act(&PlanAction::Wait(calm))?;
        let probe = self.cluster.ledger().by_name("probe").ok_or("no probe")?;
        let outcome = self.cluster.ledger().batch(probe).outcome;
        Ok(!matches!(outcome, ProduceOutcome::Acked(_)))
    }
}

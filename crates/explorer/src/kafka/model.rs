//! The partition as the search sees it.

use std::rc::Rc;

use highwater_protocol::control::{
    BrokerRegistration, Brokers, ControllerRules, PartitionRegistration,
};
use highwater_protocol::controller::{Controller, MetadataImage, TopicImage};
use highwater_protocol::log::Entry;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, BrokerList, BrokerSet, LeaderEpoch, RecordId};

use crate::kafka::ledger::ClientKnowledge;
use crate::kafka::lifecycle::End;
use crate::kafka::reduction::Reductions;
use crate::kafka::settings::{Forbidden, Settings};
use crate::kafka::step::{Disturbance, Step};
use crate::kafka::world::{ControllerContact, ProcessState, Seat, World};
use crate::kafka::{codec, ranks};
use crate::search::{FaultKind, Model, ParallelModel, Property};

/// One partition under settings, with one question about it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Kafka {
    pub(super) settings: Settings,
    pub(super) question: Forbidden,
    /// The brokers' registrations after decoding, by who is fenced: they are made once and not for every state.
    registrations: Vec<Rc<Brokers>>,
    /// Likewise the controller, which then gets the partition.
    controller: Controller,
    /// And the topic, by its `min.insync.replicas`.
    pub(super) topics: Vec<Rc<[TopicImage]>>,
    /// The topic's first partition, where the explored one is the second.
    pub(super) untouched: Option<Rc<PartitionRegistration>>,
    /// What has happened already when a search begins.
    before: Vec<Step>,
    pub(super) reductions: Reductions,
}

impl Kafka {
    /// The partition under these settings.
    ///
    /// # Errors
    /// As [`Settings::check`].
    pub fn new(
        settings: Settings,
        question: Forbidden,
    ) -> Result<Kafka, crate::kafka::SettingsError> {
        settings.check()?;
        let brokers = (0..settings.replication_factor).map(BrokerId);
        let registered = |fenced: u32| {
            let registration = |id: BrokerId| BrokerRegistration {
                fenced: fenced & BrokerSet::of(id).bits() != 0,
                ..BrokerRegistration::active(id, ranks::REGISTERED)
            };
            Rc::new(brokers.clone().map(registration).collect())
        };
        let topics = |least| {
            let min_insync_replicas = Some(least);
            Rc::from([TopicImage { slots: 1, min_insync_replicas, unclean: settings.unclean }])
        };
        let registrations = (0..1 << settings.replication_factor).map(registered).collect();
        let topics = (0..=Settings::MIN_INSYNC_MAX).map(topics).collect();
        let controller = Controller::new(ControllerRules::of(settings.generation));
        Ok(Kafka {
            settings,
            question,
            registrations,
            controller,
            topics,
            untouched: None,
            before: Vec::new(),
            reductions: Reductions::default(),
        })
    }

    /// The same partition, searched from where these steps lead; `None` if one of them can't happen. A schedule that is
    /// found does not have them: it follows them.
    #[must_use]
    pub fn after(mut self, steps: Vec<Step>) -> Option<Kafka> {
        self.follow(&steps)?;
        self.before = steps;
        // The steps may include faults that the reductions assume not to happen.
        self.reductions = Reductions::default();
        Some(self)
    }

    /// Whether nothing has happened yet when a search begins.
    pub(super) fn begins_well(&self) -> bool {
        self.before.is_empty()
    }

    /// The settings.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The question.
    #[must_use]
    pub fn question(&self) -> Forbidden {
        self.question
    }

    /// The state at the start and after each step, with epochs that count on as Kafka's do; `None`
    /// if a step can't happen when its turn comes.
    #[must_use]
    pub fn follow(&self, steps: &[Step]) -> Option<Vec<World>> {
        let mut worlds = Vec::with_capacity(steps.len() + 1);
        worlds.push(self.start_world());
        for step in steps {
            let next = self.next(worlds.last()?, *step)?;
            worlds.push(next);
        }
        Some(worlds)
    }

    pub(super) fn brokers(&self) -> impl Iterator<Item = BrokerId> + use<> {
        (0..self.settings.replication_factor).map(BrokerId)
    }

    /// Broker 0 leads, everybody is in the ISR and has fetched to the end; what was there before is
    /// committed, on disk and checkpointed.
    fn start_world(&self) -> World {
        let replicas: BrokerList = self.brokers().collect();
        let rule = self.settings.generation.assign_rule();
        let seat = |broker| {
            let mut replica = Replica::new(broker);
            for record in (0..u32::from(self.settings.preloaded)).map(RecordId) {
                replica.log.append(Entry { epoch: LeaderEpoch(0), record }, rule);
            }
            replica.log.flush();
            let end = replica.log.end();
            replica.log.set_high_watermark(end);
            Rc::new(Seat {
                replica,
                process: ProcessState::Running,
                contact: ControllerContact::InTouch,
                settled: false,
                checkpoint: end,
                view: None,
            })
        };
        let mut world = World {
            controller: self.controller(
                PartitionRegistration::new(replicas.clone(), replicas),
                self.settings.min_insync_replicas,
                BrokerSet::EMPTY,
            ),
            seats: self.brokers().map(seat).collect(),
            ledger: ClientKnowledge::default(),
        };
        self.publish(&mut world);
        // Before 2.8 the first exchange of a follower may be about an epoch.
        for follower in self.brokers().chain(self.brokers()) {
            self.exchange(&mut world, follower);
        }
        let end = world.replica(BrokerId(0)).map(|replica| replica.log.high_watermark());
        world.ledger.exposed = end.unwrap_or_default();
        world
    }

    /// A controller with this partition, everybody being registered and some being fenced.
    pub(super) fn controller(
        &self,
        partition: PartitionRegistration,
        min_insync: u8,
        fenced: BrokerSet,
    ) -> Controller {
        let explored = Rc::new(partition);
        let image = MetadataImage {
            // The next process is registered with an epoch above all others.
            offset: ranks::REGISTERED.0,
            topics: Rc::clone(&self.topics[usize::from(min_insync)]),
            partitions: match &self.untouched {
                None => vec![explored],
                Some(first) => vec![Rc::clone(first), explored],
            },
            brokers: Rc::clone(&self.registrations[fenced.bits() as usize]),
            cluster_min_insync_replicas: None,
        };
        self.controller.knowing(Rc::new(image))
    }

    /// Whether in this state the question's answer is yes.
    #[must_use]
    pub fn breaks(&self, world: &World) -> bool {
        let broken = world.ledger.broken;
        match self.question {
            Forbidden::AckedRecordLost => broken.acked_lost,
            Forbidden::ConsumedRecordLost => broken.consumed_lost,
            Forbidden::HighWatermarkWentBack => broken.high_watermark_back,
            Forbidden::Diverged => world.diverges(),
            Forbidden::WriteBlocked => !self.can_write(world),
            Forbidden::Unrecoverable => !self.can_recover(world),
        }
    }

    /// All that can go wrong or be done, but for moves to other replicas.
    fn disturbances(&self, world: &World, out: &mut Vec<Step>) {
        let mut fault = |fault| out.push(Step::Fault(fault));
        for (broker, seat) in world.brokers().zip(&world.seats) {
            if !seat.runs() {
                continue;
            }
            if world.isr_has(broker) && self.could_fetch(world, broker) {
                fault(Disturbance::Lag(broker));
            }
            fault(Disturbance::CleanStop(broker));
            fault(Disturbance::Crash(broker));
            fault(Disturbance::PowerCut(broker));
            if seat.contact == ControllerContact::InTouch {
                fault(Disturbance::Isolate(broker));
            }
        }
        if world.seats.iter().any(|seat| seat.runs()) {
            fault(Disturbance::Blackout);
        }
        let values = 1..=self.settings.replication_factor;
        values
            .filter(|value| *value != world.min_insync_replicas())
            .for_each(|value| fault(Disturbance::SetMinInsyncReplicas(value)));
    }

    fn fault(&self, world: &mut World, fault: Disturbance) -> bool {
        match fault {
            Disturbance::CleanStop(broker) => self.stop_in_order(world, broker),
            Disturbance::Crash(broker) => {
                self.end_process(world, broker, End::Crash);
                true
            }
            Disturbance::PowerCut(broker) => {
                self.end_process(world, broker, End::PowerCut);
                true
            }
            Disturbance::Blackout => {
                for broker in world.brokers() {
                    if world.seat(broker).is_some_and(Seat::runs) {
                        self.end_process(world, broker, End::PowerCut);
                    }
                }
                true
            }
            Disturbance::Lag(follower) => self.shrink(world, follower),
            Disturbance::Isolate(broker) => self.isolate(world, broker),
            Disturbance::SetMinInsyncReplicas(value) => {
                self.set_min_insync(world, value);
                true
            }
            Disturbance::Reassign(target) => self.reassign(world, Some(target)),
            Disturbance::CancelReassignment => self.reassign(world, None),
        }
    }
}

impl World {
    /// Whether the acting leader and a settled follower of its epoch hold different records below
    /// both high watermarks.
    fn diverges(&self) -> bool {
        let Some(leader) = self.acting_leader() else {
            return false;
        };
        self.seats.iter().filter(|seat| seat.runs() && seat.settled).any(|seat| {
            let follower = &seat.replica;
            let follows = follower.leader_epoch == leader.leader_epoch
                && follower.following().is_some_and(|f| f.leader == Some(leader.broker));
            let end = leader.log.high_watermark().min(follower.log.high_watermark());
            let start = highwater_protocol::Offset::ZERO;
            follows && leader.log.range(start, end) != follower.log.range(start, end)
        })
    }

    fn isr_has(&self, broker: BrokerId) -> bool {
        self.partition().leader != Some(broker) && self.partition().isr.contains(&broker)
    }
}

impl Model for Kafka {
    type State = World;
    type Action = Step;

    fn initial(&self, out: &mut Vec<World>) {
        out.extend(self.follow(&self.before).and_then(|mut worlds| worlds.pop()));
    }

    fn steps(&self, world: &World, out: &mut Vec<Step>) {
        if self.is_pruned(world) {
            return;
        }
        out.push(Step::Write);
        for (broker, seat) in world.brokers().zip(&world.seats) {
            let follows = seat.replica.following().is_some_and(|f| f.leader.is_some());
            if seat.runs() && follows {
                out.push(Step::Exchange(broker));
            }
            if world.isr_has(broker) && !self.could_fetch(world, broker) {
                out.push(Step::Drop(broker));
            }
            if !world.is_fenced(broker) && !seat.hears_controller() {
                out.push(Step::Fence(broker));
            }
            if !seat.runs() {
                out.push(Step::Start(broker));
            } else if seat.contact == ControllerContact::Isolated {
                out.push(Step::Rejoin(broker));
            }
        }
        if !world.partition().has_preferred_leader() {
            out.push(Step::PreferredElection);
        }
    }

    fn faults(&self, world: &World, out: &mut Vec<Step>) {
        if self.is_pruned(world) {
            return;
        }
        self.disturbances(world, out);
        if self.has_operator() {
            out.retain(|step| !self.is_operation(*step));
        }
    }

    fn operations(&self, world: &World, out: &mut Vec<Step>) {
        if self.is_pruned(world) {
            return;
        }
        self.moves(world, out);
        self.disturbances(world, out);
        out.retain(|step| self.is_operation(*step));
    }

    fn fault_kind(&self, step: Step) -> FaultKind {
        match step {
            Step::Fault(fault) => fault.kind(),
            _ => FaultKind(0),
        }
    }

    fn next(&self, world: &World, step: Step) -> Option<World> {
        let mut next = world.clone();
        let happened = match step {
            Step::Write => self.write(&mut next),
            Step::Exchange(follower) => self.exchange(&mut next, follower),
            Step::Drop(follower) => self.shrink(&mut next, follower),
            Step::Fence(broker) => self.fence(&mut next, broker),
            Step::Start(broker) => self.start(&mut next, broker),
            Step::Rejoin(broker) => self.rejoin(&mut next, broker),
            Step::PreferredElection => self.prefer(&mut next),
            Step::Fault(fault) => self.fault(&mut next, fault),
        };
        happened.then_some(next)
    }

    fn properties(&self) -> Vec<Property<Kafka>> {
        vec![Property { name: self.question.name(), holds: |kafka, world| !kafka.breaks(world) }]
    }

    fn may_violate(&self, world: &World) -> bool {
        // These two simulate a recovery, which is too slow to do for duplicates.
        matches!(self.question, Forbidden::WriteBlocked | Forbidden::Unrecoverable)
            || self.breaks(world)
    }

    fn encode(&self, world: &World, out: &mut Vec<u8>) {
        codec::encode(self, world, out);
    }

    fn decode(&self, bytes: &[u8]) -> World {
        codec::decode(self, bytes)
    }
}

impl ParallelModel for Kafka {
    fn factory(&self) -> Box<dyn Fn() -> Kafka + Sync> {
        let Kafka { settings, question, reductions, .. } = *self;
        let (before, has_operator) = (self.before.clone(), self.has_operator());
        Box::new(move || {
            let kafka = Kafka::new(settings, question).expect("the settings were checked");
            let kafka = Kafka { before: before.clone(), reductions, ..kafka };
            if has_operator { kafka.with_operator() } else { kafka }
        })
    }
}

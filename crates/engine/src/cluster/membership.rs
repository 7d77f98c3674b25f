//! Adds and retires brokers. Kafka has no request for either: these are the steps that an operator takes.

use std::rc::Rc;

use highwater_protocol::control::RackId;
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::{BrokerId, BrokerList, ErrorCode, PartitionId};

use super::{Cluster, Handling};
use crate::broker::{Broker, Process};
use crate::command::{Command, Refusal, Stop};
use crate::event::{Event, Fact};
use crate::start::first_broker;

impl Cluster {
    pub(super) fn add_broker(&mut self, id: BrokerId, rack: Option<RackId>) {
        let config = Rc::make_mut(&mut self.config);
        let rack = rack.or(config.rack_at(&config.racks, self.brokers.len()));
        config.added.insert(id, rack);
        let index = self.brokers.partition_point(|it| it.id < id);
        config.brokers.insert(index, id);
        self.brokers.insert(index, first_broker(id, self.controller.controller.image()));
        self.effects.fact(Fact::BrokerAdded { broker: id });
        self.at_broker(id, Broker::begin_process);
    }

    /// A group that has waited for enough brokers gets `__consumer_offsets`, since its consumers keep asking for a coordinator.
    pub(super) fn create_offsets_topic(&mut self, out: &mut Vec<Event>) {
        let missing =
            self.config.group.map(|it| it.offsets).filter(|id| self.registration(*id).is_none());
        let Some((topic, replication_factor)) =
            missing.zip(self.config().broker_settings.offsets_replication_factor)
        else {
            return;
        };
        let controller = &self.control().0.controller;
        let active = controller
            .image()
            .brokers
            .iter()
            .filter(|it| !it.fenced && !it.in_controlled_shutdown)
            .count();
        if controller.partition(topic).is_none()
            && !self.is_headless()
            && self.config().offsets_topic_shortage(self.kafka, active).is_none()
        {
            self.administer(&Command::CreateTopic { topic, partitions: 1, replication_factor });
            self.settle(&mut Handling::of(None, out));
        }
    }

    pub(super) fn check_retirement(&self, id: BrokerId) -> Result<(), Refusal> {
        let broker = self.broker(id).ok_or(Refusal::NoSuchBroker(id))?;
        let is_retired = !broker.has_process()
            && !self.has_replicas(id)
            && self.check(&Command::Unregister(id)).is_err();
        // Kafka can place new replicas on it meanwhile, which need another plan.
        let is_planned =
            self.retiring.contains(id) && self.retirement_plan(id).is_ok_and(|it| it.is_empty());
        if is_retired || is_planned { Err(Refusal::HostUnchanged(id)) } else { Ok(()) }
    }

    /// The reassignments that empty a broker. Each replica goes to the active broker with the fewest, in a rack that the
    /// partition does not use if there is one.
    ///
    /// # Errors
    /// The first partition for which no broker is left.
    #[doc(hidden)]
    pub fn retirement_plan(
        &self,
        id: BrokerId,
    ) -> Result<Vec<(PartitionId, BrokerList)>, PartitionId> {
        let image = self.controller.controller.image();
        let mut targets: Vec<(PartitionId, BrokerList)> = image
            .existing()
            .map(|(partition, it)| {
                (
                    partition,
                    it.replicas.iter().copied().filter(|id| !it.removing.contains(id)).collect(),
                )
            })
            .collect();
        let rack = |id| self.config().rack_of_broker(id);
        let mut plan = Vec::new();
        for index in 0..targets.len() {
            let (partition, replicas) = &targets[index];
            let Some(position) = replicas.iter().position(|it| *it == id) else { continue };
            let is_free = |it: &BrokerId| {
                !replicas.contains(it)
                    && !self.retiring.contains(*it)
                    && matches!(self.standing(*it), BrokerStanding::Active(_))
            };
            let cost = |new: &BrokerId| {
                (
                    replicas.iter().any(|it| *it != id && rack(*it) == rack(*new)),
                    targets.iter().filter(|(_, it)| it.contains(new)).count(),
                )
            };
            targets[index].1[position] = self
                .config
                .brokers
                .iter()
                .copied()
                .filter(is_free)
                .min_by_key(cost)
                .ok_or(*partition)?;
            plan.push(targets[index].clone());
        }
        Ok(plan)
    }

    pub(super) fn retire(&mut self, broker: BrokerId) {
        match self.retirement_plan(broker) {
            // This is what `kafka-reassign-partitions.sh --generate` reports.
            Err(partition) => self.effects.fact(Fact::RequestRefused {
                partition,
                error: ErrorCode::InvalidReplicationFactor,
            }),
            Ok(plan) => {
                self.retiring = self.retiring.with(broker);
                self.effects.fact(Fact::RetirementStarted { broker });
                for (partition, replicas) in plan {
                    self.administer(&Command::Reassign(partition, replicas));
                }
            }
        }
    }

    /// A retiring broker is shut down once it has no replica, and unregistered once it is down.
    pub(super) fn continue_retirements(&mut self, out: &mut Vec<Event>) {
        for id in self.retiring.iter() {
            let Some(command) = self.next_retirement_step(id) else { continue };
            if matches!(command, Command::Unregister(_)) {
                self.retiring = self.retiring.without(id);
            }
            if self.check(&command).is_ok() {
                let handling = &mut Handling::of(None, out);
                self.effects.fact(Fact::Drained { broker: id });
                self.carry_out(&command, handling);
                self.settle(handling);
            }
        }
    }

    pub(crate) fn next_retirement_step(&self, id: BrokerId) -> Option<Command> {
        match self.broker(id).filter(|_| !self.has_replicas(id) && !self.is_headless())?.process {
            Process::Running if !self.network.frozen.contains(id) => {
                Some(Command::Stop(id, Stop::Clean))
            }
            Process::Down(_) => Some(Command::Unregister(id)),
            Process::Running | Process::Starting | Process::ShuttingDown => None,
        }
    }

    fn has_replicas(&self, id: BrokerId) -> bool {
        self.controller_states()
            .flat_map(|it| it.controller.image().existing())
            .any(|(_, it)| it.replicas.contains(&id))
    }
}

//! The controller's part of a world: what it is asked here, by the same type that a cluster in time has. Every record it
//! writes reaches the brokers in touch at once.

use highwater_protocol::BrokerId;
use highwater_protocol::control::alter_partition::AlterPartitionRequest;
use highwater_protocol::control::election::RequestedElection;
use highwater_protocol::control::session::SessionState;
use highwater_protocol::control::{BrokerChange, IncarnationId, RegisterBroker};
use highwater_protocol::controller::{
    MetadataRecord, NameLookup, NamedPartition, TopicConfigValue,
};
use highwater_protocol::isr::IsrAnswer;

use crate::kafka::guards::Guard;
use crate::kafka::model::Kafka;
use crate::kafka::world::{Seat, World};

impl Kafka {
    /// Applies what the controller wrote, and lets everybody in touch know.
    pub(super) fn apply(&self, world: &mut World, records: &[MetadataRecord]) {
        records.iter().for_each(|record| world.controller.apply(record));
        self.publish(world);
    }

    /// Carries a change of a broker into its registration and the partition.
    pub(super) fn change_broker(&self, world: &mut World, change: BrokerChange) {
        if let Some(records) = world.controller.change_broker(change) {
            self.apply(world, &records);
        }
    }

    /// Registers a new process of a broker. Says whether it was taken.
    pub(super) fn register(
        &self,
        world: &mut World,
        broker: BrokerId,
        ended_cleanly: bool,
    ) -> bool {
        let Some(stored) = world.controller.image().brokers.get(broker) else { return false };
        let process = IncarnationId(stored.incarnation.0 + 1);
        let left_behind = ended_cleanly.then_some(stored.epoch);
        // Whoever is not fenced has a session that still runs: that it ends is a step of its own.
        let session = if stored.fenced { SessionState::Expired } else { SessionState::Valid };
        let request = RegisterBroker::of_process(broker, process, left_behind);
        let result = world.controller.register_broker(&request, session);
        if !result.records.is_empty() {
            self.apply(world, &result.records);
        }
        result.response.is_ok()
    }

    /// Moves the leadership to the preferred replica, if it may lead. Says whether it did.
    pub(super) fn prefer(&self, world: &mut World) -> bool {
        if world.partition().leader.is_none() {
            return false;
        }
        let place = NameLookup::Partition(world.place());
        let asked = NamedPartition { topic: "", number: 0, place };
        let result = world.controller.elect_leaders(asked, RequestedElection::Preferred);
        let is_elected = !result.records.is_empty();
        if is_elected {
            self.apply(world, &result.records);
        }
        is_elected
    }

    pub(super) fn set_min_insync(&self, world: &mut World, value: u8) {
        let value = TopicConfigValue::MinInsyncReplicas(value);
        let result = world.controller.alter_topic_config(world.place(), value);
        self.apply(world, &result.records);
    }

    /// Sends the ISR change that a leader has pending and takes the answer, if the controller can
    /// be reached.
    pub(super) fn alter_isr(&self, world: &mut World, leader: BrokerId) {
        if !world.seat(leader).is_some_and(Seat::hears_controller) {
            return;
        }
        let Some(request) = self.isr_request(world, leader) else { return };
        let asked_at = request.partition_epoch;
        let epoch = world.epoch(leader);
        let result = world.controller.alter_partition(world.place(), &request, epoch);
        result.records.iter().for_each(|record| world.controller.apply(record));
        if let Some(seat) = world.seat_mut(leader) {
            seat.replica.accept_isr_answer(&IsrAnswer { asked_at, result: result.response });
            self.look_at_leader(world, leader);
        }
        self.publish(world);
    }

    fn isr_request(&self, world: &World, leader: BrokerId) -> Option<AlterPartitionRequest> {
        let own = Some(world.epoch(leader));
        let mut request = world.seat(leader)?.replica.isr_request(own, self.settings.generation)?;
        if !self.settings.has(Guard::BrokerEpoch) {
            request.new_isr.iter_mut().for_each(|member| member.epoch = None);
        }
        Some(request)
    }
}

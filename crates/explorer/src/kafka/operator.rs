//! What an operator does on purpose: above all, the partition is moved to other replicas.
//!
//! Without an operator the replicas never change, and no state says what they are. A broker that is stopped or a setting
//! that is changed counts as a fault then: something must have happened. With an operator both are operations.
//!
//! The controller takes the replica count of a topic's first partition for all partitions of the topic. So the
//! explored partition is the second one of its topic where there is an operator, and the first one stays as it was.

use std::fmt;
use std::rc::Rc;

use highwater_protocol::control::PartitionRegistration;
use highwater_protocol::controller::{NameLookup, NamedPartition};
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, BrokerList, Offset};

use crate::kafka::assumptions::Assumption;
use crate::kafka::model::Kafka;
use crate::kafka::settings::{Forbidden, Settings, SettingsError};
use crate::kafka::step::{Disturbance, Step};
use crate::kafka::world::{Seat, World};
use crate::search::Budget;

/// The replicas that a partition is to move to. They are named ascending, so the lowest one is preferred.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MoveTarget(u8);

impl MoveTarget {
    /// The replicas with these ids; `None` if there are none or one is above 7.
    #[must_use]
    pub fn of(replicas: &[BrokerId]) -> Option<MoveTarget> {
        let bit = |id: &BrokerId| 1_u8.checked_shl(id.0.into());
        let bits = replicas.iter().try_fold(0, |bits, id| Some(bits | bit(id)?))?;
        (bits != 0).then_some(MoveTarget(bits))
    }

    /// The replicas, ascending.
    #[must_use]
    pub fn replicas(self) -> BrokerList {
        (0..8).filter(|id| self.0 & (1 << id) != 0).map(BrokerId).collect()
    }
}

impl fmt::Display for MoveTarget {
    /// `0,2`
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (place, replica) in self.replicas().iter().enumerate() {
            let comma = if place == 0 { "" } else { "," };
            write!(f, "{comma}{}", replica.0)?;
        }
        Ok(())
    }
}

impl Kafka {
    /// The partition under these settings, with an operator if the budget has operations.
    ///
    /// # Errors
    /// As [`Settings::check`].
    pub fn within(
        settings: Settings,
        question: Forbidden,
        budget: &Budget,
    ) -> Result<Kafka, SettingsError> {
        let kafka = Kafka::new(settings, question)?;
        Ok(if budget.operations.total == 0 { kafka } else { kafka.with_operator() })
    }

    /// The same partition with an operator.
    #[must_use]
    pub fn with_operator(mut self) -> Kafka {
        // It has no leader, so nothing that happens to a broker changes it. It is only counted.
        let first = PartitionRegistration::new(self.brokers().collect(), BrokerList::new());
        self.untouched = Some(Rc::new(first));
        for topic in &mut self.topics {
            Rc::make_mut(topic).iter_mut().for_each(|topic| topic.slots = 2);
        }
        self
    }

    /// Whether there is an operator.
    #[must_use]
    pub fn has_operator(&self) -> bool {
        self.untouched.is_some()
    }

    /// What is taken for granted.
    #[must_use]
    pub fn assumptions(&self) -> &'static [Assumption] {
        if self.has_operator() { &Assumption::WITH_OPERATOR } else { &Assumption::USUAL }
    }

    /// Whether a step counts as an operation and not as a fault.
    #[must_use]
    pub fn is_operation(&self, step: Step) -> bool {
        self.has_operator() && matches!(step, Step::Fault(fault) if fault.is_on_purpose())
    }

    /// What an operator can do beside stopping brokers and changing settings.
    pub(super) fn moves(&self, world: &World, out: &mut Vec<Step>) {
        let everybody = (1_u8 << self.settings.replication_factor) - 1;
        let targets = (1..=everybody).map(MoveTarget).map(Disturbance::Reassign);
        out.extend(targets.map(Step::Fault));
        if world.partition().is_reassigning() {
            out.push(Step::Fault(Disturbance::CancelReassignment));
        }
    }

    /// Asks for other replicas, or with `None` for the end of a move where it stands. Says whether anything changed.
    pub(super) fn reassign(&self, world: &mut World, target: Option<MoveTarget>) -> bool {
        let place = NameLookup::Partition(world.place());
        let asked = NamedPartition { topic: "", number: 0, place };
        let target = target.map(MoveTarget::replicas);
        let result = world.controller.alter_partition_reassignments(asked, target.as_deref());
        let is_changed = !result.records.is_empty();
        if is_changed {
            self.apply(world, &result.records);
        }
        is_changed
    }

    /// Deletes the copy of a broker that is no replica any more.
    pub(super) fn drop_copy(&self, world: &mut World, broker: BrokerId) {
        let Some(seat) = world.seat(broker) else { return };
        let nothing = Replica::new(broker);
        if seat.replica == nothing && seat.view.is_none() {
            return;
        }
        if let Some(seat) = world.seat_mut(broker) {
            let Seat { process, contact, .. } = *seat;
            *seat = Seat {
                replica: nothing,
                process,
                contact,
                settled: false,
                checkpoint: Offset::ZERO,
                view: None,
            };
        }
        self.fail_writes(world, broker);
    }
}

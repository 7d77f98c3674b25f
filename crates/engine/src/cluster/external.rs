//! What a client that is simulated outside the cluster can do with it, and how the cluster's own clients leave.

use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, PartitionId};

use super::{Cluster, Handling};
use crate::command::{Command, Node, ProducerCommand, Stop};
use crate::effects::Effect;
use crate::event::{Event, EventId, Fact};
use crate::ids::BatchId;
use crate::network::{InFlight, Message};

impl Cluster {
    /// Adds an event that none of its nodes has caused.
    pub(crate) fn announce(
        &mut self,
        fact: Fact,
        cause: Option<EventId>,
        out: &mut Vec<Event>,
    ) -> EventId {
        let id = EventId(self.event_count());
        self.effects.fact(fact);
        self.settle(&mut Handling::of(cause, out));
        id
    }

    /// The elected leader, if it responds to requests.
    pub(crate) fn serving_leader(&self, partition: PartitionId) -> Option<&Replica> {
        self.acting_leader(partition).filter(|it| !self.is_stalled(it.broker, partition))
    }

    /// A produce request reaches a broker. The ledger gets the response.
    pub(crate) fn write_external(
        &mut self,
        to: BrokerId,
        (batch, attempt): (BatchId, u32),
        cause: Option<EventId>,
        out: &mut Vec<Event>,
    ) {
        let message = Message::Produce { batch, attempt };
        let request = InFlight {
            from: Node::Producer,
            to: Node::Broker(to),
            sent: self.now,
            due: self.now,
            cause,
            message,
        };
        self.hand_over(request, &mut Handling::of(cause, out));
    }

    /// The producer and the group's consumers drop their connections, without waiting for a response or committing.
    pub(crate) fn disconnect_clients(&mut self, cause: EventId, out: &mut Vec<Event>) {
        let members = self
            .members()
            .iter()
            .filter(|it| it.has_process())
            .map(|it| Command::StopMember(it.id.consumer, Stop::Crash));
        let handling = &mut Handling::of(Some(cause), out);
        for command in Vec::from_iter(members.chain([Command::Producer(ProducerCommand::Crash)])) {
            self.carry_out(&command, handling);
        }
        // To the cluster it looks like a crash, but the applications keep running.
        self.effects.0.retain(|it| {
            !matches!(it, Effect::Fact(Fact::ProducerCrashed | Fact::MemberStopped { .. }))
        });
        self.settle(handling);
    }
}

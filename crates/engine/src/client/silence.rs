//! What a producer does about a broker from which nothing comes: it waits, and then gives the connection up.
//!
//! Whose link is silent is the network's business.

use highwater_protocol::client::{self, TimedOut};
use highwater_protocol::{BrokerId, ErrorCode, sender};

use super::producer::{LeftOpen, Producer};
use crate::ids::BatchId;
use crate::turn::Turn;

impl Producer {
    /// A request has waited for `request.timeout.ms`.
    pub(super) fn timed_out(&mut self, (batch, attempt): (BatchId, u32), turn: &mut Turn<'_>) {
        let waiting = self.pending.get(&batch).filter(|pending| pending.attempt == attempt);
        let Some(to) = waiting.and_then(|pending| pending.to) else { return };
        let Some(queue) = self.accumulator.queue_of(batch) else { return };
        let queue = &self.accumulator.queues[queue];
        let instance = queue.instance;
        // Traffic's requests follow each other so closely that the first timeout stands for the second.
        let depth = match queue.sent(batch) {
            Some(sent) if !instance.is_traffic => sent.request.depth,
            _ => queue.in_flight.len(),
        };
        let responds = turn.reaches(to) && !sender::stall_closes_connection(depth);
        let TimedOut::WithConnection(error) = client::timed_out(responds, turn.kafka()) else {
            // The answer of a broker that works: it says nothing of who leads, and nothing is asked.
            return self.attempt_failed(
                batch,
                ErrorCode::RequestTimedOut,
                LeftOpen::Possible,
                turn,
            );
        };
        // The one that has waited too long is the reason for the others.
        self.unanswered((batch, attempt), error, turn);
        let others = self.pending.iter().filter(|(_, pending)| pending.to == Some(to));
        // A link that is down takes the connections of all instances with it.
        let others = others.filter(|(other, _)| {
            !turn.reaches(to)
                || self.accumulator.on_connection(instance, to).any(|sent| sent.batch == **other)
        });
        let others: Vec<_> = others.map(|(batch, pending)| (*batch, pending.attempt)).collect();
        for other in others {
            self.unanswered(other, error, turn);
        }
    }

    /// Whether there is a connection to a broker that only seems to work.
    pub(super) fn writes_into_the_void(&self, to: BrokerId, turn: &Turn<'_>) -> bool {
        self.metadata.is_connected(to) && turn.network.is_silent(turn.node, to)
    }
}

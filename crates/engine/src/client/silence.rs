//! What a producer does about a broker from which nothing comes: it waits, and then gives the connection up.
//!
//! Whose link is silent is the network's business.

use highwater_protocol::client::{self, TimedOut};
use highwater_protocol::{BrokerId, ErrorCode};

use super::producer::{LeftOpen, Producer};
use crate::command::Node;
use crate::ids::BatchId;
use crate::turn::Turn;

impl Producer {
    /// A request has waited for `request.timeout.ms`.
    pub(super) fn timed_out(&mut self, (batch, attempt): (BatchId, u32), turn: &mut Turn<'_>) {
        let waiting = self.pending.get(&batch).filter(|pending| pending.attempt == attempt);
        let Some(to) = waiting.and_then(|pending| pending.to) else { return };
        let TimedOut::WithConnection(error) =
            client::timed_out(turn.reaches(to) && !self.is_stalled(batch), turn.generation())
        else {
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
        let others: Vec<_> = others.map(|(batch, pending)| (*batch, pending.attempt)).collect();
        for other in others {
            self.unanswered(other, error, turn);
        }
    }

    /// Whether there is a connection to a broker that only seems to work.
    pub(super) fn writes_into_the_void(&self, to: BrokerId, turn: &Turn<'_>) -> bool {
        self.metadata.is_connected(to) && turn.network.is_cut(turn.node, Node::Broker(to))
    }
}

//! Commands for the producer's process, settings and transactions.

use std::fmt;
use std::rc::Rc;

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::sender::MAX_IN_FLIGHT;

use crate::transactions::TransactionEnd;

/// A command for the producer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ProducerCommand {
    /// Set `max.in.flight.requests.per.connection`.
    SetMaxInFlight(u8),
    /// Kill its process. Its transactions stay open.
    Crash,
    /// Start it again with the same transactional ids, which aborts them.
    Start,
    /// Begin a transaction with the `transactional.id` of an earlier one.
    Begin {
        /// The new transaction.
        name: Rc<str>,
        /// The earlier one.
        after: Rc<str>,
    },
    /// End a transaction with a retry, while the first request stays in the network.
    EndDelayed(Rc<str>, TransactionEnd),
    /// Let that request arrive.
    Deliver(Rc<str>),
    /// Use a library's defaults for later writes, and for traffic that starts later.
    #[doc(hidden)]
    SetClient(ClientLibrary),
}

/// Why the producer can't do something.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ProducerRefusal {
    /// It has crashed.
    NotRunning,
    /// It has not.
    AlreadyRunning,
    /// `max.in.flight.requests.per.connection` is out of range.
    BadMaxInFlight,
    /// This transaction has timed out.
    Fenced(Rc<str>),
    /// A delayed request has ended this transaction the other way.
    InvalidState(Rc<str>),
    /// This transaction has to end first.
    StillOpen(Rc<str>),
    /// No request of this transaction is in the network.
    NoDelayedRequest(Rc<str>),
}

impl fmt::Display for ProducerRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotRunning => f.write_str("the producer is not running"),
            Self::AlreadyRunning => f.write_str("the producer is already running"),
            Self::BadMaxInFlight => write!(f, "1 to {MAX_IN_FLIGHT} requests can be in flight"),
            Self::Fenced(name) => {
                write!(f, "transaction {name} timed out, and its producer is fenced")
            }
            Self::InvalidState(name) => write!(f, "a delayed request has ended transaction {name}"),
            Self::StillOpen(name) => write!(f, "transaction {name} is still open"),
            Self::NoDelayedRequest(name) => write!(f, "transaction {name} has no delayed request"),
        }
    }
}

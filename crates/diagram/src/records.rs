//! What decides the fate of a record besides its offset.

use std::rc::Rc;

use highwater_protocol::lag::Millis;

/// What a record has to do with a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TransactionState {
    Open,
    Committed,
    Aborted,
    /// The record is the marker that ends a transaction.
    Marker,
}

/// The properties of a record in a leader's log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RecordProperties {
    pub(crate) name: Rc<str>,
    pub(crate) key: Option<Rc<str>>,
    pub(crate) age: Millis,
}

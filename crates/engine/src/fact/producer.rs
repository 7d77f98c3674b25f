//! The producer's process and settings, and its requests to the transaction coordinator.

macro_rules! producer {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// The limit on requests in flight was changed.
    MaxInFlightSet { value: u8 } => {
        name: "max-in-flight-set",
        setting: "max.in.flight.requests.per.connection",
        category: Category::Configuration,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// The producer's process was killed.
    ProducerCrashed => {
        name: "producer-crashed",
        category: Category::Fault,
        weight: Landmark,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// It was started again.
    ProducerStarted => {
        name: "producer-started",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// The producer of an earlier transaction began another.
    TransactionBegun { transaction: Rc<str>, after: Rc<str> } => {
        name: "transaction-begun",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// A delayed `EndTxn` request ended a later transaction.
    DelayedEndApplied { transaction: Rc<str>, end: crate::transactions::TransactionEnd, ended: Rc<str> } => {
        name: "delayed-end-applied",
        category: Category::Fault,
        weight: Landmark,
        rule: Rule::ExactlyOnce,
        because: past.asked(),
    }
    /// A delayed `EndTxn` request had no effect.
    DelayedEndIgnored { transaction: Rc<str>, end: crate::transactions::TransactionEnd } => {
        name: "delayed-end-ignored",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::ExactlyOnce,
        because: past.asked(),
    }

    } } };
}

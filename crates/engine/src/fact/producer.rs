//! The producer's process and settings, its requests to the transaction coordinator, and what slows it down or blocks it.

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

/// A member of the ISR holds the producers below the offered rate. Both rates are in bytes per second.
#[doc(hidden)]
ProducersSlowed { partition: PartitionId, broker: BrokerId, rate: u64, offered: u64 } => {
    name: "producers-slowed",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// The buffers of slowed producers are empty again.
#[doc(hidden)]
ProducersCaughtUp { partition: PartitionId } => {
    name: "producers-caught-up",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// Writes that no broker acknowledges have filled `buffer.memory`, which has so many bytes in all producers.
#[doc(hidden)]
BufferFull { memory: u64 } => {
    name: "buffer-full",
    setting: "buffer.memory",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// The producer has no metadata, and reaches no broker.
#[doc(hidden)]
SendAwaitsMetadata => {
    name: "send-awaits-metadata",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// A call has been blocked for this time, and its write has failed.
#[doc(hidden)]
SendTimedOut { time: Millis } => {
    name: "send-timed-out",
    setting: "max.block.ms",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// Calls no longer block.
#[doc(hidden)]
SendResumed => {
    name: "send-resumed",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// The network or the disk of a leader holds the producers below the offered rate. Both rates are in bytes per second.
#[doc(hidden)]
LeaderSaturated { partition: PartitionId, broker: BrokerId, rate: u64, offered: u64 } => {
    name: "leader-saturated",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// The producers' batches are too few or too small for the offered rate. Both rates are in bytes per second.
#[doc(hidden)]
ProducersLimited { partition: PartitionId, rate: u64, offered: u64 } => {
    name: "producers-limited",
    setting: "batch.size",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// The application waits for each ack, and has fallen behind its rate.
#[doc(hidden)]
SendAwaitsAck => {
    name: "send-awaits-ack",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
/// The application has had no ack for a batch for this time, and has sent its records again.
#[doc(hidden)]
SentByApplication { batch: BatchId, time: Millis } => {
    name: "sent-by-application",
    category: Category::Protocol,
    weight: Meaningful,
    rule: Rule::Nobodys,
    because: past.caused(),
}
    } } };
}

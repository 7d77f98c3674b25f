//! Events of runs with sizes, and of brokers that are added or retired.

macro_rules! capacity {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;
    /// Time passed in which only bytes moved.
    #[doc(hidden)]
    TimeSkipped { time as "ms": Millis } => {
        name: "time-skipped",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// A log directory has reached its size.
    #[doc(hidden)]
    DiskFilled { broker: BrokerId, dir: u8, size as "bytes": u64 } => {
        name: "disk-filled",
        category: Category::Fault,
        weight: Landmark,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// A broker reads the segments that it may not have flushed.
    #[doc(hidden)]
    LogRecoveryStarted { broker: BrokerId, bytes: u64, time as "ms": Millis } => {
        name: "log-recovery-started",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Load,
        because: past.caused(),
    }
    /// A follower discarded its log, because the leader has deleted the bytes that it needs next.
    #[doc(hidden)]
    Overtaken { partition: PartitionId, broker: BrokerId } => {
        name: "overtaken",
        category: Category::Cleanup,
        weight: Meaningful,
        rule: Rule::Retention,
        because: past.caused(),
    }
    /// A broker was added to the cluster.
    #[doc(hidden)]
    BrokerAdded { broker: BrokerId } => {
        name: "broker-added",
        category: Category::Operation,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// An operator began to move a broker's replicas away.
    #[doc(hidden)]
    RetirementStarted { broker: BrokerId } => {
        name: "retirement-started",
        category: Category::Operation,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// The operator found that a retiring broker has no replica, and takes the next step.
    #[doc(hidden)]
    Drained { broker: BrokerId } => {
        name: "drained",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::Nobodys,
        because: past.found(past.last(|it| *it == Fact::RetirementStarted { broker: *broker })),
    }
    } } };
}

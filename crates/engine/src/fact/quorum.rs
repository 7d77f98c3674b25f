//! What became of the controllers, their votes and their disks, where there are several.

macro_rules! quorum {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// A controller's process ended.
    ControllerStopped { controller: BrokerId, how: Stop } => {
        name: "controller-stopped",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// A controller's process started.
    ControllerStarted { controller: BrokerId } => {
        name: "controller-started",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// No controller is active any more: metadata stay as they are.
    ControllerLost { controller: BrokerId } => {
        name: "controller-lost",
        category: Category::Election,
        weight: Landmark,
        rule: Rule::Quorum,
        because: past.caused(),
    }
    /// A controller was elected and a majority has its first record: it is the active one.
    ControllerElected { controller: BrokerId, epoch: LeaderEpoch } => {
        name: "controller-elected",
        category: Category::Election,
        weight: Landmark,
        rule: Rule::Quorum,
        because: past.caused(),
    }


    /// A majority of these controllers has it that they vote from now on.
    VotersChanged { voters: BrokerList } => {
        name: "voters-changed",
        category: Category::Membership,
        weight: Landmark,
        rule: Rule::Voters,
        because: past.caused(),
    }
    /// The active controller refused to let a controller vote, or to do without its vote.
    VotersRefused { controller: BrokerId, error: ErrorCode } => {
        name: "voters-refused",
        category: Category::Operation,
        weight: Meaningful,
        rule: Rule::Voters,
        because: past.caused(),
    }
    /// A controller got another disk, with nothing on it.
    ControllerEmptied { controller: BrokerId } => {
        name: "controller-emptied",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }

/// A controller exits, because another one names a leader that contradicts its own state.
#[doc(hidden)]
ControllerExited { controller: BrokerId } => {
    name: "controller-exited",
    category: Category::Fault,
    weight: Landmark,
    rule: Rule::Quorum,
    because: past.found(past.last(|fact| matches!(fact, Fact::ControllerEmptied { controller: emptied } if emptied == controller))),
}
/// These voters lack committed metadata, and enough of them run to elect one of themselves.
#[doc(hidden)]
StaleMajority { voters: BrokerList } => {
    name: "stale-majority",
    category: Category::Fault,
    weight: Landmark,
    rule: Rule::Quorum,
    because: past.found(past.last(|fact| matches!(fact, Fact::ControllerEmptied { .. }))),
}
/// A majority has accepted a controller that lacks committed metadata as its leader.
#[doc(hidden)]
StaleControllerElected { controller: BrokerId } => {
    name: "stale-controller-elected",
    category: Category::Election,
    weight: Landmark,
    rule: Rule::Quorum,
    because: past.found(past.last(|fact| matches!(fact, Fact::StaleMajority { .. } | Fact::ControllerEmptied { .. }))),
}
/// A broker exits rather than truncate its metadata log below the high watermark.
#[doc(hidden)]
MetadataTruncationRefused { broker: BrokerId } => {
    name: "metadata-truncation-refused",
    category: Category::Fault,
    weight: Landmark,
    rule: Rule::Quorum,
    because: past.found(past.last(|fact| matches!(fact, Fact::ControllerEmptied { .. }))),
}
    } } };
}

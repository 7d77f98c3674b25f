//! What became of the controllers, where there are several.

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

    } } };
}

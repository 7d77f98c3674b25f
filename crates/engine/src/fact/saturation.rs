//! Events of a broker that is offered more than it can take.

macro_rules! saturation {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;
    /// The network or the disk of a leader holds the producers below the offered rate. Both rates are in bytes per second.
    #[doc(hidden)]
    LeaderSaturated { partition: PartitionId, broker: BrokerId, rate: u64, offered: u64 } => {
        name: "leader-saturated",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    } } };
}

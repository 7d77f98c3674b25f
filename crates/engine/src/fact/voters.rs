//! What became of the controllers' votes.

macro_rules! voters {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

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

    } } };
}

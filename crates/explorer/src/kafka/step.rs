//! What can happen to the partition, and what of it counts as a fault.

use std::fmt;

use highwater_protocol::BrokerId;

use crate::kafka::operator::MoveTarget;
use crate::search::FaultKind;

/// Something that happens, whole: what a broker does at once upon a message is one step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Step {
    /// The producer writes the next record to the leader that the controller names.
    Write,
    /// A follower asks its leader and takes the answer: where its last epoch ends, or records.
    Exchange(BrokerId),
    /// The leader takes a replica out of the ISR that can't fetch from it.
    Drop(BrokerId),
    /// The controller fences a broker that it hasn't heard of for too long.
    Fence(BrokerId),
    /// A broker's process starts, registers and is unfenced.
    Start(BrokerId),
    /// A broker hears from the controller again.
    Rejoin(BrokerId),
    /// The controller gives the leadership back to the preferred replica.
    PreferredElection,
    /// A fault.
    Fault(Disturbance),
}

impl Step {
    /// The word for what happens, for machines.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Step::Write => "write",
            Step::Exchange(_) => "exchange",
            Step::Drop(_) => "drop",
            Step::Fence(_) => "fence",
            Step::Start(_) => "start",
            Step::Rejoin(_) => "rejoin",
            Step::PreferredElection => "preferred-election",
            Step::Fault(fault) => fault.name(),
        }
    }

    /// The number that belongs to the word: the broker, or the value of a setting. (The replicas of a reassignment are
    /// several.)
    #[must_use]
    pub fn number(self) -> Option<u8> {
        match self {
            Step::Write
            | Step::PreferredElection
            | Step::Fault(
                Disturbance::Blackout | Disturbance::Reassign(_) | Disturbance::CancelReassignment,
            ) => None,
            Step::Exchange(broker)
            | Step::Drop(broker)
            | Step::Fence(broker)
            | Step::Start(broker)
            | Step::Rejoin(broker)
            | Step::Fault(
                Disturbance::CleanStop(broker)
                | Disturbance::Crash(broker)
                | Disturbance::PowerCut(broker)
                | Disturbance::Lag(broker)
                | Disturbance::Isolate(broker),
            ) => Some(broker.0),
            Step::Fault(Disturbance::SetMinInsyncReplicas(value)) => Some(value),
        }
    }
}

impl Step {
    /// Reads what a step's [`Display`](fmt::Display) writes; `None` if it is none. (What an operator does is not read.)
    #[must_use]
    pub fn parse(text: &str) -> Option<Step> {
        let (word, number) = match text.split_once(' ') {
            Some((word, number)) => (word, Some(crate::session::number::<u8>(number)?)),
            None => (text, None),
        };
        let id = BrokerId(number.unwrap_or_default());
        let all = [
            Step::Write,
            Step::Exchange(id),
            Step::Drop(id),
            Step::Fence(id),
            Step::Start(id),
            Step::Rejoin(id),
            Step::PreferredElection,
            Step::Fault(Disturbance::CleanStop(id)),
            Step::Fault(Disturbance::Crash(id)),
            Step::Fault(Disturbance::PowerCut(id)),
            Step::Fault(Disturbance::Lag(id)),
            Step::Fault(Disturbance::Isolate(id)),
            Step::Fault(Disturbance::Blackout),
        ];
        let word = Disturbance::canonical_name(word);
        all.into_iter().find(|step| {
            Disturbance::canonical_name(step.name()) == word && step.number() == number
        })
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())?;
        if let Step::Fault(Disturbance::Reassign(target)) = self {
            return write!(f, " {target}");
        }
        self.number().map_or(Ok(()), |number| write!(f, " {number}"))
    }
}

/// Something that goes wrong, or that an operator does.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Disturbance {
    /// A broker is stopped in order.
    CleanStop(BrokerId),
    /// A broker's process is killed; the page cache survives.
    Crash(BrokerId),
    /// A broker's machine loses power, and with it what was not flushed.
    PowerCut(BrokerId),
    /// Every broker that runs loses power at once.
    Blackout,
    /// A running follower hasn't kept up for so long that the leader takes it out of the ISR.
    Lag(BrokerId),
    /// A broker and the controller don't hear each other any more; other links work.
    Isolate(BrokerId),
    /// An operator sets the topic's `min.insync.replicas`.
    SetMinInsyncReplicas(u8),
    /// An operator moves the partition to other replicas.
    Reassign(MoveTarget),
    /// An operator ends such a move where it stands.
    CancelReassignment,
}

impl Disturbance {
    /// The word for it, for machines.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Disturbance::CleanStop(_) => "clean-stop",
            Disturbance::Crash(_) => "crash",
            Disturbance::PowerCut(_) => "power-cut",
            Disturbance::Blackout => "blackout",
            Disturbance::Lag(_) => "lag",
            Disturbance::Isolate(_) => "isolate",
            Disturbance::SetMinInsyncReplicas(_) => "set-min-insync-replicas",
            Disturbance::Reassign(_) => "reassign",
            Disturbance::CancelReassignment => "cancel-reassignment",
        }
    }

    /// Whether an operator does it, if there is one.
    pub(super) fn is_on_purpose(self) -> bool {
        Disturbance::OPERATION_KINDS.iter().any(|(kind, _)| *kind == self.kind())
    }

    /// Other spellings of fault kinds, each with the kind's name. JSON output uses them for events and steps.
    pub const ALIASES: [(&'static str, &'static str); 4] = [
        ("clean-restart", "clean-stop"),
        ("isolate", "isolation"),
        ("reassign", "reassignment"),
        ("set-min-insync-replicas", "reconfiguration"),
    ];

    /// Resolves one of the [`ALIASES`](Self::ALIASES); any other text is returned unchanged.
    #[must_use]
    pub fn canonical_name(name: &str) -> &str {
        let found = Disturbance::ALIASES.iter().find(|(alias, _)| *alias == name);
        found.map_or(name, |(_, canonical)| canonical)
    }

    /// The kind with this name or alias.
    #[must_use]
    pub fn kind_by_name(name: &str) -> Option<FaultKind> {
        let name = Disturbance::canonical_name(name);
        let mut kinds = Disturbance::KINDS.iter().chain(&Disturbance::OPERATION_KINDS);
        let found = kinds.find(|(_, known)| *known == name);
        found.map(|(kind, _)| *kind)
    }

    /// Its kind, for budgets.
    #[must_use]
    pub fn kind(self) -> FaultKind {
        FaultKind(match self {
            Disturbance::CleanStop(_) => Disturbance::CLEAN_STOP.0,
            Disturbance::Crash(_) => Disturbance::CRASH.0,
            Disturbance::PowerCut(_) => Disturbance::POWER_CUT.0,
            Disturbance::Blackout => Disturbance::BLACKOUT.0,
            Disturbance::Lag(_) => Disturbance::LAG.0,
            Disturbance::Isolate(_) => Disturbance::ISOLATION.0,
            Disturbance::SetMinInsyncReplicas(_) => Disturbance::RECONFIGURATION.0,
            Disturbance::Reassign(_) | Disturbance::CancelReassignment => {
                Disturbance::REASSIGNMENT.0
            }
        })
    }

    /// Stops in order.
    pub const CLEAN_STOP: FaultKind = FaultKind(0);
    /// Crashes.
    pub const CRASH: FaultKind = FaultKind(1);
    /// Power cuts of single brokers.
    pub const POWER_CUT: FaultKind = FaultKind(2);
    /// Followers that don't keep up.
    pub const LAG: FaultKind = FaultKind(3);
    /// Brokers that don't hear from the controller.
    pub const ISOLATION: FaultKind = FaultKind(4);
    /// Power cuts of all brokers at once.
    pub const BLACKOUT: FaultKind = FaultKind(5);
    /// Changes of `min.insync.replicas`.
    pub const RECONFIGURATION: FaultKind = FaultKind(6);

    /// Moves of the partition to other replicas, and their ends.
    pub const REASSIGNMENT: FaultKind = FaultKind(7);

    /// Every kind of fault with its name on the command line.
    pub const KINDS: [(FaultKind, &'static str); 7] = [
        (Disturbance::CLEAN_STOP, "clean-stop"),
        (Disturbance::CRASH, "crash"),
        (Disturbance::POWER_CUT, "power-cut"),
        (Disturbance::LAG, "lag"),
        (Disturbance::ISOLATION, "isolation"),
        (Disturbance::BLACKOUT, "blackout"),
        (Disturbance::RECONFIGURATION, "reconfiguration"),
    ];

    /// What is no fault but an operation where there is an operator.
    pub const OPERATION_KINDS: [(FaultKind, &'static str); 3] = [
        (Disturbance::REASSIGNMENT, "reassignment"),
        (Disturbance::CLEAN_STOP, "clean-stop"),
        (Disturbance::RECONFIGURATION, "reconfiguration"),
    ];
}

//! Ranks the findings about topics, logs and other files on one scale, so that the worst comes first everywhere.

use serde::{Deserialize, Serialize};

use crate::cluster::{CheckStatus, Effect, Risk};
use crate::files::Subject;

/// How bad a finding is, from least to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Harm {
    /// Nothing was found.
    #[default]
    None,
    /// Something happens that a healthy cluster has too, such as an election or a lag.
    Routine,
    /// A log has an error that Highwater does not know.
    UnknownError,
    /// Something is not healthy, but clients still work.
    Degraded,
    /// The input lacks what the answer depends on.
    NotKnown,
    /// Two faults together can lose acknowledged records.
    LossAfterTwoFaults,
    /// One event stops writes, reads or elections.
    OutageAfterFault,
    /// One event loses acknowledged records.
    LossAfterFault,
    /// A node, a partition or a feature does not work.
    Outage,
    /// Records or metadata have probably been lost.
    Loss,
}

impl Harm {
    /// `has_happened` says that the effect is certain without any further event.
    pub(crate) fn of_effect(effect: Effect, has_happened: bool) -> Harm {
        match (effect.risk(), has_happened) {
            (Risk::Safe, _) => Harm::Degraded,
            (Risk::Unknown, _) => Harm::NotKnown,
            (Risk::StopsWrites, false) => Harm::OutageAfterFault,
            (Risk::LosesData, false) => Harm::LossAfterFault,
            (Risk::StopsWrites, true) => Harm::Outage,
            (Risk::LosesData, true) => Harm::Loss,
        }
    }

    /// The least harm of a check with this status.
    pub(crate) fn of_status(status: CheckStatus) -> Harm {
        match status {
            CheckStatus::Passed | CheckStatus::NotChecked => Harm::None,
            CheckStatus::Warning => Harm::Degraded,
            CheckStatus::NotKnown => Harm::NotKnown,
            CheckStatus::Failed => Harm::OutageAfterFault,
        }
    }

    /// A later snapshot shows that a logged fault is over, but not that nothing was lost.
    pub(crate) fn of_message(subject: Subject, is_outdated: bool) -> Harm {
        use Subject as S;
        match subject {
            _ if subject >= S::ConsumerSawTruncation => Harm::Loss,
            S::OutOfRange | S::Truncated => Harm::Degraded,
            S::ControlledShutdown if !is_outdated => Harm::Degraded,
            _ if is_outdated || subject <= S::LeaderChanged => Harm::Routine,
            _ if (S::FatalError..=S::OutOfMemory).contains(&subject) => Harm::Outage,
            _ => Harm::Degraded,
        }
    }
}

//! Where a run did not do what a line of its script says, and went on.

use highwater_engine::{Command, Refusal};

use crate::condition::Condition;
use crate::roles::Role;

/// A line that went differently.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Deviation {
    /// The line.
    pub line: u32,
    /// The position from which the script went on.
    pub position: usize,
    /// What happened.
    pub kind: DeviationKind,
}

/// How a line went differently.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DeviationKind {
    /// Nobody has this role, so the line did nothing.
    UnfilledRole(Role),
    /// The line would have changed a setting that the reader has chosen.
    Overridden(Command),
    /// A wait could not come true under these settings.
    WaitGivenUp {
        /// What the line waits for.
        wanted: Condition,
        /// What was the case instead.
        found: Condition,
    },
    /// The cluster refused a command under these settings.
    CommandSkipped(Command, Refusal),
}

impl Deviation {
    /// Whether the script would have ended here under its own settings. The failure that was played may then not be
    /// the one that its author meant.
    #[must_use]
    pub fn is_fallback(&self) -> bool {
        matches!(self.kind, DeviationKind::WaitGivenUp { .. } | DeviationKind::CommandSkipped(..))
    }
}

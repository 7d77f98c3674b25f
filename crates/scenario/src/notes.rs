//! What a scenario's page shows beside the figure. Notes have no effect on a run.

use std::rc::Rc;

use crate::script::Text;

/// The `lesson`, `question`, `recovery` and `prevention` statements of a scenario.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ScenarioNotes {
    /// What the scenario teaches, in one sentence.
    pub lesson: Text,
    /// The questions that it answers, as a reader would search for them.
    pub questions: Vec<Text>,
    /// What to do once the failure has happened.
    pub recovery: Procedure,
    /// How to avoid the failure.
    pub prevention: Procedure,
}

/// Advice for an operator.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Procedure {
    /// What to do, and under which conditions. Empty if the scenario gives no advice.
    pub text: Text,
    /// Shell commands to show, in order.
    pub commands: Vec<Rc<str>>,
}

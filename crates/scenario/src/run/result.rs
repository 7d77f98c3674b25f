//! What came of playing a script.

use highwater_engine::Refusal;
use highwater_protocol::lag::Millis;

use crate::captions::Caption;
use crate::condition::Condition;
use crate::deviation::Deviation;
use crate::fit::Fit;
use crate::prediction::OpenQuestions;
use crate::script::Action;

/// How a script ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ScriptEnd {
    /// All of it was done.
    Finished,
    /// An `until` was never fulfilled.
    Stuck {
        /// Its line.
        line: u32,
        /// Its condition.
        condition: Condition,
    },
    /// A condition held under which the script was to stop, and no `finally` came after it.
    Stopped {
        /// Its line.
        line: u32,
        /// The condition.
        condition: Condition,
    },
    /// A command was refused.
    Refused {
        /// Its line.
        line: u32,
        /// Why.
        refusal: Refusal,
    },
    /// The run cost all that it may ([`crate::budget::WORK_MAX`]).
    TooLong {
        /// The line that was being done.
        line: u32,
    },
}

/// Whether an expectation held.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Held {
    /// It did.
    Yes,
    /// It did not.
    No,
    /// It is not for the generation that was played.
    NotForThisGeneration,
    /// The script ended before it, or it is about followers and there are none.
    NotReached,
}

/// An expectation and what came of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expectation {
    /// Its line.
    pub line: u32,
    /// Its condition.
    pub condition: Condition,
    /// Whether it held.
    pub held: Held,
    /// What was the case; nothing if it was not looked at.
    pub found: Option<Condition>,
}

/// An action as it was played: with broker ids in place of roles, and under the settings of the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Executed {
    /// Its line.
    pub line: u32,
    /// The position after it.
    pub position: usize,
    /// The time at that position.
    #[doc(hidden)]
    pub at: Millis,
    /// What was done.
    pub action: Action,
}

/// What a script showed beside its frames.
#[derive(Clone)]
pub(crate) struct Played {
    pub(crate) fit: Fit,
    pub(crate) end: ScriptEnd,
    pub(crate) expectations: Vec<Expectation>,
    pub(crate) captions: Vec<Caption>,
    pub(crate) deviations: Vec<Deviation>,
    pub(crate) executed: Vec<Executed>,
    /// Each name that was given to brokers, with its line.
    pub(crate) bindings: Vec<(u32, std::rc::Rc<str>, highwater_protocol::BrokerList)>,
    /// What the reader is asked.
    pub(crate) asked: OpenQuestions,
}

impl Played {
    /// Whether time has passed since the last command.
    pub(crate) fn ends_with_wait(&self) -> bool {
        let last = self.executed.iter().rev().find_map(|executed| match executed.action {
            Action::Wait(_) | Action::Until(_) => Some(true),
            Action::Command(_) | Action::Reconfigure(_) => Some(false),
            _ => None,
        });
        last == Some(true)
    }

    /// Whether every wait and expectation so far has held.
    pub(crate) fn is_as_expected(&self) -> bool {
        !self.deviations.iter().any(Deviation::is_fallback)
            && self.expectations.iter().all(|expectation| expectation.held != Held::No)
    }
}

//! Between the page and the program that answers: a run, and questions about it.
//!
//! The page makes a run known once and then asks about it. A scenario, settings, actions and questions are
//! carried as the texts that they are in links and on a command line.

use std::rc::Rc;

use highwater_messages::Lang;
use serde::{Deserialize, Serialize};

use crate::by_name;

/// A request to the answers worker.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Replays a run, which replaces the previous one.
    Run {
        /// The language of the answers.
        #[serde(with = "by_name")]
        lang: Lang,
        /// The user's settings.
        settings: String,
        /// The user's actions.
        actions: String,
        /// The fingerprint that the replayed run must have.
        fingerprint: u64,
        /// The scenario's text.
        scenario: String,
    },
    /// Answers a question about the run.
    Ask {
        /// The position on the timeline.
        position: usize,
        /// The question.
        question: String,
    },
    /// Reports how the run differs from the one with other settings.
    Changed {
        /// The other settings.
        from: String,
    },
    /// Reports the errors in a scenario.
    Check {
        /// The language of the answer.
        #[serde(with = "by_name")]
        lang: Lang,
        /// The scenario's text.
        scenario: String,
    },
}

impl Request {
    /// The language whose catalog must be installed before the request is handled.
    #[must_use]
    pub fn lang(&self) -> Option<Lang> {
        match self {
            Request::Run { lang, .. } | Request::Check { lang, .. } => Some(*lang),
            Request::Ask { .. } | Request::Changed { .. } => None,
        }
    }
}

/// What the program says.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FromAnswers {
    /// The run is made.
    Ready,
    /// An answer.
    Answered(Answered),
}

/// An answer, as far as the page has to know it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Answered {
    /// Brokers that a single fault would make lose a record.
    pub endangered: Vec<u8>,
    /// Positions between which some single fault would lose a record.
    pub windows: Vec<(usize, usize)>,
    /// What is said, as HTML.
    pub html: Rc<str>,
}

/// The prefix of a question about the target of a pair.
pub const ABOUT_TARGET: &str = "target ";

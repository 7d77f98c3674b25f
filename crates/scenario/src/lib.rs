//! The scenario language, the library and the player.
//!
//! A scenario is a few lines of text: a cluster, then what is done to it, with narration and
//! expectations between. [`model::Scenario`] is one as a value, and [`Timeline`] plays it under [`Settings`].
//!
//! This crate never decides a rule of Kafka: it passes commands to `highwater-engine` and looks at
//! what came of them. It makes no sentences of its own and draws nothing.
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]
#![warn(missing_docs)]

pub mod availability;
#[doc(hidden)]
pub mod block;
pub mod branches;
pub mod budget;
pub mod captions;
#[doc(hidden)]
pub mod concept;
pub mod condition;
#[cfg(feature = "texts")]
pub mod conformance;
pub mod deviation;
pub mod differences;
pub mod encoding;
pub mod error;
pub mod failures;
mod fit;
pub mod format;
pub mod generations;
pub mod history;
pub mod judge;
pub mod library;
pub mod link;
mod long_run;
pub mod model;
#[doc(hidden)]
pub mod moment_edit;
#[doc(hidden)]
pub mod near;
pub mod notes;
pub mod outcome;
#[doc(hidden)]
pub mod own_cluster;
pub mod parse;
pub mod prediction;
pub mod recording;
pub mod renumber;
pub mod retold;
pub mod roles;
pub mod run;
pub mod script;
pub mod settings;
mod setup;
pub mod sweep;
pub mod timeline;
mod timings;

pub use branches::{BranchId, BranchInfo, Origin, UserAction, UserActionKind};
pub use deviation::{Deviation, DeviationKind};
pub use differences::{Difference, differences};
pub use error::{Alternative, Kind, Mistake, Problem, ScenarioError};
pub use fit::Fit;
pub use generations::Generations;
pub use outcome::{Completion, RunOutcome};
pub use prediction::{PredictedValue, Prediction, Subject};
pub use recording::{Frame, FrameCause};
pub use run::{Expectation, Held, ScriptEnd};
pub use script::{Action, Text, TopicSetup};
pub use settings::Settings;
#[doc(hidden)]
pub use setup::{Setup, WrittenSetup};
pub use timeline::{Direction, Timeline};
#[doc(hidden)]
pub use timeline::{Place, pending::PendingRun};

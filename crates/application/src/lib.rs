//! One answer for all of a user's files: what they show about a cluster, and whether an application can lose or repeat a record.
//!
//! This crate is internal to Highwater. The page, the command and the npm package start at [`answer`].
//!
//! | Module | Result |
//! |---|---|
//! | `inputs` | The kind of each input, which decides who reads it |
//! | `answer`, `cluster`, `account` | Both parts of the answer with their rank, and what became of each input |
//! | `files` | The entries of each configuration file |
//! | `settings` | The values that the clients get, by the rules of Spring Boot and of the Java clients |
//! | `mentions`, `doubts` | What no reader has explained, and the rows that it could change |
//! | `topic`, `application` | Those values with the topic and with what is assumed of the code, as a scenario |
//! | `outcomes` | What that scenario's table of failures shows |
//! | `variants` | The same for each value of what the files leave open |
//! | `change`, `diff` | The smallest change that helps |
//! | `report`, `document` | The application's answer, as values and for reading |
//!
//! Only the validated value of a simulated setting is ever repeated, so no output has a secret.

mod account;
mod answer;
mod application;
mod change;
mod choices;
mod cluster;
mod context;
mod diff;
mod document;
mod doubts;
mod files;
mod inputs;
mod mentions;
mod outcomes;
mod report;
mod settings;
mod topic;
mod variants;
mod wording;

use highwater_scenario::Settings;

pub use account::{FileAccount, FileStatus};
pub use answer::{Answer, Finding, Part, Refusal, Request, answer};
pub use choices::{
    CLIENT_VERSION, Choice, IGNORED, PREFER, PROFILE, SWITCHES, Switch, TOPIC, WITH_CONSUMER,
    WITH_PRODUCER,
};
pub use cluster::{ClusterAnswer, ClusterError};
pub use highwater_cluster_check::files::Input;
pub use inputs::{ANSWER_MARK, Kind};
pub use outcomes::{Outcome, Verdict};
pub use report::{Change, Report, Row};

/// A Spring Boot application with `acks=1`.
pub const EXAMPLE: &str = include_str!("example.yml");

/// What the user knows about the application beyond the files.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The brokers' version and the topic's settings, in place of those in a description of the topic.
    pub overrides: Settings,
    /// The topic's settings where there is no such description.
    pub fallback: Settings,
    /// The values of switches and the answers to questions, by name. The last one of a name applies.
    pub values: Vec<(String, String)>,
    /// More values, whose names the user has typed. One that nothing uses is an error.
    pub typed: Vec<(String, String)>,
    /// Whether the names of the inputs have lost their folders, as in a browser.
    pub lacks_folders: bool,
}

//! Whether an application can lose or repeat a record, given its configuration files.
//!
//! This crate is internal to Highwater.
//!
//! | Module | Result |
//! |---|---|
//! | `files` | The entries of each file |
//! | `settings` | The values that the clients get, by the rules of Spring Boot and of the Java clients |
//! | `application` | Those values with the topic and with what is assumed of the code, as a scenario |
//! | `outcomes` | What that scenario's table of failures shows |
//! | `variants` | The same for each value of what the files leave open |
//! | `change`, `diff` | The smallest change that helps |
//! | `report`, `document` | The answer, as values and for reading |
//!
//! Only the validated value of a simulated setting is ever repeated, so no output has a secret.

mod application;
mod change;
mod choices;
mod diff;
mod document;
mod files;
mod outcomes;
mod report;
mod settings;
mod variants;
mod wording;

use highwater_messages::Lang;
use highwater_scenario::Settings;

pub use choices::{
    CLIENT_VERSION, Choice, PROFILE, SWITCHES, Switch, TOPIC, WITH_CONSUMER, WITH_PRODUCER,
};
pub use files::{Input, Kind, MAX_LOG_BYTES, kind_of};
pub use outcomes::{Outcome, Verdict};
pub use report::{Change, Report, Row};

/// A Spring Boot application with `acks=1`.
pub const EXAMPLE: &str = include_str!("example.yml");

/// What the user knows beyond the files.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The brokers' version and the topic's settings, in place of those in a description of the topic.
    pub overrides: Settings,
    /// The topic's settings where there is no such description.
    pub fallback: Settings,
    /// The values of profiles, placeholders and switches, by name. The last one of a name applies.
    pub values: Vec<(String, String)>,
}

/// Reads the files, and plays the application's failures.
///
/// # Errors
/// A file can't be read or has no Kafka settings, or a client would not start. The text names the place and the cause.
pub fn check(inputs: &[Input<'_>], options: &Options, lang: Lang) -> Result<Report, String> {
    let files = files::Files::read(inputs, lang)?;
    Report::new(&application::Context::new(&files, options, lang)?)
}

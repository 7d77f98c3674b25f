//! What the inputs show and no reader has explained, and the rows that it could change.

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::produce::Acks;
use highwater_protocol::version::Release;

use crate::application::Application;
use crate::choices::*;
use crate::context::OLD_CLIENT;
use crate::files::{Entry, Place, extension};
use crate::outcomes::Outcome::{self, Lost, NeverProcessed, WrittenTwice};
use crate::outcomes::Verdict;
use crate::settings::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Cause {
    /// The code or the deployment may set this.
    Setting(&'static Setting),
    /// They may give a value to a placeholder of this setting, or of the active profiles.
    Placeholder(Option<&'static Setting>),
    ErrorHandler,
    /// Only a mention shows that there is such a client.
    Client(Side),
    /// The deployment may choose the active profiles.
    Profiles,
    /// Spring may get more properties, or Kafka Streams has clients of its own.
    Source,
    /// `ConsumerInterceptor.onConsume` can remove records.
    Interceptor,
    /// A framework or a library that replaces the Java client's defaults, and commits in its own way.
    Framework,
    /// A key of another client library.
    Library,
    MissingFile,
    DamagedFile,
    /// The listener acknowledges by itself, so it may do that from several threads.
    Workers,
    /// The listener may hand its records to another thread.
    Threads,
    /// A deployment takes variables from elsewhere.
    Variables,
    /// The Java client may be one whose default is `acks=1`.
    OldClient,
    /// The files name a topic that the description lacks.
    Topic,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Doubt {
    pub(crate) cause: Cause,
    /// The key, the term or the file that the answer names.
    pub(crate) subject: String,
    pub(crate) place: Place,
    /// Whether it is a key of a configuration that was read.
    pub(crate) is_key: bool,
    /// The value of such a key, if that is valid for the setting.
    pub(crate) value: Option<String>,
}

impl Doubt {
    pub(crate) fn in_text(cause: Cause, subject: &str, place: Place) -> Doubt {
        Doubt { cause, subject: subject.to_owned(), place, is_key: false, value: None }
    }

    pub(crate) fn in_entry(cause: Cause, entry: &Entry) -> Doubt {
        let value = match cause {
            Cause::Setting(setting) if !setting.tried.is_empty() => setting.kind.read(&entry.value),
            _ => None,
        };
        let subject = printable(&entry.key).unwrap_or("…").to_owned();
        Doubt { cause, subject, place: entry.place.clone(), is_key: true, value }
    }

    /// The client that it shows to exist.
    pub(crate) fn side(&self) -> Option<Side> {
        match self.cause {
            Cause::Setting(setting) => Some(setting.side).filter(|side| *side != Side::Topic),
            Cause::ErrorHandler => Some(Side::Consumer),
            Cause::Client(side) => Some(side),
            _ => None,
        }
    }

    /// Whether the defaults of the Java client may not apply to a side.
    pub(crate) fn replaces_defaults(&self, side: Side) -> bool {
        matches!(self.cause, Cause::Framework | Cause::Library) || self.cause == Cause::Client(side)
    }

    /// The name with which the user says that it has no effect.
    fn handle(&self) -> String {
        match self.cause {
            Cause::MissingFile => self.subject.clone(),
            _ if self.is_key && self.subject != "…" => self.subject.clone(),
            _ if self.place.file.is_empty() => format!("line-{}", self.place.line),
            _ => self.place.file.to_string(),
        }
    }

    /// The one choice that settles it: its name, and its values.
    pub(crate) fn choice(&self, settings: &Configuration) -> Option<(String, Vec<String>)> {
        let (name, values): (&str, &[&str]) = match self.cause {
            // Prose sets nothing.
            _ if ["md", "adoc", "rst", "sql"].contains(&extension(&self.place.file)) => {
                return Some((self.handle(), vec![IGNORED.to_owned()]));
            }
            Cause::Threads => (PROCESSING.name, PROCESSING.values),
            Cause::Setting(setting) if !setting.tried.is_empty() => (setting.name, setting.tried),
            Cause::Placeholder(Some(setting)) => (&self.subject, setting.tried),
            Cause::ErrorHandler => (FAILED_RECORD.name, FAILED_RECORD.values),
            Cause::Workers => (PROCESSING.name, &PROCESSING.values[..2]),
            Cause::Client(Side::Producer) => (WITH_PRODUCER, &["true"]),
            Cause::Client(_) => (WITH_CONSUMER, &["true"]),
            Cause::Profiles | Cause::Placeholder(None) if settings.profiles.1.len() > 1 => {
                return Some((PROFILE.to_owned(), settings.profiles.1.clone()));
            }
            Cause::Library | Cause::OldClient => {
                (CLIENT_VERSION, &[Release::LATEST.name(), OLD_CLIENT])
            }
            Cause::DamagedFile | Cause::Topic => return None,
            _ => return Some((self.handle(), vec![IGNORED.to_owned()])),
        };
        Some((name.to_owned(), values.iter().map(ToString::to_string).collect()))
    }

    /// Whether the user has said that it has no effect.
    pub(crate) fn is_ignored(&self, values: &Values) -> bool {
        match self.cause {
            Cause::DamagedFile => false,
            Cause::MissingFile => values.ignores(&self.subject),
            _ => values.ignores(&self.handle()) || values.ignores(&self.place.file),
        }
    }

    /// Whether the user's values or the topic's description have settled it.
    pub(crate) fn is_settled(&self, settings: &Configuration, values: &Values) -> bool {
        let is_given =
            |setting| settings.values.get(setting).is_some_and(|it| it.origin == Origin::Given);
        match self.cause {
            Cause::Setting(setting) if setting.side == Side::Topic => is_given(setting),
            Cause::Setting(setting) => values.get(setting.name).is_some(),
            Cause::Placeholder(setting) => values
                .get(&self.subject)
                .or(values.get(setting.map_or(PROFILE, |it| it.name)))
                .is_some(),
            Cause::Library | Cause::OldClient => values.get(CLIENT_VERSION).is_some(),
            Cause::Profiles => values.get(PROFILE).is_some(),
            Cause::ErrorHandler => values.get(FAILED_RECORD.name).is_some(),
            Cause::Workers | Cause::Threads => values.get(PROCESSING.name).is_some(),
            _ => false,
        }
    }

    /// Whether it could change a row at all.
    pub(crate) fn concerns(&self, application: &Application, outcome: Outcome) -> bool {
        let settings = &application.settings;
        // A producer's log has the values that it really has, and only the consumer's depend on who commits.
        let is_logged = outcome.side() == Side::Producer && settings.is_logged(Side::Producer);
        match self.cause {
            Cause::Setting(setting) if self.value.as_deref() == Some(settings.text(setting)) => {
                false
            }
            Cause::Setting(setting) | Cause::Placeholder(Some(setting)) => {
                rows_of(setting, application).contains(&outcome)
            }
            Cause::ErrorHandler | Cause::Interceptor | Cause::Workers | Cause::Threads => {
                outcome == NeverProcessed
            }
            Cause::OldClient => {
                let has_default = |setting| {
                    settings.values.get(setting).is_some_and(|it| it.origin == Origin::Default)
                };
                let is_chosen = settings.is_on(IDEMPOTENCE) && !has_default(IDEMPOTENCE);
                outcome == Lost && has_default(ACKS) && !is_chosen
                    || outcome == WrittenTwice && has_default(IDEMPOTENCE)
            }
            Cause::Topic => outcome == Lost,
            Cause::Client(side) => outcome.side() == side,
            Cause::MissingFile
            | Cause::Variables
            | Cause::Profiles
            | Cause::Placeholder(None)
            | Cause::Framework => !is_logged,
            Cause::Source | Cause::Library | Cause::DamagedFile => true,
        }
    }

    /// Whether it makes a row not known. `simulated` is the row's verdict without doubts, and `safest` that with the safest values
    /// of what code mentions. A yes that the files show stands, unless the doubt is about its very cause.
    pub(crate) fn leaves_open(
        &self,
        application: &Application,
        outcome: Outcome,
        [simulated, safest]: [Verdict; 2],
    ) -> bool {
        self.concerns(application, outcome)
            && match (simulated, self.cause) {
                (Verdict::NoClient, _) => false,
                (Verdict::Yes, Cause::Client(_) | Cause::Library) => true,
                (Verdict::Yes, Cause::Framework) => self.is_key,
                (Verdict::Yes, Cause::Setting(_) | Cause::ErrorHandler) => {
                    !self.is_key && safest != Verdict::Yes
                }
                (Verdict::Yes, _) => false,
                _ => true,
            }
    }
}

/// The rows that another value of a setting can change.
fn rows_of(setting: &Setting, application: &Application) -> &'static [Outcome] {
    // Before 3.0, idempotence also changes the default of `acks`.
    let decides_acks = ClientLibrary::Java.defaults_in(application.kafka).acks != Acks::All;
    match setting.side {
        _ if setting == ACKS || setting == IDEMPOTENCE && decides_acks => &[Lost, WrittenTwice],
        _ if setting == TRANSACTIONAL_ID => &Outcome::ALL[WrittenTwice as usize..],
        Side::Producer => &[WrittenTwice],
        Side::Consumer => &[NeverProcessed],
        // With a full ISR, the other settings of a topic only matter in a disaster.
        Side::Topic if setting == REPLICATION_FACTOR || application.topic.in_sync.is_some() => {
            &[Lost]
        }
        Side::Topic => &[],
    }
}

//! What is wrong with a scenario's text, where, and what would have been right.
//!
//! An error carries values, so that a page can say it in any language; [`std::fmt::Display`] says
//! it in English for the command line.

mod kind;

pub use kind::Kind;

use std::fmt;

use highwater_protocol::KafkaVersion;
use highwater_protocol::version::VersionError;

use crate::near::{nearest, synonym};
use crate::settings::Setting;

/// One mistake in a scenario's text, behind one pointer: almost every step of the parser may return
/// one, and moving it whole there costs the page more bytes than the parser's work.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScenarioError(Box<Mistake>);

/// What is known of a mistake.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// The line, from 1.
    pub line: u32,
    /// The column in characters, from 1.
    pub column: u32,
    /// What kind of mistake it is.
    pub problem: Problem,
    /// The text that stands there; `None` at the end of a line.
    pub found: Option<String>,
    /// What would be accepted there.
    pub accepted: Vec<Alternative>,
    /// What was probably meant: one word in place of `found`, or several in place of the whole statement.
    pub suggestion: Option<String>,
}

/// The kind of a mistake.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Problem {
    /// The line begins with no known statement.
    UnknownStatement,
    /// Something else must stand here.
    Unexpected,
    /// The statement was complete before this.
    Leftover,
    /// A quoted text has no closing quote.
    UnclosedQuote,
    /// A backslash is followed by something that needs none.
    BadEscape,
    /// A character that is obeyed instead of shown.
    ControlCharacter,
    /// A number is outside of what is allowed.
    OutOfRange,
    /// There is no broker of this number.
    UnknownBroker,
    /// There is no topic of this name.
    UnknownTopic,
    /// There is no partition of this name.
    UnknownPartition,
    /// The partition must be named, because there are several.
    WhichPartition,
    /// No record of this name was produced or preloaded before this line.
    UnknownRecord,
    /// The name is taken since this line.
    NameTaken {
        /// That line.
        since: u32,
    },
    /// The same was said on this line already.
    Repeated {
        /// That line.
        before: u32,
    },
    /// The scenario lacks this statement.
    Missing {
        /// Its first word.
        statement: &'static str,
    },
    /// The statement lacks this setting.
    MissingSetting {
        /// Its name.
        setting: &'static str,
    },
    /// More replicas are asked for than there are brokers.
    TooFewBrokers {
        /// How many brokers there are.
        brokers: u8,
    },
    /// The partitions have more replicas together than a cluster may have.
    TooManyReplicas {
        /// The most.
        most: u32,
    },
    /// More records are preloaded than a run may have.
    TooManyRecords {
        /// The most.
        most: u32,
    },
    /// The assignment has another number of replicas than the topic.
    AssignmentLength {
        /// The topic's replication factor.
        replication_factor: u8,
    },
    /// Logs never go back to an earlier epoch.
    EpochGoesBack {
        /// The epoch reached before.
        reached: u32,
    },
    /// Nothing was written before in a transaction of this name.
    UnknownTransaction,
    /// `broker.rack` does not name this rack.
    UnknownRack,
    /// A list has more entries than a cluster can have brokers.
    TooManyBrokers {
        /// The limit.
        most: u32,
    },
    /// What is written in a transaction is written with `acks=all`.
    TransactionNeedsAcksAll,
    /// What sets up the cluster must stand before the first action.
    TooLate,
    /// These two are never connected.
    NoSuchLink,
    /// The text is longer than a scenario may be.
    TooLong {
        /// The most lines.
        lines: u32,
    },
    /// This word cannot name brokers.
    ReservedName,
    /// A caption has a name in braces that stands for nothing.
    UnknownValue,
    /// A `for` lacks its `end`, or the reverse, or is inside a loop.
    UnmatchedLoop,
    /// A line joins too many conditions.
    TooManyConditions {
        /// How many it may.
        most: u32,
    },
    /// Kafka has no such version.
    #[doc(hidden)]
    NoSuchVersion(VersionError),
    /// The scenario's version does not support this.
    #[doc(hidden)]
    NotInVersion(KafkaVersion),
    /// Highwater does not support this setting.
    UnsupportedSetting,
    /// The setting belongs to another statement.
    BelongsTo {
        /// That statement.
        statement: &'static str,
    },
    /// It can't be combined with something else.
    ConflictsWith {
        /// That setting or statement.
        other: &'static str,
    },
    /// Kafka would ignore it without another setting.
    NeedsSetting {
        /// That setting.
        setting: &'static str,
    },
    /// Only brokers can be restarted by one statement.
    OnlyBrokersRestart,
    /// Kafka rejects a value above that of another setting.
    #[doc(hidden)]
    Exceeds { other: &'static str },
    /// `delivery.timeout.ms` is below this sum of `linger.ms` and `request.timeout.ms`.
    #[doc(hidden)]
    DeliveryTimeout { least: u64 },
    /// It needs a `mirror` line.
    #[doc(hidden)]
    NoMirror,
    /// A second `mirror` line.
    #[doc(hidden)]
    ThirdCluster,
    /// The clients get to the target only by `failover`.
    #[doc(hidden)]
    NotOnTarget,
}

/// Something that would be accepted.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Alternative {
    /// This very word.
    Word(&'static str),
    /// A name or number that exists in this scenario.
    Name(String),
    /// Anything of a kind.
    Kind(Kind),
}

impl ScenarioError {
    pub(crate) fn new(line: u32, column: u32, problem: Problem) -> ScenarioError {
        ScenarioError(Box::new(Mistake {
            line,
            column,
            problem,
            found: None,
            accepted: Vec::new(),
            suggestion: None,
        }))
    }

    /// The same mistake, seen as another kind.
    pub(crate) fn with_problem(mut self, problem: Problem) -> ScenarioError {
        self.problem = problem;
        self
    }

    pub(crate) fn found(mut self, found: Option<&str>) -> ScenarioError {
        self.found = found.map(shortened);
        self
    }

    pub(crate) fn accepting(mut self, accepted: Vec<Alternative>) -> ScenarioError {
        if let Some(found) = &self.found {
            let words = || accepted.iter().filter_map(exact);
            self.suggestion = synonym(found, words()).or_else(|| nearest(found, words()));
        }
        self.accepted = accepted;
        self
    }
}

impl ScenarioError {
    /// The same for the name of a setting. One that looks like Kafka's, and like no typo, is called misplaced or unsupported.
    pub(crate) fn of_setting_name(self) -> ScenarioError {
        let is_kafkas = self
            .found
            .as_ref()
            .is_some_and(|name| name.contains('.') && name.starts_with(char::is_alphabetic));
        if is_kafkas && self.suggestion.is_none() {
            let found = self.found.as_deref();
            let mut rows = Setting::ALL.iter().map(|setting| setting.row());
            let known = rows.find(|row| found == Some(row.text) || found == row.other_name);
            self.with_problem(known.map_or(Problem::UnsupportedSetting, |row| Problem::BelongsTo {
                statement: row.scope.statement(),
            }))
        } else {
            self
        }
    }
}

/// The text that an accepted thing is, if there is just one.
pub(crate) fn exact(accepted: &Alternative) -> Option<&str> {
    match accepted {
        Alternative::Word(word) => Some(word),
        Alternative::Name(name) => Some(name),
        Alternative::Kind(_) => None,
    }
}

/// A message must stay readable whatever was pasted into the editor.
fn shortened(text: &str) -> String {
    const MOST: usize = 40;
    let mut short: String = text.chars().take(MOST).collect();
    if short.len() < text.len() {
        short.push('…');
    }
    short
}

impl Mistake {
    /// Whether the accepted words would hide the rest of a one-line message.
    #[doc(hidden)]
    #[must_use]
    pub fn accepts_many(&self) -> bool {
        const SHORT_LIST: usize = 8;
        self.accepted.len() > SHORT_LIST
    }
}

impl std::ops::Deref for ScenarioError {
    type Target = Mistake;

    fn deref(&self) -> &Mistake {
        &self.0
    }
}

impl std::ops::DerefMut for ScenarioError {
    fn deref_mut(&mut self) -> &mut Mistake {
        &mut self.0
    }
}

impl std::error::Error for ScenarioError {}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.line, self.column, self.problem)?;
        match &self.found {
            Some(found) => write!(f, ": found `{}`", found.replace(char::is_control, "?"))?,
            None if matches!(
                self.problem,
                Problem::Missing { .. } | Problem::NoMirror | Problem::TooLong { .. }
            ) => {}
            None => f.write_str(": found the end of the line")?,
        }
        for (index, accepted) in self.accepted.iter().enumerate() {
            f.write_str(if index == 0 { "; accepted: " } else { ", " })?;
            write!(f, "{accepted}")?;
        }
        match &self.suggestion {
            Some(suggestion) => write!(f, "; did you mean `{suggestion}`?"),
            None => Ok(()),
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words = match self {
            Problem::UnknownStatement => "unknown statement",
            Problem::Unexpected => "unexpected input",
            Problem::Leftover => "unexpected text after the statement",
            Problem::UnclosedQuote => "missing closing quote",
            Problem::BadEscape => "invalid escape sequence",
            Problem::ControlCharacter => "control characters are not allowed",
            Problem::OutOfRange => "the number is out of range",
            Problem::UnknownBroker => "there is no such broker",
            Problem::UnknownTopic => "there is no such topic",
            Problem::UnknownPartition => "there is no such partition",
            Problem::WhichPartition => "there are several partitions, so name one",
            Problem::UnknownRecord => "no record with this name was written before this line",
            Problem::NameTaken { since } => {
                return write!(f, "the name is already used on line {since}");
            }
            Problem::Repeated { before } => {
                return write!(f, "already specified on line {before}");
            }
            Problem::Missing { statement } => {
                return write!(f, "the `{statement}` statement is missing");
            }
            Problem::MissingSetting { setting } => {
                return write!(f, "the setting `{setting}=` is missing");
            }
            Problem::TooFewBrokers { brokers } => {
                return write!(
                    f,
                    "the replication factor exceeds the number of brokers ({brokers})"
                );
            }
            Problem::TooManyReplicas { most } => {
                return write!(f, "a cluster has at most {most} replicas in total");
            }
            Problem::TooManyRecords { most } => {
                return write!(f, "a run has at most {most} records");
            }
            Problem::AssignmentLength { replication_factor } => {
                return write!(f, "the topic has rf={replication_factor}");
            }
            Problem::EpochGoesBack { reached } => {
                return write!(f, "the log has already reached epoch {reached}");
            }
            Problem::UnknownRack => "the cluster's broker.rack has no such rack",
            Problem::TooManyBrokers { most } => {
                return write!(f, "a cluster has at most {most} brokers");
            }
            Problem::UnknownTransaction => "no earlier write uses this transaction",
            Problem::TransactionNeedsAcksAll => "a transaction needs acks=all",
            Problem::TooLate => "setup must come before the first action",
            Problem::ReservedName => "this word is reserved and cannot name brokers",
            Problem::UnknownValue => "the caption has an unknown value in braces",
            Problem::UnmatchedLoop => "each `for` needs its `end`, and loops cannot be nested",
            Problem::TooManyConditions { most } => {
                return write!(f, "a line has at most {most} conditions");
            }
            Problem::NoSuchVersion(error) => return error.fmt(f),
            Problem::NotInVersion(kafka) => {
                return write!(f, "Kafka {} does not support this", kafka.label());
            }
            Problem::UnsupportedSetting => "this setting is not supported",
            Problem::BelongsTo { statement } => {
                return write!(f, "this setting belongs on a `{statement}` line");
            }
            Problem::ConflictsWith { other } => {
                return write!(f, "this can't be combined with `{other}`");
            }
            Problem::NeedsSetting { setting } => {
                return write!(f, "this has no effect without `{setting}`");
            }
            Problem::Exceeds { other } => return write!(f, "this can't be greater than `{other}`"),
            Problem::DeliveryTimeout { least } => {
                return write!(
                    f,
                    "the Java producer does not start unless `delivery.timeout.ms` is at least `linger.ms` + `request.timeout.ms`, which is {least}"
                );
            }
            Problem::NoMirror => "this needs a `mirror` line before the script",
            Problem::ThirdCluster => {
                "a scenario has one source and one target; a third cluster and mirroring back are not modelled"
            }
            Problem::NotOnTarget => {
                "only faults and admin requests can follow `target`; clients move with `failover`, and a condition is written as `expect target …`"
            }
            Problem::OnlyBrokersRestart => {
                "`restart` is for brokers, so use `stop` and then `start`"
            }
            Problem::NoSuchLink => "there is no link between these two",
            Problem::TooLong { lines } => {
                return write!(f, "a scenario has at most {lines} lines");
            }
        };
        f.write_str(words)
    }
}

impl fmt::Display for Alternative {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Alternative::Word(word) => f.write_str(word),
            Alternative::Name(name) => f.write_str(name),
            Alternative::Kind(kind) => write!(f, "{kind}"),
        }
    }
}

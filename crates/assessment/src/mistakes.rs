//! What is wrong with a scenario's text, each mistake with its place.

use highwater_messages::fault::{self, AcceptedWord, MistakeWord};
use highwater_messages::{Lang, caption};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Alternative, Kind, Problem, ScenarioError};

use crate::document::{Answer, Block};

/// More than this at once helps nobody.
const MISTAKES_MAX: usize = 12;

/// The mistakes of a text as terms: where, and what. Empty for a text without any.
#[must_use]
pub fn mistakes(text: &str, lang: Lang) -> Answer {
    let errors = Scenario::parse(text).err().unwrap_or_default();
    let terms = errors.iter().take(MISTAKES_MAX).map(|error| {
        let (place, what) = mistake(error, lang);
        (place, what.into())
    });
    Answer { blocks: vec![Block::Terms(terms.collect())], ..Answer::default() }
}

/// A mistake in a scenario's text: where, and what.
#[must_use]
pub fn mistake(error: &ScenarioError, lang: Lang) -> (String, String) {
    let accepted: Vec<AcceptedWord<'_>> = error.accepted.iter().map(accepted).collect();
    let text = fault::sentence(
        lang,
        problem(&error.problem),
        error.found.as_deref(),
        &accepted,
        error.suggestion.as_deref(),
    );
    (caption::place(lang, error.line, error.column), text)
}

fn problem(problem: &Problem) -> MistakeWord<'_> {
    match problem {
        Problem::UnknownStatement => MistakeWord::UnknownStatement,
        Problem::Unexpected => MistakeWord::Unexpected,
        Problem::Leftover => MistakeWord::Leftover,
        Problem::UnclosedQuote => MistakeWord::UnclosedQuote,
        Problem::BadEscape => MistakeWord::BadEscape,
        Problem::ControlCharacter => MistakeWord::ControlCharacter,
        Problem::OutOfRange => MistakeWord::OutOfRange,
        Problem::UnknownBroker => MistakeWord::UnknownBroker,
        Problem::UnknownTopic => MistakeWord::UnknownTopic,
        Problem::UnknownPartition => MistakeWord::UnknownPartition,
        Problem::WhichPartition => MistakeWord::WhichPartition,
        Problem::UnknownRecord => MistakeWord::UnknownRecord,
        Problem::NameTaken { since } => MistakeWord::NameTaken(*since),
        Problem::Repeated { before } => MistakeWord::Repeated(*before),
        Problem::Missing { statement } => MistakeWord::Missing(statement),
        Problem::MissingSetting { setting } => MistakeWord::MissingSetting(setting),
        Problem::TooFewBrokers { brokers } => MistakeWord::TooFewBrokers(*brokers),
        Problem::TooManyReplicas { most } => MistakeWord::TooManyReplicas(*most),
        Problem::TooManyRecords { most } => MistakeWord::TooManyRecords(*most),
        Problem::AssignmentLength { replication_factor } => {
            MistakeWord::AssignmentLength(*replication_factor)
        }
        Problem::EpochGoesBack { reached } => MistakeWord::EpochGoesBack(*reached),
        Problem::UnknownTransaction => MistakeWord::UnknownTransaction,
        Problem::TransactionNeedsAcksAll => MistakeWord::TransactionNeedsAcksAll,
        Problem::UnknownRack => MistakeWord::UnknownRack,
        Problem::TooManyBrokers { most } => MistakeWord::TooManyBrokers(*most),
        Problem::NoSuchVersion(error) => MistakeWord::NoSuchVersion(*error),
        Problem::NotInVersion(kafka) => MistakeWord::NotInVersion(*kafka),
        Problem::UnsupportedSetting => MistakeWord::UnsupportedSetting,
        Problem::BelongsTo { statement } => MistakeWord::BelongsTo(statement),
        Problem::ConflictsWith { other } => MistakeWord::ConflictsWith(other),
        Problem::NeedsSetting { setting } => MistakeWord::NeedsSetting(setting),
        Problem::DeliveryTimeout { least } => MistakeWord::DeliveryTimeout(*least),
        Problem::Exceeds { other } => MistakeWord::Exceeds(other),
        Problem::NoMirror => MistakeWord::NoMirror,
        Problem::ThirdCluster => MistakeWord::ThirdCluster,
        Problem::NotOnTarget => MistakeWord::NotOnTarget,
        Problem::OnlyBrokersRestart => MistakeWord::OnlyBrokersRestart,
        Problem::TooLate => MistakeWord::TooLate,
        Problem::ReservedName => MistakeWord::ReservedName,
        Problem::UnknownValue => MistakeWord::UnknownValue,
        Problem::UnmatchedLoop => MistakeWord::UnmatchedLoop,
        Problem::TooManyConditions { most } => MistakeWord::TooManyConditions(*most),
        Problem::NoSuchLink => MistakeWord::NoSuchLink,
        Problem::TooLong { lines } => MistakeWord::TooLong(*lines),
    }
}

fn accepted(accepted: &Alternative) -> AcceptedWord<'_> {
    match accepted {
        Alternative::Word(word) => AcceptedWord::Exactly(word),
        Alternative::Name(name) => AcceptedWord::Exactly(name),
        Alternative::Kind(kind) => match kind {
            Kind::EndOfLine => AcceptedWord::EndOfLine,
            Kind::Slug => AcceptedWord::Slug,
            Kind::Rack => AcceptedWord::Rack,
            Kind::BrokerName => AcceptedWord::BrokerName,
            Kind::Size => AcceptedWord::Size,
            Kind::Long(least) => AcceptedWord::Long(*least),
            Kind::Days(most) => AcceptedWord::Days(*most),
            Kind::Speed => AcceptedWord::Speed,
            Kind::Throttle => AcceptedWord::Throttle,
            Kind::Text => AcceptedWord::Text,
            Kind::TopicName => AcceptedWord::TopicName,
            Kind::RecordName => AcceptedWord::RecordName,
            Kind::Number { least, most } => AcceptedWord::Number(*least, *most),
            Kind::Duration => AcceptedWord::Duration,
            Kind::Broker => AcceptedWord::Broker,
            Kind::Partition => AcceptedWord::Partition,
            Kind::Brokers => AcceptedWord::Brokers,
            Kind::Generations => AcceptedWord::Generations,
            Kind::Count => AcceptedWord::Count,
            Kind::EpochStart => AcceptedWord::EpochStart,
            Kind::RecordInEpoch => AcceptedWord::RecordInEpoch,
            Kind::Escape => AcceptedWord::Escape,
        },
    }
}

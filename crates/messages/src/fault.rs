//! What is wrong with a scenario's text, said beside the text.

use highwater_protocol::KafkaVersion;
use highwater_protocol::version::VersionError;

use crate::compose::{template, text};
use crate::lang::Lang;

/// The kind of a mistake.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MistakeWord<'a> {
    /// The line begins with no known statement.
    UnknownStatement,
    /// Something else must stand here.
    Unexpected,
    /// The statement was complete before this.
    Leftover,
    /// No closing quote.
    UnclosedQuote,
    /// A backslash before something that needs none.
    BadEscape,
    /// A control character.
    ControlCharacter,
    /// A number out of range.
    OutOfRange,
    /// No such broker.
    UnknownBroker,
    /// No such topic.
    UnknownTopic,
    /// No such partition.
    UnknownPartition,
    /// The partition must be named.
    WhichPartition,
    /// No record of this name before this line.
    UnknownRecord,
    /// The name is taken since a line.
    NameTaken(u32),
    /// A line says the same.
    Repeated(u32),
    /// The scenario lacks a statement.
    Missing(&'a str),
    /// The statement lacks a setting.
    MissingSetting(&'a str),
    /// More replicas than brokers.
    TooFewBrokers(u8),
    /// A cluster has at most so many replicas.
    TooManyReplicas(u32),
    /// A run has at most so many records.
    TooManyRecords(u32),
    /// The assignment has another length than the replication factor.
    AssignmentLength(u8),
    /// The log has reached a later epoch.
    EpochGoesBack(u32),
    /// Setting up comes before the first action.
    TooLate,
    /// Nothing was written in a transaction of this name.
    UnknownTransaction,
    /// There is no such rack.
    UnknownRack,
    /// A cluster has at most so many brokers.
    TooManyBrokers(u32),
    /// A transaction needs `acks=all`.
    TransactionNeedsAcksAll,
    /// These two are never connected.
    NoSuchLink,
    /// This word cannot name brokers.
    ReservedName,
    /// A caption has a name in braces that stands for nothing.
    UnknownValue,
    /// A `for` lacks its `end`, or the reverse, or is inside a loop.
    UnmatchedLoop,
    /// More conditions in a line than this.
    TooManyConditions(u32),
    /// More lines than a scenario may have.
    TooLong(u32),
    /// Kafka has no such version.
    NoSuchVersion(VersionError),
    /// The scenario's version does not support this.
    NotInVersion(KafkaVersion),
    /// Highwater does not support this setting.
    UnsupportedSetting,
    /// The setting belongs to this statement.
    BelongsTo(&'a str),
    /// It can't be combined with this.
    ConflictsWith(&'a str),
    /// It has no effect without this setting.
    NeedsSetting(&'a str),
    /// `restart` is only for brokers.
    OnlyBrokersRestart,
    Exceeds(&'static str),
    /// The least `delivery.timeout.ms`.
    DeliveryTimeout(u64),
    NoMirror,
    ThirdCluster,
    NotOnTarget,
}

/// Something that would be accepted.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum AcceptedWord<'a> {
    /// This very text.
    Exactly(&'a str),
    /// The end of the line.
    EndOfLine,
    /// A slug.
    Slug,
    /// The name of a rack.
    Rack,
    /// The name of a broker.
    BrokerName,
    /// A replication rate.
    Throttle,
    /// A text in double quotes.
    Text,
    /// A topic's name.
    TopicName,
    /// A record's name.
    RecordName,
    /// A whole number in a range.
    Number(u32, u32),
    /// A time.
    Duration,
    /// A broker's number.
    Broker,
    /// A partition.
    Partition,
    /// Several brokers' numbers.
    Brokers,
    /// Generations.
    Generations,
    /// A count.
    Count,
    /// An epoch and its first offset.
    EpochStart,
    /// A record and its epoch.
    RecordInEpoch,
    /// What may follow a backslash.
    Escape,
    Size,
    Speed,
    Long(i64),
    Days(u32),
}

impl MistakeWord<'_> {
    /// What is wrong.
    #[must_use]
    pub fn say(self, lang: Lang) -> String {
        match self {
            MistakeWord::UnknownStatement => text!(lang, FaultUnknownStatement),
            MistakeWord::Unexpected => text!(lang, FaultUnexpected),
            MistakeWord::Leftover => text!(lang, FaultLeftover),
            MistakeWord::UnclosedQuote => text!(lang, FaultUnclosedQuote),
            MistakeWord::BadEscape => text!(lang, FaultBadEscape),
            MistakeWord::ControlCharacter => text!(lang, FaultControlCharacter),
            MistakeWord::OutOfRange => text!(lang, FaultOutOfRange),
            MistakeWord::UnknownBroker => text!(lang, FaultUnknownBroker),
            MistakeWord::UnknownTopic => text!(lang, FaultUnknownTopic),
            MistakeWord::UnknownPartition => text!(lang, FaultUnknownPartition),
            MistakeWord::WhichPartition => text!(lang, FaultWhichPartition),
            MistakeWord::UnknownRecord => text!(lang, FaultUnknownRecord),
            MistakeWord::NameTaken(line) => text!(lang, FaultNameTaken { line }),
            MistakeWord::Repeated(line) => text!(lang, FaultRepeated { line }),
            MistakeWord::Missing(what) => text!(lang, FaultMissing { what }),
            MistakeWord::MissingSetting(what) => text!(lang, FaultMissingSetting { what }),
            MistakeWord::TooFewBrokers(brokers) => text!(lang, FaultTooFewBrokers { brokers }),
            MistakeWord::TooManyReplicas(most) => text!(lang, FaultTooManyReplicas { most }),
            MistakeWord::TooManyRecords(most) => text!(lang, FaultTooManyRecords { most }),
            MistakeWord::AssignmentLength(rf) => text!(lang, FaultAssignmentLength { rf }),
            MistakeWord::EpochGoesBack(reached) => text!(lang, FaultEpochGoesBack { reached }),
            MistakeWord::TooLate => text!(lang, FaultTooLate),
            MistakeWord::UnknownRack => text!(lang, FaultUnknownRack),
            MistakeWord::TooManyBrokers(most) => text!(lang, FaultTooManyBrokers { most }),
            MistakeWord::UnknownTransaction => text!(lang, FaultUnknownTransaction),
            MistakeWord::TransactionNeedsAcksAll => text!(lang, FaultTransactionNeedsAcksAll),
            MistakeWord::ReservedName => text!(lang, FaultReservedName),
            MistakeWord::UnknownValue => text!(lang, FaultUnknownValue),
            MistakeWord::UnmatchedLoop => text!(lang, FaultUnmatchedLoop),
            MistakeWord::TooManyConditions(most) => text!(lang, FaultTooManyConditions { most }),
            MistakeWord::NoSuchLink => text!(lang, FaultNoSuchLink),
            MistakeWord::NoSuchVersion(error) => {
                let (release, what) = match error {
                    VersionError::UnknownRelease(_) => return text!(lang, FaultOutOfRange),
                    VersionError::UnsupportedMode(release, mode) => (release, mode.to_string()),
                    VersionError::Level(error) => {
                        return crate::releases::level_error(lang, error);
                    }
                    VersionError::NoElr(release) => (release, "ELR".to_owned()),
                };
                text!(lang, FaultReleaseLacks { release: &release.to_string(), what: &what })
            }
            MistakeWord::NotInVersion(kafka) => {
                text!(lang, FaultNotInVersion { kafka: &kafka.label() })
            }
            MistakeWord::UnsupportedSetting => text!(lang, FaultUnsupportedSetting),
            MistakeWord::BelongsTo(statement) => text!(lang, FaultBelongsTo { statement }),
            MistakeWord::ConflictsWith(other) => text!(lang, FaultConflictsWith { other }),
            MistakeWord::NeedsSetting(setting) => text!(lang, FaultNeedsSetting { setting }),
            MistakeWord::DeliveryTimeout(least) => text!(lang, FaultDeliveryTimeout { least }),
            MistakeWord::Exceeds(other) => text!(lang, FaultExceeds { other }),
            MistakeWord::NoMirror => text!(lang, FaultNoMirror),
            MistakeWord::ThirdCluster => text!(lang, FaultThirdCluster),
            MistakeWord::NotOnTarget => text!(lang, FaultNotOnTarget),
            MistakeWord::OnlyBrokersRestart => text!(lang, FaultOnlyBrokersRestart),
            MistakeWord::TooLong(lines) => text!(lang, FaultTooLong { lines }),
        }
    }
}

impl AcceptedWord<'_> {
    /// What would be accepted.
    #[must_use]
    pub fn say(self, lang: Lang) -> String {
        match self {
            AcceptedWord::Exactly(word) => word.to_owned(),
            AcceptedWord::Number(least, most) => text!(lang, AcceptedNumber { least, most }),
            AcceptedWord::EndOfLine => text!(lang, AcceptedEndOfLine),
            AcceptedWord::BrokerName => text!(lang, AcceptedBrokerName),
            AcceptedWord::Rack => text!(lang, AcceptedRack),
            AcceptedWord::Size => text!(lang, AcceptedSize),
            AcceptedWord::Long(least) => text!(
                lang,
                AcceptedNumber { least: &least.to_string(), most: &i64::MAX.to_string() }
            ),
            AcceptedWord::Days(most) => text!(lang, AcceptedDays { most }),
            AcceptedWord::Speed => text!(lang, AcceptedSpeed),
            AcceptedWord::Throttle => text!(lang, AcceptedThrottle),
            AcceptedWord::Slug => text!(lang, AcceptedSlug),
            AcceptedWord::Text => text!(lang, AcceptedText),
            AcceptedWord::TopicName => text!(lang, AcceptedTopicName),
            AcceptedWord::RecordName => text!(lang, AcceptedRecordName),
            AcceptedWord::Duration => text!(lang, AcceptedDuration),
            AcceptedWord::Broker => text!(lang, AcceptedBroker),
            AcceptedWord::Partition => text!(lang, AcceptedPartition),
            AcceptedWord::Brokers => text!(lang, AcceptedBrokers),
            AcceptedWord::Generations => text!(lang, AcceptedGenerations),
            AcceptedWord::Count => text!(lang, AcceptedCount),
            AcceptedWord::EpochStart => text!(lang, AcceptedEpochStart),
            AcceptedWord::RecordInEpoch => text!(lang, AcceptedRecordInEpoch),
            AcceptedWord::Escape => text!(lang, AcceptedEscape),
        }
    }
}

/// A mistake with where, what was found and what was probably meant, as one line of text.
#[must_use]
pub fn sentence(
    lang: Lang,
    fault: MistakeWord<'_>,
    found: Option<&str>,
    accepted: &[AcceptedWord<'_>],
    suggestion: Option<&str>,
) -> String {
    let mut out = fault.say(lang);
    if let Some(found) = found {
        out.push_str(&template(lang, ": `{0}`", &[found.into()]));
    }
    out.push('.');
    if !accepted.is_empty() {
        let mut list = String::new();
        for (index, word) in accepted.iter().enumerate() {
            if index > 0 {
                list.push_str(", ");
            }
            list.push_str(&word.say(lang));
        }
        out.push(' ');
        out.push_str(&text!(lang, AcceptedHere { list: &list }));
    }
    if let Some(suggestion) = suggestion {
        out.push(' ');
        out.push_str(&text!(lang, DidYouMean { suggestion }));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mistake_says_what_stands_there_and_what_could() {
        let accepted = [AcceptedWord::Exactly("produce"), AcceptedWord::Exactly("until")];
        let say = |lang| {
            sentence(
                lang,
                MistakeWord::UnknownStatement,
                Some("prodce"),
                &accepted,
                Some("produce"),
            )
        };
        assert_eq!(
            say(Lang::Ko),
            "모르는 문장입니다: `prodce`. 쓸 수 있는 것: produce, until. 혹시 `produce`인가요?"
        );
        assert!(say(Lang::En).ends_with("Did you mean `produce`?"));
    }
}

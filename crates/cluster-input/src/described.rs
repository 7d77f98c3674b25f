//! Topics and partitions as Kafka's tools describe them, with the broker ids of the text. [`crate::paste`] reads them.

use std::fmt;

use crate::paste;

/// A topic as it is described.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct DescribedTopic {
    /// Its name.
    pub name: String,
    /// What its header lists behind `Configs:`; `None` where only lines of partitions are given.
    pub configs: Option<Vec<(String, String)>>,
    /// What `kafka-configs.sh` lists for it.
    pub settings: Vec<(String, String)>,
    /// Its partitions, as they come.
    pub partitions: Vec<DescribedPartition>,
}

/// A partition as it is described.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct DescribedPartition {
    /// Its number in the topic.
    pub number: u32,
    /// Who leads.
    pub leader: Option<u32>,
    /// The replicas in order, those that are being added or removed among them.
    pub replicas: Vec<u32>,
    /// The replicas in sync.
    pub isr: Vec<u32>,
    /// Those that are being added.
    pub adding: Vec<u32>,
    /// Those that are being removed.
    pub removing: Vec<u32>,
    /// The eligible leader replicas; `None` where the text has no such column.
    pub elr: Option<Vec<u32>>,
    /// The last known leader as the tool prints it: nothing, an id or -1.
    pub last_known_elr: Option<i64>,
}

/// Why a text is no description of topics. Lines are counted from 1.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DescriptionError {
    /// Which line.
    pub line: usize,
    /// What stands there.
    pub found: String,
    /// What would be right.
    pub wanted: Wanted,
}

/// What would be right in a description. In English by [`fmt::Display`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Wanted {
    /// A line as the tool prints it.
    DescribedLine,
    /// At least one partition.
    Partitions,
    /// At least one topic.
    Topics,
    /// A setting with its value.
    Setting,
    /// Each partition once.
    PartitionsOnce,
    /// A number behind `Partition:`.
    PartitionNumber,
    /// A broker, or nobody, behind `Leader:`.
    Leader,
    /// A list of brokers behind this word.
    Brokers(&'static str),
    /// Each broker of a list once.
    BrokersOnce,
    /// A leader and an ISR that are replicas.
    KnownReplicas,
    /// One broker behind `LastKnownElr:`.
    LastKnownLeader,
    /// This field, which a wrapped or truncated line lacks.
    Field(&'static str),
    /// A number after this field.
    Number(&'static str),
    /// A topic name.
    TopicName,
    /// The heading that says whose setting this is.
    SettingHeading,
    /// A partition as kcat prints it, below its topic.
    KcatPartition,
    /// A row with all its columns.
    WholeRow,
    /// Valid JSON or YAML.
    Syntax(&'static str),
    /// An input within the size limits.
    SmallerInput,
    /// An input within this limit.
    Within(Limit),
    /// The state in which the partition first appears.
    SameState { earlier_line: usize, is_in_earlier_input: bool },
    /// Any of the formats that are read.
    KnownFormat,
    /// A topic or a known log message, in an input without any other line.
    KnownContent,
    /// A version of the snapshot format that this release reads.
    SnapshotVersion,
    /// No second snapshot.
    OneSnapshot,
    /// A snapshot with a topic.
    VisibleTopics,
    /// Topics beside the sizes of their logs.
    TopicsOfSizes,
    /// Topics instead of a reassignment plan.
    TopicsOfPlan,
    /// Topics beside the output of the tool that was found.
    TopicsOfTool,
}

/// A limit on the size of the input.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    Bytes,
    Partitions,
    Brokers,
    SkippedLines,
    /// Strimzi's `Kafka` and `KafkaNodePool` resources.
    Resources,
    /// The partitions that differ in their replicas, ISR or settings.
    Simulations,
}

impl fmt::Display for Wanted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Wanted::DescribedLine => {
                "a line of `kafka-topics.sh --describe`, which begins with `Topic:`"
            }
            Wanted::Topics | Wanted::TopicsOfSizes | Wanted::TopicsOfPlan | Wanted::TopicsOfTool => {
                "what `kafka-topics.sh --describe` or `kafka-configs.sh --describe` prints of a topic"
            }
            Wanted::Setting => "a setting such as `min.insync.replicas=2`",
            Wanted::Partitions => "what `kafka-topics.sh --describe` prints, with its partitions",
            Wanted::PartitionsOnce => "each partition once",
            Wanted::PartitionNumber => "a number behind `Partition:`",
            Wanted::Leader => "a broker or `none` behind `Leader:`",
            Wanted::Brokers(word) => return write!(f, "brokers such as 0,1,2 behind `{word}`"),
            Wanted::BrokersOnce => "each broker once",
            Wanted::KnownReplicas => "a leader and an ISR that stand under `Replicas:`",
            Wanted::LastKnownLeader => "one broker behind `LastKnownElr:`",
            Wanted::Field(name) => return write!(f, "`{name}` (is the line wrapped or cut short?)"),
            Wanted::Number(name) => return write!(f, "a number after `{name}`"),
            Wanted::TopicName => "a topic name",
            Wanted::SettingHeading => "a heading of `kafka-configs.sh` above this setting",
            Wanted::KcatPartition => "a whole partition line of kcat below its topic",
            Wanted::WholeRow => "a whole row (is the line wrapped or cut short?)",
            Wanted::Syntax(format) => return write!(f, "valid {format}"),
            Wanted::SmallerInput | Wanted::Within(_) => "a smaller input",
            Wanted::SameState { earlier_line, .. } => {
                return write!(f, "each partition once, or in the same state as on line {earlier_line}");
            }
            Wanted::KnownFormat | Wanted::KnownContent => "a format that Highwater reads",
            Wanted::SnapshotVersion => return write!(f, "snapshot version {}", crate::snapshot::VERSION),
            Wanted::OneSnapshot => "one snapshot",
            Wanted::VisibleTopics => "a snapshot with at least one topic",
        })
    }
}

impl fmt::Display for DescriptionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let DescriptionError { line, found, wanted } = self;
        write!(f, "line {line}: expected {wanted}")?;
        if found.is_empty() { Ok(()) } else { write!(f, ", found \"{found}\"") }
    }
}

impl DescribedTopic {
    /// The value of a configuration, if the text names it. `kafka-configs.sh` is asked for nothing else, and goes first.
    #[must_use]
    pub fn config(&self, name: &str) -> Option<&str> {
        let mut configs = self.settings.iter().chain(self.configs.iter().flatten());
        configs.find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }
}

/// Reads a description of one or several topics.
///
/// # Errors
/// A [`DescriptionError`] that names the line and what would be right.
pub fn parse_description(text: &str) -> Result<Vec<DescribedTopic>, DescriptionError> {
    let topics = parse_topics(text)?;
    if topics.iter().all(|topic| topic.partitions.is_empty()) {
        let wanted = Wanted::Partitions;
        return Err(DescriptionError { line: 1, found: String::new(), wanted });
    }
    Ok(topics)
}

/// The same, but a topic may have no partition: `kafka-configs.sh` names none. A command that stands above its output, as a
/// terminal has it, is passed over.
///
/// # Errors
/// As [`parse_description`].
pub fn parse_topics(text: &str) -> Result<Vec<DescribedTopic>, DescriptionError> {
    Ok(paste::read(text)?.topics.into_iter().map(|topic| topic.described).collect())
}

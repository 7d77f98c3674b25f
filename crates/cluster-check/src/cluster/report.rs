//! The answer about a cluster, as data. Its sentences are plain text in one language.

use serde::{Deserialize, Serialize};

/// The whole answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Report {
    /// What was read, skipped and missing.
    pub input: InputSummary,
    /// The most important result, and what it depends on.
    pub headline: String,
    /// Whether the check passes in every possibility: of the restart or change if one was given, otherwise of the current state.
    pub passes: bool,
    /// What was checked, the worst first. `passes` is true unless one of these has failed or is not known.
    #[serde(default)]
    pub checks: Vec<Check>,
    /// The sentences of the headline.
    #[serde(default)]
    pub sentences: Vec<String>,
    /// The index in `findings` of the finding that the headline is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub main_finding: Option<usize>,
    /// What to do next.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub next: Option<NextAction>,
    /// The generations that were evaluated.
    pub generations: Vec<String>,
    /// What the input doesn't say although it matters.
    pub unknowns: Vec<OpenQuestion>,
    /// The brokers, by id.
    pub brokers: Vec<Broker>,
    /// The racks, by name.
    pub racks: Vec<Rack>,
    /// How to restart every broker.
    pub rolling_restart: RollingRestart,
    /// The questions in order. Each is answered by its notes and findings.
    pub sections: Vec<Section>,
    /// All findings, by question and then the worst first.
    pub findings: Vec<Finding>,
    /// The answer to [`Question::Advice`].
    pub recommendations: Vec<Recommendation>,
    /// What the simulation assumes.
    pub assumptions: Vec<String>,
    /// The answer to [`Question::Copy`], if the input has sizes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copy: Option<CopyEstimate>,
}

impl Report {
    /// The status that colours the verdict, unless every check has passed or was not needed.
    #[must_use]
    pub fn worst_status(&self) -> Option<CheckStatus> {
        let worst = self.checks.iter().map(|check| check.status).max();
        worst.filter(|status| *status > CheckStatus::NotChecked)
    }
}

/// What was read, skipped and missing.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct InputSummary {
    /// One sentence for each of the three that applies.
    pub lines: Vec<String>,
    /// The number of topics.
    pub topics: usize,
    /// The number of partitions whose state was read.
    pub partitions: usize,
    /// The numbers of the skipped lines.
    pub skipped: Vec<usize>,
    /// Everything that is missing.
    pub missing: Vec<String>,
    /// The brokers that a snapshot lists as running, but could not connect to.
    #[serde(default)]
    pub unreached_brokers: Vec<u32>,
}

/// Something that the input doesn't say.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Unknown {
    /// The brokers' version.
    Version,
    /// Whether ELR is enabled, or who is in it.
    Elr,
    /// An inherited `min.insync.replicas`.
    MinIsr,
    /// An inherited `unclean.leader.election.enable`.
    Unclean,
    /// Whether stopped brokers shut down cleanly, or lost unflushed records.
    Unflushed,
    /// Which nodes are controllers.
    Quorum,
    /// The partitions that are missing.
    Partitions,
    /// Which replicas of an offline partition were last in sync.
    Isr,
}

/// An unknown, and how to settle it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OpenQuestion {
    /// Which one.
    pub unknown: Unknown,
    /// Its name for people.
    pub text: String,
    /// The command that settles it.
    pub command: String,
}

/// The state of a broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum BrokerState {
    /// It runs, and all its replicas are in sync or being added.
    Up,
    /// It runs, and is missing from some ISR.
    Lagging,
    /// Nothing in the input shows that it runs.
    Down,
    /// It is in [`Options::down`](super::Options::down).
    TakenDown,
}

/// What an event would do to the cluster, from best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Risk {
    /// Nothing, in every possibility.
    Safe,
    /// That depends on something which the input doesn't say.
    Unknown,
    /// Partitions or the quorum are unavailable until recovery.
    StopsWrites,
    /// Acknowledged records are lost, or a partition stays offline.
    LosesData,
}

/// A broker, and what its loss would do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Broker {
    /// Its `node.id`.
    pub id: u32,
    /// Its `broker.rack`.
    pub rack: Option<String>,
    /// Its state.
    pub state: BrokerState,
    /// How many replicas it has.
    pub replicas: usize,
    /// How many partitions it leads in the input.
    pub leaders: usize,
    /// The risk of a controlled restart, or of starting it if it is down.
    pub restart: Risk,
    /// The risk of its worst single fault.
    pub loss: Risk,
    /// Its restart and fault findings, as indices into [`Report::findings`].
    pub findings: Vec<usize>,
    /// Its log directories, if the input lists them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk: Option<DiskUse>,
}

/// A rack, and what its loss would do.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Rack {
    /// Its name.
    pub name: String,
    /// Its brokers.
    pub brokers: Vec<u32>,
    /// Its controllers that are no brokers.
    #[serde(default)]
    pub controllers: Vec<u32>,
    /// The risk of a power loss on all of them.
    pub loss: Risk,
}

/// The steps of a rolling restart.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RollingRestart {
    /// Brokers that must run and catch up first.
    pub wait_for: Vec<u32>,
    /// Brokers to restart then, one at a time.
    pub order: Vec<u32>,
    /// Brokers whose restart is not known to be safe even then.
    pub blocked: Vec<u32>,
}

/// An operator's question.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Question {
    /// What is broken now?
    Now,
    /// Which brokers can be restarted?
    Restart,
    /// What would one broker's failure lose?
    Faults,
    /// What would losing a rack do?
    Racks,
    /// What does the plan or setting risk?
    Change,
    /// What should be changed?
    Advice,
    /// How long does the plan or the replaced broker take to copy its data?
    Copy,
}

/// The heading and summary of an answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Section {
    /// The question.
    pub question: Question,
    /// Its heading.
    pub title: String,
    /// Sentences that go above its findings.
    pub notes: Vec<String>,
    /// Sentences that go below them: what to do.
    pub actions: Vec<String>,
}

/// What happens to a partition, from mildest to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Effect {
    /// A reassignment is in progress.
    Reassigning,
    /// A replica is outside the ISR.
    UnderReplicated,
    /// An ISR that is already below the minimum shrinks further.
    ShrinksIsr,
    /// It already rejects writes, and loses its leader.
    StopsReads,
    /// Writes with `acks=all` fail.
    StopsWrites,
    /// It has no leader.
    Offline,
    /// The controllers have no majority.
    LosesQuorum,
    /// The controller rejects the change.
    Rejected,
    /// It can't be simulated.
    Unknown,
    /// Its logs diverge.
    Diverges,
    /// It has no leader even when every broker is back.
    StaysOffline,
    /// The newest acknowledged records are lost.
    LosesNewest,
    /// All records are lost.
    LosesAll,
}

/// An effect on a group of partitions. [`Analysis::scenario`](super::Analysis::scenario) plays it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Finding {
    /// The question that it answers.
    pub question: Question,
    /// The finding as a sentence.
    pub text: String,
    /// The faults that each cause it, such as `crash`.
    pub events: Vec<String>,
    /// What happens.
    pub effect: Effect,
    /// The brokers that the fault strikes, one at a time unless they are a rack.
    pub brokers: Vec<u32>,
    /// The rack that is lost.
    pub rack: Option<String>,
    /// The affected partitions.
    pub topics: Vec<TopicPartitions>,
    /// Empty if it holds in every possibility.
    pub depends_on: Vec<Unknown>,
}

/// Some partitions of a topic.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct TopicPartitions {
    /// The topic.
    pub topic: String,
    /// Their numbers.
    pub partitions: Vec<u32>,
}

/// A recommended change.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Recommendation {
    /// What to change and why, and what to wait for.
    pub text: String,
    /// The topics.
    pub topics: Vec<String>,
    /// Shell commands; none unless the change passed the simulation.
    pub commands: Vec<String>,
    /// The file that the commands read.
    pub plan: Option<PlanFile>,
    /// What its plan copies, if the input has sizes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub copy: Option<CopyEstimate>,
}

/// A reassignment plan.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct PlanFile {
    /// The file name in the commands.
    pub name: String,
    /// Its content.
    pub json: String,
}

/// What a plan or a replaced broker copies. An absent value is unknown.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CopyEstimate {
    /// The bytes that are known to be left to copy.
    pub bytes: u64,
    /// The throttle that the times assume, in bytes per second.
    pub throttle: Option<u64>,
    /// One of which the writes take at most half.
    pub sufficient_throttle: Option<u64>,
    pub min_seconds: Option<u64>,
    pub max_seconds: Option<u64>,
    pub finishes: Option<bool>,
    pub fits: Option<bool>,
}

/// What an operator should do about an answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct NextAction {
    pub text: String,
    pub command: Option<String>,
}

/// One check of an answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Check {
    pub name: CheckName,
    pub status: CheckStatus,
    /// The name for people.
    pub title: String,
    /// What the status rests on, or what is missing. The most important entry comes first.
    pub evidence: Vec<String>,
    /// The command whose output would supply what is missing.
    pub command: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CheckName {
    Input,
    Replicas,
    Quorum,
    DiskSpace,
    CopyTime,
    Throttles,
    Logs,
    Racks,
    Files,
}

/// From best to worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CheckStatus {
    Passed,
    /// The input has nothing about the subject, and the answer does not need it.
    NotChecked,
    /// The check passes, but has found something that is not healthy.
    Warning,
    /// The answer depends on something that the input does not show.
    NotKnown,
    Failed,
}

impl CheckStatus {
    /// Whether a check with this status allows a yes.
    #[must_use]
    pub fn passes(self) -> bool {
        self < CheckStatus::NotKnown
    }
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct DiskUse {
    pub log_bytes: u64,
    /// How full the fullest volume is.
    pub used_percent: Option<u8>,
    /// Whether a volume is nearly full, or fills soon.
    pub is_at_risk: bool,
    pub offline_directories: usize,
}

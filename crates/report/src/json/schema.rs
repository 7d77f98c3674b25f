//! The structure of `run --json`. Field names are a public interface.

use highwater_assessment::assessment::Assessment;
use highwater_protocol::lag::Millis;
use highwater_scenario::{RunOutcome, Timeline};
use serde::Serialize;

use super::fact::Field;
use super::metric::MetricChange;
use super::outcome::{AssumptionEntry, CaptionEntry, DeviationEntry};
use super::storyboard::StoryboardReport;
use super::verdict::VerdictEntry;
use crate::version::Version;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RunReport<'a> {
    pub(super) scenario: String,
    #[serde(flatten)]
    pub(super) version: Version,
    pub(super) digest: String,
    pub(super) state_digest: String,
    pub(super) time: Millis,
    pub(super) quiet: bool,
    pub(super) script: Script,
    pub(super) outcome: RunOutcome,
    #[serde(serialize_with = "crate::json::assessment::serialize")]
    pub(super) assessment: Assessment,
    pub(super) deviations: Vec<DeviationEntry>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) assumptions: Vec<AssumptionEntry>,
    pub(super) captions: Vec<CaptionEntry>,
    pub(super) storyboard: StoryboardReport,
    pub(super) expectations: Vec<ExpectationResult>,
    pub(super) predictions: Vec<PredictionResult>,
    pub(super) brokers: Vec<BrokerState>,
    pub(super) partitions: Vec<Option<PartitionState>>,
    pub(super) producer: ProducerState,
    pub(super) consumer: Option<ConsumerState>,
    pub(super) verdicts: Vec<VerdictEntry>,
    pub(super) metrics: Vec<MetricChange>,
    #[serde(serialize_with = "super::serialize_events")]
    pub(super) events: &'a Timeline,
}

#[derive(Serialize)]
#[serde(tag = "end", rename_all = "kebab-case")]
pub(crate) enum Script {
    Finished,
    Stuck { line: u32, condition: String },
    Stopped { line: u32, condition: String },
    Refused { line: u32, reason: String },
    TooLong { line: u32 },
}

#[derive(Serialize)]
pub(super) struct ExpectationResult {
    pub(super) line: u32,
    pub(super) text: String,
    pub(super) held: &'static str,
    pub(super) found: Option<String>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct PredictionResult {
    #[serde(flatten)]
    pub(super) subject: PredictionSubject,
    pub(super) position: usize,
    pub(super) revealed_at: usize,
    pub(super) answer: PredictionAnswer,
}

#[derive(Serialize)]
#[serde(tag = "asks", content = "of", rename_all = "kebab-case")]
pub(super) enum PredictionSubject {
    Leader(u16),
    Hw(u32, u16),
    EpochEnd(u32, u16),
    Lost(String),
    Done(String),
    Acked(String),
    Offset(String),
}

#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum PredictionAnswer {
    Leader(Option<u32>),
    Number(u32),
    Holds(bool),
    Absent,
}

#[derive(Serialize)]
pub(super) struct BrokerState {
    pub(super) id: u32,
    pub(super) state: &'static str,
    pub(super) stopped: Option<&'static str>,
    pub(super) fenced: bool,
    pub(super) epoch: Option<u32>,
    pub(super) replicas: Vec<Option<ReplicaState>>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ReplicaState {
    pub(super) partition: String,
    pub(super) leo: u32,
    pub(super) hw: u32,
    pub(super) lso: u32,
    pub(super) log_start: u32,
    pub(super) epochs: Vec<EpochEntry>,
    pub(super) log: Vec<LogRecord>,
}

#[derive(Serialize)]
pub(super) struct EpochEntry {
    pub(super) epoch: u32,
    pub(super) start: u32,
}

#[derive(Serialize)]
pub(super) struct LogRecord {
    pub(super) offset: u32,
    pub(super) record: String,
    pub(super) epoch: u32,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct PartitionState {
    pub(super) partition: String,
    pub(super) leader: Option<u32>,
    pub(super) leader_epoch: u32,
    pub(super) partition_epoch: u32,
    pub(super) isr: Vec<u32>,
    pub(super) elr: Vec<u32>,
    pub(super) last_known_elr: Vec<u32>,
    pub(super) replicas: Vec<u32>,
}

#[derive(Serialize)]
pub(super) struct ProducerState {
    pub(super) acked: Vec<ProducedBatch>,
    pub(super) refused: Vec<ProducedBatch>,
    pub(super) unknown: Vec<ProducedBatch>,
    pub(super) pending: Vec<ProducedBatch>,
}

#[derive(Serialize)]
pub(super) struct ProducedBatch {
    pub(super) name: String,
    pub(super) records: u32,
    pub(super) partition: String,
    pub(super) acks: &'static str,
    pub(super) error: Option<&'static str>,
}

#[derive(Serialize)]
pub(super) struct ConsumerState {
    pub(super) partition: String,
    pub(super) position: u32,
}

#[derive(Serialize)]
pub(super) struct EventEntry {
    pub(super) id: u32,
    pub(super) at: Millis,
    pub(super) cause: Option<u32>,
    pub(super) kind: &'static str,
    pub(super) fields: Field,
}

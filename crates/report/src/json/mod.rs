//! A run as JSON: its end state, what producers were told, verdicts, metrics, events.
//!
//! Names and shapes here are for other people's scripts; they change only with care.

pub(crate) mod assessment;
mod fact;
mod metric;
pub(crate) mod outcome;
pub(crate) mod schema;
pub(crate) mod storyboard;
mod verdict;

use highwater_assessment::assessment::Assessment;
use highwater_engine::broker::{Broker, Process};
use highwater_engine::ledger::{Batch, ProduceOutcome};
use highwater_engine::{Cluster, Event, PartitionId};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::{BrokerId, ErrorCode, RecordId};
use highwater_scenario::condition::Condition;
use highwater_scenario::model::Scenario;
use highwater_scenario::{
    Expectation, Held, PredictedValue, Prediction, ScriptEnd, Subject, Timeline,
};
use highwater_storyboard::Storyboard;
use serde::{Serialize, Serializer};

use schema::{
    BrokerState, ConsumerState, EpochEntry, EventEntry, ExpectationResult, LogRecord,
    PartitionState, PredictionAnswer, PredictionResult, PredictionSubject, ProducedBatch,
    ProducerState, ReplicaState, RunReport, Script,
};

/// JSON with line breaks and one at the end.
pub fn pretty(report: &impl Serialize) -> String {
    // `Value` sorts the keys, so the output does not depend on the order of fields.
    let value = serde_json::to_value(report).expect("reports have only string keys");
    format!("{value:#}\n")
}

/// The whole report.
pub(crate) fn of(timeline: &Timeline) -> RunReport<'_> {
    let cluster = timeline.last();
    RunReport {
        scenario: timeline.model().slug().to_string(),
        version: cluster.initial_kafka().into(),
        digest: format!("{:016x}", cluster.events_digest()),
        state_digest: format!("{:016x}", cluster.digest()),
        time: cluster.now(),
        quiet: cluster.is_quiet(),
        script: script(timeline.script_end(), timeline.model()),
        outcome: timeline.outcome(),
        assessment: Assessment::of(timeline),
        deviations: outcome::deviations(timeline),
        assumptions: outcome::assumptions(timeline),
        captions: outcome::captions(timeline),
        storyboard: storyboard::of(&Storyboard::new(timeline.clone(), None)),
        expectations: timeline
            .expectations()
            .iter()
            .map(|found| expectation(found, timeline.model()))
            .collect(),
        predictions: timeline.predictions().map(|it| prediction(it, cluster.node_ids())).collect(),
        brokers: cluster.brokers().iter().map(|b| broker(cluster, b)).collect(),
        partitions: cluster.partitions().map(|id| partition(cluster, id)).collect(),
        producer: producer(cluster),
        consumer: cluster.consumer().map(|consumer| ConsumerState {
            partition: cluster.config().partition_name(consumer.partition),
            position: consumer.position.0,
        }),
        verdicts: verdict::all(cluster),
        metrics: metric::all(&timeline.state_at(0), cluster),
        events: timeline,
    }
}

pub(crate) fn script(end: &ScriptEnd, scenario: &Scenario) -> Script {
    match end {
        ScriptEnd::Finished => Script::Finished,
        ScriptEnd::Stuck { line, condition } => {
            Script::Stuck { line: *line, condition: scenario.format_condition(condition) }
        }
        ScriptEnd::Stopped { line, condition } => {
            Script::Stopped { line: *line, condition: scenario.format_condition(condition) }
        }
        ScriptEnd::Refused { line, refusal } => {
            Script::Refused { line: *line, reason: refusal.message(scenario.node_ids()) }
        }
        ScriptEnd::TooLong { line } => Script::TooLong { line: *line },
    }
}

fn expectation(expectation: &Expectation, scenario: &Scenario) -> ExpectationResult {
    let text = |condition: &Condition| scenario.format_condition(condition);
    let held = match expectation.held {
        Held::Yes => "yes",
        Held::No => "no",
        Held::NotForThisGeneration => "not-for-this-generation",
        Held::NotReached => "not-reached",
    };
    ExpectationResult {
        line: expectation.line,
        text: scenario.format_expectation(expectation),
        held,
        found: expectation.found.as_ref().map(text),
    }
}

/// What the script asks its reader, and the answer.
fn prediction(prediction: &Prediction, ids: &NodeIds) -> PredictionResult {
    let subject = match &*prediction.subject {
        Subject::Leader(partition) => PredictionSubject::Leader(partition.0),
        Subject::HighWatermark(broker, partition) => {
            PredictionSubject::Hw(ids.get(*broker), partition.0)
        }
        Subject::EpochEnd(epoch, partition) => PredictionSubject::EpochEnd(epoch.0, partition.0),
        Subject::Lost(record) => PredictionSubject::Lost(record.to_string()),
        Subject::Acked(record) => PredictionSubject::Acked(record.to_string()),
        Subject::Offset(record) => PredictionSubject::Offset(record.to_string()),
        Subject::Done(record) => PredictionSubject::Done(record.to_string()),
    };
    let answer = match prediction.truth {
        PredictedValue::Leader(leader) => PredictionAnswer::Leader(leader.map(|id| ids.get(id))),
        PredictedValue::Number(number) => PredictionAnswer::Number(number),
        PredictedValue::Lost(holds) | PredictedValue::Acked(holds) => {
            PredictionAnswer::Holds(holds)
        }
        PredictedValue::Absent => PredictionAnswer::Absent,
    };
    PredictionResult {
        subject,
        position: prediction.position,
        revealed_at: prediction.revealed_at,
        answer,
    }
}

/// Broker numbers as a list.
pub(crate) fn ids<'a>(
    cluster: &Cluster,
    brokers: impl IntoIterator<Item = &'a BrokerId>,
) -> Vec<u32> {
    brokers.into_iter().map(|id| cluster.node_ids().get(*id)).collect()
}

fn broker(cluster: &Cluster, broker: &Broker) -> BrokerState {
    let state = match broker.process {
        Process::Running => "running",
        Process::Starting => "starting",
        Process::ShuttingDown => "shutting-down",
        Process::Down(_) => "down",
    };
    let stopped = match broker.process {
        Process::Down(how) => Some(how.name()),
        _ => None,
    };
    BrokerState {
        id: cluster.node_ids().get(broker.id),
        state,
        stopped,
        fenced: cluster.standing(broker.id) == BrokerStanding::Fenced,
        epoch: broker.epoch.map(|epoch| epoch.0),
        replicas: broker.replicas.keys().map(|id| replica(cluster, broker, *id)).collect(),
    }
}

fn replica(cluster: &Cluster, broker: &Broker, id: PartitionId) -> Option<ReplicaState> {
    let replica = broker.replica(id)?;
    let log = &replica.log;
    // A replica before 0.11 has no such file, whatever its log says of the records' epochs.
    let cached = cluster.kafka().has_epoch_cache();
    let epochs = log.epochs().entries().iter().filter(|_| cached);
    let epochs = epochs.map(|entry| EpochEntry { epoch: entry.epoch.0, start: entry.start.0 });
    let records = log.entries().iter().zip(log.start().0..);
    let records = records.filter(|(entry, _)| entry.record != RecordId::GAP);
    let records = records.map(|(entry, offset)| LogRecord {
        offset,
        record: cluster.ledger().record_name(entry.record),
        epoch: entry.epoch.0,
    });
    Some(ReplicaState {
        partition: cluster.config().partition_name(id),
        leo: log.end().0,
        hw: log.high_watermark().0,
        lso: cluster.last_stable(broker.id, id).0,
        log_start: log.start().0,
        epochs: epochs.collect(),
        log: records.collect(),
    })
}

fn partition(cluster: &Cluster, id: PartitionId) -> Option<PartitionState> {
    let known = cluster.registration(id)?;
    Some(PartitionState {
        partition: cluster.config().partition_name(id),
        leader: known.leader.map(|leader| cluster.node_ids().get(leader)),
        leader_epoch: known.leader_epoch.0,
        partition_epoch: known.partition_epoch.0,
        isr: ids(cluster, &known.isr),
        elr: ids(cluster, &known.elr),
        last_known_elr: ids(cluster, &known.last_known_elr.leader()),
        replicas: ids(cluster, &known.replicas),
    })
}

/// What the producer was told of what it wrote; preloaded records were nobody's to write.
fn producer(cluster: &Cluster) -> ProducerState {
    let preloads = &cluster.config().preloads;
    let batches: Vec<&Batch> = cluster
        .ledger()
        .batches()
        .map(|(_, batch)| batch)
        .filter(|batch| preloads.iter().all(|preload| preload.name != batch.name))
        .collect();
    let told = |pick: fn(ProduceOutcome) -> Option<Option<ErrorCode>>| -> Vec<ProducedBatch> {
        let picked = batches.iter().filter_map(|batch| Some((batch, pick(batch.outcome)?)));
        picked
            .map(|(batch, error)| ProducedBatch {
                name: batch.name.to_string(),
                records: batch.count,
                partition: cluster.config().partition_name(batch.partition),
                acks: batch.acks.name(),
                error: error.map(ErrorCode::name),
            })
            .collect()
    };
    ProducerState {
        acked: told(|outcome| matches!(outcome, ProduceOutcome::Acked(_)).then_some(None)),
        refused: told(|outcome| match outcome {
            ProduceOutcome::Refused(error) => Some(Some(error)),
            _ => None,
        }),
        unknown: told(|outcome| match outcome {
            ProduceOutcome::Unknown(error) => Some(Some(error)),
            _ => None,
        }),
        pending: told(|outcome| matches!(outcome, ProduceOutcome::Pending).then_some(None)),
    }
}

/// Each event is converted when it is written, since a long run has millions.
fn serialize_events<S: Serializer>(timeline: &Timeline, out: S) -> Result<S::Ok, S::Error> {
    out.collect_seq(timeline.events().map(|found| event(timeline.last(), found)))
}

fn event(cluster: &Cluster, event: &Event) -> EventEntry {
    EventEntry {
        id: event.id.0,
        at: event.at,
        cause: event.cause.map(|cause| cause.0),
        kind: event.fact.name(),
        fields: fact::fields(cluster, &event.fact),
    }
}

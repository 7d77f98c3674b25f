//! What the engine says of a scenario, in the words of a recording.

pub(crate) mod totals;

use highwater_engine::mirror::Site;
use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_engine::ledger::{Batch, ProduceOutcome};
use highwater_engine::transactions::TransactionPart;
use highwater_protocol::control::PartitionRegistration;
use highwater_protocol::controller::MetadataRecord;
use highwater_protocol::lag::Millis;
use highwater_protocol::version::Release;
use highwater_protocol::{KafkaVersion, PartitionId, RecordId};
use highwater_scenario::Settings;
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::{Action, Fit, Timeline};

use crate::metadata_loss::LossReport;
use crate::names::names_of;
use crate::plans;
use crate::releases::OWN_CLIENTS;
use crate::segments::MARKER;
use crate::tiers;
use crate::witness::{self, Occasion, Witness, is_internal, log, state_line};

/// How long a cluster gets at the end of a script to finish what is under way.
pub(crate) const SETTLE_MS: Millis = 3_000;

/// The version of the Java clients that the lab runs beside these brokers.
pub(crate) fn client_release(kafka: KafkaVersion) -> Option<Release> {
    let [major, minor] = OWN_CLIENTS;
    kafka
        .release()
        .map(|own| if own >= Release(major, minor) { own } else { Release::LAST_WITH_ZOOKEEPER })
}

/// A scenario with those clients, unless it names others.
fn with_lab_clients(scenario: &Scenario, kafka: KafkaVersion) -> Scenario {
    let older = client_release(kafka).filter(|client| Some(*client) != kafka.client_release());
    scenario.clone().with_client_release(scenario.config().client_release.or(older))
}

/// Plays a scenario in the engine as the lab is asked to; `is_second` takes the second side of its contrast.
///
/// # Errors
/// Why the scenario can't be played.
pub fn run(
    scenario: &Rc<Scenario>,
    kafka: impl Into<KafkaVersion>,
    settings: Settings,
    is_second: bool,
) -> Result<Timeline, String> {
    let kafka = kafka.into();
    let scenario = &Rc::new(with_lab_clients(scenario, kafka));
    let mut settings = settings.with_kafka(kafka);
    if is_second {
        let [_, second] = scenario.contrast().ok_or("it doesn't compare two settings")?;
        settings = settings.over(&second);
    }
    let settings = settings.without_defaults(scenario);
    let play =
        if scenario.fit(&settings) == Fit::Changed { Timeline::run } else { Timeline::run_strict };
    play(Rc::clone(scenario), settings).map_err(|error| error.to_string())
}

/// The position after the script's last line. The run itself continues until the cluster is quiet.
pub(crate) fn script_end(run: &Timeline) -> usize {
    run.executed().last().map_or(0, |last| last.position)
}

/// Plays a scenario in the engine and tells what it did.
///
/// # Errors
/// Why the scenario can't be played.
pub fn record(scenario: &Rc<Scenario>, kafka: impl Into<KafkaVersion>) -> Result<Witness, String> {
    let kafka = kafka.into();
    let overrides = Settings::of_kafka(kafka);
    let timeline = Timeline::run_strict(Rc::new(settled(scenario)), overrides)
        .map_err(|error| error.to_string())?;
    let mut witness = record_cluster(scenario, &timeline);
    if plans::has_totals(scenario) {
        return Ok(totals::predict(scenario, kafka)?.replace_records(witness));
    }
    if let Some(target) = crate::target::of(scenario) {
        witness.add_target(record_cluster(&target, &timeline.showing(Site::Target)));
    }
    Ok(witness)
}

fn record_cluster(scenario: &Scenario, timeline: &Timeline) -> Witness {
    let (last, kafka) = (timeline.last(), timeline.last().kafka());
    let partitions: Vec<(PartitionId, String)> =
        last.partitions().map(|id| (id, scenario.partition_name(id))).collect();
    let mut witness = Witness {
        played: Occasion {
            scenario: scenario.slug().to_string(),
            generation: kafka.name(),
            ..Occasion::default()
        },
        states: partitions.iter().map(|(_, name)| (name.clone(), Vec::new())).collect(),
        heard: heard(last),
        ..Witness::default()
    };
    if let Some(loss) = LossReport::of_engine(last) {
        return Witness { logs: loss.lines(scenario.node_ids()), ..witness };
    }
    let mut known: Vec<Option<PartitionRegistration>> = vec![None; partitions.len()];
    let mut offset = timeline.state_at(0).metadata_offset();
    for position in 0..=timeline.len() {
        let cluster = timeline.state_at(position);
        let update =
            cluster.metadata_since(std::mem::replace(&mut offset, cluster.metadata_offset()));
        for (place, (id, name)) in partitions.iter().enumerate() {
            let now = cluster.registration(*id).filter(|_| plans::exists(name, scenario, kafka));
            if now != known[place].as_ref() {
                let before = std::mem::replace(&mut known[place], now.cloned());
                let before = before.filter(|it| kafka.reassigns_in_steps() && it.is_reassigning());
                let steps = before
                    .map(|it| intermediate_states(it, *id, &update.records))
                    .unwrap_or_default();
                let line = |it: &PartitionRegistration| {
                    state_line(it, it.leader_epoch.0, scenario.node_ids())
                };
                witness.states[place].1.extend(steps.iter().chain(now).map(line));
            }
        }
    }
    let own = partitions.iter().filter(|(_, name)| !is_internal(name));
    witness.logs = own.clone().flat_map(|(id, name)| logs(last, *id, name)).collect();
    if let Some(group) = scenario.group() {
        let topic = |id| scenario.partition(id).map(|(topic, _)| &topic.name);
        let read = own.filter(|(id, _)| topic(*id) == topic(group.topic));
        let offset = |id| last.committed(id).map(|at| u64::from(at.0));
        let committed = read.map(|(id, name)| (name.as_str(), offset(*id)));
        witness.group = witness::group(committed, done_in(timeline).into_iter());
    }
    witness.describe =
        if kafka.uses_zookeeper() || !last.brokers().iter().any(|it| it.has_process()) {
            Vec::new()
        } else {
            let text = highwater_kafka_output::describe(last);
            let lines = text.lines().filter(|line| !line.contains("Topic: __"));
            lines.map(str::to_owned).collect()
        };
    witness
}

/// The states between the records of one step. ZooKeeper has each of them, when a reassignment ends or is replaced.
fn intermediate_states(
    mut state: PartitionRegistration,
    id: PartitionId,
    records: &[MetadataRecord],
) -> Vec<PartitionRegistration> {
    let mut states = Vec::new();
    for record in records {
        if let MetadataRecord::PartitionChange { partition, change } = record
            && *partition == id
        {
            state = state.merge(change);
            states.push(state.clone());
        }
    }
    states.pop();
    states
}

/// The scenario with some time behind its end: a real cluster isn't looked at in the same millisecond either.
fn settled(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    let line = scenario.script().last().map_or(1, |last| last.line + 1);
    scenario.script_mut().push(Statement::on_line(line, Action::Wait(SETTLE_MS)));
    scenario
}

fn logs(cluster: &Cluster, partition: PartitionId, name: &str) -> Vec<(String, String)> {
    let remote = cluster
        .remote_segments(partition)
        .flat_map(|it| it.entries.iter().zip(u64::from(it.base.0)..));
    let mut logs = Vec::from_iter(tiers::recorded(
        name,
        remote.map(|(it, offset)| (it.epoch.0, offset, name_of(cluster, it.record))).collect(),
    ));
    for broker in cluster.brokers() {
        let Some(replica) = broker.replica(partition) else { continue };
        let id = cluster.node_ids().get(broker.id);
        let has_epochs = cluster.kafka().has_epoch_cache();
        let entries = replica.log.range(replica.log.local_start(), replica.log.end()).iter();
        // Compaction leaves gaps.
        let records = entries
            .filter(|entry| entry.record != RecordId::GAP)
            .map(|entry| (name_of(cluster, entry.record), has_epochs.then_some(entry.epoch.0)));
        logs.push((format!("{name} at {id}"), log(&records.collect::<Vec<_>>())));
        if has_epochs {
            let entries = replica.log.epochs().entries().iter();
            let lines = entries.map(|entry| format!("{}:{}", entry.epoch, entry.start));
            logs.push((format!("{name} epochs at {id}"), lines.collect::<Vec<_>>().join(" ")));
        }
    }
    logs
}

fn name_of(cluster: &Cluster, record: RecordId) -> String {
    match cluster.ledger().batch_of(record) {
        Some((id, place)) => {
            let batch = cluster.ledger().batch(id);
            if matches!(batch.part, TransactionPart::Marker(..)) {
                return MARKER.to_owned();
            }
            if 1 < batch.count { format!("{}{place}", batch.name) } else { batch.name.to_string() }
        }
        None => "?".to_owned(),
    }
}

/// Whether a producer wrote it: no marker of a transaction, and no offset of a group.
pub(crate) fn is_produced(cluster: &Cluster, batch: &Batch) -> bool {
    let offsets = cluster.config().group.map(|group| group.offsets);
    !matches!(batch.part, TransactionPart::Marker(..)) && Some(batch.partition) != offsets
}

/// How often the work on each record was done.
fn done(cluster: &Cluster) -> impl Iterator<Item = (String, u32)> {
    let batches = cluster.ledger().batches().map(|(_, batch)| batch);
    batches.filter(|batch| is_produced(cluster, batch)).flat_map(|batch| {
        let names = names_of(&batch.name, batch.count).into_iter();
        let times = |id| cluster.ledger().outside.times_done(RecordId(id));
        names.zip((batch.first.0..).map(times))
    })
}

fn heard(cluster: &Cluster) -> Vec<(String, String)> {
    let mut heard: Vec<(String, String)> = cluster
        .ledger()
        .batches()
        .filter(|(id, batch)| is_produced(cluster, batch) && !cluster.ledger().is_external(*id))
        .map(|(_, batch)| {
            let told = match batch.outcome {
                ProduceOutcome::Pending => "pending".to_owned(),
                ProduceOutcome::Acked(_) => "acked".to_owned(),
                ProduceOutcome::Refused(error) | ProduceOutcome::Unknown(error) => {
                    error.to_string()
                }
            };
            (batch.name.to_string(), told)
        })
        .collect();
    heard.sort_unstable();
    heard
}

/// How often each record of a run was processed in the cluster that is shown. The engine's target also counts the source's work.
fn done_in(run: &Timeline) -> Vec<(String, u32)> {
    let Some(pair) = run.pair() else { return done(run.last()).collect() };
    let [source, target] = [pair.source, pair.target].map(|it| BTreeMap::from_iter(done(it)));
    let own = |name: &String| {
        let [earlier, all] = [&source, &target].map(|it| it.get(name).copied().unwrap_or(0));
        (
            name.clone(),
            if run.shown() == Site::Source { earlier } else { all.saturating_sub(earlier) },
        )
    };
    source.keys().chain(target.keys().filter(|it| !source.contains_key(*it))).map(own).collect()
}

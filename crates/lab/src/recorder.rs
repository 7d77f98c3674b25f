//! Writes down what a real cluster did.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::thread;
use std::time::Duration;

use highwater_protocol::LeaderEpoch;
use highwater_scenario::condition::RecordRef;

use crate::clients::ProducerNews;
use crate::engine::SETTLE_MS;
use crate::failure::{LabFailure, LabResult};
use crate::group_sight::pairs;
use crate::members::{Diary, GROUP};
use crate::metadata_loss::LossReport;
use crate::play::{Performance, PlayPlan};
use crate::sight::told;
use crate::witness::{self, Occasion, Witness, is_internal, log, state_line};
use crate::{mirror, tiers};

/// What the cluster did, as a recording.
pub(crate) fn witness(plan: &PlayPlan, played: &mut Performance) -> LabResult<Witness> {
    thread::sleep(Duration::from_millis(SETTLE_MS));
    let registrations = played.cluster.registrations(&mut played.clients)?.clone();
    let mut witness = Witness {
        played: Occasion {
            scenario: witness::with_settings(plan.scenario.slug(), &plan.settings),
            is_second: plan.is_second,
            generation: plan.kafka.name(),
            kafka: plan.release.version.clone(),
            date: today()?,
        },
        ..Witness::default()
    };
    let ids = plan.scenario.node_ids();
    heard(played, &mut witness)?;
    if let Some(loss) = LossReport::of_cluster(&mut played.cluster, &mut played.clients)? {
        witness.logs = loss.lines(ids);
        return Ok(witness);
    }
    let partitions: Vec<_> =
        played.names.partitions().map(|(id, name)| (id, name.to_owned())).collect();
    for (id, name) in partitions {
        let epoch = |real| played.names.epoch(id, real);
        let lines = registrations.of(&name).iter().enumerate().map(|(index, known)| {
            let mut line = state_line(known, epoch(known.leader_epoch).0, ids);
            if registrations.is_directory_assignment(&name, index) {
                line.push_str(witness::DIRECTORY_ASSIGNED);
            }
            line
        });
        witness.states.push((name.clone(), lines.collect()));
        if is_internal(&name) {
            continue;
        }
        witness.logs.extend(tiers::recorded(&name, tiers::remote_records(&name)));
        for broker in played.cluster.brokers() {
            let Some(disk) = played.cluster.disk(broker).filter(|disk| disk.has(&name)) else {
                continue;
            };
            let records = disk
                .log(&name)
                .into_iter()
                .map(|record| (record.value, record.epoch.map(|real| epoch(LeaderEpoch(real)).0)));
            let records: Vec<_> = records.collect();
            witness.logs.push((format!("{name} at {}", ids.get(broker)), log(&records)));
            if plan.kafka.has_epoch_cache() {
                let lines = disk.epochs(&name).into_iter();
                let lines = lines.map(|line| format!("{}:{}", epoch(line.epoch), line.start));
                let lines: Vec<String> = lines.collect();
                witness
                    .logs
                    .push((format!("{name} epochs at {}", ids.get(broker)), lines.join(" ")));
            }
        }
    }
    if let Some(totals) = &played.totals {
        return Ok(totals.replace_records(witness));
    }
    if plan.scenario.group().is_some() {
        witness.group = group(plan, played)?;
    }
    if is_down(played) {
        // Brokers that stop at once are fenced in any order.
        witness.states.clear();
    } else if !plan.release.uses_zookeeper() {
        let servers = played.cluster.addresses();
        let words = ["--bootstrap-server", &servers, "--describe"];
        let text = played.clients.tool(plan.release.topic_tool(), &words)?;
        // Transactions bring a topic of their own.
        let is_internal = |line: &&str| line.contains("Topic: __") || mirror::is_own_topic(line);
        witness.describe =
            text.lines().filter(|line| !is_internal(line)).map(str::to_owned).collect();
    }
    if let Some(target) = &mut played.cluster.target {
        witness.add_target(target.record()?);
    }
    Ok(witness)
}

fn group(plan: &PlayPlan, played: &mut Performance) -> LabResult<Vec<(String, String)>> {
    let diary = Diary::read(GROUP);
    let committed = if is_down(played) {
        String::new()
    } else {
        played.clients.ask(&["committed", GROUP])?.told()
    };
    let committed = pairs(&committed);
    let names = &played.names;
    let offset = |name| committed.get(name).and_then(|offset| offset.parse().ok());
    let topic = |id| plan.scenario.partition(id).map(|(topic, _)| &topic.name);
    let read = plan.scenario.group().and_then(|group| topic(group.topic));
    let ours = names.partitions().filter(|(id, _)| topic(*id) == read);
    let records = names.partitions().flat_map(|(id, _)| names.records_in(id));
    let done = records.map(|name| (name.clone(), diary.times_done(&name)));
    Ok(witness::group(ours.map(|(_, name)| (name, offset(name))), done))
}

fn heard(played: &mut Performance, witness: &mut Witness) -> LabResult<()> {
    let batches: Vec<String> = played.names.batches().map(str::to_owned).collect();
    for batch in batches {
        let record = RecordRef { batch: batch.as_str().into(), place: None };
        let mut worst = ProducerNews::Acked;
        for name in played.names.records(&record) {
            match played.clients.heard(&name)? {
                ProducerNews::Acked => {}
                heard => worst = heard,
            }
        }
        witness.heard.push((batch, told(&worst)));
    }
    Ok(())
}

fn today() -> LabResult<String> {
    let output = Command::new("date").args(["--utc", "+%F"]).output();
    let output = output.map_err(LabFailure::while_to("ask for the date"))?;
    Ok(String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

/// Keeps a recording, by Kafka's version.
pub(crate) fn keep(witness: &Witness, recordings: &Path) -> LabResult<()> {
    let folder = recordings.join(&witness.played.kafka);
    fs::create_dir_all(&folder).map_err(LabFailure::while_to("make a folder for recordings"))?;
    fs::write(folder.join(format!("{}.txt", witness.played.name())), witness.to_string())
        .map_err(LabFailure::while_to("keep a recording"))
}

fn is_down(played: &mut Performance) -> bool {
    !played.cluster.brokers().into_iter().any(|it| played.cluster.runs(it))
}

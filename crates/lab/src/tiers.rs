//! Tiered storage on a real cluster, with Kafka's own `LocalTieredStorage` in a folder that all brokers share.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use highwater_scenario::condition::Claim;
use highwater_scenario::model::Scenario;
use highwater_scenario::script::TopicSetup;

use crate::failure::{LabFailure, LabResult};
use crate::files::FOLDER;
use crate::releases::{Release, number};
use crate::room::run;
use crate::sight::{Observer, Sight, is, same};
use crate::{jars, segments, witness};

/// The least and the most that a batch of one record takes, if its name has two to four letters.
const BATCH_BYTES: [u64; 2] = [70, 72];

fn store() -> PathBuf {
    Path::new(FOLDER).join("remote-storage")
}

/// The brokers reach the store through this link.
fn link() -> String {
    format!("{FOLDER}/remote-storage-link")
}

pub(crate) fn set_reachable(is_reachable: bool) -> LabResult<()> {
    fs::create_dir_all(store()).map_err(LabFailure::while_to("create remote storage"))?;
    run(
        "ln",
        &[
            "-sfn",
            &if is_reachable { store() } else { "/dev/null".into() }.to_string_lossy(),
            &link(),
        ],
    )
}

pub(crate) fn plugin(release: &Release, cache: &Path) -> LabResult<PathBuf> {
    let version = &release.version;
    let classifier = if number(version) < [4, 4] { "test" } else { "test-fixtures" };
    jars::extra(
        format!("{version}-tiers"),
        vec![format!("org.apache.kafka:kafka-storage:{version}:{classifier}")],
        release,
        cache,
    )
}

pub(crate) fn broker_settings(scenario: &Scenario) -> Vec<(String, String)> {
    let own = &scenario.config().broker_settings;
    let fixed = [
        ("remote.log.storage.system.enable", "true"),
        (
            "remote.log.storage.manager.class.name",
            "org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
        ),
        ("remote.log.metadata.manager.listener.name", "PLAINTEXT"),
        ("rlmm.config.remote.log.metadata.topic.num.partitions", "1"),
        ("rlmm.config.remote.log.metadata.topic.min.isr", "1"),
    ];
    let others = [
        ("rsm.config.dir", Some(link())),
        (
            "rlmm.config.remote.log.metadata.topic.replication.factor",
            Some(scenario.brokers().len().to_string()),
        ),
        (
            "remote.log.manager.task.interval.ms",
            own.remote_log_task_interval.map(|it| it.to_string()),
        ),
        (
            "follower.fetch.last.tiered.offset.enable",
            own.fetches_last_tiered_offset.then(|| "true".to_owned()),
        ),
        // With one batch per fetch, followers roll their segments where the leader does.
        ("replica.fetch.max.bytes", (!scenario.has_sizes()).then(|| "1".to_owned())),
    ];
    let all = fixed.map(|(name, value)| (name, Some(value.to_owned()))).into_iter().chain(others);
    all.filter_map(|(name, value)| Some((name.to_owned(), value?))).collect()
}

/// They take the place of earlier settings of the same name.
pub(crate) fn topic_settings(scenario: &Scenario, topic: &TopicSetup) -> Vec<String> {
    let Some(tiering) = scenario.config().tiering.get(&topic.name).filter(|it| it.is_enabled)
    else {
        return Vec::new();
    };
    let [least, most] = BATCH_BYTES.map(|size| move |records: u32| u64::from(records) * size);
    let limits = [
        ("internal.segment.bytes", topic.retention.segment.map(most)),
        ("retention.bytes", topic.retention.size.map(least)),
        ("local.retention.bytes", tiering.local_bytes.or(tiering.local_records.map(least))),
        ("local.retention.ms", tiering.local_time),
    ];
    limits
        .into_iter()
        .filter_map(|(name, value)| Some(format!("{name}={}", value?.cast_signed())))
        .chain(["remote.storage.enable=true".to_owned()])
        .collect()
}

/// A record in remote storage: its epoch, its offset and its name.
pub(crate) type RemoteRecord = (u32, u64, String);

pub(crate) fn remote_records(partition: &str) -> BTreeSet<RemoteRecord> {
    let folders =
        fs::read_dir(store().join("kafka-tiered-storage")).into_iter().flatten().flatten();
    let own =
        folders.filter(|it| it.file_name().to_string_lossy().starts_with(&format!("{partition}-")));
    own.flat_map(|it| segments::records(&it.path()))
        .map(|it| (it.epoch.unwrap_or(0), it.offset, it.value))
        .collect()
}

/// A recording's line for them.
pub(crate) fn recorded(
    partition: &str,
    records: BTreeSet<RemoteRecord>,
) -> Option<(String, String)> {
    let records = Vec::from_iter(records.into_iter().map(|(epoch, _, name)| (name, Some(epoch))));
    (!records.is_empty())
        .then(|| (format!("{partition} in remote storage"), witness::log(&records)))
}

impl Observer<'_> {
    pub(crate) fn tiers(&mut self, claim: &Claim) -> LabResult<Sight> {
        Ok(match *claim {
            Claim::Remote(ref record) => {
                let stored = remote_records(self.names.partition(self.names.home(record)));
                is(
                    self.names
                        .records(record)
                        .iter()
                        .all(|name| stored.iter().any(|it| it.2 == *name)),
                    "no remote segment has it",
                )
            }
            Claim::LocalStart(id, broker, wanted) => {
                let name = self.names.partition(id);
                self.cluster.disk(broker).map_or(Sight::Hidden, |disk| {
                    same(
                        &disk.log(name).first().map_or_else(|| disk.end(name), |it| it.offset),
                        wanted,
                    )
                })
            }
            Claim::Uploaded(id, wanted) => {
                self.has_offset(id, "tiered", i64::from(wanted.0) - 1)?
            }
            _ => Sight::Hidden,
        })
    }
}

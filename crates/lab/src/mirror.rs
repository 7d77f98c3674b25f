//! A real MirrorMaker 2 in dedicated mode, and what can be seen of it.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use highwater_protocol::mirror::MirrorSettings;
use highwater_protocol::read::Isolation;
use highwater_scenario::condition::{Claim, MirrorClaim};

use crate::cluster::RealCluster;
use crate::delay::SlowMachine;
use crate::failure::{LabFailure, LabResult};
use crate::files::{self, FOLDER};
use crate::jars;
use crate::network::Machine;
use crate::releases::Release;
use crate::room::wait_for;
use crate::segments::ByteReader;
use crate::sight::{Observer, Sight, same};
use crate::target::Target;

/// The release whose rules the engine has, whatever the brokers run.
const VERSION: &str = "4.3.1";

pub(crate) fn jars(release: &Release, cache: &Path) -> LabResult<PathBuf> {
    let artifacts = vec![
        format!("org.apache.kafka:connect-mirror:{VERSION}"),
        "org.apache.logging.log4j:log4j-slf4j-impl:2.25.5".to_owned(),
    ];
    jars::extra(format!("{VERSION}-mirror"), artifacts, release, cache)
}

/// Whether a line of `kafka-topics.sh --describe` is about one of its own topics.
pub(crate) fn is_own_topic(line: &str) -> bool {
    line.contains(".internal\t") || line.contains("heartbeats\t")
}

/// Starts it, and waits until its task reads.
pub(crate) fn start(cluster: &mut RealCluster) -> LabResult<()> {
    let Some((target, config)) = cluster.target.as_ref().zip(cluster.config().mirror) else {
        return Ok(());
    };
    fs::write(
        format!("{FOLDER}/{}", files::properties_of(Machine::Mirror)),
        properties(cluster, target, config.settings),
    )
    .map_err(LabFailure::while_to("configure MirrorMaker"))?;
    let starts = || {
        fs::read_to_string(files::printed_by(Machine::Mirror))
            .unwrap_or_default()
            .matches("topic-partitions source->target")
            .count()
    };
    let before = starts();
    cluster.launch(Machine::Mirror)?;
    if wait_for(Duration::from_secs(180), || before < starts()) {
        return Ok(());
    }
    Err(LabFailure::new(format!(
        "MirrorMaker did not start:\n{}",
        files::last_words(Machine::Mirror)
    )))
}

/// Delays every packet between MirrorMaker and the source's brokers, until the cluster ends.
pub(crate) fn delay_link(cluster: &RealCluster) -> LabResult<()> {
    let Some(config) = cluster.config().mirror.filter(|config| config.delay > 0) else {
        return Ok(());
    };
    let brokers = Vec::from_iter(cluster.brokers().iter().copied().map(Machine::Broker));
    SlowMachine::begin(Machine::Mirror, &brokers, Duration::from_millis(config.delay)).map(drop)
}

fn properties(cluster: &RealCluster, target: &Target, settings: MirrorSettings) -> String {
    let mut text = String::new();
    let mut set = |name: &str, value: &dyn std::fmt::Display| _ = writeln!(text, "{name}={value}");
    set("clusters", &"source,target");
    set("source.bootstrap.servers", &cluster.addresses());
    set("target.bootstrap.servers", &target.servers());
    set("source->target.enabled", &true);
    set("emit.heartbeats.enabled", &false);
    set("replication.factor", &settings.replication_factor);
    set("offset.lag.max", &settings.max_offset_lag);
    set("target.offset.flush.interval.ms", &settings.flush_interval);
    set("emit.checkpoints.interval.seconds", &settings.checkpoint_seconds);
    set("sync.group.offsets.enabled", &settings.syncs_group_offsets);
    set("sync.group.offsets.interval.seconds", &settings.group_sync_seconds);
    set("source.consumer.receive.buffer.bytes", &settings.receive_buffer.cast_signed());
    set("source.consumer.max.partition.fetch.bytes", &settings.partition_fetch_max);
    if settings.keeps_topic_names {
        set(
            "replication.policy.class",
            &"org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
        );
    }
    if settings.isolation == Isolation::ReadCommitted {
        set("source.consumer.isolation.level", &"read_committed");
    }
    // The engine assumes that the group is known, that a restart is immediate, and that these topics are available while a broker runs.
    set("refresh.groups.interval.seconds", &2);
    set("target.scheduled.rebalance.max.delay.ms", &0);
    set("target.plugin.discovery", &"service_load");
    set("offset-syncs.topic.replication.factor", &cluster.brokers().len());
    for topic in [
        "checkpoints.topic",
        "heartbeats.topic",
        "offset.storage",
        "status.storage",
        "config.storage",
    ] {
        set(&format!("{topic}.replication.factor"), &target.own.brokers().len());
    }
    set("target.offset.storage.partitions", &1);
    set("target.status.storage.partitions", &1);
    text
}

impl Observer<'_> {
    pub(crate) fn mirror(&mut self, claim: &Claim) -> LabResult<Sight> {
        let Some(target) = &mut self.cluster.target else { return Ok(Sight::Hidden) };
        let servers = target.servers();
        let mut read = |partition: &str| -> LabResult<Vec<[Vec<u8>; 2]>> {
            // Each read starts a consumer, which a busy machine can't afford many times a second.
            std::thread::sleep(Duration::from_millis(300));
            let (topic, number) = partition.rsplit_once('-').unwrap_or_default();
            let told = self.clients.ask(&["dump", &servers, topic, number])?.told();
            Ok(told
                .split(' ')
                .filter_map(|it| it.split_once(':'))
                .map(|(key, value)| [key, value].map(from_hex))
                .collect())
        };
        let (found, wanted) = match claim {
            Claim::OnTarget(claim) => return target.look(claim),
            Claim::Mirrored(record, copies) => {
                let log = read(&target.own.partition_name(self.names.home(record)))?;
                (
                    self.names
                        .records(record)
                        .iter()
                        .map(|name| {
                            log.iter().filter(|[_, value]| value == name.as_bytes()).count() as u64
                        })
                        .min(),
                    *copies,
                )
            }
            Claim::Mirror(MirrorClaim::Position(id, offset)) => (
                read("mm2-offsets.source.internal-0")?
                    .iter()
                    .filter_map(position)
                    .rfind(|it| it.0 == self.names.partition(*id))
                    .map(|it| it.1),
                offset.0,
            ),
            Claim::Mirror(MirrorClaim::Checkpoint(id, offset)) => (
                read("source.checkpoints.internal-0")?
                    .iter()
                    .filter_map(checkpoint)
                    .rfind(|it| it.0 == target.own.partition_name(*id))
                    .map(|it| it.1),
                offset.0,
            ),
            _ => return Ok(Sight::Hidden),
        };
        Ok(same(&found.map_or("none".to_owned(), |it| it.to_string()), wanted))
    }
}

fn from_hex(text: &str) -> Vec<u8> {
    (0..text.len() / 2)
        .filter_map(|it| u8::from_str_radix(&text[2 * it..2 * it + 2], 16).ok())
        .collect()
}

/// A source partition, and the offset after the one that Connect has stored for it.
fn position(record: &[Vec<u8>; 2]) -> Option<(String, u64)> {
    let [key, value] = record
        .each_ref()
        .map(|it| serde_json::from_slice::<serde_json::Value>(it).unwrap_or_default());
    key[1].get("cluster")?;
    Some((
        format!("{}-{}", key[1]["topic"].as_str()?, key[1]["partition"]),
        value["offset"].as_u64()? + 1,
    ))
}

/// A target partition and the group's offset in it. Source: `Checkpoint`.
fn checkpoint(record: &[Vec<u8>; 2]) -> Option<(String, u64)> {
    let [mut key, mut value] = record.each_ref().map(|it| ByteReader(it));
    let [_group, topic] = [(); 2].map(|()| key.number(2).and_then(|size| key.text(size as usize)));
    // A version and the source offset come first.
    value.skip(2 + 8)?;
    Some((format!("{}-{}", topic?, key.number(4)?), value.number(8)?))
}

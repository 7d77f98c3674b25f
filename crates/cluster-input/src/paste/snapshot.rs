//! Reads the file of `highwater snapshot`. An absent fact stays unknown.

use std::collections::{BTreeMap, BTreeSet};

use highwater_protocol::sorting::InsertAll;
use highwater_protocol::version::{MetadataMode, Release};
use serde::Deserialize;

use super::inventory::{self, BrokerSetting};
use super::inventory::{
    BrokerFact, ClusterFact, Directory, Listing, Log, Member, Origin, PartitionFact,
};
use super::quorum::Lag;
use super::reader::Reader;
use super::throttles::REPLICAS;
use super::{Doubt, MIN_ISR, Parsed, UNCLEAN, error, error_about, excerpt};
use crate::described::{DescribedPartition, Wanted};
use crate::snapshot::{
    Absence, FORMAT, Fact, Freshness, LogDir, Mode, Quorum, QuorumMember, Setting, Settings,
    Snapshot, Source, VERSION,
};

/// Whether a text has a snapshot's first field.
pub(super) fn is_in(text: &str) -> bool {
    let is_value = |(start, _): (usize, &str)| {
        let key = text[..start].strip_suffix('"').and_then(|it| it.trim_end().strip_suffix(':'));
        key.is_some_and(|key| key.trim_end().ends_with("\"format\""))
    };
    text.contains(FORMAT) && text.match_indices(FORMAT).any(is_value)
}

impl Reader {
    pub(super) fn snapshot(&mut self, json: &str) -> Parsed<()> {
        #[derive(Deserialize)]
        struct Header {
            version: u32,
        }
        self.end_record()?;
        let parsed = serde_json::from_str::<Snapshot>(json);
        // Another version may have other fields.
        let version = match &parsed {
            Ok(snapshot) => snapshot.version,
            Err(_) => {
                serde_json::from_str::<Header>(json)
                    .map_err(|cause| self.invalid_json(&cause))?
                    .version
            }
        };
        if version != VERSION {
            return Err(error_about(self.line, &version.to_string(), Wanted::SnapshotVersion));
        }
        let mut snapshot = parsed.map_err(|cause| self.invalid_json(&cause))?;
        self.add_samples(&snapshot)?;
        if self.latest_snapshot.as_ref().is_some_and(|latest| snapshot.taken_at < *latest) {
            return Ok(());
        }
        if self.paste.taken_at.replace(excerpt(&snapshot.taken_at)).is_some() {
            return Err(error(self.line, &snapshot.taken_at, Wanted::OneSnapshot));
        }
        self.paste.sources.insert("highwater snapshot");
        self.paste
            .inventory
            .origins
            .insert(self.line, Origin::Snapshot(excerpt(&snapshot.taken_at)));
        self.add_cluster(ClusterFact::RacksListed);
        self.snapshot_version(&snapshot)?;
        self.snapshot_brokers(&snapshot)?;
        drop(snapshot.brokers.take());
        self.snapshot_topics(&mut snapshot)?;
        doubts(&snapshot).for_each(|doubt| self.add_cluster(ClusterFact::Doubt(doubt)));
        Ok(())
    }

    fn snapshot_version(&mut self, snapshot: &Snapshot) -> Parsed<()> {
        if let Ok(releases) = snapshot.release.get() {
            // A newer Highwater may have written a release that this one lacks.
            let parse = |name: &str| {
                let numbers = name.split_once('.');
                let release =
                    numbers.and_then(|it| Some(Release(it.0.parse().ok()?, it.1.parse().ok()?)));
                release
                    .map(Release::nearest)
                    .ok_or_else(|| error(self.line, name, Wanted::Number("release")))
            };
            let (oldest, newest) = (parse(&releases.oldest)?, parse(&releases.newest)?);
            self.add_cluster(ClusterFact::Releases(oldest.min(newest)..=newest.max(oldest)));
        }
        if let Ok(mode) = snapshot.metadata_mode.get() {
            self.add_cluster(ClusterFact::Mode(match mode {
                Mode::ZooKeeper => MetadataMode::ZooKeeper,
                Mode::KRaft => MetadataMode::KRaft,
            }));
        }
        if let Ok(levels) = snapshot.features.get() {
            self.snapshot_features(levels);
        }
        Ok(())
    }

    fn snapshot_brokers(&mut self, snapshot: &Snapshot) -> Parsed<()> {
        let brokers = self.required(&snapshot.brokers, "brokers")?;
        self.add_running_brokers(brokers.iter().map(|broker| broker.id).collect());
        let fenced = snapshot.fenced_brokers.get().into_iter().flatten();
        let all = fenced.map(|it| (it.id, &it.rack, false));
        for (id, rack, is_running) in all.chain(brokers.iter().map(|it| (it.id, &it.rack, true))) {
            self.add_status(id, is_running);
            self.set_rack(id, &excerpt(rack.as_deref().unwrap_or_default()));
        }
        // A snapshot whose topics lack these settings did not request the brokers' rates either.
        let mut topics = snapshot.topics.get().into_iter().flatten();
        let has_throttles = topics
            .any(|topic| topic.settings.get().is_ok_and(|all| all.contains_key(REPLICAS[0].0)));
        let mut defaults = BTreeSet::new();
        for broker in brokers {
            if has_throttles && broker.settings.get().is_ok() {
                self.add_broker(broker.id, BrokerFact::SettingsListed);
            }
            if let Some(Ok(dirs)) = broker.log_dirs.as_ref().map(Fact::get) {
                self.snapshot_directories(broker.id, dirs);
            }
            for (name, Setting { value, source }) in broker.settings.get().into_iter().flatten() {
                if *source == Source::DynamicDefaultBrokerConfig {
                    defaults.insert((name, value));
                    continue;
                }
                let is_dynamic = *source == Source::DynamicBrokerConfig;
                let setting = BrokerSetting {
                    name: name.clone(),
                    value: excerpt(value),
                    listing: Listing::All,
                    is_dynamic,
                };
                self.paste.inventory.add_rate(Some(broker.id), self.line, name, value);
                self.paste.inventory.add_setting(broker.id, self.line, setting);
            }
        }
        for (name, value) in defaults {
            self.paste.inventory.add_rate(None, self.line, name, value);
            self.add_default(name, &excerpt(value));
        }
        if let (Ok(Mode::ZooKeeper), Ok(id)) =
            (snapshot.metadata_mode.get(), snapshot.controller.get())
        {
            self.add_cluster(ClusterFact::Controller((*id).try_into().ok()));
        }
        let fetching_nodes =
            snapshot.quorum.get().ok().and_then(|quorum| self.snapshot_quorum(quorum));

        let mut unreachable: Vec<u32> =
            brokers.iter().filter(|it| it.is_unreached()).map(|it| it.id).collect();
        self.paste.unreached.clone_from(&unreachable);
        // Through a tunnel only one broker can be reached, but so it is a moment after the others have crashed.
        // A quorum that fails to answer points to the crash.
        let has_failed = matches!(snapshot.quorum.get(), Err(Absence::TimedOut | Absence::Failed));
        if brokers.len() - unreachable.len() <= 1 && !has_failed {
            let fetching = snapshot.still_fetching.as_ref().and_then(|fact| fact.get().ok());
            let unconfirmed: Vec<u32> = unreachable
                .extract_if(.., |id| fetching_nodes.as_ref().is_none_or(|ids| ids.contains(id)))
                .filter(|id| !fetching.is_some_and(|ids| ids.contains(id)))
                .collect();
            if !unconfirmed.is_empty() {
                self.add_cluster(ClusterFact::Doubt(Doubt::NotReached(unconfirmed)));
            }
        }
        unreachable.into_iter().for_each(|id| self.add_broker(id, BrokerFact::Unreachable));
        Ok(())
    }

    fn snapshot_directories(&mut self, broker: u32, log_dirs: &[LogDir]) {
        for (directory, log_dir) in (0..=u16::MAX).zip(log_dirs) {
            for (topic, number, size, is_future) in log_dir.logs() {
                let log = Log { broker, directory, size, is_future, is_behind: false };
                self.paste.inventory.topic(topic).add(number, self.line, PartitionFact::Log(log));
            }
        }
        let directories = log_dirs.iter().map(|log_dir| Directory {
            path: log_dir.path.clone(),
            error: log_dir.error.as_deref().map(excerpt),
            total_bytes: log_dir.total_bytes,
            usable_bytes: log_dir.usable_bytes,
            is_cordoned: log_dir.is_cordoned,
        });
        self.add_broker(broker, BrokerFact::Directories(directories.collect()));
    }

    /// Returns the nodes that fetch from the quorum's leader, if it has one.
    fn snapshot_quorum(&mut self, quorum: &Quorum) -> Option<BTreeSet<u32>> {
        let Some(leader) =
            quorum.voters.iter().find(|voter| voter.id.try_into() == Ok(quorum.leader))
        else {
            let voters =
                quorum.voters.iter().map(|voter| Member::new(voter.id, None, -1, -1)).collect();
            self.add_cluster(ClusterFact::Quorum(inventory::Quorum {
                voters,
                ..Default::default()
            }));
            self.add_cluster(ClusterFact::Controller(None));
            return None;
        };
        let member = |node: &QuorumMember| {
            let lag = Lag::new(
                leader.log_end_offset.saturating_sub(node.log_end_offset),
                node.last_caught_up_timestamp,
                leader.last_caught_up_timestamp,
            );
            let directory = node.directory_id.as_deref();
            Member::new(node.id, directory, node.last_fetch_timestamp, leader.last_fetch_timestamp)
                .with_lag(lag)
        };
        let [voters, observers] = [&quorum.voters, &quorum.observers]
            .map(|nodes| Vec::from_iter(nodes.iter().map(member)));
        let fetching = voters
            .iter()
            .chain(&observers)
            .filter(|node| node.may_fetch)
            .map(|node| node.id)
            .collect();
        let described = inventory::Quorum {
            leader: Some(leader.id),
            voters,
            observers: Some(observers),
            slowest_voter: None,
        };
        self.add_cluster(ClusterFact::Quorum(described));
        Some(fetching)
    }

    fn snapshot_topics(&mut self, snapshot: &mut Snapshot) -> Parsed<()> {
        let elr: Option<BTreeMap<_, _>> = (snapshot.elr.get().ok())
            .map(|all| all.iter().map(|it| ((&it.topic, it.partition), it)).insert_all());
        let moves = snapshot.reassignments.get().into_iter().flatten();
        let moves: BTreeMap<_, _> = moves.map(|it| ((&it.topic, it.partition), it)).insert_all();
        if self.required(&snapshot.topics, "topics")?.is_empty() {
            return Err(error_about(self.line, "topics: []", Wanted::VisibleTopics));
        }
        for topic in snapshot.topics.take().into_iter().flatten() {
            let index = self.topic(&topic.name, self.line)?;
            let pasted = &mut self.paste.topics[index];
            pasted.described.partitions.reserve_exact(topic.partitions.len());
            pasted.partition_count = topic.partitions.len().try_into().ok();
            for (name, Setting { value, source }) in relevant(&topic.settings) {
                pasted.described.settings.push((name.clone(), excerpt(value)));
                pasted.note_source(name, *source);
            }
            for (name, setting) in topic.settings.get().into_iter().flatten() {
                self.paste.inventory.add_throttled(&topic.name, self.line, name, &setting.value);
            }
            for partition in topic.partitions {
                let key = (&topic.name, partition.partition);
                let (eligible, moving) = (elr.as_ref().map(|all| all.get(&key)), moves.get(&key));
                let described = DescribedPartition {
                    number: partition.partition,
                    leader: partition.leader.try_into().ok(),
                    replicas: partition.replicas,
                    isr: partition.isr,
                    adding: moving.map(|it| it.adding.clone()).unwrap_or_default(),
                    removing: moving.map(|it| it.removing.clone()).unwrap_or_default(),
                    elr: eligible.map(|it| it.map(|it| it.elr.clone()).unwrap_or_default()),
                    last_known_elr: eligible
                        .flatten()
                        .and_then(|it| it.last_known_elr.first())
                        .map(|id| (*id).into()),
                };
                self.partition(index, described, &partition.offline, self.line).map_err(
                    |mut cause| {
                        cause.found = excerpt(&format!(
                            "{}-{}: {}",
                            topic.name, partition.partition, cause.found
                        ));
                        cause
                    },
                )?;
            }
        }
        Ok(())
    }

    fn required<'a, T>(&self, fact: &'a Fact<T>, name: &str) -> Parsed<&'a T> {
        fact.get().map_err(|_| error_about(self.line, name, Wanted::Field("value")))
    }
}

fn relevant(settings: &Fact<Settings>) -> impl Iterator<Item = (&String, &Setting)> {
    settings
        .get()
        .into_iter()
        .flatten()
        .filter(|(name, _)| matches!(name.as_str(), MIN_ISR | UNCLEAN))
}

fn doubts(snapshot: &Snapshot) -> impl Iterator<Item = Doubt> {
    let hidden = match snapshot.hidden_partitions.get() {
        Ok(0) => None,
        Ok(count) => Some(Doubt::HiddenPartitions(*count)),
        Err(why) => Some(Doubt::MayHideTopics(excerpt(&snapshot.hidden_partitions.request), why)),
    };
    let freshness = match snapshot.freshness.get() {
        Ok(Freshness::CaughtUp | Freshness::Confirmed | Freshness::OnlyBroker) => None,
        Ok(Freshness::Behind) => Some(Doubt::Behind),
        Ok(Freshness::Differs) => Some(Doubt::Differs),
        Err(_) => Some(Doubt::Unconfirmed),
    };
    let controller = match snapshot.metadata_mode.get() {
        Ok(Mode::ZooKeeper) => None,
        _ => snapshot.quorum.get().err().map(Doubt::NoQuorum),
    };
    let listener = snapshot.partitions_without_listener.get().ok().filter(|count| **count > 0);
    // Before 2.4 they can't be listed, and look like replicas that are out of sync.
    let moves = snapshot.reassignments.get().err().filter(|why| *why != Absence::Unsupported);
    [
        hidden,
        freshness,
        controller,
        listener.copied().map(Doubt::MissingListener),
        moves.map(Doubt::NoReassignments),
    ]
    .into_iter()
    .flatten()
}

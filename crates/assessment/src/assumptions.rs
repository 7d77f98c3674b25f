//! What a run assumes, where its result depends on that.

use std::rc::Rc;

use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_messages::{Lang, capacity, releases as words};
use highwater_protocol::KafkaVersion;
use highwater_protocol::buffer::REBOOTSTRAP_AFTER;
use highwater_protocol::lag::Millis;
use highwater_protocol::log_config::{LogSetting, Rejection};
use highwater_protocol::retention::{DEFAULT_TIME, UNLIMITED_TIME};
use highwater_protocol::transactions::ID_EXPIRATION;
use highwater_protocol::version::Release;
use highwater_scenario::Timeline;

use crate::assessment::{Measure, short_duration};
use crate::comparison::Comparison;

/// The smallest part of a preload whose deletion is worth a remark.
const NOTICEABLE_PERCENT: u128 = 5;

/// Something that a run assumes, and that can be different on a real cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Assumption {
    /// The preload of this topic is new at the start. Retention would have deleted older data sooner.
    PreloadAge(Rc<str>),
    /// A topic has a value that this release rejects.
    InvalidConfig(KafkaVersion, LogSetting, Rejection),
    /// MirrorMaker has the rules of a later release than this one.
    MirrorRelease(KafkaVersion),
    /// Traffic without `producers` has left a member of the ISR behind. A few producers would have slowed down.
    ManyProducers,
    /// The broker with this id is elected as soon as it returns with a new disk. Kafka does so only if the broker has reported
    /// its directories before it is unfenced. Source: `ReplicationControlManager.handleAssignReplicasToDirs`.
    DirectoryReport(String),
    /// Traffic without `producers` has buffered more than one producer can. A few producers would have blocked.
    LargeBuffers,
    /// The producer has discarded its metadata because every broker was down. When Kafka's producer does so varies.
    Rebootstrap,
    /// A consumer behind an isolated leader has asked another broker for metadata. Kafka's consumer asks the broker with the
    /// fewest requests of those that it is connected to. Source: `NetworkClient.leastLoadedNode`.
    FreshMetadata,
    /// A producer has begun a transaction after so long that Kafka would have removed its transactional id.
    TransactionalIdKept,
    /// The brokers have several log directories, which this version's finalized level does not support.
    LogDirsAtOldLevel(KafkaVersion),
    /// `follower.fetch.last.tiered.offset.enable` is set, and the finalized level is too low for it.
    LastTieredOffsetAtOldLevel,
    /// Tiered storage was turned off, which this release accepts but does not support. The log start offset moves at once.
    TieringTurnedOff(KafkaVersion),
}

impl Assumption {
    /// The assumptions of a run.
    #[must_use]
    pub fn of(run: &Timeline) -> Vec<Assumption> {
        invalid_configs(run)
            .into_iter()
            .chain(settings_at_old_level(run))
            .chain(tiering_turned_off(run))
            .chain(preload_age(run))
            .chain(mirror_release(run))
            .chain(if_any_cluster(run, Cluster::assumes_many_producers, Assumption::ManyProducers))
            .chain(if_any_cluster(run, Cluster::assumes_large_buffers, Assumption::LargeBuffers))
            .chain(if_any_cluster(run, Cluster::assumes_rebootstrap, Assumption::Rebootstrap))
            .chain(if_any_cluster(run, Cluster::assumes_fresh_metadata, Assumption::FreshMetadata))
            .chain(directory_report(run))
            .chain(transactional_id_kept(run))
            .collect()
    }

    /// Whether the gain or the cost below a picture can depend on the assumption. A late report only lengthens an outage,
    /// which is not mentioned beside a loss.
    fn affects(&self, comparison: &Comparison) -> bool {
        let is_about_loss = comparison.drawbacks().contains(&Measure::Lost)
            && comparison
                .gains()
                .iter()
                .all(|gain| matches!(gain, Measure::Storage | Measure::AckTime));
        !(is_about_loss && matches!(self, Assumption::DirectoryReport(_)))
    }

    /// The assumption's `kind` in JSON.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Assumption::InvalidConfig(..)
            | Assumption::LogDirsAtOldLevel(_)
            | Assumption::LastTieredOffsetAtOldLevel => "invalid-config",
            Assumption::TieringTurnedOff(_) => "tiering-turned-off",
            Assumption::PreloadAge(_) => "preload-age",
            Assumption::MirrorRelease(_) => "mirror-release",
            Assumption::ManyProducers => "many-producers",
            Assumption::LargeBuffers => "large-buffers",
            Assumption::Rebootstrap => "rebootstrap",
            Assumption::FreshMetadata => "fresh-metadata",
            Assumption::DirectoryReport(_) => "directory-report",
            Assumption::TransactionalIdKept => "transactional-id-kept",
        }
    }

    #[must_use]
    pub fn text(&self, lang: Lang) -> String {
        match self {
            &Assumption::InvalidConfig(kafka, setting, rejection) => {
                let name = setting.name();
                match rejection {
                    Rejection::Exceeds(other) => {
                        words::rejects_above(lang, kafka, name, other.name())
                    }
                    Rejection::OutOfRange(least, most) => {
                        words::rejects_outside(lang, kafka, name, least, most)
                    }
                    Rejection::Compacted => {
                        words::rejects_with(lang, kafka, name, "cleanup.policy=compact")
                    }
                    Rejection::SeveralLogDirs => {
                        words::rejects_with(lang, kafka, name, "log.dirs > 1")
                    }
                }
            }
            Assumption::LogDirsAtOldLevel(kafka) => {
                words::log_dirs_need_level(lang, *kafka, Release::FIRST_WITH_KRAFT_JBOD.to_string())
            }
            Assumption::LastTieredOffsetAtOldLevel => words::last_tiered_offset_needs_level(
                lang,
                Release::FIRST_WITH_PENDING_UPLOAD_OFFSET.to_string(),
            ),
            Assumption::TieringTurnedOff(kafka) => words::assumes_tiering_off(lang, *kafka),
            Assumption::DirectoryReport(broker) => words::assumes_directory_report(lang, broker),
            Assumption::PreloadAge(topic) => words::assumes_new_preload(lang, &**topic),
            Assumption::ManyProducers => capacity::assumes_many_producers(lang),
            Assumption::LargeBuffers => capacity::assumes_large_buffers(lang),
            Assumption::Rebootstrap => {
                capacity::assumes_rebootstrap(lang, short_duration(lang, REBOOTSTRAP_AFTER))
            }
            Assumption::FreshMetadata => capacity::assumes_fresh_metadata(lang),
            Assumption::TransactionalIdKept => capacity::assumes_transactional_id(lang),
            Assumption::MirrorRelease(kafka) => {
                words::assumes_mirror_release(lang, Release::MIRROR_MAKER.to_string(), *kafka)
            }
        }
    }
}

/// The assumptions of a run as one paragraph.
#[must_use]
pub fn paragraph(run: &Timeline, lang: Lang) -> Option<String> {
    as_paragraph(&Assumption::of(run), lang)
}

/// The assumptions below a figure's last caption. The producer's buffer and metadata decide how writes fail during an outage,
/// but not whether they do. A late directory report would only delay a loss that the figure shows.
#[must_use]
pub fn below_caption(run: &Timeline, lang: Lang) -> Option<String> {
    let mut assumptions = Assumption::of(run);
    assumptions.retain(|assumption| {
        !matches!(assumption, Assumption::LargeBuffers | Assumption::Rebootstrap)
    });
    if !run.last().lost_records().is_empty() {
        assumptions.retain(|assumption| !matches!(assumption, Assumption::DirectoryReport(_)));
    }
    as_paragraph(&assumptions, lang)
}

/// The assumptions of a run that its comparison with another run can depend on.
#[must_use]
pub fn below_comparison(run: &Timeline, comparison: &Comparison, lang: Lang) -> Option<String> {
    let mut assumptions = Assumption::of(run);
    assumptions.retain(|assumption| assumption.affects(comparison));
    as_paragraph(&assumptions, lang)
}

fn as_paragraph(assumptions: &[Assumption], lang: Lang) -> Option<String> {
    let texts = Vec::from_iter(assumptions.iter().map(|assumption| assumption.text(lang)));
    (!texts.is_empty()).then(|| texts.join(" "))
}

fn if_any_cluster(
    run: &Timeline,
    assumes: fn(&Cluster) -> bool,
    assumption: Assumption,
) -> Option<Assumption> {
    let clusters = run.last_clusters();
    [clusters.source(), clusters.active()].into_iter().any(assumes).then_some(assumption)
}

fn directory_report(run: &Timeline) -> Option<Assumption> {
    let replaced = run.last().replaced_disks();
    if replaced.is_empty() || !run.last().kafka().election_checks_directory() {
        return None;
    }
    run.events().find_map(|event| {
        let Fact::LeaderElected { partition, leader, .. } = event.fact else { return None };
        let position = run.position_of(event.id)?;
        let is_unfenced =
            |fact: &Fact| matches!(*fact, Fact::Unfenced { broker } if broker == leader);
        if !replaced.contains(leader)
            || !run.events_at(position).iter().any(|other| is_unfenced(&other.fact))
        {
            return None;
        }
        let state = run.state_at(position);
        let is_empty =
            state.replica(leader, partition).is_none_or(|replica| replica.log.end().0 == 0);
        (is_empty && state.replaced_disks().contains(leader))
            .then(|| Assumption::DirectoryReport(state.node_ids().label(leader)))
    })
}

fn transactional_id_kept(run: &Timeline) -> Option<Assumption> {
    if run.last().now() < ID_EXPIRATION {
        return None;
    }
    let end_of = |name: &str| {
        run.events().find(|event| {
            matches!(&event.fact, Fact::TransactionEnded { transaction, .. } if **transaction == *name)
        })
    };
    let is_too_late = |event: &Event| match &event.fact {
        Fact::TransactionBegun { after, .. } => {
            end_of(after).is_some_and(|end| end.at + ID_EXPIRATION <= event.at)
        }
        _ => false,
    };
    run.events().any(is_too_late).then_some(Assumption::TransactionalIdKept)
}

fn invalid_configs(run: &Timeline) -> Vec<Assumption> {
    let (start, mut found) = (run.state_at(0), Vec::new());
    let (kafka, config) = (start.kafka(), start.config());
    for topic in &start.config().topics {
        let log = config.log_config(&topic.name, topic.retention, topic.compaction_lag);
        for (setting, rejection) in log.rejections(kafka, config.log_dirs) {
            let assumption = Assumption::InvalidConfig(kafka, setting, rejection);
            if !found.contains(&assumption) {
                found.push(assumption);
            }
        }
    }
    found
}

fn settings_at_old_level(run: &Timeline) -> Vec<Assumption> {
    let (kafka, config) = (run.last().initial_kafka(), run.last().config());
    let mut found = Vec::new();
    if kafka.level_rejects_log_dirs(config.log_dirs) {
        found.push(Assumption::LogDirsAtOldLevel(kafka));
    }
    if config.broker_settings.fetches_last_tiered_offset
        && config.has_tiered_topics()
        && kafka.has_last_tiered_offset()
        && !kafka.lists_pending_upload_offset()
    {
        found.push(Assumption::LastTieredOffsetAtOldLevel);
    }
    found
}

fn tiering_turned_off(run: &Timeline) -> Option<Assumption> {
    let turns_off = |event: &Event| {
        let Fact::RetentionSet { topic, name, .. } = &event.fact else { return None };
        if **name != *LogSetting::RemoteStorage.name() {
            return None;
        }
        let is_tiered = |position| {
            let state = run.state_at(position);
            state.config().tiering.get(topic).is_some_and(|tiering| tiering.is_enabled)
        };
        let position = run.position_of(event.id)?;
        Some(is_tiered(position.checked_sub(1)?) && !is_tiered(position))
    };
    let is_turned_off = run.events().any(|event| turns_off(event) == Some(true));
    is_turned_off.then(|| Assumption::TieringTurnedOff(run.last().kafka()))
}

fn mirror_release(run: &Timeline) -> Option<Assumption> {
    let kafka = run.last().kafka();
    (run.pair().is_some() && kafka.release()? < Release::MIRROR_MAKER)
        .then_some(Assumption::MirrorRelease(kafka))
}

/// Compares each preload with data that was written evenly over the topic's first `retention.ms`.
fn preload_age(run: &Timeline) -> Option<Assumption> {
    let capacity = &run.model().config().capacity;
    if capacity.preloads.len() == capacity.preload_periods.len() {
        return None;
    }
    // A limit has deleted the most just before it changes, or at the end.
    let changes = run.events().filter(|event| matches!(event.fact, Fact::RetentionSet { .. }));
    let earlier: Vec<_> = changes
        .filter_map(|event| Some(run.state_at(run.position_of(event.id)?.checked_sub(1)?)))
        .collect();
    let states = Vec::from_iter(earlier.iter().map(Rc::as_ref).chain([run.last()]));
    let without_age = run.model().preloads().iter().filter(|preload| {
        capacity.preloads.contains_key(&preload.name)
            && !capacity.preload_periods.contains_key(&preload.name)
    });
    without_age.map(|preload| preload.partition).find_map(|partition| {
        let (topic, _) = states[0].config().partition(partition)?;
        let limit = topic.retention.time.filter(|time| *time != UNLIMITED_TIME);
        let period = limit.unwrap_or(DEFAULT_TIME).max(1);
        let is_noticeable = |state: &&Cluster| {
            percent_kept_longer(run, state, partition, period) >= Some(NOTICEABLE_PERCENT)
        };
        states.iter().any(is_noticeable).then(|| Assumption::PreloadAge(Rc::clone(&topic.name)))
    })
}

/// How much more of a partition's preload would have left the disks under a state's limits, had it been written over `period`.
fn percent_kept_longer(
    run: &Timeline,
    state: &Cluster,
    partition: PartitionId,
    period: Millis,
) -> Option<u128> {
    let (topic, _) = state.config().partition(partition)?;
    let tiering = state.config().tiering.get(&topic.name).filter(|tiers| tiers.is_enabled);
    let retention = tiering.copied().unwrap_or_default().local_retention(topic.retention);
    let limit = retention.time.unwrap_or(DEFAULT_TIME);
    // After `limit`, new data has expired as well.
    let time = state.now().min(limit);
    let expired = u128::from((period + time).checked_sub(limit)?) * 100 / u128::from(period);
    if expired < NOTICEABLE_PERCENT {
        return None;
    }
    // A limit in bytes can have deleted that part already.
    let then = run.state_at(run.position_at(time));
    let replicas = then.brokers().iter().filter_map(|broker| then.replica(broker.id, partition));
    let deleted = replicas.map(|replica| replica.log.local_start().0).max()?;
    let preloads = run.model().preloads().iter().filter(|preload| preload.partition == partition);
    let records: u32 = preloads.map(|preload| preload.count).sum();
    expired.checked_sub((deleted * 100 / records).into())
}

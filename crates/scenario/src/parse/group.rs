//! `group`: the consumers that read a topic together, and how their application works.

use highwater_engine::application::GroupName;
use highwater_engine::group::GroupConfig;
use highwater_protocol::KafkaVersion;
use highwater_protocol::PartitionId;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::internal_topics::REPLICATION_FACTOR;

use super::cursor::{Cursor, Parsed};
use super::names::Names;
use super::settings::Pairs;
use crate::error::Problem;
use crate::script::{OFFSETS_TOPIC, TopicSetup};
use crate::settings::{Encoded, Field, Scope, Setting, unsupported_in_group};

/// Kafka makes this topic by itself when the first group needs it. A generation assumes that it fits the cluster.
pub(super) fn add_offsets_topic(names: &mut Names) {
    if names.topics.iter().any(|topic| &*topic.name == OFFSETS_TOPIC) {
        return;
    }
    let min_insync_replicas = super::finish::inherit_min_isr(OFFSETS_TOPIC, names);
    let config = &mut names.config;
    let default = config.named_release().map(|_| REPLICATION_FACTOR);
    let wanted = &mut config.broker_settings.offsets_replication_factor;
    *wanted = wanted.or(default);
    names.topics.push(TopicSetup {
        replication_factor: (names.brokers.len() as u8)
            .clamp(1, wanted.unwrap_or(REPLICATION_FACTOR)),
        min_insync_replicas,
        ..TopicSetup::named(OFFSETS_TOPIC.into())
    });
}

/// `group orders consumers=2 each=1s commit=after`
pub(super) fn read(cursor: &mut Cursor<'_>, names: &mut Names) -> Parsed<GroupConfig> {
    let known = Setting::of(Scope::Group);
    let is_setting = |text: &str| known.iter().any(|(name, _)| *name == text);
    let topic = match cursor.peek_word() {
        Some(spot) if !is_setting(spot.text) => names.topic(cursor)?,
        // `__consumer_offsets` is the other topic.
        _ if let [own, _] = &names.topics[..]
            && *own.name != *OFFSETS_TOPIC =>
        {
            PartitionId(0)
        }
        _ => names.only_partition(cursor)?,
    };
    settings(cursor, (None, GroupConfig::new(topic, names.offsets_partition())), known, names)
}

/// The settings of an added group. Its members are listed, so it has no `consumers`.
pub(super) fn read_added(
    cursor: &mut Cursor<'_>,
    name: &str,
    group: GroupConfig,
    names: &mut Names,
) -> Parsed<GroupConfig> {
    let mut known = Setting::of(Scope::Group);
    known.retain(|(_, setting)| *setting != Setting::Consumers);
    cursor.up_to(
        |word, _| word == "in",
        |cursor| settings(cursor, (Some(name.into()), group), known, names),
    )
}

fn settings(
    cursor: &mut Cursor<'_>,
    (name, mut group): (GroupName, GroupConfig),
    known: Vec<(&'static str, Setting)>,
    names: &mut Names,
) -> Parsed<GroupConfig> {
    let mut settings = Pairs::new(known);
    while let Some(setting) = settings.next(cursor)? {
        let value = cursor.value(setting)?;
        if let Field::Group(_, set) = setting.row().field {
            set(&mut group, value);
        } else if setting == Setting::MaxPollRecords {
            names.config.max_poll_records.insert(name.clone(), value);
        } else if setting == Setting::IsolationLevel {
            let levels = &mut names.config.isolation_levels;
            levels.insert(name.clone(), Encoded::decode(value));
        }
    }
    names.kafka().map_or(Ok(()), |kafka| check_support(&group, &settings, kafka))?;
    Ok(group)
}

/// Refuses what a release, or its consumer, would refuse.
fn check_support(
    group: &GroupConfig,
    settings: &Pairs<Setting>,
    kafka: KafkaVersion,
) -> Parsed<()> {
    for setting in unsupported_in_group(group, kafka) {
        settings.reject(setting, Problem::NotInVersion(kafka))?;
    }
    if !kafka.has_transactions() {
        settings.reject(Setting::IsolationLevel, Problem::NotInVersion(kafka))?;
    }
    let is_classic = group.protocol == GroupProtocol::Classic;
    // Source: `ConsumerConfig.checkUnsupportedConfigsPostProcess`.
    let classic_only =
        [Setting::SessionTimeout, Setting::Assignor].into_iter().filter(|_| !is_classic);
    for setting in classic_only {
        settings.reject(setting, Problem::ConflictsWith { other: "group.protocol=consumer" })?;
    }
    Ok(())
}

//! The `topic` statement.

use highwater_protocol::flush::FlushPolicy;
use highwater_protocol::retention::CleanupPolicy;
use highwater_protocol::segments::TopicSizes;
use highwater_protocol::tiers::Tiering;

use super::cursor::{Cursor, Parsed};
use super::settings::Pairs;
use super::setup::{missing, wrong};
use crate::error::{Kind, Problem, ScenarioError};
use crate::script::{OFFSETS_TOPIC, TopicSetup};
use crate::settings::{Field, Scope, Setting};

/// A topic before it is known whether it fits the cluster.
pub(crate) struct TopicDraft {
    pub(crate) setup: TopicSetup,
    pub(crate) flush: FlushPolicy,
    pub(crate) sizes: TopicSizes,
    pub(crate) tiering: Tiering,
    /// The mistake that `flush.ms` is on brokers that never look at it.
    pub(crate) unscheduled_flush: Option<ScenarioError>,
    /// The settings that the line has, each with the column of its value.
    pub(crate) given: Vec<(Setting, u32)>,
    pub(crate) inherits_min_isr: bool,
    pub(crate) line: u32,
    /// Where the name stands, the number of partitions and the replication factor.
    pub(crate) name_column: u32,
    pub(crate) partitions_column: u32,
    pub(crate) rf_column: u32,
}

/// `orders partitions=2 rf=3`
pub(super) fn read(mut cursor: Cursor<'_>) -> Parsed<TopicDraft> {
    let spot = cursor.word(Kind::TopicName)?;
    let letter = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    if !spot.text.chars().all(letter) || 249 < spot.text.len() || matches!(spot.text, "." | "..") {
        return Err(wrong(&cursor, spot, Kind::TopicName));
    }
    let mut setup = TopicSetup::named(spot.text.into());
    let (mut partitions_column, mut rf_column) = (spot.column, spot.column);
    let (mut flush, mut given) = (FlushPolicy::default(), Vec::new());
    let (mut sizes, mut tiering) = (TopicSizes::default(), Tiering::default());
    let mut settings = Pairs::new(Setting::of(Scope::Topic));
    while let Some(setting) = settings.next(&mut cursor)? {
        let column = cursor.peek_word().map_or(1, |spot| spot.column);
        given.push((setting, column));
        match setting {
            Setting::Partitions => partitions_column = column,
            Setting::ReplicationFactor => rf_column = column,
            Setting::RetentionBytes if !cursor.takes_word("-1") => {
                sizes.retention = Some(cursor.bytes(0)?)
            }
            Setting::LocalRetentionMs | Setting::LocalRetentionBytes if cursor.takes_word("-2") => {
                continue;
            }
            Setting::LocalRetentionBytes => tiering.local_bytes = Some(cursor.bytes(0)?),
            Setting::SegmentBytes => sizes.segment = Some(cursor.bytes(1)?),
            Setting::CleanupPolicy => setup.retention.policy = cleanup_policy(&mut cursor)?,
            _ => {}
        }
        match setting.row().field {
            Field::Topic(_, set) => set(&mut setup, cursor.value(setting)?),
            Field::Tiering(_, set) => set(&mut tiering, cursor.value(setting)?),
            Field::Flush(_, set) => set(&mut flush, cursor.value(setting)?),
            _ => {}
        }
    }
    if !settings.has(Setting::ReplicationFactor) {
        return Err(missing(&cursor, Setting::ReplicationFactor.row().text));
    }
    let counted =
        [Setting::RetentionRecords, Setting::SegmentRecords, Setting::LocalRetentionRecords]
            .into_iter()
            .find(|it| settings.has(*it))
            .map(|it| it.row().text);
    if let Some(other) =
        counted.or(setup.retention.policy.compacts().then_some("cleanup.policy=compact"))
    {
        settings.reject(Setting::RetentionBytes, Problem::ConflictsWith { other })?;
        settings.reject(Setting::LocalRetentionBytes, Problem::ConflictsWith { other })?;
        settings.reject(Setting::SegmentBytes, Problem::ConflictsWith { other })?;
    }
    check_tiering(tiering, &setup, sizes, &settings)?;
    setup.assignments = vec![None; setup.partitions];
    let needs_scheduler =
        Problem::NeedsSetting { setting: Setting::FlushSchedulerInterval.row().text };
    Ok(TopicDraft {
        setup,
        flush,
        sizes,
        tiering,
        given,
        unscheduled_flush: settings.reject(Setting::FlushMs, needs_scheduler).err(),
        inherits_min_isr: !settings.has(Setting::MinInsyncReplicas),
        line: cursor.line,
        name_column: spot.column,
        partitions_column,
        rf_column,
    })
}

/// `delete`, `compact`, or both in either order.
fn cleanup_policy(cursor: &mut Cursor<'_>) -> Parsed<CleanupPolicy> {
    let (policy, other) = cursor.choice(&[
        ("delete", (CleanupPolicy::Delete, "compact")),
        ("compact", (CleanupPolicy::Compact, "delete")),
    ])?;
    if cursor.takes_comma() {
        return cursor.choice(&[(other, CleanupPolicy::CompactAndDelete)]);
    }
    Ok(policy)
}

/// Source: `LogConfig.validateTopicLogConfigValues`.
fn check_tiering(
    tiering: Tiering,
    topic: &TopicSetup,
    sizes: TopicSizes,
    settings: &Pairs<Setting>,
) -> Parsed<()> {
    if tiering.is_enabled && (topic.retention.policy.compacts() || *topic.name == *OFFSETS_TOPIC) {
        settings.reject(
            Setting::RemoteStorage,
            Problem::ConflictsWith { other: "cleanup.policy=compact" },
        )?;
    }
    let limits = [
        (
            Setting::LocalRetentionMs,
            Setting::RetentionMs,
            tiering.local_time.zip(topic.retention.time),
        ),
        (
            Setting::LocalRetentionBytes,
            Setting::RetentionBytes,
            tiering.local_bytes.zip(sizes.retention),
        ),
        (
            Setting::LocalRetentionRecords,
            Setting::RetentionRecords,
            tiering.local_records.map(u64::from).zip(topic.retention.size.map(u64::from)),
        ),
    ];
    for (local, total, values) in limits {
        if !settings.has(Setting::RemoteStorage) {
            settings.reject(
                local,
                Problem::NeedsSetting { setting: Setting::RemoteStorage.row().text },
            )?;
        } else if values.is_some_and(|(local, total)| total < local) {
            settings.reject(local, Problem::Exceeds { other: total.row().text })?;
        }
    }
    Ok(())
}

//! `group`: the consumers that read a topic together, and how their application works.

use highwater_engine::group::GroupConfig;

use super::cursor::{Cursor, Parsed};
use super::names::Names;
use super::settings::Pairs;
use crate::script::{OFFSETS_TOPIC, TopicSetup};
use crate::settings::{Field, Scope, Setting};

/// Kafka makes this topic by itself when the first group needs it.
pub(super) fn add_offsets_topic(names: &mut Names) {
    if names.topics.iter().any(|topic| &*topic.name == OFFSETS_TOPIC) {
        return;
    }
    let min_insync_replicas = super::finish::inherit_min_isr(OFFSETS_TOPIC, names);
    names.topics.push(TopicSetup {
        replication_factor: (names.brokers.len() as u8).clamp(1, 3),
        min_insync_replicas,
        ..TopicSetup::named(OFFSETS_TOPIC.into())
    });
}

/// `group orders consumers=2 each=1s commit=after`
pub(super) fn read(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<GroupConfig> {
    let known = Setting::of(Scope::Group);
    let is_setting = |text: &str| known.iter().any(|(name, _)| *name == text);
    let topic = match cursor.peek_word() {
        Some(spot) if !is_setting(spot.text) => names.topic(cursor)?,
        _ => names.only_partition(cursor)?,
    };
    settings(cursor, GroupConfig::new(topic, names.offsets_partition()), known)
}

/// The settings of an added group. Its members are listed, so it has no `consumers`.
pub(super) fn read_added(cursor: &mut Cursor<'_>, group: GroupConfig) -> Parsed<GroupConfig> {
    let mut known = Setting::of(Scope::Group);
    known.retain(|(_, setting)| *setting != Setting::Consumers);
    cursor.up_to(|word, _| word == "in", |cursor| settings(cursor, group, known))
}

fn settings(
    cursor: &mut Cursor<'_>,
    mut group: GroupConfig,
    known: Vec<(&'static str, Setting)>,
) -> Parsed<GroupConfig> {
    let mut settings = Pairs::new(known);
    while let Some(setting) = settings.next(cursor)? {
        if let Field::Group(_, set) = setting.row().field {
            set(&mut group, cursor.value(setting)?);
        }
    }
    Ok(group)
}

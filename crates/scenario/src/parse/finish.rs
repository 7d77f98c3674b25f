//! What the setup lines have to do with each other: brokers, topics, assignments, preloads.
//!
//! It runs once all of them are read, so their order does not matter.

use std::rc::Rc;

use highwater_engine::capacity::Limit;
use highwater_engine::config::{PartitionId, Preload};
use highwater_engine::group::GroupConfig;
use highwater_engine::ledger::RECORDS_MAX;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerList, LeaderEpoch};

use super::MOST_RECORDS;
use super::cursor::{Cursor, Parsed, Spot};
use super::lexer::Tokens;
use super::names::{Known, Names};
use super::settings::Pairs;
use super::setup::{Draft, SetupHead, missing};
use super::topic::TopicDraft;
use crate::budget::REPLICAS_MAX;
use crate::error::{Alternative, Kind, Problem, ScenarioError};
use crate::script::{OFFSETS_TOPIC, SIZED_PRELOAD_RECORDS, TopicSetup, partition_in};
use crate::settings::{DAY, Setting};

/// The largest leader epoch of a preload.
pub(super) const MOST_EPOCH: u32 = 1_000_000;
/// The longest period over which a preload was written: ten years.
const PERIOD_MAX: Millis = 3_650 * DAY;
/// The length of the longest record name.
const MOST_LETTERS: usize = 24;

/// Puts the topics of the draft into `names`, as far as they are right.
pub(crate) fn topics(draft: &Draft<'_>, names: &mut Names, errors: &mut Vec<ScenarioError>) {
    for topic in &draft.topics {
        if let Err(error) = add_topic(topic, draft, names) {
            names.topics_known = Known::InPart;
            errors.push(error);
        }
    }
    if draft.references.iter().any(|(head, ..)| *head == SetupHead::Group) {
        names.has_group = true;
        super::group::add_offsets_topic(names);
    }
    if draft.topics.is_empty() && names.topics_known == Known::All {
        names.topics_known = Known::InPart;
        errors.push(lacking("topic"));
    }
}

/// The whole text lacks a statement; that is said of its beginning.
pub(crate) fn lacking(statement: &'static str) -> ScenarioError {
    ScenarioError::new(1, 1, Problem::Missing { statement })
        .accepting(vec![Alternative::Word(statement)])
}

fn add_topic(topic: &TopicDraft, draft: &Draft<'_>, names: &mut Names) -> Parsed<()> {
    let setup = &topic.setup;
    let before = draft.topics.iter().take_while(|other| other.line < topic.line);
    if let Some(other) = before.into_iter().find(|other| other.setup.name == setup.name) {
        let problem = Problem::NameTaken { since: other.line };
        return Err(
            ScenarioError::new(topic.line, topic.name_column, problem).found(Some(&setup.name))
        );
    }
    let brokers = names.brokers.len() as u8;
    if brokers < setup.replication_factor && names.brokers_known == Known::All {
        let most = u32::from(brokers);
        let rf = setup.replication_factor.to_string();
        return Err(ScenarioError::new(
            topic.line,
            topic.rf_column,
            Problem::TooFewBrokers { brokers },
        )
        .found(Some(&rf))
        .accepting(vec![Alternative::Kind(Kind::Number { least: 1, most })]));
    }
    let setup = configure(topic, names)?;
    names.topics.push(setup);
    Ok(())
}

/// Checks a topic's settings against the cluster, and notes those that the cluster's configuration holds.
pub(super) fn configure(topic: &TopicDraft, names: &mut Names) -> Parsed<TopicSetup> {
    let setup = &topic.setup;
    if let Some(kafka) = names.config.named_release()
        && let Some((setting, column)) = topic.given.iter().find(|(it, _)| !(it.row().is_in)(kafka))
    {
        let error = ScenarioError::new(topic.line, *column, Problem::NotInVersion(kafka));
        return Err(error.found(Some(setting.row().text)));
    }
    let settings = &names.config.broker_settings;
    if let Some(error) =
        topic.unscheduled_flush.clone().filter(|_| settings.flush_scheduler_interval.is_none())
    {
        return Err(error);
    }
    if *setup.name == *OFFSETS_TOPIC && settings.offsets_replication_factor.is_some() {
        let problem =
            Problem::ConflictsWith { other: Setting::OffsetsReplicationFactor.row().text };
        return Err(
            ScenarioError::new(topic.line, topic.name_column, problem).found(Some(&setup.name))
        );
    }
    names.config.set_log_config(&setup.name, &topic.log);
    let mut setup = setup.clone();
    if topic.inherits_min_isr {
        setup.min_insync_replicas = inherit_min_isr(&setup.name, names);
    }
    Ok(setup)
}

/// Notes that a topic has no `min.insync.replicas` of its own, and returns the cluster's.
pub(super) fn inherit_min_isr(topic: &str, names: &mut Names) -> u8 {
    names.config.inheriting_topics.insert(topic.into());
    names.config.min_insync_replicas
}

/// What is wrong with the first topic that has no room beside those before it; it is forgotten with all
/// that follow.
fn too_wide(draft: &Draft<'_>, names: &mut Names) -> Option<ScenarioError> {
    let mut count = 0;
    let place = names.topics.iter().position(|topic| {
        count += topic.replica_count();
        REPLICAS_MAX < count
    })?;
    let topic = names.topics.drain(place..).next()?;
    names.topics_known = Known::InPart;
    let line = draft.topics.iter().find(|line| line.setup.name == topic.name)?;
    let problem = Problem::TooManyReplicas { most: REPLICAS_MAX as u32 };
    let found = count.to_string();
    Some(ScenarioError::new(line.line, line.partitions_column, problem).found(Some(&found)))
}

/// Reads the lines that refer to brokers and topics.
pub(crate) fn references(
    draft: &Draft<'_>,
    names: &mut Names,
    errors: &mut Vec<ScenarioError>,
) -> (Vec<Preload>, Option<GroupConfig>) {
    errors.extend(too_wide(draft, names));
    let mut preloads = Vec::new();
    let mut group: Option<(u32, GroupConfig)> = None;
    let mut assigned = Vec::new();
    for (head, line, tokens) in &draft.references {
        let mut cursor = after_head(*line, tokens);
        let result = match head {
            SetupHead::Mirror => super::mirror::setup(&mut cursor, names),
            SetupHead::Assign => assign(&mut cursor, names, &mut assigned),
            SetupHead::Group => match &group {
                Some((before, _)) => {
                    Err(ScenarioError::new(*line, 1, Problem::Repeated { before: *before })
                        .accepting(vec![Alternative::Word("add-group")]))
                }
                None => {
                    super::group::read(&mut cursor, names).map(|read| group = Some((*line, read)))
                }
            },
            _ => preload(&mut cursor, names, &mut preloads),
        };
        if let Err(error) = result {
            if *head == SetupHead::Preload {
                names.batches_known = Known::InPart;
            }
            errors.push(error);
        }
    }
    (preloads, group.map(|(_, group)| group))
}

fn after_head<'t>(line: u32, tokens: &'t Tokens<'t>) -> Cursor<'t> {
    let mut cursor = Cursor::new(line, tokens);
    // The head was looked at before the line was put aside, so there is one.
    let _ = cursor.word(Kind::EndOfLine);
    cursor
}

/// `assign orders-0 = 1,0`
fn assign(
    cursor: &mut Cursor<'_>,
    names: &mut Names,
    assigned: &mut Vec<(PartitionId, u32)>,
) -> Parsed<()> {
    let spot = cursor.word(Kind::Partition)?;
    let id = names.partition_at_start(cursor, spot)?;
    if let Some((_, before)) = assigned.iter().find(|(other, _)| *other == id) {
        return Err(cursor.fail_at(spot, Problem::Repeated { before: *before }));
    }
    cursor.equals()?;
    let list = cursor.peek_word();
    let replicas = names.brokers(cursor)?;
    cursor.end(Vec::new())?;
    assigned.push((id, cursor.line));
    put_assignment(names, id, replicas)
        .map_err(|problem| cursor.fail_at(list.unwrap_or(spot), problem))
}

fn put_assignment(names: &mut Names, id: PartitionId, replicas: BrokerList) -> Result<(), Problem> {
    let mut index = usize::from(id.0);
    for topic in &mut names.topics {
        if let Some(slot) = topic.assignments.get_mut(index) {
            let replication_factor = topic.replication_factor;
            if replicas.len() != usize::from(replication_factor) {
                return Err(Problem::AssignmentLength { replication_factor });
            }
            *slot = Some(replicas);
            return Ok(());
        }
        index -= topic.assignments.len();
    }
    Ok(())
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum PreloadSetting {
    Name,
    Records,
    Epoch,
    Size,
    Over,
}

const PRELOAD_SETTINGS: &[(&str, PreloadSetting)] = &[
    ("name", PreloadSetting::Name),
    ("records", PreloadSetting::Records),
    ("epoch", PreloadSetting::Epoch),
    ("size", PreloadSetting::Size),
    ("over", PreloadSetting::Over),
];

/// The partition that a `preload` names, or all that a topic starts with.
fn preloaded_partitions(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Vec<PartitionId>> {
    // A topic can have the name of a setting, but no equals sign follows it.
    let is_setting = |spot: Spot<'_>| {
        PRELOAD_SETTINGS.iter().any(|(name, _)| *name == spot.text)
            && cursor.peek_second_word().is_none()
    };
    if cursor.peek_word().is_none_or(is_setting) {
        return Ok(vec![names.only_partition(cursor)?]);
    }
    let spot = cursor.word(Kind::Partition)?;
    names.partition_at_start(cursor, spot).map(|id| vec![id]).or_else(|error| {
        let topic = names.topics.iter().find(|topic| *topic.name == *spot.text);
        let count = topic.filter(|topic| !topic.is_created_later()).ok_or(error)?.partitions;
        Ok((names.topic_called(cursor, spot)?.0..).take(count).map(PartitionId).collect())
    })
}

/// `preload orders-0 name=m records=2 epoch=5` or `preload orders name=old size=1TB over=7d`
fn preload(cursor: &mut Cursor<'_>, names: &mut Names, into: &mut Vec<Preload>) -> Parsed<()> {
    let partitions = preloaded_partitions(cursor, names)?;
    let parts = partitions.len() as u32;
    let (mut name, mut count, mut epoch) = (None, parts, 0);
    let (mut count_spot, mut epoch_spot, mut size, mut period) = (None, None, None, None);
    let mut settings = Pairs::new(PRELOAD_SETTINGS);
    while let Some(setting) = settings.next(cursor)? {
        match setting {
            PreloadSetting::Name => name = Some(record_name(cursor)?),
            PreloadSetting::Size => size = Some(cursor.size(parts.into())?),
            PreloadSetting::Over => period = Some(cursor.duration_up_to(PERIOD_MAX)?),
            PreloadSetting::Records => {
                count_spot = cursor.peek_word();
                count = cursor.number(parts, parts * MOST_RECORDS)?;
            }
            PreloadSetting::Epoch => {
                epoch_spot = cursor.peek_word();
                epoch = cursor.number(0, MOST_EPOCH)?;
            }
        }
    }
    let name = name.ok_or_else(|| missing(cursor, "name"))?;
    if let Some(bytes) = size {
        check_preload_size(bytes.div_ceil(parts.into()), partitions[0], names, &settings)?;
        count = count_spot.map_or(parts * SIZED_PRELOAD_RECORDS, |_| count);
    } else {
        settings.reject(PreloadSetting::Over, Problem::MissingSetting { setting: "size" })?;
    }
    if RECORDS_MAX < into.iter().map(|preload| preload.count).sum::<u32>() + count {
        let problem = Problem::TooManyRecords { most: RECORDS_MAX };
        return Err(cursor.fail_at(count_spot.unwrap_or(name), problem));
    }
    let earlier = into.iter().filter(|preload| partitions.contains(&preload.partition));
    let reached = earlier.map(|preload| preload.epoch.0).max().unwrap_or_default();
    if epoch < reached {
        let problem = Problem::EpochGoesBack { reached };
        return Err(cursor.fail_at(epoch_spot.unwrap_or(name), problem));
    }
    for (index, partition) in (0..).zip(partitions) {
        let text =
            &if parts == 1 { name.text.to_owned() } else { format!("{}{index}-", name.text) };
        let (spot, count) = (Spot { text, ..name }, (count + index) / parts);
        if MOST_LETTERS < text.chars().count() {
            return Err(super::setup::wrong(cursor, spot, Kind::RecordName));
        }
        let name = names.add_batch(cursor, spot, count)?;
        let capacity = &mut names.config.capacity;
        let share = size.map(|bytes| (bytes + u64::from(index)) / u64::from(parts));
        capacity.preloads.extend(share.map(|bytes| (Rc::clone(&name), bytes)));
        capacity.preload_periods.extend(period.map(|period| (Rc::clone(&name), period)));
        into.push(Preload { partition, name, count, epoch: LeaderEpoch(epoch) });
    }
    Ok(())
}

/// Checks that a partition can hold so many bytes, and can give them an age.
fn check_preload_size(
    bytes: u64,
    partition: PartitionId,
    names: &Names,
    settings: &Pairs<PreloadSetting>,
) -> Parsed<()> {
    let reject = |setting, other| settings.reject(setting, Problem::ConflictsWith { other });
    if let Some((topic, _)) = partition_in(&names.topics, partition) {
        if topic.retention.policy.compacts() {
            reject(PreloadSetting::Size, "cleanup.policy=compact")?;
        }
        let log = names.config.log_config(&topic.name, topic.retention, topic.compaction_lag);
        if let Some(other) = log.counted_by() {
            reject(PreloadSetting::Over, other)?;
        }
    }
    if names.config.capacity.limits.get(&Limit::DiskSize).is_some_and(|disk| *disk < bytes) {
        reject(PreloadSetting::Size, "disk.size")?;
    }
    Ok(())
}

/// A new record's name.
pub(crate) fn record_name<'t>(cursor: &mut Cursor<'t>) -> Parsed<Spot<'t>> {
    let spot = cursor.word(Kind::RecordName)?;
    if is_record_name(spot.text) {
        return Ok(spot);
    }
    Err(super::setup::wrong(cursor, spot, Kind::RecordName))
}

/// Whether a record can have this name.
#[must_use]
pub fn is_record_name(text: &str) -> bool {
    // What is not ASCII counts as a letter: telling which of it is one takes tables.
    let letter = |c: char| c.is_ascii_alphabetic() || !c.is_ascii();
    let begins = text.chars().next().is_some_and(letter);
    let letter = |c: char| letter(c) || c.is_ascii_digit() || matches!(c, '_' | '-');
    begins && text.chars().count() <= MOST_LETTERS && text.chars().all(letter)
}

/// `[PARTITION]`, where a word that begins an option or setting is none.
pub(crate) fn partition_before(
    cursor: &mut Cursor<'_>,
    names: &Names,
    options: &[&str],
) -> Parsed<PartitionId> {
    match cursor.peek_word() {
        Some(spot) if !options.contains(&spot.text) => {
            let spot = cursor.word(Kind::Partition)?;
            names.partition_called(cursor, spot)
        }
        _ => names.only_partition(cursor),
    }
}

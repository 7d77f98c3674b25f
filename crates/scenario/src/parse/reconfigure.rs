//! `set`, `set-cluster` and `finalize`: change a topic's or the cluster's configuration during a run.

use highwater_engine::Command;
use highwater_engine::application::TopicChange;
use highwater_protocol::log_config::LogSetting;

use super::cursor::{Cursor, Parsed, words};
use super::names::Names;
use super::settings::Pairs;
use super::topic::NEVER;
use crate::error::Problem;
use crate::script::Action;
use crate::settings::{Field, Scope, Setting};

/// `set orders min.insync.replicas=1 [always]`
pub(super) fn set(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Action> {
    let command = alter_topic(cursor, names)?;
    Ok(if cursor.takes_word("always") {
        Action::Reconfigure(command)
    } else {
        Action::Command(command)
    })
}

/// `orders retention.ms=60000 segment.ms=10000`
pub(super) fn alter_topic(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Command> {
    let topic = names.topic(cursor)?;
    let mut known = [Setting::of(Scope::Topic), Setting::of(Scope::SetTopic)].concat();
    // `set` accepts only the settings that have a `TopicChange` below.
    known.retain(|(_, setting)| {
        use Setting::{MinInsyncReplicas, RecoveryStrategy, UncleanElection};
        matches!(setting.row().field, Field::Log(_))
            || matches!(setting, MinInsyncReplicas | UncleanElection | RecoveryStrategy)
    });
    // An editor learns the names from this attempt, also at the end of the line.
    _ = cursor.clone().choice(&known);
    let missing = cursor.unexpected(words(&known));
    let (mut settings, mut changes) = (Pairs::new(known), Vec::new());
    let ends = |word: &str| {
        matches!(word, "always" | "in") || word.starts_with(|c: char| c.is_ascii_uppercase())
    };
    while cursor.peek_word().is_some_and(|spot| !ends(spot.text))
        && let Some(setting) = settings.next(cursor)?
    {
        if let Some(kafka) =
            names.config.named_release().filter(|kafka| !(setting.row().is_in)(*kafka))
        {
            settings.reject(setting, Problem::NotInVersion(kafka))?;
        }
        let change = match (setting, setting.row().field) {
            (_, Field::Log(which)) => TopicChange::Log(which, cursor.long_value(setting)?),
            (Setting::MinInsyncReplicas, _) => {
                TopicChange::MinInsyncReplicas(cursor.value_as(setting)?)
            }
            (Setting::UncleanElection, _) => {
                TopicChange::UncleanElection(cursor.value_as(setting)?)
            }
            _ => TopicChange::RecoveryStrategy(cursor.value_as(setting)?),
        };
        if matches!(change, TopicChange::Log(LogSetting::FlushMs, time) if time != NEVER)
            && names.config.broker_settings.flush_scheduler_interval.is_none()
        {
            let scheduler = Setting::FlushSchedulerInterval.row().text;
            settings.reject(setting, Problem::NeedsSetting { setting: scheduler })?;
        }
        changes.push(change);
    }
    if changes.is_empty() { Err(missing) } else { Ok(Command::alter_topic(topic, changes)) }
}

/// `set-cluster min.insync.replicas=2`
pub(super) fn set_cluster(cursor: &mut Cursor<'_>) -> Parsed<Command> {
    let setting = Setting::ClusterMinInsyncReplicas;
    cursor.choice(&[(setting.row().text, ())])?;
    cursor.equals()?;
    cursor.value_as(setting).map(Command::SetClusterMinIsr)
}

/// `finalize [4.1]`
pub(super) fn finalize(cursor: &mut Cursor<'_>) -> Parsed<Command> {
    let has_level = cursor
        .peek_word()
        .is_some_and(|spot| spot.text.starts_with(|first: char| first.is_ascii_digit()));
    has_level.then(|| cursor.value_as(Setting::Finalized)).transpose().map(Command::Finalize)
}

//! `set`: changes a topic's configuration during a run.

use highwater_engine::Command;
use highwater_engine::application::{ApplicationCommand, RetentionLimit};

use super::cursor::{Cursor, Parsed};
use super::names::Names;
use crate::script::Action;
use crate::settings::Setting;

/// The settings that can change during a run.
const DYNAMIC: [Setting; 5] = [
    Setting::MinInsyncReplicas,
    Setting::UncleanElection,
    Setting::RecoveryStrategy,
    Setting::RetentionMs,
    Setting::RetentionRecords,
];

/// `set orders min.insync.replicas=1`; -1 removes a retention limit.
pub(super) fn set(cursor: &mut Cursor<'_>, names: &Names) -> Parsed<Action> {
    let topic = names.topic(cursor)?;
    let setting = cursor.choice(&DYNAMIC.map(|setting| (setting.row().text, setting)))?;
    cursor.equals()?;
    let command = match setting {
        Setting::MinInsyncReplicas => {
            Command::SetMinInsyncReplicas(topic, cursor.value_as(setting)?)
        }
        Setting::UncleanElection => Command::SetUncleanElection(topic, cursor.value_as(setting)?),
        Setting::RecoveryStrategy => Command::SetRecoveryStrategy(topic, cursor.value_as(setting)?),
        _ => {
            let limit = if cursor.takes_word("-1") { None } else { Some(cursor.value(setting)?) };
            let limit = match setting {
                Setting::RetentionMs => RetentionLimit::Time(limit),
                _ => RetentionLimit::Records(limit),
            };
            Command::Application(ApplicationCommand::SetRetention(topic, limit))
        }
    };
    Ok(if cursor.takes_word("always") {
        Action::Reconfigure(command)
    } else {
        Action::Command(command)
    })
}

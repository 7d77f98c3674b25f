//! How a consumer group is set up, as text.

use std::fmt::{self, Write};

use highwater_engine::application::GroupName;
use highwater_engine::group::GroupConfig;

use crate::model::Scenario;
use crate::settings::{Encoded, Field, Scope, Setting};

/// `group orders consumers=2 each=1s …`, with what is not as it is by default.
pub(super) fn write(out: &mut String, scenario: &Scenario) -> fmt::Result {
    let Some(group) = &scenario.config.group else { return Ok(()) };
    let topic = scenario.partition(group.topic).map_or("?", |(topic, _)| &topic.name);
    write!(out, "group {topic}")?;
    write_settings(out, scenario, &None, group)?;
    writeln!(out)
}

pub(super) fn write_settings(
    out: &mut String,
    scenario: &Scenario,
    name: &GroupName,
    group: &GroupConfig,
) -> fmt::Result {
    let usual = GroupConfig::new(group.topic, group.offsets);
    super::setup::write_settings(out, Scope::Group, |setting| match setting.row().field {
        Field::Group(get, _) if get(group) != get(&usual) => Some(setting.row().write(get(group)?)),
        _ if setting == Setting::MaxPollRecords => {
            scenario.config().max_poll_records.get(name).map(u32::to_string)
        }
        _ if setting == Setting::IsolationLevel => {
            let level = scenario.config().isolation_levels.get(name)?;
            Some(setting.row().write(level.encode()))
        }
        _ => None,
    })
}

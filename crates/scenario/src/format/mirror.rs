//! The `mirror` statement and the commands of a pair, as text.

use std::fmt::{self, Write};

use highwater_engine::capacity::Limit;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::{Bandwidth, MirrorConfig};

use super::command::limit_value;
use super::setup::write_settings;
use crate::model::Scenario;
use crate::settings::{Field, Scope};

pub(super) fn write_setup(out: &mut String, scenario: &Scenario) -> fmt::Result {
    let Some(mirror) = &scenario.config().mirror else { return Ok(()) };
    out.push_str("mirror");
    write_settings(out, Scope::Mirror, |setting| match setting.row().field {
        Field::Mirror(get, _) => get(mirror)
            .filter(|it| Some(*it) != get(&MirrorConfig::default()))
            .map(|it| setting.row().write(it)),
        _ => Some(match mirror.bandwidth? {
            Bandwidth::BytesPerSecond(bytes) => limit_value(Limit::NetworkSpeed, bytes),
            Bandwidth::RecordsPerMinute(rate) if rate % 60 == 0 => format!("{}/s", rate / 60),
            Bandwidth::RecordsPerMinute(rate) => format!("{rate}/min"),
        }),
    })?;
    writeln!(out)
}

pub(super) fn write_command(out: &mut String, command: PairCommand) -> fmt::Result {
    match command {
        PairCommand::StopMirror(how) => write!(out, "stop mirror {}", how.name()),
        PairCommand::StartMirror => out.write_str("start mirror"),
        PairCommand::CutMirror(site) => write!(out, "cut mirror {}", site.name()),
        PairCommand::HealMirror(site) => write!(out, "heal mirror {}", site.name()),
        PairCommand::StopCluster(site, how) => write!(out, "stop {} {}", site.name(), how.name()),
        PairCommand::StartCluster(site) => write!(out, "start {}", site.name()),
        PairCommand::FailOver => out.write_str("failover"),
    }
}

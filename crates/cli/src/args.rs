//! Arguments that several commands take. Each command defines the rest beside its code.

use std::collections::BTreeSet;

use clap::Args;
use highwater_args::{NameParser, SettingFlags, generation};
use highwater_engine::mirror::Site;
use highwater_messages::Lang;
use highwater_protocol::Generation;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

use crate::outcome::{CommandResult, Exit};
use crate::source;

#[derive(Args)]
pub(crate) struct ScenarioArgs {
    /// A library scenario (see `highwater list`), a .hw file, or - for stdin
    #[arg(value_name = "SCENARIO")]
    pub(crate) source: String,
    /// Replication rules; by default the scenario's
    #[arg(long, value_parser = generation(), help_heading = "Kafka version")]
    pub(crate) generation: Option<Generation>,
    /// The cluster of a mirrored pair to describe [default: source]
    #[arg(long, value_parser = NameParser::new(Site::ALL.map(Site::name), |name| Site::ALL.into_iter().find(|it| it.name() == name)))]
    cluster: Option<Site>,
    #[command(flatten)]
    settings: SettingFlags,
}

impl ScenarioArgs {
    pub(crate) fn play(&self) -> Result<Timeline, CommandResult> {
        let settings = self.settings.checked().map_err(CommandResult::bad_input)?;
        let mut run =
            source::play(&source::load(&self.source)?, settings.with_generation(self.generation))?;
        if self.cluster == Some(Site::Target) && run.pair().is_none() {
            return Err(CommandResult::bad_input(
                "`--cluster target` needs a scenario with a `mirror` line".to_owned(),
            ));
        }
        self.cluster.into_iter().for_each(|site| run.show(site));
        Ok(run)
    }

    /// The result for a text about runs of this scenario. It is a failure if one of them has ended early.
    pub(crate) fn result<'a>(
        &self,
        text: String,
        runs: impl IntoIterator<Item = &'a Timeline>,
    ) -> CommandResult {
        let ends = BTreeSet::from_iter(runs.into_iter().filter_map(highwater_report::early_end));
        let errors = ends.iter().map(|(line, reason)| {
            format!("{}:{line}: the run ended early: {reason}\n", self.source)
        });
        let exit = if ends.is_empty() { Exit::Fine } else { Exit::Failed };
        CommandResult { errors: errors.collect(), exit, ..CommandResult::fine(text) }
    }
}

#[derive(Args)]
pub(crate) struct LangArgs {
    /// Output language; by default from LC_ALL, LC_MESSAGES or LANG
    #[arg(long, value_parser = NameParser::new(Lang::ALL.map(Lang::tag), Lang::by_tag), help_heading = "Output")]
    lang: Option<Lang>,
}

impl LangArgs {
    pub(crate) fn get(&self) -> Lang {
        self.lang.unwrap_or_else(|| {
            let locale = ["LC_ALL", "LC_MESSAGES", "LANG"]
                .iter()
                .find_map(|name| std::env::var(name).ok().filter(|value| !value.is_empty()));
            if locale.is_some_and(|value| value.starts_with("ko")) { Lang::Ko } else { Lang::En }
        })
    }
}

#[derive(Args, Default)]
pub(crate) struct TimeArgs {
    /// A time in the run, such as 500ms, 30s or 2min
    #[arg(long, value_name = "TIME", default_value = "END", value_parser = time)]
    at: At,
}

impl TimeArgs {
    pub(crate) fn is_end(&self) -> bool {
        matches!(self.at, At::End)
    }

    pub(crate) fn position(&self, timeline: &Timeline) -> usize {
        match self.at {
            At::End => timeline.len(),
            At::Time(at) => timeline.position_at(at),
        }
    }
}

#[derive(Clone, Copy, Default)]
enum At {
    #[default]
    End,
    Time(Millis),
}

fn time(text: &str) -> Result<At, &'static str> {
    const EXPECTED: &str = "expected END or a time such as 500ms, 30s or 2min";
    if text.eq_ignore_ascii_case("end") {
        return Ok(At::End);
    }
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = match &text[digits.len()..] {
        "" | "ms" => 1,
        "s" => 1_000,
        "min" => 60_000,
        "h" => 3_600_000,
        "d" => 86_400_000,
        _ => return Err(EXPECTED),
    };
    let count: Millis = digits.parse().map_err(|_| EXPECTED)?;
    count.checked_mul(unit).map(At::Time).ok_or(EXPECTED)
}

/// A number, with or without the `#` that `run --trace` prints.
pub(crate) fn number(text: &str) -> Result<u32, std::num::ParseIntError> {
    text.strip_prefix('#').unwrap_or(text).parse()
}

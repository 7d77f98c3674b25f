//! `highwater check`: which expectations of which scenarios fail.

use std::fmt::Write;
use std::rc::Rc;

use highwater_args::{Generations, SettingFlags, generations};
use highwater_assessment::notices;
use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_report::failures;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Deviation, Held, Timeline};

use crate::outcome::{CommandResult, Exit};
use crate::{progress, source};

const EXAMPLES: &str = "\
Examples:
  highwater check my.hw
  highwater check kip101-loss two-crashes --generation all";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct CheckArgs {
    /// Library scenarios, .hw files, or - for stdin
    #[arg(value_name = "SCENARIO", required = true)]
    sources: Vec<String>,
    /// Replication rules; by default the scenario's
    #[arg(long, value_parser = generations(), help_heading = "Kafka version")]
    generation: Option<Generations>,
    #[command(flatten)]
    settings: SettingFlags,
}

pub(crate) fn check(args: &CheckArgs) -> Result<CommandResult, CommandResult> {
    let settings = args.settings.checked().map_err(CommandResult::bad_input)?;
    let mut outcome = CommandResult::fine(String::new());
    let mut on_progress = progress::counter(Lang::En);
    for (done, name) in args.sources.iter().enumerate() {
        on_progress(done, args.sources.len());
        if let Err(error) = check_one(name, args.generation, settings, &mut outcome) {
            outcome.errors.push_str(&error.errors);
            outcome.exit = outcome.exit.max(error.exit);
        }
    }
    Ok(outcome)
}

fn check_one(
    name: &str,
    generations: Option<Generations>,
    settings: Settings,
    outcome: &mut CommandResult,
) -> Result<(), CommandResult> {
    let (scenario, text) = source::load_with_text(name)?;
    source::kafka(&scenario, &settings)?;
    let figure = Figure::new(Rc::clone(&scenario), settings.without_defaults(&scenario));
    for warning in figure.warnings(&text, scenario.controls(), Lang::En) {
        let _ = writeln!(outcome.errors, "{name}:{}: warning: {warning}", warning.line);
    }
    if generations.is_none()
        && settings == Settings::NONE
        && failures(&source::play(&scenario, settings)?).is_empty()
    {
        // A figure plays the sides of its contrast.
        for side in scenario.contrast().into_iter().flatten() {
            let timeline = source::play(&scenario, side)?;
            if !failures(&timeline).is_empty() {
                outcome.exit =
                    outcome.exit.max(note(name, &scenario, &timeline, &mut outcome.text));
                let _ = writeln!(
                    outcome.text,
                    "{name}: note: that is the side `{}` of its contrast",
                    side.write()
                );
                return Ok(());
            }
        }
    }
    let generations =
        generations.map_or(vec![None], |all| all.to_vec().into_iter().map(Some).collect());
    for generation in generations {
        let timeline = source::play(&scenario, settings.with_generation(generation))?;
        if note(name, &scenario, &timeline, &mut outcome.text) == Exit::Failed {
            outcome.exit = outcome.exit.max(Exit::Failed);
        }
    }
    Ok(())
}

fn note(name: &str, scenario: &Rc<Scenario>, timeline: &Timeline, text: &mut String) -> Exit {
    let kafka = timeline.last().initial_kafka();
    let failures = failures(timeline);
    for deviation in timeline.deviations() {
        let note = notices::deviation(timeline, deviation, Lang::En);
        let _ = writeln!(text, "{name}:{}: note: {note}", deviation.line);
    }
    for (line, failure) in &failures {
        // Writing to a string can't fail.
        let _ = writeln!(text, "{name}:{line}: {failure} ({kafka})");
    }
    if let Some(hint) = notices::restoring_hint(timeline, Lang::En) {
        let _ = writeln!(text, "{name}: note: {hint}");
    }
    // An expectation can hold only because the failure that it is about was skipped.
    let skipped = timeline.deviations().find(|it| it.is_fallback());
    if let Some(Deviation { line, .. }) = skipped {
        let _ = writeln!(
            text,
            "{name}:{line}: no verdict, because this line could not be played ({kafka})"
        );
    }
    if failures.is_empty() && skipped.is_none() {
        let held = timeline.expectations().iter().filter(|e| e.held == Held::Yes).count();
        let _ = writeln!(text, "{name}: {} under {kafka}: {held} held", scenario.slug());
        return Exit::Fine;
    }
    Exit::Failed
}

//! `highwater run`: plays a scenario and tells what happened.

use std::fmt::Write;

use highwater_assessment::comparison::Example;
use highwater_assessment::{narration, notices};
use highwater_engine::Cluster;
use highwater_messages::assessment::example_command;
use highwater_messages::{Label, Lang, caption, cli, decisions};
use highwater_protocol::KafkaVersion;
use highwater_scenario::Setup;
use highwater_scenario::{Fit, Held, ScriptEnd, Timeline};
use highwater_storyboard::{Remark, Storyboard};

use crate::args::{LangArgs, ScenarioArgs};
use crate::outcome::{CommandResult, Exit};
use crate::{output, report, source, trace};

const EXAMPLES: &str = "\
Examples:
  highwater run two-crashes
  highwater run two-crashes --rf 2 --kafka 3.6
  highwater run my.hw --trace";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub(crate) struct RunArgs {
    #[command(flatten)]
    scenario: ScenarioArgs,
    #[command(flatten)]
    lang: LangArgs,
    /// Print the final state, metrics and all events as JSON
    #[arg(long, help_heading = "Output")]
    json: bool,
    /// Print numbered events between the captions
    #[arg(long, help_heading = "Output")]
    trace: bool,
}

pub(crate) fn run(args: &RunArgs) -> Result<CommandResult, CommandResult> {
    let timeline = args.scenario.play()?;
    let failed = report::applicable_failures(&timeline);
    let text = if args.json {
        output::stream(|out| report::write_run_json(&timeline, out))?;
        String::new()
    } else {
        told(&timeline, args, &failed)
    };
    let exit = if failed.is_empty() { Exit::Fine } else { Exit::Failed };
    Ok(CommandResult { exit, ..CommandResult::fine(text) })
}

fn told(timeline: &Timeline, args: &RunArgs, failed: &[(u32, String)]) -> String {
    let lang = args.lang.get();
    let scenario = timeline.model();
    let cluster = timeline.last();
    let kafka = cluster.initial_kafka();
    let finalized = if kafka == cluster.kafka() {
        String::new()
    } else {
        format!(" → {}", cluster.kafka().label())
    };
    let storyboard = Storyboard::new(timeline.clone(), None);
    let mut text = format!(
        "{}: {}\n{}\n\n{}\n",
        scenario.slug(),
        trace::in_language(scenario.title(), lang),
        source::version(kafka, lang) + &finalized,
        trace::tell(&storyboard, args.trace, lang),
    );
    // Writing to a string can't fail.
    for verdict in verdicts(timeline, lang) {
        let _ = writeln!(text, "{}", cli::verdict(lang, verdict));
    }
    for (line, failure) in failed {
        let _ = writeln!(text, "{}", cli::failed(lang, &args.scenario.source, line, failure));
    }
    if let Some(hint) = notices::restoring_hint(timeline, lang) {
        let _ = writeln!(text, "{hint}");
    }
    let assessment = storyboard.assessment();
    let figures = assessment.figures(lang);
    let figures: Vec<String> = figures.map(|(name, value)| format!("{name} {value}")).collect();
    let _ = writeln!(text, "{}: {}", Label::OutcomeTitle.text(lang), figures.join(", "));
    let _ = writeln!(text, "{}", storyboard.result_sentence(lang));
    let own = timeline.settings().of_version();
    let compared = (*timeline.settings() != own)
        .then(|| Storyboard::new(timeline.clone(), Some(Setup::of(timeline).with(own))));
    let changed_cause = compared.as_ref().and_then(|compared| cause_of_difference(compared, lang));
    if changed_cause.is_none()
        && let Some(cause) = storyboard.cause_sentence(lang)
    {
        let _ = writeln!(text, "{}", decisions::cause(lang, cause));
    }
    if let Some(change) = compared.as_ref().and_then(Storyboard::change) {
        let _ = writeln!(text, "{}", change.headline(lang));
        if let Some(cause) = changed_cause {
            let _ = writeln!(text, "{}", decisions::cause(lang, cause));
        }
        if let Some(example) = change.comparison.example() {
            let _ = writeln!(text, "{}", example_command(lang, command(&example)));
        }
    }
    // A limit that ends the script is among its errors.
    let is_finished = *timeline.script_end() == ScriptEnd::Finished;
    let kinds = Vec::from_iter(
        Remark::ALL.into_iter().filter(|kind| is_finished || *kind != Remark::Limit),
    );
    for remark in storyboard.remarks(&kinds, &assessment.outcome, lang) {
        let _ = writeln!(text, "{remark}");
    }
    if timeline.fit() != Fit::Changed {
        let _ = writeln!(text, "{}", counts(timeline, lang));
    }
    let _ = writeln!(text, "{}", ending(cluster, lang));
    text
}

/// The cause of two different outcomes, if one is known.
fn cause_of_difference(compared: &Storyboard, lang: Lang) -> Option<String> {
    compared.cause()?.question()?;
    if compared.change()?.comparison.changes_outcome() {
        compared.cause_sentence(lang)
    } else {
        None
    }
}

/// The verdicts that break a promise, as sentences.
fn verdicts(timeline: &Timeline, lang: Lang) -> Vec<String> {
    let groups = timeline.last().verdict_groups(&|_, verdict| verdict.breaks_a_promise());
    groups
        .iter()
        .filter_map(|group| {
            let sentence = narration::verdict(timeline, group, lang)?;
            Some(format!("{} {}", sentence.what, sentence.why).trim_end().to_owned())
        })
        .collect()
}

/// The command that plays an example under its weaker settings.
fn command(example: &Example) -> String {
    let flags = example.weaker.iter().filter_map(|(setting, value)| {
        Some(format!(" --{} {}", setting.row().flag?, setting.row().write(value)))
    });
    format!(
        "highwater run {} --kafka {}{}",
        example.failure,
        KafkaVersion::latest().name(),
        flags.collect::<String>()
    )
}

fn counts(timeline: &Timeline, lang: Lang) -> String {
    let count = |held| timeline.expectations().iter().filter(|e| e.held == held).count();
    let (yes, no) = (count(Held::Yes), count(Held::No));
    let (others, unreached) = (count(Held::NotForThisGeneration), count(Held::NotReached));
    cli::expectations(lang, yes, no, unreached, others)
}

fn ending(cluster: &Cluster, lang: Lang) -> String {
    let time = caption::time(lang, cluster.now());
    let digest = cluster.events_digest();
    cli::end(lang, time, format!("{digest:016x}"))
}

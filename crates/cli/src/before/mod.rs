//! `highwater before`: which single event would lose what, as a topic stands or while a plan or a setting is carried out.
//!
//! It reads files and prints what `highwater-before` finds out.

mod json;

use std::io::Read;

use highwater_answers::plain;
use highwater_args::{NameParser, generation};
use highwater_before::standing::{self, Diagnosis, EventKind};
use highwater_before::{Forecast, Foreseen, Objection, PlannedChange, foresee, read_plan, told};
use highwater_protocol::Generation;

use crate::args::LangArgs;
use crate::outcome::{CommandResult, Exit};
use crate::report::pretty;

#[derive(clap::Args)]
pub(crate) struct BeforeArgs {
    /// Output of `kafka-topics.sh --describe`, `kafka-configs.sh --describe` or both; - for stdin
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    describe: String,
    /// Check this plan for kafka-reassign-partitions.sh; - for stdin
    #[arg(long, value_name = "FILE", allow_hyphen_values = true, group = "mode")]
    reassign: Vec<String>,
    /// Check this change to every described topic
    #[arg(long, value_name = "min.insync.replicas=N", value_parser = min_isr, group = "mode")]
    set: Vec<u8>,
    /// Exclude a kind of fault from the check of the current state; repeatable
    #[arg(long, value_name = "KIND", value_parser = fault(), group = "mode")]
    without: Vec<EventKind>,
    /// Exit with 1 if a fault does harm; for a change, if it adds harm or can't be simulated
    #[arg(long)]
    fail_on_violation: bool,
    /// Replication rules; by default inferred from the description
    #[arg(long, value_parser = generation())]
    generation: Option<Generation>,
    #[command(flatten)]
    lang: LangArgs,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

fn fault() -> NameParser<EventKind> {
    NameParser::new(EventKind::FAULTS.map(EventKind::canonical_name), EventKind::by_name)
}

fn min_isr(text: &str) -> Result<u8, &'static str> {
    let count = text.strip_prefix("min.insync.replicas=").and_then(|count| count.parse().ok());
    count.filter(|count| *count > 0).ok_or("expected min.insync.replicas=N, with N from 1 to 255")
}

pub(crate) fn before(args: &BeforeArgs) -> Result<CommandResult, CommandResult> {
    let result = match (args.reassign.as_slice(), args.set.as_slice()) {
        ([], []) => check_state(args),
        ([file], []) => plan(args, file).and_then(|change| check_change(args, change)),
        ([], [count]) => check_change(args, PlannedChange::MinInsyncReplicas(*count)),
        // If the last one won, as for other flags, an unchecked change could pass as safe.
        _ => Err("only one `--reassign` or `--set` can be checked at a time".to_owned()),
    };
    result.map_err(CommandResult::bad_input)
}

fn said(args: &BeforeArgs, objection: &Objection, file: &str) -> String {
    format!("{file}: {}", objection.say(args.lang.get()))
}

/// Why the description can't be used; what is wrong with its text has its file's name.
fn refused(args: &BeforeArgs, objection: &Objection) -> String {
    match objection {
        Objection::Description(_) => said(args, objection, &args.describe),
        _ => objection.say(args.lang.get()),
    }
}

fn check_state(args: &BeforeArgs) -> Result<CommandResult, String> {
    let mut kinds = EventKind::FAULTS.to_vec();
    kinds.retain(|kind| !args.without.contains(kind));
    let diagnosis = standing::diagnose(&read(&args.describe)?, &kinds, args.generation)
        .map_err(|objection| refused(args, &objection))?;
    Ok(print_diagnosis(args, &diagnosis))
}

fn plan(args: &BeforeArgs, file: &str) -> Result<PlannedChange, String> {
    let plan =
        read_plan(&read(file)?).map_err(|error| said(args, &Objection::Plan(error), file))?;
    Ok(PlannedChange::Reassign(plan))
}

fn check_change(args: &BeforeArgs, change: PlannedChange) -> Result<CommandResult, String> {
    let foreseen = foresee(&read(&args.describe)?, change, args.generation)
        .map_err(|objection| refused(args, &objection))?;
    Ok(print(args, &foreseen))
}

/// The text of a file, or what comes in where it is called `-`.
fn read(file: &str) -> Result<String, String> {
    let mut text = String::new();
    let read = match file {
        "-" => std::io::stdin().read_to_string(&mut text).map(|_| text),
        file => std::fs::read_to_string(file),
    };
    read.map_err(|error| format!("{file}: {error}"))
}

fn print(args: &BeforeArgs, foreseen: &Foreseen) -> CommandResult {
    // What could not be played is not known to be safe.
    let mut forecasts = foreseen.partitions.iter().map(|(_, forecast)| forecast);
    let is_safe =
        !foreseen.adds_harm() && forecasts.all(|forecast| matches!(forecast, Forecast::Played(..)));
    let text = if args.json {
        pretty(&json::of(foreseen, args.lang.get()))
    } else {
        plain::write(&told::of(foreseen, args.lang.get()))
    };
    result(args, text, is_safe)
}

fn print_diagnosis(args: &BeforeArgs, diagnosis: &Diagnosis) -> CommandResult {
    let text = if args.json {
        pretty(&json::of_diagnosis(diagnosis, args.lang.get()))
    } else {
        plain::write(&standing::told::of(diagnosis, args.lang.get()))
    };
    result(args, text, !diagnosis.is_endangered())
}

fn result(args: &BeforeArgs, text: String, is_safe: bool) -> CommandResult {
    let exit = if args.fail_on_violation && !is_safe { Exit::Failed } else { Exit::Fine };
    CommandResult { text, errors: String::new(), exit }
}

//! `highwater before`: reads files or a cluster, and prints what `highwater-cluster-check` finds out about the cluster.

mod args;
mod files;
pub(crate) mod input;
mod json;
mod screen;

use std::io;
use std::path::Path;
use std::time::{Duration, Instant};

use clap::ColorChoice;
use highwater_application::{Answer, ClusterAnswer, ClusterError, Input, Part};
use highwater_cluster_check::cluster::{Analysis, CheckStatus, Options, Progress, Report};
use highwater_cluster_check::markdown;
use highwater_messages::{Lang, checks};

use crate::outcome::{CommandResult, Exit};
use crate::output::ProgressLine;
use crate::{findings, save, wrap};
pub(crate) use args::{BeforeArgs, QUESTIONS};
use args::{Question, Request};

pub(crate) fn before(before: &BeforeArgs) -> Result<CommandResult, CommandResult> {
    let request = before.request()?;
    let (args, lang) = (request.args, request.args.lang.get());
    let mut options = options(&request)?;
    options.without = before.without.iter().map(|kind| kind.name().to_owned()).collect();
    let answer = check_files(&request, &options)?;
    let Some(cluster) = &answer.cluster else {
        let files = String::from_iter(
            answer.files.iter().filter(|it| it.command.is_none()).map(|it| it.text.clone() + "\n"),
        );
        let error = format!(
            "{files}No file describes a cluster.{}",
            findings::other_commands(&answer, "before")
        );
        return Err(CommandResult::bad_input(error));
    };
    let needs_topics = before.fail_on_violation || options != Options::default();
    let result = of_cluster(&request, &answer, cluster, needs_topics);
    let mut outcome = match (result, &cluster.error) {
        (Ok(outcome) | Err(outcome), Some(error)) => CommandResult {
            text: if args.json { String::new() } else { outcome.text },
            styles: outcome.styles,
            ..CommandResult::bad_input(locate(&request, error))
        },
        (Ok(outcome) | Err(outcome), None) => outcome,
    };
    if !args.json && !args.quiet {
        let [above, below] = findings::around(&answer, Part::Cluster, lang).map(|text| {
            String::from_iter(
                text.lines().map(|line| wrap::wrap(line, wrap::width(&io::stdout())) + "\n"),
            )
        });
        for (range, _) in &mut outcome.styles {
            *range = range.start + above.len()..range.end + above.len();
        }
        outcome.text = above + &outcome.text + &below;
    }
    Ok(outcome)
}

/// What the inputs that could be read say about the cluster.
fn of_cluster(
    &Request { question, args }: &Request<'_>,
    answer: &Answer,
    ClusterAnswer { topics, explanation, error, .. }: &ClusterAnswer,
    needs_topics: bool,
) -> Result<CommandResult, CommandResult> {
    let lang = args.lang.get();
    let explained = || match explanation {
        Some(explanation) if !args.json && !args.quiet => {
            format!("\n{}", explanation.to_text(lang, args.all))
        }
        _ => String::new(),
    };
    let (analysis, report) = match (topics, explanation) {
        (Some(topics), _) => topics,
        (None, Some(explanation)) if error.is_none() => {
            return files::answer(args, needs_topics, answer, explanation);
        }
        (None, _) => return Ok(CommandResult::fine(explained().trim_start().to_owned())),
    };
    if let Some(folder) = args.out.as_ref().filter(|_| error.is_none()) {
        let clusters = explanation.iter().flat_map(files::of_explanation);
        save::new_folder(folder, saved_files(analysis, report, lang).chain(clusters), lang)?;
    }
    let mut outcome = if args.json {
        let has_change = matches!(question, Question::Reassign(_) | Question::SetMinIsr(_));
        CommandResult::fine(json::write(analysis, report, answer, has_change, lang))
    } else if args.quiet {
        let checks = report.checks.iter().filter(|check| check.status > CheckStatus::NotChecked);
        let errors = checks.map(|check| screen::quiet_line(check, lang)).collect();
        CommandResult { errors, ..CommandResult::fine(String::new()) }
    } else if args.markdown {
        CommandResult::fine(markdown::write(Some(report), explanation.as_ref(), lang))
    } else {
        let details =
            if args.all { report.to_text(lang, true) + &explained() } else { String::new() };
        screen::answer(details, report, wrap::width(&io::stdout()), lang)
    };
    if !has_colour(args.color) {
        outcome.styles.clear();
    }
    if !report.passes {
        outcome.exit = Exit::Failed;
    }
    Ok(outcome)
}

fn has_colour(choice: ColorChoice) -> bool {
    match choice {
        ColorChoice::Always => true,
        ColorChoice::Never => false,
        ColorChoice::Auto => {
            anstream::AutoStream::choice(&io::stdout()) != anstream::ColorChoice::Never
        }
    }
}

fn check_files(
    &Request { args, .. }: &Request<'_>,
    options: &Options,
) -> Result<Answer, CommandResult> {
    let lang = args.lang.get();
    let mut sources = input::open_all(args.files())?;
    if args.cluster.name().is_some() {
        sources.push(Box::new(args.cluster.take(lang)?.to_json().into_bytes()));
    }
    let stdin = if sources.len() > 1 { "stdin" } else { "" };
    let names = args.files().map(|name| if name == "-" { stdin } else { name }).chain([""]);
    let inputs: Vec<_> =
        names.zip(&sources).map(|(name, source)| Input::streamed(name, &**source)).collect();
    let mut options = options.clone();
    options.now = args.now.clone().or_else(|| Some(clock()));
    options.is_brief = !args.all && !args.json && args.out.is_none();
    let bytes = sources.iter().map(|source| source.size()).sum();
    let application = &highwater_application::Options::default();
    let request = highwater_application::Request {
        part: Some(Part::Cluster),
        cluster: &options,
        application,
        lang,
    };
    Ok(highwater_application::answer(&inputs, request, &mut progress(bytes, args.quiet, lang)))
}

fn options(&Request { question, args, .. }: &Request<'_>) -> Result<Options, CommandResult> {
    let mut options = Options::default();
    match question {
        Question::State => {}
        Question::Restart(id) => options.restart = Some(id),
        Question::Replace(id) => options.replace = Some(id),
        Question::Reassign(file) => {
            options.plan = Some(input::read(file)?);
            options.plan_file = Path::new(file).is_file().then(|| file.to_owned());
        }
        Question::SetMinIsr(value) => options.set_min_isr = Some(value),
    }
    options.kafka.clone_from(&args.kafka);
    options.metadata.clone_from(&args.metadata);
    options.throttle.clone_from(&args.throttle);
    options.bandwidth.clone_from(&args.bandwidth);
    options.write_rates = args.write_rate.join(",");
    options.free_space.clone_from(&args.free_space);
    options.elr = args.elr;
    options.generation = args.generation;
    options.min_isr = args.min_isr;
    options.unclean = args.unclean;
    options.racks = args.racks.join(" ");
    options.controllers = args.controllers.clone().or(args.separate_controllers.then(Vec::new));
    options.has_all_topics = args.all_topics;
    options.down.clone_from(&args.down);
    Ok(options)
}

/// An error with the name of its file, and its line there.
fn locate(&Request { question, args, .. }: &Request<'_>, error: &ClusterError) -> String {
    let file = match question {
        Question::Reassign(plan) if error.is_in_plan => Some(plan.to_owned()),
        _ => error.input.and_then(|index| args.files().nth(index).cloned().or(args.cluster.name())),
    };
    file.map(|file| format!("{file}: ")).unwrap_or_default() + &error.message
}

/// Names a large input while it is read, and shows a percentage once the wait is noticeable.
fn progress(bytes: usize, is_quiet: bool, lang: Lang) -> impl FnMut(Progress) {
    const LARGE_BYTES: usize = 8 << 20;
    let (start, mut line) = (Instant::now(), ProgressLine::default());
    if bytes >= LARGE_BYTES && !is_quiet {
        line.show(&checks::reading(lang, bytes >> 20));
    }
    move |Progress { done, total, .. }| {
        if start.elapsed() > Duration::from_millis(500) && !is_quiet {
            line.show(&format!("{}%", 100 * done / total));
        }
    }
}

/// The names and texts that `--out` saves: the recommended plans, and a scenario for each finding.
fn saved_files(
    analysis: &Analysis,
    report: &Report,
    lang: Lang,
) -> impl Iterator<Item = (String, String)> {
    let plans = report.recommendations.iter().filter_map(|it| it.plan.as_ref());
    let scenarios = (0..report.findings.len()).filter_map(move |index| {
        Some((format!("finding-{}.hw", index + 1), analysis.scenario(index, lang)?))
    });
    plans.map(|plan| (plan.name.clone(), plan.json.clone())).chain(scenarios)
}

/// The current time, as `--now` takes it.
pub(crate) fn clock() -> String {
    humantime::format_rfc3339_seconds(std::time::SystemTime::now()).to_string()
}

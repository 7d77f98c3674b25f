//! `highwater explore`: the least that must go wrong, or that nothing does within bounds.
//!
//! It only asks and prints; what is searched and what an answer means is the explorer's.

mod args;
mod card;
mod controllers;
mod json;
mod map;
mod request;
mod told;
mod turns;

use std::fmt::Write as _;
use std::time::{Duration, Instant};

use highwater_explorer::session::{
    KafkaSearch, Report, SearchAnswer, SearchRequest, SearchSession, Stage, Violation,
};
use highwater_messages::{Lang, Locale};
use highwater_messages::{mirror, tiers};
use highwater_queries::found::with_captions;
use highwater_scenario::Settings;

pub(crate) use args::ExploreArgs;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::renumber::first_partition_ids;

use crate::outcome::{CommandResult, Exit};
use crate::output::ProgressLine;
use crate::report::pretty;
use crate::{source, wrap};

/// So many successors are computed between two looks at the clock.
const SLICE: u64 = 100_000;

/// How often progress is told.
const EVERY: Duration = Duration::from_secs(1);

pub(crate) fn explore(args: &ExploreArgs) -> Result<CommandResult, CommandResult> {
    if args.map {
        return map::map(args);
    }
    if let Some(count) = args.controllers {
        return Ok(controllers::controllers(count, args.lang.get()));
    }
    if args.card {
        return Ok(card::card(args));
    }
    let source = args.source.as_deref().map(source::load).transpose()?;
    match source.as_ref().map(|it| it.config()) {
        Some(it) if it.mirror.is_some() => {
            return Err(CommandResult::bad_input(mirror::not_covered(args.lang.get())));
        }
        Some(it) if it.has_tiered_topics() => {
            return Err(CommandResult::bad_input(tiers::not_covered(args.lang.get())));
        }
        _ => {}
    }
    let request = request::of(args, source.as_deref())?;
    let settings = Settings::NONE.with_replication_factor(args.topic.0.replication_factor());
    let ids = source
        .filter(|_| args.reference.is_empty())
        .map(|it| first_partition_ids(&it, &settings))
        .unwrap_or_default();
    let requests = if args.has_fault_budget() { vec![request] } else { turns::of(request) };
    let explored = search_in_turn(&requests, args).map_err(CommandResult::bad_input)?;
    Ok(print(args, &explored, &ids))
}

/// What was searched and what came of it.
struct Explored {
    request: SearchRequest,
    report: Report,
    answer: SearchAnswer,
    /// What was searched before, within other bounds, where nothing was found.
    before: Vec<(SearchRequest, Report)>,
}

/// Searches until something is found or can't be told.
fn search_in_turn(requests: &[SearchRequest], args: &ExploreArgs) -> Result<Explored, String> {
    let mut before = Vec::new();
    for (place, request) in (1..).zip(requests) {
        let (report, answer) = answer(request, args)?;
        if report.stage == Stage::Exhausted && place < requests.len() {
            before.push((*request, report));
        } else if let Some(answer) = answer {
            return Ok(Explored { request: *request, report, answer, before });
        }
    }
    // The search has ended, and its model can follow what it found.
    Err("the search came to no answer".to_owned())
}

/// Runs one search to its end.
fn answer(
    request: &SearchRequest,
    args: &ExploreArgs,
) -> Result<(Report, Option<SearchAnswer>), String> {
    let threads = args.threads();
    Ok(match request {
        SearchRequest::Kafka(request) => {
            let start = if args.no_reduction { KafkaSearch::unreduced } else { KafkaSearch::new };
            let mut run = start(request).map_err(|error| error.to_string())?;
            (search(|slice| run.run_parallel(slice, threads), !args.quiet), run.answer())
        }
        SearchRequest::Reference(_) => {
            let mut run = SearchSession::start(request).map_err(|error| error.to_string())?;
            (search(|slice| run.run_parallel(slice, threads), !args.quiet), run.answer())
        }
    })
}

fn search(mut run: impl FnMut(u64) -> Report, tells_progress: bool) -> Report {
    let mut told = Instant::now();
    let mut faults = 0;
    // A line that fills the terminal could not be rewritten, and a shorter one must cover the one before.
    let (mut line, width) = (ProgressLine::default(), wrap::width(&std::io::stderr()) - 1);
    loop {
        let report = run(SLICE);
        let progress = report.progress;
        if tells_progress && (faults < progress.faults || EVERY <= told.elapsed()) {
            faults = progress.faults;
            told = Instant::now();
            line.show(&format!("{:width$.width$}", told::progress(&progress)));
        }
        if report.stage != Stage::Working {
            return report;
        }
    }
}

fn print(args: &ExploreArgs, explored: &Explored, ids: &NodeIds) -> CommandResult {
    let answer = &explored.answer;
    let fails = args.fail_on_violation && !matches!(answer, SearchAnswer::Exhausted { .. });
    let exit = if fails { Exit::Failed } else { Exit::Fine };
    if args.scenario {
        return scenario(explored, ids, exit);
    }
    let lang = args.lang.get();
    let text = if args.json {
        pretty(&json::of(explored, ids, lang))
    } else {
        told::of(explored, &Locale::new(lang, ids))
    };
    CommandResult { exit, ..CommandResult::fine(text) }
}

/// A counterexample as a scenario with captions.
fn playable(request: &SearchRequest, found: &Violation, ids: &NodeIds) -> Option<String> {
    let SearchRequest::Kafka(request) = request else { return None };
    let caption = |index: usize, locale: &Locale| locale.operator_step(&found.steps[index].text);
    with_captions(found.scenario.as_ref()?, request.question.name(), (&Lang::ALL, ids), caption)
}

/// The scenario alone; without one the exit code says that there is nothing to play.
fn scenario(explored: &Explored, ids: &NodeIds, exit: Exit) -> CommandResult {
    let mut errors = String::new();
    let why = match &explored.answer {
        SearchAnswer::Violated(found) => {
            if let Some(text) = playable(&explored.request, found, ids) {
                return CommandResult { errors, exit, ..CommandResult::fine(text) };
            }
            "what was found can't be played: only Kafka's partition with all its guards and whole fetches can"
        }
        SearchAnswer::Exhausted { .. } => {
            "nothing was found: everything within the bounds was seen"
        }
        SearchAnswer::LimitHit { .. } => "nothing was found before a limit was hit",
    };
    // Writing to a string can't fail.
    let _ = writeln!(errors, "{why}");
    CommandResult { errors, exit: Exit::Failed, ..CommandResult::fine(String::new()) }
}

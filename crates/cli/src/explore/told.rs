//! An exploration told to people.

use std::fmt::Write;

use highwater_explorer::kafka::{Assumption, Disturbance, Guard, Settings};
use highwater_explorer::search::{Budget, FaultKind, FaultLimits, Progress};
use highwater_explorer::session::{
    KafkaRequest, ReferenceRequest, SearchAnswer, SearchRequest, StepLine, Violation,
};
use highwater_messages::Locale;
use highwater_messages::{Lang, cli, grouped, operator, schedule};
use highwater_protocol::control::UncleanElection;
use unicode_width::UnicodeWidthStr;

use super::Explored;

/// The whole text.
pub(super) fn of(explored: &Explored, locale: &Locale) -> String {
    let Explored { request, report, answer, before } = explored;
    let mut text = asked(request, locale.lang);
    // Writing to a string can't fail.
    for (request, report) in before {
        let limits = happenings(request, locale.lang).join(", ");
        let states = grouped(u64::from(report.progress.distinct));
        let _ = writeln!(text, "{}", cli::earlier_search(locale.lang, limits, states));
    }
    text.push('\n');
    match answer {
        SearchAnswer::Violated(found) => violated(request, found, locale, &mut text),
        SearchAnswer::Exhausted { assumptions } => exhausted(assumptions, locale.lang, &mut text),
        SearchAnswer::LimitHit { limit } => {
            let _ = writeln!(text, "{}", cli::limit_hit(locale.lang, limit.name()));
        }
    }
    let _ = writeln!(text, "\n{}", figures(&report.progress, locale.lang));
    text
}

/// What was asked.
fn asked(request: &SearchRequest, lang: Lang) -> String {
    let budget = bounds(request, lang);
    match request {
        SearchRequest::Kafka(request) => {
            let word = request.question.name();
            let question = schedule::question(lang, word);
            format!(
                "{}: {question} ({word})\n{}: {}\n{}{}: {budget}\n",
                cli::question(lang),
                cli::settings(lang),
                settings(request),
                without(request.settings.without, lang),
                cli::bounds(lang),
            )
        }
        SearchRequest::Reference(request) => format!(
            "{}: {}\n{}: {budget}\n",
            cli::model(lang),
            reference(request),
            cli::bounds(lang),
        ),
    }
}

/// The guard that is switched off, and where Kafka got it.
fn without(guard: Option<Guard>, lang: Lang) -> String {
    let Some(guard) = guard else {
        return String::new();
    };
    let name = guard.name();
    let origin = guard.origin().map(|origin| format!(", {origin}")).unwrap_or_default();
    let sentence = schedule::guard(lang, name);
    format!("{}: {sentence} ({name}{origin})\n", cli::disabled_guard(lang))
}

fn settings(request: &KafkaRequest) -> String {
    let settings = &request.settings;
    let mut text = format!(
        "generation={} rf={} min.insync.replicas={} acks={} unclean.leader.election.enable={} \
         records={} preloaded={}",
        settings.generation,
        settings.replication_factor,
        settings.min_insync_replicas,
        settings.acks.name(),
        settings.unclean == UncleanElection::Enabled,
        settings.records,
        settings.preloaded,
    );
    if settings.fetch_records != Settings::ALL_RECORDS {
        let _ = write!(text, " fetch.records={}", settings.fetch_records);
    }
    text
}

fn reference(request: &ReferenceRequest) -> String {
    let model = &request.model;
    let bounds = model.bounds;
    format!(
        "reference={} claim={} replicas={} log={} records={} epochs={}",
        model.variant.name(),
        model.claim.name(),
        bounds.replicas(),
        bounds.log(),
        bounds.records(),
        bounds.epochs()
    )
}

fn bounds(request: &SearchRequest, lang: Lang) -> String {
    let Budget { states, depth, bytes, .. } = request.budget();
    let mut parts = happenings(request, lang);
    parts.push(count(*states, lang, cli::one_state, cli::states));
    if *depth < u32::MAX - 1 {
        parts.push(count(*depth, lang, cli::one_step, cli::steps));
    }
    if *bytes < u64::MAX {
        parts.push(format!("{} MiB", grouped(bytes >> 20)));
    }
    parts.join(", ")
}

/// How many faults and operations there may be.
fn happenings(request: &SearchRequest, lang: Lang) -> Vec<String> {
    let Budget { faults, operations, .. } = request.budget();
    let mut parts = Vec::new();
    if let SearchRequest::Kafka(_) = request {
        parts.push(limits(fault_count(faults.total, lang), faults, &Disturbance::KINDS));
        if 0 < operations.total {
            parts.push(limits(
                operation_count(operations.total, lang),
                operations,
                &Disturbance::OPERATION_KINDS,
            ));
        }
    }
    parts
}

/// The limit of all kinds, then those of single kinds that are lower, or cost nothing.
fn limits(total: String, limits: &FaultLimits, kinds: &[(FaultKind, &str)]) -> String {
    let limited: Vec<String> = kinds
        .iter()
        .filter_map(|(kind, name)| match limits.of(*kind) {
            _ if limits.is_free(*kind) => Some(format!("{name} free")),
            most => (most < limits.total).then(|| format!("{name} {most}")),
        })
        .collect();
    if limited.is_empty() { total } else { format!("{total} ({})", limited.join(", ")) }
}

fn fault_count(faults: impl Into<u32>, lang: Lang) -> String {
    count(faults.into(), lang, cli::one_fault, cli::faults)
}

fn operation_count(operations: impl Into<u32>, lang: Lang) -> String {
    count(operations.into(), lang, cli::one_operation, cli::operations)
}

/// A count in the singular or the plural.
fn count(
    number: u32,
    lang: Lang,
    one: fn(Lang) -> String,
    many: fn(Lang, String) -> String,
) -> String {
    if number == 1 { one(lang) } else { many(lang, grouped(number.into())) }
}

fn violated(request: &SearchRequest, found: &Violation, locale: &Locale, text: &mut String) {
    let steps = count(found.steps.len() as u32, locale.lang, cli::one_step, cli::steps);
    let faults = match (found.faults, found.operations) {
        (faults, 0) => fault_count(faults, locale.lang),
        (0, operations) => {
            format!("{}, {}", cli::no_fault(locale.lang), operation_count(operations, locale.lang))
        }
        (faults, operations) => {
            format!(
                "{}, {}",
                fault_count(faults, locale.lang),
                operation_count(operations, locale.lang)
            )
        }
    };
    let fewest = match request {
        SearchRequest::Kafka(_) => format!("{faults}, {steps}"),
        // Nothing in the abstract model counts as a fault.
        SearchRequest::Reference(_) => steps,
    };
    let _ = writeln!(text, "{}: {fewest}", cli::violated(locale.lang));
    for (number, step) in (1..).zip(&found.steps) {
        let mark = match (step.is_fault, step.is_operation) {
            (true, _) => cli::fault_tag(locale.lang),
            (_, true) => cli::operation_tag(locale.lang),
            _ => String::new(),
        };
        let padding = " ".repeat(5_usize.saturating_sub(mark.width()));
        let _ = writeln!(text, "{number:>4}  {mark}{padding}  {}", sentence(request, step, locale));
    }
}

/// A step as a sentence; those of the abstract model have none and are shown as they are.
pub(super) fn sentence(request: &SearchRequest, step: &StepLine, locale: &Locale) -> String {
    match request {
        SearchRequest::Kafka(_) => locale.operator_step(&step.text),
        SearchRequest::Reference(_) => step.text.clone(),
    }
}

fn exhausted(assumptions: &[Assumption], lang: Lang, text: &mut String) {
    let _ = writeln!(text, "{}", cli::exhausted(lang));
    if assumptions.is_empty() {
        return;
    }
    let _ = writeln!(text, "{}:", cli::assumptions(lang));
    for assumption in assumptions {
        let _ = writeln!(text, "  - {}", operator::assumption(lang, assumption.name()));
    }
}

fn figures(progress: &Progress, lang: Lang) -> String {
    let (distinct, generated) =
        (grouped(u64::from(progress.distinct)), grouped(progress.generated));
    cli::statistics(lang, distinct, generated, progress.depth)
}

/// A line of progress. It is the same in every language: it is for whoever waits.
pub(super) fn progress(progress: &Progress) -> String {
    format!(
        "{}, depth {}: {} distinct states of {} generated, {} to expand, {} MiB",
        fault_count(progress.faults, Lang::En),
        progress.depth,
        grouped(u64::from(progress.distinct)),
        grouped(progress.generated),
        grouped(u64::from(progress.frontier)),
        grouped(progress.bytes >> 20),
    )
}

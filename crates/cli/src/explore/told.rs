//! An exploration told to people.

use std::fmt::Write;

use highwater_explorer::kafka::{Assumption, Disturbance, Guard, Settings};
use highwater_explorer::search::{Budget, FaultKind, FaultLimits, Progress};
use highwater_explorer::session::{
    KafkaRequest, ReferenceRequest, SearchAnswer, SearchRequest, StepLine, Violation,
};
use highwater_phrase::{Lang, grouped, operator, schedule};
use highwater_protocol::control::UncleanElection;

use super::Explored;

/// The whole text.
pub(super) fn of(explored: &Explored, lang: Lang) -> String {
    let Explored { request, report, answer, before } = explored;
    let mut text = asked(request, lang);
    // Writing to a string can't fail.
    for (request, report) in before {
        let limits = happenings(request, lang).join(", ");
        let states = grouped(u64::from(report.progress.distinct));
        let _ = match lang {
            Lang::Ko => writeln!(text, "먼저 본 범위: {limits}. 상태 {states}개에서 일어나지 않음"),
            Lang::En => writeln!(text, "before that: {limits}: never in {states} states"),
        };
    }
    text.push('\n');
    match answer {
        SearchAnswer::Violated(found) => violated(request, found, lang, &mut text),
        SearchAnswer::Exhausted { assumptions } => exhausted(assumptions, lang, &mut text),
        SearchAnswer::LimitHit { limit } => {
            let name = limit.name();
            let _ = writeln!(
                text,
                "{}",
                match lang {
                    Lang::Ko => format!("한도 도달({name}): 여기까지는 없었고, 그 너머는 모릅니다"),
                    Lang::En => format!(
                        "limit hit ({name}): nothing until here, and nothing is certain beyond it"
                    ),
                }
            );
        }
    }
    let _ = writeln!(text, "\n{}", figures(&report.progress, lang));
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
                lang.pick("질문", "question"),
                lang.pick("설정", "settings"),
                settings(request),
                without(request.settings.without, lang),
                lang.pick("범위", "bounds"),
            )
        }
        SearchRequest::Reference(request) => format!(
            "{}: {}\n{}: {budget}\n",
            lang.pick("모델", "model"),
            reference(request),
            lang.pick("범위", "bounds"),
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
    format!("{}: {sentence} ({name}{origin})\n", lang.pick("꺼 둔 규칙", "switched off"))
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
    parts.push(format!("{}{}", grouped(u64::from(*states)), lang.pick("개 상태", " states")));
    if *depth < u32::MAX - 1 {
        parts.push(format!("{}{}", grouped(u64::from(*depth)), lang.pick("단계", " steps")));
    }
    if *bytes < u64::MAX {
        parts.push(format!("{} MiB", grouped(bytes >> 20)));
    }
    parts.join(", ")
}

/// How many faults and deeds there may be.
fn happenings(request: &SearchRequest, lang: Lang) -> Vec<String> {
    let Budget { faults, deeds, .. } = request.budget();
    let mut parts = Vec::new();
    if let SearchRequest::Kafka(_) = request {
        parts.push(limits(fault_count(faults.total, lang), faults, &Disturbance::KINDS));
        if 0 < deeds.total {
            parts.push(limits(deed_count(deeds.total, lang), deeds, &Disturbance::DEED_KINDS));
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
    count(faults.into(), "fault", lang, "장애 ", "개")
}

fn deed_count(deeds: impl Into<u32>, lang: Lang) -> String {
    count(deeds.into(), "deed", lang, "운영 작업 ", "번")
}

/// `3 faults`, `1 fault`, `장애 3개`.
fn count(number: u32, word: &str, lang: Lang, before: &str, after: &str) -> String {
    let plural = if number == 1 { "" } else { "s" };
    match lang {
        Lang::Ko => format!("{before}{number}{after}"),
        Lang::En => format!("{number} {word}{plural}"),
    }
}

fn violated(request: &SearchRequest, found: &Violation, lang: Lang, text: &mut String) {
    let steps = count(found.steps.len() as u32, "step", lang, "", "단계");
    let faults = match (found.faults, found.deeds) {
        (faults, 0) => fault_count(faults, lang),
        (0, deeds) => {
            format!("{}, {}", lang.pick("장애 없음", "no fault"), deed_count(deeds, lang))
        }
        (faults, deeds) => format!("{}, {}", fault_count(faults, lang), deed_count(deeds, lang)),
    };
    let fewest = match request {
        SearchRequest::Kafka(_) => format!("{faults}, {steps}"),
        // Nothing in the abstract model counts as a fault.
        SearchRequest::Reference(_) => steps,
    };
    let _ = writeln!(text, "{}: {fewest}", lang.pick("가능함", "violated"));
    for (number, step) in (1..).zip(&found.steps) {
        let mark = match (step.is_fault, step.is_deed) {
            (true, _) => lang.pick("장애", "fault"),
            (_, true) => lang.pick("운영", "deed"),
            _ => "",
        };
        // Korean letters are as wide as two others.
        let width = if lang == Lang::Ko && !mark.is_empty() { 3 } else { 5 };
        let _ = writeln!(text, "{number:>4}  {mark:<width$}  {}", sentence(request, step, lang));
    }
}

/// A step as a sentence; those of the abstract model have none and are shown as they are.
pub(super) fn sentence(request: &SearchRequest, step: &StepLine, lang: Lang) -> String {
    match request {
        SearchRequest::Kafka(_) => operator::step(lang, &step.text),
        SearchRequest::Reference(_) => step.text.clone(),
    }
}

fn exhausted(assumptions: &[Assumption], lang: Lang, text: &mut String) {
    let never = lang.pick(
        "다 보았음: 이 범위 안에서는 일어나지 않습니다",
        "exhausted: it never happens within these bounds",
    );
    let _ = writeln!(text, "{never}");
    if assumptions.is_empty() {
        return;
    }
    let _ = writeln!(text, "{}:", lang.pick("전제", "taken for granted"));
    for assumption in assumptions {
        let _ = writeln!(text, "  - {}", operator::assumption(lang, assumption.name()));
    }
}

fn figures(progress: &Progress, lang: Lang) -> String {
    let (distinct, generated) =
        (grouped(u64::from(progress.distinct)), grouped(progress.generated));
    let depth = progress.depth;
    match lang {
        Lang::Ko => format!("서로 다른 상태 {distinct}개, 생성 {generated}개, 깊이 {depth}"),
        Lang::En => format!("{distinct} distinct states of {generated} generated, depth {depth}"),
    }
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

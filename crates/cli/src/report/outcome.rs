//! The outcome of a run, its deviations and its captions as JSON.

use highwater_answers::{narration, notices};
use highwater_phrase::Lang;
use highwater_scenario::captions::Caption;
use highwater_scenario::{Completion, Deviation, DeviationKind, RunOutcome, Timeline};
use serde_json::{Value, json};

pub(crate) fn of(outcome: &RunOutcome) -> Value {
    json!({
        "acknowledged": outcome.acknowledged,
        "lost": outcome.lost,
        "rejected": outcome.rejected,
        "unknown": outcome.unknown,
        "duplicated": outcome.duplicated,
        "withoutWritesMs": outcome.without_writes,
        "withoutLeaderMs": outcome.without_leader,
        "wentOffline": outcome.went_offline,
        "endsWithoutLeader": outcome.ends_without_leader,
        "diverged": outcome.diverged,
        "unprocessed": outcome.unprocessed,
        "reprocessed": outcome.reprocessed,
        "lostCommits": outcome.lost_commits,
        "completion": match outcome.completion {
            Completion::Complete => "complete",
            Completion::Deviated => "deviated",
            Completion::EndedEarly => "ended-early",
        },
    })
}

pub(crate) fn deviations(timeline: &Timeline) -> Value {
    let one = |deviation: &Deviation| {
        let kind = match deviation.kind {
            DeviationKind::UnfilledRole(_) => "unfilled-role",
            DeviationKind::Overridden(_) => "overridden",
            DeviationKind::WaitGivenUp { .. } => "wait-given-up",
            DeviationKind::CommandSkipped(..) => "command-skipped",
        };
        let text = notices::deviation(timeline, deviation, Lang::En);
        json!({ "line": deviation.line, "kind": kind, "text": text })
    };
    timeline.deviations().map(one).collect()
}

pub(crate) fn captions(timeline: &Timeline) -> Value {
    let one = |caption: &Caption| {
        json!({
            "line": caption.line,
            "at": timeline.time_at(caption.position),
            "authored": caption.text.is_some(),
            "en": narration::caption(timeline, caption, Lang::En),
            "ko": narration::caption(timeline, caption, Lang::Ko),
        })
    };
    timeline.captions().map(one).collect()
}

//! Failed expectations and scripts that end early.

use highwater_scenario::{Completion, Fit, Held, ScriptEnd, Timeline};

/// Like [`failures`], but ignores expectations under settings that they were not written for.
#[must_use]
pub fn applicable_failures(timeline: &Timeline) -> Vec<(u32, String)> {
    match timeline.fit() {
        Fit::Changed => early_end(timeline).into_iter().collect(),
        _ => failures(timeline),
    }
}

/// What went wrong, with the lines.
#[must_use]
pub fn failures(timeline: &Timeline) -> Vec<(u32, String)> {
    let mut failures = Vec::new();
    for expectation in timeline.expectations() {
        if expectation.held == Held::No {
            let text = |found| timeline.model().format_found(&expectation.condition, found);
            let found = expectation.found.as_ref().map_or("no leader".to_owned(), text);
            let expected = timeline.model().format_expectation(expectation);
            failures.push((expectation.line, format!("expected {expected}, found {found}")));
        }
    }
    failures.extend(early_end(timeline));
    failures
}

/// The line at which a run has ended early, and the reason.
#[doc(hidden)]
#[must_use]
pub fn early_end(timeline: &Timeline) -> Option<(u32, String)> {
    let too_long = || {
        let reason =
            highwater_assessment::exhaustion::explain(timeline, highwater_messages::Lang::En);
        format!("the run is too long. {}", reason.unwrap_or_default()).trim_end().to_owned()
    };
    match timeline.script_end() {
        // After the last line, a limit can still end the run before its copies have finished.
        ScriptEnd::Finished => (timeline.completion() == Completion::EndedEarly)
            .then(|| (timeline.executed().last().map_or(0, |it| it.line), too_long())),
        ScriptEnd::Stuck { line, condition } => {
            let condition = timeline.model().format_condition(condition);
            Some((*line, format!("{condition} never holds")))
        }
        ScriptEnd::Stopped { line, condition } => {
            let condition = timeline.model().format_condition(condition);
            Some((*line, format!("stopped by {condition}, and no `finally` follows")))
        }
        ScriptEnd::Refused { line, refusal } => {
            Some((*line, format!("refused: {}", refusal.message(timeline.last().node_ids()))))
        }
        ScriptEnd::TooLong { line } => Some((*line, too_long())),
    }
}

//! The deviations and captions of a run as JSON.

use highwater_assessment::assumptions::Assumption;
use highwater_assessment::{narration, notices};
use highwater_messages::Lang;
use highwater_scenario::captions::Caption;
use highwater_scenario::{Deviation, DeviationKind, Timeline};
use serde::Serialize;

#[derive(Serialize)]
pub(crate) struct DeviationEntry {
    line: u32,
    kind: &'static str,
    text: String,
}

#[derive(Serialize)]
pub(crate) struct CaptionEntry {
    line: u32,
    at: u64,
    authored: bool,
    en: String,
    ko: String,
}

pub(crate) fn deviations(timeline: &Timeline) -> Vec<DeviationEntry> {
    let one = |deviation: &Deviation| {
        let kind = match deviation.kind {
            DeviationKind::UnfilledRole(_) => "unfilled-role",
            DeviationKind::Overridden(_) => "overridden",
            DeviationKind::WaitGivenUp { .. } => "wait-given-up",
            DeviationKind::CommandSkipped(..) => "command-skipped",
        };
        let text = notices::deviation(timeline, deviation, Lang::En);
        DeviationEntry { line: deviation.line, kind, text }
    };
    timeline.deviations().map(one).collect()
}

pub(crate) fn captions(timeline: &Timeline) -> Vec<CaptionEntry> {
    let one = |caption: &Caption| CaptionEntry {
        line: caption.line,
        at: timeline.time_at(caption.position),
        authored: caption.text.is_some(),
        en: narration::caption(timeline, caption, Lang::En),
        ko: narration::caption(timeline, caption, Lang::Ko),
    };
    timeline.captions().map(one).collect()
}

#[derive(Serialize)]
pub(super) struct AssumptionEntry {
    kind: &'static str,
    text: String,
}

pub(super) fn assumptions(timeline: &Timeline) -> Vec<AssumptionEntry> {
    let entry = |assumption: Assumption| AssumptionEntry {
        kind: assumption.kind(),
        text: assumption.text(Lang::En),
    };
    Assumption::of(timeline).into_iter().map(entry).collect()
}

//! The moments, the result, the cause and the remarks of one run or two, with their sentences.

use highwater_assessment::assessment::Assessment;
use highwater_messages::Lang;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_storyboard::moments::RunMoment;
use highwater_storyboard::{Remark, Storyboard};
use serde::Serialize;

use crate::version::Version;

#[derive(Serialize)]
pub(crate) struct StoryboardReport {
    moments: Vec<MomentEntry>,
    result: Sentences,
    cause: Option<CauseEntry>,
    remarks: Vec<Sentences>,
}

#[derive(Serialize)]
struct Sentences {
    en: String,
    ko: String,
}

impl Sentences {
    fn of(text: &dyn Fn(Lang) -> String) -> Sentences {
        Sentences { en: text(Lang::En), ko: text(Lang::Ko) }
    }
}

#[derive(Serialize)]
struct MomentEntry {
    at: Millis,
    #[serde(flatten)]
    sentences: Sentences,
    #[serde(skip_serializing_if = "Option::is_none")]
    before: Option<Box<MomentEntry>>,
}

#[derive(Serialize)]
struct CauseEntry {
    question: Option<&'static str>,
    #[serde(flatten)]
    sentences: Sentences,
}

pub(crate) fn of(storyboard: &Storyboard) -> StoryboardReport {
    let entry = |moment: &RunMoment, run: &Timeline| MomentEntry {
        at: run.time_at(moment.position),
        sentences: Sentences::of(&|lang| moment.sentence(run, lang)),
        before: None,
    };
    let moments = storyboard.moments_before_result().into_iter().map(|moment| MomentEntry {
        before: moment
            .before
            .zip(storyboard.before())
            .map(|(moment, run)| Box::new(entry(&moment, run))),
        ..entry(&moment.now, storyboard.now())
    });
    let outcome = storyboard.assessment().outcome;
    let [en, ko] =
        [Lang::En, Lang::Ko].map(|lang| storyboard.remarks(&Remark::ALL, &outcome, lang));
    StoryboardReport {
        remarks: en.into_iter().zip(ko).map(|(en, ko)| Sentences { en, ko }).collect(),
        moments: moments.collect(),
        result: Sentences::of(&|lang| storyboard.result_sentence(lang)),
        cause: storyboard.cause().map(|cause| CauseEntry {
            question: cause.question().map(|question| question.name()),
            sentences: Sentences::of(&|lang| storyboard.cause_sentence(lang).unwrap_or_default()),
        }),
    }
}

#[derive(Serialize)]
struct ComparisonReport<'a> {
    scenario: &'a str,
    /// The storyboard of the second run beside the first.
    storyboard: Option<StoryboardReport>,
    runs: Vec<ComparedRun>,
}

#[derive(Serialize)]
struct ComparedRun {
    settings: String,
    #[serde(flatten)]
    version: Version,
    #[serde(serialize_with = "crate::json::assessment::serialize")]
    assessment: Assessment,
    #[serde(skip_serializing_if = "Option::is_none")]
    storyboard: Option<StoryboardReport>,
}

/// The output of `highwater compare --json`, given the first run and each further run beside it.
#[must_use]
pub fn compare_json(first: &Timeline, others: &[Storyboard]) -> String {
    let entry = |run: &Timeline, storyboard| ComparedRun {
        settings: run.settings().write(),
        version: run.last().initial_kafka().into(),
        assessment: Assessment::of(run),
        storyboard,
    };
    let further = others.iter().map(|storyboard| entry(storyboard.now(), Some(of(storyboard))));
    super::pretty(&ComparisonReport {
        scenario: first.model().slug(),
        storyboard: others.first().map(of),
        runs: [entry(first, None)].into_iter().chain(further).collect(),
    })
}

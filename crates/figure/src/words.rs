//! What a script asks and what a figure's buttons say, as words of `highwater-phrase`.

use highwater_phrase::Locale;
use highwater_phrase::caption::PredictWord;
use highwater_phrase::{Label, Lang};
use highwater_scenario::condition::Claim;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Prediction, Subject};

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::question;

/// What `web/figure` says by itself, in the order in which it takes them.
pub const LABELS: [Label; 19] = [
    Label::FigureNext,
    Label::FigureBack,
    Label::FigureAgain,
    Label::FigureMore,
    Label::FigureTakeOver,
    Label::FigureTable,
    Label::FigurePicture,
    Label::FigureSides,
    Label::FigureLost,
    Label::FigureStuck,
    Label::CopyFor,
    Label::CopyBlock,
    Label::CopyPicture,
    Label::CopyFrame,
    Label::CopyCodePen,
    Label::CopyLink,
    Label::CopyMermaid,
    Label::SavePicture,
    Label::Copied,
];

/// What a script asks.
#[must_use]
#[doc(hidden)]
pub fn prediction_question(asked: &Prediction, scenario: &Scenario, lang: Lang) -> String {
    let locale = &Locale::new(lang, scenario.node_ids());
    let word = match &*asked.subject {
        Subject::Leader(partition) => {
            return PredictWord::Leader(&scenario.partition_name(*partition)).localize(locale);
        }
        Subject::Done(record) => return PredictWord::Done(&record.to_string()).localize(locale),
        Subject::EpochEnd(epoch, _) => return PredictWord::EpochEnd(epoch.0).localize(locale),
        Subject::Lost(record) => return PredictWord::Lost(&record.to_string()).localize(locale),
        Subject::HighWatermark(broker, _) => match asked.when.as_ref().map(|when| &when.claim) {
            Some(Claim::Acked(record)) => {
                return PredictWord::HighWatermarkAcked(broker.0, &record.to_string())
                    .localize(locale);
            }
            Some(Claim::Leo(_, other, offset)) => {
                PredictWord::HighWatermarkAt(broker.0, other.0, offset.0)
            }
            _ => PredictWord::HighWatermark(broker.0),
        },
    };
    word.localize(locale)
}

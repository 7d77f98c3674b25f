//! What a script asks and what a figure's buttons say, as words of `highwater-messages`.

use highwater_messages::Locale;
use highwater_messages::caption::PredictWord;
use highwater_messages::{Label, Lang, figure};
use highwater_scenario::condition::Claim;
use highwater_scenario::model::Scenario;
use highwater_scenario::{PredictedValue, Prediction, Subject};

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
        Subject::Acked(record) => return figure::predict_acked(lang, record.to_string()),
        Subject::Offset(record) => return figure::predict_offset(lang, record.to_string()),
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

/// An answer in words.
#[must_use]
#[doc(hidden)]
pub fn prediction_answer(value: PredictedValue, locale: &Locale) -> String {
    let lang = locale.lang;
    match value {
        PredictedValue::Leader(Some(id)) => locale.broker(id.0),
        PredictedValue::Leader(None) => Label::Nobody.text(lang).to_owned(),
        PredictedValue::Number(offset) => offset.to_string(),
        PredictedValue::Lost(true) => Label::IsLost.text(lang).to_owned(),
        PredictedValue::Lost(false) => Label::IsNotLost.text(lang).to_owned(),
        PredictedValue::Acked(true) => figure::is_acked(lang),
        PredictedValue::Acked(false) => figure::is_not_acked(lang),
        PredictedValue::Absent => figure::is_absent(lang),
    }
}

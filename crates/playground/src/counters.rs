//! The three counters below the picture.

use highwater_assessment::assessment::Assessment;
use highwater_engine::capacity::Amount;
use highwater_messages::{Lang, capacity, result as words};
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;

use crate::strip;

/// What has become of the producer's records so far.
#[derive(Clone, Copy, Debug)]
pub struct Counter {
    /// Its name in the style sheet.
    pub id: &'static str,
    pub amount: Amount,
    label: fn(Lang) -> String,
}

impl Counter {
    /// The acknowledged, the waiting and the lost records at a position.
    #[must_use]
    pub fn all(run: &Timeline, position: usize) -> [Counter; 3] {
        let outcome = Assessment::at(run, position).outcome;
        let bytes = outcome.bytes.unwrap_or_default();
        let done = if run.acks() == Acks::None { words::sent } else { words::acknowledged };
        let acknowledged = bytes.amount(outcome.acknowledged, bytes.acknowledged);
        let waiting = strip::unanswered(&run.state_at(position));
        [
            Counter { id: "acknowledged", amount: acknowledged, label: done },
            Counter { id: "waiting", amount: waiting, label: words::waiting },
            Counter { id: "lost", amount: outcome.amounts().lost, label: words::lost },
        ]
    }

    /// Its number and its name.
    #[must_use]
    pub fn texts(self, lang: Lang) -> [String; 2] {
        [capacity::amount(self.amount), (self.label)(lang)]
    }
}

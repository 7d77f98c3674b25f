//! The smallest change of settings that would have avoided a loss or an outage, and its price.

use highwater_answers::changed::differing_settings;
use highwater_engine::capacity::Amount;
use highwater_phrase::capacity;
use highwater_phrase::outcome::duration;
use highwater_phrase::playground::{self as words, Text};
use highwater_phrase::{Lang, tradeoffs};
use highwater_protocol::lag::Millis;
use highwater_scenario::Completion;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::{Advice, advise};
use crate::grid::{Cell, settings_to_play, slider_position};

/// A shorter pause of writes does not count as an outage.
pub const OUTAGE_MS: Millis = 1_000;

/// The sentence below the grid.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recommendation {
    /// The better settings, and their name, with which the sentence begins.
    pub change: Option<(Settings, String)>,
    /// The rest of the sentence.
    pub text: String,
}

/// Compares the runs of all [`settings_to_play`]; `None` while `result` lacks one.
#[doc(hidden)]
pub fn recommend(
    scenario: &Scenario,
    current: &Settings,
    result: impl Fn(&Settings) -> Option<Cell>,
    lang: Lang,
) -> Option<Recommendation> {
    let plain =
        |text: Text| Some(Recommendation { change: None, text: text.text(lang).to_owned() });
    let now = result(current)?;
    if !now.is_harmed() {
        if now.is_partial || now.outcome.completion != Completion::Complete {
            return plain(Text::NoVerdict);
        }
        if now.is_clear() && !now.ends_stopped && now.outcome.without_writes < OUTAGE_MS {
            return plain(Text::Harmless);
        }
    }
    let shortens = |cell: &Cell| {
        !cell.ends_stopped
            && (now.ends_stopped || 2 * cell.outcome.without_writes <= now.outcome.without_writes)
    };
    let runs: Option<Vec<_>> = settings_to_play(scenario, current)
        .into_iter()
        .map(|it| Some((it, result(&it)?)))
        .collect();
    let best = runs?
        .into_iter()
        .filter(|(_, cell)| cell.is_clear() && (now.is_harmed() || shortens(cell)))
        .min_by_key(|(settings, cell)| {
            (distance(scenario, current, settings), cell.outcome.without_writes)
        });
    let Some((settings, cell)) = best else {
        if now.is_clear() {
            let text = [Text::NothingLost, Text::NoCureForOutage].map(|it| it.text(lang)).join(" ");
            return Some(Recommendation { change: None, text });
        }
        return plain(if now.is_harmed() { Text::NoCureForLoss } else { Text::NoCureForOutage });
    };
    let price = price(scenario, (current, &now), (&settings, &cell), lang);
    let text = if now.is_harmed() {
        words::avoids_loss(lang, &price)
    } else {
        words::shortens_outage(lang, &duration(lang, cell.outcome.without_writes), &price)
    };
    Some(Recommendation {
        change: Some((settings, differing_settings(scenario, current, &settings, lang))),
        text,
    })
}

/// Orders changes: few settings first, then those that keep durability, then small steps.
fn distance(scenario: &Scenario, from: &Settings, to: &Settings) -> (usize, bool, u8) {
    let (a, b) = (slider_position(scenario, from), slider_position(scenario, to));
    let steps = [
        a.rf.abs_diff(b.rf),
        a.min_isr.abs_diff(b.min_isr),
        u8::from(a.unclean != b.unclean),
        u8::from(from.acks() != to.acks()),
        u8::from(from.of_version() != to.of_version()),
    ];
    let weakens = b.rf < a.rf || b.min_isr < a.min_isr || b.unclean && !a.unclean;
    (steps.iter().filter(|step| **step > 0).count(), weakens, steps.iter().sum())
}

fn price(
    scenario: &Scenario,
    (from, before): (&Settings, &Cell),
    (to, after): (&Settings, &Cell),
    lang: Lang,
) -> String {
    let (a, b) = (slider_position(scenario, from), slider_position(scenario, to));
    let longer = after.outcome.without_writes.saturating_sub(before.outcome.without_writes);
    let longer_reads = after.outcome.without_reads.saturating_sub(before.outcome.without_reads);
    let rejected = after.outcome.rejected.saturating_sub(before.outcome.rejected);
    let rejected_bytes = after
        .outcome
        .bytes
        .zip(before.outcome.bytes)
        .map_or(0, |(new, old)| new.rejected.saturating_sub(old.rejected));
    let fixed = |text: Text| text.text(lang).to_owned();
    let costs = [
        (after.ends_stopped, fixed(Text::PriceStopped)),
        (
            !after.ends_stopped && longer >= OUTAGE_MS,
            words::price_time(lang, &duration(lang, longer)),
        ),
        // A longer wait for a leader stops both, and is named once.
        (
            longer_reads >= longer + OUTAGE_MS,
            tradeoffs::price_reads(lang, duration(lang, longer_reads)),
        ),
        (rejected > 0, capacity::price_rejected(lang, Amount::of(rejected, rejected_bytes))),
        (b.rf > a.rf, words::price_replicas(lang, b.rf.into())),
        (b.rf < a.rf || b.min_isr < a.min_isr, fixed(Text::PriceFewerCopies)),
        (b.unclean && !a.unclean, fixed(Text::PriceUnclean)),
        (from.acks() != to.acks(), fixed(Text::PriceLatency)),
    ];
    let costs: Vec<String> =
        costs.into_iter().filter_map(|(applies, text)| applies.then_some(text)).collect();
    if costs.is_empty() { fixed(Text::PriceNothing) } else { costs.join(", ") }
}

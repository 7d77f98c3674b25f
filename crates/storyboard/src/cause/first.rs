//! The first decision in which two runs differ. Runs are deterministic, so all later differences follow from it.

use std::mem::discriminant;

use highwater_engine::{Category, Event, Fact};
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind, IsrSize, differ, election, outage};
use crate::write::{Write, is_append, is_rejection};

/// The decisions of the runs before and now, if they have the same events up to an election, an append or a move of
/// the high watermark that only one of them has.
pub(super) fn difference(runs: [&Timeline; 2]) -> Option<[Decision; 2]> {
    // The fields of an event can repeat a setting, and so differ without having an effect.
    let is_same = |(before, now): &(&Event, &Event)| {
        before.at == now.at && discriminant(&before.fact) == discriminant(&now.fact)
    };
    let (before, now) = runs[0].events().zip(runs[1].events()).find(|pair| !is_same(pair))?;
    let of_before = || only_in(runs[0], before, runs[1]).filter(|_| before.at <= now.at);
    let of_now = || only_in(runs[1], now, runs[0]).filter(|_| now.at <= before.at);
    differ(runs, of_before().or_else(|| of_now().map(|[own, other]| [other, own]))?)
}

/// The decision of an event that the other run lacks, and what the other run has decided instead.
fn only_in(run: &Timeline, event: &Event, other: &Timeline) -> Option<[Decision; 2]> {
    let (position, partition) = (run.position_of(event.id)?, event.fact.partition()?);
    // An election from outside the ISR begins with a change of the ISR.
    let elected = run
        .events_at(position)
        .iter()
        .find_map(|same_step| election::of_event(same_step, partition));
    if let Some(kind @ (DecisionKind::ElectedStale(_) | DecisionKind::ElectedFromElr(_))) = elected
    {
        let refusal = election::leadership(other, partition, event.at)?;
        return Some([Decision::new(kind, partition, position), refusal]);
    }
    match event.fact {
        ref fact if fact.category() == Category::HighWatermark => {
            let minimum = |run: &Timeline| {
                let position = run.position_at(event.at);
                let state = run.state_at(position);
                let isr = IsrSize::of(&state, partition)
                    .filter(|_| state.kafka().gates_high_watermark())?;
                let kind = if isr.is_below_minimum() {
                    DecisionKind::HighWatermarkHeld(isr)
                } else {
                    DecisionKind::MetMinimum(isr)
                };
                Some((isr.is_below_minimum(), Decision::new(kind, partition, position)))
            };
            let [(is_held, own), (is_held_in_other, others)] = [minimum(run)?, minimum(other)?];
            (is_held != is_held_in_other).then_some([own, others])
        }
        Fact::Appended { batch, .. } => {
            let accepted = Write::of_record(run, run.last().ledger().batch(batch).first)?;
            let rejected = accepted.in_run(other)?;
            let response = rejected
                .events(|fact| is_append(fact) || is_rejection(fact))
                .find(|response| event.at <= response.at)?;
            is_rejection(&response.fact).then(|| outage::of_rejection(&accepted, &rejected))?
        }
        _ => None,
    }
}

//! The score at the moment that is shown.

use highwater_phrase::playground::{self as words, Text};
use highwater_phrase::{Label, grouped};
use highwater_playground::strip;
use yew::prelude::*;

use super::Ui;
use super::grid::short_duration;
use crate::intent::Intent;

#[component]
pub(crate) fn Score(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (score, state) =
        (store.timeline().score_at(store.position()), store.timeline().state_at(store.position()));
    let waiting = strip::waiting(&state);
    let unknown = strip::timed_out(&state);

    html! {
        <section class="score tile" aria-label={Text::Score.text(lang)}>
            <p class="good">
                <b data-testid="score-acknowledged">{ grouped(score.acknowledged.into()) }</b>
                <span>{ Label::OutcomeAcknowledged.text(lang) }</span>
            </p>
            <p class={classes!((score.lost > 0).then_some("loss"))}>
                <b data-testid="score-lost">{ grouped(score.lost.into()) }</b>
                <span>{ Label::OutcomeLost.text(lang) }</span>
                if score.lost > 0 { { ui.button("why-lost", Label::AskWhy.text(lang), Intent::AskWhyLost) } }
            </p>
            <p class={classes!((score.rejected > 0).then_some("warn"))}>
                <b data-testid="score-rejected">{ grouped(score.rejected.into()) }</b>
                <span>{ Label::OutcomeRejected.text(lang) }</span>
                if unknown > 0 { <small>{ format!("{unknown} {}", Label::OutcomeUnknown.text(lang)) }</small> }
            </p>
            <p class={classes!((score.without_writes > 0).then_some("warn"))}>
                <b data-testid="score-outage">{ short_duration(lang, score.without_writes) }</b>
                <span>{ Label::OutcomeWithoutWrites.text(lang) }</span>
                if waiting > 0 { <small data-testid="score-waiting">{ words::waiting(lang, waiting) }</small> }
            </p>
        </section>
    }
}

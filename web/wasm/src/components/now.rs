//! The sentence below the picture.

use highwater_assessment::assessment::Assessment;
use highwater_engine::Fact;
use highwater_messages::metadata;
use highwater_messages::playground;
use highwater_messages::{Label, capacity, result};
use highwater_playground::caption::Kind;
use highwater_storyboard::label::short_duration;
use highwater_storyboard::moments::MomentKind;
use yew::prelude::*;

use super::Ui;
use super::terms::with_terms;
use crate::intent::Intent;

#[component]
pub(crate) fn Narration(ui: &Ui) -> Html {
    let store = ui.store();
    if let Some([_, sentence]) = store.sentences() {
        // The result has its own lines, and each of two runs its own sentence.
        let hidden = store.result_lines().is_some() || store.before_run().is_some();
        let is_step = store.moment().is_some_and(|moment| moment.kind == MomentKind::Step);
        return html! {
            <section class="now" data-testid="now" {hidden} aria-label={Label::Now.text(ui.lang)}>
                <div>
                    if let Some(start) = store.skipped_start() { <p class="start" data-testid="start">{ start }</p> }
                    if !hidden { <p class="what">{ with_terms(ui, &sentence) }</p> }
                </div>
                if is_step && !store.is_calm() { { why_button(ui, store.now().event.is_some()) } }
            </section>
        };
    }
    let now = store.now();
    // Traffic soon pushes the lost records out of the picture.
    let is_milestone = store.timeline().is_live() && now.event.is_some();
    let counts_loss = now
        .event
        .and_then(|id| store.timeline().event(id))
        .is_some_and(|it| matches!(it.fact, Fact::FailedOver { .. }));
    let lost = (is_milestone && !counts_loss)
        .then(|| Assessment::at(store.timeline(), store.position()).outcome)
        .filter(|it| it.lost > 0)
        .map(|it| it.amounts().lost);
    // The usual text does not mention the goal of a challenge.
    let (what, why) = if now.kind == Kind::Welcome && store.challenge.is_some() {
        (playground::challenge_welcome(ui.lang), "")
    } else {
        (now.sentence.what.clone(), now.sentence.why.as_str())
    };
    let safe_order =
        store.timeline().last().metadata_copies().next().and_then(|_| {
            metadata::safe_order(&store.timeline().state_at(store.position()), ui.lang)
        });
    let offers_result = store.offers_result() && store.leader_to_crash().is_some();
    html! {
        <section class={classes!("now", now.is_violation.then_some("alarm"))} data-testid="now"
            aria-label={Label::Now.text(ui.lang)}>
            <div>
                <p class="what">
                    if is_milestone && now.kind != Kind::Status { <span class="hint">{ short_duration(ui.lang, now.at) }{ " · " }</span> }
                    { with_terms(ui, &what) }
                    if let Some(lost) = lost { <span class="loss">{ " " }{ capacity::lost_so_far(ui.lang, lost) }</span> }
                </p>
                <p class="why">{ why }</p>
                if let Some(order) = safe_order { <p class="why" data-testid="safe-order"><b>{ order }</b></p> }
                if store.options.detailed { <ul class="also">for what in &now.others { <li>{ what }</li> }</ul> }
            </div>
            if offers_result { { ui.button("to-result", &result::show(ui.lang), Intent::ToResult) } }
            { why_button(ui, now.event.is_some()) }
        </section>
    }
}

fn why_button(ui: &Ui, has_event: bool) -> Html {
    html! {
        <button type="button" data-testid="why" hidden={!has_event} onclick={ui.send(Intent::AskWhy)}>{ Label::AskWhy.text(ui.lang) }</button>
    }
}

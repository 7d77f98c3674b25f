//! The result that takes the place of the caption, and the button that leads to it and on from it.

use highwater_phrase::{Label, result as words};
use highwater_playground::label::Severity;
use highwater_scenario::failures::HEALTHY;
use yew::prelude::*;

use super::Ui;
use super::cell::severity_class;
use crate::intent::Intent;
use crate::store::Offer;

#[component]
pub(crate) fn ResultLines(ui: &Ui) -> Html {
    let store = ui.store();
    let Some(lines) = store.result_lines() else { return Html::default() };
    let has_loss = store.timeline().score_at(store.position()).lost > 0;
    html! {
        <div class="result" data-testid="result">
            for line in lines {
                <p>
                    <b class={severity_class(line.severity)}>{ line.lead }</b>{ " " }{ line.text }
                    if has_loss && line.severity == Severity::Loss {
                        { " " }{ ui.button("result-why", Label::AskWhy.text(ui.lang), Intent::AskWhyLost) }
                    }
                </p>
            }
        </div>
    }
}

/// It is one button throughout, so that it keeps the keyboard's focus from step to step.
#[component]
pub(crate) fn NextStep(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (id, text, intent) = match store.is_held().then(|| store.offer()) {
        None => ("to-result", words::show(lang), Intent::ToResult),
        Some(Offer::Step(step)) => {
            ("next", step.question(store.failure, lang), Intent::TakeStep(step))
        }
        Some(Offer::Failure(it)) => {
            ("clearer", words::try_failure(lang, it.title(lang)), Intent::ClearerFailure(it.name))
        }
        Some(Offer::BreakIt) => ("break-it", words::break_it(lang), Intent::Failure(HEALTHY)),
    };
    html! {
        <button type="button" class={classes!("next", store.is_held().then_some("primary"))} data-testid={id}
            onclick={ui.send(intent)}>{ text }</button>
    }
}

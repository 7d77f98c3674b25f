//! Why?: the cause of the result, and a sequence diagram for each run.

use highwater_messages::{Label, decisions as words};
use yew::prelude::*;

use super::Ui;
use super::diagram::test_id;
use super::shapes::{class_text, elements};
use super::terms::with_terms;
use crate::intent::Intent;
use crate::page;
use crate::store::Which;

/// In a wider diagram, the labels would be far from their lines.
const WIDTH_MAX: i32 = 560;

#[component]
pub(crate) fn Why(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    use_effect_with((), |()| {
        page::focus(".cause");
        return_focus
    });
    let has_chain = store.inquiry.question.is_some();
    html! {
        <section class="cause" data-testid="cause" tabindex="-1" aria-label={Label::AskWhy.text(lang)}>
            <p>{ with_terms(ui, &store.shown_cause().unwrap_or_default()) }</p>
            <div class="sequences">{ for [Which::Before, Which::Now].into_iter().filter_map(|which| sequence(ui, which)) }</div>
            <div class="row">
                { ui.button("cause-close", &words::back(lang), Intent::ToResult) }
                <button type="button" data-testid="cause-chain" aria-expanded={has_chain.to_string()} aria-controls="drawer"
                    onclick={ui.send(if has_chain { Intent::CloseDrawer } else { Intent::AskForChain })}>{ words::chain(lang) }</button>
            </div>
        </section>
    }
}

/// Gives the focus back to the button that opened Why?, unless another control has it.
fn return_focus() {
    if page::focused().is_none_or(|element| element.matches("body, .cause, .cause *") == Ok(true)) {
        page::focus("[data-testid=result-why]");
    }
}

fn sequence(ui: &Ui, which: Which) -> Option<Html> {
    let (store, locale) = (ui.store(), ui.locale());
    let sequence = store.runs().sequence(which, ui.lang)?;
    let picture = sequence.draw(store.stage().picture_width().min(WIDTH_MAX), &locale);
    let settings = store.before_run().and(store.change()).map(|change| change.settings(ui.lang));
    Some(html! {
        <div class="cluster" ~style={format!("--width:{}", picture.width)}>
            if let Some(settings) = settings { <h2>{ &settings[which as usize] }</h2> }
            <svg role="img" data-testid={test_id(which, "sequence")} aria-label={sequence.describe(&locale).join(". ")}
                viewBox={format!("0 0 {} {}", picture.width, picture.height)}>
                for part in &picture.parts { <g class={class_text(part.class)}>{ elements(&part.shapes, &locale.ids) }</g> }
            </svg>
        </div>
    })
}

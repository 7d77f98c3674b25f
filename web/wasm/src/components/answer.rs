//! What can be asked about the run, and the answer.
//!
//! An answer is HTML of the program that answers; the page puts it into the place that is made here,
//! and what is pressed in it becomes an intent.

use highwater_messages::Label;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{Ui, WithSlot, filtered};
use crate::intent::{Intent, Panel};

/// The questions that have a button of their own, with the name that tests find it by.
const QUESTIONS: [(&str, &str, Label); 6] = [
    ("ask-danger", "danger", Label::AskDanger),
    ("ask-records", "records", Label::AskRecords),
    ("ask-inspect", "inspect cluster", Label::AskInspect),
    ("ask-table", "table", Label::TableView),
    ("ask-map", "map", Label::SafetyMap),
    ("ask-lab", "lab", Label::AskGuards),
];

#[component]
pub(crate) fn Questions(ui: &Ui) -> Html {
    let asked = ui.store().inquiry.question.clone().unwrap_or_default();
    let buttons = QUESTIONS.map(|(id, question, label)| {
        let is_open = asked.split(' ').next() == question.split(' ').next();
        let intent = if is_open { Intent::AskNoMore } else { Intent::Ask(question.to_owned()) };
        ui.toggle(id, label.text(ui.lang), is_open, intent)
    });
    html! { <div class="row questions" role="group" aria-label={Label::Ask.text(ui.lang)}>{ for buttons }</div> }
}

#[component]
pub(crate) fn Answer(WithSlot { ui, slot }: &WithSlot) -> Html {
    let inquiry = &ui.store().inquiry;
    let name =
        if ui.store().panel == Some(Panel::Comparing) { Label::AskCompare } else { Label::Answer };
    let waits = inquiry.current().is_none() && !inquiry.has_failed;
    let status = if waits { Label::AnswerComes } else { Label::NoAnswer };
    html! {
        <section class="card answer" tabindex="-1" data-testid="answer" hidden={inquiry.question.is_none()}
            aria-label={name.text(ui.lang)} onclick={filtered(&ui.on, pressed)}>
            <button type="button" class="close" data-testid="answer-close" aria-label={Label::Close.text(ui.lang)}
                onclick={ui.send(Intent::AskNoMore)}>{ "×" }</button>
            <p class="hint" role="status" hidden={!waits && !inquiry.has_failed}>{ status.text(ui.lang) }</p>
            <div class={classes!("answered", (inquiry.has_failed || inquiry.is_old).then_some("old"))} ref={slot} />
        </section>
    }
}

/// What pressing something in an answer means.
fn pressed(event: MouseEvent) -> Option<Intent> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let place = target.closest("[data-ask],[data-seek],[data-mark],[data-search]").ok()??;
    let attribute = |name| place.get_attribute(name);
    if let Some(position) = attribute("data-seek") {
        return position.parse().ok().map(Intent::Seek);
    }
    if let Some(searching) = attribute("data-search") {
        return Some(Intent::SearchFor(searching));
    }
    attribute("data-ask").or_else(|| attribute("data-mark")).map(Intent::Ask)
}

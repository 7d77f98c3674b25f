//! Terms that can be pressed, in sentences and pictures, and the definition that they show.

use highwater_diagram::diagram::PictureTerm;
use highwater_messages::{Label, glossary as words};
use highwater_playground::glossary::{Term, split};
use yew::prelude::*;

use super::Ui;
use super::diagram::{TargetsProps, covering, test_id};
use crate::intent::Intent;
use crate::store::Which;

/// A link to the glossary that shows its entry in place. A button would allow a line break before a bracket or a particle.
pub(super) fn term(ui: &Ui, text: &str, term: Term) -> Html {
    let onclick = ui.on.reform(move |event: MouseEvent| {
        event.prevent_default();
        Intent::Define(Some(term))
    });
    let href = format!("learn.html?lang={}#words", ui.lang.tag());
    html! { <a class="term" {href} title={words::question(ui.lang, text)} {onclick}>{ text }</a> }
}

/// A sentence whose terms can be pressed.
pub(super) fn with_terms(ui: &Ui, sentence: &str) -> Html {
    let parts = split(sentence).into_iter();
    parts
        .map(|(text, found)| found.map_or_else(|| text.into(), |found| term(ui, text, found)))
        .collect()
}

/// The buttons over a picture's labels. With more detail, those labels open answers instead.
#[component]
pub(super) fn PictureTerms(TargetsProps { ui, drawing, which }: &TargetsProps) -> Html {
    let buttons = drawing.terms().iter().map(|(label, area)| {
        let (name, term) = match label {
            PictureTerm::Isr => ("ISR", Term::Isr),
            PictureTerm::Elr => ("ELR", Term::Elr),
            PictureTerm::HighWatermark => ("HW", Term::HighWatermark),
            PictureTerm::Ack => ("ack", Term::Ack),
        };
        let question = words::question(ui.lang, name);
        html! {
            <button type="button" class={classes!("target", "term", (term == Term::Elr).then_some("elr"))} ~style={covering(*area, drawing)} aria-label={question.clone()} title={question}
                data-testid={test_id(*which, &format!("term-{name}"))} tabindex={(*which == Which::Before).then_some("-1")}
                onclick={ui.send(Intent::Define(Some(term)))} />
        }
    });
    if ui.store().is_calm() && ui.store().is_fitted() { buttons.collect() } else { Html::default() }
}

/// The definition lies over the page, so that the picture does not move.
#[component]
pub(crate) fn Definition(ui: &Ui) -> Html {
    html! {
        <div role="status">
            if let Some(term) = ui.store().term {
                <p class="definition" data-testid="definition">
                    { term.definition(ui.lang) }
                    <button type="button" aria-label={Label::Close.text(ui.lang)} onclick={ui.send(Intent::Define(None))}>{ "✕" }</button>
                </p>
            }
        </div>
    }
}

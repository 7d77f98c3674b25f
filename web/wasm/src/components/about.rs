//! About this run: what makes it repeatable, and the keys.

use highwater_messages::Label;
use highwater_messages::playground::redo;
use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;
use highwater_scenario::Held;

const KEYS: &[(&str, Label)] = &[
    ("Space", Label::KeyPlay),
    ("← →", Label::KeyStep),
    ("Shift ← →", Label::KeyEvent),
    ("Home End", Label::KeyEnds),
    ("↑ ↓", Label::KeyBrokers),
    ("Enter", Label::KeyMenu),
    ("K S X P", Label::KeyActs),
    ("[ ]", Label::KeySpeed),
    ("0 – 9", Label::KeyBroker),
    ("W", Label::AskWhy),
    ("F", Label::Branches),
    ("?", Label::Keys),
    ("Esc", Label::KeyClose),
];

#[component]
pub(crate) fn About(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let unmet: Vec<_> = store
        .timeline()
        .expectations()
        .iter()
        .filter(|it| matches!(it.held, Held::No | Held::NotReached))
        .collect();
    html! {
        <section class="about" data-testid="about" aria-label={Label::AboutRun.text(lang)}>
            <div data-testid="unmet" hidden={unmet.is_empty()}>
                <h2>{ Label::UnmetExpectations.text(lang) }</h2>
                <ul class="mistakes">for it in &unmet { <li>{ numbered_line(store.text(), it.line) }</li> }</ul>
                { ui.button("ask-unmet", Label::FoundInstead.text(lang), Intent::Ask("unmet".into())) }
            </div>
            <dl class="fate">
                <dt>{ Label::Scenario.text(lang) }</dt>
                <dd>{ format!("{} · {}", store.scenario().slug(), store.kafka()) }</dd>
                <dt>{ Label::Digest.text(lang) }</dt>
                <dd><code data-testid="digest">{ hex(store.timeline().last_clusters().source().events_digest()) }</code></dd>
            </dl>
            <h2>{ Label::Keys.text(lang) }</h2>
            <dl class="fate">
                for (keys, label) in KEYS { <dt><kbd>{ *keys }</kbd></dt><dd>{ label.text(lang) }</dd> }
                <dt><kbd>{ "Z, Shift Z" }</kbd></dt><dd>{ format!("{}, {}", Label::Undo.text(lang), redo(lang)) }</dd>
            </dl>
        </section>
    }
}

pub(super) fn numbered_line(text: &str, number: u32) -> String {
    format!("{number}: {}", text.lines().nth(number.saturating_sub(1) as usize).unwrap_or_default())
}

/// A digest as it is written everywhere.
#[must_use]
pub fn hex(digest: u64) -> String {
    format!("{digest:016x}")
}

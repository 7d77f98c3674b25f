//! Whether Kafka's guarantees held: which record was lost, by whom, and where its last copy is.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_engine::EventId;
use highwater_engine::capacity::Amount;
use highwater_messages::tell::{self, Card};
use highwater_messages::{Label, capacity, caption};
use highwater_scenario::Settings;
use highwater_trials::caveats;
use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;
use crate::store::{Source, Store};

const CARDS_MAX: usize = 3;

#[component]
pub(crate) fn Verdict(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (run, position) = (store.timeline(), store.position());
    let state = run.state_at(position);
    let cards = tell::cards(&state, &|id| tell::removed_by(run.event(id)?), lang);
    let (violations, remarks): (Vec<_>, Vec<_>) = cards.iter().partition(|(_, breaks, _)| *breaks);
    let (broken, assessment) = (!violations.is_empty(), Assessment::at(run, position));
    let kept_so_far = match assessment.amount(Measure::Acknowledged) {
        Amount::Records(count) => caption::kept_so_far(lang, count),
        Amount::Bytes(bytes) => capacity::kept(lang, capacity::size(bytes)),
    };
    html! {
        <section class={classes!("card", "verdict", broken.then_some("bad"))} data-testid="verdict"
            data-broken={broken.to_string()} aria-label={Label::Verdict.text(lang)}>
            if !broken {
                <h2>{ assessment.summary(lang) }</h2>
                if assessment.keeps_records() { <p class="hint">{ kept_so_far }</p> }
            }
            if let Some(harm) = caveats::of_retries(&state, caveats::duplicated_by_retries(&state), lang) { <p data-testid="retry-harm">{ harm }</p> }
            { for violations.iter().take(CARDS_MAX).map(|(event, _, card)| violation(ui, *event, card)) }
            { for remarks.iter().map(|(_, _, card)| remark(card)) }
            // played/marks.css shows the link where such a page exists.
            <a class="played" href={recording(&store)}>{ Label::PlayedOnKafka.text(lang) }</a>
        </section>
    }
}

/// The time of an event.
fn when(ui: &Ui, event: EventId) -> String {
    caption::time(ui.lang, ui.store().timeline().event(event).map_or(0, |event| event.at))
}

fn violation(ui: &Ui, event: EventId, card: &Card) -> Html {
    let position = ui.store().timeline().position_of(event).unwrap_or(0);
    html! {
        <div class="verdict-card">
            <h2>{ &card.title }</h2>
            <dl class="fate">for (term, text) in &card.rows { <dt>{ term }</dt><dd>{ text }</dd> }</dl>
            <button type="button" class="link" onclick={ui.send(Intent::Seek(position))}>
                { format!("{} ({})", Label::GoThere.text(ui.lang), when(ui, event)) }
            </button>
        </div>
    }
}

fn remark(card: &Card) -> Html {
    let change = card.rows.get(1).map(|(term, text)| format!("{term} {text}"));
    html! { <p class="hint mild">{ format!("{} ({})", card.title, change.unwrap_or_default()) }</p> }
}

/// The page about the same run on a real cluster.
fn recording(store: &Store) -> Option<String> {
    let Source::Library(slug) = &store.choices().source else { return None };
    let others = store.overrides().with_generation(None);
    (others == Settings::NONE && store.kafka().release().is_none())
        .then(|| format!("played/{slug}.{}.html", store.config().kafka.generation()))
}

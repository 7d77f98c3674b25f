//! Whether Kafka's guarantees held: which record was lost, by whom, and where its last copy is.

use highwater_answers::outcome::reservation;
use highwater_scenario::Settings;

use highwater_phrase::{Label, caption};

use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;
use crate::shown::{self, VerdictCard, VerdictView};
use crate::store::{Source, Store};

const CARDS_MAX: usize = 3;

#[component]
pub(crate) fn Verdict(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (run, position) = (store.timeline(), store.position());
    let VerdictView { cards, acked, at_end } = shown::verdict(run, position, lang);
    let broken = cards.iter().any(|card| card.breaks);
    let mut score = run.score_at(position);
    score.completion = store.outcome.completion;
    let doubt = reservation(&score)
        .filter(|_| at_end || run.is_live() || score.lost > 0)
        .map(|label| label.text(lang));
    let kept = if at_end && !run.is_live() { Label::AllPromisesKept } else { Label::SoFarKept };
    html! {
        <section class={classes!("card", "verdict", broken.then_some("bad"))} data-testid="verdict"
            data-broken={broken.to_string()} aria-label={Label::Verdict.text(lang)}>
            if !broken {
                <h2>{ doubt.unwrap_or(kept.text(lang)) }</h2>
                if doubt.is_none() { <p class="hint">{ caption::kept_so_far(lang, acked) }</p> }
            }
            { for cards.iter().filter(|card| card.breaks).take(CARDS_MAX).map(|card| violation(ui, card)) }
            { for cards.iter().filter(|card| !card.breaks).map(remark) }
            // played/marks.css shows the link where such a page exists.
            <a class="played" href={recording(&store)}>{ Label::PlayedOnKafka.text(lang) }</a>
        </section>
    }
}

fn violation(ui: &Ui, card: &VerdictCard) -> Html {
    html! {
        <div class="verdict-card">
            <h2>{ &card.card.title }</h2>
            <dl class="fate">for (term, text) in &card.card.rows { <dt>{ term }</dt><dd>{ text }</dd> }</dl>
            <button type="button" class="link" onclick={ui.send(Intent::Seek(card.position))}>
                { format!("{} ({})", Label::GoThere.text(ui.lang), card.when) }
            </button>
        </div>
    }
}

fn remark(card: &VerdictCard) -> Html {
    let change = card.card.rows.get(1).map(|(term, text)| format!("{term} {text}"));
    html! { <p class="hint mild">{ format!("{} ({})", card.card.title, change.unwrap_or_default()) }</p> }
}

/// The page about the same run on a real cluster.
fn recording(store: &Store) -> Option<String> {
    let Source::Library(slug) = &store.source else { return None };
    let others = store.overrides().with_generation(None);
    (others == Settings::NONE).then(|| format!("played/{slug}.{}.html", store.config().generation))
}

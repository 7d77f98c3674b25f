//! The outcome of the whole run, what the last change of a setting did to it, and what went differently.

use highwater_assessment::notices;
use highwater_messages::{Label, playground, tradeoffs};
use highwater_storyboard::label::short_duration;
use yew::prelude::*;

use super::Ui;

/// The card below the settings.
#[component]
pub(crate) fn Outcome(ui: &Ui) -> Html {
    let store = ui.store();
    let (timeline, lang) = (store.timeline(), store.lang);
    let deviations = notices::deviations(timeline, lang).into_iter().map(|(_, text)| text);
    let notes = notices::min_above_rf(timeline, lang)
        .into_iter()
        .chain(notices::errors(timeline, lang))
        .chain(deviations)
        .chain(
            store
                .derived()
                .assessment
                .outcome
                .bytes
                .is_none()
                .then(|| tradeoffs::latency_note(lang)),
        );
    let figure = |(name, value): (String, String)| {
        let is_loss =
            name == Label::OutcomeLost.text(lang) && store.derived().assessment.outcome.lost > 0;
        html! { <div class={classes!(is_loss.then_some("loss"))}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    let details = store.change().map(|change| change.details(lang)).unwrap_or_default();
    let title = if timeline.is_live() {
        playground::outcome_until(lang, short_duration(lang, store.derived().assessed_until))
    } else {
        Label::OutcomeTitle.text(lang).to_owned()
    };
    html! {
        <section class="card outcome" data-testid="outcome" aria-label={title.clone()}>
            <h2>{ title }</h2>
            <p data-testid="outcome-change">{ store.change().map(|it| it.headline(lang)).unwrap_or_default() }</p>
            <ul class="difference" data-testid="difference" hidden={details.is_empty()}>
                for line in &details { <li>{ line }</li> }
            </ul>
            <dl>{ for store.derived().assessment.figures(lang).map(figure) }</dl>
            { for notes.map(|note| html! { <p class="hint" data-testid="outcome-note">{ note }</p> }) }
        </section>
    }
}

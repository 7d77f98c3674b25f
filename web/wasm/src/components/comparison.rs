//! Every failure in the user's setup, beside the usual settings or the pinned setup.

use highwater_assessment::assessment::Assessment;
use highwater_engine::mirror::Site;
use highwater_messages::mirror;
use highwater_messages::playground::Text;
use highwater_messages::tradeoffs as words;
use highwater_storyboard::label::{CellLabel, class_title};
use highwater_trials::caveats;
use highwater_trials::comparison::{FailureResults, FailureScenario};
use yew::prelude::*;

use super::Ui;
use super::cell::CellButton;
use crate::intent::Intent;

#[component]
pub(crate) fn FailureTable(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    if store.cells.has_failed {
        return html! { <p role="status" data-testid="no-grid">{ Text::GridFailed.text(lang) }</p> };
    }
    let (own, reference) = (store.own_column(), store.reference());
    let comparison = store.comparison(reference);
    let reference_name = if store.is_pinned() { words::pinned(lang) } else { words::usual(lang) };
    let failures = Vec::from_iter(own.failures.iter().zip(reference.failures).skip(1));
    let has_reference = !own.plays_like(reference);
    let row = |&(failure, theirs): &(&FailureScenario, &FailureScenario)| {
        let (name, title) = (failure.name, failure.title_beside(theirs, lang));
        let cell = store.failure_cell(failure, &own.settings);
        let other = store.failure_cell(theirs, &reference.settings);
        let label = |cell: Option<Assessment>, other: Option<Assessment>| {
            Some(CellLabel::beside(&cell?, &other?, lang))
        };
        let is_current = store.derived().failure == Some(name);
        let yours = CellButton {
            id: format!("yours-{name}"),
            name: format!("{title}, {}", words::yours(lang)),
            label: label(cell, other),
            result: cell,
            is_current,
            intent: Some(Intent::TableFailure(name)),
        };
        let theirs = CellButton {
            id: format!("reference-{name}"),
            name: format!("{title}, {reference_name}"),
            label: label(other, cell),
            result: other,
            is_current: false,
            intent: Some(Intent::ReferenceFailure(name)),
        };
        html! {
            <tr key={name} class={classes!(is_current.then_some("current"))}>
                <th scope="row">{ title }</th><td>{ yours.view(ui) }</td>
                if has_reference { <td>{ theirs.view(ui) }</td> }
            </tr>
        }
    };
    let caveats = comparison.iter().flat_map(|it| caveats::of_table(it, lang));
    let (scenario, state) = (store.scenario(), store.timeline().last());
    let is_plain = state.partitions().count() == 1 && state.voters().is_empty();
    let is_other_cluster = !scenario.is_own_cluster() && !is_plain;
    let pin = if store.is_pinned() { words::unpin(lang) } else { words::pin(lang) };
    html! {
        <section class="grid failures" data-testid="failure-table" aria-busy={comparison.is_none().to_string()}>
            <div class="advice">
                if let Some(comparison) = &comparison {
                    <div data-testid="tradeoff">
                        <p>{ survival(ui, comparison) }</p>
                        for line in comparison.gain_and_cost(lang) { { " " }<p class="hint">{ line }</p> }
                    </div>
                }
            </div>
            if is_other_cluster { <p class="hint" data-testid="other-cluster">{ words::other_cluster(lang) }</p> }
            <table>
                <thead><tr>
                    <th scope="col">{ ui.button("pin", &pin, Intent::TogglePin) }</th>
                    <th scope="col" data-testid="own-column">
                        { words::yours(lang) }
                        if has_reference { { " " }{ differences(&own.title(reference, lang)) } }
                    </th>
                    if has_reference {
                        <th scope="col" data-testid="reference">{ &reference_name }{ " " }{ differences(&reference.title(own, lang)) }</th>
                    }
                </tr></thead>
                for class in failures.chunk_by(|a, b| a.0.class == b.0.class) {
                    <tbody>
                        <tr><th scope="rowgroup" colspan={if has_reference { "3" } else { "2" }}>{ class_title(class[0].0.class, lang) }</th></tr>
                        <>{ for class.iter().map(row) }</>
                    </tbody>
                }
            </table>
            <p class="hint">
                { words::seconds_legend(lang) }{ " " }{ words::press_cell(lang) }
                for caveat in caveats { { " " }{ caveat } }
                if !store.scenario().has_sizes() { { " " }{ words::latency_note(lang) } }
            </p>
        </section>
    }
}

/// The failures hit a source, so their counts don't stand below a target or a scenario about a mirror.
fn survival(ui: &Ui, comparison: &FailureResults<'_>) -> String {
    let store = ui.store();
    let run = store.timeline();
    if run.pair().is_some() && (run.shown() == Site::Target || !store.scenario().is_own_cluster()) {
        mirror::source_only(ui.lang)
    } else {
        comparison.survival(ui.lang)
    }
}

/// What the settings survive, in one line that opens the tables.
#[component]
pub(crate) fn Summary(ui: &Ui) -> Html {
    let store = ui.store();
    let survival = store.comparison(store.own_column()).map(|it| survival(ui, &it));
    let intent = if store.has_drawer() { Intent::CloseDrawer } else { Intent::Show(None) };
    html! {
        <button type="button" class="summary tile" data-testid="summary" aria-controls="drawer"
            aria-expanded={store.has_drawer().to_string()} onclick={ui.send(intent)}>
            <b>{ words::tab_failures(ui.lang) }</b>{ " " }<span>{ survival.unwrap_or_default() }</span>
        </button>
    }
}

/// A column's title, which wraps between its items before it wraps within one.
fn differences(title: &str) -> Html {
    html! { <small>for item in title.split_inclusive(", ") { <span>{ item.trim_end() }</span>{ " " } }</small> }
}

//! Every failure in the user's setup, beside the usual settings or a second setup.

mod columns;
mod rows;

use highwater_assessment::{html, markdown};
use highwater_engine::mirror::Site;
use highwater_messages::playground::Text;
use highwater_messages::{Label, mirror, tradeoffs as words};
use highwater_protocol::node_ids::NodeIds;
use highwater_trials::caveats;
use highwater_trials::comparison::FailureResults;
use highwater_trials::table::Table;
use yew::prelude::*;

use super::Ui;
use crate::clipboard;
use crate::intent::Intent;

#[component]
pub(crate) fn FailureTable(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    if store.cells.has_failed {
        return html! { <p role="status" data-testid="no-grid">{ Text::GridFailed.text(lang) }</p> };
    }
    let (table, comparison) = (store.table(), store.comparison(store.reference()));
    let sentences = match &comparison {
        Some(_) if store.is_pinned() => table.main_differences(lang),
        Some(it) => [vec![survival(ui, it)], it.gain_and_cost(lang)].concat(),
        None => Vec::new(),
    };
    let caveats = comparison.iter().flat_map(|it| caveats::of_table(it, lang));
    let state = store.timeline().last();
    let is_plain = state.partitions().count() == 1 && state.voters().is_empty();
    let is_other_cluster = !store.compared_failures()[0].scenario.is_own_cluster() && !is_plain;
    let has_zones = table.rows.iter().any(|row| row.failure.id.zone.is_some());
    html! {
        <section class="grid failures" data-testid="failure-table" aria-busy={(!table.is_complete()).to_string()}>
            <div class="advice">
                if let [first, others @ ..] = &sentences[..] {
                    <div data-testid="tradeoff">
                        <p>{ first }</p>
                        for line in others { { " " }<p class="hint">{ line }</p> }
                    </div>
                } else {
                    <p class="hint">{ words::playing(lang) }</p>
                }
            </div>
            if is_other_cluster { <p class="hint" data-testid="other-cluster">{ words::other_cluster(lang) }</p> }
            { columns::starting_points(ui, &table) }
            { rows::tables(ui, &table) }
            if store.is_pinned() && table.is_complete() {
                <p class="row">
                    <button type="button" class="primary" data-testid="copy-document" key={format!("document-{}", store.run())} onclick={copy(ui, document)}>
                        { words::copy_document(lang) }
                    </button>
                    <button type="button" data-testid="copy-comparison-link" key={format!("link-{}", store.run())} onclick={copy(ui, |table, ui| (address(table, ui), None))}>
                        { words::copy_link(lang) }
                    </button>
                </p>
            }
            <p class="hint">
                if has_zones { { words::placement_legend(lang) }{ " " } }
                { words::press_cell(lang) }
                for caveat in caveats { { " " }{ caveat } }
                if !store.scenario().has_sizes() { { " " }{ words::latency_note(lang) } }
            </p>
        </section>
    }
}

/// A text, and the same as HTML.
type Copied = (String, Option<String>);

fn copy(ui: &Ui, content: fn(&Table<'_>, &Ui) -> Copied) -> Callback<MouseEvent> {
    let ui = ui.clone();
    Callback::from(move |event: MouseEvent| {
        let (text, html) = content(&ui.store().table(), &ui);
        clipboard::copy(event.target_unchecked_into(), text, html, ui.lang);
    })
}

fn document(table: &Table<'_>, ui: &Ui) -> Copied {
    let document = table.document(Some(address(table, ui)), ui.lang);
    (markdown::write(&document), Some(html::render(&document, &NodeIds::default())))
}

/// The address that opens this comparison.
fn address(table: &Table<'_>, ui: &Ui) -> String {
    let page = web_sys::window().and_then(|it| it.location().href().ok()).unwrap_or_default();
    let page = page.split(['?', '#']).next().unwrap_or_default();
    format!("{page}?lang={}#{}", ui.lang.tag(), table.link().write_whole())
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
    let label = if store.has_drawer() {
        Label::Close.text(ui.lang).to_owned()
    } else {
        words::see_which(ui.lang)
    };
    html! {
        <button type="button" class="summary" data-testid="summary" aria-controls="drawer"
            aria-expanded={store.has_drawer().to_string()} onclick={ui.send(intent)}>
            <span>{ survival.unwrap_or_default() }</span>{ " " }<u>{ label }</u>
        </button>
    }
}

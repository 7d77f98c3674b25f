//! The headings of the table's columns, and the designs that a column can start from.

use highwater_messages::tradeoffs as words;
use highwater_scenario::failures::HEALTHY;
use highwater_scenario::own_cluster::{ClusterChange, SiteLayout};
use highwater_trials::comparison::Column;
use highwater_trials::table::Table;
use yew::prelude::*;

use crate::components::Ui;
use crate::intent::Intent;

pub(super) fn starting_points(ui: &Ui, table: &Table<'_>) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let designs = [
        ("three", words::three_zones(lang), SiteLayout::Three),
        ("two", words::two_zones(lang), SiteLayout::Two),
        ("tie-breaker", words::two_zones_and_tie_breaker(lang), SiteLayout::TieBreaker),
    ];
    let present = SiteLayout::of(store.compared_failures()[0].scenario.config());
    let designs = designs.map(|(id, text, layout)| {
        let intent = Intent::ChangeCluster(ClusterChange::Design(layout));
        ui.toggle(&format!("design-{id}"), &text, present == Some(layout), intent)
    });
    let (label, pin) = match store.is_pinned() {
        true => (
            words::start_column_from(lang, &table.columns[store.edited_column()].0),
            words::unpin(lang),
        ),
        false => (words::start_from(lang), words::pin(lang)),
    };
    html! {
        <div class="designs">
            if store.has_changeable_cluster() { <span class="hint" aria-hidden="true">{ &label }</span> }
            { ui.button("pin", &pin, Intent::TogglePin) }
            if store.has_changeable_cluster() { <span role="group" aria-label={label}>{ for designs }</span> }
        </div>
    }
}

pub(super) fn headings(ui: &Ui, table: &Table<'_>) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let heading = |(index, (name, column)): (usize, &(String, Column<'_>))| {
        let (heading, is_edited) = (table.heading(index, lang), index == store.edited_column());
        // The other setup opens on the present failure, if it has that.
        let shown = store.shown_failure().map(|failure| &failure.id);
        let id = shown.filter(|id| column.failure(id).is_some());
        let edit = Intent::ReferenceFailure(id.cloned().unwrap_or(HEALTHY.into()));
        let separator = if heading.differences.is_empty() { "" } else { ": " };
        html! {
            <th scope="col" data-testid={if is_edited { "own-column" } else { "reference" }}>
                { name }{ separator }{ items("differences", heading.differences.split_inclusive(", ")) }
                if !heading.zones.is_empty() { { items("zones", heading.zones.iter().map(String::as_str)) } }
                if store.is_pinned() {
                    <small>{ heading.settings }</small>
                    if is_edited { <small>{ words::editing(lang) }</small> } else { { ui.button("edit-reference", &words::edit(lang), edit) } }
                }
            </th>
        }
    };
    html! { <thead><tr><td></td>{ for table.columns.iter().enumerate().map(heading) }</tr></thead> }
}

/// A line that wraps between its items before it wraps within one.
fn items<'a>(class: &'static str, items: impl Iterator<Item = &'a str>) -> Html {
    html! { <small {class}>for item in items { <span>{ item.trim_end() }</span>{ " " } }</small> }
}

//! The rows of the table. With two columns, those that are alike are folded.

use highwater_messages::tradeoffs as words;
use highwater_storyboard::label::class_title;
use highwater_trials::table::{Cell, Row, Table, alike_summary};
use yew::prelude::*;

use super::columns::headings;
use crate::components::Ui;
use crate::components::cell::CellButton;
use crate::intent::Intent;

pub(super) fn tables(ui: &Ui, table: &Table<'_>) -> Html {
    let (differing, alike) = table.differing_and_alike();
    if table.columns.len() == 1 {
        return html! { <table>{ headings(ui, table) }{ by_class(ui, table, &alike) }</table> };
    }
    let summary = alike_summary(&alike, ui.lang).filter(|_| table.is_complete());
    html! {
        <>
            <table>
                { headings(ui, table) }
                <tbody data-testid="differing">
                    { for differing.iter().map(|it| row(ui, table, it)) }
                    for (title, values) in table.standing_costs(ui.lang) {
                        <tr key={title.clone()}><th scope="row">{ title }</th>for value in values { <td class="value">{ value }</td> }</tr>
                    }
                </tbody>
            </table>
            <details data-testid="alike" hidden={alike.is_empty()}>
                <summary>{ summary.unwrap_or_else(|| "…".to_owned()) }</summary>
                <table>{ by_class(ui, table, &alike) }</table>
            </details>
        </>
    }
}

fn by_class(ui: &Ui, table: &Table<'_>, rows: &[&Row<'_>]) -> Html {
    let width = (table.columns.len() + 1).to_string();
    html! {
        for class in rows.chunk_by(|a, b| a.failure.class == b.failure.class) {
            <tbody>
                <tr><th scope="rowgroup" colspan={width.clone()}>{ class_title(class[0].failure.class, ui.lang) }</th></tr>
                <>{ for class.iter().map(|it| row(ui, table, it)) }</>
            </tbody>
        }
    }
}

fn row(ui: &Ui, table: &Table<'_>, row: &Row<'_>) -> Html {
    let (store, lang, id) = (ui.store(), ui.lang, &row.failure.id);
    let title = row.failure.title(lang);
    let key = id.zone.as_ref().map_or(id.name.to_owned(), |zone| format!("{}-{zone}", id.name));
    let is_current = store.shown_failure().is_some_and(|shown| shown.id == *id);
    let cell = |(index, cell): (usize, &Cell)| {
        let is_edited = index == store.edited_column();
        let intent = if is_edited { Intent::TableFailure } else { Intent::ReferenceFailure };
        let button = CellButton {
            id: format!("{}-{key}", if is_edited { "yours" } else { "reference" }),
            name: format!("{title}, {}", table.columns[index].0),
            label: cell.label(lang),
            result: cell.result().copied(),
            is_current: is_current && is_edited,
            intent: (*cell != Cell::NoSuchZone).then(|| intent(id.clone())),
        };
        html! { <td>{ button.view(ui) }</td> }
    };
    let has_two_runs = row.cells.len() == 2 && !row.cells.contains(&Cell::NoSuchZone);
    html! {
        <tr key={key.clone()} class={classes!(is_current.then_some("current"))}>
            <th scope="row">
                { &title }
                if has_two_runs { { " " }{ ui.button(&format!("both-{key}"), &words::watch_both(lang), Intent::WatchBoth(id.clone())) } }
            </th>
            { for row.cells.iter().enumerate().map(cell) }
        </tr>
    }
}

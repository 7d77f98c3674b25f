//! The same failure under every replication factor and minimum, and the smallest change that helps.

use highwater_engine::mirror::Site;
use highwater_messages::mirror;
use highwater_messages::playground::{self as words, Text};
use highwater_messages::{menus, tradeoffs};
use highwater_playground::recommendation::recommend;
use highwater_protocol::produce::Acks;
use highwater_scenario::sweep::Position;
use highwater_storyboard::label::CellLabel;
use highwater_trials::{caveats, grid};
use yew::prelude::*;

use super::Ui;
use super::cell::{CellButton, position_name, position_table};
use crate::intent::Intent;

#[component]
pub(crate) fn SettingsGrid(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (has_failed, current) = (store.cells.has_failed, store.overrides());
    let Some(scenario) = store.derived().grid.scenario.as_ref().filter(|_| !has_failed) else {
        let reason = if has_failed { Text::GridFailed } else { Text::NoHistory };
        return html! { <p role="status" data-testid="no-grid">{ reason.text(lang) }</p> };
    };
    let here = grid::slider_position(scenario, current);
    let visible: Vec<_> = Position::all()
        .filter(|it| it.unclean == here.unclean)
        .map(|it| store.grid_cell(&it.apply(scenario, current)))
        .collect();
    if let Some(harm) = visible
        .iter()
        .copied()
        .collect::<Option<Vec<_>>>()
        .and_then(|all| CellLabel::common_harm(&all, lang))
    {
        return html! { <p role="status" data-testid="no-grid">{ menus::harm_regardless(lang, harm) }</p> };
    }
    let cell = |at: Position| {
        let settings = at.apply(scenario, current);
        let result = store.grid_cell(&settings);
        CellButton {
            id: format!("cell-{}-{}", at.rf, at.min_isr),
            name: position_name(at),
            label: result.map(|cell| CellLabel::of(&cell, lang)),
            result,
            is_current: at == here,
            intent: Some(Intent::Watch(settings)),
        }
        .view(ui)
    };
    let acks = store.timeline().acks();
    let caveats = caveats::of_grid(
        store.timeline(),
        &Vec::from_iter(visible.iter().flatten().copied()),
        lang,
    );
    html! {
        <section class="grid" data-testid="grid" aria-busy={visible.contains(&None).to_string()}>
            <h2>
                { Text::GridTitle.text(lang) }
                if store.timeline().pair().is_some() { { " · " }{ mirror::title(lang, Site::Source) } }
            </h2>
            if let Some(example) = &store.derived().grid.example {
                <p class="hint">{ words::example(lang, &example.title(lang)) }</p>
            }
            if !caveats.is_empty() { <p class="hint" data-testid="grid-caveats"><b>{ caveats.join(" ") }</b></p> }
            { position_table(here.unclean, cell) }
            if let Some(advice) = recommend(scenario, current, |it| store.grid_cell(it), lang) {
                <p class="advice" data-testid="advice">
                    if let Some((settings, name)) = advice.change {
                        { ui.button("apply-advice", &name, Intent::Watch(settings)) }{ " " }
                    }
                    { advice.text }{ " " }<span class="hint">
                        { Text::ThisFailureOnly.text(lang) }
                        if acks != Acks::All { { " " }{ tradeoffs::depends_on_moment(lang, acks.name()) } }
                    </span>
                </p>
            }
            <p class="hint">
                { Text::GridLegend.text(lang) }
                if visible.iter().flatten().any(|cell| cell.is_partial) { { " " }{ Text::GridPartial.text(lang) } }
            </p>
        </section>
    }
}

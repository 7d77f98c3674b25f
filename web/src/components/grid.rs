//! The same failure under every replication factor and minimum, and the smallest change that helps.

use highwater_phrase::Lang;
use highwater_phrase::outcome::duration;
use highwater_phrase::playground::{self as words, Text};
use highwater_playground::advice::{OUTAGE_MS, advise};
use highwater_playground::grid::{self, Cell};
use highwater_scenario::sweep::{Position, RF_MAX};
use highwater_scenario::{Completion, Scenario};
use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;

/// Clearly more than one failover takes.
const LONG_OUTAGE_MS: u64 = 20_000;

#[component]
pub(crate) fn SettingsGrid(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (results, current) = (&store.grid, store.overrides());
    let Some(scenario) = results.scenario.as_ref().filter(|_| !results.has_failed) else {
        let reason = if results.has_failed { Text::GridFailed } else { Text::NoHistory };
        return html! { <p role="status" data-testid="no-grid">{ reason.text(lang) }</p> };
    };
    let here = grid::position(scenario, current);
    let visible: Vec<_> = Position::all()
        .filter(|it| it.unclean == here.unclean)
        .map(|it| results.cell(&it.settings(scenario, current)))
        .collect();
    html! {
        <section class="grid" data-testid="grid" aria-busy={visible.contains(&None).to_string()}>
            <h2>{ Text::GridTitle.text(lang) }</h2>
            if results.is_example {
                <p class="hint">{ words::example(lang, lang.pick(scenario.title.korean(), scenario.title.english())) }</p>
            }
            <table>
                <thead><tr>
                    <th scope="col">{ "min ISR" }</th>
                    for min in 1..=RF_MAX { <th scope="col">{ min }</th> }
                </tr></thead>
                <tbody>
                    for rf in 1..=RF_MAX {
                        <tr>
                            <th scope="row">{ format!("RF {rf}") }</th>
                            for min_isr in 1..=rf { <td>{ cell(ui, scenario, Position { rf, min_isr, ..here }, here) }</td> }
                        </tr>
                    }
                </tbody>
            </table>
            if let Some(advice) = advise(scenario, current, |it| results.cell(it), lang) {
                <p class="advice" data-testid="advice">
                    if let Some((settings, name)) = advice.change {
                        { ui.button("apply-advice", &name, Intent::Watch(settings)) }{ " " }
                    }
                    { advice.text }{ " " }<span class="hint">{ Text::ThisFailureOnly.text(lang) }</span>
                </p>
            }
            <p class="hint">
                { Text::GridLegend.text(lang) }
                if visible.iter().flatten().any(|cell| cell.is_partial) { { " " }{ Text::GridPartial.text(lang) } }
            </p>
        </section>
    }
}

fn cell(ui: &Ui, scenario: &Scenario, at: Position, here: Position) -> Html {
    let store = ui.store();
    let settings = at.settings(scenario, store.overrides());
    let result = store.grid.cell(&settings);
    let (class, text) =
        result.map_or(("unknown", "…".to_owned()), |cell| summary(&cell, ui.lang));
    let details = result.map(|cell| {
        highwater_answers::outcome::figures(&cell.outcome, ui.lang)
            .map(|(name, value)| format!("{}: {value}", name.text(ui.lang)))
            .join("\n")
    });
    html! {
        <button type="button" {class} title={details} aria-current={(at == here).to_string()}
            aria-label={format!("RF {}, min ISR {}: {text}", at.rf, at.min_isr)}
            data-testid={format!("cell-{}-{}", at.rf, at.min_isr)}
            onclick={ui.send(Intent::Watch(settings))}>{ &text }</button>
    }
}

/// The class and the text of a cell.
fn summary(cell: &Cell, lang: Lang) -> (&'static str, String) {
    let outcome = &cell.outcome;
    let time = short_duration(lang, outcome.without_writes);
    let (class, text) = match outcome.lost {
        1.. => ("loss", words::lost(lang, outcome.lost)),
        _ if cell.is_harmed() => ("loss", Text::Harmed.text(lang).into()),
        _ if outcome.completion == Completion::EndedEarly => ("unknown", "?".into()),
        _ if outcome.ends_without_leader => ("warn long", Text::Offline.text(lang).into()),
        _ if cell.ends_stopped => ("warn long", Text::Stopped.text(lang).into()),
        _ if !cell.is_clear() => ("unknown", time),
        _ if outcome.without_writes >= LONG_OUTAGE_MS => ("warn long", time),
        _ if outcome.without_writes >= OUTAGE_MS || outcome.rejected > 0 => ("warn", time),
        _ => ("good", time),
    };
    (class, if cell.is_partial { text + "*" } else { text })
}

/// A duration in whole seconds.
pub(super) fn short_duration(lang: Lang, ms: u64) -> String {
    match ms {
        1..1_000 => format!("<{}", duration(lang, 1_000)),
        _ => duration(lang, (ms + 500) / 1_000 * 1_000),
    }
}

//! The stress test: the share of random incidents that lose records at each position, and the mix behind it.

use highwater_engine::capacity::Amount;
use highwater_messages::capacity;
use highwater_messages::metadata;
use highwater_messages::playground::Text;
use highwater_messages::{menus, tradeoffs as words};
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::own_cluster::Load;
use highwater_scenario::sweep::{Position, RF_MAX};
use highwater_storyboard::label::{CellLabel, Severity, short_duration};
use highwater_trials::caveats;
use highwater_trials::stress::{BROKERS, Estimate, Fault, Trial, WEIGHT_MAX, describe_timing};
use highwater_trials::table::NAMES;
use yew::prelude::*;

use super::cell::{CellButton, position_name, position_table};
use super::controls::{Range, Select};
use super::{Ui, filtered};
use crate::intent::{Intent, StressChange};
use crate::store::Stress;

/// The numbers of incidents to choose from.
const COUNTS: [u32; 3] = [100, 300, 1_000];

#[component]
pub(crate) fn StressTest(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let stress = &store.stress;
    if stress.has_failed {
        return html! { <p role="status" data-testid="no-grid">{ Text::GridFailed.text(lang) }</p> };
    }
    let here = store.stress_position();
    let mut positions = Position::all();
    let has_undecided = positions.any(|at| stress.trials(at).any(|(_, trial)| trial.is_undecided));
    let has_race = Position::all().any(|at| {
        stress.trials(at).any(|(_, trial)| trial.depends_on_timing || trial.loses_metadata)
    });
    let spared = stress.incidents.mix.max_faults() + 1;
    let brokers = store.stress_brokers();
    let single = caveats::of_stress(
        |at| stress.trials(at).map(|(_, trial)| trial).collect(),
        here.unclean,
        lang,
    );
    let (done, count) = (stress.done(), stress.count);
    html! {
        <section class="grid stress" data-testid="stress" aria-busy={(done < count).to_string()}>
            <h2>{ words::stress_title(lang, count) }</h2>
            if store.is_pinned() { <p data-testid="stress-column">{ words::stress_column(lang, NAMES[store.edited_column()]) }</p> }
            if let Some(load) = store.choices().cluster.as_deref().and_then(Load::of) {
                <p data-testid="stress-timing">{ describe_timing(load, lang) }</p>
            }
            if store.timeline().pair().is_some() { <p>{ highwater_messages::mirror::source_only(lang) }</p> }
            <progress max={count.to_string()} value={done.to_string()} aria-label={words::stress_progress(lang, done, count)} />
            { position_table(here.unclean, |at| cell(ui, stress, at, here)) }
            <p class="hint">
                <b>{ words::stress_caveat(lang) }</b>
                if has_race { { " " }<b data-testid="metadata-race">{ metadata::race_advice(lang) }</b> }
                if spared <= stress.rf_max() { { " " }<b data-testid="spared">{ words::stress_spared(lang, spared) }</b> }
                if let Some(single) = single { { " " }<b data-testid="single-replica">{ single }</b> }
                if brokers > BROKERS { { " " }<b>{ words::stress_diluted(lang) }</b> }
                if stress.rf_max() < RF_MAX { { " " }{ menus::stress_too_few_brokers(lang, stress.rf_max()) } }
                { " " }{ words::stress_legend(lang) }{ " " }{ words::press_cell(lang) }
                if has_undecided { { " " }{ words::stress_undecided(lang) } }
            </p>
            if here.min_isr <= here.rf && here.rf <= RF_MAX { { incident_picker(ui, stress, here) } }
            <p class="hint" data-testid="mix">{ stress.incidents.mix.describe(brokers, lang) }</p>
            { mix_controls(ui, stress) }
        </section>
    }
}

/// Pressing it opens the first incident with a loss, or else the one with the longest outage.
fn cell(ui: &Ui, stress: &Stress, at: Position, here: Position) -> Html {
    let estimate = Estimate::of(stress.trials(at).map(|(_, trial)| trial));
    let label = estimate.map(|estimate| CellLabel {
        severity: match (estimate.with_loss, estimate.undecided) {
            (1.., _) => Severity::Loss,
            (0, 1..) => Severity::Unknown,
            (0, 0) => Severity::Good,
        },
        headline: estimate.share_text() + if estimate.undecided > 0 { "?" } else { "" },
        details: vec![
            estimate.interval_text(),
            estimate.loss_text(ui.lang),
            estimate.outage_text(ui.lang),
        ],
    });
    let label = label.or_else(|| {
        let headline = words::not_applicable(ui.lang);
        (at.rf > stress.rf_max()).then(|| CellLabel {
            severity: Severity::Unknown,
            headline,
            details: Vec::new(),
        })
    });
    let longest = || stress.trials(at).max_by_key(|(_, trial)| trial.without_writes);
    let race = || stress.trials(at).find(|(_, trial)| trial.depends_on_timing);
    let example =
        stress.trials(at).find(|(_, trial)| trial.has_loss()).or_else(race).or_else(longest);
    let button = CellButton {
        id: format!("stress-{}-{}", at.rf, at.min_isr),
        name: position_name(at),
        label,
        result: None,
        is_current: at == here,
        intent: example.map(|(number, _)| Intent::Incident(number, at)),
    };
    let share = estimate.map_or(0, |it| it.with_loss * 100 / it.incidents);
    html! { <div ~style={format!("--share:{share}")}>{ button.view(ui) }</div> }
}

/// Every incident at the user's position, those with a loss first.
fn incident_picker(ui: &Ui, stress: &Stress, at: Position) -> Html {
    let lang = ui.lang;
    let mut trials: Vec<(u32, Trial)> = stress.trials(at).collect();
    trials.sort_shared_by_key(|(_, trial)| (!trial.has_loss(), !trial.depends_on_timing));
    let option = |(number, trial): (u32, Trial)| {
        let loss = if trial.loses_metadata {
            metadata::lost_short(lang)
        } else if trial.is_undecided && trial.depends_on_timing {
            metadata::depends_short(lang)
        } else if trial.is_undecided {
            words::undecided(lang)
        } else {
            capacity::lost(lang, Amount::of(trial.lost, trial.lost_bytes))
        };
        let outage = short_duration(lang, trial.without_writes);
        (number.to_string(), format!("{}: {loss}, {outage}", words::incident(lang, number)))
    };
    let label = words::watch_incident(lang);
    let options: Vec<_> = [(String::new(), label.clone())]
        .into_iter()
        .chain(trials.into_iter().map(option))
        .collect();
    let onchange =
        filtered(&ui.on, move |number: String| Some(Intent::Incident(number.parse().ok()?, at)));
    html! { <Select id="incident" {label} {options} value="" {onchange} /> }
}

fn mix_controls(ui: &Ui, stress: &Stress) -> Html {
    let (lang, mix, on) = (ui.lang, stress.incidents.mix, ui.on.reform(Intent::Stress));
    let weight = |fault: Fault| {
        let share = format!("{}%", mix.percent(fault));
        html! {
            <label class="slider">
                <span>{ fault.title(lang) }</span><b>{ &share }</b>
                <Range id={format!("weight-{}", fault.name())} label={fault.title(lang)} text={share.clone()}
                    max={u64::from(WEIGHT_MAX)} value={u64::from(mix.weight(fault))}
                    oninput={on.reform(move |weight| StressChange::Weight(fault, weight as u8))} />
            </label>
        }
    };
    // A link can have another number.
    let counts = COUNTS.into_iter().chain(Some(stress.count).filter(|it| !COUNTS.contains(it)));
    let options = Vec::from_iter(counts.map(|it| (it.to_string(), words::incidents(lang, it))));
    html! {
        <details class="mix">
            <summary data-testid="change-mix">{ words::change_mix(lang) }</summary>
            <div>
                { for Fault::ALL.map(weight) }
                <label class="slider">
                    <span>{ words::max_faults(lang) }</span><b>{ mix.max_faults() }</b>
                    <Range id="max-faults" label={words::max_faults(lang)} min={1} max={u64::from(BROKERS)}
                        value={u64::from(mix.max_faults())} oninput={on.reform(|count| StressChange::MaxFaults(count as u8))} />
                </label>
                <Select id="incidents" label={words::incidents(lang, stress.count)} {options} value={stress.count.to_string()}
                    onchange={filtered(&on, |count: String| count.parse().ok().map(StressChange::Count))} />
                { ui.button("next-seed", &words::new_incidents(lang, stress.incidents.seed), Intent::Stress(StressChange::NextSeed)) }
            </div>
        </details>
    }
}

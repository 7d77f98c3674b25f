//! The settings. Each change replays the history.

use highwater_phrase::playground::Text;
use highwater_phrase::{Label, caption};
use highwater_playground::costs::Costs;
use highwater_playground::grid;
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::Overrides;
use highwater_scenario::sweep::RF_MAX;
use yew::prelude::*;

use super::controls::{Range, Select};
use super::{Ui, filtered};
use crate::intent::{Intent, Setting};

/// The stops of the slider for `replica.lag.time.max.ms`.
const LAGS: [u64; 9] = [500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 45_000, 60_000];

/// The main settings, above the picture.
#[component]
pub(crate) fn Dials(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (config, at) = (store.config(), grid::position(store.scenario(), store.overrides()));
    let most = RF_MAX.max(config.brokers.len() as u8);
    let flipped = if at.unclean { UncleanElection::Disabled } else { UncleanElection::Enabled };
    let chosen = store.overrides().acks.unwrap_or_else(|| store.timeline().acks());
    let acks = [Acks::None, Acks::Leader, Acks::All].map(|acks| {
        ui.toggle(
            &format!("acks-{}", acks.name()),
            acks.name(),
            acks == chosen,
            Intent::Set(Setting::Acks(Some(acks))),
        )
    });
    let options =
        Generation::ALL.map(|it| (it.name().to_owned(), it.releases().to_owned())).to_vec();
    let onchange = filtered(&ui.on, |name: String| {
        Generation::by_name(&name).map(Setting::Generation).map(Intent::Set)
    });
    let costs = Costs::of(&store.compared_failures()[0], &store.dial_settings(), lang);
    let last = match store.last_set() {
        Some(Setting::MinInsyncReplicas(_)) => "min-isr",
        Some(Setting::Unclean(_)) => "unclean",
        Some(Setting::Acks(_)) => "acks",
        _ => "rf",
    };
    let costs = [
        ("rf", costs.rf),
        ("min-isr", costs.min_isr),
        ("unclean", costs.unclean),
        ("acks", costs.acks),
    ];
    // A narrow page has room for the line of the control that was moved last.
    let costs = costs.map(|(id, text)| html! {
        <small class={classes!("cost", (id == last).then_some("last"))} data-testid={format!("cost-{id}")}>{ text }</small>
    });
    html! {
        <section class="dials tile" aria-label={Label::Settings.text(lang)}>
            { count(ui, "rf", "replication.factor", (at.rf, most), Setting::ReplicationFactor) }
            { count(ui, "min-isr", "min.insync.replicas", (at.min_isr, most), Setting::MinInsyncReplicas) }
            <div class="dial">
                <span id="unclean-name">{ Text::Unclean.text(lang) }</span>
                <button type="button" class="switch" role="switch" data-testid="unclean" title="unclean.leader.election.enable"
                    aria-labelledby="unclean-name" aria-checked={at.unclean.to_string()}
                    onclick={ui.send(Intent::Set(Setting::Unclean(flipped)))}>
                    <span>{ Text::Off.text(lang) }</span><span>{ Text::On.text(lang) }</span>
                </button>
            </div>
            <div class="dial">
                <span>{ "acks" }</span>
                <span class="segments" role="group" aria-label={Label::AcksForAll.text(lang)} data-testid="acks">{ for acks }</span>
            </div>
            <div class="dial">
                <span>{ "Kafka" }</span>
                <Select id="generation" label="Kafka" {options} value={config.generation.name()} {onchange} />
            </div>
            if !store.options.embed { <>{ for costs }</> }
        </section>
    }
}

fn count(
    ui: &Ui,
    id: &'static str,
    label: &'static str,
    (value, most): (u8, u8),
    setting: fn(u8) -> Setting,
) -> Html {
    html! {
        <label class="slider" ~style={format!("--filled:{}", super::percent(value - 1, most.max(value) - 1))}>
            <span>{ label }</span><b>{ value }</b>
            <Range {id} {label} min={1} max={u64::from(most.max(value))} value={u64::from(value)}
                oninput={ui.on.reform(move |value| Intent::Set(setting(value as u8)))} />
        </label>
    }
}

/// The other settings, in the drawer.
#[component]
pub(crate) fn MoreSettings(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let config = store.config();
    let (label, lag) = ("replica.lag.time.max.ms", config.timings.replica_lag_time_max);
    let stop = LAGS.iter().position(|ms| lag <= *ms).unwrap_or(LAGS.len() - 1);
    let oninput =
        filtered(&ui.on, |stop| LAGS.get(stop as usize).map(|ms| Intent::Set(Setting::Lag(*ms))));
    let scripted = format!("acks: {}", Label::AsScripted.text(lang));
    html! {
        <div class="settings">
            { count(ui, "brokers", Label::Brokers.text(lang), (config.brokers.len() as u8, 9), Setting::Brokers) }
            <label class="slider">
                <span>{ label }</span><b>{ caption::millis(lag) }</b>
                <Range id="lag" {label} max={LAGS.len() as u64 - 1} value={stop as u64} text={caption::millis(lag)} {oninput} />
            </label>
            <div class="row">
                { ui.toggle("acks-script", &scripted, store.overrides().acks.is_none(), Intent::Set(Setting::Acks(None))) }
                <button type="button" data-testid="reset-settings" disabled={*store.overrides() == Overrides::NONE}
                    onclick={ui.send(Intent::ResetSettings)}>{ Label::ResetSettings.text(lang) }</button>
            </div>
        </div>
    }
}

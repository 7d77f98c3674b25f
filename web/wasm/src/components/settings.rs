//! The settings. Each change replays the history.

use highwater_engine::PartitionId;
use highwater_messages::playground::Text;
use highwater_messages::{Label, caption, menus};
use highwater_playground::costs::Costs;
use highwater_playground::glossary::Term;
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::settings::Setting;
use highwater_scenario::sweep::RF_MAX;
use yew::prelude::*;

use super::controls::Range;
use super::terms::term;
use super::{Ui, filtered, kafka};
use crate::intent::Intent;
use crate::store::{Source, Store};

/// The stops of the slider for `replica.lag.time.max.ms`.
const LAGS: [u64; 9] = [500, 1_000, 2_000, 5_000, 10_000, 15_000, 30_000, 45_000, 60_000];

/// The first topic's settings at the moment that is shown. A script or an operator can have changed them since the start.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct InForce {
    rf: usize,
    min_isr: u8,
    is_unclean: bool,
    kafka: KafkaVersion,
}

impl InForce {
    pub(crate) fn of(store: &Store) -> InForce {
        let (state, first) = (store.timeline().state_at(store.position()), PartitionId(0));
        InForce {
            rf: state.registration(first).map_or(0, |it| it.replicas.len()),
            kafka: state.kafka(),
            min_isr: state.min_insync_replicas(first),
            is_unclean: state.unclean_election(first) == Some(UncleanElection::Enabled),
        }
    }
}

#[derive(PartialEq, Properties)]
pub(crate) struct DialsProps {
    pub ui: Ui,
    pub in_force: InForce,
}

/// The main settings, each with what it buys and costs.
#[component]
pub(crate) fn Dials(DialsProps { ui, in_force }: &DialsProps) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (config, at) = (store.config(), store.own_position());
    let most = RF_MAX.max(config.brokers.len() as u8);
    let chosen = store.own_overrides().acks().unwrap_or_else(|| store.timeline().acks());
    let acks = [Acks::None, Acks::Leader, Acks::All].map(|acks| {
        let name = acks.name();
        ui.toggle(&format!("acks-{name}"), name, acks == chosen, choose(Setting::Acks, name))
    });
    let unclean =
        if in_force.is_unclean { UncleanElection::Enabled } else { UncleanElection::Disabled };
    let present = match store.dial_settings() {
        own if store.is_watching() => own,
        own => own
            .with_replication_factor(Some(at.rf))
            .with_min_insync_replicas(Some(in_force.min_isr))
            .with_unclean(Some(unclean)),
    };
    let costs = Costs::of(&store.compared_failures()[0], &present, lang);
    let costs = [
        (Setting::ReplicationFactor, costs.rf),
        (Setting::MinInsyncReplicas, costs.min_isr),
        (Setting::UncleanElection, costs.unclean),
        (Setting::Acks, costs.acks),
    ];
    let is_unfolded = use_state(|| false);
    let can_fold = has_title(&store);
    let folding = can_fold.then(|| {
        let (state, is_open) = (is_unfolded.clone(), *is_unfolded);
        html! {
            <button type="button" class="unfold" data-testid="unfold-settings" aria-expanded={is_open.to_string()}
                onclick={move |_| state.set(!is_open)}>{ Label::Settings.text(lang) }</button>
        }
    });
    let is_folded = |setting| can_fold && !*is_unfolded && !store.depends_on(setting);
    // Only a column of settings has room for every line. Otherwise that of the control that was moved last is shown.
    let [rf_cost, min_isr_cost, unclean_cost, acks_cost] = costs.map(|(setting, text)| html! {
        if !store.options.embed && !is_folded(setting) {
            <small class={classes!("cost", (store.last_set() == Some(setting)).then_some("last"))} data-testid={format!("cost-{}", test_id(setting))}>{ text }</small>
        }
    });
    let badge = |id: &'static str, value: Option<String>| {
        html! {
            if let Some(value) = value { <mark data-testid={id}>{ menus::in_force(lang, value) }</mark> }
        }
    };
    let rf = badge("rf-now", (in_force.rf != usize::from(at.rf)).then(|| in_force.rf.to_string()));
    let min_isr = badge(
        "min-isr-now",
        (in_force.min_isr != at.min_isr).then(|| in_force.min_isr.to_string()),
    );
    let version =
        badge("kafka-now", (in_force.kafka != store.own_kafka()).then(|| in_force.kafka.label()));
    let state = if in_force.is_unclean { Text::On } else { Text::Off };
    let unclean = badge(
        "unclean-now",
        (in_force.is_unclean != at.unclean).then(|| state.text(lang).to_owned()),
    );
    html! {
        <section class={classes!("dials", "tile", can_fold.then_some("foldable"))} aria-label={Label::Settings.text(lang)}>
            if !store.options.embed { { subject(ui, folding) } }
            if store.timeline().pair().is_some() { <b class="dials-cluster">{ highwater_messages::mirror::title(lang, store.timeline().shown()) }</b> }
            if !is_folded(Setting::ReplicationFactor) { { count(ui, Setting::ReplicationFactor, Term::Replica, rf, (at.rf, most)) } }
            { rf_cost }
            if !is_folded(Setting::MinInsyncReplicas) { { count(ui, Setting::MinInsyncReplicas, Term::Minimum, min_isr, (at.min_isr, most)) } }
            { min_isr_cost }
            <div class="dial" hidden={is_folded(Setting::UncleanElection)}>
                <span id="unclean-name">{ term(ui, Text::Unclean.text(lang), Term::UncleanElection) }{ unclean }</span>
                <span class="segments" role="group" aria-labelledby="unclean-name" title={Setting::UncleanElection.row().name}>
                    for (id, text, is_on) in [("unclean-off", Text::Off, false), ("unclean-on", Text::On, true)] {
                        { ui.toggle(id, text.text(lang), is_on == at.unclean, Intent::Set(Setting::UncleanElection.on(store.timeline().shown()), Some(is_on.into()))) }
                    }
                </span>
            </div>
            { unclean_cost }
            <div class="dial" hidden={is_folded(Setting::Acks)}>
                <span>{ term(ui, "acks", Term::Acks) }</span>
                <span class="segments" role="group" aria-label={Label::AcksForAll.text(lang)} data-testid="acks">{ for acks }</span>
            </div>
            { acks_cost }
            <div class="dial release" hidden={is_folded(Setting::Kafka) || !store.has_tools()}>
                <span>{ "Kafka" }{ version }</span>
                { kafka::common(ui) }
            </div>
        </section>
    }
}

/// Whether the title of a library scenario stands in the place of the folded settings, as it does on a phone.
pub(crate) fn has_title(store: &Store) -> bool {
    let source = &store.choices().source;
    matches!(source, Source::Library(_))
        && !source.is_of_playground()
        && store.is_calm()
        && store.is_narrow()
}

/// The title of a library scenario, the switch of a scenario's `contrast`, and the button that unfolds the other settings.
fn subject(ui: &Ui, folding: Option<Html>) -> Html {
    let store = ui.store();
    let has_title = has_title(&store);
    let switch = store.contrast().map(|contrast| {
        let sides = contrast.sides.each_ref().map(|side| {
            (
                format!("side-{}", side.value),
                side.label(ui.lang),
                side.is_shown,
                Intent::Try(side.settings),
            )
        });
        ui.segments(&contrast.name(ui.lang), sides)
    });
    html! {
        if has_title || switch.is_some() {
            <div class="subject">
                if has_title { <b aria-hidden="true" data-testid="shown-title">{ store.title() }</b> }
                { for switch }
                { for folding }
            </div>
        }
    }
}

fn choose(setting: Setting, word: &str) -> Intent {
    Intent::Set(setting, setting.row().read_word(word))
}

/// A control is identified by its setting's flag.
fn test_id(setting: Setting) -> &'static str {
    setting.row().flag.unwrap_or(setting.key())
}

/// A slider under Kafka's name, which a badge can follow.
fn count(ui: &Ui, setting: Setting, meaning: Term, badge: Html, (value, most): (u8, u8)) -> Html {
    let (id, label) = (test_id(setting), setting.row().name);
    let site = ui.store().timeline().shown();
    let setting = setting.on(site);
    html! {
        <div class="slider" ~style={format!("--filled:{}", super::percent(value - 1, most.max(value) - 1))}>
            <span>{ term(ui, label, meaning) }{ badge }</span><b>{ value }</b>
            <Range {id} {label} min={1} max={u64::from(most.max(value))} value={u64::from(value)}
                oninput={ui.on.reform(move |value| Intent::Set(setting, Some(value as u32)))}
                onchange={ui.on.reform(|_| Intent::SliderReleased)} />
        </div>
    }
}

/// The other settings, in the drawer.
#[component]
pub(crate) fn MoreSettings(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let config = store.config();
    let (label, lag) = (Setting::ReplicaLagTimeMax.row().name, config.timings.replica_lag_time_max);
    let stop = LAGS.iter().position(|ms| lag <= *ms).unwrap_or(LAGS.len() - 1);
    let oninput = filtered(&ui.on, |stop| {
        LAGS.get(stop as usize).map(|ms| Intent::Set(Setting::ReplicaLagTimeMax, Some(*ms as u32)))
    });
    let scripted = format!("acks: {}", Label::AsScripted.text(lang));
    html! {
        <div class="settings">
            { kafka::all(ui) }
            <label class="slider">
                <span>{ label }</span><b>{ caption::millis(lag) }</b>
                <Range id="lag" {label} max={LAGS.len() as u64 - 1} value={stop as u64} text={caption::millis(lag)} {oninput}
                    onchange={ui.on.reform(|_| Intent::SliderReleased)} />
            </label>
            <div class="row">
                { ui.toggle("acks-script", &scripted, store.overrides().acks().is_none(), Intent::Set(Setting::Acks, None)) }
                <button type="button" data-testid="reset-settings" disabled={*store.overrides() == store.choices().usual_settings()}
                    onclick={ui.send(Intent::ResetSettings)}>{ Label::ResetSettings.text(lang) }</button>
            </div>
        </div>
    }
}

//! The controls that shape the cluster. Each change replays the history.

use highwater_engine::Cluster;
use highwater_engine::group::USUAL_CONSUMERS;
use highwater_messages::{Label, Lang, menus as words};
use highwater_playground::shape;
use highwater_scenario::own_cluster::{ClusterChange, PARTITIONS_MAX, SiteLayout};
use highwater_scenario::settings::READER_BROKERS_MAX;
use yew::prelude::*;

use super::Ui;
use super::controls::Range;
use super::copies::{mirror_controls, tier_controls};
use crate::intent::Intent;

/// The stops of the slider for the delay between racks, in ms.
const DELAYS: [u64; 7] = [0, 1, 5, 15, 40, 100, 250];
/// The sizes of a quorum.
const VOTERS: [u8; 3] = [1, 3, 5];

pub(super) fn controls(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (cluster, scenario) = (store.timeline().last_clusters().source(), store.scenario());
    let brokers =
        (store.timeline().clusters_at(0).source().brokers().len() as u8, READER_BROKERS_MAX as u8);
    let brokers =
        count(ui, "brokers", Label::Brokers.text(lang).into(), brokers, ClusterChange::Brokers);
    if !store.has_changeable_cluster() {
        return html! { <>{ brokers }{ tier_controls(ui) }{ mirror_controls(ui) }<p class="hint">{ words::fixed(lang) }</p></> };
    }
    let partitions = (scenario.topics()[0].partitions as u8, PARTITIONS_MAX);
    let consumers = (cluster.config().group.map_or(1, |group| group.consumers), USUAL_CONSUMERS);
    html! {
        <>
            { brokers }
            { count(ui, "partitions", words::partitions_label(lang), partitions, ClusterChange::Partitions) }
            { count(ui, "consumers", words::consumers_label(lang), consumers, ClusterChange::Consumers) }
            { super::load::controls(ui) }
            { tier_controls(ui) }
            { mirror_controls(ui) }
            { controllers(ui, cluster) }
            { sites(ui, cluster) }
            if !store.is_pinned() { { ui.button("pin-in-menu", &highwater_messages::tradeoffs::pin(lang), Intent::TogglePin) } }
            if !scenario.has_sizes() { <p class="hint">{ words::replays(lang) }</p> }
        </>
    }
}

fn count(
    ui: &Ui,
    id: &'static str,
    label: String,
    (value, most): (u8, u8),
    change: fn(u8) -> ClusterChange,
) -> Html {
    html! {
        <label class="count">
            <span>{ &label }</span>
            <Range {id} label={label.clone()} min={1} max={u64::from(most.max(value))} value={u64::from(value)}
                oninput={ui.on.reform(move |value| Intent::ChangeCluster(change(value as u8)))} />
            <b>{ value }</b>
        </label>
    }
}

fn controllers(ui: &Ui, cluster: &Cluster) -> Html {
    let (lang, brokers) = (ui.lang, cluster.brokers().len() as u8);
    let (voters, is_combined) = (cluster.voters().len() as u8, cluster.config().is_combined);
    let change =
        |count, is_combined| Intent::ChangeCluster(ClusterChange::Controllers(count, is_combined));
    let wanted = if voters == 0 { 3 } else { voters };
    let fitting = || VOTERS.into_iter().filter(|count| *count <= brokers);
    let combined = fitting().rfind(|count| *count <= wanted).unwrap_or(1);
    let roles = [
        ("always-up", words::always_up(lang), voters == 0, change(0, false)),
        ("separate", words::separate(lang), voters > 0 && !is_combined, change(wanted, false)),
        ("combined", words::combined(lang), is_combined, change(combined, true)),
    ];
    let roles =
        roles.map(|(id, text, holds, intent)| (format!("controllers-{id}"), text, holds, intent));
    let sizes = VOTERS.into_iter().filter(|count| !is_combined || *count <= brokers.max(voters));
    let sizes = sizes
        .map(|it| (format!("voters-{it}"), it.to_string(), it == voters, change(it, is_combined)));
    html! {
        <>
            { ui.segments(&words::controllers(lang), roles) }
            if voters > 0 { { ui.segments(&words::voters(lang), sizes) } }
            <p class="hint">{ shape::controllers_hint(cluster, lang) }</p>
        </>
    }
}

fn sites(ui: &Ui, cluster: &Cluster) -> Html {
    let (lang, config) = (ui.lang, cluster.config());
    let layouts = SiteLayout::ALL.map(|layout| {
        let (id, text) = layout_name(layout, lang);
        let intent = Intent::ChangeCluster(ClusterChange::Sites(layout));
        (format!("sites-{id}"), text, SiteLayout::of(config) == Some(layout), intent)
    });
    let (label, delay) = (words::rack_delay(lang), config.rack_delay);
    let stop = DELAYS.iter().position(|ms| delay <= *ms).unwrap_or(DELAYS.len() - 1);
    let oninput = super::filtered(&ui.on, |stop: u64| {
        Some(Intent::ChangeCluster(ClusterChange::RackDelay(*DELAYS.get(stop as usize)?)))
    });
    let text = format!("{delay} ms");
    html! {
        <>
            { ui.segments(&words::sites(lang), layouts) }
            if let Some(racks) = shape::controller_racks(cluster, lang) {
                <p class="hint">{ racks }</p>
                <label class="count">
                    <span>{ &label }</span>
                    <Range id="rack-delay" label={label.clone()} max={DELAYS.len() as u64 - 1} value={stop as u64} text={text.clone()} {oninput} />
                    <b>{ text }</b>
                </label>
            }
        </>
    }
}

fn layout_name(layout: SiteLayout, lang: Lang) -> (&'static str, String) {
    match layout {
        SiteLayout::One => ("one", words::one_site(lang)),
        SiteLayout::Two => ("two", words::two_sites(lang)),
        SiteLayout::TieBreaker => ("tie-breaker", words::tie_breaker(lang)),
        SiteLayout::Three => ("three", words::three_sites(lang)),
    }
}

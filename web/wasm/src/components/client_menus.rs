//! The controls in the menus of the producer and the consumers.

use highwater_engine::capacity::WRITE_RATE_MAX;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::traffic::{Partitioning, TrafficPlan};
use highwater_engine::{Cluster, Node};
use highwater_messages::playground::Text;
use highwater_messages::{Lang, menus as words};
use highwater_messages::{capacity, caption};
use highwater_playground::actions::{
    Action, MenuItem, consumer_menu, key_partitions, producer_menu, traffic_plan,
};
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::own_cluster::{ClusterChange, ProducerSetup};
use highwater_scenario::settings::Setting;
use yew::prelude::*;

use super::controls::Select;
use super::{Ui, field, filtered, kafka};
use crate::intent::Intent;

/// The rates on offer, in records per second.
const RATES: [u32; 5] = [1, 2, 5, 10, 20];
/// The numbers of keys on offer.
const KEYS: [u32; 2] = [1, 4];
/// The `retries` on offer.
const RETRIES: [u32; 2] = [0, 3];

fn buttons(ui: &Ui, items: Vec<MenuItem>) -> Html {
    let button = |item: MenuItem| {
        ui.button(&item.id.unwrap_or_default(), &item.label, Intent::Act(item.action))
    };
    items.into_iter().map(button).collect()
}

pub(super) fn producer(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let state = store.timeline().state_at(store.position());
    html! {
        <>
            { buttons(ui, producer_menu(&state, lang)) }
            if let Some(plan) = traffic_plan(&state).filter(|_| state.producer().is_up()) {
                <h2>{ words::from_now(lang) }</h2>
                { traffic(ui, &state, plan) }
            }
            <h2>{ words::from_start(lang) }</h2>
            { kafka::client(ui, "producer-client") }
            if store.has_changeable_cluster() { { setup(ui, ProducerSetup::of(store.scenario())) } }
            { sending(ui) }
        </>
    }
}

fn traffic(ui: &Ui, state: &Cluster, plan: TrafficPlan) -> Html {
    let lang = ui.lang;
    let start = |plan: TrafficPlan| Intent::Adjust(Action::Do(plan.into()));
    if let Some(rate) = plan.bytes {
        let initial = ProducerSetup::of(ui.store().scenario()).write_rate.unwrap_or(rate);
        let rates =
            [1, 2, 5, 10].into_iter().filter(|it| it * initial <= WRITE_RATE_MAX).map(|factor| {
                let bytes = factor * initial;
                (
                    format!("rate-{factor}x"),
                    capacity::speed(bytes),
                    bytes == rate,
                    start(TrafficPlan { bytes: Some(bytes), ..plan }),
                )
            });
        return ui.segments(&capacity::write_rate(lang), rates);
    }
    let mut rates = Vec::from_iter(RATES.into_iter().chain([plan.traffic.rate]));
    rates.sort_shared();
    rates.dedup();
    let rates = rates.into_iter().map(|rate| {
        let mut new = plan;
        new.traffic.rate = rate;
        (format!("rate-{rate}"), rate.to_string(), rate == plan.traffic.rate, start(new))
    });
    let keyed = KEYS.map(|count| (count.to_string(), count.to_string(), Partitioning::Keys(count)));
    let keys = [("none".to_owned(), words::producer_no_keys(lang), Partitioning::RoundRobin)]
        .into_iter()
        .chain(keyed);
    let keys = keys.map(|(id, text, by)| {
        (
            format!("keys-{id}"),
            text,
            plan.partitioning == Some(by),
            start(TrafficPlan { partitioning: Some(by), ..plan }),
        )
    });
    html! {
        <>
            { ui.segments(&words::producer_rate(lang), rates) }
            if let Some(partitioning) = plan.partitioning {
                { ui.segments(&words::producer_keys(lang), keys) }
                <p class="hint" data-testid="key-partitions">{ key_partitions(state, partitioning).join(", ") }</p>
            } else {
                <p class="hint">{ words::producer_keys_need_partitions(lang) }</p>
            }
        </>
    }
}

fn setup(ui: &Ui, setup: ProducerSetup) -> Html {
    let (lang, change) = (ui.lang, Intent::ChangeCluster);
    let retries = [None].into_iter().chain(RETRIES.map(Some)).map(|value| {
        let name = value.map(|count| count.to_string());
        let id = format!("retries-{}", name.as_deref().unwrap_or("default"));
        (
            id,
            name.unwrap_or_else(|| words::producer_default(lang)),
            value == setup.retries,
            change(ClusterChange::Retries(value)),
        )
    });
    let idempotence = [
        ("default", words::producer_default(lang), None),
        ("off", Text::Off.text(lang).to_owned(), Some(Idempotence::Off)),
        ("on", Text::On.text(lang).to_owned(), Some(Idempotence::On)),
    ];
    let idempotence = idempotence.map(|(id, text, value)| {
        (
            format!("idempotence-{id}"),
            text,
            value == setup.idempotence,
            change(ClusterChange::Idempotence(value)),
        )
    });
    html! { <>{ ui.segments("retries", retries) }{ ui.segments("enable.idempotence", idempotence) }</> }
}

/// How the application sends, and the producer's times. Each time on offer goes with all the others.
fn sending(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let in_force = store.scenario().effective_settings(store.overrides());
    let select = |setting: Setting, label: String, offered: &[u32]| {
        let (row, value) = (setting.row(), in_force.get(setting));
        let mut values = Vec::from_iter(offered.iter().copied().chain(value));
        values.sort_shared();
        values.dedup();
        let options = Vec::from_iter(values.into_iter().map(|value| {
            let word = row.write_in_link(value);
            let is_time = row.kind.words().is_empty();
            let name = if is_time {
                caption::time(lang, value.into())
            } else {
                value_name(setting, &word, lang)
            };
            (word, name)
        }));
        let onchange = filtered(&ui.on, move |word: String| {
            Some(Intent::Set(setting, Some(row.read_in_link(&word)?)))
        });
        let value = value.map(|value| row.write_in_link(value)).unwrap_or_default();
        field(
            label.clone(),
            html! { <Select id={row.name} {label} {options} {value} {onchange} /> },
        )
    };
    let time =
        |setting: Setting, offered: &[u32]| select(setting, setting.row().name.to_owned(), offered);
    let resends = store.timeline().last().config().producer_buffer.resend_time().is_some();
    html! {
        <>
            { select(Setting::SendMode, words::producer_send(lang), &[0, 1, 2]) }
            if resends { { select(Setting::ResendAfter, words::producer_resend_after(lang), &[1_000, 3_000, 10_000]) } }
            { select(Setting::SourceWaits, words::producer_source(lang), &[0, 1]) }
            { time(Setting::Linger, &[0, 5, 100, 1_000]) }
            { time(Setting::RequestTimeout, &[2_000, 30_000]) }
            { time(Setting::DeliveryTimeout, &[35_000, 120_000, 600_000]) }
            { time(Setting::MaxBlock, &[0, 5_000, 60_000, 600_000]) }
        </>
    }
}

pub(super) fn consumer(ui: &Ui, node: Node) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let state = store.timeline().state_at(store.position());
    let is_changeable = store.has_changeable_cluster();
    let first = state.groups().next();
    // The single consumer can have become a group while its menu is open.
    let node = if state.consumer().is_none() && node == Node::Consumer && first.is_some() {
        Node::Member(1)
    } else {
        node
    };
    let has_settings = match first {
        Some(group) => group.members().any(|it| node == Node::Member(it.id.consumer)),
        None => is_changeable,
    };
    let items = consumer_menu(&state, node, is_changeable, lang);
    html! {
        <>
            if items.is_empty() { <p class="hint">{ words::fixed(lang) }</p> }
            { buttons(ui, items) }
            if has_settings {
                <h2>{ words::from_start(lang) }</h2>
                for setting in [Setting::GroupProtocol, Setting::Assignor, Setting::Commit] { { group_setting(ui, setting) } }
            }
        </>
    }
}

/// A setting of the first group. It is left out where the group's protocol or the release has no use for it.
fn group_setting(ui: &Ui, setting: Setting) -> Html {
    let (store, lang, row) = (ui.store(), ui.lang, setting.row());
    let in_force = store.scenario().group_settings(store.overrides());
    let word = |setting: Setting| {
        in_force.get(setting).map(|it| setting.row().write(it)).unwrap_or_default()
    };
    let has_protocols = store.kafka().has_group_shares();
    let label = match setting {
        Setting::GroupProtocol if !has_protocols => return Html::default(),
        Setting::Assignor if has_protocols && word(Setting::GroupProtocol) == "consumer" => {
            return Html::default();
        }
        Setting::Commit => words::consumer_commit(lang),
        _ => row.name.to_owned(),
    };
    let options: Vec<_> = row
        .kind
        .words()
        .into_iter()
        .map(|it| (it.to_owned(), value_name(setting, it, lang)))
        .collect();
    let onchange = filtered(&ui.on, move |word: String| {
        Some(Intent::Set(setting, Some(row.read_word(&word)?)))
    });
    field(
        label.clone(),
        html! { <Select id={row.name} {label} {options} value={word(setting)} {onchange} /> },
    )
}

fn value_name(setting: Setting, word: &str, lang: Lang) -> String {
    match (setting, word) {
        (Setting::Commit, "auto") => words::consumer_commit_auto(lang),
        (Setting::Commit, "after") => words::consumer_commit_after(lang),
        (Setting::Commit, "before") => words::consumer_commit_before(lang),
        (Setting::SendMode, "async") => words::producer_send_async(lang),
        (Setting::SendMode, "sync") => words::producer_send_sync(lang),
        (Setting::SendMode, _) => words::producer_send_resend(lang),
        (Setting::SourceWaits, "true") => words::producer_source_waits(lang),
        (Setting::SourceWaits, _) => words::producer_source_drops(lang),
        _ => word.to_owned(),
    }
}

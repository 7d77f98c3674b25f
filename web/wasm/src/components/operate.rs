//! An operator's commands for a partition: what they do here, and what to type on a real cluster.

use highwater_engine::PartitionId;
use highwater_messages::playground::Text;
use highwater_messages::{Label, Lang, menus as words, picture};
use highwater_playground::operations::{Operation, Operations};
use highwater_protocol::{BrokerId, BrokerList};
use highwater_scenario::outcome::user_partitions;
use yew::prelude::*;

use super::controls::Select;
use super::{Ui, field, filtered};
use crate::clipboard::copy_before;
use crate::intent::Intent;

#[component]
pub(crate) fn Operate(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let chosen_replicas = use_state(|| None::<(PartitionId, BrokerList)>);
    let chosen_minimum = use_state(|| None::<u8>);
    let cluster = &*store.timeline().state_at(store.position());
    let partition =
        user_partitions(cluster).find(|id| *id == store.operated).unwrap_or(PartitionId(0));
    let operations = Operations { cluster, partition, lang };

    let current = cluster.registration(partition).map(|it| it.replicas.clone()).unwrap_or_default();
    let chosen = chosen_replicas.as_ref().filter(|(id, replicas)| {
        *id == partition && replicas.iter().all(|it| cluster.broker(*it).is_some())
    });
    let replicas = chosen.map_or(current.clone(), |(_, replicas)| replicas.clone());
    let brokers = cluster.brokers().iter().map(|broker| {
        let (id, is_chosen) = (cluster.node_ids().get(broker.id), replicas.contains(&broker.id));
        let others = replicas.iter().copied().filter(|it| *it != broker.id);
        let toggled: BrokerList = others.chain((!is_chosen).then_some(broker.id)).collect();
        let setter = chosen_replicas.setter();
        html! {
            <button type="button" data-testid={format!("replica-{id}")} aria-pressed={is_chosen.to_string()} aria-label={ui.locale().broker(broker.id.0)}
                onclick={move |_| setter.set(Some((partition, toggled.clone())))}>{ id }</button>
        }
    });
    let join = |replicas: &BrokerList| cluster.node_ids().join(replicas.iter().copied());

    let minimum =
        chosen_minimum.unwrap_or(if cluster.min_insync_replicas(partition) == 1 { 2 } else { 1 });
    let minimums: Vec<_> = (1..=current.len().max(minimum.into()))
        .map(|it| (it.to_string(), it.to_string()))
        .collect();
    let on_minimum = Callback::from(move |value: String| chosen_minimum.set(value.parse().ok()));

    let name = |id: PartitionId| (id.0.to_string(), cluster.config().partition_name(id));
    let options: Vec<_> = user_partitions(cluster).map(name).collect();
    let onchange =
        filtered(&ui.on, |id: String| Some(Intent::Operate(PartitionId(id.parse().ok()?))));
    let (describe, description) = operations.description();
    let list = |all: Vec<Operation>| all.into_iter().map(|it| operation(ui, it)).collect::<Html>();
    html! {
        <section class="operations" data-testid="operations" aria-label={Text::TabOperate.text(lang)}>
            <div class="row">
                <Select id="operated" label={Label::Partition.text(lang)} {options} value={partition.0.to_string()} {onchange} />
                <span class="hint">{ operations.release_note() }</span>
                if store.is_calm() { { ui.button("operations-close", Label::Close.text(lang), Intent::CloseDrawer) } }
            </div>
            <h2>{ words::operate_describe(lang) }</h2>
            { shell(describe, lang) }
            <pre class="output" tabindex="0" data-testid="describe">{ description }</pre>
            <p class="hint">{ picture::isr_definition(lang) }{ " " }{ picture::elr_definition(lang) }</p>
            { list(operations.elections().into()) }
            <div class="card">
                { field(format!("Replicas: {} → {}", join(&current), join(&replicas)), html! { <span class="segments">{ for brokers }</span> }) }
                { list(operations.reassignment(replicas.clone())) }
            </div>
            { list(operations.growth(store.has_changeable_cluster())) }
            <div class="card">
                { field("min.insync.replicas", html! {
                    <Select id="new-min-isr" label="min.insync.replicas" options={minimums} value={minimum.to_string()} onchange={on_minimum} />
                }) }
                { list(operations.settings(minimum).into()) }
            </div>
            <OnCluster ..ui.clone() />
        </section>
    }
}

/// Brokers and topics that come and go, and the last step of an upgrade.
#[component]
fn OnCluster(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let (chosen_broker, chosen_factor) = (use_state(|| None::<u8>), use_state(|| None::<u8>));
    let cluster = &*store.timeline().state_at(store.position());
    let operations = Operations { cluster, partition: PartitionId(0), lang };
    let broker = chosen_broker
        .and_then(|id| cluster.broker(BrokerId(id)))
        .unwrap_or(&cluster.brokers()[0])
        .id;
    let brokers: Vec<_> = cluster
        .brokers()
        .iter()
        .map(|it| (it.id.0.to_string(), ui.locale().broker(it.id.0)))
        .collect();
    let factor = chosen_factor.unwrap_or(3);
    let factors: Vec<_> = (1..=factor.max(brokers.len() as u8 + 1))
        .map(|it| (it.to_string(), it.to_string()))
        .collect();
    let choose = |state: UseStateHandle<Option<u8>>| {
        Callback::from(move |value: String| state.set(value.parse().ok()))
    };
    html! {
        <>
            { for operations.addition().map(|it| operation(ui, it)) }
            <div class="card">
                <Select id="retired" label={Label::Brokers.text(lang)} options={brokers} value={broker.0.to_string()} onchange={choose(chosen_broker)} />
                { operation(ui, operations.retirement(broker)) }
            </div>
            if store.has_changeable_cluster() {
                <div class="card">
                    { field("replication.factor", html! {
                        <Select id="new-rf" label="replication.factor" options={factors} value={factor.to_string()} onchange={choose(chosen_factor)} />
                    }) }
                    { operation(ui, operations.creation(factor)) }
                </div>
            }
            { for operations.finalization().into_iter().map(|step| operation(ui, step)) }
        </>
    }
}

fn operation(ui: &Ui, operation: Operation) -> Html {
    let Operation { id, label, hint, action, shell: lines } = operation;
    html! {
        <div class="operation" data-testid={format!("operation-{id}")}>
            <button type="button" data-testid={format!("operate-{id}")} disabled={action.is_none()}
                onclick={action.map(|action| ui.send(Intent::Act(action)))}>{ label }</button>
            if !hint.is_empty() { <p class="hint">{ hint }</p> }
            if let Some(lines) = lines { { shell(lines, ui.lang) } }
        </div>
    }
}

fn shell(lines: String, lang: Lang) -> Html {
    let onclick = move |event: MouseEvent| copy_before(event.target_unchecked_into(), lang);
    // Copying changes the button's text, so other lines get a new button.
    let key = format!("{} {lines}", lang.tag());
    html! {
        <div class="shell">
            <pre key="lines">{ lines }</pre>
            <button type="button" {key} {onclick}>{ words::operate_copy(lang) }</button>
        </div>
    }
}

//! A broker's menu.

use highwater_engine::broker::Broker;
use highwater_engine::command::Election;
use highwater_engine::host::HostAction;
use highwater_engine::{Cluster, Node};
use highwater_engine::{Command, PartitionId, Stop};
use highwater_phrase::Locale;
use highwater_phrase::{Label, Lang, hosts};
use highwater_protocol::BrokerId;
use yew::prelude::*;

use super::{Ui, filtered};

use crate::intent::{Act, Intent};
use crate::page;

/// The menu of the broker that was pressed.
#[component]
pub(crate) fn BrokerMenu(ui: &Ui) -> Html {
    let store = ui.store();
    let state = store.timeline().state_at(store.position());
    let Some(broker) = store.menu.and_then(|id| state.broker(BrokerId(id))) else {
        return Html::default();
    };
    let entry = |id: String, text: String, intent| {
        html! {
            <button type="button" role="menuitem" tabindex="-1" data-testid={id} onclick={ui.send(intent)}>{ text }</button>
        }
    };
    let name = ui.locale().broker(broker.id.0);
    html! {
        <div class="menu-layer" onkeydown={filtered(&ui.on, key)}>
            <div class="backdrop" aria-hidden="true" onclick={ui.send(Intent::CloseMenu)} />
            <div class="menu" role="menu" data-testid="menu" aria-label={name}>
                { for items(&state, broker, ui.lang).into_iter().map(|item| entry(item.id, item.text, Intent::Act(item.act))) }
                { entry("broker-menu-close".into(), Label::Close.text(ui.lang).into(), Intent::CloseMenu) }
            </div>
        </div>
    }
}

struct Item {
    id: String,
    text: String,
    act: Act,
}

fn items(state: &Cluster, broker: &Broker, lang: Lang) -> Vec<Item> {
    let locale = Locale::of(lang, state);
    let id = broker.id;
    let item = |id: &str, label: Label, act: Act| Item {
        id: format!("broker-{id}"),
        text: label.text(lang).to_owned(),
        act,
    };
    let mut items = Vec::new();
    if broker.has_process() {
        let stop = |how| Act::Do(Command::Stop(id, how));
        items.push(item("stop-clean", Label::StopClean, stop(Stop::Clean)));
        items.push(item("crash", Label::StopCrash, stop(Stop::Crash)));
        items.push(item("power-cut", Label::StopPower, stop(Stop::PowerCut)));
        let restart = Act::Do(Command::Restart(id, Stop::Clean));
        items.push(item("restart", Label::Restart, restart));
    } else {
        items.push(item("start", Label::Start, Act::Do(Command::Start(id))));
    }
    let slow = if broker.slow > 0 { Label::MakeFast } else { Label::MakeSlow };
    items.push(item("slow", slow, Act::Slow(id.0)));
    items.push(item("flush", Label::Flush, Act::Do(Command::Flush(id))));
    for action in host_actions(state, id) {
        items.push(Item {
            id: format!("broker-{}", action.name()),
            text: hosts::menu_item(lang, action),
            act: Act::Do(Command::Host(id, action)),
        });
    }
    let others = state.brokers().iter().filter(|other| other.id != id).map(Broker::node);
    for other in others.chain([Node::Controller]) {
        let name = other.name(&locale.ids);
        items.push(Item {
            id: format!("broker-link-{name}"),
            text: locale.link_menu_item(other, state.is_cut(broker.node(), other)),
            act: Act::Link(id.0, other),
        });
    }
    let elect = Act::Do(Command::Elect(PartitionId(0), Election::Unclean));
    items.push(item("elect-unclean", Label::ElectUnclean, elect));
    items
}

/// What can be done to a broker's machine now.
fn host_actions(state: &Cluster, id: BrokerId) -> impl Iterator<Item = HostAction> {
    /// Twice the playground's traffic, so that catching up takes as long as the outage did.
    const RECORDS_PER_MINUTE: u32 = 120;
    let last_dir = state.deployment().log_dirs;
    let throttle = state.hosts().throttle(id).xor(Some(RECORDS_PER_MINUTE));
    [HostAction::Freeze, HostAction::Resume, HostAction::FillDisk(1)]
        .into_iter()
        .chain((last_dir > 1).then_some(HostAction::FailDisk(last_dir)))
        .chain([HostAction::RepairDisk, HostAction::Throttle(throttle)])
        .filter(move |action| state.check(&Command::Host(id, *action)).is_ok())
}

/// Arrows walk through the menu, Escape leaves it.
fn key(event: KeyboardEvent) -> Option<Intent> {
    event.stop_propagation();
    match &*event.key() {
        "Escape" | "Tab" => {
            event.prevent_default();
            return Some(Intent::CloseMenu);
        }
        "ArrowDown" => walk(1),
        "ArrowUp" => walk(-1),
        "Home" => page::focus(".menu [role=menuitem]"),
        "End" => page::focus(".menu [role=menuitem]:last-of-type"),
        _ => return None,
    }
    event.prevent_default();
    None
}

fn walk(step: i32) {
    let Some(focused) = page::focused() else {
        return;
    };
    let next =
        if step < 0 { focused.previous_element_sibling() } else { focused.next_element_sibling() };
    match next.and_then(|next| next.get_attribute("data-testid")) {
        Some(id) => page::focus(&format!(".menu [data-testid=\"{id}\"]")),
        None if step < 0 => page::focus(".menu [role=menuitem]:last-of-type"),
        None => page::focus(".menu [role=menuitem]"),
    }
}

//! A broker's menu.

use highwater_phrase::Label;
use highwater_playground::actions::broker_menu;
use highwater_protocol::BrokerId;
use yew::prelude::*;

use super::{Ui, filtered};
use crate::intent::Intent;
use crate::page;

/// The menu of the broker that was pressed.
#[component]
pub(crate) fn BrokerMenu(ui: &Ui) -> Html {
    let store = ui.store();
    let state = store.timeline().state_at(store.position());
    let Some(broker) = store.menu.and_then(|id| state.broker(BrokerId(id))) else {
        return Html::default();
    };
    let entry = |id: Option<String>, text: String, intent| {
        html! {
            <button type="button" role="menuitem" tabindex="-1" data-testid={id} onclick={ui.send(intent)}>{ text }</button>
        }
    };
    let name = ui.locale().broker(broker.id.0);
    html! {
        <div class="menu-layer" onkeydown={filtered(&ui.on, key)}>
            <div class="backdrop" aria-hidden="true" onclick={ui.send(Intent::CloseMenu)} />
            <div class="menu" role="menu" data-testid="menu" aria-label={name}>
                { for broker_menu(&state, broker, ui.lang).into_iter().map(|item| entry(item.id, item.label, Intent::Act(item.action))) }
                { entry(Some("broker-menu-close".into()), Label::Close.text(ui.lang).into(), Intent::CloseMenu) }
            </div>
        </div>
    }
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

//! The menu that is open over the picture. A broker's is a list of actions; the others have controls too.

use highwater_engine::Node;
use highwater_messages::{Label, menus as words};
use highwater_playground::actions::{broker_menu, grouped};
use highwater_protocol::BrokerId;
use web_sys::Element;
use yew::prelude::*;

use super::{Ui, client_menus, cluster_menu, filtered};
use crate::intent::{Intent, Menu};
use crate::page;

/// Selects the controls of the open menu.
pub(crate) const CONTROLS: &str = ".menu :is(button, input, select)";

#[component]
pub(crate) fn OpenMenu(ui: &Ui) -> Html {
    let Some(open) = ui.store().menu else { return Html::default() };
    let menu = match open {
        Menu::Node(Node::Broker(id)) => of_broker(ui, id),
        Menu::Node(Node::Producer) => {
            dialog(ui, ui.locale().heading(Node::Producer), client_menus::producer(ui))
        }
        Menu::Node(node) => dialog(ui, ui.locale().heading(node), client_menus::consumer(ui, node)),
        Menu::Cluster => dialog(ui, words::cluster(ui.lang), cluster_menu::controls(ui)),
    };
    html! {
        <div class="menu-layer">
            <div class="backdrop" aria-hidden="true" onclick={ui.send(Intent::CloseMenu)} />
            { menu }
        </div>
    }
}

fn of_broker(ui: &Ui, id: BrokerId) -> Html {
    let store = ui.store();
    let state = store.timeline().state_at(store.position());
    let items =
        state.broker(id).map(|broker| broker_menu(&state, broker, ui.lang)).unwrap_or_default();
    let entry = |id: Option<String>, text: String, intent| {
        html! {
            <button type="button" role="menuitem" tabindex="-1" data-testid={id} onclick={ui.send(intent)}>{ text }</button>
        }
    };
    html! {
        <div class="menu" role="menu" data-testid="menu" aria-label={ui.locale().broker(id.0)} onkeydown={filtered(&ui.on, key)}>
            for (title, items) in grouped(&items, ui.lang) {
                <small aria-hidden="true">{ title }</small>
                for item in items { { entry(item.id.clone(), item.label.clone(), Intent::Act(item.action.clone())) } }
            }
            { entry(Some("broker-menu-close".into()), Label::Close.text(ui.lang).into(), Intent::CloseMenu) }
        </div>
    }
}

fn dialog(ui: &Ui, name: String, controls: Html) -> Html {
    html! {
        <div class="menu" role="dialog" data-testid="menu" aria-label={name} onkeydown={filtered(&ui.on, dialog_key)}>
            { controls }
            <button type="button" class="close" data-testid="menu-close" aria-label={Label::Close.text(ui.lang)}
                onclick={ui.send(Intent::CloseMenu)}>{ "×" }</button>
        </div>
    }
}

/// Escape leaves it, and so does Tab at either end.
fn dialog_key(event: KeyboardEvent) -> Option<Intent> {
    event.stop_propagation();
    let is_at_end = || {
        if event.shift_key() { page::has_focus(CONTROLS) } else { page::has_focus(".menu .close") }
    };
    let leaves = event.key() == "Escape" || event.key() == "Tab" && is_at_end();
    leaves.then(|| {
        event.prevent_default();
        Intent::CloseMenu
    })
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
        if step < 0 { Element::previous_element_sibling } else { Element::next_element_sibling };
    match std::iter::successors(next(&focused), next)
        .find_map(|next| next.get_attribute("data-testid"))
    {
        Some(id) => page::focus(&format!(".menu [data-testid=\"{id}\"]")),
        None if step < 0 => page::focus(".menu [role=menuitem]:last-of-type"),
        None => page::focus(".menu [role=menuitem]"),
    }
}

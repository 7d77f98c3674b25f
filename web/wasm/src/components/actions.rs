//! Actions that have no place in the picture, and the branches that actions have made.

use highwater_messages::{Label, caption};
use highwater_playground::actions::client_menu;
use yew::prelude::*;

use super::Ui;
use crate::intent::Intent;

#[component]
pub(crate) fn Actions(ui: &Ui) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let actions = client_menu(&store.timeline().state_at(store.position()), lang);
    let (branches, selected) = (store.timeline().branches(), store.timeline().selected());
    let rows = branches.iter().enumerate().map(|(index, branch)| {
        let text = branch.origin.as_ref().map_or(Label::Original.text(lang).into(), |origin| {
            let name = caption::branch(lang, &letters(index), origin.at);
            format!("{name} — {}", store.scenario().format_command(&origin.command))
        });
        html! {
            <li key={branch.id.0}>
                <button type="button" data-testid={format!("branch-{}", branch.id.0)}
                    aria-current={(branch.id == selected).to_string()} onclick={ui.send(Intent::Branch(branch.id))}>{ text }</button>
            </li>
        }
    });
    html! {
        <>
            <section class="card row" aria-label={Label::Act.text(lang)}>
                for item in actions {
                    <button type="button" data-testid={item.id} onclick={ui.send(Intent::Act(item.action))}>{ item.label }</button>
                }
            </section>
            <section class="card branches" data-testid="branches" hidden={branches.len() < 2}>
                <h2>{ Label::Branches.text(lang) }</h2>
                <ul>{ for rows }</ul>
            </section>
        </>
    }
}

/// The name of a branch: A to Z, then A1.
fn letters(index: usize) -> String {
    let letter = char::from(b'A' + (index % 26) as u8);
    if index < 26 { letter.to_string() } else { format!("{letter}{}", index / 26) }
}

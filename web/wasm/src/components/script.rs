//! The run as a scenario text, with the way to the Write page.

use highwater_messages::playground::Text;
use highwater_messages::{Label, tradeoffs};
use js_sys::encode_uri_component;
use yew::prelude::*;

use super::WithSlot;
use crate::store::Store;

fn text(store: &Store) -> &str {
    store.invalid_text.as_deref().or(store.derived().history.as_deref()).unwrap_or(store.text())
}

/// The address that opens the run on the Write page.
pub(super) fn editor_href(store: &Store) -> String {
    let settings = encode_uri_component(&store.overrides().write());
    let text = encode_uri_component(text(store));
    let before = store
        .link()
        .before
        .map(|before| format!("&before={}", encode_uri_component(&before.write())))
        .unwrap_or_default();
    format!("write.html?lang={}#settings={settings}{before}&text={text}", store.lang.tag())
}

/// The same as a figure that ends with the run's result. `None` if the user's actions can't be written as text.
pub(super) fn figure_href(store: &Store) -> Option<String> {
    store.derived().history.as_ref().map(|_| editor_href(store).replacen('#', "#figure&", 1))
}

#[component]
pub(crate) fn Script(WithSlot { ui, slot }: &WithSlot) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    let settings = store.overrides().write().replace('&', ", ");
    html! {
        <section class="script" aria-label={Label::EditorTitle.text(lang)}>
            <a data-testid="script-edit" href={editor_href(&store)}>{ Text::Edit.text(lang) }</a>
            if store.derived().history.is_none() { <p class="hint">{ Text::ActionsOmitted.text(lang) }</p> }
            if !settings.is_empty() { <p class="hint" data-testid="script-settings">{ tradeoffs::text_settings(lang, settings) }</p> }
            <div class="mistakes" data-testid="script-errors" ref={slot} />
            <pre data-testid="script">{ text(&store) }</pre>
        </section>
    }
}

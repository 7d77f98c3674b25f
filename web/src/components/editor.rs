//! The scenario's text, with its errors below it.

use highwater_phrase::{Label, caption};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::WithSlot;
use crate::intent::Intent;

#[component]
pub(crate) fn Editor(WithSlot { ui, slot }: &WithSlot) -> Html {
    let (store, lang) = (ui.store(), ui.lang);
    // Until it is edited, the text includes the user's actions.
    let is_edited = *store.draft != *store.text();
    let text = store.history.as_ref().filter(|_| !is_edited).unwrap_or(&store.draft);
    let is_empty = text.trim().is_empty();
    let summary = match store.mistakes {
        _ if is_empty => String::new(),
        0 => Label::TextIsFine.text(lang).to_owned(),
        count => caption::mistakes(lang, count),
    };
    let oninput = ui.on.reform(|event: InputEvent| {
        Intent::EditText(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    html! {
        <section aria-label={Label::OwnText.text(lang)}>
            <textarea data-testid="editor" spellcheck="false" autocapitalize="off" autocomplete="off" value={text.clone()}
                aria-label={Label::EditorTitle.text(lang)} aria-describedby="editor-summary" {oninput} />
            <div class="row">
                <button type="button" class="primary" data-testid="run-text" disabled={!is_edited || is_empty || store.mistakes > 0}
                    onclick={ui.send(Intent::OpenText)}>{ Label::RunText.text(lang) }</button>
            </div>
            <p class="hint" id="editor-summary" role="status" data-testid="editor-summary">{ summary }</p>
            <div class="mistakes" data-testid="editor-errors" hidden={is_empty} ref={slot} />
        </section>
    }
}

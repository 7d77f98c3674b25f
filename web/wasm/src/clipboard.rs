//! Buttons that copy something, and then say whether that worked.

use highwater_messages::{Lang, cluster as text};
use js_sys::futures::{JsFuture, spawn_local};
use js_sys::{Array, Object, Reflect};
use wasm_bindgen::JsCast;
use web_sys::{ClipboardItem, Element};

/// Copies the text of the element before a button, and makes the button say whether that worked.
pub(crate) fn copy_before(button: Element, lang: Lang) {
    let copied =
        button.previous_element_sibling().and_then(|it| it.text_content()).unwrap_or_default();
    copy(button, copied, None, lang);
}

/// Copies a text, together with its form as rich text if it has one.
pub(crate) fn copy(button: Element, text: String, html: Option<String>, lang: Lang) {
    spawn_local(async move {
        let label =
            if write(&text, html).await.is_some() { text::copied } else { text::not_copied };
        button.set_text_content(Some(&label(lang)));
    });
}

async fn write(text: &str, html: Option<String>) -> Option<()> {
    // A page that is served over plain HTTP has no clipboard.
    let clipboard =
        web_sys::window().filter(web_sys::Window::is_secure_context)?.navigator().clipboard();
    let Some(html) = html else {
        return JsFuture::from(clipboard.write_text(text)).await.ok().map(drop);
    };
    let forms = Object::new();
    for (kind, content) in [("text/plain", text), ("text/html", &html)] {
        Reflect::set(&forms, &kind.into(), &content.into()).ok()?;
    }
    let item =
        ClipboardItem::new_with_record_from_str_to_str_promise(forms.unchecked_ref()).ok()?;
    JsFuture::from(clipboard.write(&Array::of1(&item))).await.ok().map(drop)
}

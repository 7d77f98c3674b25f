//! Buttons that copy the text before them.

use highwater_messages::{Lang, cluster as text};
use js_sys::futures::{JsFuture, spawn_local};
use web_sys::Element;

/// Copies the text of the element before a button, and makes the button say whether that worked.
pub(crate) fn copy_before(button: Element, lang: Lang) {
    let copied =
        button.previous_element_sibling().and_then(|it| it.text_content()).unwrap_or_default();
    spawn_local(async move {
        let label = if copy(&copied).await.is_some() { text::copied } else { text::not_copied };
        button.set_text_content(Some(&label(lang)));
    });
}

async fn copy(text: &str) -> Option<()> {
    // A page that is served over plain HTTP has no clipboard.
    let window = web_sys::window().filter(web_sys::Window::is_secure_context)?;
    JsFuture::from(window.navigator().clipboard().write_text(text)).await.ok().map(drop)
}

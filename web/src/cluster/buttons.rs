//! What the buttons of a rendered document do.

use gloo::file::{Blob, ObjectUrl};
use highwater_before::cluster::PlanFile;
use highwater_before::medium::Button;
use highwater_phrase::{Lang, cluster as text};
use js_sys::futures::{JsFuture, spawn_local};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Handles a press on a button that copies. Any other button is returned.
pub(super) fn pressed(event: &MouseEvent, lang: Lang) -> Option<Button> {
    let button = event.target_dyn_into::<Element>()?.closest("button").ok()??;
    if !button.has_attribute("data-copy") {
        return Button::parse(&button.get_attribute("data-ask")?);
    }
    let commands = button.previous_element_sibling()?.text_content()?;
    spawn_local(async move {
        let label = if copy(&commands).await.is_some() { text::copied } else { text::not_copied };
        button.set_text_content(Some(&label(lang)));
    });
    None
}

async fn copy(text: &str) -> Option<()> {
    // A page that is served over plain HTTP has no clipboard.
    let window = web_sys::window().filter(web_sys::Window::is_secure_context)?;
    JsFuture::from(window.navigator().clipboard().write_text(text)).await.ok().map(drop)
}

/// Starts the download of a plan, which lasts while the result is kept.
pub(super) fn download(plan: &PlanFile) -> Option<ObjectUrl> {
    let url = ObjectUrl::from(Blob::new_with_options(plan.json.as_str(), Some("application/json")));
    let link = web_sys::window()?.document()?.create_element("a").ok()?;
    link.set_attribute("href", &url).ok()?;
    link.set_attribute("download", &plan.name).ok()?;
    link.dyn_into::<HtmlElement>().ok()?.click();
    Some(url)
}

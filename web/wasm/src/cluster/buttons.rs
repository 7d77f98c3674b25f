//! What the buttons of a rendered document do.

use gloo::file::{Blob, ObjectUrl};
use highwater_cluster_check::medium::Button;
use highwater_messages::Lang;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Handles a press on a button that copies. Any other button is returned.
pub(super) fn pressed(event: &MouseEvent, lang: Lang) -> Option<Button> {
    let button = event.target_dyn_into::<Element>()?.closest("button").ok()??;
    if !button.has_attribute("data-copy") {
        return Button::parse(&button.get_attribute("data-ask")?);
    }
    crate::clipboard::copy_before(button, lang);
    None
}

/// Starts the download of a file, which lasts while the result is kept.
pub(super) fn download(name: &str, content: &str, media_type: &str) -> Option<ObjectUrl> {
    let url = ObjectUrl::from(Blob::new_with_options(content, Some(media_type)));
    let link = web_sys::window()?.document()?.create_element("a").ok()?;
    link.set_attribute("href", &url).ok()?;
    link.set_attribute("download", name).ok()?;
    link.dyn_into::<HtmlElement>().ok()?.click();
    Some(url)
}

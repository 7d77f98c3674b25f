//! The document around the application: title, language, focus.

use wasm_bindgen::JsCast;
use web_sys::{Document, Element, HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};

use crate::store::LoadingScreen;

fn document() -> Option<Document> {
    web_sys::window()?.document()
}

/// An element by its id.
pub(crate) fn element(id: &str) -> Option<Element> {
    document()?.get_element_by_id(id)
}

/// Says what the page is about and in which language.
pub(crate) fn entitle(title: &str, lang: &str) {
    if let Some(document) = document() {
        document.set_title(title);
        if let Some(root) = document.document_element() {
            // Setting an attribute of this name can't fail.
            let _ = root.set_attribute("lang", lang);
        }
    }
}

/// The state of the loading screen, which `web/pages/playground/film.ts` keeps in its attributes.
pub(crate) fn loading_screen() -> Option<LoadingScreen> {
    let (screen, frame) = (element("loading")?, first("#loading .stage-frame")?);
    Some(LoadingScreen {
        size: Some((frame.client_width(), frame.client_height()))
            .filter(|(width, _)| *width > 0)?,
        played_ms: screen
            .get_attribute("data-played-ms")
            .and_then(|it| it.parse().ok())
            .unwrap_or(0),
        is_paused: screen.has_attribute("data-paused-at"),
        paused_at: screen.get_attribute("data-paused-at").and_then(|moment| moment.parse().ok()),
        wants_next: screen.has_attribute("data-wants-next"),
    })
}

/// Leaves for another page of the site.
pub(crate) fn visit(address: &str) {
    // A sandboxed frame may refuse, and then stays as it is.
    let _ = web_sys::window().map(|window| window.location().assign(address));
}

fn first(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// Moves the focus to the first element that fits.
pub(crate) fn focus(selector: &str) {
    if let Some(found) = first(selector) {
        give_focus(&found);
    }
}

/// Whether the first element that fits has the focus.
pub(crate) fn has_focus(selector: &str) -> bool {
    first(selector).is_some_and(|found| focused() == Some(found))
}

/// Scrolls as little as is needed to show the first element that fits.
pub(crate) fn scroll_to(selector: &str) {
    scroll(selector, ScrollLogicalPosition::Nearest);
}

/// Scrolls an element to the top of the screen.
pub(crate) fn scroll_to_top(selector: &str) {
    scroll(selector, ScrollLogicalPosition::Start);
}

fn scroll(selector: &str, position: ScrollLogicalPosition) {
    if let Some(found) = first(selector) {
        let options = ScrollIntoViewOptions::new();
        options.set_block(position);
        found.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

/// Moves the focus to an element.
pub(crate) fn give_focus(element: &Element) {
    if let Some(html) = element.dyn_ref::<HtmlElement>() {
        let _ = html.focus();
    } else if let Ok(focus) = js_sys::Reflect::get(element, &"focus".into())
        && let Some(focus) = focus.dyn_ref::<js_sys::Function>()
    {
        // An element of a drawing has the method, but not the interface it is typed on.
        let _ = focus.call0(element);
    }
}

/// The element that has the focus.
pub(crate) fn focused() -> Option<Element> {
    document()?.active_element()
}

/// Whether the tab is in the background.
pub(crate) fn is_hidden() -> bool {
    document().is_some_and(|document| document.hidden())
}

/// How many threads the machine runs at once.
pub(crate) fn processors() -> usize {
    web_sys::window().map_or(1, |window| window.navigator().hardware_concurrency() as usize)
}

/// Whether the reader asked the system for less motion.
pub(crate) fn reduced_motion() -> bool {
    fits("(prefers-reduced-motion: reduce)")
}

/// Whether panels lie over the page instead of beside the picture; the style sheet has this width, too.
pub(crate) fn is_small() -> bool {
    fits("(max-width: 55rem)")
}

fn fits(media: &str) -> bool {
    let query = web_sys::window().and_then(|window| window.match_media(media).ok().flatten());
    query.is_some_and(|query| query.matches())
}

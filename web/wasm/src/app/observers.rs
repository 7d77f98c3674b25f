//! Reports the picture's size and visibility to the store, and an embedded page's height to its parent.

use serde::Serialize;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry, ResizeObserver};
use yew::{Callback, NodeRef};

use crate::intent::Intent;

/// The width of the ruler in the picture's frame at the default font size.
const RULER: i32 = 64;

/// The room for the pictures; `None` while their frame is hidden.
fn room(frame: &Element) -> Option<(i32, i32)> {
    // Larger text makes the room smaller, so nothing is scaled down to fit.
    let ruler = frame.first_element_child().map_or(RULER, |ruler| ruler.client_width()).max(1);
    let (width, height) = (frame.client_width(), frame.client_height());
    (width > 0).then(|| (width * RULER / ruler, height * RULER / ruler))
}

pub(super) struct Observers {
    size: ResizeObserver,
    visibility: IntersectionObserver,
    _on_size: Closure<dyn Fn()>,
    _on_visibility: Closure<dyn Fn(Vec<IntersectionObserverEntry>)>,
}

impl Observers {
    pub(super) fn new(
        frame: &NodeRef,
        on: &Callback<Intent>,
        is_embedded: bool,
    ) -> Option<Observers> {
        let frame = frame.cast::<Element>()?;
        let page = frame.closest(".page").ok()??;
        let on_size = Closure::<dyn Fn()>::new({
            let (on, frame, page) = (on.clone(), frame.clone(), page.clone());
            move || {
                if let Some((width, height)) = room(&frame) {
                    on.emit(Intent::Resize(width, height));
                }
                if is_embedded {
                    post_height(page.scroll_height());
                }
            }
        });
        let on = on.clone();
        let on_visibility =
            Closure::<dyn Fn(_)>::new(move |entries: Vec<IntersectionObserverEntry>| {
                if let Some(last) = entries.last() {
                    on.emit(Intent::Visible(last.is_intersecting()));
                }
            });
        let size = ResizeObserver::new(on_size.as_ref().unchecked_ref()).ok()?;
        let visibility = IntersectionObserver::new(on_visibility.as_ref().unchecked_ref()).ok()?;
        size.observe(&frame);
        if is_embedded {
            size.observe(&page);
        }
        visibility.observe(&frame.closest(".figure").ok()??);
        Some(Observers { size, visibility, _on_size: on_size, _on_visibility: on_visibility })
    }
}

impl Drop for Observers {
    fn drop(&mut self) {
        self.size.disconnect();
        self.visibility.disconnect();
    }
}

fn post_height(height: i32) -> Option<()> {
    #[derive(Serialize)]
    #[serde(tag = "type", rename = "highwater-height")]
    struct Message {
        height: i32,
    }
    let message = serde_wasm_bindgen::to_value(&Message { height }).ok()?;
    web_sys::window()?.parent().ok()??.post_message(&message, "*").ok()
}

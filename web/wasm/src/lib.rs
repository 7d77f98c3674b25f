//! The page: shows what the engine did and passes on what the reader asks for.
//!
//! This crate is internal to Highwater.
//!
//! Components read values and send an [`intent::Intent`]; the one [`store::Store`] at the root makes
//! something of it and is alone in touching a timeline. No rule of Kafka is decided here, and
//! nothing is drawn that isn't in a scene.

pub mod app;
mod clipboard;
pub mod cluster;
pub mod components;
mod crash;
mod fetch;
mod keys;
mod page;
pub mod prefs;
pub mod texts;
mod worker;

pub use highwater_playground::{intent, store};

/// Mounts the page on `#app`.
pub fn start() {
    crash::install();
    if let Some(root) = page::element("app") {
        js_sys::futures::spawn_local(async {
            match app::beginning().await {
                Ok(beginning) => {
                    let props = app::AppProps { beginning };
                    yew::Renderer::<app::App>::with_root_and_props(root, props).render();
                }
                // The card of index.html says it: it is still there, and needs no words of ours.
                Err(why) => wasm_bindgen::throw_str(why),
            }
        });
    }
}

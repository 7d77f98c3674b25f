//! What the page does to the world around it: document, address, storage, listeners.

use highwater_messages::Lang;
use highwater_playground::playback::Motion;
use highwater_scenario::link::Link;

use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HashChangeEvent};
use yew::Callback;

use crate::intent::Intent;
use crate::store::{Beginning, Options, Store, wanted};
use crate::{fetch, page, prefs};

/// What the link, the browser and earlier visits want.
///
/// # Errors
/// If the words of the language can't be had: without them there is nothing to show.
pub(crate) async fn beginning() -> Result<Beginning, &'static str> {
    let asked = prefs::query("lang").as_deref().and_then(Lang::by_tag);
    let lang = asked.or_else(prefs::language).or_else(prefs::browser_language);
    let link = Link::read(&prefs::whole_fragment(prefs::fragment()));
    let lang = lang.unwrap_or(Lang::Ko);
    let (file, words) = (fetch::scenario(wanted(&link)), fetch::words(lang));
    if !fetch::install(lang, words).await {
        return Err("not loaded: the words of the page");
    }
    Ok(Beginning {
        options: Options {
            embed: prefs::query("embed").as_deref() == Some("1"),
            detailed: prefs::query("view").as_deref() == Some("detailed"),
            details: prefs::details(),
            challenge: prefs::query("challenge"),
        },
        link,
        file: file.text().await,
        screen: page::loading_screen(),
        lang,
        motion: if page::reduced_motion() { Motion::Reduced } else { Motion::Full },
    })
}

/// What the document shows already, so that it is touched only when something has changed.
#[derive(Default)]
pub(super) struct DocumentState {
    title: String,
    lang: Option<Lang>,
    details: Option<bool>,
    solved: Option<&'static str>,
}

impl DocumentState {
    /// Brings title and language of the document up to date.
    pub(super) fn update(&mut self, store: &Store) {
        let title = store.title();
        if self.title != title || self.lang != Some(store.lang) {
            page::entitle(&format!("{title} — Highwater"), store.lang.tag());
            self.title = title;
        }
        if self.lang.is_some_and(|lang| lang != store.lang) {
            prefs::remember_language(store.lang);
        }
        self.lang = Some(store.lang);
        if self.details.replace(store.options.details) == Some(!store.options.details) {
            prefs::remember_details(store.options.details);
        }
    }

    /// Remembers a challenge as soon as it is solved, which happens during playback.
    pub(super) fn note_challenge(&mut self, store: &Store) {
        if let Some((challenge, true)) = store.challenge
            && self.solved.replace(challenge.id) != Some(challenge.id)
        {
            prefs::remember_solved(challenge.id);
        }
    }
}

/// Listeners on the window, for as long as the page lives.
pub(super) struct Listeners {
    _address: Closure<dyn Fn(HashChangeEvent)>,
    _motion: Closure<dyn Fn(JsValue)>,
}

impl Listeners {
    pub(super) fn new(on: &Callback<Intent>) -> Listeners {
        let address = {
            let on = on.clone();
            // The page may have written its own address since then.
            Closure::<dyn Fn(HashChangeEvent)>::new(move |event: HashChangeEvent| {
                on.emit(Intent::Address(prefs::whole_fragment(prefs::fragment_of(
                    &event.new_url(),
                ))));
            })
        };
        let motion = {
            let on = on.clone();
            Closure::<dyn Fn(JsValue)>::new(move |_| {
                on.emit(Intent::ReducedMotion(page::reduced_motion()));
            })
        };
        if let Some(window) = web_sys::window() {
            let address = address.as_ref().unchecked_ref();
            let _ = window.add_event_listener_with_callback("hashchange", address);
            let query = window.match_media("(prefers-reduced-motion: reduce)");
            if let Ok(Some(query)) = query {
                let motion = motion.as_ref().unchecked_ref();
                let _ = query.add_event_listener_with_callback("change", motion);
                // The list must live as long as somebody listens to it.
                std::mem::forget(query);
            }
        }
        Listeners { _address: address, _motion: motion }
    }
}

#[wasm_bindgen(module = "/src/light.js")]
extern "C" {
    fn light(root: &Element);
    /// Brings the beginning of an answer into view and moves the focus there.
    pub(super) fn reveal(answer: &Element);
}

/// Lets numbers and their places in the picture light each other up.
pub(super) fn light_up() {
    if let Some(root) = page::element("app") {
        light(&root);
    }
}

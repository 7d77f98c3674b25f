//! What the page does to the world around it: document, address, storage, listeners.

use std::cell::RefCell;
use std::rc::Rc;

use highwater_messages::Lang;
use highwater_playground::playback::Motion;
use highwater_scenario::link::Link;

use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HashChangeEvent};
use yew::Callback;

use crate::intent::Intent;
use crate::store::{Beginning, Detail, Options, Store, wanted};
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
    detail: Option<Detail>,
    challenge: Option<&'static str>,
    solved: Option<&'static str>,
    /// The query of the address. It overrides what the browser remembers, so it has to follow the user's choices.
    query: Rc<RefCell<String>>,
}

impl DocumentState {
    /// Brings the title, the language and the query up to date.
    pub(super) fn update(&mut self, store: &Store) {
        let title = store.title();
        if self.title != title || self.lang != Some(store.lang) {
            page::entitle(&format!("{title} — Highwater"), store.lang.tag());
            self.title = title;
        }
        let shown = (self.lang, self.detail, self.challenge);
        if self.lang.is_some_and(|lang| lang != store.lang) {
            prefs::remember_language(store.lang);
            if prefs::query("lang").is_some() {
                prefs::change_query(&["lang"], Some(("lang", store.lang.tag())));
            }
        }
        self.lang = Some(store.lang);
        if self
            .detail
            .replace(store.options.detail())
            .is_some_and(|it| it != store.options.detail())
        {
            prefs::remember_details(store.options.details);
            prefs::change_query(&["details", "view"], store.options.detail_in_query());
        }
        if let Some((challenge, _)) = store.challenge
            && self.challenge.replace(challenge.id).is_some_and(|it| it != challenge.id)
        {
            prefs::change_query(&["challenge"], Some(("challenge", challenge.id)));
        }
        if shown != (self.lang, self.detail, self.challenge) {
            self.query.replace(prefs::whole_query());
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
    _entry: Closure<dyn Fn(JsValue)>,
    _motion: Closure<dyn Fn(JsValue)>,
}

impl Listeners {
    pub(super) fn new(on: &Callback<Intent>, document: &DocumentState) -> Listeners {
        let address = {
            let on = on.clone();
            // The page may have written its own address since then.
            Closure::<dyn Fn(HashChangeEvent)>::new(move |event: HashChangeEvent| {
                on.emit(Intent::Address(prefs::whole_fragment(prefs::fragment_of(
                    &event.new_url(),
                ))));
            })
        };
        let entry = {
            let (on, query) = (on.clone(), Rc::clone(&document.query));
            // Chromium reports no change of the fragment if an earlier entry has another query too.
            Closure::<dyn Fn(JsValue)>::new(move |_| {
                if prefs::whole_query() != *query.borrow() {
                    prefs::replace_query(&query.borrow());
                    on.emit(Intent::Address(prefs::whole_fragment(prefs::fragment())));
                }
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
            let _ =
                window.add_event_listener_with_callback("popstate", entry.as_ref().unchecked_ref());
            let query = window.match_media("(prefers-reduced-motion: reduce)");
            if let Ok(Some(query)) = query {
                let motion = motion.as_ref().unchecked_ref();
                let _ = query.add_event_listener_with_callback("change", motion);
                // The list must live as long as somebody listens to it.
                std::mem::forget(query);
            }
        }
        Listeners { _address: address, _entry: entry, _motion: motion }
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

//! What the browser remembers of a reader: the language, whether Details is open, and the solved challenges.
//!
//! The only module that touches storage and history. In a sandboxed frame either can be forbidden;
//! then there is nothing to remember, and nothing breaks.

use highwater_messages::Lang;
use js_sys::Array;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::History;

const LANGUAGE: &str = "highwater.lang";
const DETAILS: &str = "highwater.details";
/// The ids of the challenges, separated by commas. The library reads it.
const SOLVED: &str = "highwater.solved";

fn read(key: &str) -> Option<String> {
    web_sys::window()?.local_storage().ok()??.get_item(key).ok()?
}

fn write(key: &str, value: &str) {
    let storage = web_sys::window().and_then(|window| window.local_storage().ok().flatten());
    if let Some(storage) = storage {
        // A full or forbidden storage is no reason to bother the reader.
        let _ = storage.set_item(key, value);
    }
}

/// The language that was chosen last.
#[must_use]
pub fn language() -> Option<Lang> {
    read(LANGUAGE).as_deref().and_then(Lang::by_tag)
}

/// Remembers the language.
pub fn remember_language(lang: Lang) {
    write(LANGUAGE, lang.tag());
}

/// Whether Details is open: as the address says, or else as it was left.
pub(crate) fn details() -> bool {
    query("details").or_else(|| read(DETAILS)).as_deref() == Some("1")
}

/// Remembers whether Details is open.
pub(crate) fn remember_details(is_open: bool) {
    write(DETAILS, if is_open { "1" } else { "0" });
}

/// Adds a challenge to the solved ones.
pub(crate) fn remember_solved(id: &str) {
    let known = read(SOLVED).unwrap_or_default();
    let others = known.split(',').filter(|other| !["", id].contains(other));
    write(SOLVED, &Vec::from_iter(others.chain([id])).join(","));
}

/// The part of the address after `#`, without it.
#[must_use]
pub fn fragment() -> String {
    fragment_of(&href())
}

/// The part of an address after `#`, without it.
#[must_use]
pub fn fragment_of(address: &str) -> String {
    address.split_once('#').map_or("", |(_, fragment)| fragment).to_owned()
}

/// The value of a key in the query of the address.
#[must_use]
pub fn query(key: &str) -> Option<String> {
    let search = whole_query();
    let pairs = search.trim_start_matches('?').split('&').filter_map(|pair| pair.split_once('='));
    let value = pairs.filter(|(name, _)| *name == key).map(|(_, value)| value).next()?;
    Some(value.to_owned())
}

/// The query of the address, with its `?`.
pub(crate) fn whole_query() -> String {
    web_sys::window().and_then(|window| window.location().search().ok()).unwrap_or_default()
}

/// Replaces the query of the present entry.
pub(crate) fn replace_query(query: &str) {
    let state = history().and_then(|history| history.state().ok()).unwrap_or_default();
    let address = href();
    let page = address.split(['?', '#']).next().unwrap_or_default();
    let hash = address.find('#').map_or("", |start| &address[start..]);
    replace(&state, &[page, query, hash].concat());
}

/// Removes some keys from the query of the present entry, and adds a pair.
pub(crate) fn change_query(removed: &[&str], added: Option<(&str, &str)>) {
    let query = whole_query();
    let is_kept = |pair: &&str| {
        pair.split('=').next().is_some_and(|key| !key.is_empty() && !removed.contains(&key))
    };
    let kept = query.trim_start_matches('?').split('&').filter(is_kept).map(str::to_owned);
    let pairs = Vec::from_iter(kept.chain(added.map(|(key, value)| [key, "=", value].concat())));
    replace_query(&if pairs.is_empty() { String::new() } else { ["?", &pairs.join("&")].concat() });
}

/// An entry of the browser's history.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct HistoryEntry {
    /// The part of its address after `#`.
    pub(crate) fragment: String,
    /// The same with a text that is too long for an address. It is kept as the entry's state.
    pub(crate) whole: String,
}

impl HistoryEntry {
    fn state(&self) -> JsValue {
        Array::of2(&self.fragment.as_str().into(), &self.whole.as_str().into()).into()
    }
}

fn history() -> Option<History> {
    web_sys::window()?.history().ok()
}

/// A fragment with the text that it omits, if the present entry has that.
pub(crate) fn whole_fragment(fragment: String) -> String {
    let state = history().and_then(|history| history.state().ok()?.dyn_into::<Array>().ok());
    let own = state.filter(|state| state.get(0).as_string().as_ref() == Some(&fragment));
    own.and_then(|state| state.get(1).as_string()).unwrap_or(fragment)
}

/// Replaces the present entry.
pub(crate) fn replace_entry(entry: &HistoryEntry) {
    replace(&entry.state(), &format!("#{}", entry.fragment));
}

/// Adds an entry.
pub(crate) fn push_entry(entry: &HistoryEntry) {
    let url = format!("#{}", entry.fragment);
    // If the browser refuses, Undo still restores the run.
    let _ = history().map(|history| history.push_state_with_url(&entry.state(), "", Some(&url)));
}

/// Replaces the address with a relative one, without a new entry in the history.
pub(crate) fn show_address(url: &str) {
    replace(&JsValue::NULL, url);
}

fn replace(state: &JsValue, url: &str) {
    // Safari refuses more than about a hundred in half a minute; the next one will do.
    let _ = history().map(|history| history.replace_state_with_url(state, "", Some(url)));
}

/// The whole address as it stands.
#[must_use]
pub fn href() -> String {
    web_sys::window().and_then(|window| window.location().href().ok()).unwrap_or_default()
}

/// The first of our languages that the browser asks for.
#[must_use]
pub fn browser_language() -> Option<Lang> {
    let languages = web_sys::window()?.navigator().languages();
    languages.iter().filter_map(|tag| tag.as_string()).find_map(|tag| Lang::by_tag(&tag))
}

//! Opens the Share dialog for the current run.

use js_sys::Promise;
use js_sys::futures::{JsFuture, spawn_local};
use serde::Serialize;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use yew::Callback;

use crate::intent::Intent;
use crate::store::Store;

#[wasm_bindgen]
extern "C" {
    /// Defined by `web/pages/playground/main.ts`.
    #[wasm_bindgen(js_name = highwaterShareRun)]
    fn share_run(run: JsValue) -> Promise;
}

/// `SharedRun` of `web/publish/share/subject.ts`.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SharedRun<'a> {
    lang: &'a str,
    title: String,
    text: Option<&'a str>,
    settings: String,
    before: Option<String>,
    position: usize,
    is_at_result: bool,
    has_toggled_replicas: bool,
    sequence: Option<String>,
    query: String,
    fragment: String,
    start_fragment: String,
}

pub(super) fn open(store: &Store, on: &Callback<Intent>) {
    let (text, link) = (store.shared_text(), store.link());
    let challenge = store.challenge.map(|(challenge, _)| ("challenge", challenge.id));
    let query = store.options.detail_in_query().into_iter().chain(challenge);
    let run = SharedRun {
        lang: store.lang.tag(),
        title: store.title(),
        text: text.as_deref(),
        settings: store.timeline().settings().write(),
        before: link.before.as_ref().map(|it| it.write()),
        position: store.position(),
        is_at_result: store.is_held(),
        has_toggled_replicas: link.page.has_toggled_replicas,
        sequence: store.cause_as_mermaid(),
        query: query.map(|(key, value)| format!("&{key}={value}")).collect(),
        fragment: link.write_whole(),
        start_fragment: link.at_start().write_whole(),
    };
    let opened = share_run(serde_wasm_bindgen::to_value(&run).expect("a run is plain data"));
    let on = on.clone();
    spawn_local(async move {
        if JsFuture::from(opened).await.is_err() {
            on.emit(Intent::NotFetched);
        }
    });
}

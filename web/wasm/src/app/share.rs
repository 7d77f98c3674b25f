//! Opens the Share dialog for the current run.

use highwater_scenario::link::Link;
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
    sequence: Option<String>,
    fragment: String,
    start_fragment: String,
}

pub(super) fn open(store: &Store, on: &Callback<Intent>) {
    let text = store.shared_text();
    let run = SharedRun {
        lang: store.lang.tag(),
        title: store.title(),
        text: text.as_deref(),
        settings: store.timeline().settings().write(),
        before: store.link().before.map(|it| it.write()),
        position: store.position(),
        sequence: store.cause_as_mermaid(),
        fragment: store.link().write_whole(),
        start_fragment: Link { at: None, ..store.link() }.write_whole(),
    };
    let opened = share_run(serde_wasm_bindgen::to_value(&run).expect("a run is plain data"));
    let on = on.clone();
    spawn_local(async move {
        if JsFuture::from(opened).await.is_err() {
            on.emit(Intent::NotFetched);
        }
    });
}

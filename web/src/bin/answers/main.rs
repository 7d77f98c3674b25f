//! The workbench's worker module: it answers questions about a run, and runs the explorer's searches.
//!
//! Requests and responses are the types of `highwater-wire`. An `Err` is thrown to `web/worker/services.ts`.

pub mod editor;

use std::cell::RefCell;

use highwater_answers::session::Session;
use highwater_explorer::session::KafkaSearch;
use highwater_phrase::{Lang, pack};
use highwater_playground::{grid, stress};
use highwater_wire::answers::Request;
use highwater_wire::explorer::{FromExplorer, ToExplorer};
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsError, JsValue, wasm_bindgen};

/// As quick as the standard library's, and smaller.
#[global_allocator]
static ALLOCATOR: rlsf::SmallGlobalTlsf = rlsf::SmallGlobalTlsf::new();

thread_local! {
    static SESSION: RefCell<Session> = RefCell::new(Session::new());
    static SEARCH: RefCell<Option<KafkaSearch>> = const { RefCell::new(None) };
}

/// Handles a [`Request`].
#[wasm_bindgen]
pub fn answer(request: JsValue) -> Result<JsValue, JsValue> {
    let request: Request = from_value(request)?;
    Ok(to_value(&SESSION.with_borrow_mut(|session| session.respond(&request))?)?)
}

/// The language whose catalog must be installed before a [`Request`] is handled, if any.
#[wasm_bindgen(js_name = missingCatalog)]
pub fn missing_catalog(request: JsValue) -> Result<Option<String>, JsValue> {
    let lang = from_value::<Request>(request)?.lang();
    Ok(lang.filter(|lang| !pack::is_installed(*lang)).map(|lang| lang.tag().to_owned()))
}

/// Installs a language's catalog.
#[wasm_bindgen(js_name = installCatalog)]
pub fn install_catalog(tag: &str, catalog: String) -> Result<(), JsError> {
    let lang =
        Lang::by_tag(tag).ok_or_else(|| JsError::new(&format!("unknown language `{tag}`")))?;
    Ok(pack::install(lang, catalog)?)
}

/// Handles a [`ToExplorer`]. There is at most one search at a time.
#[wasm_bindgen]
pub fn explore(request: JsValue) -> Result<JsValue, JsValue> {
    match from_value(request)? {
        ToExplorer::Search(search) => {
            cancel_search();
            SEARCH
                .set(Some(KafkaSearch::new(&search.request()).map_err(|error| error.to_string())?));
        }
        ToExplorer::GoOn(successors) => SEARCH.with_borrow_mut(|search| {
            if let Some(search) = search {
                search.run(u64::from(successors));
            }
        }),
        ToExplorer::Stop => cancel_search(),
    }
    let response = SEARCH.with_borrow(|search| search.as_ref().map(FromExplorer::of_search));
    Ok(to_value(&response.ok_or("no search is running")?)?)
}

/// Plays cells of the grid and of the table of failures.
#[wasm_bindgen]
pub fn sweep(requests: JsValue) -> Result<JsValue, JsValue> {
    let requests: Vec<grid::Request> = from_value(requests)?;
    Ok(to_value(&requests.iter().map(grid::Request::run).collect::<Result<Vec<_>, _>>()?)?)
}

/// Plays incidents of the stress test.
#[wasm_bindgen(js_name = playIncidents)]
pub fn play_incidents(request: JsValue) -> Result<JsValue, JsValue> {
    Ok(to_value(&from_value::<stress::Request>(request)?.run()?)?)
}

/// Ends the current search and frees its memory.
#[wasm_bindgen(js_name = cancelSearch)]
pub fn cancel_search() {
    SEARCH.set(None);
}

fn main() {}

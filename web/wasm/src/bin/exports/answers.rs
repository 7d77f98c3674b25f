//! The services that the playground loads on demand: answers about a run, and the explorer's searches.
//!
//! Requests and responses are the types of `highwater-queries`. An `Err` is thrown to `web/pages/worker/services.ts`.

use highwater_explorer::session::KafkaSearch;
use highwater_messages::pack;
use highwater_queries::answers::Request;
use highwater_queries::explorer::{FromExplorer, ToExplorer};
use highwater_queries::session::Session;
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// Answers questions about the run that it was told last.
#[wasm_bindgen]
#[derive(Default)]
pub struct AnswerService(Session);

#[wasm_bindgen]
impl AnswerService {
    /// A service without a run.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> AnswerService {
        AnswerService::default()
    }

    /// The language whose catalog must be installed before a [`Request`] is handled, if any.
    #[wasm_bindgen(js_name = missingCatalog)]
    pub fn missing_catalog(&self, request: JsValue) -> Result<Option<String>, JsValue> {
        let lang = from_value::<Request>(request)?.lang();
        Ok(lang.filter(|lang| !pack::is_installed(*lang)).map(|lang| lang.tag().to_owned()))
    }

    /// Handles a [`Request`].
    pub fn handle(&mut self, request: JsValue) -> Result<JsValue, JsValue> {
        Ok(to_value(&self.0.respond(&from_value(request)?)?)?)
    }
}

/// Runs one search at a time.
#[wasm_bindgen]
#[derive(Default)]
pub struct SearchService(Option<KafkaSearch>);

#[wasm_bindgen]
impl SearchService {
    /// A service without a search.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new() -> SearchService {
        SearchService::default()
    }

    /// Handles a [`ToExplorer`].
    pub fn handle(&mut self, request: JsValue) -> Result<JsValue, JsValue> {
        match from_value(request)? {
            ToExplorer::Search(search) => {
                // Frees the memory of the previous search first.
                self.0 = None;
                self.0 = Some(KafkaSearch::new(&search.request()).map_err(|it| it.to_string())?);
            }
            ToExplorer::GoOn(successors) => {
                if let Some(search) = &mut self.0 {
                    search.run(u64::from(successors));
                }
            }
            ToExplorer::Stop => self.0 = None,
        }
        Ok(to_value(&self.0.as_ref().map(FromExplorer::of).ok_or("no search is running")?)?)
    }
}

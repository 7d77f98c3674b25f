//! What the modules read from `web/pages/worker/texts.ts`, so that editing a sentence or a scenario does not recompile them.

use highwater_scenario::failures;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen(module = "highwater-texts")]
extern "C" {
    #[wasm_bindgen(js_name = catalogVersion)]
    pub(crate) fn catalog_version() -> String;

    #[wasm_bindgen(js_name = failureText)]
    fn failure_text(name: &str) -> String;
}

/// Installs the playground's failures. A module that plays them calls this when it starts.
pub fn install_failures() {
    failures::install(failure_text);
}

//! The runs that the playground's workers play for its tables.

use highwater_trials::{grid, stress};
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// Plays cells of the grid and of the table of failures.
#[wasm_bindgen]
pub fn sweep(requests: JsValue) -> Result<JsValue, JsValue> {
    let requests: Vec<grid::Request> = from_value(requests)?;
    Ok(to_value(&requests.iter().map(grid::Request::assess).collect::<Result<Vec<_>, _>>()?)?)
}

/// Plays incidents of the stress test.
#[wasm_bindgen(js_name = playIncidents)]
pub fn play_incidents(request: JsValue) -> Result<JsValue, JsValue> {
    Ok(to_value(&from_value::<stress::Request>(request)?.run()?)?)
}

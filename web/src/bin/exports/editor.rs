//! The exports for the Write page. `web/write/service.d.ts` declares their types.

use highwater_editor::Document;
use highwater_phrase::Lang;
use highwater_scenario::encoding;
use serde_wasm_bindgen::to_value;
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

/// The ranges to highlight.
#[wasm_bindgen]
pub fn tokens(text: &str) -> Result<JsValue, JsValue> {
    Ok(to_value(Document::new(text).tokens())?)
}

/// The completions at an offset.
#[wasm_bindgen]
pub fn complete(text: &str, offset: usize) -> Result<JsValue, JsValue> {
    Ok(to_value(&Document::new(text).complete(offset))?)
}

/// The errors and warnings of a text.
#[wasm_bindgen]
pub fn check(text: &str, lang: &str) -> Result<JsValue, JsValue> {
    Ok(to_value(&Document::new(text).check(Lang::by_tag(lang).ok_or("unknown language")?))?)
}

/// The text with these settings as its own.
#[wasm_bindgen(js_name = applySettings)]
#[must_use]
pub fn apply_settings(text: &str, settings: &str) -> Option<String> {
    highwater_editor::apply_settings(text, settings)
}

/// A `Result` of a file's text or the line of its first invalid byte.
#[wasm_bindgen]
pub fn decode(bytes: &[u8]) -> Result<JsValue, JsValue> {
    Ok(to_value(&encoding::decode(bytes).map_err(|error| error.line))?)
}

//! The exports for the Write page. `web/pages/write/service.d.ts` declares their types.

use highwater_editor::{BlockOptions, Document};
use highwater_messages::Lang;
use highwater_scenario::block::Reference;
use highwater_scenario::encoding;
use serde_wasm_bindgen::{from_value, to_value};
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

/// The errors and warnings of a text. The last three arguments are `BlockOptions`.
#[wasm_bindgen]
pub fn check(
    text: &str,
    lang: &str,
    library_text: Option<String>,
    settings: Option<String>,
    controls: Option<String>,
) -> Result<JsValue, JsValue> {
    let lang = Lang::by_tag(lang).ok_or("unknown language")?;
    Ok(to_value(
        &Document::new(text).check_block(&BlockOptions { library_text, settings, controls }, lang),
    )?)
}

/// The `Draft` with these settings and controls as its own, and a contrast to `before`.
#[wasm_bindgen(js_name = applySettings)]
pub fn apply_settings(
    text: &str,
    settings: &str,
    before: Option<String>,
    controls: Option<String>,
) -> Result<JsValue, JsValue> {
    Ok(to_value(&highwater_editor::draft(text, settings, before.as_deref(), controls.as_deref()))?)
}

/// The text of a run as a figure, unless it has errors.
#[wasm_bindgen(js_name = asFigure)]
#[must_use]
pub fn as_figure(text: &str) -> Option<String> {
    highwater_editor::as_figure(text)
}

/// The text after a `FigureEdit`, if that is possible. A text that names a library figure becomes `library_text`.
#[wasm_bindgen(js_name = editFigure)]
pub fn edit_figure(
    text: &str,
    library_text: Option<String>,
    edit: JsValue,
) -> Result<Option<String>, JsValue> {
    let named = Reference::read(text).zip(library_text).map(|(name, text)| name.resolve(&text));
    Ok(highwater_editor::edit_figure(named.as_deref().unwrap_or(text), &from_value(edit)?))
}

/// A `Result` of a scenario file's text, or of the first line with a statement that could not be decoded.
#[wasm_bindgen(js_name = cleanFile)]
pub fn clean_file(text: &str) -> Result<JsValue, JsValue> {
    Ok(to_value(&encoding::clean(text).map_err(|error| error.line))?)
}

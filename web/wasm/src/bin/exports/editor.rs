//! The exports for the Write page. `web/pages/write/service.d.ts` declares their types.

use highwater_editor::{BlockOptions, Document, Form};
use highwater_messages::Lang;
use highwater_scenario::block::Reference;
use highwater_scenario::encoding;
use serde_wasm_bindgen::{from_value, to_value};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

use super::catalog::language;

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
    let lang = language(lang)?;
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

/// A text that names a library figure becomes `library_text`.
fn resolved(text: &str, library_text: Option<String>) -> String {
    Reference::read(text)
        .zip(library_text)
        .map_or(text.to_owned(), |(name, text)| name.resolve(&text))
}

/// The same for an edit, which puts that text into the editor.
fn editable(text: &str, library_text: Option<String>, lang: Lang) -> String {
    resolved(
        text,
        library_text.map(|text| highwater_editor::without_skipped_questions(&text, lang)),
    )
}

/// The text after a `FigureEdit`, if that is possible.
#[wasm_bindgen(js_name = editFigure)]
pub fn edit_figure(
    text: &str,
    library_text: Option<String>,
    edit: JsValue,
    lang: &str,
) -> Result<Option<String>, JsValue> {
    Ok(highwater_editor::edit_figure(
        &editable(text, library_text, language(lang)?),
        &from_value(edit)?,
    ))
}

/// The `Form` of a text, unless it has errors.
#[wasm_bindgen(js_name = figureForm)]
pub fn figure_form(
    text: &str,
    library_text: Option<String>,
    side: Option<usize>,
    has_events: bool,
    lang: &str,
) -> Result<JsValue, JsValue> {
    Ok(to_value(&Form::of(&resolved(text, library_text), side, has_events, language(lang)?))?)
}

/// A `Result` of the text with other `Names`, or of the reason against them.
#[wasm_bindgen]
pub fn rename(
    text: &str,
    library_text: Option<String>,
    names: JsValue,
    lang: &str,
) -> Result<JsValue, JsValue> {
    Ok(to_value(&highwater_editor::rename(
        &editable(text, library_text, language(lang)?),
        &from_value(names)?,
        language(lang)?,
    ))?)
}

/// A `Result` of a scenario file's text, or of the first line with a statement that could not be decoded.
#[wasm_bindgen(js_name = cleanFile)]
pub fn clean_file(text: &str) -> Result<JsValue, JsValue> {
    Ok(to_value(&encoding::clean(text).map_err(|error| error.line))?)
}

//! Installs the catalogs, which are not part of a module.

use highwater_messages::{Lang, pack};
use wasm_bindgen::prelude::{JsError, wasm_bindgen};

pub(crate) fn language(tag: &str) -> Result<Lang, JsError> {
    Lang::by_tag(tag)
        .ok_or_else(|| JsError::new(&format!("invalid lang `{tag}`; expected en or ko")))
}

/// Installs a language's catalog.
#[wasm_bindgen(js_name = installCatalog)]
pub fn install_catalog(lang: &str, catalog: String) -> Result<(), JsError> {
    Ok(pack::install(language(lang)?, catalog)?)
}

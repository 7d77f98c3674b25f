//! The module of before.html and its worker. The npm package loads it for `app`.

use wasm_bindgen::prelude::{JsError, wasm_bindgen};

/// What JavaScript calls.
pub mod exports {
    pub mod application;
    pub mod catalog;
    pub mod check;
}

/// Mounts the page, with what was entered or pressed while it was loading. The catalog must be installed.
#[wasm_bindgen]
pub fn mount(lang: &str, text: String, wants_example: bool) -> Result<(), JsError> {
    highwater_web::cluster::mount(exports::catalog::language(lang)?, text, wants_example);
    Ok(())
}

fn main() {
    highwater_web::texts::install_failures();
}

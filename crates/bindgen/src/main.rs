//! `highwater-bindgen MODULE FOLDER` writes a compiled module and its JavaScript into a folder.
//!
//! wasm-bindgen accepts only modules of its own version. As a library, it gets that version from `Cargo.lock`.

use anyhow::{Context, Result};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let mut paths = std::env::args_os().skip(1);
    let (module, folder) =
        paths.next().zip(paths.next()).context("usage: highwater-bindgen MODULE FOLDER")?;
    Bindgen::new().input_path(module).web(true)?.omit_default_module_path(false).generate(folder)
}

//! The playground. The page, its workers and its Share dialog all run this module, and so does the npm package.

use wasm_bindgen::prelude::wasm_bindgen;

/// What JavaScript calls.
pub mod exports {
    pub mod answers;
    pub mod api;
    pub mod catalog;
    pub mod player;
}

/// As quick as the standard library's, and smaller.
#[global_allocator]
static ALLOCATOR: rlsf::SmallGlobalTlsf = rlsf::SmallGlobalTlsf::new();

/// Mounts the playground.
#[wasm_bindgen]
pub fn mount() {
    highwater_web::start();
}

fn main() {
    highwater_web::texts::install_failures();
}

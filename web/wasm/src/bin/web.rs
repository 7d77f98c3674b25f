//! The playground. The page and the workers of its tables run this module.

use wasm_bindgen::prelude::wasm_bindgen;

/// What JavaScript calls.
pub mod exports {
    pub mod runs;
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

//! What the playground loads on demand: answers, searches and Share's pictures. The npm package runs this module too.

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

fn main() {
    highwater_web::texts::install_failures();
}

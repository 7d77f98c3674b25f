//! The module of the Write page: the language service, and the figure that is its preview.

/// What JavaScript calls.
pub mod exports {
    pub mod catalog;
    pub mod editor;
    pub mod player;
}

/// As quick as the standard library's, and smaller.
#[global_allocator]
static ALLOCATOR: rlsf::SmallGlobalTlsf = rlsf::SmallGlobalTlsf::new();

fn main() {}

//! The module of `<highwater-figure>`.

/// What JavaScript calls.
pub mod exports {
    pub mod catalog;
    pub mod player;
}

/// As quick as the standard library's, and smaller.
#[global_allocator]
static ALLOCATOR: rlsf::SmallGlobalTlsf = rlsf::SmallGlobalTlsf::new();

fn main() {}

//! The crate's integration tests, in one binary.

mod cluster;
mod files;
mod generated;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

//! The crate's integration tests, in one binary.

mod answers;
mod buttons;
mod searches;
mod serde;
mod states;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

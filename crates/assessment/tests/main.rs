//! The crate's integration tests, in one binary.

mod assumptions;
mod commits;
mod consumers;
mod contrasts;
mod delays;
mod load;
mod load_properties;
mod long_runs;
mod manual;
mod skipping;
mod traces;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

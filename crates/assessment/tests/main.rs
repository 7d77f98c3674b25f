//! The crate's integration tests, in one binary.

mod assumptions;
mod commits;
mod comparisons;
mod consumers;
mod contrasts;
mod delays;
mod load;
mod load_properties;
mod long_runs;
mod manual;
mod skipping;
mod support;
mod traces;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

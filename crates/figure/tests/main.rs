//! The crate's integration tests, in one binary.

mod comparison;
mod controls;
mod copies;
mod diagrams;
mod library;
mod marks;
mod moments;
mod names;
mod producer;
mod reasons;
mod sequence;
#[path = "../../diagram/tests/shapes/mod.rs"]
mod shapes;
mod shown;
mod warnings;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

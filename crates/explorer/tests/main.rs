//! The crate's integration tests, in one binary.

mod any_order;
mod card;
mod expectations;
mod fault_names;
mod lab;
mod map;
mod operator;
mod quorum;
mod reduced;
mod reductions;
mod reference;
mod replay;
mod session;
mod support;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

//! The crate's integration tests, in one binary.

mod advice;
mod agreement;
mod app;
mod arguments;
mod assessment;
mod authoring;
mod before;
mod binary;
mod calls;
mod causes;
mod cli;
mod copies;
mod describe;
mod disks;
mod explore;
mod explore_options;
mod files;
mod help;
mod incomplete;
mod losses;
mod mistakes;
mod node_ids;
mod pictures;
mod questions;
mod releases;
mod saving;
mod settings;
mod snapshot;
mod standing;
mod states;
mod stored_data;
mod terminal;
mod words;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

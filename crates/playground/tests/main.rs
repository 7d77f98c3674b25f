//! The crate's integration tests, in one binary.

mod actions;
mod application;
mod assessment;
mod axis;
mod captions;
mod caveats;
mod clusters;
mod failover;
mod fairness;
mod finalizing;
mod first_screen;
mod generated;
mod groups;
mod intents;
mod links;
mod load;
mod metadata_loss;
mod model;
mod moments;
mod own_cluster;
mod packets;
mod pin;
mod prevention;
mod result;
mod results;
mod scripts;
mod sequences;
mod status;
mod stored;
mod stress;
mod subjects;
mod tradeoffs;
mod unclean;
mod visited;
mod warnings;
mod watching;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

//! The crate's integration tests, in one binary.

mod actions;
mod captions;
mod caveats;
mod model;
mod own_cluster;
mod status;
mod stress;
mod tradeoffs;

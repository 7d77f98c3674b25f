//! The crate's integration tests, in one binary.

mod control_edges;
mod edges;
mod generations;
mod harness;
mod offset_syncs;
mod properties;
mod vectors;

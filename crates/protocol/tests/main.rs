//! The crate's integration tests, in one binary.

mod control_edges;
mod edges;
mod generations;
mod harness;
mod properties;
mod vectors;

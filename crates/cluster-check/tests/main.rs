//! The crate's integration tests, in one binary.

mod cluster;
mod files;
mod generated;

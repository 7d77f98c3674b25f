//! The crate's integration tests, in one binary.

mod describe;
mod details;
mod diagram;
mod long;
mod own_cluster;
mod pictures;
mod producer;
mod shapes;
mod still;

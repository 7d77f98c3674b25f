//! Plays many runs of one cluster: the table of failures, the grid of settings and the stress test.
//!
//! This crate is internal to Highwater.

pub mod caveats;
pub mod comparison;
pub mod grid;
pub mod stress;
pub mod table;

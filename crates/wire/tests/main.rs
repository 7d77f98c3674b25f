//! The crate's integration tests, in one binary.

mod round_trip;
mod searches;
mod serde;

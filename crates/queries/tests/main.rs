//! The crate's integration tests, in one binary.

mod buttons;
mod searches;
mod serde;

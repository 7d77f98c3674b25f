//! The crate's integration tests, in one binary.

mod described;
mod texts;

//! The crate's integration tests, in one binary.

mod answers;
mod states;
mod traces;

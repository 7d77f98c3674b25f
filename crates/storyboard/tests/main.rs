//! The integration tests, in one binary.

mod causes;
mod contrasts;

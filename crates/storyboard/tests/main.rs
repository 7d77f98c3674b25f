//! The integration tests, in one binary.

mod causes;
mod contrasts;
mod single_records;

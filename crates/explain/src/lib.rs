//! Explains checkpoint files, Docker Compose files and the output of `kafka-consumer-groups.sh --describe`.
//!
//! This crate only re-exports items of `highwater-before`. The caller enables `embedded` of `highwater-phrase`, or loads a
//! catalogue.

#[allow(deprecated)]
pub use highwater_before::compat::explain;
pub use highwater_before::files::{
    Bar, Error, Explanation, Fill, Finding, Input, Kind, Link, MAX_BYTES, NodeCard, Section,
    Segment, examples,
};

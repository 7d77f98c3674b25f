//! Reads what an operator pastes or attaches: the output of Kafka's tools, logs, settings and snapshots.
//!
//! This crate is internal to Highwater.
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

pub mod described;
pub mod paste;
pub mod snapshot;
pub mod yaml;

pub use described::{
    DescribedPartition, DescribedTopic, DescriptionError, Wanted, parse_description, parse_topics,
};

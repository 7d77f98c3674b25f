//! The text of Kafka's own tools and files, printed from a simulated cluster and, where somebody has such a text, read.
//!
//! This crate is internal to Highwater.
//!
//! Column names, tabs, spaces and numbers are Kafka's interface, so that what a reader sees here is
//! what `kafka-topics.sh` and a log directory would show. This crate never changes a cluster and
//! never translates: Kafka's tools speak English only.
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

pub mod checkpoint;
pub mod commands;
pub mod described;
pub mod election;
pub mod groups;
pub mod paste;
pub mod quorum;
pub mod reassignment;
pub mod snapshot;
pub mod topics;

pub use checkpoint::{CheckpointError, EpochLine, OffsetLine};
pub use described::{
    DescribedPartition, DescribedTopic, DescriptionError, Wanted, parse_description, parse_topics,
};
pub use topics::{Filter, describe, describe_filtered};

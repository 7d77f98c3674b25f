//! The output of Kafka's tools and the files of a log directory, printed from a simulated cluster.
//!
//! This crate is internal to Highwater.
//!
//! Column names, tabs, spaces and numbers are Kafka's interface, so that what a reader sees here is
//! what `kafka-topics.sh` and a log directory would show. This crate never changes a cluster and
//! never translates: Kafka's tools speak English only.
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

pub mod checkpoint;
pub mod commands;
pub mod election;
pub mod groups;
pub mod quorum;
pub mod reassignment;
pub mod topics;

pub use checkpoint::{CheckpointError, EpochLine, OffsetLine};
pub use topics::{Filter, describe, describe_filtered};

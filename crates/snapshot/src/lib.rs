//! Reads the state of a running Kafka cluster, for `highwater snapshot`.
//!
//! This crate is internal to Highwater.
//!
//! It sends only the read requests in `requests.rs`, to the given addresses and to the brokers that those advertise.
//! It decides nothing about safety: the result is the file of `highwater_cluster_input::snapshot`.

mod address;
mod cluster;
mod config;
mod connection;
mod error;
mod node;
mod requests;
mod sasl;
mod tls;

pub use address::Address;
pub use cluster::take;
pub use config::ClientConfig;
pub use error::{ConfigError, Error};

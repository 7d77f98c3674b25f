//! The lab: plays scenarios on real Kafka clusters of this machine, and keeps what they did.
//!
//! This crate is internal to Highwater.
//!
//! A cluster lives in a room of its own (namespaces of Linux), whose end is the end of everything in it. It is told by
//! Kafka's own clients what to do; what it did is read from its logs, its metadata and Kafka's own tools.
//!
//! The lab is no part of the page, and no test needs a real cluster.

mod args;
mod broker_starts;
mod capacity;
mod class_archive;
mod clients;
mod clock;
mod cluster;
mod crowd;
mod delay;
mod diff;
mod disks;
mod failure;
mod features;
mod files;
mod group_sight;
mod hosts;
mod hunt;
mod jars;
mod jvm;
mod keepers;
mod members;
mod metadata_loss;
mod mirror;
mod names;
mod network;
mod operator;
mod plans;
mod play;
mod recorder;
mod registrations;
mod releases;
pub mod resolve;
mod room;
mod segments;
mod sight;
mod source;
mod stops;
mod target;
mod tiers;
mod traffic;
mod unheard;
mod voters;
mod zookeeper;

pub mod compare;
pub mod engine;
pub mod page;
pub mod program;
pub mod totals;
pub mod witness;

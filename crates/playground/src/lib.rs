//! The playground without a browser. Everything here is read from runs of the engine.
//!
//! This crate is internal to Highwater.

pub mod actions;
pub mod alternatives;
pub mod axis;
pub mod caption;
pub mod challenge;
pub mod charts;
pub mod contrast;
pub mod costs;
pub mod counters;
pub mod glossary;
pub mod intent;
pub mod milestones;
pub mod operations;
pub mod pair;
pub mod playback;
pub mod recommendation;
pub mod runs;
pub mod shape;
pub mod status;
pub mod steps;
pub mod store;
pub mod strip;

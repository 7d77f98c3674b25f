//! The playground without a browser. Everything here is read from runs of the engine.

pub mod actions;
pub mod advice;
#[doc(hidden)]
pub mod alternatives;
#[doc(hidden)]
pub mod axis;
#[doc(hidden)]
pub mod caption;
#[doc(hidden)]
pub mod caveats;
pub mod challenge;
#[doc(hidden)]
pub mod charts;
#[doc(hidden)]
pub mod comparison;
#[doc(hidden)]
pub mod contrast;
#[doc(hidden)]
pub mod costs;
#[doc(hidden)]
pub mod glossary;
pub mod grid;
#[doc(hidden)]
pub mod intent;
pub mod milestones;
#[doc(hidden)]
pub mod operations;
#[doc(hidden)]
pub mod pair;
pub mod playback;
#[doc(hidden)]
pub mod prevention;
#[doc(hidden)]
pub mod runs;
#[doc(hidden)]
pub mod shape;
#[doc(hidden)]
pub mod status;
#[doc(hidden)]
pub mod steps;
#[doc(hidden)]
pub mod store;
#[doc(hidden)]
pub mod stress;
pub mod strip;

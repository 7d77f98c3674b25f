//! The picture of a cluster, as values.
//!
//! This crate is internal to Highwater.
//!
//! 1. [`SceneSnapshot::of`] reads a cluster and says what there is to see: brokers, replicas, records,
//!    requests in flight and clients. It has no coordinates and no text in any language.
//! 2. A [`diagram::Diagram`] lays it out for a size, in whole pixels, and makes a tree of simple shapes.
//! 3. A page turns those into elements, and [`svg`] into text. The text alternative in [`describe`] is made
//!    of the same scene.
//!
//! Everything is `Eq` and made of integers, so that a page can tell in no time what has changed.
//! This crate knows no browser and no scenario, and never changes a cluster.
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

mod application;
mod build;
pub mod consumers;
mod copies;
pub mod describe;
pub mod diagram;
pub mod draw;
pub mod exchange;
pub mod focus;
pub mod layout;
pub mod mark;
pub mod model;
mod records;
pub mod sequence;
mod sizes;
pub mod sketch;
pub mod stage;
pub mod svg;
mod writes;

pub use application::FetchError;
pub use application::SceneSnapshot;
pub use build::find_record;
pub use build::{View, course};
pub use mark::Mark;
pub use model::Scene;
pub use writes::{WriteState, WriteView, Writes};

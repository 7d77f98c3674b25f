//! What the stage shows, as values, and where it goes.
//!
//! Three steps, each a plain function of the one before:
//!
//! 1. [`Scene::of`] reads a cluster and says what there is to see: brokers, copies of partitions,
//!    cells, messages under way, clients. No coordinates, no text in any language.
//! 2. [`layout::Layout::new`] decides where it goes at a width, in whole pixels. A narrow stage is
//!    laid out anew, never scaled.
//! 3. `draw::detailed_picture` makes a tree of simple shapes of it, which a page turns into elements and
//!    [`svg`] into text. The text alternative in [`describe`] is made of the same scene.
//!
//! That is the detailed view. [`diagram`] draws the picture that figures and the playground show.
//!
//! Everything is `Eq` and made of integers, so that a page can tell in no time what has changed.
//! This crate knows no browser and no scenario, and never changes a cluster.

mod application;
mod build;
mod compat;
pub mod describe;
pub mod diagram;
pub mod draw;
pub mod layout;
pub mod mark;
pub mod model;
pub mod sketch;
pub mod svg;

pub use application::SceneSnapshot;
pub use build::{View, course};
pub use mark::Mark;
pub use model::Scene;

//! Judges a run, compares two runs, and explains what happened in them.
//!
//! This crate is internal to Highwater.
//!
//! Only [`assessment`] says whether a run did harm, and only [`comparison`] which of two runs is better. [`why`], [`record`] and [`danger`] each
//! turn a [`Moment`] into an [`Answer`], a short document that [`html`] and [`plain`] write.
//!
//! Nothing here decides a rule of Kafka: what happened is read from events, states and the
//! engine's invariants. Sentences come from `highwater-messages`. No answer changes a run.

pub mod assessment;
pub mod assumptions;
pub mod changed;
pub mod clients;
pub mod compare;
pub mod comparison;
pub mod danger;
pub mod document;
pub mod exhaustion;
pub mod html;
pub mod markdown;
pub mod mistakes;
pub mod moment;
pub mod narration;
pub mod notices;
pub mod outcome;
pub mod plain;
pub mod record;
pub mod remarks;
pub mod why;

pub use document::{Answer, Block, ChainStep, Line, Piece, Row};
pub use document::{Card, ChartRow, Item, Severity, event_asked, why_event};
pub use moment::Moment;

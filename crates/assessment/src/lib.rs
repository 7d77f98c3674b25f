//! What a reader may ask about a moment of a run, answered from the run itself.
//!
//! This crate is internal to Highwater.
//!
//! Why did that happen, what became of a record, what does a broker know, which single fault would
//! lose a record now, how does the same script end under other rules: each is a pure function of a
//! [`Moment`] that gives an [`Answer`], a short document. [`html`] and [`plain`] write it; [`session`]
//! is asked by messages, for a page that loads this only when something is asked.
//!
//! Nothing here decides a rule of Kafka: what happened is read from events, states and the
//! engine's invariants. Sentences come from `highwater-messages`. No answer changes a run.

pub mod assessment;
pub mod assumptions;
pub mod changed;
pub mod compare;
pub mod comparison;
pub mod danger;
mod document;
pub mod exhaustion;
pub mod found;
mod guards;
pub mod html;
pub mod inspect;
mod map;
pub mod metrics;
pub mod mistakes;
mod moment;
pub mod narration;
pub mod notices;
pub mod outcome;
pub mod plain;
pub mod plots;
pub mod question;
pub mod record;
pub mod remarks;
pub mod searching;
pub mod session;
mod table;
mod unmet;
pub mod upgrade;
pub mod why;

pub use document::{Answer, Block, ChainStep, Line, Piece, Row};
pub use document::{Card, ChartRow, Item, Severity};
pub use moment::Moment;
pub use question::Question;

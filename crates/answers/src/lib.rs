//! What a reader may ask about a moment of a run, answered from the run itself.
//!
//! Why did that happen, what became of a record, what does a broker know, which single fault would
//! lose a record now, how does the same script end under other rules: each is a pure function of a
//! [`Moment`] that gives an [`Answer`], a short document. [`html`] and [`plain`] write it; [`session`]
//! is asked by messages, for a page that loads this only when something is asked.
//!
//! Nothing here decides a rule of Kafka: what happened is read from events, states and the
//! engine's invariants. Sentences come from `highwater-phrase`. No answer changes a run.

#[doc(hidden)]
pub mod assessment;
#[doc(hidden)]
pub mod assumptions;
pub mod changed;
pub mod compare;
#[doc(hidden)]
pub mod comparison;
pub mod danger;
mod document;
#[doc(hidden)]
pub mod exhaustion;
#[doc(hidden)]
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
#[doc(hidden)]
pub mod remarks;
#[doc(hidden)]
pub mod searching;
pub mod session;
mod table;
mod unmet;
#[doc(hidden)]
pub mod upgrade;
pub mod why;

pub use document::{Answer, Block, ChainStep, Line, Piece, Row};
#[doc(hidden)]
pub use document::{Card, ChartRow, Item, Severity};
pub use moment::Moment;
pub use question::Question;

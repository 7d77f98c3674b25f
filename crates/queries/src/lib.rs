//! Questions about a run, and the searches of the explorer, as the command and the page's workers ask them.
//!
//! This crate is internal to Highwater.
//!
//! [`session`] answers a [`Question`] with a document. [`answers`] and [`explorer`] have the messages between a page and its workers, as serde types.
//! Scenarios, settings, user actions and questions travel in the form that links and the command line use.

pub mod answers;
pub mod by_name;
pub mod explorer;
pub mod found;
mod guards;
pub mod inspect;
mod map;
pub mod metrics;
pub mod plots;
mod pressed;
pub mod question;
pub mod searching;
pub mod session;
mod table;
mod unmet;
pub mod upgrade;

pub use pressed::SearchButton;
pub use question::Question;

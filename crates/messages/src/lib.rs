//! What the page and the command line say, in Korean and in English.
//!
//! This crate is internal to Highwater.
//!
//! Every message is mapped once, not once for each language, to a key and its values by name. What a
//! language says under a key is in its file, `crates/catalog/ko.txt` or `crates/catalog/en.txt`; [`pack`] loads these, and by
//! default they are part of the program. Korean particles are chosen by how the word before them is read
//! aloud ([`particle`]), also after digits and after Latin abbreviations. Events are said in [`tell`], from
//! the engine's facts and the state around them.
//!
//! To add a sentence:
//!
//! 1. Write its entry in `crates/catalog/en.txt`, with the names of its values, and at the same place in
//!    `crates/catalog/ko.txt`; the top of these files says how. Then run `cargo xtask generate`.
//! 2. A key with a prefix from `build.rs` is a function already: `DecisionUnknown` is `decisions::unknown`. Otherwise add a row to the `messages!` of its module, or use
//!    `sentence!(lang, Key { value, other: expression })` if it has an explanation and `text!` if it has none.
//!    A text that names a broker takes a `Locale` in place of `lang`. A label gets a row in `label/` instead.
//! 3. Show it in `tests/texts`, and read what `UPDATE_EXPECT=1 cargo test --test messages` makes of it.
//!
//! A name that a key doesn't have ends the build: in a file of words with its line, in the code at its
//! place. So does an entry that is missing in a language. The compiler warns of a key that nobody says.
//!
//! This crate knows no scenario and no screen, and never changes a cluster; it never formats a floating
//! point number and never prints a debug form.
//!
//! ```
//! use highwater_messages::{Lang, caption};
//!
//! assert_eq!(caption::time(Lang::En, 3_250), "3.25 s");
//! assert_eq!(caption::time(Lang::Ko, 3_250), "3.25초");
//! ```
#![warn(clippy::disallowed_methods, clippy::disallowed_types)]

pub mod application;
mod argument;
pub mod assessment;
pub mod before;
pub mod capacity;
pub mod caption;
pub mod cause;
pub mod cli;
pub mod cluster;
pub mod compare;
mod compose;
pub mod danger;
pub mod difference;
pub mod fate;
pub mod fault;
pub mod figure;
pub mod files;
pub mod generation;
pub mod hosts;
pub mod inspect;
mod keys;
pub mod label;
mod lang;
mod locale;
mod messages;
pub mod metadata;
pub mod mirror;
pub mod operator;
pub mod outcome;
pub mod pack;
pub mod particle;
pub mod picture;
pub mod playground;
pub mod prose;
mod record_label;
pub mod refusal;
pub mod releases;
pub mod schedule;
pub mod searching;
pub mod site;
pub mod status;
pub mod step;
pub mod tell;

pub use compose::grouped;
pub use label::Label;
pub use lang::Lang;
pub use locale::Locale;
pub use messages::{
    author, budget, checks, consumers, copies, decisions, glossary, logs, marks, menus, moments,
    my_app, result, snapshot, tiers, tradeoffs,
};
pub use record_label::{record_label, traffic_number};
pub use tell::Sentence;

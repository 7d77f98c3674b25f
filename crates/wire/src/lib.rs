//! Requests and responses between the pages and their workers, as serde types.
//!
//! The browser converts them with serde-wasm-bindgen, and every response is a `Result`. Scenarios, settings,
//! user actions and questions travel in the form that links and the command line use.
//!
//! The messages' `read` and `write` functions implement a deprecated text format.

pub mod answers;
pub mod by_name;
pub mod explorer;
mod pressed;

use std::fmt;

pub use pressed::SearchButton;

/// A message that can't be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Unreadable {
    /// What would have to stand there.
    pub wanted: &'static str,
    /// What stands there.
    pub found: String,
}

impl fmt::Display for Unreadable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} is wanted, not `{}`", self.wanted, self.found)
    }
}

/// Takes what was found, or says what is wanted in the place of a text.
fn wanted<T>(found: Option<T>, wanted: &'static str, text: &str) -> Result<T, Unreadable> {
    found.ok_or_else(|| Unreadable { wanted, found: cut(text, b'\n').0.to_owned() })
}

/// What stands before the first such character of ASCII, and what comes after it.
fn cut(text: &str, at: u8) -> (&str, &str) {
    let end = text.bytes().position(|byte| byte == at).unwrap_or(text.len());
    (text.get(..end).unwrap_or_default(), text.get(end + 1..).unwrap_or_default())
}

/// What stands between such characters.
struct Parts<'a> {
    rest: &'a str,
    at: u8,
}

impl<'a> Iterator for Parts<'a> {
    type Item = &'a str;

    fn next(&mut self) -> Option<&'a str> {
        if self.rest.is_empty() {
            return None;
        }
        let (part, rest) = cut(self.rest, self.at);
        self.rest = rest;
        Some(part)
    }
}

/// The reply that says why there is none.
fn refusal(reason: &str) -> String {
    format!("{REFUSED}{reason}")
}

/// Why there is no reply. A script that could not load a program sends on what was thrown, so that any text
/// that is no reply is a reason by itself.
fn reason(text: &str) -> String {
    text.strip_prefix(REFUSED).unwrap_or(text).to_owned()
}

const REFUSED: &str = "error ";

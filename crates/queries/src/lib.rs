//! Requests and responses between the pages and their workers, as serde types.
//!
//! This crate is internal to Highwater.
//!
//! The browser converts them with serde-wasm-bindgen, and every response is a `Result`. Scenarios, settings,
//! user actions and questions travel in the form that links and the command line use.

pub mod answers;
pub mod by_name;
pub mod explorer;
mod pressed;

pub use pressed::SearchButton;

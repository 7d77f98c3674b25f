//! The language service of the Write page: highlighting, completion and diagnostics.
//!
//! This crate is internal to Highwater.
//!
//! It has no grammar of its own and knows no browser. Texts have `\n` line endings, and offsets count UTF-16 code
//! units, as JavaScript does.

mod check;
mod complete;
mod document;
mod figure_edit;
mod form;
mod names;
mod settings;
mod statements;

pub use check::BlockOptions;
pub use check::{Diagnostic, Example, Report, Severity};
pub use complete::{Completion, Completions};
pub use document::{Document, Token};
pub use figure_edit::{FigureEdit, as_figure, edit_figure, without_skipped_questions};
pub use form::{Form, FormEvent};
pub use names::{Names, rename};
pub use settings::apply_settings;
pub use settings::{Draft, draft};

//! The language service of the Write page: highlighting, completion and diagnostics.
//!
//! It has no grammar of its own and knows no browser. Texts have `\n` line endings, and offsets count UTF-16 code
//! units, as JavaScript does.

mod check;
mod complete;
mod document;
mod figure_edit;
mod settings;

#[doc(hidden)]
pub use check::BlockOptions;
pub use check::{Diagnostic, Example, Report, Severity};
pub use complete::{Completion, Completions};
pub use document::{Document, Token};
#[doc(hidden)]
pub use figure_edit::{FigureEdit, as_figure, edit_figure};
pub use settings::apply_settings;
#[doc(hidden)]
pub use settings::{Draft, draft};

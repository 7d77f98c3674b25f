//! Counts the steps of a long command on the terminal.

use highwater_messages::{Lang, cli};

use crate::output::ProgressLine;

/// A callback that shows how many of how many steps are done. Dropping the callback erases the line.
pub(crate) fn counter(lang: Lang) -> impl FnMut(usize, usize) {
    let mut line = ProgressLine::default();
    move |done, count| line.show(&cli::progress(lang, done, count))
}

//! The one place that writes to the terminal: what a subcommand came to, and how far a long one has come.
//!
//! Whoever closes a pipe has read enough, and there is nobody left to tell. Anything else that keeps
//! the output from being written is a failure of the command. Characters that a terminal would obey
//! instead of showing them are written as `\u001b`, which is the same text to a reader of JSON; they
//! come from names of files and arguments, since no scenario has any.

use std::borrow::Cow;
use std::io::{self, BufWriter, ErrorKind, IsTerminal, StdoutLock, Write};

use highwater_scenario::parse::is_control;
use unicode_width::UnicodeWidthStr;

use crate::outcome::{CommandResult, Exit};

/// Writes both texts of an outcome, and says how the process ends.
pub(crate) fn write(outcome: &CommandResult) -> Exit {
    // Where errors can't be told, the exit code still says that there are some.
    let _ = put(&mut io::stderr(), shown(&outcome.errors).as_bytes());
    match put(&mut io::stdout(), styled(outcome).as_bytes()) {
        Ok(()) => outcome.exit,
        Err(error) => {
            let _ = put(&mut io::stderr(), not_written(&error).errors.as_bytes());
            Exit::NotWritten
        }
    }
}

/// Writes a result that is too large to be held in memory. It must have no text but that of a scenario.
pub(crate) fn stream(
    write: impl FnOnce(&mut BufWriter<StdoutLock<'_>>) -> io::Result<()>,
) -> Result<(), CommandResult> {
    let mut out = BufWriter::new(io::stdout().lock());
    ignoring_closed_pipe(write(&mut out).and_then(|()| out.flush()))
        .map_err(|error| not_written(&error))
}

fn not_written(error: &io::Error) -> CommandResult {
    CommandResult::not_written(format!("the output can't be written: {error}"))
}

/// The text as a terminal may get it, with its colours.
fn styled(outcome: &CommandResult) -> Cow<'_, str> {
    let (mut text, mut end) = (String::new(), 0);
    for (range, style) in &outcome.styles {
        let [plain, marked] =
            [end..range.start, range.clone()].map(|part| shown(&outcome.text[part]));
        text += &format!("{plain}{style}{marked}{style:#}");
        end = range.end;
    }
    let rest = shown(&outcome.text[end..]);
    if text.is_empty() { rest } else { Cow::Owned(text + &rest) }
}

/// One line of progress that is rewritten in place and erased at the end. Only a terminal gets it.
#[derive(Default)]
pub(crate) struct ProgressLine {
    width: usize,
}

impl ProgressLine {
    pub(crate) fn show(&mut self, text: &str) {
        if io::stderr().is_terminal() {
            self.width = self.width.max(text.width());
            let _ = write!(io::stderr(), "\r{text}{}", " ".repeat(self.width - text.width()));
        }
    }
}

impl Drop for ProgressLine {
    fn drop(&mut self) {
        if self.width > 0 {
            let _ = write!(io::stderr(), "\r{}\r", " ".repeat(self.width));
        }
    }
}

/// Writes to a stream. A closed pipe is not an error.
pub(crate) fn put(to: &mut impl Write, content: &[u8]) -> io::Result<()> {
    ignoring_closed_pipe(to.write_all(content).and_then(|()| to.flush()))
}

fn ignoring_closed_pipe(written: io::Result<()>) -> io::Result<()> {
    match written {
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        written => written,
    }
}

/// A text as a terminal may get it.
fn shown(text: &str) -> Cow<'_, str> {
    let is_obeyed = |c| !matches!(c, '\n' | '\t') && is_control(c);
    if !text.contains(is_obeyed) {
        return Cow::Borrowed(text);
    }
    let mut shown = String::with_capacity(text.len() + 16);
    for (index, c) in text.char_indices() {
        // A diff keeps the line endings of its file, and these move no text.
        if is_obeyed(c) && !text[index..].starts_with("\r\n") {
            shown.push_str(&format!("\\u{:04x}", u32::from(c)));
        } else {
            shown.push(c);
        }
    }
    Cow::Owned(shown)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_a_terminal_would_obey_is_shown() {
        assert_eq!(shown("a\tb\n가\u{200d}"), "a\tb\n가\u{200d}");
        assert_eq!(shown("\u{1b}[2J\r\u{7f}\u{9b}\u{202e}"), r"\u001b[2J\u000d\u007f\u009b\u202e");
    }

    #[test]
    fn json_with_an_escape_says_the_same() {
        let said = serde_json::json!({ "file": "a\u{9b}\u{202e}\u{7}" });
        let text = said.to_string();
        assert_ne!(shown(&text), text);
        assert_eq!(serde_json::from_str::<serde_json::Value>(&shown(&text)).ok(), Some(said));
    }
}

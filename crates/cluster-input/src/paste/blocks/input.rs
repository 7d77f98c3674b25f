//! A file or a paste, as a text or as bytes that are decoded while they are read.

use std::borrow::Cow;
use std::io;
use std::ops::ControlFlow;

use highwater_input::normalize;
use highwater_input::stream::{self, Source};

use super::error::{FileError, Parsed, Problem};

/// A file or a paste.
#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    pub(super) name: &'a str,
    content: Content<'a>,
}

#[derive(Clone, Copy, Debug)]
enum Content<'a> {
    Text(&'a str),
    Stream(&'a dyn Source),
}

impl<'a> Input<'a> {
    /// The name is a path, or empty for a paste.
    #[must_use]
    pub fn new(name: &'a str, text: &'a str) -> Self {
        Input { name, content: Content::Text(text) }
    }

    /// An input that is loaded as a whole only if it is not a large log.
    #[must_use]
    pub fn streamed(name: &'a str, source: &'a dyn Source) -> Self {
        Input { name, content: Content::Stream(source) }
    }

    /// The path, or nothing for a paste.
    #[must_use]
    pub fn name(&self) -> &'a str {
        self.name
    }

    /// The number of bytes.
    #[must_use]
    pub fn size(&self) -> usize {
        match self.content {
            Content::Text(text) => text.len(),
            Content::Stream(source) => source.size(),
        }
    }

    /// The text with the line endings that it was saved with, if they are known.
    #[must_use]
    pub fn saved_text(&self) -> Option<String> {
        let text = match self.content {
            Content::Text(text) => text.to_owned(),
            Content::Stream(source) => source.saved_text()?,
        };
        // A carriage return alone ends a line for the readers, and not for a diff.
        (text.matches('\r').count() == text.matches("\r\n").count()).then_some(text)
    }

    /// Passes chunks of whole lines to `visit`, until that has enough.
    ///
    /// # Errors
    /// The input can't be decoded.
    pub fn read(&self, visit: stream::Visit<'_>) -> Result<(), FileError> {
        let mut has_enough = false;
        let result = self.for_each_chunk(&mut |chunk| {
            has_enough = visit(&normalize(chunk)).is_break();
            if has_enough { Err(Problem::Empty.at(0)) } else { Ok(()) }
        });
        if has_enough { Ok(()) } else { result }
    }

    /// Names the cause for a file that can't be decoded as a whole. The signatures are those of gzip, ZIP, Zstandard and xz.
    fn refuse_other_format(start: &str) -> Parsed<()> {
        const SIGNATURES: [&str; 4] =
            ["\x1f\u{fffd}", "PK\x03\x04", "(\u{fffd}/\u{fffd}", "\u{fffd}7zX"];
        let nuls = Vec::from_iter(start.chars().take(4).map(|c| c == '\0'));
        if SIGNATURES.iter().any(|it| start.starts_with(it)) {
            Err(Problem::Compressed.at(0))
        } else if matches!(nuls[..], [false, true, false, true] | [true, false, true, false]) {
            Err(Problem::NoByteOrderMark.at(0))
        } else {
            Ok(())
        }
    }

    /// Each chunk consists of whole lines.
    pub(super) fn for_each_chunk(&self, visit: &mut dyn FnMut(&str) -> Parsed<()>) -> Parsed<()> {
        match self.content {
            Content::Text(mut rest) => {
                while !rest.is_empty() {
                    let start = rest.floor_char_boundary(stream::BLOCK_BYTES);
                    let end = rest[start..].find('\n').map_or(rest.len(), |at| start + at + 1);
                    visit(&rest[..end])?;
                    rest = &rest[end..];
                }
            }
            Content::Stream(source) => {
                let (mut result, mut is_first) = (Ok(()), true);
                source.for_each_chunk(&mut |chunk| {
                    let start = if std::mem::take(&mut is_first) { chunk } else { "" };
                    result = Input::refuse_other_format(start).and_then(|()| visit(chunk));
                    if result.is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
                })?;
                result?;
            }
        }
        Ok(())
    }

    /// The whole text.
    ///
    /// # Errors
    /// The input can't be read.
    pub fn text(&self) -> Parsed<Cow<'a, str>> {
        Ok(match self.content {
            Content::Text(text) => text.into(),
            Content::Stream(source) => stream::read_to_string(source)?.into(),
        })
    }
}

impl From<io::Error> for FileError {
    fn from(error: io::Error) -> FileError {
        match error.kind() {
            io::ErrorKind::UnexpectedEof => Problem::Truncated.at(0),
            _ => Problem::Unreadable(error.to_string()).at(0),
        }
    }
}

//! A file or a paste, as a text or as bytes that are decoded while they are read.

use std::borrow::Cow;
use std::io;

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

    /// Names the cause for a file that can't be decoded as a whole. The signatures are those of gzip, ZIP, Zstandard and xz.
    pub(super) fn refuse_other_format(&self) -> Parsed<()> {
        const SIGNATURES: [&[u8]; 4] =
            [b"\x1f\x8b", b"PK\x03\x04", b"\x28\xb5\x2f\xfd", b"\xfd7zX"];
        let mut start = [0; 4];
        if let Content::Stream(source) = self.content
            && source.size() >= start.len()
        {
            source.read_at(0, &mut start)?;
        }
        if SIGNATURES.iter().any(|it| start.starts_with(it)) {
            Err(Problem::Compressed.at(0))
        } else if matches!(
            start.map(|byte| byte == 0),
            [false, true, false, true] | [true, false, true, false]
        ) {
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
            Content::Stream(source) => stream::for_each_chunk(source, visit)?,
        }
        Ok(())
    }

    pub(super) fn text(&self) -> Parsed<Cow<'a, str>> {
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

//! Decodes a file as UTF-8, or as UTF-16 if its byte order mark says so.
//!
//! The standard library does the decoding, because `encoding_rs` would add the tables of every legacy encoding to the page.

use std::borrow::Cow;
use std::fmt;

/// A file is neither UTF-8, nor UTF-16 with a byte order mark.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct DecodeError {
    /// The line of the first invalid byte, from 1.
    pub line: usize,
    /// Its column in characters, from 1.
    pub column: usize,
}

impl DecodeError {
    fn after(valid: &str) -> DecodeError {
        let column = valid.chars().rev().take_while(|c| *c != '\n').count() + 1;
        DecodeError { line: valid.split('\n').count(), column }
    }
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let DecodeError { line, column } = self;
        write!(
            f,
            "{line}:{column}: the file is not UTF-8, or UTF-16 with a byte order mark; save it as UTF-8"
        )
    }
}

impl std::error::Error for DecodeError {}

/// The text of a file, without a byte order mark and with `\n` line endings.
///
/// # Errors
/// The position of the first invalid byte or NUL. UTF-16 without a mark and UTF-32 have a NUL beside each ASCII character.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    let (text, is_utf8) = (decode_lossy(bytes), str::from_utf8(bytes).is_ok());
    match text.find(|c| c == '\0' || c == char::REPLACEMENT_CHARACTER && !is_utf8) {
        Some(at) => Err(DecodeError::after(&text[..at])),
        None => Ok(text),
    }
}

/// Like [`decode`], with U+FFFD for invalid bytes. A prompt or a comment can be in any code page, and a log can be cut within a
/// character. The caller must refuse a value that it uses and that has U+FFFD.
#[must_use]
pub fn decode_lossy(bytes: &[u8]) -> String {
    decode_lossy_as(bytes, utf16_unit(bytes)).into_owned()
}

/// Without a way to read a UTF-16 code unit, the bytes are UTF-8.
pub(crate) fn decode_lossy_as(bytes: &[u8], unit: Option<fn([u8; 2]) -> u16>) -> Cow<'_, str> {
    let Some(unit) = unit else {
        // `from_utf8` is several times as fast for a valid text.
        return normalize(
            str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::from),
        );
    };
    let units: Vec<u16> =
        bytes.chunks(2).map(|pair| pair.try_into().map_or(0xfffd, unit)).collect();
    normalize(String::from_utf16_lossy(&units).into())
}

/// How to read a code unit, if the bytes begin with a byte order mark of UTF-16.
pub(crate) fn utf16_unit(bytes: &[u8]) -> Option<fn([u8; 2]) -> u16> {
    match bytes {
        [0xff, 0xfe, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] => Some(u16::from_be_bytes),
        _ => None,
    }
}

pub(crate) fn normalize(text: Cow<'_, str>) -> Cow<'_, str> {
    if !text.starts_with('\u{feff}') && !text.contains('\r') {
        return text;
    }
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n").into()
}

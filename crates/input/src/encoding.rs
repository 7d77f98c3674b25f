//! Decodes a file the way editors and shells save it.

use std::borrow::Cow;
use std::fmt;

/// A file is neither UTF-8 nor UTF-16.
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
        let valid = normalize(valid.into());
        let column = valid.chars().rev().take_while(|c| *c != '\n').count() + 1;
        DecodeError { line: valid.split('\n').count(), column }
    }
}

impl fmt::Display for DecodeError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let DecodeError { line, column } = self;
        write!(f, "{line}:{column}: the file is not UTF-8 or UTF-16 text; save it as UTF-8")
    }
}

impl std::error::Error for DecodeError {}

/// The text of a UTF-8 or UTF-16 file, without a byte order mark and with `\n` line endings.
///
/// # Errors
/// The position of the first invalid byte. Legacy encodings can't be told apart, so none is guessed.
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    match utf16_unit(bytes) {
        Some(unit) => utf16(bytes, unit),
        None => {
            str::from_utf8(bytes).map(|text| normalize(text.into()).into_owned()).map_err(|error| {
                DecodeError::after(&String::from_utf8_lossy(&bytes[..error.valid_up_to()]))
            })
        }
    }
}

/// Like [`decode`], with U+FFFD for invalid bytes. Kafka's output is ASCII, but a prompt beside it can be in any code page.
#[must_use]
pub fn decode_lossy(bytes: &[u8]) -> String {
    decode_lossy_as(bytes, utf16_unit(bytes)).into_owned()
}

/// Without a way to read a UTF-16 code unit, the bytes are UTF-8.
pub(crate) fn decode_lossy_as(bytes: &[u8], unit: Option<fn([u8; 2]) -> u16>) -> Cow<'_, str> {
    let Some(unit) = unit else {
        return normalize(
            str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::from),
        );
    };
    let units: Vec<u16> =
        bytes.chunks(2).map(|pair| pair.try_into().map_or(0xfffd, unit)).collect();
    normalize(String::from_utf16_lossy(&units).into())
}

/// These texts begin with an ASCII character, so a zero byte identifies UTF-16 without a mark.
pub(crate) fn utf16_unit(bytes: &[u8]) -> Option<fn([u8; 2]) -> u16> {
    match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => Some(u16::from_be_bytes),
        _ => None,
    }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, DecodeError> {
    let (pairs, rest) = bytes.as_chunks();
    let mut text = String::new();
    for decoded in char::decode_utf16(pairs.iter().copied().map(unit)) {
        text.push(decoded.map_err(|_| DecodeError::after(&text))?);
    }
    if rest.is_empty() {
        Ok(normalize(text.into()).into_owned())
    } else {
        Err(DecodeError::after(&text))
    }
}

pub(crate) fn normalize(text: Cow<'_, str>) -> Cow<'_, str> {
    if !text.starts_with('\u{feff}') && !text.contains('\r') {
        return text;
    }
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n").into()
}

//! Text as people save, copy and paste it: the first step in reading a paste, a plan or a scenario.
//!
//! This crate is internal to Highwater.
//!
//! Nothing here adds or removes a line, so errors can name the line of the original.

mod markup;
mod noise;
pub mod prefix;
pub mod stream;
pub mod units;
pub mod wrapped;

use std::borrow::Cow;

pub use markup::{has_only_colours, strip_markup};
pub use noise::{is_fence, is_level, is_log, is_noise, is_prompt};
pub use prefix::unquote;

/// The largest paste or plan.
pub const MAX_BYTES: usize = 128 << 20;

/// A file's text, from UTF-8 or from what its byte order mark names. An invalid byte becomes U+FFFD, because a prompt or a
/// comment can be in any code page. The caller must refuse a value that it uses and that has U+FFFD.
///
/// The modules call neither this nor [`stream::read_chunks`], which would add the tables of every legacy encoding to them.
/// The browser decodes their files.
#[must_use]
pub fn decode(bytes: &[u8]) -> String {
    normalize(&encoding_rs::UTF_8.decode(bytes).0).into_owned()
}

/// The text with `\n` line endings, and without a byte order mark.
#[must_use]
pub fn normalize(text: &str) -> Cow<'_, str> {
    if !text.starts_with('\u{feff}') && !text.contains('\r') {
        return text.into();
    }
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n").into()
}

/// The text with `\n` line endings and plain spaces, and without colour codes and invisible characters.
#[must_use]
pub fn clean(text: &str) -> String {
    cleaned(text).into_owned()
}

/// Like [`clean`], without copying a text that is clean already.
#[must_use]
pub fn cleaned(text: &str) -> Cow<'_, str> {
    let is_plain = |text: &str| all_bytes(text, |byte| matches!(byte, b' '..=b'~' | b'\t' | b'\n'));
    if is_plain(text) {
        return text.into();
    }
    let mut cleaned = String::with_capacity(text.len());
    for line in normalize(text).split_inclusive('\n') {
        if is_plain(line) {
            cleaned.push_str(line);
        } else {
            cleaned.extend(strip_colours(line).chars().filter_map(plain));
        }
    }
    cleaned.into()
}

/// A line without terminal escape sequences.
#[must_use]
pub fn strip_colours(line: &str) -> Cow<'_, str> {
    if !line.contains('\x1b') {
        return line.into();
    }
    // An unterminated sequence must not swallow the line break.
    let (content, end) = line.split_at(line.trim_end_matches('\n').len());
    format!("{}{end}", anstream::adapter::strip_str(content)).into()
}

/// Unlike `Iterator::all` it never stops early, which lets the compiler vectorize it.
fn all_bytes(line: &str, predicate: impl Fn(u8) -> bool) -> bool {
    line.bytes().fold(true, |all, byte| all & predicate(byte))
}

fn plain(c: char) -> Option<char> {
    match c {
        '\n' | '\t' => Some(c),
        '“' | '”' => Some('"'),
        '‘' | '’' => Some('\''),
        '：' => Some(':'),
        '，' => Some(','),
        '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' => None,
        '\u{2060}'..='\u{2069}' | '\u{feff}' => None,
        _ if c.is_whitespace() => Some(' '),
        _ => (!c.is_control()).then_some(c),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cleaning_keeps_the_lines() {
        let text = "\u{feff}a\u{a0}\x1b[01;31m\x1b[Kb\x1b[m\r\n\x1b]0;title\r“c\u{200b}”\t한\n";
        assert_eq!(clean(text), "a b\n\n\"c\"\t한\n");
    }

    #[test]
    fn an_invalid_byte_is_replaced() {
        assert_eq!(decode(b"a\r\n\xc7>"), "a\n\u{fffd}>");
        assert_eq!(decode(b"\xfe\xff\0a\0"), "a\u{fffd}");
    }
}

//! Reads a scenario file the way editors save it.

use std::fmt;

use highwater_input::{has_only_colours, is_fence, is_noise, is_prompt, normalize, strip_colours};

use crate::parse::statement_end;

/// A statement has bytes that can't be decoded.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DecodeError {
    /// The line of the first such byte, from 1.
    pub line: usize,
    /// Its column in characters, from 1.
    pub column: usize,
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

/// The text of a file, after [`clean`].
///
/// # Errors
/// Those of [`clean`].
pub fn decode(bytes: &[u8]) -> Result<String, DecodeError> {
    clean(&highwater_input::decode(bytes))
}

/// A decoded file with `\n` line endings and without colour codes. Markdown fences become empty lines, and so do prompts
/// and log output before the first statement, and a bare prompt at the end.
///
/// # Errors
/// The position of the first U+FFFD or NUL outside a comment. UTF-16 without a mark has a NUL beside each ASCII character.
pub fn clean(text: &str) -> Result<String, DecodeError> {
    let text = normalize(text);
    let lines: Vec<_> = text
        .split_inclusive('\n')
        .map(|line| if has_only_colours(line) { strip_colours(line) } else { line.into() })
        .collect();
    let first = lines.iter().position(|line| has_keyword(line)).unwrap_or_default();
    let last = lines.iter().rposition(|line| has_keyword(line)).unwrap_or(lines.len());
    let kept = lines.iter().enumerate().map(|(index, line)| {
        let is_bare_prompt =
            is_prompt(line) && line.trim_end().ends_with(['$', '#', '%', '>', '❯']);
        let is_around = index < first && is_noise(line) || index > last && is_bare_prompt;
        if is_fence(line) || is_around && !line.trim_start().starts_with('#') { "\n" } else { line }
    });
    let text: String = kept.collect();
    for (line, content) in (1..).zip(text.lines()) {
        let invalid = content.chars().position(|c| c == '\0' || c == char::REPLACEMENT_CHARACTER);
        if let Some(before) =
            invalid.filter(|at| statement_end(content).is_none_or(|end| *at < end))
        {
            return Err(DecodeError { line, column: before + 1 });
        }
    }
    Ok(text)
}

/// Whether the first word could be that of a statement.
fn has_keyword(line: &str) -> bool {
    line.split_whitespace()
        .next()
        .is_some_and(|word| word.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-'))
}

#[cfg(test)]
mod tests {
    use super::decode;

    #[test]
    fn fences_are_dropped_and_line_numbers_kept() {
        assert_eq!(decode(b"```hw\r\nwait 1s\r\n```").as_deref(), Ok("\nwait 1s\n\n"));
    }

    #[test]
    fn a_copy_from_a_terminal_keeps_only_the_file() {
        let copied = b"ops@box:~$ cat a.hw\n[10:00] WARN slow\n# why\n\x1b[1mwait\x1b[0m 1s # WARN\nops@box:~$ ";
        assert_eq!(decode(copied).as_deref(), Ok("\n\n# why\nwait 1s # WARN\n\n"));
    }

    #[test]
    fn a_damaged_statement_is_left_for_the_parser() {
        let text = "wait 1s\n$ stop 0 crash\nwait 1s\n$ expect nothing lost\n";
        assert_eq!(decode(text.as_bytes()).as_deref(), Ok(text));
    }
}

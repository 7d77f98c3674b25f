//! Wraps help and errors to the width of the terminal.

use std::io::IsTerminal;

use textwrap::{Options, WordSeparator, WordSplitter};
use unicode_width::UnicodeWidthStr;

/// The width for a pipe or a file.
const DEFAULT_WIDTH: usize = 80;
const MIN_WIDTH: usize = 40;
/// Longer lines are hard to read.
const MAX_WIDTH: usize = 100;

/// An indented line that starts with one of these is a command to copy.
const PROGRAMS: [&str; 3] = ["highwater ", "npx ", "kafka-"];

/// The number of columns that a text for this stream may fill.
pub(crate) fn width(stream: &impl IsTerminal) -> usize {
    if stream.is_terminal() {
        textwrap::termwidth().clamp(MIN_WIDTH, MAX_WIDTH)
    } else {
        DEFAULT_WIDTH
    }
}

/// Breaks the lines that are too long, and indents their continuations by two more spaces.
pub(crate) fn wrap(text: &str, width: usize) -> String {
    let lines = text.split('\n').map(|line| {
        let content = line.trim_start_matches(' ');
        let indent = &line[..line.len() - content.len()];
        if line.width() <= width {
            line.to_owned()
        } else if !indent.is_empty() && PROGRAMS.iter().any(|program| content.starts_with(program))
        {
            wrap_command(indent, content, width)
        } else {
            wrap_sentence(indent, content, width)
        }
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// A path and a short `quoted phrase` stay in one piece, so that they can be copied.
fn wrap_sentence(indent: &str, sentence: &str, width: usize) -> String {
    const NO_BREAK_SPACE: &str = "\u{a0}";
    let parts = sentence.split('`').enumerate().map(|(index, part)| {
        let is_short_quote = index % 2 == 1 && part.width() < width / 2;
        if is_short_quote { part.replace(' ', NO_BREAK_SPACE) } else { part.to_owned() }
    });
    let continuation = format!("{indent}  ");
    let options = Options::new(width)
        .initial_indent(indent)
        .subsequent_indent(&continuation)
        .word_separator(WordSeparator::AsciiSpace)
        .word_splitter(WordSplitter::NoHyphenation)
        .break_words(!sentence.contains(['/', '\\']));
    textwrap::fill(&parts.collect::<Vec<_>>().join("`"), options).replace(NO_BREAK_SPACE, " ")
}

/// A command continues after a backslash, which never stands within quotes.
fn wrap_command(indent: &str, command: &str, width: usize) -> String {
    const CONTINUES: &str = " \\";
    let mut is_quoted = false;
    let mut words = command.split(|letter| {
        is_quoted ^= letter == '\'';
        letter == ' ' && !is_quoted
    });
    let (mut text, mut line) =
        (String::new(), indent.to_owned() + words.next().unwrap_or_default());
    for word in words {
        if line.width() + 1 + word.width() + CONTINUES.len() > width {
            text += &format!("{line}{CONTINUES}\n");
            line = format!("{indent} ");
        }
        line += &format!(" {word}");
    }
    text + &line
}

#[cfg(test)]
mod tests {
    use super::wrap;

    #[test]
    fn a_sentence_keeps_its_paths_and_quoted_phrases() {
        assert_eq!(
            wrap("short\nplease try `a b c` now\n", 14),
            "short\nplease try\n  `a b c` now\n"
        );
        assert_eq!(wrap("/a/long/path.hw: gone", 10), "/a/long/path.hw:\n  gone");
        assert_eq!(wrap("가나다 라마바 사", 10), "가나다\n  라마바\n  사");
    }

    #[test]
    fn a_command_still_runs() {
        let wrapped = wrap("  highwater run 'my own file.hw' --rf 2", 24);
        assert_eq!(wrapped, "  highwater run \\\n    'my own file.hw' \\\n    --rf 2");
    }
}

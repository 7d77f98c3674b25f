//! Removes what pagers, log files and web pages leave inside a line.

use std::borrow::Cow;

use crate::prefix::from_json;

/// Each of these stands for white space, or for nothing.
const BLANKS: [&str; 12] = [
    "^M$",
    "^M",
    "^I",
    "#011",
    "&nbsp;",
    "<br>",
    "<br/>",
    "<br />",
    "</p>",
    "{code}",
    "{noformat}",
    "│",
];

/// How programs that don't interpret the escape character show it.
const ESCAPES: [&str; 7] = ["^[", "ESC", "\\033", "\\u001b", "←", "␛", "\u{fffd}"];

/// A line without visible control characters and colour codes, HTML spacing, and Markdown's bold.
/// A line that Docker or stern has wrapped in JSON loses that JSON.
#[must_use]
pub fn strip_markup(line: &str) -> Cow<'_, str> {
    let may_begin_markup = |byte| matches!(byte, b'^' | b'#' | b'&' | b'<' | b'{' | b'*' | 0x80..);
    if crate::all_bytes(line, |byte| byte != b'[' && !may_begin_markup(byte)) {
        return line.into();
    }
    let mut line = from_json(line).map_or_else(|| strip_visible_colours(line), Cow::from);
    // Nearly every line of a log has a bracket, but none of the other characters.
    if crate::all_bytes(&line, |byte| !may_begin_markup(byte)) {
        return line;
    }
    for blank in BLANKS {
        if line.contains(blank) {
            line = line.replace(blank, " ").into();
        }
    }
    // Other asterisks are a redacted name.
    if line.contains("**") && line.matches("**").count().is_multiple_of(2) && !line.contains("***")
    {
        line = line.replace("**", "").into();
    }
    line
}

/// Whether every escape sequence of a line is one that `grep --color` and the like write.
#[must_use]
pub fn has_only_colours(line: &str) -> bool {
    line.split('\x1b').skip(1).all(|rest| rest.strip_prefix('[').and_then(after_code).is_some())
}

/// What follows a code such as `01;31m`, if the text begins with one.
fn after_code(text: &str) -> Option<&str> {
    text.trim_start_matches(|c: char| c.is_ascii_digit() || c == ';').strip_prefix(['m', 'K'])
}

fn strip_visible_colours(line: &str) -> Cow<'_, str> {
    // Without a number, `[main]` would pass for a code.
    if !line
        .split('[')
        .skip(1)
        .any(|part| part.starts_with(|c: char| c.is_ascii_digit()) && after_code(part).is_some())
    {
        return line.into();
    }
    let mut parts = line.split('[');
    let mut kept = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match after_code(part) {
            Some(rest) => {
                let escape = ESCAPES.iter().find(|escape| kept.ends_with(**escape));
                kept.truncate(kept.len() - escape.map_or(0, |escape| escape.len()));
                kept.push_str(rest);
            }
            None => kept.extend(["[", part]),
        }
    }
    kept.into()
}

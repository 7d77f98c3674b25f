//! A regular expression that is tried only where its plain words occur, since `regex_lite` is slow for each character that it reads.

use memchr::memmem;
use regex_lite::{Captures, Regex};

/// `orders-0`, or `[orders,0]` up to 0.11.
const PARTITION: &str = r"\[?(?<topic>[\w.-]+)[-,](?<number>\d{1,10})\b\]?";
const SERVER: &str = r"\[(?:KafkaServer id=|BrokerServer id=|Kafka Server )(?<a>\d+)\],?";
const LIST: &str = r"\d+(?:, ?\d+)*";

/// The parts of a pattern between its `.*?`, which must match one after another.
pub(super) struct Pattern(Vec<Part>);

struct Part {
    /// The text with which every match begins. It can be empty.
    start: &'static str,
    regex: Regex,
}

impl Pattern {
    /// `{P}` is a partition, `{L}` a list of brokers, and `{S}` the prefix of a broker's own messages.
    pub(super) fn new(pattern: &'static str) -> Pattern {
        if split_outside_groups(pattern, "|").len() > 1 {
            return Pattern(vec![Part::new("", pattern)]);
        }
        let parts = split_outside_groups(pattern, ".*?").into_iter();
        Pattern(parts.map(|part| Part::new(literal_start(part), part)).collect())
    }

    /// The groups of each part's first match.
    pub(super) fn captures<'a>(&self, mut text: &'a str) -> Option<Vec<Captures<'a>>> {
        let mut all = Vec::new();
        for part in &self.0 {
            let (offset, groups) = part.captures(text)?;
            text = &text[offset + groups.get(0)?.end()..];
            all.push(groups);
        }
        Some(all)
    }
}

impl Part {
    fn new(start: &'static str, pattern: &str) -> Part {
        let anchor = if start.is_empty() { "" } else { "^" };
        let pattern = pattern.replace("{P}", PARTITION).replace("{L}", LIST).replace("{S}", SERVER);
        let regex =
            Regex::new(&format!("{anchor}{pattern}")).expect("a test compiles each pattern");
        Part { start, regex }
    }

    /// The first match, after the offset in the text from which its positions count.
    fn captures<'a>(&self, text: &'a str) -> Option<(usize, Captures<'a>)> {
        let from = |offset: usize| Some((offset, self.regex.captures(&text[offset..])?));
        if self.start.is_empty() {
            from(0)
        } else {
            memmem::find_iter(text.as_bytes(), self.start).find_map(from)
        }
    }
}

/// Splits a pattern at each separator that is not escaped, and not in parentheses or brackets.
fn split_outside_groups<'a>(pattern: &'a str, separator: &str) -> Vec<&'a str> {
    let (mut parts, mut start, mut depth) = (Vec::new(), 0, 0);
    let mut characters = pattern.char_indices();
    while let Some((at, character)) = characters.next() {
        match character {
            '\\' => _ = characters.next(),
            '(' | '[' => depth += 1,
            ')' | ']' => depth -= 1,
            _ if depth == 0 && pattern[at..].starts_with(separator) => {
                parts.push(&pattern[start..at]);
                start = at + separator.len();
            }
            _ => {}
        }
    }
    parts.push(&pattern[start..]);
    parts
}

/// The plain text before a pattern's first special character.
fn literal_start(pattern: &str) -> &str {
    let end = pattern.find(|c: char| !c.is_ascii_alphanumeric() && !" ,:='".contains(c));
    let (start, rest) = pattern.split_at(end.unwrap_or(pattern.len()));
    let is_last_optional = rest.starts_with(['?', '*']) || rest.starts_with("{0");
    &start[..start.len().saturating_sub(usize::from(is_last_optional))]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pattern_matches_what_its_regular_expression_matches() {
        let texts =
            ["", "broker 7", "brokers x 8 broker 9", "8 broker", "is stale 3", "a(b", "broker b c"];
        for pattern in [
            r"brokers? (?<a>\d)",
            r"broker.*?(?<a>\d)",
            r"broker(?:.*? (?<a>\d))?",
            r"a\(b|is stale (?<a>\d)",
            r"a\(.*?b|stale.*?(?<a>\d)",
        ] {
            for text in texts {
                let group = |groups: &Captures<'static>| groups.name("a").map(|a| a.as_str());
                let expected = Regex::new(pattern).unwrap().captures(text).as_ref().map(group);
                let found =
                    Pattern::new(pattern).captures(text).map(|all| all.iter().find_map(group));
                assert_eq!(found, expected, "{pattern} in {text}");
            }
        }
    }
}

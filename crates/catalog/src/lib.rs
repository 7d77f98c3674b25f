//! The words of each language, held to one table of keys and packed for the programs that say them.
//!
//! This crate is internal to Highwater.
//!
//! The words are the files beside this crate, `en.txt` and `ko.txt`. They are written for people: with
//! comments, keys, and values by name. A program gets them [`packed`](pack), a line for each key, its
//! values as numbers. Packing runs when something is built, never in the page.
//!
//! ```
//! let keys = highwater_catalog::keys("Idle = idle\nCut(broker) = Broker {broker} cut its log.\n").unwrap();
//! let packed = highwater_catalog::pack("Idle = 대기\nCut = 브로커 {broker:이가} 로그를 잘랐습니다.\n", &keys);
//! assert_eq!(packed.unwrap(), "대기\n브로커 {0a} 로그를 잘랐습니다.\n");
//! ```

pub mod catalog;
#[cfg(feature = "texts")]
mod texts;
pub mod titles;

use std::fmt;

#[cfg(feature = "texts")]
pub use texts::{EN, KO, REFERENCE_EN};

/// The particles that a mark can have. In packed words each is a letter: the first is `a`.
pub const PARTICLES: [&str; 6] = ["이가", "은는", "을를", "과와", "으로", "이라"];

/// A text that there is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Key<'a> {
    /// Its name.
    pub name: &'a str,
    /// The names of its values, in the order in which a program gives them.
    pub values: Vec<&'a str>,
    /// Whether it has a second line, which says why.
    pub has_why: bool,
}

impl Key<'_> {
    /// It as the files write it.
    fn signature(&self) -> String {
        match self.values.as_slice() {
            [] => self.name.to_owned(),
            values => format!("{}({})", self.name, values.join(", ")),
        }
    }
}

/// What is wrong with a file of words, and where.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WordMistake {
    /// The line, counted from 1.
    pub line: usize,
    /// What would be right.
    pub right: String,
}

impl fmt::Display for WordMistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.right)
    }
}

impl std::error::Error for WordMistake {}

/// An entry as it is written: the line of its key, and that of its why.
struct WordEntry<'a> {
    line: usize,
    key: &'a str,
    what: &'a str,
    why: Option<(usize, &'a str)>,
}

fn wrong<T>(line: usize, right: impl Into<String>) -> Result<T, WordMistake> {
    Err(WordMistake { line, right: right.into() })
}

fn entries(text: &str) -> Result<Vec<WordEntry<'_>>, WordMistake> {
    let mut entries: Vec<WordEntry<'_>> = Vec::new();
    for (line, text) in (1..).zip(text.lines()) {
        if text.is_empty() || text.starts_with('#') {
            continue;
        }
        if text.starts_with(' ') {
            match entries.last_mut() {
                Some(entry) if entry.why.is_none() => entry.why = Some((line, text.trim())),
                _ => return wrong(line, "an entry has one why: the next key belongs here"),
            }
        } else if let Some((key, what)) = text.split_once('=') {
            entries.push(WordEntry { line, key: key.trim(), what: what.trim(), why: None });
        } else {
            return wrong(line, "`Key = text`, or a why, indented, belongs here");
        }
    }
    Ok(entries)
}

/// The table of keys: what the English words say of themselves.
///
/// # Errors
/// The first line that can't be read, or names a key or a value twice.
pub fn keys(en: &str) -> Result<Vec<Key<'_>>, WordMistake> {
    let mut keys: Vec<Key<'_>> = Vec::new();
    for entry in entries(en)? {
        let (name, values) = match entry.key.split_once('(') {
            None => (entry.key, Vec::new()),
            Some((name, values)) => {
                let values = values.strip_suffix(')').unwrap_or_default();
                (name, values.split(',').map(str::trim).collect())
            }
        };
        let is_once = |at: usize| !values[..at].contains(&values[at]);
        let words = values.iter().chain([&name]);
        if !words.copied().all(is_word) || !(0..values.len()).all(is_once) {
            return wrong(entry.line, "a key is `Name` or `Name(value, other_value)`");
        }
        if values.len() > 10 {
            return wrong(entry.line, format!("`{name}` has more than 10 values"));
        }
        if keys.iter().any(|key| key.name == name) {
            return wrong(entry.line, format!("there is a `{name}` already"));
        }
        keys.push(Key { name, values, has_why: entry.why.is_some() });
    }
    Ok(keys)
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

/// Packs the words of a language: a line for each key, with its why after a tab, values as digits and
/// particles as letters.
///
/// # Errors
/// The first line that doesn't fit the keys, and what would.
pub fn pack(text: &str, keys: &[Key<'_>]) -> Result<String, WordMistake> {
    let mut packed = String::with_capacity(text.len());
    let entries = entries(text)?;
    for (index, entry) in entries.iter().enumerate() {
        let Some(key) = keys.get(index) else {
            return wrong(entry.line, "every key has been said: the words end here");
        };
        if entry.key != key.name && entry.key != key.signature() {
            return wrong(entry.line, format!("`{} = …` belongs here", key.name));
        }
        put(&mut packed, entry.what, key, entry.line)?;
        match (entry.why, key.has_why) {
            (Some((line, why)), true) => {
                packed.push('\t');
                put(&mut packed, why, key, line)?;
            }
            (None, false) => {}
            (Some((line, _)), false) => {
                return wrong(line, format!("`{}` has no why in en.txt", key.name));
            }
            (None, true) => {
                return wrong(
                    entry.line + 1,
                    format!("the why of `{}`, indented, belongs here", key.name),
                );
            }
        }
        packed.push('\n');
    }
    match keys.get(entries.len()) {
        Some(key) => wrong(text.lines().count() + 1, format!("`{} = …` belongs here", key.name)),
        None => Ok(packed),
    }
}

/// Adds a text with its marks in short.
fn put(out: &mut String, text: &str, key: &Key<'_>, line: usize) -> Result<(), WordMistake> {
    if text.is_empty() {
        return wrong(line, format!("`{}` needs a text", key.name));
    }
    let mut rest = text;
    while let Some(at) = rest.find(['{', '}']) {
        out.push_str(&rest[..at]);
        let mark = rest[at..].strip_prefix('{').and_then(|mark| mark.split_once('}'));
        let Some((mark, after)) = mark else {
            return wrong(line, "`{` and `}` stand around the name of a value, and nowhere else");
        };
        let (value, particle) = mark.split_once(':').unwrap_or((mark, ""));
        let is_bare = value.is_empty() && !particle.is_empty();
        match key.values.iter().position(|name| *name == value) {
            Some(index) => out.extend(['{', char::from(b'0' + index as u8)]),
            None if is_bare => out.push('{'),
            None => {
                let known = key.signature();
                return wrong(line, format!("`{{{value}}}` is no value of `{known}`"));
            }
        }
        match PARTICLES.iter().position(|name| *name == particle) {
            Some(index) => out.push(char::from(b'a' + index as u8)),
            None if particle.is_empty() => {}
            None => {
                let known = PARTICLES.join(", ");
                return wrong(line, format!("`{particle}` is no particle; there are {known}"));
            }
        }
        out.push('}');
        rest = after;
    }
    out.push_str(rest);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const SMALL: &str =
        "# Two keys.\nIdle = idle\n\nCut(broker, end) = Broker {broker} cut {end}.\n    Why.\n";

    /// What is said of the Korean words of `SMALL`.
    fn complaint(ko: &str) -> String {
        pack(ko, &keys(SMALL).unwrap())
            .map_or_else(|mistake| mistake.to_string(), |_| "fine".to_owned())
    }

    #[test]
    fn each_language_says_every_key_with_its_values() {
        let keys = keys(EN).unwrap_or_else(|mistake| panic!("en.txt, {mistake}"));
        let ko = pack(KO, &keys).unwrap_or_else(|mistake| panic!("ko.txt, {mistake}"));
        let en = pack(EN, &keys).unwrap_or_else(|mistake| panic!("en.txt, {mistake}"));
        assert_eq!((ko.lines().count(), en.lines().count()), (keys.len(), keys.len()));
    }

    #[test]
    fn every_value_is_said_in_some_language() {
        let keys = keys(EN).unwrap();
        let [ko, en] = [KO, EN].map(|text| pack(text, &keys).unwrap());
        for ((key, ko), en) in keys.iter().zip(ko.lines()).zip(en.lines()) {
            for (index, value) in key.values.iter().enumerate() {
                let mark = format!("{{{index}");
                assert!(
                    ko.contains(&mark) || en.contains(&mark),
                    "{} never says {value}",
                    key.name
                );
            }
        }
    }

    #[test]
    fn values_may_be_put_in_any_order_repeated_and_left_out() {
        let packed = pack(
            "Idle = 대기\nCut = {end:을를} {broker} {end}{:이라}고\n  왜.",
            &keys(SMALL).unwrap(),
        );
        assert_eq!(packed.unwrap(), "대기\n{1c} {0} {1}{f}고\t왜.\n");
        assert_eq!(complaint("Idle = 대기\r\nCut = 자름\r\n  왜.\r\n"), "fine");
    }

    #[test]
    fn a_name_that_a_key_does_not_have_is_found_on_its_line() {
        let wrong = "line 2: `{borker}` is no value of `Cut(broker, end)`";
        assert_eq!(complaint("Idle = 대기\nCut = {borker:이가}\n  왜."), wrong);
        assert_eq!(complaint("Idle = {x}"), "line 1: `{x}` is no value of `Idle`");
        assert_eq!(complaint("Idle = {}"), "line 1: `{}` is no value of `Idle`");
        let wrong = complaint("Idle = 대기\nCut = 자름\n  {end:가이}");
        assert!(
            wrong.starts_with("line 3: `가이` is no particle; there are 이가, 은는"),
            "{wrong}"
        );
        for text in ["{broker", "broker}", "{broker}}", "}{"] {
            let wrong = complaint(&format!("Idle = 대기\nCut = {text}\n  왜."));
            assert!(wrong.starts_with("line 2: `{` and `}` stand around"), "{text}: {wrong}");
        }
    }

    #[test]
    fn a_missing_surplus_or_misplaced_line_is_named() {
        assert_eq!(complaint("Cut = 자름\n  왜."), "line 1: `Idle = …` belongs here");
        assert_eq!(complaint("Idle = 대기\n"), "line 2: `Cut = …` belongs here");
        assert_eq!(complaint("Idle = \n"), "line 1: `Idle` needs a text");
        assert_eq!(complaint("Idle = 대기\n  왜."), "line 2: `Idle` has no why in en.txt");
        assert_eq!(
            complaint("Idle = 대기\nCut = 자름\n"),
            "line 3: the why of `Cut`, indented, belongs here"
        );
        let all = "Idle = 대기\nCut = 자름\n  왜.\n";
        assert_eq!(
            complaint(&format!("{all}  왜.")),
            "line 4: an entry has one why: the next key belongs here"
        );
        assert_eq!(
            complaint(&format!("{all}More = 더")),
            "line 4: every key has been said: the words end here"
        );
        assert_eq!(complaint("Idle"), "line 1: `Key = text`, or a why, indented, belongs here");
    }

    fn refusal(en: &str) -> String {
        keys(en).map_or_else(|mistake| mistake.to_string(), |_| "fine".to_owned())
    }

    #[test]
    fn a_table_names_each_key_and_value_once() {
        assert_eq!(refusal("A = a\nB = b\nA = c"), "line 3: there is a `A` already");
        for key in ["A(x, x)", "A()", "A(x", "A b", "A(x,)", "(x)"] {
            assert_eq!(
                refusal(&format!("{key} = a")),
                "line 1: a key is `Name` or `Name(value, other_value)`",
                "{key}"
            );
        }
        let many = "A(a, b, c, d, e, f, g, h, i, j, k) = a";
        assert_eq!(refusal(many), "line 1: `A` has more than 10 values");
    }
}

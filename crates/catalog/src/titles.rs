//! Derives the `LibraryTitles` entry from the scenario files.
//!
//! This runs before the scenario parser is built, so it reads only `title` lines. A test of the
//! command line compares the result with the parser's.

use std::fs;
use std::path::Path;

use crate::Key;

const SEPARATOR: &str = " | ";

/// The packed catalog of `language` (`en` or `ko`), with the titles of the library in `scenarios`.
///
/// # Errors
/// Names the file that is unreadable or has no usable title.
pub fn insert(
    packed: &str,
    keys: &[Key<'_>],
    scenarios: &Path,
    language: &str,
) -> Result<String, String> {
    let read = |name: &str| {
        fs::read_to_string(scenarios.join(name))
            .map_err(|error| format!("scenarios/{name}: {error}"))
    };
    let list = read("library.txt")?;
    let library = list.lines().map(str::trim).take_while(|line| *line != "[conformance]");
    let mut titles = Vec::new();
    for line in library.filter(|line| !line.starts_with(['#', '['])) {
        // The file is the second word, or else the slug.
        let Some(file) = line.trim_start_matches('+').split_whitespace().take(2).last() else {
            continue;
        };
        let text = read(&format!("{file}.hw"))?;
        titles.push(text.lines().find_map(|line| title(line, language)).ok_or_else(|| {
            format!("scenarios/{file}.hw: expected `title {language} \"…\"` in straight quotes, without `|`, tabs or line breaks")
        })?);
    }
    let titles = titles.join(SEPARATOR);
    let lines = keys.iter().zip(packed.lines());
    Ok(lines
        .flat_map(|(key, line)| [if key.name == "LibraryTitles" { &titles } else { line }, "\n"])
        .collect())
}

fn title(line: &str, language: &str) -> Option<String> {
    let (head, rest) = line.split_once('"')?;
    if !head.split_whitespace().eq(["title", language]) {
        return None;
    }
    let (mut chars, mut title) = (rest.chars(), String::new());
    loop {
        match chars.next()? {
            '"' => return Some(title),
            '|' | '\t' => return None,
            '\\' => title.push(chars.next().filter(|escaped| *escaped != 'n')?),
            other => title.push(other),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_is_unescaped_and_cannot_break_the_list() {
        assert_eq!(title(r#" title  en "a \"b\"" # c"#, "en").as_deref(), Some("a \"b\""));
        for line in [r#"title ko "a""#, r#"title en "a | b""#, r#"title en "a\n""#, "title en \"a"]
        {
            assert_eq!(title(line, "en"), None, "{line}");
        }
    }
}

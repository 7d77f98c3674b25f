//! Rules of Kafka that only tests ask for: whoever reads them takes them for what the program does.
//!
//! It compares names, so a rule that shares its name with another one that is used goes unnoticed.

use std::collections::BTreeMap;

use super::TidyFinding;
use super::code::code_only;

/// Where the rules are.
const RULES: &str = "crates/protocol/src/";

/// Every public function and constant of the rules that no program names, given all files with their texts.
pub(super) fn check<'f>(files: impl Iterator<Item = (&'f str, &'f str)>) -> Vec<TidyFinding> {
    let mut defined = Vec::new();
    let mut named: BTreeMap<String, usize> = BTreeMap::new();
    for (path, text) in files.filter(|(path, _)| is_program(path)) {
        let code = code_only(text);
        for (line, number) in program_lines(&code).zip(1..) {
            let rule = rule_of(line).filter(|_| path.starts_with(RULES));
            defined.extend(rule.map(|rule| (path.to_owned(), number, rule.to_owned())));
            let is_import = line.starts_with("use ") || line.starts_with("pub use ");
            let defines = line.trim_start().trim_start_matches("pub ").trim_start_matches("const ");
            let words = line.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
            for word in words.filter(|word| !word.is_empty() && !is_import) {
                let is_definition = defines.starts_with(&format!("fn {word}"))
                    || line.contains(&format!("const {word}:"));
                *named.entry(word.to_owned()).or_default() += usize::from(!is_definition);
            }
        }
    }
    let unreached = defined.into_iter().filter(|(_, _, rule)| named.get(rule) == Some(&0));
    let finding = |(path, line, rule)| TidyFinding {
        path,
        line,
        wrong: format!("only tests ask for `{rule}`"),
        right: "a rule that the engine, the explorer or a tool goes by, or none".to_owned(),
    };
    unreached.map(finding).collect()
}

/// Whether a file is part of a program, not of its tests.
fn is_program(path: &str) -> bool {
    let is_source = path.contains("/src/");
    path.ends_with(".rs") && is_source && !path.ends_with("_test.rs")
}

/// The lines before the tests that a file ends with.
fn program_lines(code: &str) -> impl Iterator<Item = &str> {
    code.lines().take_while(|line| *line != "#[cfg(test)]")
}

/// The public function or constant that a line defines.
fn rule_of(line: &str) -> Option<&str> {
    let rest = line.trim_start().strip_prefix("pub ")?;
    let rest = match rest.strip_prefix("const fn ").or_else(|| rest.strip_prefix("fn ")) {
        Some(rest) => rest,
        None => rest.strip_prefix("const ")?,
    };
    let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_')?;
    Some(&rest[..end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_that_only_tests_ask_for_is_found() {
        let rules = "//! Rules.\npub const LIMIT: u8 = 1;\npub fn used() {}\npub fn idle() { used() }\n\
                     #[cfg(test)]\nmod tests { fn t() { super::idle() } }\n";
        let files = [
            ("crates/protocol/src/rules.rs", rules),
            ("crates/protocol/tests/rules.rs", "idle(); LIMIT;"),
            ("crates/engine/src/a.rs", "use highwater_protocol::rules::idle;\n// idle\n"),
        ];
        let found = check(files.into_iter());
        let wrong: Vec<(usize, &str)> = found.iter().map(|f| (f.line, f.wrong.as_str())).collect();
        assert_eq!(wrong, [(2, "only tests ask for `LIMIT`"), (4, "only tests ask for `idle`")]);
    }
}

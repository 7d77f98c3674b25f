//! Every test runs, with the same cases each time, and each crate has one binary of integration tests.

use std::collections::{BTreeMap, BTreeSet};

use super::TidyFinding;
use super::code::code_only;

/// Checks all files, given with their texts.
pub(super) fn check<'f>(files: impl Iterator<Item = (&'f str, &'f str)>) -> Vec<TidyFinding> {
    let files = BTreeMap::from_iter(files);
    let has_line = |path: String, line: &str| {
        files.get(&*path).is_some_and(|text| text.lines().any(|it| it == line))
    };
    let (mut findings, mut with_binary) = (Vec::new(), BTreeSet::new());
    for (&path, &text) in files.iter().filter(|(path, _)| path.ends_with(".rs")) {
        let mut add = |wrong: &str, right: &str| {
            findings.push(TidyFinding {
                path: path.to_owned(),
                line: 1,
                wrong: wrong.to_owned(),
                right: right.to_owned(),
            });
        };
        let code = code_only(text);
        let mut configs =
            code.split("proptest! {").skip(1).filter_map(|block| block.split("#[test]").next());
        if configs.any(|config| !config.contains("seed")) {
            add("a property test has no seed", "a `proptest_config` with a fixed `rng_seed`");
        }
        let Some((package, _)) = path.split_once("/src/").or(path.split_once("/tests/")) else {
            continue;
        };
        let sets = |line| has_line(format!("{package}/Cargo.toml"), line);
        let profile = format!("highwater-{} =", package.rsplit('/').next().unwrap_or(package));
        let enables =
            |line: &str| line.starts_with(&profile) && line.contains("debug-assertions = true");
        if code.contains("debug_assert")
            && !files.get("Cargo.toml").is_some_and(|it| it.lines().any(enables))
        {
            add(
                "its debug assertions are not run",
                "`assert!`, or `debug-assertions = true` in the crate's profile",
            );
        }
        match Vec::from_iter(path[package.len() + 1..].trim_end_matches(".rs").split('/'))[..] {
            _ if package == "web/wasm" && code.contains("#[test]") => {
                add(
                    "tests in `web` are not run",
                    "a test in a native crate, or in web/tests/browser",
                );
            }
            ["src", ..] if sets("test = false") && code.contains("#[test]") => {
                add("its tests are not run", "no `test = false` in Cargo.toml");
            }
            ["src", ..]
                if sets("doctest = false")
                    && (text.contains("/// ```") || text.contains("//! ```")) =>
            {
                add("its examples are not run", "no `doctest = false` in Cargo.toml");
            }
            ["tests", "main"] if files.contains_key(&*format!("{package}/tests/Cargo.toml")) => {
                let member = format!("  \"{package}/tests\",");
                let lines = files.get("Cargo.toml").into_iter().flat_map(|text| text.lines());
                if lines.filter(|line| *line == member).count() != 2 {
                    add("its tests are not run", "its folder in `members` and `default-members`");
                }
            }
            ["tests", "main"] => {}
            ["tests", name] | ["tests", name, "mod" | "main"] if sets("autotests = false") => {
                let declaration = format!("mod {name};");
                if !has_line(format!("{package}/tests/main.rs"), &declaration) {
                    add("its tests are not run", &format!("`{declaration}` in tests/main.rs"));
                }
            }
            ["tests", _] | ["tests", _, "main"] if !with_binary.insert(package) => {
                add(
                    "a second test binary",
                    "a module of the crate's one binary, as in crates/diagram/tests",
                );
            }
            _ => {}
        }
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_that_would_not_run_or_would_vary_are_found() {
        let good = [
            ("a/Cargo.toml", "autotests = false\ntest = false\ndoctest = false"),
            ("a/tests/main.rs", "mod listed;"),
            ("a/tests/listed.rs", "proptest! { #![proptest_config(seeded())] #[test] }"),
            ("b/tests/first.rs", ""),
            ("b/src/lib.rs", "#[test]"),
            ("c/tests/Cargo.toml", ""),
        ];
        for bad in [
            ("a/tests/unlisted.rs", ""),
            ("a/tests/unlisted/mod.rs", ""),
            ("a/src/unit.rs", "#[test]"),
            ("a/src/example.rs", "//! ```"),
            ("b/tests/second.rs", ""),
            ("c/tests/main.rs", ""),
            ("b/src/checked.rs", "debug_assert!(true)"),
            ("b/src/random.rs", "proptest! { #[test] fn f(seed in any()) }"),
            ("web/wasm/src/lib.rs", "#[test]"),
        ] {
            let findings = check(good.into_iter().chain([bad]));
            assert_eq!(Vec::from_iter(findings.iter().map(|it| &it.path)), [bad.0]);
        }
    }
}

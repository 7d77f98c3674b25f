//! What no compiler checks and every change must keep: who may depend on whom, how
//! long a file may be, and that nothing of one machine gets in.
//!
//! Each check is a function from text to findings, so that a test can show that it fails. Nothing
//! here changes a file.

mod catalogs;
mod code;
mod labels;
mod layers;
mod machine;
mod reach;
mod shape;
mod test_targets;
mod tree;

use std::fmt;
use std::fs;

use anyhow::{Result, anyhow};

use crate::child::Programs;
use crate::places::Places;

/// One thing that is not as it has to be.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct TidyFinding {
    /// The path from the top of the repository.
    path: String,
    line: usize,
    /// What is wrong.
    wrong: String,
    /// What would be right.
    right: String,
}

impl fmt::Display for TidyFinding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { path, line, wrong, right } = self;
        write!(f, "{path}:{line}: {wrong}\n  right: {right}")
    }
}

/// Checks the whole working tree.
pub(crate) fn run(places: &Places) -> Result<()> {
    let programs = Programs::new(places)?;
    let files = tree::files(&places.root, &programs)?;
    let mut findings = layers::check(&programs, &places.root)?;
    // A file that is no text, or that git still lists but is gone, has nothing to check.
    let read =
        |path: &String| Some((path.clone(), fs::read_to_string(places.root.join(path)).ok()?));
    let texts: Vec<(String, String)> = files.iter().filter_map(read).collect();
    let checked = texts.len();
    for (path, text) in &texts {
        findings.extend(check_file(path, text));
    }
    let all = || texts.iter().map(|(path, text)| (&**path, &**text));
    findings.extend(labels::check(all()));
    findings.extend(reach::check(all()));
    findings.extend(test_targets::check(all()));
    findings.sort();
    findings.dedup();
    for finding in &findings {
        println!("{finding}");
    }
    match findings.len() {
        0 => {
            println!("tidy: {checked} files and the dependencies of every crate, nothing found");
            Ok(())
        }
        1 => Err(anyhow!("tidy: 1 finding")),
        found => Err(anyhow!("tidy: {found} findings")),
    }
}

/// All checks that look at one file.
fn check_file(path: &str, text: &str) -> Vec<TidyFinding> {
    let mut findings = machine::check(path, text);
    if path.ends_with(".rs") {
        let code = code::code_only(text);
        findings.extend(shape::check(path, text, &code));
        findings.extend(catalogs::check(path, &code));
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_finding_says_where_what_and_what_would_be_right() {
        let findings =
            check_file("crates/engine/src/clock.rs", "//! Time.\nfn now() { todo!() }\n");
        let [finding] = &findings[..] else {
            panic!("expected one finding: {findings:?}");
        };
        let shown = finding.to_string();
        assert!(shown.starts_with("crates/engine/src/clock.rs:2: `todo!`"), "{shown}");
        assert!(shown.contains("right: "), "{shown}");
    }

    #[test]
    fn a_good_file_has_no_findings() {
        let text = "//! Time.\n\n/// Simulated milliseconds.\npub struct Millis(u64);\n";
        assert_eq!(check_file("crates/engine/src/clock.rs", text), []);
    }
}

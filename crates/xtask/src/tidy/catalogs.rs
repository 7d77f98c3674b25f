//! Keeps the texts that only My cluster's catalog has out of the other pages, where they would be empty.

use super::TidyFinding;
use super::code::is_word;

/// The modules of `highwater_messages` whose files `cluster_files` in `highwater_catalog` lists.
const MODULES: [&str; 9] =
    ["before", "checks", "cli", "copies", "files", "logs", "my_app", "site", "snapshot"];

/// The code that has the whole catalog.
const USERS: [&str; 9] = [
    "crates/application/",
    "crates/cluster-check/",
    "crates/cli/",
    "crates/lab/",
    "crates/site-data/",
    "crates/snapshot/",
    "web/wasm/src/cluster",
    "web/wasm/src/bin/exports/application.rs",
    "web/wasm/src/bin/exports/check.rs",
];

pub(super) fn check(path: &str, code: &str) -> Option<TidyFinding> {
    if !path.contains("/src/") || USERS.iter().any(|user| path.starts_with(user)) {
        return None;
    }
    code.match_indices("highwater_messages::").find_map(|(start, _)| {
        let items = code[start..].split([';', '(']).next()?;
        let module =
            items.split(|letter: char| !is_word(letter)).find(|word| MODULES.contains(word))?;
        Some(TidyFinding {
            path: path.to_owned(),
            line: code[..=start].lines().count(),
            wrong: format!("a text of `{module}`, which only My cluster downloads"),
            right: "a text in another folder of crates/catalog".to_owned(),
        })
    })
}

#[test]
fn only_my_cluster_uses_its_texts() {
    let code = "\nuse highwater_messages::{Lang, logs};";
    assert_eq!(check("crates/figure/src/lib.rs", code).map(|finding| finding.line), Some(2));
    assert!(check("crates/cluster-check/src/lib.rs", code).is_none());
}

//! Korean has one term for each thing, in the interface and in the scenarios.

use std::fs;
use std::path::{Path, PathBuf};

/// The rows of the glossary in CONTRIBUTING.md: the term that is used, and those that are not.
fn glossary(text: &str) -> Vec<(&str, &str)> {
    let table = text.split_once("| thing | Korean | not |").expect("the glossary").1;
    let rows = table.lines().skip(2).take_while(|line| line.starts_with('|'));
    let cells = rows.map(|row| Vec::from_iter(row.split('|').map(str::trim)));
    cells.flat_map(|row| row[3].split(", ").map(move |term| (term, row[2]))).collect()
}

fn files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| files(&entry.unwrap().path())).collect(),
        Err(_) => vec![path.to_owned()],
    }
}

#[test]
fn no_text_has_a_second_term_for_a_thing() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let places = [
        "crates/catalog",
        "scenarios",
        "web/pages/learn",
        "web/pages/templates",
        "web/index.html",
        "README.ko.md",
        "docs/ko",
    ];
    let contributing = fs::read_to_string(root.join("CONTRIBUTING.md")).unwrap();
    let (glossary, mut found) = (glossary(&contributing), Vec::new());
    assert!(glossary.len() > 20, "{glossary:?}");
    for file in places.iter().flat_map(|place| files(&root.join(place))) {
        let text = String::from_utf8_lossy(&fs::read(&file).unwrap()).into_owned();
        let used = glossary.iter().filter(|(term, _)| text.contains(term));
        found.extend(used.map(|(term, right)| format!("{}: {term}, not {right}", file.display())));
    }
    assert_eq!(found, Vec::<String>::new());
}

//! Korean has one term for each thing, in the interface and in the scenarios.

use std::fs;
use std::path::{Path, PathBuf};

/// Each term that is not used, and the one that is.
const REPLACED: [(&str, &str); 9] = [
    ("크래시", "비정상 종료"),
    ("강제 종료", "비정상 종료"),
    ("프로세스 죽이기", "비정상 종료"),
    ("죽음", "비정상 종료"),
    ("복제본", "레플리카"),
    ("복사본", "레플리카"),
    ("unclean 선출", "언클린 선출"),
    ("시간선", "타임라인"),
    ("한 걸음", "단계"),
];

fn files(path: &Path) -> Vec<PathBuf> {
    match fs::read_dir(path) {
        Ok(entries) => entries.flat_map(|entry| files(&entry.unwrap().path())).collect(),
        Err(_) => vec![path.to_owned()],
    }
}

#[test]
fn no_text_has_a_second_term_for_a_thing() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let places =
        ["crates/phrase/words", "scenarios", "web/story", "web/index.html", "README.ko.md"];
    let mut found = Vec::new();
    for file in places.iter().flat_map(|place| files(&root.join(place))) {
        let text = String::from_utf8_lossy(&fs::read(&file).unwrap()).into_owned();
        let used = REPLACED.iter().filter(|(term, _)| text.contains(term));
        found.extend(used.map(|(term, right)| format!("{}: {term}, not {right}", file.display())));
    }
    assert_eq!(found, Vec::<String>::new());
}

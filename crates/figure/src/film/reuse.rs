//! Writes each part of an animation once. Most parts are the same in consecutive layers.

use std::collections::BTreeMap;
use std::fmt::Write;

/// A shorter part takes hardly more bytes than a reference to it.
const MIN_BYTES: usize = 60;

/// Replaces each repeated part of a diagram with a `<use>` of its first occurrence. A part is one line of the SVG.
pub(super) fn reuse_parts(layers: &str) -> String {
    let (mut ids, mut out) = (BTreeMap::new(), String::new());
    for line in layers.lines() {
        let is_part = line.starts_with(r#"<g class="diagram"#) && line.len() >= MIN_BYTES;
        let new_id = ids.len();
        let _ = match is_part.then(|| *ids.entry(line).or_insert(new_id)) {
            Some(id) if id == new_id => writeln!(out, r#"<g id="part{id}"{}"#, &line["<g".len()..]),
            Some(id) => writeln!(out, r##"<use href="#part{id}"/>"##),
            None => writeln!(out, "{line}"),
        };
    }
    out
}

//! Turns `scenarios/library.txt` into the tables of `library` and `conformance`.
//!
//! Only the list is read here. Editing a scenario does not rebuild a program that fetches its texts.

use std::collections::BTreeSet;
use std::error::Error;
use std::path::Path;
use std::{env, fs};

const SCENARIOS: &str = "../../scenarios";

/// The rows of each table, as Rust expressions.
#[derive(Default)]
struct Tables<'a> {
    entries: Vec<String>,
    texts: Vec<String>,
    groups: Vec<String>,
    conformance: Vec<String>,
    slugs: BTreeSet<&'a str>,
    in_conformance: bool,
    /// The last scenario of this group that is no variant.
    listed: Option<&'a str>,
}

impl<'a> Tables<'a> {
    fn add(&mut self, line: &'a str) -> Result<(), String> {
        if line == "[conformance]" {
            self.in_conformance = true;
        } else if let Some(heading) = line.strip_prefix('[') {
            if self.in_conformance {
                return Err("groups must come before `[conformance]`".into());
            }
            let titles = heading.strip_suffix(']').and_then(|titles| titles.split_once(" | "));
            let (en, ko) = titles.ok_or("expected `[English | Korean]`")?;
            let index = self.groups.len();
            self.listed = None;
            self.groups.push(format!("LibraryGroup {{ ko: {ko:?}, en: {en:?}, index: {index} }}"));
        } else if !line.is_empty() && !line.starts_with('#') {
            self.add_scenario(line)?;
        }
        Ok(())
    }

    fn add_scenario(&mut self, line: &'a str) -> Result<(), String> {
        let (line, variant_of) = match line.strip_prefix("+ ") {
            Some(rest) => (rest, Some(self.listed.ok_or("a variant needs a scenario above it")?)),
            None => (line, None),
        };
        let (line, is_listed) =
            line.strip_suffix(" unlisted").map_or((line, true), |rest| (rest, false));
        let (slug, file, twin) = match line.split_whitespace().collect::<Vec<_>>()[..] {
            [slug] => (slug, slug, None),
            [slug, file] => (slug, file, None),
            [slug, file, generation] if !self.in_conformance => (slug, file, Some(generation)),
            _ => return Err("too many words for a scenario".into()),
        };
        if !self.slugs.insert(slug) {
            return Err(format!("`{slug}` is listed twice"));
        }
        let path = format!("{SCENARIOS}/{file}.hw");
        if !Path::new(&path).is_file() {
            return Err(format!("scenarios/{file}.hw does not exist"));
        }
        let text = format!("include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), '/', {path:?}))");
        if self.in_conformance {
            self.conformance.push(format!("File {{ slug: {slug:?}, text: {text} }}"));
        } else {
            let group = self.groups.len().checked_sub(1).ok_or("expected a group first")?;
            self.entries.push(format!(
                "LibraryEntry {{ slug: {slug:?}, file: {file:?}, twin: {twin:?}, group: {group}, variant_of: {variant_of:?}, is_listed: {is_listed} }}"
            ));
            self.listed = variant_of.or(Some(slug));
            self.texts.push(text);
        }
        Ok(())
    }
}

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed={SCENARIOS}/library.txt");
    let list = fs::read_to_string(format!("{SCENARIOS}/library.txt"))?;
    let mut tables = Tables::default();
    for (number, line) in (1..).zip(list.lines()) {
        if let Err(error) = tables.add(line.trim()) {
            println!("cargo::error=scenarios/library.txt, line {number}: {error}");
        }
    }
    let out = env::var("OUT_DIR")?;
    for (name, rows) in [
        ("entries.rs", tables.entries),
        ("texts.rs", tables.texts),
        ("groups.rs", tables.groups),
        ("conformance.rs", tables.conformance),
    ] {
        fs::write(Path::new(&out).join(name), format!("&[{}]", rows.join(",\n")))?;
    }
    Ok(())
}

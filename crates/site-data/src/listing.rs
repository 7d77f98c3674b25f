//! The library as data: `library.json`, for authors who list scenarios on their own pages.
//!
//! Titles, errors and releases are the scenarios' own; nothing is written here twice.

use std::collections::BTreeSet;
use std::path::Path;
use std::{fs, io};

use highwater_messages::Lang;
use highwater_protocol::ErrorCode;
use highwater_scenario::model::Scenario;
use highwater_scenario::notes::ScenarioNotes;
use highwater_scenario::{Text, library};
use serde_json::{Value, json};

use super::scenarios::said;

pub(crate) fn write(folder: &Path) -> io::Result<()> {
    let scenarios: Vec<Value> = slugs().filter_map(entry).collect();
    let list = serde_json::to_string_pretty(&json!({ "scenarios": scenarios }))?;
    fs::write(folder.join("library.json"), list + "\n")
}

/// The scenarios in reading order, each file once.
pub(crate) fn slugs() -> impl Iterator<Item = &'static str> {
    library::GROUPS.iter().flat_map(|group| group.entries()).map(|entry| entry.slug)
}

pub(crate) fn questions(notes: &ScenarioNotes, lang: Lang) -> impl Iterator<Item = &str> {
    notes.questions.iter().map(move |question| said(question, lang))
}

/// Addresses are seen from the file itself.
fn entry(slug: &str) -> Option<Value> {
    let scenario = library::scenario(slug)?;
    let notes = library::notes(slug)?;
    let names = Mentions::of(slug, &notes);
    let asked = |lang| questions(&notes, lang).collect::<Vec<_>>();
    let address = |ending: &str| json!({ "ko": format!("ko/{slug}.{ending}"), "en": format!("en/{slug}.{ending}") });
    Some(json!({
        "slug": slug,
        "title": both(scenario.title()),
        "about": both(scenario.about()),
        "lesson": both(&notes.lesson),
        "questions": { "ko": asked(Lang::Ko), "en": asked(Lang::En) },
        "errors": names.errors,
        "kips": names.kips,
        "releases": releases(&scenario),
        "page": address("html"),
        "picture": address("png"),
        "film": address("svg"),
        "workbench": format!("workbench.html#{slug}"),
    }))
}

fn both(text: &Text) -> Value {
    json!({ "ko": text.korean(), "en": text.english() })
}

/// The releases that its figure shows: those on both sides of the switch, or the one that it was written for.
fn releases(scenario: &Scenario) -> BTreeSet<&'static str> {
    let compared = scenario.contrast().into_iter().flatten();
    let compared: BTreeSet<&str> =
        compared.filter_map(|side| Some(side.generation()?.releases())).collect();
    if compared.is_empty() { [scenario.generation().releases()].into() } else { compared }
}

/// The names that a scenario and its questions mention, and that people search for.
pub(crate) struct Mentions {
    pub(crate) errors: BTreeSet<String>,
    pub(crate) kips: BTreeSet<String>,
}

impl Mentions {
    pub(crate) fn of(slug: &str, notes: &ScenarioNotes) -> Mentions {
        let mut text = library::text(slug).unwrap_or_default();
        for lang in Lang::ALL {
            text.extend(questions(notes, lang));
        }
        let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"_-".contains(c));
        let (mut errors, mut kips) = (BTreeSet::new(), BTreeSet::new());
        for word in words {
            if ErrorCode::by_name(word).is_some() {
                errors.insert(word.to_owned());
            } else if word.starts_with("KIP-") {
                kips.insert(word.to_owned());
            }
        }
        Mentions { errors, kips }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_has_all_that_an_author_needs() {
        let entries: Vec<Value> = slugs().filter_map(entry).collect();
        assert_eq!(entries.len(), slugs().count());
        let entry = entries.iter().find(|entry| entry["slug"] == "after-append");
        let entry = entry.expect("it is in the library");
        assert_eq!(entry["title"]["en"], "A failed write that is still there");
        assert_eq!(entry["page"]["ko"], "ko/after-append.html");
        assert_eq!(entry["releases"], json!(["2.1 – 3.6", "3.7+"]));
        let errors = json!(["NOT_ENOUGH_REPLICAS_AFTER_APPEND", "REQUEST_TIMED_OUT"]);
        assert_eq!(entry["errors"], errors);
    }
}

//! The search's entries for the library. `web/tooling/build/search.ts` adds those for Learn and the manual.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_engine::fact;
use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_protocol::{ErrorCode, KafkaVersion};
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, library};
use serde_json::{Value, json};

use crate::library::other_pages;
use crate::listing::{self, Mentions};
use crate::scenarios::said;

/// In the form of `Entry` in `web/pages/search/entry.ts`.
pub(crate) fn entries(lang: Lang) -> Value {
    let pages = other_pages(lang).map(|(address, [title, summary, keywords])| {
        json!({
            "kind": "page",
            "address": address,
            "title": title.text(lang),
            "summary": summary.text(lang),
            "keywords": Lang::ALL.map(|lang| keywords.text(lang)).join("\n"),
            "text": "",
        })
    });
    listing::slugs().filter_map(|slug| scenario(slug, lang)).chain(pages).collect()
}

fn scenario(slug: &str, lang: Lang) -> Option<Value> {
    let (scenario, notes) = (Rc::new(library::scenario(slug)?), library::notes(slug)?);
    let Mentions { errors, kips } = Mentions::of(slug, &notes);
    let mut keywords =
        vec![said(scenario.title(), lang.pick(Lang::En, Lang::Ko)).to_owned(), slug.to_owned()];
    let questions = Lang::ALL.into_iter().flat_map(|lang| listing::questions(&notes, lang));
    keywords.extend(questions.map(str::to_owned).chain(kips));
    keywords.extend(errors.iter().filter_map(|name| ErrorCode::by_name(name)).map(error_names));
    // A switch is what the scenario is about.
    let compared = scenario.contrast().into_iter().flatten().take(1);
    let compared: Vec<Setting> =
        compared.flat_map(|side| side.iter().map(|it| it.0).collect::<Vec<_>>()).collect();
    keywords.extend(compared.iter().map(|setting| setting.row().name.to_owned()));

    let mut text = vec![said(scenario.about(), lang).to_owned()];
    let mut figure = Figure::new(Rc::clone(&scenario), Settings::default());
    let mut returned = BTreeSet::new();
    for side in 0..figure.sides().len().max(1) {
        figure.choose(side);
        let take = figure.take()?;
        for caption in (0..take.scenes().len()).map(|scene| take.text(scene, lang)) {
            if !text.contains(&caption) {
                text.push(caption);
            }
        }
        let fields = take.timeline().events().flat_map(|event| event.fact.fields());
        returned.extend(fields.filter_map(|(_, value)| match value {
            fact::Value::Word(word) => ErrorCode::by_name(word).map(error_names),
            _ => None,
        }));
    }
    text.extend([&notes.recovery, &notes.prevention].map(|it| said(&it.text, lang).to_owned()));
    text.extend(returned);
    Some(json!({
        "kind": "scenario",
        "address": format!("{}/{slug}.html", lang.tag()),
        "title": said(scenario.title(), lang),
        "summary": said(&notes.lesson, lang),
        "keywords": keywords.join("\n"),
        "text": text.join("\n"),
    }))
}

/// An error's code and Java exception, under the names that any release has for them.
fn error_names(error: ErrorCode) -> String {
    let names = KafkaVersion::all_releases()
        .flat_map(|kafka| [kafka.error_name(error), kafka.exception_name(error)]);
    Vec::from_iter(BTreeSet::from_iter(names)).join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn field(slug: &str, name: &str) -> String {
        scenario(slug, Lang::En).unwrap()[name].as_str().unwrap().to_owned()
    }

    #[test]
    fn an_entry_has_errors_kips_and_symptoms_in_both_languages() {
        for (word, slug) in [
            ("NOT_ENOUGH_REPLICAS", "acks-min-isr"),
            ("NotEnoughReplicasException", "acks-min-isr"),
            ("KIP-966", "last-replica-standing"),
            ("FENCED_LEADER_EPOCH", "kip320-hole"),
            ("Leader: none", "wait-or-lose"),
            ("리더 없음", "wait-or-lose"),
        ] {
            assert!(field(slug, "keywords").contains(word), "{word}");
        }
    }

    #[test]
    fn an_entry_has_the_captions_and_the_errors_of_its_run() {
        assert!(field("one-broker", "text").contains("m1 is lost"));
        assert!(field("minimum-in-sync", "text").contains("NotEnoughReplicasException"));
    }

    #[test]
    fn an_error_has_its_former_names() {
        assert!(
            error_names(ErrorCode::NotLeaderOrFollower).contains("NotLeaderForPartitionException")
        );
    }
}

//! The content of `library.html`: the scenarios by group, each with its variants.

use highwater_messages::Lang;
use highwater_messages::site::SiteText;
use highwater_scenario::library::{self, LibraryGroup};
use serde_json::{Value, json};

use crate::scenarios::said;

/// Each heading with its cards. Addresses are from the top of the site.
pub(crate) fn groups(lang: Lang) -> Value {
    let scenarios = library::GROUPS.iter().map(|group| {
        json!({ "heading": lang.pick(group.ko, group.en), "cards": cards(group, None, lang) })
    });
    let others = other_pages(lang).map(|(address, [title, summary, _])| {
        json!({ "address": address, "title": title.text(lang), "summary": summary.text(lang), "variants": [] })
    });
    scenarios
        .chain([json!({ "heading": SiteText::OwnCluster.text(lang), "cards": others })])
        .collect()
}

fn cards(group: &LibraryGroup, variant_of: Option<&str>, lang: Lang) -> Value {
    let card = |slug| {
        Some(json!({
            "address": format!("{}/{slug}.html", lang.tag()),
            "picture": format!("{}/{slug}-card.svg", lang.tag()),
            "title": said(library::scenario(slug)?.title(), lang),
            "summary": said(&library::notes(slug)?.lesson, lang),
            "variants": cards(group, Some(slug), lang),
        }))
    };
    group
        .entries()
        .filter(|entry| entry.is_listed() && entry.variant_of() == variant_of)
        .filter_map(|it| card(it.slug))
        .collect()
}

/// Pages that answer what no scenario does: the address of each, with its title, summary and keywords.
pub(crate) fn other_pages(lang: Lang) -> [(String, [SiteText; 3]); 3] {
    [
        (
            lang.pick("learn-failures.html?lang=ko#settings", "en/learn-failures.html#settings")
                .to_owned(),
            [SiteText::SettingsLink, SiteText::SettingsSummary, SiteText::SettingsKeywords],
        ),
        (
            format!("before.html?lang={}", lang.tag()),
            [SiteText::OwnTopicLink, SiteText::OwnTopicSummary, SiteText::OwnTopicKeywords],
        ),
        (
            format!("{}/myths.html", lang.tag()),
            [SiteText::MythsLink, SiteText::MythsSummary, SiteText::MythsKeywords],
        ),
    ]
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::listing;

    #[test]
    fn it_begins_with_ten_scenarios_and_links_to_each_listed_one_once() {
        let listed =
            |group: &LibraryGroup| group.entries().filter(|it| it.variant_of().is_none()).count();
        assert_eq!(listed(&library::GROUPS[0]), 10);
        assert!(library::GROUPS.iter().all(|group| listed(group) <= 10));
        let json = groups(Lang::En).to_string();
        for slug in listing::slugs() {
            let links = usize::from(library::entry(slug).unwrap().is_listed());
            assert_eq!(json.matches(&format!("\"en/{slug}.html\"")).count(), links, "{slug}");
        }
    }

    #[test]
    fn a_listed_scenario_has_the_questions_of_the_one_that_it_replaces() {
        let unlisted = Vec::from_iter(library::ENTRIES.iter().filter(|entry| !entry.is_listed()));
        assert_eq!(unlisted.len(), 7);
        for entry in unlisted {
            let [old, new] = [entry.slug, entry.variant_of().unwrap()]
                .map(|slug| library::notes(slug).unwrap().questions);
            assert!(old.iter().all(|question| new.contains(question)), "{}", entry.slug);
        }
    }

    #[test]
    fn titles_are_distinct() {
        for lang in Lang::ALL {
            let mut titles = BTreeSet::new();
            for scenario in listing::slugs().filter_map(library::scenario) {
                assert!(
                    titles.insert(said(scenario.title(), lang).to_owned()),
                    "{}",
                    scenario.slug()
                );
            }
        }
    }
}

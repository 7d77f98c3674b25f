//! `library.html`: the scenarios by group, each with its variants.

use std::path::Path;
use std::{fs, io};

use highwater_phrase::Lang;
use highwater_phrase::playground::Text;
use highwater_phrase::site::{self, SiteText};
use highwater_scenario::library::{self, LibraryGroup};

use crate::layout::{self, Layout};
use crate::pages::{escaped, said};

pub(crate) fn write(folder: &Path) -> io::Result<()> {
    fs::write(folder.join("library.html"), page(Lang::Ko, ""))?;
    fs::write(folder.join("en/library.html"), page(Lang::En, "../"))
}

fn page(lang: Lang, root: &str) -> String {
    let title = Text::NavLibrary.text(lang);
    let about = escaped(SiteText::LibraryAbout.text(lang));
    let search = layout::search_form(lang);
    let groups = library::GROUPS.iter().map(|group| {
        let cards = group
            .entries()
            .filter(|it| it.variant_of().is_none())
            .filter_map(|entry| scenario(group, entry.slug, lang, root));
        (lang.pick(group.ko, group.en), cards.collect())
    });
    let groups = groups.chain([(SiteText::OwnCluster.text(lang), other_cards(lang, root))]);
    let (links, sections): (String, String) = groups
        .zip(1..)
        .map(|((heading, cards), number)| {
            let heading = escaped(heading);
            (
                format!(r##"<a href="#group-{number}">{heading}</a>"##),
                format!(
                    r#"<section id="group-{number}"><h2>{heading}</h2><ol>{cards}</ol></section>"#
                ),
            )
        })
        .unzip();
    let content = format!(
        r#"<h1>{title}</h1><p class="lead">{about}</p>
{search}
<nav class="groups" aria-label="{title}">{links}</nav>
{sections}"#
    );
    let layout = Layout {
        name: "library",
        lang,
        root,
        section: Text::NavLibrary,
        translation: layout::address("library", layout::other(lang), root),
        title,
        about: &about,
        scripts: String::new(),
        content,
    };
    layout.html()
}

fn scenario(group: &LibraryGroup, slug: &str, lang: Lang, root: &str) -> Option<String> {
    let (scenario, notes) = (library::scenario(slug)?, library::notes(slug)?);
    let stem = |slug: &str| format!("{root}{}/{slug}", lang.tag());
    let thumbnail = format!(r#"<img loading="lazy" src="{}-card.svg" alt="" />"#, stem(slug));
    let link = |variant: &str| {
        let title = escaped(said(library::scenario(variant)?.title(), lang));
        Some(format!(r#"<a href="{}.html">{title}</a>"#, stem(variant)))
    };
    let variants = group.entries().filter(|it| it.variant_of() == Some(slug));
    let links: Vec<String> = variants.filter_map(|it| link(it.slug)).collect();
    let variants = match links[..] {
        [] => String::new(),
        _ => format!(r#"<p class="variants">{} {}</p>"#, site::variants(lang), links.join(" · ")),
    };
    let texts = [said(scenario.title(), lang), said(&notes.lesson, lang)];
    Some(card(&format!("{}.html", stem(slug)), [&thumbnail, &variants], texts))
}

/// Pages that answer what no scenario does: the address of each, with its title, summary and keywords.
pub(crate) fn other_pages(lang: Lang, root: &str) -> [(String, [SiteText; 3]); 3] {
    [
        (
            layout::address("learn", lang, root) + "#settings",
            [SiteText::SettingsLink, SiteText::SettingsSummary, SiteText::SettingsKeywords],
        ),
        (
            format!("{root}before.html?lang={}", lang.tag()),
            [SiteText::OwnTopicLink, SiteText::OwnTopicSummary, SiteText::OwnTopicKeywords],
        ),
        (
            format!("{root}{}/myths.html", lang.tag()),
            [SiteText::MythsLink, SiteText::MythsSummary, SiteText::MythsKeywords],
        ),
    ]
}

fn other_cards(lang: Lang, root: &str) -> String {
    let cards = other_pages(lang, root).map(|(address, [title, summary, _])| {
        card(&address, ["", ""], [title.text(lang), summary.text(lang)])
    });
    cards.concat()
}

fn card(address: &str, [thumbnail, variants]: [&str; 2], texts: [&str; 2]) -> String {
    let [title, summary] = texts.map(escaped);
    format!(
        "<li>{thumbnail}<a href=\"{address}\">{title}</a><span>{summary}</span>{variants}</li>\n"
    )
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::listing;

    #[test]
    fn it_begins_with_ten_scenarios_and_links_to_each_once() {
        let listed =
            |group: &LibraryGroup| group.entries().filter(|it| it.variant_of().is_none()).count();
        assert_eq!(listed(&library::GROUPS[0]), 10);
        assert!(library::GROUPS.iter().all(|group| listed(group) <= 10));
        let html = page(Lang::En, "");
        for slug in listing::slugs() {
            assert_eq!(html.matches(&format!("href=\"en/{slug}.html\"")).count(), 1, "{slug}");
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

//! `library.html`: every scenario with a thumbnail, by group. `web/site/search.ts` shows the search field.

use std::path::Path;
use std::{fs, io};

use highwater_phrase::Lang;
use highwater_phrase::playground::Text;
use highwater_phrase::site::SiteText;
use highwater_scenario::library;

use crate::layout::{self, Layout};
use crate::listing;
use crate::pages::{escaped, said};

pub(crate) fn write(folder: &Path) -> io::Result<()> {
    fs::write(folder.join("library.html"), page(Lang::Ko, ""))?;
    fs::write(folder.join("en/library.html"), page(Lang::En, "../"))
}

fn page(lang: Lang, root: &str) -> String {
    let title = Text::NavLibrary.text(lang);
    let [about, label, example, missing] =
        [SiteText::LibraryAbout, SiteText::Search, SiteText::SearchExample, SiteText::NoMatch]
            .map(|text| escaped(text.text(lang)));
    let groups = library::GROUPS.iter().map(|group| {
        let cards = group.entries().filter_map(|entry| scenario(entry.slug, lang, root));
        (lang.pick(group.ko, group.en), cards.collect())
    });
    let groups = groups.chain([(SiteText::OwnCluster.text(lang), other_pages(lang, root))]);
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
<form class="find" role="search" hidden>
<input type="search" aria-label="{label}" placeholder="{example}" autocomplete="off" />
<p role="status" data-missing="{missing}"></p></form>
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

fn scenario(slug: &str, lang: Lang, root: &str) -> Option<String> {
    let (scenario, notes) = (library::scenario(slug)?, library::notes(slug)?);
    let stem = format!("{root}{}/{slug}", lang.tag());
    let thumbnail = format!(r#"<img loading="lazy" src="{stem}-card.svg" alt="" />"#);
    let keywords = listing::found_by(slug, &scenario, lang);
    let texts = [said(scenario.title(), lang), said(&notes.lesson, lang), &keywords];
    Some(card(&format!("{stem}.html"), &thumbnail, texts))
}

/// Pages that answer what no scenario does.
fn other_pages(lang: Lang, root: &str) -> String {
    let pages = [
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
    ];
    let cards = pages.map(|(address, [title, summary, keywords])| {
        let keywords = Lang::ALL.map(|lang| keywords.text(lang)).join(" ");
        card(&address, "", [title.text(lang), summary.text(lang), &keywords])
    });
    cards.concat()
}

fn card(address: &str, thumbnail: &str, texts: [&str; 3]) -> String {
    let [title, summary, keywords] = texts.map(escaped);
    format!(
        "<li data-find=\"{keywords}\">{thumbnail}<a href=\"{address}\">{title}</a><span>{summary}</span></li>\n"
    )
}

//! The library on the front page: the path, with a field that searches it.
//!
//! Without a script there is no field, and the path is all there.

use std::fmt::Write;

use highwater_phrase::Lang;
use highwater_phrase::site::SiteText;
use highwater_scenario::library;

use super::listing;
use super::pages::{escaped, said};

/// A page that answers where no scenario does: where it is, its title, what it is for, and more words that find it.
struct Elsewhere {
    /// From the folder of the front page; a place of that page itself begins with `#`.
    address: [&'static str; 2],
    title: SiteText,
    lesson: SiteText,
    found_by: SiteText,
}

const ELSEWHERE: [Elsewhere; 3] = [
    Elsewhere {
        address: ["#settings"; 2],
        title: SiteText::SettingsLink,
        lesson: SiteText::SettingsSummary,
        found_by: SiteText::SettingsKeywords,
    },
    Elsewhere {
        address: ["before.html?lang=ko", "before.html?lang=en"],
        title: SiteText::OwnTopicLink,
        lesson: SiteText::OwnTopicSummary,
        found_by: SiteText::OwnTopicKeywords,
    },
    Elsewhere {
        address: ["ko/myths.html", "en/myths.html"],
        title: SiteText::MythsLink,
        lesson: SiteText::MythsSummary,
        found_by: SiteText::MythsKeywords,
    },
];

/// The path as HTML, for a page from which the scenarios' pages are at `root`. A script shows the search field, which needs one.
pub(crate) fn html(lang: Lang, root: &str) -> String {
    let [label, example, missing] = [SiteText::Search, SiteText::SearchExample, SiteText::NoMatch]
        .map(|text| escaped(text.text(lang)));
    let mut out = format!(
        "<div class=\"path\">\n<form class=\"find\" role=\"search\" hidden>\
         <input type=\"search\" aria-label=\"{label}\" placeholder=\"{example}\" autocomplete=\"off\" />\
         <p role=\"status\" data-missing=\"{missing}\"></p></form>\n"
    );
    for group in library::GROUPS {
        let _ = writeln!(out, "<h3>{}</h3>\n<ol>", escaped(lang.pick(group.ko, group.en)));
        for slug in group.entries().map(|entry| entry.slug) {
            let notes = library::notes(slug).unwrap_or_default();
            let Some(scenario) = library::load(slug) else { continue };
            let address = format!("{root}{}/{slug}.html", lang.tag());
            let found_by = listing::found_by(slug, &scenario, lang);
            line(
                &mut out,
                &address,
                said(&scenario.title, lang),
                said(&notes.lesson, lang),
                &found_by,
            );
        }
        out.push_str("</ol>\n");
    }
    let _ = writeln!(out, "<h3>{}</h3>\n<ol>", SiteText::OwnCluster.text(lang));
    for Elsewhere { address: [ko, en], title, lesson, found_by } in ELSEWHERE {
        let address = lang.pick(ko, en);
        let root = if address.starts_with('#') { "" } else { root };
        let [title, lesson] = [title, lesson].map(|text| text.text(lang));
        let found_by = Lang::ALL.map(|lang| found_by.text(lang)).join(" ");
        line(&mut out, &format!("{root}{address}"), title, lesson, &found_by);
    }
    out.push_str("</ol>\n</div>");
    out
}

fn line(out: &mut String, address: &str, title: &str, lesson: &str, found_by: &str) {
    let [title, lesson, found_by] = [title, lesson, found_by].map(escaped);
    let _ = writeln!(
        out,
        "<li data-find=\"{found_by}\"><a href=\"{address}\">{title}</a><span>{lesson}</span></li>"
    );
}

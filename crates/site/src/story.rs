//! The front page: a story in chapters, each with a figure, written by hand in each language (`web/story`).
//!
//! What the library knows better is filled in: the figures' first frames, and the library itself as a path.

use std::path::Path;
use std::rc::Rc;
use std::{fs, io};

use highwater_figure::Figure;
use highwater_phrase::Lang;
use highwater_phrase::site::SiteText;
use highwater_scenario::{Overrides, library};

use super::pages::{escaped, filled, site};
use super::{card, finder};

const SHELL: &str = include_str!("../../../web/story/shell.html");
const KOREAN: &str = include_str!("../../../web/story/ko.html");
const ENGLISH: &str = include_str!("../../../web/story/en.html");

/// How a figure is written in the story: `{{FIGURE slug}}`, with further attributes behind the name.
const FIGURE: &str = "{{FIGURE ";

/// The Korean story is the front page, the English one that of `en`.
pub(crate) fn write(folder: &Path) -> io::Result<()> {
    for (name, content) in [
        (
            "story.css",
            concat!(
                include_str!("../../../web/story/story.css"),
                include_str!("../../../web/story/card.css")
            ),
        ),
        ("story.js", include_str!("../../../web/story/story.js")),
    ] {
        fs::write(folder.join(name), content)?;
    }
    fs::create_dir_all(folder.join("en"))?;
    fs::write(folder.join("index.html"), page(Lang::Ko))?;
    fs::write(folder.join("en").join("index.html"), page(Lang::En))
}

fn page(lang: Lang) -> String {
    let text = lang.pick(KOREAN, ENGLISH);
    let root = lang.pick("", "../");
    let mut values = vec![("ROOT", root.to_owned()), ("PATH", finder::html(lang, root))];
    values.push(("CARD", card::html(lang, root)));
    values.extend(figures(text).map(|mark| (mark, figure(mark, lang, root))));
    let story = filled(text, &values);
    let other = lang.pick(Lang::En, Lang::Ko);
    let values = [
        ("LANG", lang.tag().to_owned()),
        ("OTHER", other.tag().to_owned()),
        ("OTHER-NAME", SiteText::LanguageName.text(other).to_owned()),
        // With its file's name, so that it also opens from a disk.
        ("ELSEWHERE", lang.pick("en/index.html", "../index.html?lang=ko").to_owned()),
        ("ROOT", root.to_owned()),
        ("SITE", site(root)),
        ("TITLE", between(text, "<h1>", "</h1>").to_owned()),
        ("ABOUT", between(text, "<p class=\"lead\">", "</p>").to_owned()),
        ("IDS", ids(&story).collect::<Vec<&str>>().join(" ")),
        ("TRY", SiteText::Workbench.text(lang).to_owned()),
        ("LECTURE", SiteText::Lecture.text(lang).to_owned()),
        ("TRADEMARK", SiteText::Trademark.text(lang).to_owned()),
        ("STORY", story),
    ];
    filled(SHELL, &values)
}

/// What stands for figures in a text, in their order, without the braces.
fn figures(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices(FIGURE).map(|(at, _)| between(&text[at..], "{{", "}}"))
}

/// The scenarios that the story shows.
pub(crate) fn slugs() -> Vec<&'static str> {
    figures(KOREAN).filter_map(|mark| mark.split(' ').nth(1)).collect()
}

/// A figure, with its first frame until it is there, and its film for those who run no script.
pub(crate) fn figure(mark: &str, lang: Lang, root: &str) -> String {
    let mut words = mark.split(' ').skip(1);
    let slug = words.next().unwrap_or_default();
    let attributes: String = words.map(|word| format!(" {word}")).collect();
    let known = library::load(slug);
    let first = known.and_then(|scenario| {
        let figure = Figure::of(Rc::new(scenario), Overrides::default());
        figure.take().map(|take| escaped(&take.text(0, lang)))
    });
    let (tag, first) = (lang.tag(), first.unwrap_or_default());
    let size = "width=\"768\" height=\"430\"";
    // Further down the page nobody sees it yet.
    let when = if slugs().first() == Some(&slug) { "" } else { " loading=\"lazy\"" };
    format!(
        "<highwater-figure scenario=\"{slug}\" lang=\"{tag}\"{attributes}\
         ><img src=\"{root}{tag}/{slug}-1.svg\" alt=\"{first}\" {size}{when} /></highwater-figure>\n  \
         <noscript><img src=\"{root}{tag}/{slug}.svg\" alt=\"{first}\" {size} /></noscript>"
    )
}

/// The places of a page that a link can lead to.
fn ids(page: &str) -> impl Iterator<Item = &str> {
    page.split(" id=\"").skip(1).filter_map(|rest| rest.split('"').next())
}

/// What stands between two marks; nothing where they are missing.
fn between<'t>(text: &'t str, start: &str, end: &str) -> &'t str {
    let rest = text.split_once(start).map_or("", |(_, rest)| rest);
    rest.split_once(end).map_or("", |(found, _)| found)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHAPTERS: [&str; 6] = ["late", "vanish", "epoch", "last", "today", "settings"];

    #[test]
    fn both_stories_have_the_same_chapters_and_figures() {
        assert_eq!(figures(KOREAN).collect::<Vec<_>>(), figures(ENGLISH).collect::<Vec<_>>());
        for text in [KOREAN, ENGLISH] {
            assert_eq!(ids(text).take(6).collect::<Vec<_>>(), CHAPTERS);
            assert_eq!(figures(text).count(), CHAPTERS.len());
            assert_eq!(text.matches("class=\"keep\"").count(), CHAPTERS.len());
        }
    }

    #[test]
    fn every_figure_is_in_the_library() {
        for mark in figures(KOREAN) {
            let slug = mark.split(' ').nth(1).unwrap_or_default();
            assert!(library::slugs().any(|known| known == slug), "{mark}");
        }
    }

    /// What is no place of the page is taken for a link to the workbench, where scenarios are opened by name.
    #[test]
    fn no_place_of_the_page_has_the_name_of_a_scenario() {
        for lang in Lang::ALL {
            let page = page(lang);
            for id in ids(&page) {
                assert!(library::slugs().all(|slug| slug != id), "{id}");
            }
        }
    }

    #[test]
    fn every_word_that_can_be_pressed_is_explained() {
        for text in [KOREAN, ENGLISH] {
            for rest in text.split("data-term=\"").skip(1) {
                let word = rest.split('"').next().unwrap_or_default();
                assert!(text.contains(&format!("<dt data-word=\"{word}\">")), "{word}");
            }
        }
    }

    #[test]
    fn nothing_is_left_open() {
        for lang in Lang::ALL {
            let page = page(lang);
            assert!(!page.contains("{{") && !page.contains("alt=\"\""));
            assert!(!between(&page, "<title>", " — ").is_empty());
        }
    }
}

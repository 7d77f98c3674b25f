//! `learn.html`: a story in chapters, written in each language (`web/story`). Figures and challenges are filled in.

use std::path::Path;
use std::rc::Rc;
use std::{fs, io};

use highwater_figure::Figure;
use highwater_phrase::Lang;
use highwater_phrase::playground::Text;
use highwater_phrase::site::SiteText;
use highwater_playground::challenge::{self, Challenge};
use highwater_scenario::Settings;
use highwater_scenario::library;

use super::card;
use super::layout::{self, Layout};
use super::pages::{escaped, filled};

const KOREAN: &str = include_str!("../../../web/story/ko.html");
const ENGLISH: &str = include_str!("../../../web/story/en.html");

/// How a figure is written in the story: `{{FIGURE slug}}`, with further attributes behind the name.
const FIGURE: &str = "{{FIGURE ";

pub(crate) fn write(folder: &Path) -> io::Result<()> {
    fs::write(folder.join("story.js"), include_str!("../../../web/story/story.js"))?;
    fs::write(folder.join("learn.html"), page(Lang::Ko))?;
    let english = page(Lang::En);
    fs::write(folder.join("en/learn.html"), &english)?;
    // A released address.
    fs::write(folder.join("en/index.html"), english)
}

fn page(lang: Lang) -> String {
    let text = lang.pick(KOREAN, ENGLISH);
    let root = lang.pick("", "../");
    let challenges = challenge::ALL.each_ref().map(|it| (format!("CHALLENGE {}", it.id), it));
    let mut values = vec![
        ("ROOT", root.to_owned()),
        ("CARD", card::html(lang, root)),
        ("LECTURE", SiteText::Lecture.text(lang).to_owned()),
    ];
    values.extend(figures(text).map(|mark| (mark, figure(mark, lang, root))));
    values.extend(challenges.iter().map(|(mark, it)| (&**mark, challenge_link(it, lang, root))));
    let layout = Layout {
        name: "learn",
        lang,
        root,
        section: Text::NavLearn,
        translation: layout::address("learn", layout::other(lang), root),
        title: between(text, "<h1>", "</h1>"),
        about: between(text, "<p class=\"lead\">", "</p>"),
        scripts: format!(
            r#"<script src="{root}figure.js" async data-preload></script><script src="{root}story.js"></script>"#
        ),
        content: filled(text, &values),
    };
    layout.html()
}

fn challenge_link(challenge: &Challenge, lang: Lang, root: &str) -> String {
    format!(
        r#"<a class="challenge" href="{}&amp;challenge={}"><b>{}</b> {}</a>"#,
        layout::playground(lang, root),
        challenge.id,
        SiteText::Challenge.text(lang),
        escaped(challenge.title(lang)),
    )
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
    let known = library::scenario(slug);
    let first = known.and_then(|scenario| {
        let figure = Figure::new(Rc::new(scenario), Settings::default());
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

/// What stands between two marks; nothing where they are missing.
fn between<'t>(text: &'t str, start: &str, end: &str) -> &'t str {
    let rest = text.split_once(start).map_or("", |(_, rest)| rest);
    rest.split_once(end).map_or("", |(found, _)| found)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CHAPTERS: [&str; 6] = ["late", "vanish", "epoch", "last", "today", "settings"];

    /// The places of a page that a link can lead to.
    fn ids(page: &str) -> impl Iterator<Item = &str> {
        page.split(" id=\"").skip(1).filter_map(|rest| rest.split('"').next())
    }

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

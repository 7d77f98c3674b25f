//! `learn.html`: a course in three parts, written in each language (`web/story`). Figures, challenges and the lists of
//! chapters are filled in.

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

macro_rules! texts {
    ($lang:literal: $($name:literal),*) => {
        [$(include_str!(concat!("../../../web/story/", $lang, "/", $name, ".html"))),*]
    };
}

/// The three parts, and the glossary.
const KOREAN: [&str; 4] = texts!("ko": "basics", "failures", "consumers", "glossary");
const ENGLISH: [&str; 4] = texts!("en": "basics", "failures", "consumers", "glossary");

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
    let text = &lang
        .pick(KOREAN, ENGLISH)
        .map(|part| part.replace("{{CHAPTERS}}", &chapters(part)))
        .join("\n");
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
        about: between(text, "<p class=\"lead\">", "<").trim(),
        scripts: format!(
            r#"<script src="{root}figure.js" async data-preload></script><script src="{root}story.js"></script>"#
        ),
        content: filled(text, &values),
    };
    layout.html()
}

/// The links to the chapters of a part, under its heading.
fn chapters(part: &str) -> String {
    let link = |chapter: &str| {
        let (id, heading) = (between(chapter, "\"", "\""), between(chapter, "<h2>", "</h2>"));
        format!("<li><a href=\"#{id}\">{heading}</a></li>")
    };
    let links: String = part.split("<section id=").skip(1).map(link).collect();
    let title = Some(between(part, "<h1>", "</h1>"))
        .filter(|it| !it.is_empty())
        .unwrap_or(between(part, "<h2>", "</h2>"));
    format!("<nav class=\"chapters\" aria-label=\"{title}\"><ol>{links}</ol></nav>")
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
    KOREAN.into_iter().flat_map(figures).filter_map(|mark| mark.split(' ').nth(1)).collect()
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
mod tests;

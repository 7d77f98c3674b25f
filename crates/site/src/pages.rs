//! A page for each scenario in each language: what a link leads to, what a frame shows, what a search engine and a
//! chat read without running anything.

use std::error::Error;
use std::path::Path;
use std::rc::Rc;
use std::{fs, io};

use highwater_figure::{Figure, Film, Palette, STYLE};
use highwater_phrase::Lang;
use highwater_phrase::playground::Text::NavLibrary;
use highwater_phrase::site::SiteText;
use highwater_scenario::Settings;
use highwater_scenario::{Text, library};

use super::{layout, rescue};

const PAGE: &str = include_str!("page.html");
const ANY: &str = include_str!("any.html");

pub(crate) fn write(folder: &Path) -> Result<(), Box<dyn Error>> {
    fs::write(folder.join("figure.html"), ANY)?;
    for lang in Lang::ALL {
        let place = folder.join(lang.tag());
        fs::create_dir_all(&place)?;
        let slugs: Vec<&str> = library::slugs().collect();
        for (index, slug) in slugs.iter().enumerate() {
            let next = slugs.get(index + 1).or(slugs.first()).copied().unwrap_or(slug);
            scenario(&place, slug, next, lang)?;
        }
    }
    Ok(())
}

/// The scene that a card shows: the first loss, or else the answer to its question, the first scene that differs on the
/// other side of its switch, or the last one before everything is repaired.
fn decisive_scene(figure: &Figure) -> usize {
    let Some(take) = figure.take() else { return 0 };
    let scenes = || 1..take.scenes().len();
    let differs = |scene: &usize| {
        figure
            .other()
            .is_some_and(|other| other.text(*scene, Lang::En) != take.text(*scene, Lang::En))
    };
    let found = scenes().find(|scene| take.scenes()[*scene].is_loss);
    let found = found.or_else(|| scenes().rfind(|scene| take.question(*scene, Lang::En).is_some()));
    found
        .or_else(|| scenes().skip(1).find(differs))
        .unwrap_or(take.scenes().len().saturating_sub(2))
}

fn scenario(place: &Path, slug: &str, next: &str, lang: Lang) -> io::Result<()> {
    let title_of = |slug: &str| {
        let known = library::scenario(slug);
        known.map_or(String::new(), |known| said(known.title(), lang).to_owned())
    };
    let Some(scenario) = library::scenario(slug) else { return Ok(()) };
    let (title, about) = (escaped(&title_of(slug)), escaped(said(scenario.about(), lang)));
    let figure = Figure::new(Rc::new(scenario), Settings::default());
    let film = Film { figure: &figure, lang, theme: Palette::Auto, style: STYLE };
    let first = figure.take().map_or(String::new(), |take| take.text(0, lang));
    let other = layout::other(lang);
    let translation = format!("../{}/{slug}.html", other.tag());
    let notes = library::notes(slug).unwrap_or_default();
    let values = [
        ("LANG", lang.tag().to_owned()),
        ("HEAD", layout::head(lang, "../", &title, &about, &translation)),
        ("HEADER", layout::header(lang, "../", NavLibrary, Some(&translation))),
        ("SLUG", slug.to_owned()),
        ("TITLE", title),
        ("ABOUT", about),
        ("ASKED", asked(&notes.questions, lang)),
        ("LESSON", escaped(said(&notes.lesson, lang))),
        ("RESCUE", rescue::html(&notes, lang)),
        ("FIRST", escaped(&first)),
        ("NEXT", next.to_owned()),
        ("NEXT-TITLE", escaped(&title_of(next))),
        ("TRY", SiteText::TryIt.text(lang).to_owned()),
    ];
    fs::write(place.join(slug).with_extension("html"), filled(PAGE, &values))?;
    fs::write(place.join(slug).with_extension("svg"), film.playing())?;
    let card = film.still(decisive_scene(&figure)).unwrap_or_default();
    fs::write(place.join(format!("{slug}-card.svg")), card)?;
    fs::write(place.join(format!("{slug}-1.svg")), film.still(0).unwrap_or_default())
}

/// The questions that it answers: who came by a search sees that this is the place.
fn asked(questions: &[Text], lang: Lang) -> String {
    let questions = questions.iter().map(|question| said(question, lang));
    let items: String =
        questions.map(|question| format!("        <li>{}</li>\n", escaped(question))).collect();
    let label = SiteText::Questions.text(lang);
    if items.is_empty() {
        return items;
    }
    format!("      <ul class=\"about\" aria-label=\"{label}\">\n{items}      </ul>\n")
}

pub(crate) fn said(text: &Text, lang: Lang) -> &str {
    lang.pick(text.korean(), text.english())
}

/// A page with `{{NAME}}` replaced by its value.
pub(crate) fn filled(page: &str, values: &[(&str, String)]) -> String {
    let mut pieces = page.split("{{");
    let mut out = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (name, rest) = piece.split_once("}}").unwrap_or(("", piece));
        let value = values.iter().find(|(known, _)| *known == name);
        out.push_str(value.map_or("", |(_, value)| value));
        out.push_str(rest);
    }
    out
}

pub(crate) fn escaped(text: &str) -> String {
    let mut out = String::new();
    highwater_scene::svg::escape(&mut out, text);
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_card_shows_the_decisive_scene() {
        for (slug, caption) in [
            ("one-broker", "m1 is lost"),
            ("replicas-and-failover", "elects broker 1"),
            ("acks-min-isr", "a3 is rejected"),
        ] {
            let figure =
                Figure::new(Rc::new(library::scenario(slug).unwrap()), Settings::default());
            assert!(
                figure.take().unwrap().text(decisive_scene(&figure), Lang::En).contains(caption),
                "{slug}"
            );
        }
    }

    #[test]
    fn every_mark_of_the_page_has_a_value() {
        let values = [("A", "1".to_owned()), ("B-C", "<2>".to_owned())];
        assert_eq!(filled("{{A}} and {{B-C}}{{A}}.", &values), "1 and <2>1.");
    }
}

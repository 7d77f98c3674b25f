//! The texts and pictures of each scenario's page.

use std::collections::BTreeSet;
use std::path::Path;
use std::rc::Rc;
use std::{fs, io};

use highwater_figure::{Figure, Film, Palette, STYLE, Take, without_unused_rules};
use highwater_messages::Lang;
use highwater_messages::site::SiteText;
use highwater_scenario::{Text, library};
use serde_json::{Value, json};

/// The figure of each scenario, by its name.
pub(crate) fn figures() -> Result<Vec<(&'static str, Figure)>, String> {
    let figure = |slug| {
        let scenario = library::scenario(slug)
            .ok_or_else(|| format!("{slug} has errors: run `highwater check` on its file"))?;
        Ok((slug, Figure::with_release(Rc::new(scenario))))
    };
    library::slugs().map(figure).collect()
}

pub(crate) fn write_pictures(
    folder: &Path,
    figures: &[(&str, Figure)],
    lang: Lang,
) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    for (slug, figure) in figures {
        let film = Film { figure, lang, theme: Palette::Auto, style: STYLE };
        let write = |suffix: &str, svg: String| {
            fs::write(folder.join(format!("{slug}{suffix}.svg")), without_unused_rules(&svg))
        };
        write("", film.playing())?;
        write("-1", film.still(figure.take().map_or(0, Take::opening_scene)).unwrap_or_default())?;
        write("-card", film.still(decisive_scene(figure)).unwrap_or_default())?;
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

pub(crate) fn texts(figures: &[(&str, Figure)], lang: Lang) -> Value {
    figures.iter().map(|(slug, figure)| (*slug, page_texts(slug, figure, lang))).collect()
}

fn page_texts(slug: &str, figure: &Figure, lang: Lang) -> Value {
    let notes = library::notes(slug).unwrap_or_default();
    let procedures =
        [(SiteText::Recovery, &notes.recovery), (SiteText::Prevention, &notes.prevention)]
            .into_iter()
            .filter(|(_, it)| !it.text.is_empty())
            .map(|(heading, it)| {
                json!({
                    "heading": heading.text(lang),
                    "text": said(&it.text, lang),
                    "commands": it.commands.join("\n"),
                })
            });
    json!({
        "title": said(figure.model().title(), lang),
        "about": said(figure.model().about(), lang),
        "lesson": said(&notes.lesson, lang),
        "questions": Value::from_iter(notes.questions.iter().map(|it| said(it, lang))),
        "procedures": Value::from_iter(procedures),
        "settings": Some(figure.current_settings().write()).filter(|it| !it.is_empty()),
        "kafka": versions(figure),
        "sides": figure.sides(),
        "controls": Vec::from_iter(figure.relevant_controls().iter().map(|it| it.key())).join(","),
        "firstCaption": figure.take().map(|take| take.text(take.opening_scene(), lang)),
    })
}

/// The versions of Kafka that a figure plays.
fn versions(figure: &Figure) -> String {
    let sides = figure.take().into_iter().chain(figure.other());
    let versions = BTreeSet::from_iter(sides.map(|it| it.timeline().last().initial_kafka()));
    versions.iter().map(|it| it.label()).collect::<Vec<_>>().join(" / ")
}

pub(crate) fn said(text: &Text, lang: Lang) -> &str {
    lang.pick(text.korean(), text.english())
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
            let figure = Figure::with_release(Rc::new(library::scenario(slug).unwrap()));
            assert!(
                figure.take().unwrap().text(decisive_scene(&figure), Lang::En).contains(caption),
                "{slug}"
            );
        }
    }

    #[test]
    fn the_library_plays_releases_unless_a_script_needs_its_generation() {
        let figures = figures().unwrap();
        let has_generation = |figure: &Figure| {
            figure
                .take()
                .into_iter()
                .chain(figure.other())
                .any(|it| it.timeline().last().kafka().release().is_none())
        };
        let listed =
            figures.iter().filter(|(slug, _)| crate::listing::slugs().any(|it| it == *slug));
        let left: BTreeSet<_> =
            listed.filter(|(_, it)| has_generation(it)).map(|(slug, _)| *slug).collect();
        assert_eq!(left, ["cut-link", "divergence-200", "hw-after-failover", "kip101-loss"].into());
        let (_, switch) = figures.iter().find(|(slug, _)| *slug == "two-crashes").unwrap();
        assert_eq!(versions(switch), "0.10 ZooKeeper / 0.11 ZooKeeper");
    }
}

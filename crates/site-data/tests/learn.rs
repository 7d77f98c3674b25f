//! The parts of Learn agree with each other, and the first defines its terms.

use std::rc::Rc;

use highwater_diagram::diagram::PictureSize;
use highwater_figure::Figure;
use highwater_messages::Lang;
use highwater_scenario::{Settings, library};

macro_rules! texts {
    ($lang:literal: $($name:literal),*) => {
        [$(include_str!(concat!("../../../web/pages/learn/", $lang, "/", $name, ".html"))),*]
    };
}

/// The three parts, the glossary, and the questions of `myths.html`.
const KOREAN: [&str; 5] = texts!("ko": "basics", "failures", "consumers", "glossary", "questions");
const ENGLISH: [&str; 5] = texts!("en": "basics", "failures", "consumers", "glossary", "questions");

/// The tags that render a figure, without their braces.
fn figures(text: &str) -> impl Iterator<Item = &str> {
    all_between(text, "{% ", " %}").into_iter().filter(|tag| tag.starts_with("render \"figure\""))
}

fn between<'t>(text: &'t str, start: &str, end: &str) -> &'t str {
    let rest = text.split_once(start).map_or("", |(_, rest)| rest);
    rest.split_once(end).map_or("", |(found, _)| found)
}

/// The places of a page that a link can lead to.
fn ids(page: &str) -> Vec<&str> {
    page.split(" id=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

/// What stands between each pair of these marks.
fn all_between<'t>(text: &'t str, start: &str, end: &str) -> Vec<&'t str> {
    text.match_indices(start).map(|(at, _)| between(&text[at..], start, end)).collect()
}

/// The figure of a tag, with the tag's settings.
fn open(tag: &str) -> Figure {
    let scenario = Rc::new(library::scenario(between(tag, "slug: \"", "\"")).expect(tag));
    Figure::new(scenario, Settings::read(between(tag, "settings: \"", "\"")).expect(tag))
}

/// The figure of a mark, on each side of its switch.
fn sides(mark: &str) -> impl Iterator<Item = Figure> {
    (0..2).map(move |side| {
        let mut figure = open(mark);
        figure.choose(side);
        figure
    })
}

#[test]
fn both_languages_have_the_same_chapters_figures_and_commands() {
    for (korean, english) in KOREAN.into_iter().zip(ENGLISH) {
        assert_eq!(ids(korean), ids(english));
        assert_eq!(Vec::from_iter(figures(korean)), Vec::from_iter(figures(english)));
        assert_eq!(all_between(korean, "<pre>", "</pre>"), all_between(english, "<pre>", "</pre>"));
        for text in [korean, english] {
            assert_eq!(text.matches("class=\"keep\"").count(), figures(text).count());
        }
    }
}

#[test]
fn the_second_part_has_the_released_anchors() {
    assert_eq!(ids(ENGLISH[1])[1..7], ["late", "vanish", "epoch", "last", "today", "settings"]);
}

#[test]
fn each_figure_of_the_first_part_asks_a_question_and_has_at_most_one_control() {
    assert_eq!(figures(ENGLISH[0]).count(), 8);
    for figure in figures(ENGLISH[0]).flat_map(sides) {
        let (take, slug) = (figure.take().unwrap(), figure.model().slug());
        assert!(
            (0..take.scenes().len()).any(|scene| take.question(scene, Lang::En).is_some()),
            "{slug}"
        );
        assert!(figure.model().controls().is_empty(), "{slug}");
    }
}

#[test]
fn each_setting_has_a_slider_whose_runs_can_be_compared() {
    let mut moves = 0;
    for tag in figures(ENGLISH[0]) {
        let name = between(tag, "sliders: \"", "\"");
        let values: &[&str] = match name {
            "" => &[],
            "rf" | "min" => &["1", "2", "3", "4", "5"],
            "acks" => &["0", "1", "all"],
            "unclean" => &["off", "on"],
            _ => panic!("expected one setting: {tag}"),
        };
        for value in values {
            let mut figure = open(tag);
            figure.move_control(Settings::read(&format!("{name}={value}")).unwrap(), Lang::En);
            let Some(runs) = figure.comparison() else { continue };
            assert!(runs.result.comparison().unwrap().not_comparable.is_none(), "{tag}: {value}");
            moves += 1;
        }
    }
    assert_eq!(moves, 15);
}

/// Everything that a figure shows: its title, captions, questions, verdicts and the labels and descriptions of its pictures.
fn shown(figure: &Figure, lang: Lang) -> String {
    let take = figure.take().unwrap();
    let mut texts = [vec![figure.title(lang).to_owned()], figure.sides()].concat();
    for (index, scene) in take.scenes().iter().enumerate() {
        texts.push(take.text(index, lang));
        if let Some(question) = take.question(index, lang) {
            texts.extend(
                (0..question.choices.len()).map(|it| take.judge(index, it, lang).unwrap().text),
            );
            texts.extend(
                [question.text]
                    .into_iter()
                    .chain(question.choices)
                    .chain(take.premise(index, lang)),
            );
        }
        for beat in 0..scene.beats.len() {
            let svg =
                figure.picture((index, beat), PictureSize { width: 768, height: 262 }, false, lang);
            texts.push(between(&svg, "<title>", "</title>").to_owned());
            assert!(!texts[texts.len() - 1].is_empty());
            texts.extend(
                all_between(&svg, "<text", "/text>")
                    .into_iter()
                    .map(|it| between(it, ">", "<").to_owned()),
            );
        }
    }
    texts.join(" ")
}

/// The first part as it is read, in lower case. Each definition is in brackets.
fn first_part(lang: Lang) -> String {
    let part = lang.pick(KOREAN, ENGLISH)[0];
    let html = part.replace("<dfn>", "[").replace("</dfn>", "]");
    let text: String =
        html.split('<').map(|piece| piece.split_once('>').map_or(piece, |it| it.1)).collect();
    let with_figure = |text: String, tag| {
        text.replace(tag, &String::from_iter(sides(tag).map(|it| shown(&it, lang))))
    };
    figures(part).fold(text, with_figure).to_lowercase()
}

#[test]
fn the_first_part_defines_each_term_of_the_glossary_before_it_uses_it() {
    let mut early = Vec::new();
    for lang in Lang::ALL {
        let (text, glossary) = (first_part(lang), lang.pick(KOREAN, ENGLISH)[3].to_lowercase());
        let headings =
            all_between(&glossary, "<dt", "/dt>").into_iter().map(|it| between(it, ">", "<"));
        let terms: Vec<&str> = headings.flat_map(|it| it.split(", ")).collect();
        assert!(terms.len() > 25, "{terms:?}");
        // The title names Kafka.
        for term in terms.into_iter().filter(|term| *term != "kafka") {
            let starts_word = |at: &usize| !text[..*at].ends_with(char::is_alphanumeric);
            let first = text.match_indices(term).map(|(at, _)| at).find(starts_word);
            let undefined = first.filter(|at| !text[..*at].ends_with('['));
            early.extend(
                undefined.map(|at| {
                    format!("{term}: {}", String::from_iter(text[at..].chars().take(50)))
                }),
            );
        }
    }
    assert_eq!(early, Vec::<String>::new());
}

#[test]
fn the_question_about_a_lost_disk_mentions_the_disk() {
    let figure = sides("slug: \"one-broker\"").next().unwrap();
    let take = figure.take().unwrap();
    let premise = (1..take.scenes().len()).find_map(|scene| take.premise(scene, Lang::En)).unwrap();
    assert!(premise.contains("Broker 0 got an empty disk"), "{premise}");
}

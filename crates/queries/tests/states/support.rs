//! Runs to ask about.

use std::rc::Rc;

use highwater_assessment::{Answer, Moment, html, plain};
use highwater_messages::Lang;
use highwater_protocol::Generation;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Timeline, library};
use highwater_test_support::sample;
use rayon::prelude::*;

/// A scenario of the library under a generation.
pub(crate) fn run(slug: &str, generation: Generation) -> Timeline {
    let scenario = library::scenario(slug).expect("it is in the library");
    let overrides = Settings::of_generation(generation);
    Timeline::run(Rc::new(scenario), overrides).expect("it fits")
}

/// A scenario by its text.
pub(crate) fn written(text: &str) -> Timeline {
    let scenario = Scenario::parse(text).expect("a scenario");
    Timeline::run(Rc::new(scenario), Settings::default()).expect("it fits")
}

/// A moment, in English.
pub(crate) fn at(timeline: &Timeline, position: usize) -> Moment<'_> {
    Moment { timeline, position, lang: Lang::En }
}

/// Calls for every scenario of the library. The generations take turns.
pub(crate) fn everywhere(look: impl Fn(&str, &Timeline) + Sync) {
    let runs = library::slugs().zip(Generation::ALL.into_iter().cycle());
    sample(runs).into_par_iter().for_each(|(slug, generation)| {
        look(&format!("{slug}, {generation}"), &run(slug, generation));
    });
}

/// A few positions of a run: both ends, and some between.
pub(crate) fn positions(timeline: &Timeline) -> Vec<usize> {
    let len = timeline.len();
    let mut positions: Vec<usize> = (0..4).map(|part| len * part / 4).collect();
    positions.push(len);
    positions.dedup();
    positions
}

/// Asks in both languages and checks that every text is whole. The page puts three dots where a text
/// was shortened, and a brace is what is left of a template without its value.
pub(crate) fn whole(name: &str, moment: Moment<'_>, ask: impl Fn(Moment<'_>) -> Answer) {
    for lang in Lang::ALL {
        let answer = ask(Moment { lang, ..moment });
        let text = plain::write(&answer);
        let braces = text.matches('{').count();
        let told: usize = text.split('{').skip(1).filter(|rest| is_set(rest)).count();
        assert_eq!(braces, told, "{name}, {lang:?}, {}: {text}", moment.position);
        assert!(!text.contains('…'), "{name}, {lang:?}, {}: {text}", moment.position);
        assert!(!answer.title.is_empty() && !answer.blocks.is_empty(), "{name}");
        assert!(html::render(&answer, &NodeIds::default()).starts_with("<h2>"), "{name}");
    }
}

/// Whether what follows a brace is a set of brokers, or a file of JSON.
fn is_set(rest: &str) -> bool {
    let inside = rest.split('}').next().unwrap_or_default();
    let numbers = inside.split(", ").all(|id| id.parse::<u32>().is_ok());
    inside.is_empty() || numbers || inside.starts_with("\"version\":0")
}

//! Scenarios of the library, played.

use std::rc::Rc;

use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Timeline, conformance, library};
use highwater_test_support::sample;

pub(crate) fn of(slug: &str, generation: Generation) -> Timeline {
    let scenario = library::scenario(slug).or_else(|| conformance::scenario(slug));
    play(scenario.expect("it is known and can be read"), generation)
}

/// A scenario by its text.
pub(crate) fn of_text(text: &str, generation: Generation) -> Timeline {
    play(Scenario::parse(text).expect("it can be read"), generation)
}

/// The library, and what holds the engine to the rules.
pub(crate) fn all(generation: Generation) -> impl Iterator<Item = (String, Timeline)> {
    let known = library::slugs().filter_map(|slug| Some((slug, library::scenario(slug)?)));
    let known = known
        .chain(conformance::slugs().filter_map(|slug| Some((slug, conformance::scenario(slug)?))));
    sample(known).into_iter().map(move |(slug, scenario)| {
        (format!("{slug} under {generation}"), play(scenario, generation))
    })
}

fn play(scenario: Scenario, generation: Generation) -> Timeline {
    Timeline::run(Rc::new(scenario), Settings::of_generation(generation)).expect("it fits together")
}

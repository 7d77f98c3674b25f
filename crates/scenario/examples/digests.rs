//! Writes the digests of the last state and of the events of each run: `scenarios/digests.txt` for the generations, and
//! `tests/release-digests.txt` for releases.
//!
//! `digests.test.mjs` compares WebAssembly with both. What the runs do is pinned in the traces of `highwater-assessment`.

use std::error::Error;
use std::fmt::Write;
use std::fs;
use std::rc::Rc;

use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Fit, Settings, Timeline, library};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios/digests.txt");
const RELEASES_PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/release-digests.txt");

const RELEASES: [&str; 5] = ["2.8", "3.6", "3.9-zookeeper", "4.0", "4.4"];

/// The list, in the order of the previous one. New scenarios go to its end.
fn digests(previous: &str) -> Result<String, Box<dyn Error>> {
    let mut slugs: Vec<&str> = library::slugs().collect();
    slugs.sort_by_key(|slug| {
        previous.lines().take_while(|line| line.split(' ').next() != Some(slug)).count()
    });
    let mut list = String::new();
    for slug in slugs {
        let scenario = Rc::new(library::scenario(slug).ok_or(slug)?);
        for generation in Generation::ALL {
            let digests = of_run(&scenario, Settings::of_generation(generation))?;
            writeln!(list, "{slug} {generation} {digests}")?;
        }
    }
    Ok(list)
}

/// The playground's failures under all of [`RELEASES`], and each scenario of the library under one of them.
fn release_digests() -> Result<String, Box<dyn Error>> {
    let mut list = String::new();
    let chosen = RELEASES.map(|name| KafkaVersion::by_name(name).expect(name));
    let failures = Failure::all()
        .chain(Failure::of_application())
        .map(|it| (it.name, Some(it.scenario()), &chosen[..]));
    let one = |slug: &str| std::slice::from_ref(&chosen[slug.len() % chosen.len()]);
    let library = library::slugs().map(|slug| (slug, library::scenario(slug), one(slug)));
    for (slug, scenario, releases) in failures.chain(library) {
        let scenario = Rc::new(scenario.ok_or(slug)?);
        for settings in releases.iter().copied().map(Settings::of_kafka) {
            writeln!(list, "{slug} {} {}", settings.write(), of_run(&scenario, settings)?)?;
        }
    }
    Ok(list)
}

fn of_run(scenario: &Rc<Scenario>, settings: Settings) -> Result<String, Box<dyn Error>> {
    // As in `highwater run`, a script ends at a line that fails under its own settings.
    let run = match scenario.fit(&settings) {
        Fit::Changed => Timeline::run(Rc::clone(scenario), settings)?,
        _ => Timeline::run_strict(Rc::clone(scenario), settings)?,
    };
    Ok(format!("{:016x} {:016x}", run.last().digest(), run.last().events_digest()))
}

fn main() -> Result<(), Box<dyn Error>> {
    fs::write(PATH, digests(&fs::read_to_string(PATH)?)?)?;
    Ok(fs::write(RELEASES_PATH, release_digests()?)?)
}

#[test]
fn the_list_is_current() {
    let list = fs::read_to_string(PATH).unwrap();
    assert!(digests(&list).unwrap() == list, "out of date: cargo xtask generate");
}

#[test]
fn the_list_for_releases_is_current() {
    let list = fs::read_to_string(RELEASES_PATH).unwrap();
    assert!(release_digests().unwrap() == list, "out of date: cargo xtask generate");
}

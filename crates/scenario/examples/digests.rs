//! Writes `scenarios/digests.txt`: the digests of the last state and of the events of every run of the library.
//!
//! The browser tests compare WebAssembly with this list. What the runs do is pinned in the traces of `highwater-answers`.

use std::error::Error;
use std::fmt::Write;
use std::fs;
use std::rc::Rc;

use highwater_protocol::Generation;
use highwater_scenario::{Settings, Timeline, library};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../scenarios/digests.txt");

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
            let run = Timeline::run(Rc::clone(&scenario), Settings::of_generation(generation))?;
            let (state, events) = (run.last().digest(), run.last().events_digest());
            writeln!(list, "{slug} {generation} {state:016x} {events:016x}")?;
        }
    }
    Ok(list)
}

fn main() -> Result<(), Box<dyn Error>> {
    Ok(fs::write(PATH, digests(&fs::read_to_string(PATH)?)?)?)
}

#[test]
fn the_list_is_current() {
    let list = fs::read_to_string(PATH).unwrap();
    let is_current = digests(&list).unwrap() == list;
    assert!(is_current, "out of date: cargo run -p highwater-scenario --example digests");
}

//! Checkpoints, Docker Compose files and consumer groups, from their text to their explanation.

mod any_file;
mod checkpoints;
mod compose;
mod encodings;
mod groups;
mod inputs;
mod pastes;
mod properties;

use any_file::explain;
use highwater_cluster_check::files::{Error, Explanation, Input, Section};
use highwater_messages::Lang;
use proptest::test_runner::{Config, RngSeed};

fn read(text: &str) -> Option<Result<Explanation, Error>> {
    explain(&[Input::new("", text)], Lang::En)
}

#[track_caller]
fn sections(text: &str) -> Vec<Section> {
    read(text).expect(text).expect(text).sections
}

#[track_caller]
fn assert_says(text: &str, parts: &[&str]) {
    let said = read(text).expect(text).expect(text).to_text(Lang::En, true);
    for part in parts {
        assert!(said.contains(part), "no `{part}` in:\n{said}");
    }
}

#[track_caller]
fn assert_fails(text: &str, line: usize, cause: &str) {
    let error = read(text).expect(text).expect_err(text);
    assert!(error.line == line && error.message.contains(cause), "{error}\n{text}");
}

fn seeded() -> Config {
    Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() }
}

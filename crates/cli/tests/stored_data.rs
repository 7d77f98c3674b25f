//! Stored texts and links keep their statements, the times of their actions and their outcome.

use std::fs;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use expect_test::expect_file;
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::{FrameCause, Held, ScriptEnd, Settings, Timeline, failures, library};
use rayon::prelude::*;

const RELEASES: [&str; 7] =
    ["fdaeafd", "588ab220", "06841c04", "e6668579", "d00cf315", "ede79da1", "d0932af8"];

fn folder(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../stored-data").join(release)
}

/// Compares the rest of each row with what `pin` makes of the part before its first tab. Comments stay.
fn check(releases: &[&str], name: &str, pin: fn(&str, &str) -> String) {
    for release in releases {
        let path = folder(release).join(name);
        let stored = fs::read_to_string(&path).expect(name);
        let row = |row: &str| match row.split('\t').next() {
            Some(input) if !input.starts_with('#') => format!("{input}\t{}\n", pin(release, input)),
            _ => format!("{row}\n"),
        };
        assert!(stored.lines().count() >= 5, "{release}/{name}");
        expect_file![path].assert_eq(&stored.par_lines().map(row).collect::<String>());
    }
}

/// A release stores a text only if it differs from the one before.
fn stored_text(release: &str, name: &str) -> Scenario {
    let mut earlier = RELEASES.into_iter().rev().skip_while(|it| *it != release);
    let read = |it| fs::read_to_string(folder(it).join(format!("scenarios/{name}.hw"))).ok();
    Scenario::parse(&earlier.find_map(read).expect(name)).expect(name)
}

/// The statements as Highwater writes them, with the length of each quoted text in its place.
fn statements(scenario: &Scenario) -> String {
    let shorten = |line: &str| match line.trim().split_once('"') {
        Some((statement, text)) => format!("{statement}({})", text.chars().count()),
        None => line.trim().to_owned(),
    };
    let text = scenario.to_string();
    Vec::from_iter(text.lines().filter(|line| !line.is_empty()).map(shorten)).join("; ")
}

/// The time of each command in ms, and the outcome.
fn run_pin(run: &Timeline) -> String {
    let commands = run.frames().filter(|frame| matches!(frame.cause, FrameCause::Command(_)));
    let times = Vec::from_iter(commands.map(|frame| frame.at.to_string()));
    let it = run.outcome();
    let has_failed = run.expectations().iter().any(|one| one.held == Held::No)
        || *run.script_end() != ScriptEnd::Finished;
    let counts = [
        ("acknowledged", it.acknowledged),
        ("lost", it.lost),
        ("rejected", it.rejected),
        ("unknown", it.unknown),
        ("duplicated", it.duplicated),
        ("unprocessed", it.unprocessed),
        ("reprocessed", it.reprocessed),
        ("skipped", it.skipped),
        ("diverged", it.diverged.into()),
        ("offline", it.went_offline.into()),
        ("script-failed", has_failed.into()),
    ];
    let counts = counts.iter().filter(|(_, count)| *count > 0);
    format!(
        "{}\t{}",
        times.join(" "),
        Vec::from_iter(counts.map(|(name, count)| format!("{name}={count}"))).join(" ")
    )
}

#[test]
fn texts_keep_their_statements() {
    check(&RELEASES[..5], "statements.txt", |release, name| {
        statements(&stored_text(release, name))
    });
}

#[test]
fn texts_keep_the_times_of_their_actions_and_their_outcome() {
    check(&RELEASES[..5], "runs.txt", |release, row| {
        let (name, settings) = row.split_once(' ').expect(row);
        let (scenario, settings) =
            (stored_text(release, name), Settings::read(settings).expect(row));
        run_pin(&Timeline::run(Rc::new(scenario), settings).expect(row))
    });
}

#[test]
fn links_keep_their_statements_their_settings_their_times_and_their_outcome() {
    check(&RELEASES, "links.txt", |_, address| {
        let mut link = Link::read(address);
        let text = link.text.as_deref().map(str::to_owned).or_else(|| library::text(&link.slug));
        let text = text.as_deref().or(failures::text(&link.slug)).unwrap_or(library::FREE_PLAY);
        let scenario = Rc::new(Scenario::parse(text).expect(address));
        let (run, _) = link.play(Rc::clone(&scenario)).expect(address);
        let before = link.before.take();
        let settings = before.as_ref().map(|before| before.settings.into());
        let pinned = link.pinned.as_ref().map(|pinned| pinned.settings.into());
        let opened = Link { text: None, before: settings, pinned, ..link.clone() }.write();
        let mut pin = vec![opened.split_once('?').unwrap_or_default().1.to_owned(), run_pin(&run)];
        pin.extend(link.text.is_some().then(|| statements(&scenario)));
        if let Some(before) = before {
            pin.extend(before.cluster.as_deref().map(statements));
            let before = before.beside(&scenario).playing(&scenario);
            pin.push(run_pin(&Timeline::run(before.scenario, before.settings).expect(address)));
        }
        pin.extend(link.pinned.iter().filter_map(|it| it.cluster.as_deref().map(statements)));
        pin.extend(link.notes.iter().map(|note| format!("{note:?}")));
        pin.join("\t")
    });
}

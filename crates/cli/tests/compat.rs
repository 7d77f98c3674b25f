//! Texts, links and calls of a released version give what they gave then.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::rc::Rc;

use expect_test::expect_file;
use highwater_scenario::link::{Link, compression};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Settings, Timeline, failures, library};
use rayon::prelude::*;
use serde_json::Value;

const RELEASES: [&str; 5] = ["fdaeafd", "588ab220", "06841c04", "e6668579", "d00cf315"];

/// This release pins only stored data.
const STORED_DATA: &str = "ede79da1";

fn play(text: &str, settings: &str) -> Option<Timeline> {
    Timeline::run(Rc::new(Scenario::parse(text).ok()?), Settings::read(settings).ok()?).ok()
}

/// The link after it has been opened, and its run.
fn open(address: &str) -> Option<(Link, Timeline, usize)> {
    let mut link = Link::read(address);
    let text = link.text.as_deref().map(str::to_owned).or_else(|| built_in(&link.slug));
    let text = text.as_deref().unwrap_or(library::FREE_PLAY);
    let (run, at) = link.play(Rc::new(Scenario::parse(text).ok()?)).ok()?;
    Some((link, run, at))
}

fn folder(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../compat").join(release)
}

fn read(release: &str, name: &str) -> String {
    fs::read_to_string(folder(release).join(name)).expect(name)
}

/// A release stores a text only if it differs from the one before.
fn released_text(release: &str, name: &str) -> String {
    let mut earlier = RELEASES.into_iter().rev().skip_while(|it| *it != release);
    earlier
        .find_map(|it| fs::read_to_string(folder(it).join(format!("scenarios/{name}.hw"))).ok())
        .expect(name)
}

/// The lines below a file's heading.
fn rows(release: &str, name: &str) -> Vec<String> {
    let rows: Vec<String> = read(release, name).lines().skip(1).map(str::to_owned).collect();
    assert!(rows.len() >= 50, "{release}/{name}");
    rows
}

/// Today's text of a scenario of the library or the playground.
fn built_in(slug: &str) -> Option<String> {
    library::text(slug).or_else(|| failures::text(slug).map(str::to_owned))
}

/// What differs from each release, below its name.
fn by_release(releases: &[&str], changes: fn(&str) -> String) -> String {
    releases.par_iter().map(|release| format!("# {release}\n{}", changes(release))).collect()
}

#[test]
fn released_texts_and_todays_library_play_the_released_runs() {
    expect_file!["../../../compat/corrected.txt"].assert_eq(&by_release(&RELEASES, changed_runs));
}

fn changed_runs(release: &str) -> String {
    let mut changed = String::new();
    for row in rows(release, "runs.txt") {
        let fields: Vec<&str> = row.splitn(3, ' ').collect();
        let released = released_text(release, fields[0]);
        // A text with a user's actions keeps the name of the scenario that it began as.
        let current = built_in(Scenario::parse(&released).expect(&row).slug())
            .filter(|_| !fields[0].starts_with("user-actions"));
        for (text, source) in [released].into_iter().chain(current).zip(["released", "library"]) {
            let run = play(&text, fields[1]).expect(&row);
            let captions: Vec<usize> = run.narrations().map(|(position, _)| position).collect();
            let found = format!("{:016x} {captions:?}", run.fingerprint());
            let failed = run.expectations().iter().any(|one| one.held == Held::No)
                || *run.script_end() != ScriptEnd::Finished;
            if found != fields[2] || failed {
                let note = if failed { " FAILS" } else { "" };
                changed += &format!("{} {} {source} {found}{note}\n", fields[0], fields[1]);
            }
        }
    }
    changed
}

#[test]
fn released_links_open_the_same_moment() {
    let releases = [&RELEASES[..], &[STORED_DATA]].concat();
    expect_file!["../../../compat/corrected-links.txt"]
        .assert_eq(&by_release(&releases, changed_links));
}

fn changed_links(release: &str) -> String {
    let mut changed = String::new();
    for row in rows(release, "links.txt") {
        let (address, expected) = row.split_once(' ').expect(&row);
        let (link, run, at) = open(address).expect(address);
        let moment = run.state_at(at).events_digest();
        let mut found = format!("{:016x} {moment:016x}", run.fingerprint());
        if let Some(settings) = link.before {
            let scenario = match &link.before_cluster {
                Some(cluster) => cluster.in_failure_of(run.model()),
                None => Scenario::clone(run.model()),
            };
            let before = Timeline::run(Rc::new(scenario), settings).expect(address);
            found += &format!(" {:016x}", before.fingerprint());
        }
        found.extend(link.shown.map(|site| format!(" {}", site.name())));
        found.extend(link.step.map(|number| format!(" step={number}")));
        if found != expected || !link.notes.is_empty() {
            changed += &format!("{address} {found} {:?}\n", link.notes);
        }
    }
    changed
}

/// A fingerprint covers the events, but not every statement: two sizes of a load can give the same events.
#[test]
fn stored_links_keep_every_statement_of_both_clusters() {
    let mut with_cluster = 0;
    for row in rows(STORED_DATA, "links.txt") {
        let address = row.split(' ').next().expect(&row);
        let mut link = Link::read(address);
        let text = link.text.clone().expect(address);
        let (run, _) = link.play(Rc::new(Scenario::parse(&text).expect(address))).expect(address);
        // The page writes a user's waits in milliseconds.
        assert_eq!(run.model().to_string(), text.replace("000ms\n", "s\n"), "{address}");
        let stored = address.split('&').find_map(|part| part.strip_prefix("before-cluster="));
        let stored = stored.map(|value| compression::expand(value).expect(address));
        with_cluster += usize::from(stored.is_some());
        assert_eq!(link.before_cluster.map(|cluster| cluster.to_string()), stored, "{address}");
    }
    assert_eq!(with_cluster, 22);
}

fn collect_keys(value: &Value, path: &str, keys: &mut BTreeSet<String>) {
    for (key, value) in value.as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        collect_keys(value, &path, keys);
        keys.insert(path);
    }
    for item in value.as_array().into_iter().flatten() {
        collect_keys(item, &format!("{path}[]"), keys);
    }
}

#[test]
fn released_calls_keep_their_exit_codes_and_json_keys() {
    expect_file!["../../../compat/corrected-calls.txt"]
        .assert_eq(&by_release(&RELEASES, changed_calls));
}

/// The calls whose exit code differs. Their JSON must still have every released key.
fn changed_calls(release: &str) -> String {
    let mut changed = String::new();
    let temporary = Path::new(env!("CARGO_TARGET_TMPDIR")).join(release);
    if temporary.exists() {
        fs::remove_dir_all(&temporary).expect("the output of an earlier run can be removed");
    }
    fs::create_dir(&temporary).expect("the folder can be created");
    let argument = |word: &str| word.replace("$TMP", &temporary.to_string_lossy());
    for row in rows(release, "cli.txt") {
        let fields: Vec<&str> = row.split('\t').collect();
        let call = fields[0];
        let mut command = Command::new(env!("CARGO_BIN_EXE_highwater"));
        command.args(call.split(' ').map(argument)).current_dir(folder(release));
        let output = command.output().expect(call);
        let code = output.status.code().expect(call).to_string();
        if code != fields[1] {
            changed += &format!("{call}\t{code}\n");
        }
        let Some(released) = fields.get(2) else { continue };
        let mut keys = BTreeSet::new();
        collect_keys(&serde_json::from_slice(&output.stdout).expect(call), "", &mut keys);
        let missing: Vec<&str> = released.split(' ').filter(|key| !keys.contains(*key)).collect();
        assert!(missing.is_empty(), "{release}: {call}: {missing:?}");
    }
    changed
}

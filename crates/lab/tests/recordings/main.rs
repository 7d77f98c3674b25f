//! The engine does what real clusters did: every recording is played again.

mod known;
mod steps;

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use highwater_lab::resolve::without_roles;
use highwater_lab::witness::Witness;
use highwater_lab::{compare, engine, page};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline, library};
use highwater_test_support::sample;

/// The recordings of the project, or those in `HIGHWATER_RECORDINGS`.
fn recordings() -> Vec<PathBuf> {
    let own = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../recordings");
    let folder = env::var_os("HIGHWATER_RECORDINGS").map_or_else(own, PathBuf::from);
    let releases = fs::read_dir(&folder).expect("there are recordings").flatten();
    let files = releases.flat_map(|release| fs::read_dir(release.path()).into_iter().flatten());
    let mut files: Vec<PathBuf> = files.flatten().map(|file| file.path()).collect();
    files.retain(|file| file.is_file());
    files.sort();
    files
}

fn read(file: &Path) -> Witness {
    let text = fs::read_to_string(file).expect("a recording can be read");
    Witness::read(&text).unwrap_or_else(|wrong| panic!("{}: {wrong}", file.display()))
}

#[test]
fn the_engine_does_what_real_clusters_did() {
    let mut wrong = Vec::new();
    let recordings = recordings();
    for file in &recordings {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        let real = read(file);
        let differences = compare::differences(&real, &page::replay(&real).expect(&name));
        let differences = known::unexpected(&name, differences);
        wrong.extend(differences.into_iter().map(|line| format!("{name}: {line}")));
    }
    assert!(!recordings.is_empty());
    assert!(wrong.is_empty(), "{} differences:\n{}", wrong.len(), wrong.join("\n"));
}

/// Scenarios outside the library, each beside its recording.
#[test]
fn the_engine_agrees_with_the_recorded_cases() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../recordings/cases");
    let releases = fs::read_dir(folder).unwrap().flatten();
    let files = releases.flat_map(|release| fs::read_dir(release.path()).unwrap().flatten());
    let scripts: Vec<PathBuf> =
        files.map(|file| file.path()).filter(|path| path.extension().unwrap() == "hw").collect();
    let mut wrong = Vec::new();
    for script in &scripts {
        let name = script.file_name().unwrap().to_string_lossy();
        let scenario = Rc::new(Scenario::parse(&fs::read_to_string(script).unwrap()).expect(&name));
        let run = engine::run(&scenario, scenario.kafka(), Settings::NONE, false).unwrap();
        let predicted = engine::record(&Rc::new(without_roles(&run)), scenario.kafka()).unwrap();
        let real = read(&script.with_extension("txt"));
        let mut found = known::unexpected(&name, compare::differences(&real, &predicted));
        let failed = run.expectations().iter().filter(|it| it.held == Held::No);
        found.extend(failed.map(|it| format!("line {} does not hold", it.line)));
        if *run.script_end() != ScriptEnd::Finished {
            found.push(format!("{:?}", run.script_end()));
        }
        wrong.extend(found.iter().map(|line| format!("{name}: {line}")));
    }
    assert!(!scripts.is_empty());
    assert!(wrong.is_empty(), "{} differences:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn a_page_shows_the_newest_recording_beside_the_engine() {
    let recorded = |release| {
        let head = format!("scenario wait-or-lose?rf=2&min=2\ngeneration strict\nkafka {release}");
        Witness::read(&format!("{head}\ndate 2026-01-02\n\nheard\n  m2: <recorded>\n")).unwrap()
    };
    let recordings = ["4.4.0", "3.9.1"].map(recorded);
    let [(real, others)] = &page::newest(&recordings)[..] else { panic!("expected one page") };
    let html = page::comparison(real, &page::replay(real).unwrap(), others);
    for part in [
        "<th>Apache Kafka 4.4.0",
        "the same on Apache Kafka 3.9.1",
        "2026-01-02에",
        "<td>m2: &lt;recorded&gt;<td>",
        "NOT_ENOUGH_REPLICAS",
        "href=\"../#wait-or-lose?rf=2&amp;min=2\"",
    ] {
        assert!(html.contains(part), "{part} is not in {html}");
    }
    assert!(page::marks(&recordings).contains("/wait-or-lose.rf-2.min-2.strict.html"));
}

/// What a cluster is given to play is the very run that a reader sees.
#[test]
fn a_resolved_script_plays_the_same_run() {
    for slug in sample(library::slugs()) {
        let scenario = Rc::new(library::scenario(slug).expect(slug));
        for settings in ["", "rf=1&min=1", "rf=2&unclean=on", "rf=5&min=3&acks=1"] {
            let overrides = Settings::read(settings).expect(settings);
            let run = engine::run(&scenario, scenario.kafka(), overrides, false).expect(slug);
            let again = Timeline::run(Rc::new(without_roles(&run)), Settings::NONE).expect(slug);
            assert_eq!(
                again.last().verdicts().len(),
                run.last().verdicts().len(),
                "{slug}?{settings}"
            );
            assert_eq!(again.fingerprint(), run.fingerprint(), "{slug}?{settings}");
        }
    }
}

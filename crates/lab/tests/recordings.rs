//! The engine does what real clusters did: every recording is played again.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use expect_test::expect_file;
use highwater_lab::resolve::resolved;
use highwater_lab::witness::Witness;
use highwater_lab::{compare, engine, page};
use highwater_protocol::Generation;
use highwater_scenario::link::RunLink;
use highwater_scenario::{Overrides, Timeline, conformance, library, parse};

/// The recordings of the project, or those in `HIGHWATER_RECORDINGS`.
fn recordings() -> Vec<PathBuf> {
    let own = || Path::new(env!("CARGO_MANIFEST_DIR")).join("../../recordings");
    let folder = env::var_os("HIGHWATER_RECORDINGS").map_or_else(own, PathBuf::from);
    let releases = fs::read_dir(&folder).expect("there are recordings").flatten();
    let files = releases.flat_map(|release| fs::read_dir(release.path()).into_iter().flatten());
    let mut files: Vec<PathBuf> = files.flatten().map(|file| file.path()).collect();
    files.sort();
    files
}

fn read(file: &Path) -> Witness {
    let text = fs::read_to_string(file).expect("a recording can be read");
    Witness::read(&text).unwrap_or_else(|wrong| panic!("{}: {wrong}", file.display()))
}

/// What the engine does in the scenario of a recording.
fn played_here(real: &Witness) -> Witness {
    let link = RunLink::read(&real.played.scenario);
    let slug = &link.slug;
    let text = library::text(slug).or_else(|| conformance::text(slug).map(str::to_owned));
    let text = text.unwrap_or_else(|| panic!("there is no scenario `{slug}`"));
    let scenario = Rc::new(parse(&text).expect("the library can be read"));
    let generation = Generation::by_name(&real.played.generation).expect("it names a generation");
    let run =
        engine::play(&scenario, generation, link.overrides, real.played.is_second).expect(slug);
    engine::witness(&Rc::new(resolved(&run)), generation).expect("the library can be played")
}

#[test]
fn the_engine_does_what_real_clusters_did() {
    let mut wrong = Vec::new();
    let recordings = recordings();
    for file in &recordings {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        let real = read(file);
        let differences = compare::differences(&real, &played_here(&real));
        wrong.extend(differences.into_iter().map(|line| format!("{name}: {line}")));
    }
    assert!(!recordings.is_empty());
    assert!(wrong.is_empty(), "{} differences:\n{}", wrong.len(), wrong.join("\n"));
}

/// The page shows a mark where there is a recording, and leads to what the cluster wrote.
#[test]
fn the_pages_about_recordings_are_up_to_date() {
    if env::var_os("HIGHWATER_RECORDINGS").is_some() {
        return;
    }
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/played");
    let real: Vec<Witness> = recordings().iter().map(|file| read(file)).collect();
    for (real, others) in page::newest(&real) {
        expect_file![folder.join(format!("{}.html", real.played.name()))].assert_eq(&page::page(
            real,
            &played_here(real),
            &others,
        ));
    }
    expect_file![folder.join("marks.css")].assert_eq(&page::marks(&real));
}

/// What a cluster is given to play is the very run that a reader sees.
#[test]
fn a_resolved_script_plays_the_same_run() {
    for slug in library::slugs() {
        let scenario = Rc::new(library::load(slug).expect(slug));
        for settings in ["", "rf=1&min=1", "rf=2&unclean=on", "rf=5&min=3&acks=1"] {
            let overrides = Overrides::read(settings).expect(settings);
            let run = engine::play(&scenario, scenario.generation, overrides, false).expect(slug);
            let again = Timeline::play(Rc::new(resolved(&run)), Overrides::NONE).expect(slug);
            assert_eq!(
                again.last().verdicts().len(),
                run.last().verdicts().len(),
                "{slug}?{settings}"
            );
            assert_eq!(again.fingerprint(), run.fingerprint(), "{slug}?{settings}");
        }
    }
}

//! The table, the grid, the stress test and the result on three combined nodes with a static quorum.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Severity};
use highwater_assessment::notices;
use highwater_messages::Lang::En;
use highwater_messages::Locale;
use highwater_playground::intent::Intent;
use highwater_playground::recommendation;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Settings, Timeline, library};
use highwater_storyboard::label::CellLabel;
use highwater_storyboard::result::RunResult;
use highwater_trials::caveats;
use highwater_trials::comparison::{FailureResult, FailureResults};
use highwater_trials::stress;
use highwater_trials::stress::{Incidents, Mix};

use crate::tradeoffs::play_table;

fn cluster(kafka: &str) -> Scenario {
    let text = format!(
        "scenario my-cluster\ncluster kafka={kafka} brokers=1,2,3 process.roles=broker,controller quorum=static\n\
         topic orders rf=3 min.insync.replicas=2\ntraffic 1/s"
    );
    Scenario::parse(&text).unwrap()
}

#[test]
fn the_table_decides_every_failure_and_calls_no_race_safe() {
    for kafka in ["3.6", "3.9", "4.1", "4.4"] {
        let scenarios = FailureResults::scenarios(Some(&cluster(kafka)));
        let table = play_table(&scenarios, Settings::NONE, Settings::NONE).unwrap();
        for row in &table.rows {
            let (title, label) = (row.failure.title(En), CellLabel::of(&row.cell, En));
            let result = FailureResult::of(&row.cell);
            assert!(
                !matches!(result, FailureResult::Undecided | FailureResult::NotApplicable),
                "{kafka} {title}"
            );
            let is_race =
                title.to_lowercase().contains("two disks die") || title.starts_with("Stale");
            assert_eq!(row.cell.depends_on_timing(), is_race, "{kafka} {title}");
            if is_race {
                assert!(result != FailureResult::Survived && label.severity == Severity::Loss);
                assert!(
                    label.details.into_iter().chain([label.headline]).any(|text| [
                        "depends on timing",
                        "metadata at risk too"
                    ]
                    .contains(&&*text))
                );
            }
        }
        assert!(table.survival(En).contains("In 3 failures the outcome depends on timing."));
        assert!(caveats::of_table(&table, En).concat().contains("one at a time"));
    }
}

#[test]
fn a_survived_race_gets_the_order_of_starts_and_no_better_setting() {
    let scenario = Rc::new(Failure::named("first-two-disks-die").unwrap().on(&cluster("4.4")));
    let run = Timeline::run(Rc::clone(&scenario), Settings::NONE).unwrap();
    let assessment = Assessment::of(&run);
    assert_eq!(FailureResult::of(&assessment), FailureResult::DependsOnTiming);
    assert!(RunResult::of(&run).unwrap().lines(En)[0].sentence().contains("depends on timing"));
    assert!(
        notices::metadata_race(&run, En)
            .unwrap()
            .contains("node 3, then start node 2, and node 1 only")
    );
    assert!(caveats::of_grid(&run, &[assessment], En).concat().contains("one at a time"));
    let play = |settings: &Settings| Assessment::play(&scenario, *settings).ok();
    assert_eq!(
        recommendation::recommend(&scenario, &Settings::NONE, play, En).unwrap().change,
        None
    );
}

#[test]
fn lost_metadata_has_a_cause() {
    let run = Timeline::run(
        Rc::new(library::scenario("emptied-nodes-together").unwrap()),
        Settings::NONE,
    )
    .unwrap();
    let result = RunResult::of(&run).unwrap();
    assert_eq!(result.lines(En)[0].sentence(), "The cluster metadata is lost.");
    assert!(
        result
            .cause_sentence(&Locale::of(En, run.last()))
            .contains("controller 2 was elected without the metadata")
    );
}

#[test]
fn the_stress_test_counts_lost_metadata_and_races() {
    let incidents = Incidents {
        seed: 1,
        mix: Mix::default()
            .with_weights([("lost-disk", 10), ("maintenance", 0), ("power-cut", 0)])
            .unwrap(),
    };
    let (cluster, position) = (cluster("4.4"), [Position { rf: 3, min_isr: 2, unclean: false }]);
    let trials = Vec::from_iter((1..=60).flat_map(|number| {
        stress::play_scenario(
            incidents.scenario_on(Some(&cluster), number),
            &position,
            &Settings::NONE,
        )
    }));
    assert!(
        trials.iter().any(|trial| trial.loses_metadata)
            && trials.iter().any(|trial| trial.depends_on_timing)
    );
    for trial in trials.iter().filter(|trial| trial.loses_metadata || trial.depends_on_timing) {
        assert_ne!(trial.has_loss(), trial.is_undecided, "{trial:?}");
    }
}

#[test]
fn a_dynamic_quorum_without_a_majority_of_disks_is_harm() {
    let text = "scenario s\ncluster kafka=4.4 brokers=3 controllers=3\ntopic t rf=3\nstop c2 crash\nstop c3 crash\nreplace-disk c2\n";
    let summary = |text: &str| {
        Assessment::play(&Rc::new(Scenario::parse(text).unwrap()), Settings::NONE)
            .unwrap()
            .summary(En)
    };
    assert!(!summary(text).contains("too few voters"));
    assert!(summary(&format!("{text}replace-disk c3")).contains("too few voters"));
}

#[test]
fn no_position_of_the_minimum_survives_finalizing() {
    let scenario = Rc::new(library::scenario("finalize-lowers-minimum").unwrap());
    for settings in ["min=1", "min=2", "min=3"] {
        assert!(
            Assessment::play(&scenario, Settings::read(settings).unwrap()).unwrap().harms_records(),
            "{settings}"
        );
    }
}

#[test]
fn playback_stays_at_the_loss() {
    let text = "scenario s;cluster kafka=4.4 brokers=3 controllers=1 quorum=static;topic t rf=3;traffic 1/s;stop c1 crash;replace-disk c1;start c1;wait 10s";
    let encoded = text.replace(';', "%0A").replace(' ', "%20").replace('=', "%3D");
    let mut store = crate::intents::open(&format!("own-text?text={encoded}"), []);
    for _ in 0..300 {
        if !store.is_playing() && store.position() < store.timeline().len() {
            store.apply(Intent::TogglePlay);
        }
        store.apply(Intent::Tick(200));
    }
    assert!(
        !store.is_playing()
            && store.timeline().state_at(store.position()).metadata_loss().is_some()
    );
}

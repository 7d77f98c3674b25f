//! A sweep reuses a run for the position with unclean election. Playing that position must give the same run.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, SetupSummary};
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Settings, Timeline, library};
use highwater_trials::stress::Incidents;

/// Returns how many runs are reused, after comparing each with the run that it replaces.
fn reused_runs(scenario: Scenario, base: &str, sizes: &[(u8, u8)]) -> usize {
    let (scenario, base) = (Rc::new(scenario), Settings::read(base).unwrap());
    let play = |settings| Timeline::run_to_end(Rc::clone(&scenario), settings).unwrap();
    let mut count = 0;
    for &(rf, min_isr) in sizes {
        let [clean, unclean] =
            [false, true].map(|unclean| Position { rf, min_isr, unclean }.apply(&scenario, &base));
        let reused = play(clean);
        if reused.is_same_with_unclean_election(&unclean) {
            let (played, mut assessment) = (play(unclean), Assessment::of(&reused));
            assessment.setup = SetupSummary::of(&reused, &unclean);
            assert_eq!(
                (reused.fingerprint(), assessment),
                (played.fingerprint(), Assessment::of(&played)),
                "{} with {}",
                scenario.slug(),
                unclean.write()
            );
            count += 1;
        }
    }
    count
}

#[test]
fn a_reused_run_of_the_library_equals_the_played_one() {
    let reused =
        |slug| reused_runs(library::scenario(slug).unwrap(), "", &[(2, 1), (3, 2), (4, 2)]);
    assert!(library::slugs().map(reused).sum::<usize>() > 50);
}

#[test]
fn a_reused_run_of_an_incident_equals_the_played_one() {
    for base in ["gen=kip101", "kafka=2.8", "kafka=3.6", "kafka=4.4&acks=1"] {
        let reused =
            |number| reused_runs(Incidents::default().scenario(number), base, &[(2, 1), (3, 1)]);
        let count: usize = (1..=25).map(reused).sum();
        assert!((10..50).contains(&count), "{count} with {base}");
    }
}

#[test]
fn a_run_is_not_reused_if_its_script_depends_on_the_setting() {
    let reused = |script: &str| {
        let text = format!(
            "scenario test\ncluster brokers=4 kafka=4.4\ntopic orders rf=3\n{script}\nwait 1s\n"
        );
        reused_runs(Scenario::parse(&text).expect(&text), "", &[(2, 1)])
    };
    assert_eq!(reused("stop 1 crash"), 1);
    for script in [
        "stop 1 crash in unclean.leader.election.enable=true",
        "set orders unclean.leader.election.enable=true",
        "cancel reassignment",
    ] {
        assert_eq!(reused(script), 0, "{script}");
    }
}

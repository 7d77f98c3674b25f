//! The stress test's incidents and statistics.

use std::rc::Rc;

use highwater_protocol::KafkaVersion;
use highwater_scenario::Settings;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::Position;
use highwater_storyboard::Storyboard;
use highwater_storyboard::cause::Cause;
use highwater_test_support::{in_turn, load_seeds};
use highwater_trials::stress::{Estimate, Fault, Incidents, Mix, Trial, play};

fn at(rf: u8, min_isr: u8, unclean: bool) -> Position {
    Position { rf, min_isr, unclean }
}

#[test]
fn an_incident_opens_as_the_run_that_was_counted() {
    let (incidents, position) = (Incidents { seed: 7, ..Incidents::default() }, at(2, 1, true));
    let mut losses = 0;
    for number in 1..=30 {
        let text = incidents.scenario(number).to_string();
        let scenario = Rc::new(Scenario::parse(&text).expect(&text));
        let settings = position.apply(&scenario, &Settings::NONE);
        let outcome = Timeline::run(scenario, settings).unwrap().outcome();
        let trial = play(&incidents, number, &[position], &Settings::NONE)[0];
        assert_eq!(
            (trial.lost, trial.without_writes),
            (outcome.lost, outcome.without_writes),
            "{text}"
        );
        losses += u32::from(trial.lost > 0);
    }
    assert!(losses > 0);
}

#[test]
fn the_mix_decides_which_faults_occur() {
    let only = |kept: Fault| {
        let weights = Fault::ALL.map(|fault| (fault.name(), u8::from(fault == kept)));
        let mix = Mix::default().with_weights(weights).unwrap().with_max_faults(2).unwrap();
        (1..=20)
            .map(|number| Incidents { seed: 1, mix }.scenario(number).to_string())
            .collect::<Vec<_>>()
    };
    let words = [" crash", " power-cut", "replace-disk", "isolate", "slow", " clean"];
    for (fault, word) in Fault::ALL.into_iter().zip(words) {
        for text in only(fault) {
            let found: Vec<&str> = words.into_iter().filter(|it| text.contains(it)).collect();
            assert_eq!(
                found,
                if fault == Fault::LostDisk { vec![" crash", word] } else { vec![word] }
            );
            assert!(text.matches("\nstop ").count() <= 2, "{text}");
        }
    }
    assert!(Mix::default().with_weights(Fault::ALL.map(|fault| (fault.name(), 0))).is_err());
}

fn estimate(lost: u32, undecided: u32, total: u32) -> Estimate {
    let trial = |index: u32| Trial {
        lost: u64::from(index < lost),
        lost_bytes: 0,
        without_writes: if index.is_multiple_of(2) { 10_000 } else { 30_000 },
        is_undecided: (lost..lost + undecided).contains(&index),
        ..Trial::default()
    };
    Estimate::of((0..total).map(trial)).unwrap()
}

#[test]
fn no_loss_in_a_sample_is_not_no_risk() {
    // Wilson intervals: 0 to 3.7 %, and 13.3 to 28.9 %.
    assert_eq!(estimate(0, 0, 100).loss_interval, (0, 4));
    assert_eq!(estimate(20, 0, 100).loss_interval, (13, 29));
    assert_eq!(estimate(0, 20, 100).loss_interval, (0, 29));
    assert_eq!(estimate(1, 0, 1_000).share_text(), "<1%");
    // The standard deviation is 10.05 s, and the standard error a tenth of that.
    let times = estimate(0, 0, 100);
    assert_eq!((times.without_writes, times.without_writes_margin), (20_000, 1_970));
}

mod large {
    use super::*;

    #[test]
    fn replicas_a_minimum_and_clean_elections_each_prevent_losses() {
        let positions = [
            at(1, 1, false),
            at(2, 1, false),
            at(4, 1, false),
            at(3, 1, false),
            at(3, 2, false),
            at(3, 1, true),
        ];
        let mut losses = [0; 6];
        for number in 1..=300 {
            let trials = play(&Incidents::default(), number, &positions, &Settings::NONE);
            for (count, trial) in losses.iter_mut().zip(trials) {
                assert!(!trial.is_undecided, "incident {number}");
                *count += u32::from(trial.lost > 0);
            }
        }
        let [one, two, four, min_1, min_2, unclean] = losses;
        assert!(one > two && two > four && min_1 > min_2 && unclean > min_1, "{losses:?}");
    }
}

#[test]
fn at_most_one_in_twenty_losses_has_no_cause() {
    let (incidents, mut losses, mut unexplained) = (Incidents::default(), 0, Vec::new());
    for number in load_seeds(140) {
        let scenario = Rc::new(incidents.scenario(number as u32 + 1));
        for position in in_turn(number as usize, 5, Position::all()) {
            let settings = position.apply(&scenario, &Settings::of_kafka(KafkaVersion::latest()));
            if Timeline::run_to_end(Rc::clone(&scenario), settings).unwrap().outcome().lost > 0 {
                let run = Timeline::run(Rc::clone(&scenario), settings).unwrap();
                losses += 1;
                if Storyboard::new(run, None).cause().and_then(Cause::question).is_none() {
                    unexplained.push((number + 1, settings.write()));
                }
            }
        }
    }
    assert!(losses > 0 && 20 * unexplained.len() <= losses, "of {losses}: {unexplained:?}");
}

//! Where brokers are interchangeable, the answer is the same: kind, faults and steps, in everything that can be searched
//! either way.

use highwater_explorer::kafka::{AnyOrder, Disturbance, Forbidden, Kafka, Settings, usual_budget};
use highwater_explorer::search::{Budget, FaultLimits, Status, Walk};
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_test_support::sample;

const QUESTIONS: [Forbidden; 4] = [
    Forbidden::AckedRecordLost,
    Forbidden::ConsumedRecordLost,
    Forbidden::Diverged,
    Forbidden::HighWatermarkWentBack,
];

/// Compares both searches. Says whether the one in any order had an answer of its own.
fn agree(settings: Settings, question: Forbidden, faults: FaultLimits) -> bool {
    let budget = Budget { faults, ..usual_budget(0) };
    let kafka = Kafka::new(settings, question).expect("settings that can be explored");
    let mut plain = Walk::new(kafka.clone(), budget);
    let expected = plain.run_to_answer();
    let mut any = Walk::new(AnyOrder::new(kafka).expect("it names nobody"), budget);
    let status = any.run_to_answer();
    let context = format!("{settings:?} {question:?} {faults:?}");
    let length = |faults: u32, steps: usize| (faults, steps);
    let shortest = plain.violation(0).map(|found| length(found.faults, found.steps.len()));
    if status == Status::Exhausted {
        assert_eq!((expected, shortest), (status, None), "{context}");
        return true;
    }
    let found = any.violation(0).expect("it was reported");
    let here = length(found.faults, found.steps.len());
    // More can happen in any order, so nothing is shorter in Kafka.
    assert!(shortest.is_none_or(|shortest| here <= shortest), "{context}");
    let Some(steps) = any.model().as_in_kafka(&found) else { return false };
    assert_eq!((Some(here), steps.len()), (shortest, here.1), "{context}");
    true
}

fn settings(generation: Generation, replicas: u8, min_insync_replicas: u8) -> Settings {
    let usual = Settings::usual(generation);
    Settings { replication_factor: replicas, min_insync_replicas, records: 1, ..usual }
}

#[test]
fn unclean_elections_and_free_faults_change_nothing_about_it() {
    let free = usual_budget(1).faults.with_free(Disturbance::CLEAN_STOP);
    for generation in sample(Generation::ALL) {
        let settings = settings(generation, 3, 2);
        let unclean = Settings { unclean: UncleanElection::Enabled, ..settings };
        agree(unclean, Forbidden::AckedRecordLost, usual_budget(2).faults);
        agree(settings, Forbidden::AckedRecordLost, free);
    }
}

#[test]
fn questions_about_one_course_of_events_are_left_to_the_other_search() {
    for question in [Forbidden::WriteBlocked, Forbidden::Unrecoverable] {
        let kafka = Kafka::new(settings(Generation::Elr, 3, 2), question).expect("as above");
        assert!(AnyOrder::new(kafka).is_none());
    }
}

#[test]
fn five_replicas_are_seen_whole() {
    let kafka = Kafka::new(settings(Generation::Elr, 5, 2), Forbidden::AckedRecordLost);
    let any = AnyOrder::new(kafka.expect("as above")).expect("it names nobody");
    let mut search = Walk::new(any, usual_budget(2));
    assert_eq!(search.run_to_answer(), Status::Exhausted);
}

mod large {
    use super::*;

    #[test]
    fn two_faults_among_three_replicas_have_the_same_answer_in_every_generation() {
        let (mut all, mut own) = (0, 0);
        for generation in Generation::ALL {
            for min in 1..=3 {
                for question in QUESTIONS {
                    let faults = usual_budget(2).faults;
                    all += 1;
                    own += u32::from(agree(settings(generation, 3, min), question, faults));
                }
            }
        }
        // Where it has none, the other search must be asked; that should be seldom.
        assert!(all * 9 / 10 <= own, "{own} of {all}");
    }
}

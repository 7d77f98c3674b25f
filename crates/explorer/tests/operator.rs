//! What an operator does to a partition: the hazards that were seen on clusters of Kafka 4.4 are found, by the operations
//! that they take, and every schedule happens in the engine as well.
//!
//! All of them come from members of the ELR that are replicas no longer, or from an ELR that is gone.

use highwater_explorer::kafka::{
    Disturbance, Forbidden, Kafka, MoveTarget, Settings, Step, usual_budget,
};
use highwater_explorer::search::{Budget, FaultLimits, Status, Walk};
use highwater_protocol::{BrokerId, Generation};

use crate::support;

/// Faults and operations of a schedule with the fewest, and its steps as words; `None` if there is none within the bounds.
type Least = Option<(u32, u32, Vec<String>)>;

/// Searches, and plays what was found in the engine.
fn least(
    generation: Generation,
    question: Forbidden,
    faults: FaultLimits,
    operations: FaultLimits,
) -> Least {
    let settings = Settings { records: 1, ..Settings::usual(generation) };
    let budget = Budget { faults, operations, ..Budget::unlimited() };
    let kafka = Kafka::within(settings, question, &budget).expect("three replicas");
    let mut search = Walk::new(kafka.clone(), budget);
    match search.run_to_answer() {
        Status::Violated(property) => {
            let trace = search.violation(property).expect("it was reported");
            check(&kafka, &trace.actions());
            let words = trace.actions().iter().map(Step::to_string).collect();
            Some((trace.faults, trace.operations, words))
        }
        Status::Exhausted => None,
        other => panic!("{other:?}"),
    }
}

/// The engine comes to the same states and to the same verdict.
fn check(kafka: &Kafka, steps: &[Step]) {
    let said = support::replay(kafka, steps).and_then(|mut played| played.says(kafka.question()));
    assert_eq!(said, Ok(true), "{steps:?}");
}

fn operations(total: u8) -> FaultLimits {
    FaultLimits::of_any_kind(total).with(Disturbance::RECONFIGURATION, 0)
}

fn one_crash() -> FaultLimits {
    FaultLimits { total: 1, ..FaultLimits::NONE.with(Disturbance::CRASH, 1) }
}

fn words(steps: &[&str]) -> Vec<String> {
    steps.iter().map(|step| (*step).to_owned()).collect()
}

/// The second partition of a topic: the first one has enough replicas for both.
#[test]
fn with_elr_two_moves_and_a_stop_in_order_lose_an_acknowledged_record() {
    let found =
        least(Generation::Elr, Forbidden::AckedRecordLost, FaultLimits::NONE, operations(3));
    let steps = words(&["write", "reassign 0", "reassign 1", "clean-stop 0"]);
    assert_eq!(found, Some((0, 3, steps)));
}

#[test]
fn with_elr_a_partition_of_one_replica_stays_without_a_leader_after_a_crash() {
    let found = least(Generation::Elr, Forbidden::Unrecoverable, one_crash(), operations(1));
    assert_eq!(found, Some((1, 1, words(&["reassign 0", "crash 0"]))));
}

/// Everybody stops in order and has everything, and whoever knew that is forgotten.
#[test]
fn with_elr_a_lowered_minimum_in_an_outage_leaves_nobody_to_lead() {
    let outage = FaultLimits::of_any_kind(4).with(Disturbance::REASSIGNMENT, 0);
    let found = least(
        Generation::Elr,
        Forbidden::Unrecoverable,
        FaultLimits::NONE,
        outage.with(Disturbance::RECONFIGURATION, 1),
    );
    let (faults, operations, steps) = found.expect("it happens");
    assert_eq!((faults, operations), (0, 4));
    assert_eq!(steps.last().map(String::as_str), Some("set-min-insync-replicas 1"));
}

/// Without ELR the same clusters are not harmed.
#[test]
fn without_elr_none_of_it_happens() {
    let never = |question, faults, operations| {
        assert_eq!(least(Generation::Strict, question, faults, operations), None, "{question:?}");
    };
    never(
        Forbidden::AckedRecordLost,
        FaultLimits::NONE,
        operations(3).with(Disturbance::CLEAN_STOP, 1),
    );
    never(Forbidden::Unrecoverable, one_crash(), operations(1));
    let outage = FaultLimits::of_any_kind(4).with(Disturbance::REASSIGNMENT, 0);
    never(
        Forbidden::Unrecoverable,
        FaultLimits::NONE,
        outage.with(Disturbance::RECONFIGURATION, 1),
    );
}

fn to(replicas: &[u8]) -> Step {
    let replicas: Vec<BrokerId> = replicas.iter().copied().map(BrokerId).collect();
    Step::Fault(Disturbance::Reassign(MoveTarget::of(&replicas).expect("somebody")))
}

fn stop(broker: u8) -> Step {
    Step::Fault(Disturbance::CleanStop(BrokerId(broker)))
}

/// Whether a schedule breaks what the question asks about, in the model; if so, it does in the engine.
fn breaks(generation: Generation, question: Forbidden, steps: &[Step]) -> bool {
    let kafka = Kafka::new(Settings::usual(generation), question).expect("three replicas");
    let kafka = kafka.with_operator();
    let worlds = kafka.follow(steps).expect("every step can happen");
    let end = worlds.last().expect("the start at least");
    let is_broken = kafka.breaks(end);
    if is_broken {
        check(&kafka, steps);
    }
    is_broken
}

/// Schedules as they were played on clusters, which need not be the shortest.
#[test]
fn what_was_seen_on_clusters_happens_here_step_by_step() {
    let start = |broker| Step::Start(BrokerId(broker));
    let back_to_three = [Step::Write, to(&[0]), to(&[0, 1, 2]), stop(0)];
    let added_while_down =
        [Step::Write, to(&[0]), stop(1), stop(0), to(&[0, 1]), start(1), start(0)];
    for steps in [&back_to_three[..], &added_while_down] {
        assert!(breaks(Generation::Elr, Forbidden::AckedRecordLost, steps), "{steps:?}");
        assert!(!breaks(Generation::Strict, Forbidden::AckedRecordLost, steps), "{steps:?}");
    }
}

mod large {
    use super::*;

    /// Whatever the search finds with an operator happens in the engine.
    #[test]
    fn counterexamples_with_an_operator_happen_in_the_engine() {
        let mut found = 0;
        for generation in Generation::ALL {
            for question in Forbidden::ALL {
                let usual = Settings::usual(generation);
                let settings = Settings { replication_factor: 2, min_insync_replicas: 1, ..usual };
                let budget = Budget { operations: operations(2), ..usual_budget(1) };
                let kafka = Kafka::within(settings, question, &budget).expect("two replicas");
                let mut search = Walk::new(kafka.clone(), budget);
                if search.run_to_answer() == Status::Violated(0) {
                    check(&kafka, &search.violation(0).expect("it was reported").actions());
                    found += 1;
                }
            }
        }
        assert!(20 < found, "only {found}");
    }
}

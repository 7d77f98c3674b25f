//! What the explorer finds happens in the engine as well: every step leads to the same state, and
//! the engine pronounces the same verdict.

use highwater_explorer::kafka::{
    ControllerContact, Disturbance, Forbidden, Kafka, MoveTarget, ProcessState, Settings, Step,
    World,
};
use highwater_explorer::search::{Budget, FaultLimits, Model, Status, Walk};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::{BrokerId, Generation};
use rayon::prelude::*;

use crate::support;
use crate::support::replay;

/// The state limit of a search for a counterexample.
const STATES_MAX: u32 = 250_000;

/// Searches for a counterexample and replays it. Returns whether there was one within the budget.
#[must_use]
fn check(settings: Settings, question: Forbidden, faults: FaultLimits) -> bool {
    let kafka = Kafka::new(settings, question).expect("settings that can be explored");
    let budget = Budget { faults, states: STATES_MAX, ..Budget::unlimited() };
    let mut search = Walk::new(kafka.clone().reduced(&budget), budget);
    let Status::Violated(property) = search.run_to_answer() else { return false };
    let trace = search.violation(property).expect("it was reported");
    let context = format!("{question:?} under {settings:?}");
    match replay(&kafka, &trace.actions()).and_then(|mut played| played.says(question)) {
        Ok(said) => assert!(said, "the engine does not say {context}: {:?}", trace.actions()),
        Err(what) => panic!("{context}: {what}"),
    }
    true
}

fn faults(total: u8) -> FaultLimits {
    FaultLimits::of_any_kind(total)
        .with(Disturbance::BLACKOUT, 0)
        .with(Disturbance::RECONFIGURATION, 0)
}

/// These searches take longest, and end without a counterexample to replay.
fn only_reaches_the_limit(settings: &Settings, question: Forbidden) -> bool {
    let since = match question {
        Forbidden::Diverged => Generation::Kip320,
        Forbidden::Unrecoverable => Generation::Kip279,
        _ => return false,
    };
    settings.replication_factor > 2 && settings.generation >= since
}

/// Replays the counterexamples of every generation. Fails if a generation has none or all have fewer than `at_least`
/// together, so that searches which hit the state limit can't leave the test with nothing to check.
fn check_all(
    replication_factor: u8,
    min_insync_replicas: u8,
    faults: FaultLimits,
    at_least: usize,
) {
    let counts = Generation::ALL.into_par_iter().map(|generation| {
        let usual = Settings::usual(generation);
        let settings = Settings { replication_factor, min_insync_replicas, ..usual };
        let unclean = Settings { unclean: UncleanElection::Enabled, ..settings };
        let replayed = Forbidden::ALL
            .into_iter()
            .map(|question| (settings, question))
            .chain([(unclean, Forbidden::AckedRecordLost), (unclean, Forbidden::Diverged)])
            .filter(|(settings, question)| !only_reaches_the_limit(settings, *question))
            .filter(|(settings, question)| check(*settings, *question, faults))
            .count();
        assert!(replayed > 0, "nothing was replayed under {settings:?}");
        replayed
    });
    let total: usize = counts.sum();
    assert!(total >= at_least, "{total} counterexamples were replayed, expected {at_least}");
}

#[test]
fn counterexamples_with_two_replicas_happen_in_the_engine() {
    check_all(2, 1, faults(2), 36);
    check_all(2, 2, faults(2), 32);
}

#[test]
fn counterexamples_without_lost_power_happen_in_the_engine() {
    check_all(2, 1, faults(2).with(Disturbance::POWER_CUT, 0), 24);
    check_all(2, 2, faults(2).with(Disturbance::POWER_CUT, 0).with(Disturbance::CRASH, 0), 14);
}

/// Broker 1's last fetch returns a record and also completes the reassignment, which makes it the leader.
#[test]
fn a_fetch_that_completes_a_reassignment_has_the_same_effect_in_the_engine() {
    let fetch = |id| Step::Exchange(BrokerId(id));
    let reassign = |ids: &[u8]| {
        let replicas: Vec<BrokerId> = ids.iter().copied().map(BrokerId).collect();
        Step::Fault(Disturbance::Reassign(MoveTarget::of(&replicas).unwrap()))
    };
    let steps = [
        Step::Write,
        reassign(&[0, 2, 3]),
        fetch(3),
        reassign(&[1, 2]),
        reassign(&[1, 3]),
        fetch(1),
        fetch(2),
        Step::Write,
        fetch(2),
        fetch(1),
    ];
    for generation in [Generation::Hw, Generation::Kip320] {
        let settings = Settings {
            replication_factor: 4,
            min_insync_replicas: 3,
            ..Settings::usual(generation)
        };
        let kafka = Kafka::new(settings, Forbidden::AckedRecordLost).unwrap().with_operator();
        assert_eq!(replay(&kafka, &steps).err(), None, "{generation}");
    }
}

/// A seeded generator of test data.
struct Dice(fastrand::Rng);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0.usize(..bound)
    }

    fn settings(&mut self, generation: Generation) -> Settings {
        let replication_factor = 2 + self.below(3) as u8;
        let uncleanly = self.below(4) == 0;
        Settings {
            replication_factor,
            min_insync_replicas: 1 + self.below(usize::from(replication_factor)) as u8,
            records: 4,
            unclean: if uncleanly { UncleanElection::Enabled } else { UncleanElection::Disabled },
            ..Settings::usual(generation)
        }
    }
}

/// Brokers that the controller hears nothing of and has not given up yet.
fn has_silent_broker(world: &World) -> bool {
    let is_silent = |broker: BrokerId| {
        let hears = world.process(broker) == Some(ProcessState::Running)
            && world.contact(broker) == Some(ControllerContact::InTouch);
        world.standing(broker) != BrokerStanding::Fenced && !hears
    };
    world.brokers().any(is_silent)
}

/// Whether a cluster in time can do the step now and nothing else. Steps that take long make
/// sessions run out and followers fall behind, so there is at most one, and not while a session
/// is running out; and nobody is left behind on purpose.
fn fits_into_time(world: &World, step: Step, long: &mut u32) -> bool {
    let silent = has_silent_broker(world);
    let takes_long = matches!(step, Step::Fence(_)) || matches!(step, Step::Start(_));
    let fits = match step {
        Step::Drop(_) | Step::Fault(Disturbance::Lag(_) | Disturbance::Blackout) => false,
        Step::Fault(Disturbance::SetMinInsyncReplicas(_)) => true,
        Step::Fault(_) => !silent,
        Step::Start(_) => !silent,
        _ => true,
    };
    *long += u32::from(fits && takes_long);
    fits && *long <= 1
}

/// Random steps, one in four of them a fault or an operation.
fn walk(kafka: &Kafka, dice: &mut Dice) -> Vec<Step> {
    let mut worlds = Vec::new();
    kafka.initial(&mut worlds);
    let mut world = worlds.remove(0);
    let (mut steps, mut candidates, mut long) = (Vec::new(), Vec::new(), 0);
    for _ in 0..20 {
        candidates.clear();
        if dice.below(4) == 0 {
            kafka.faults(&world, &mut candidates);
            if kafka.has_operator() {
                kafka.operations(&world, &mut candidates);
            }
        } else {
            kafka.steps(&world, &mut candidates);
        }
        let step = candidates[dice.below(candidates.len())];
        let Some(next) = kafka.next(&world, step) else { continue };
        if fits_into_time(&world, step, &mut long) {
            steps.push(step);
            world = next;
        }
    }
    steps
}

/// Whether an operator takes part.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Operator {
    Away,
    Here,
}

#[test]
fn random_schedules_lead_to_the_same_states_in_the_engine() {
    play_random_schedules(Operator::Away);
}

#[test]
fn random_schedules_with_an_operator_lead_to_the_same_states_in_the_engine() {
    play_random_schedules(Operator::Here);
}

fn play_random_schedules(operator: Operator) {
    const WALKS: usize = 400;
    let walks = highwater_test_support::seeds(WALKS) as u64;
    let (mut taken, mut undecided) = (0, 0);
    for generation in Generation::ALL {
        for seed in 0..walks {
            let mut dice = Dice(fastrand::Rng::with_seed(seed));
            let settings = dice.settings(generation);
            let mut kafka = Kafka::new(settings, Forbidden::AckedRecordLost).expect("small enough");
            if operator == Operator::Here {
                kafka = kafka.with_operator();
            }
            let steps = walk(&kafka, &mut dice);
            match replay(&kafka, &steps) {
                Ok(_) => taken += steps.len(),
                Err(what) if what.starts_with(support::RECENT_FOLLOWER) => undecided += 1,
                Err(what) => panic!("seed {seed}, {settings:?}: {what}"),
            }
        }
    }
    assert!(
        undecided <= WALKS * 6 / 100,
        "{undecided} schedules ended at the explorer's assumption"
    );
    assert!(walks as usize * 6 * 6 < taken, "only {taken} steps were taken");
}

mod large {
    use super::*;

    #[test]
    fn counterexamples_with_three_replicas_happen_in_the_engine() {
        check_all(3, 2, faults(3), 33);
        check_all(3, 1, faults(3).with(Disturbance::POWER_CUT, 0), 29);
    }
}

//! Evidence of a fault never improves an answer.

use super::steady_request;
use crate::generated::KB;
use crate::generated::case::{Case, Scope, SetThrottle, Side};
use crate::generated::disks::{Room, SmallDisk};
use crate::generated::failures::Failures;
use crate::generated::faults::Fault;
use crate::generated::print::{Format, request};
use crate::generated::random::{Random, seeds};
use crate::generated::state::{History, State};

#[derive(Clone, Copy, Debug)]
enum Evidence {
    FailedDirectory,
    CordonedDirectory,
    FutureReplica,
    MissingLog,
    FullDisk,
    Throttle,
}

impl Evidence {
    const ALL: [Evidence; 6] = [
        Evidence::FailedDirectory,
        Evidence::CordonedDirectory,
        Evidence::FutureReplica,
        Evidence::MissingLog,
        Evidence::FullDisk,
        Evidence::Throttle,
    ];

    /// The cluster with this evidence on a broker. There is none if the format can't show the
    /// evidence, or if the evidence would take the place of the case's own fault.
    fn added_to(self, case: &Case, state: &State, broker: u32) -> Option<(Case, State)> {
        let (mut case, mut state) = (case.clone(), state.clone());
        let is_snapshot = Format::SNAPSHOTS.contains(&case.format);
        let has_room = case.small_disk.is_none();
        let dirs = &mut state.brokers.iter_mut().find(|listed| listed.id == broker)?.dirs;
        match self {
            Evidence::FailedDirectory => dirs.get_mut(1)?.has_failed = true,
            Evidence::CordonedDirectory if is_snapshot => {
                dirs.iter_mut().for_each(|dir| dir.is_cordoned = true);
            }
            Evidence::FutureReplica if has_room => {
                let (&partition, &size) = dirs[0].logs.first_key_value()?;
                dirs.get_mut(1)?.future_logs.insert(partition, size / 10);
            }
            Evidence::MissingLog if has_room => {
                dirs[0].logs.pop_first()?;
            }
            Evidence::FullDisk if is_snapshot && has_room && dirs[0].used() > 0 => {
                case.small_disk = Some(SmallDisk { broker, room: Room::PermilleUsed(990) });
            }
            Evidence::Throttle if case.set_throttle.is_none() => {
                case.set_throttle = Some(SetThrottle {
                    side: Side::Follower,
                    rate: 10 * KB,
                    brokers: vec![broker],
                    scope: Scope::AllTopics,
                    lists_replicas: false,
                    is_default: false,
                });
            }
            _ => return None,
        }
        Some((case, state))
    }
}

#[test]
fn evidence_of_a_fault_never_improves_an_answer() {
    let mut failures = Failures::default();
    for case in seeds(3 * Fault::ALL.len()).map(Case::generate) {
        let current = History::of(&case).current;
        let without = steady_request(&case, &current).ask();
        let mut random = Random::new(case.seed);
        for evidence in Evidence::ALL {
            let broker = if random.one_in(2) { case.subject } else { random.pick(&case.brokers) };
            let Some((worse, state)) = evidence.added_to(&case, &current, broker) else { continue };
            let request = steady_request(&worse, &state);
            let with = request.ask();
            if (with.passes && !without.passes)
                || !with.safe_restarts.is_subset(&without.safe_restarts)
            {
                failures.add(
                    &case,
                    &format!("{evidence:?} improves the answer"),
                    &format!("{without}{request}{with}"),
                );
            }
        }
    }
    failures.assert_none();
}

#[test]
fn a_cluster_with_a_fault_never_gets_a_better_answer_than_before_the_fault() {
    let mut failures = Failures::default();
    let is_outage =
        |case: &Case| !case.incident.is_empty() && case.fault != Fault::OtherReassignment;
    for mut case in seeds(3 * Fault::ALL.len()).map(Case::generate).filter(is_outage) {
        // A topic without spare replicas leaves the answer room to improve.
        case.topics[1].min_isr = 3;
        let healthy = Case { incident: String::new(), ..case.clone() };
        let without = request(&healthy, &History::of(&healthy)).ask();
        let history = History::of(&case);
        let request = request(&case, &history);
        let with = request.ask();
        // The restart of a broker that has left an ISR takes nothing more from that ISR.
        let has_left_isr = history.current.partitions.iter().any(|partition| {
            partition.replicas.contains(&case.subject) && !partition.isr.contains(&case.subject)
        });
        if with.passes && !without.passes && !has_left_isr {
            failures.add(
                &case,
                "the fault improves the answer",
                &format!("{without}{request}{with}"),
            );
        }
    }
    failures.assert_none();
}

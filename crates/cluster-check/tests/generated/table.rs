//! Each kind of fact, in each source that can state it, gives the answer that a snapshot of the cluster gives.
//!
//! The matches have no wildcard, so a new kind of fact does not compile until it has a row.

mod rows;

use std::collections::BTreeSet;

use highwater_cluster_input::paste::Doubt;
use highwater_cluster_input::paste::inventory::{
    BrokerFact, ClusterFact, Inventory, PartitionFact, TopicFact,
};
use highwater_test_support::sample;

use super::answer::Answer;
use super::case::Case;
use super::failures::Failures;
use super::print::{Format, request};
use super::random::seeds;
use super::state::History;
use rows::{Cell, Kind, Relation};

const SEEDS: usize = 6;

fn kinds_in(inventory: &Inventory) -> BTreeSet<Kind> {
    let of_cluster = inventory.cluster.iter().map(|entry| match entry.fact {
        ClusterFact::RunningBrokers(_) => Kind::RunningBrokers,
        ClusterFact::AnsweringBrokers(_) => Kind::AnsweringBrokers,
        ClusterFact::UnexplainedList(_) => Kind::UnexplainedList,
        ClusterFact::Quorum(_) => Kind::Quorum,
        ClusterFact::QuorumFailed => Kind::QuorumFailed,
        ClusterFact::Voters(_) => Kind::Voters,
        ClusterFact::CombinedNodes => Kind::CombinedNodes,
        ClusterFact::Controller(_) => Kind::Controller,
        ClusterFact::Mode(_) => Kind::Mode,
        ClusterFact::Version(_) | ClusterFact::ConfiguredVersion(_) | ClusterFact::Releases(_) => {
            Kind::Release
        }
        ClusterFact::Feature(_) => Kind::Feature,
        ClusterFact::Format(_) => Kind::Format,
        ClusterFact::RacksListed => Kind::RacksListed,
        ClusterFact::TopicCount(_) => Kind::TopicCount,
        ClusterFact::Gap(_) => Kind::Gap,
        ClusterFact::ServerLog => Kind::ServerLog,
        ClusterFact::Setting(..) | ClusterFact::SettingsListed => Kind::Setting,
        ClusterFact::DefaultThrottle(..) => Kind::DefaultThrottle,
        ClusterFact::PlannedThrottle(..) => Kind::PlannedThrottle,
        ClusterFact::Volumes { .. } => Kind::Volumes,
        ClusterFact::Changed(..) => Kind::Changed,
        ClusterFact::Stopped(_) => Kind::Stopped,
        ClusterFact::Doubt(Doubt::LoggedFault(_)) => Kind::Logged,
        ClusterFact::Doubt(_) => Kind::Doubt,
    });
    let of_brokers = inventory.brokers.values().flatten().map(|entry| match entry.fact {
        BrokerFact::Running => Kind::Running,
        BrokerFact::Fenced => Kind::Fenced,
        BrokerFact::Unreachable => Kind::Unreachable,
        BrokerFact::LeftIsr => Kind::LeftIsr,
        BrokerFact::Rack(_) => Kind::Rack,
        BrokerFact::Directories(_) => Kind::Directories,
        BrokerFact::Growth(_) => Kind::Rates,
        BrokerFact::Volumes(_) => Kind::Volumes,
        BrokerFact::Setting(_) => Kind::Setting,
        BrokerFact::Cordoned(_) => Kind::Cordoned,
        BrokerFact::SettingsListed | BrokerFact::Throttle(..) => Kind::Throttle,
    });
    let of_topics =
        inventory.topics.values().flat_map(|record| &record.facts).map(|entry| match entry.fact {
            TopicFact::SettingsListed => Kind::TopicSettings,
            TopicFact::Throttled(..) => Kind::ThrottledReplicas,
        });
    let partitions =
        inventory.topics.values().flat_map(|record| record.partitions.values().flatten());
    let of_partitions = partitions.map(|entry| match entry.fact {
        PartitionFact::Replicas { .. } => Kind::Replicas,
        PartitionFact::Offset => Kind::Offset,
        PartitionFact::Offline(_) => Kind::Offline,
        PartitionFact::Log(_) => Kind::Log,
        PartitionFact::WriteRate(_) => Kind::Rates,
    });
    of_cluster.chain(of_brokers).chain(of_topics).chain(of_partitions).collect()
}

fn holds(relation: Relation, answer: &Answer, of_snapshot: &Answer) -> bool {
    let is_no_better = (of_snapshot.passes || !answer.passes)
        && answer.safe_restarts.is_subset(&of_snapshot.safe_restarts);
    !answer.is_refused
        && match relation {
            Relation::Same => {
                (answer.passes, &answer.safe_restarts, &answer.generations)
                    == (of_snapshot.passes, &of_snapshot.safe_restarts, &of_snapshot.generations)
            }
            Relation::SameVerdict => answer.passes == of_snapshot.passes,
            Relation::NoBetter => is_no_better,
        }
}

/// Returns whether some cluster of the cell had the fact.
fn check_cell(kind: Kind, cell: &Cell, failures: &mut Failures) -> bool {
    let mut is_stated = false;
    for seed in seeds(SEEDS) {
        let mut case = cell.case(seed);
        let mut history = History::of(&case);
        if case.gap.is_none() {
            history = History::steady(history.current);
        }
        if kind == Kind::Cordoned {
            let subject =
                history.current.brokers.iter_mut().filter(|broker| broker.id == case.subject);
            subject.flat_map(|broker| &mut broker.dirs).for_each(|dir| dir.is_cordoned = true);
        }
        let stated = request(&case, &history);
        let (answer, inventory) = stated.ask_with_inventory();
        is_stated |= kinds_in(&inventory).contains(&kind);

        case.plan.is_throttle_pasted = false;
        let snapshot =
            request(&Case { format: Format::Snapshot, gap: None, ..case.clone() }, &history);
        let expected = snapshot.ask();
        if !holds(cell.relation, &answer, &expected) {
            let problem = format!(
                "{kind:?} from {:?} and {:?} differs from the snapshot",
                cell.format, cell.source
            );
            failures.add(&case, &problem, &format!("{stated}{answer}{snapshot}{expected}"));
        }
    }
    is_stated
}

#[test]
fn every_source_of_a_fact_gives_the_answer_of_a_snapshot() {
    let (mut failures, mut empty) = (Failures::default(), Vec::new());
    for &kind in Kind::ALL {
        let cells = kind.cells();
        assert!(!cells.is_empty(), "{kind:?}");
        for cell in sample(cells) {
            if !check_cell(kind, &cell, &mut failures) {
                empty.push((kind, cell.format, cell.source));
            }
        }
    }
    failures.assert_none();
    assert!(empty.is_empty(), "no cluster of these cells had the fact: {empty:?}");
}

//! The state of the engine, as conditions that can be checked on a real cluster.

use highwater_engine::Cluster;
use highwater_engine::pair::Clusters;
use highwater_protocol::group::GroupProtocol;
use highwater_protocol::group::assign::Assignor;
use highwater_protocol::{BrokerList, BrokerSet, LeaderEpoch, Offset, PartitionId};
use highwater_scenario::condition::MirrorClaim;
use highwater_scenario::condition::{Claim, Condition, Polarity, RecordRef, ReplicaList};
use highwater_scenario::judge;
use highwater_scenario::model::Scenario;

use crate::engine::is_produced;
use crate::witness::is_internal;

/// Everything that is compared after a step, causes before their effects.
pub(super) fn of(scenario: &Scenario, clusters: &Clusters) -> Vec<Condition> {
    let mut facts = of_cluster(scenario, clusters.source());
    let Some(pair) = clusters.pair() else { return facts };
    // Only the cluster with the clients has readers. The final comparison covers what was written and processed in the target.
    facts.retain(|it| !(pair.has_failed_over() && matches!(it.claim, Claim::Reader(..))));
    let in_target = of_cluster(scenario, pair.target).into_iter().filter(|it| {
        !matches!(
            it.claim,
            Claim::Acked(_) | Claim::Pending(_) | Claim::Unknown(..) | Claim::Done(..)
        )
    });
    facts
        .extend(in_target.map(|it| Condition { claim: Claim::OnTarget(Box::new(it.claim)), ..it }));
    let offsets = pair
        .source
        .partitions()
        .flat_map(|id| {
            [MirrorClaim::Position(id, Offset(0)), MirrorClaim::Checkpoint(id, Offset(0))]
        })
        .map(Claim::Mirror);
    let positions = pair
        .target
        .group_partitions()
        .map(|id| Claim::OnTarget(Box::new(Claim::Position(id, Offset(0)))));
    facts.extend(
        offsets
            .chain(positions)
            .map(|it| judge::actual_in(clusters, &it))
            .filter(|it| it.polarity == Polarity::Is),
    );
    facts
}

fn of_cluster(scenario: &Scenario, state: &Cluster) -> Vec<Condition> {
    // The value in a claim is a placeholder, which the engine replaces if it has one.
    let actual = |claim: Claim| judge::actual(state, &claim);
    let value = |claim| Some(actual(claim)).filter(|found| found.polarity == Polarity::Is);
    let topics = || state.partitions().filter(|id| !is_internal(&scenario.partition_name(*id)));
    let batches = || {
        state.ledger().batches().map(|(_, batch)| batch).filter(|batch| is_produced(state, batch))
    };
    let records = || {
        batches().flat_map(|batch| {
            (0..batch.count).map(|place| RecordRef {
                batch: batch.name.clone(),
                place: (batch.count > 1).then_some(place),
            })
        })
    };

    let mut facts: Vec<_> =
        scenario.brokers().iter().map(|id| actual(Claim::Fenced(*id))).collect();
    facts.extend(state.partitions().flat_map(metadata).filter_map(value));
    let batches = batches().map(|batch| RecordRef { batch: batch.name.clone(), place: None });
    facts.extend(batches.map(Claim::Answered).filter_map(value));
    for id in topics() {
        // A script cannot name the marker of a timed-out transaction. The final comparison covers these logs.
        let has_markers =
            state.ledger().batches().any(|(_, it)| it.partition == id && !is_produced(state, it));
        for &broker in scenario.brokers() {
            facts.extend(value(if has_markers {
                Claim::Leo(id, broker, Offset(0))
            } else {
                Claim::Log(id, broker, Vec::new())
            }));
        }
        // Read from checkpoints, so this also waits until a crash in the next step would find them written.
        let online = state.registration(id).filter(|partition| partition.leader.is_some());
        let isr = online.into_iter().flat_map(|partition| &partition.isr);
        facts.extend(isr.filter_map(|broker| value(Claim::Hw(id, *broker, Offset(0)))));
    }
    if state.consumer().is_some() {
        facts.extend(records().map(Claim::Read).map(actual));
        facts.extend(value(Claim::Consumed(Offset(0))));
    }
    if let Some(group) = scenario.group() {
        // Other assignments depend on random member ids, or on the order in which the members joined.
        if group.protocol == GroupProtocol::Classic && group.assignor == Assignor::Range {
            let online = topics().filter(|id| state.acting_leader(*id).is_some());
            facts.extend(online.filter_map(|id| value(Claim::Reader(id, None))));
        }
        facts.extend(records().filter_map(|record| value(Claim::Done(record, 0))));
        facts.extend(topics().filter_map(|id| value(Claim::Committed(id, None))));
    }
    facts
}

fn metadata(id: PartitionId) -> [Claim; 5] {
    [
        Claim::Leader(id, None),
        Claim::Replicas(ReplicaList::All, id, BrokerList::new()),
        Claim::Isr(id, BrokerSet::default()),
        Claim::Elr(id, BrokerSet::default()),
        Claim::Epoch(id, LeaderEpoch(0)),
    ]
}

//! Where logs part, or acknowledged records are missing: one line through all lanes.

use highwater_engine::table::SmallMap;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::Offset;
use highwater_protocol::log::ReplicaLog;

use super::Extent;
use crate::model::{Guide, GuideKind};

/// So many of the last offsets that two logs share are compared for [`Extent::Tail`].
const COMPARED: u32 = 256;

/// The most serious guide of a partition: a difference between logs first, then a loss.
pub(super) fn of(cluster: &Cluster, id: PartitionId, extent: Extent) -> Option<Guide> {
    difference(cluster, id, extent)
        .map(|offset| Guide { offset, kind: GuideKind::Differs })
        .or_else(|| loss(cluster, id).map(|offset| Guide { offset, kind: GuideKind::Lost }))
}

/// The first offset where any two copies hold different records.
fn difference(cluster: &Cluster, id: PartitionId, extent: Extent) -> Option<u32> {
    let logs: Vec<&ReplicaLog> = cluster
        .brokers()
        .iter()
        .filter_map(|broker| broker.replica(id))
        .map(|replica| &replica.log)
        .collect();
    // Where two of them part, at least one parts from the one that has the most.
    let most = *logs.iter().max_by_key(|log| log.entries().len())?;
    logs.iter().filter_map(|other| parting(most, other, extent)).min()
}

fn parting(one: &ReplicaLog, other: &ReplicaLog, extent: Extent) -> Option<u32> {
    let (from, to) = (one.start().max(other.start()), one.end().min(other.end()));
    let from = match extent {
        Extent::Whole | Extent::Detailed => from,
        Extent::Tail => from.max(Offset(to.0.saturating_sub(COMPARED))),
    };
    let pairs = one.range(from, to).iter().zip(other.range(from, to));
    let place = pairs.enumerate().find(|(_, (here, there))| !here.agrees_with(**there))?.0;
    Some(from.0 + place as u32)
}

/// The offset from which each log differs from its leader's, by broker and partition.
pub(super) fn divergences(cluster: &Cluster) -> SmallMap<(u8, u16), u32> {
    let divergence = |id: PartitionId, log: &ReplicaLog| {
        let leader = &cluster.replica(cluster.registration(id)?.leader?, id)?.log;
        let differs = |offset: &u32| {
            let entries = log.entry(Offset(*offset)).zip(leader.entry(Offset(*offset)));
            entries.is_some_and(|(own, leaders)| !own.agrees_with(leaders))
        };
        let mut offsets = (0..log.end().min(leader.end()).0).rev().take_while(differs);
        let first = offsets.clone().last();
        // A retry can put the same records at the same offsets in a later epoch.
        let record = |log: &ReplicaLog, offset| log.entry(Offset(offset)).map(|entry| entry.record);
        first.filter(|_| offsets.any(|offset| record(log, offset) != record(leader, offset)))
    };
    let all = cluster.brokers().iter().flat_map(|broker| {
        broker.replicas.iter().filter_map(move |(id, replica)| {
            Some(((broker.id.0, id.0), divergence(*id, &replica.log)?))
        })
    });
    all.collect()
}

/// The first offset that the verdicts call lost.
fn loss(cluster: &Cluster, id: PartitionId) -> Option<u32> {
    let lost = cluster.verdicts().iter().filter_map(|(_, verdict)| match verdict {
        Verdict::AckedRecordLost(loss) if loss.partition == id => Some(loss.first.0),
        _ => None,
    });
    lost.min()
}

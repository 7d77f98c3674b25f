//! The offsets that [`Scene::tail`](crate::Scene::tail) looks at.

use std::rc::Rc;

use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::sorting::SharedSort;

use crate::model::{PartitionView, Span};

/// So many offsets on each side of a log end are looked at.
pub(crate) const TAIL: u32 = 24;
/// The same around a high watermark, a loss or a divergence.
const NEAR: u32 = 3;
/// So many of the latest verdicts are searched for lost records.
const VERDICTS: usize = 8;

/// Ascending spans that do not overlap.
pub(super) fn spans(
    cluster: &Cluster,
    partitions: &[Rc<PartitionView>],
    focus: &[Span],
    pan: Option<u32>,
) -> Vec<Span> {
    let around = |at: u32, by: u32| Span { from: at.saturating_sub(by), to: at.saturating_add(by) };
    let mut spans = focus.to_vec();
    spans.extend(pan.map(|from| around(from, TAIL)));
    for partition in partitions {
        let id = PartitionId(partition.id);
        for replica in cluster.brokers().iter().filter_map(|broker| broker.replica(id)) {
            spans.push(around(replica.log.end().0, TAIL));
            spans.extend(cluster.is_tiered(id).then(|| around(replica.log.local_start().0, NEAR)));
            spans.push(around(replica.log.high_watermark().0, NEAR));
        }
        spans.extend(partition.guide.map(|guide| around(guide.offset, NEAR)));
    }
    for (_, verdict) in cluster.verdicts().iter().rev().take(VERDICTS) {
        if let Verdict::AckedRecordLost(loss) = verdict {
            spans.push(around(loss.first.0, NEAR));
        }
    }
    spans.sort_shared_by_key(|span| span.from);
    spans.dedup_by(|next, kept| {
        let overlaps = next.from <= kept.to;
        if overlaps {
            kept.to = kept.to.max(next.to);
        }
        overlaps
    });
    spans
}

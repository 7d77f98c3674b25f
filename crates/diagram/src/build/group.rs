//! The consumer group: who reads what, how far, and what has been done outside.

use highwater_engine::group_status::GroupStatus;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::Offset;

use crate::model::{GroupLane, GroupView, Span, WorkCell, WorkView};

pub(super) fn group(cluster: &Cluster, group: GroupStatus<'_>, spans: &[Span]) -> GroupView {
    let running = group.members().filter(|member| member.is_up);
    GroupView {
        running: running.map(|member| member.id.consumer).collect(),
        lanes: group.partitions().filter_map(|id| lane(cluster, group, id, spans)).collect(),
    }
}

pub(super) fn lane(
    cluster: &Cluster,
    group: GroupStatus<'_>,
    id: PartitionId,
    spans: &[Span],
) -> Option<GroupLane> {
    let progress = group.progress(id)?;
    let log = &cluster.acting_leader(id)?.log;
    let committed = progress.committed.unwrap_or_default();
    let has_skipped = group.has_skipped(id);
    let passed = group.undone(id).take_while(|(at, _)| *at < progress.position);
    let skipped =
        Vec::from_iter(passed.filter(|(at, record)| has_skipped(*at, *record)).map(|(at, _)| at.0));
    let work = |offset: u32| {
        let record = log.entry(Offset(offset))?.record;
        // A group begins after the preloaded data of a load, which it has therefore not skipped.
        let ledger = cluster.ledger();
        let may_be_preloaded = ledger.size_of(record) > 0
            && ledger.batch_of(record).is_some_and(|(batch, _)| !ledger.batch(batch).is_traffic());
        let state = match group.times_done(record) {
            0 if group.has_applied(record) => WorkView::Done(1),
            0 if group.is_processing(id, Offset(offset)) => WorkView::InHand,
            0 if offset < committed.0 && !may_be_preloaded => WorkView::Never,
            0 if skipped.binary_search(&offset).is_ok() => WorkView::Never,
            0 => return None,
            times => WorkView::Done(times),
        };
        Some(WorkCell { offset, state })
    };
    Some(GroupLane {
        partition: id.0,
        reader: group.reader_of(id).map(|(member, _)| member.id.consumer),
        position: progress.position.0,
        committed: progress.committed.map(|at| at.0),
        effect: progress.effect.0,
        work: spans.iter().flat_map(|span| span.from..span.to).filter_map(work).collect(),
    })
}

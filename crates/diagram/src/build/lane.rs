//! One copy of a partition: role, offsets, cells and runs.

use std::rc::Rc;

use highwater_engine::broker::Broker;
use highwater_engine::event::{Event, Fact};
use highwater_engine::ledger::Append;
use highwater_engine::table::SmallMap;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::follower::FollowPhase;
use highwater_protocol::log::{Entry, ReplicaLog};
use highwater_protocol::replica::{Replica, Role};
use highwater_protocol::{BrokerId, Offset, RecordId};

use super::{Extent, Focus, record_name};
use crate::model::{
    Cell, CellRun, EpochRow, Fate, Ghosts, LaneView, MembershipView, PartitionView, RoleView, Span,
};

pub(super) fn of(
    cluster: &Cluster,
    home: &Broker,
    partition: &PartitionView,
    look: Focus<'_>,
) -> Option<LaneView> {
    let id = PartitionId(partition.id);
    let replica = home.replica(id)?;
    let log = &replica.log;
    let moved = Moved::in_events(look.recent, home.id, id);
    let everything = [Span { from: 0, to: u32::MAX }];
    let has_runs = look.extent != Extent::Tail;
    let gone = removed(cluster, home.id, id, if has_runs { &everything } else { look.spans });
    let committed = committed_end(cluster, log);
    let mut cells =
        cells(cluster, (log, committed), look.spans, &Changes { gone: &gone, moved: &moved });
    if look.extent != Extent::Whole {
        mark_lost(cluster, partition, log, &mut cells);
    }
    Some(LaneView {
        broker: home.id.0,
        partition: partition.id,
        name: Rc::clone(&partition.name),
        role: role(cluster, home, replica, partition),
        membership: membership(home.id, partition),
        epoch: replica.leader_epoch.map_or(partition.epoch, |epoch| epoch.0),
        first_epoch: partition.first_epoch,
        start: log.local_start().0,
        leo: log.end().0,
        hw: log.high_watermark().0,
        disk: log.on_disk().0,
        leo_before: moved.leo.filter(|before| *before != log.end().0),
        hw_before: moved.hw.filter(|before| *before != log.high_watermark().0),
        runs: if has_runs { runs(log, committed) } else { Vec::new() },
        cells,
        ghosts: ghosts(cluster, log, &gone),
        epochs: cluster.kafka().has_epoch_cache().then(|| epoch_rows(log)),
        parked: parked(home, id),
    })
}

fn role(
    cluster: &Cluster,
    home: &Broker,
    replica: &Replica,
    partition: &PartitionView,
) -> RoleView {
    if !home.has_process() {
        return RoleView::Down;
    }
    let id = PartitionId(partition.id);
    if cluster.hosts().is_offline(home.id, id) {
        return RoleView::Offline;
    }
    let is_read = cluster.read_replica() == Some(home.id)
        && cluster.consumer().is_some_and(|consumer| consumer.partition == id);
    let throttle =
        cluster.hosts().throttle(home.id).filter(|_| !partition.isr.contains(&home.id.0));
    let chosen = partition.leader == Some(home.id.0);
    match &replica.role {
        _ if cluster.is_forgotten(id) => RoleView::Idle,
        Role::Leader(_) if chosen => RoleView::Leader,
        Role::Leader(_) => RoleView::StaleLeader,
        _ if chosen => RoleView::Elected,
        Role::Follower(following) => match (following.phase, following.leader) {
            (FollowPhase::Truncating { .. }, Some(leader)) => RoleView::Asking(leader.0),
            (FollowPhase::Failed, _) => RoleView::Failed,
            (_, Some(leader)) if is_read => RoleView::ReadReplica(leader.0),
            (_, Some(leader)) if let Some(rate) = throttle => RoleView::Throttled(leader.0, rate),
            (_, leader) => RoleView::Follower(leader.map(|leader| leader.0)),
        },
        Role::Idle => RoleView::Idle,
    }
}

pub(super) fn membership(broker: BrokerId, partition: &PartitionView) -> MembershipView {
    if partition.isr.contains(&broker.0) {
        MembershipView::Isr
    } else if partition.elr.contains(&broker.0) {
        MembershipView::Elr
    } else {
        MembershipView::Outside
    }
}

/// What the last step moved in one copy: where LEO and high watermark were before, and the offsets
/// that came or went.
#[derive(Default)]
struct Moved {
    leo: Option<u32>,
    hw: Option<u32>,
    fresh: Vec<Span>,
}

impl Moved {
    fn in_events(recent: &[&Event], home: BrokerId, id: PartitionId) -> Moved {
        let mut moved = Moved::default();
        for event in recent {
            match &event.fact {
                Fact::Appended { partition, broker, first, end, .. }
                    if (*partition, *broker) == (id, home) =>
                {
                    moved.log(*first, *end);
                }
                Fact::Replicated { partition, broker, from, to }
                    if (*partition, *broker) == (id, home) =>
                {
                    moved.log(*from, *to);
                }
                Fact::Removed { partition, broker, from, to, .. }
                    if (*partition, *broker) == (id, home) =>
                {
                    moved.log(*from, *to);
                }
                Fact::HighWatermarkMoved { partition, broker, from, .. }
                    if (*partition, *broker) == (id, home) =>
                {
                    moved.hw.get_or_insert(from.0);
                }
                _ => {}
            }
        }
        moved
    }

    fn log(&mut self, from: Offset, to: Offset) {
        self.leo.get_or_insert(from.0);
        self.fresh.push(Span { from: from.0.min(to.0), to: from.0.max(to.0) });
    }

    fn is_fresh(&self, offset: u32) -> bool {
        self.fresh.iter().any(|span| span.from <= offset && offset < span.to)
    }
}

/// Where the committed records of a log end. The high watermark of a follower, a new leader or a checkpoint is behind that.
fn committed_end(cluster: &Cluster, log: &ReplicaLog) -> Offset {
    let (ledger, from) = (cluster.ledger(), log.high_watermark().clamp(log.start(), log.end()));
    let is_committed = |(index, entry): &(u32, &Entry)| {
        ledger.batch_of(entry.record).is_some_and(|(id, place)| {
            let batch = ledger.batch(id);
            let is_here =
                |it: &Append| (it.first.plus(place), it.epoch) == (from.plus(*index), entry.epoch);
            batch.committed_at.is_some() && batch.appends.iter().any(is_here)
        })
    };
    from.plus((0..).zip(log.range(from, log.end())).take_while(is_committed).count() as u32)
}

/// Where the committed records end in each partition without an acting leader, in the logs that can be elected cleanly.
pub(super) fn committed_ends(cluster: &Cluster) -> SmallMap<u16, u32> {
    let end = |id: PartitionId| {
        let known = cluster.registration(id)?;
        let electable = known.isr.iter().chain(known.elr.iter());
        let replicas = electable.filter_map(|broker| cluster.replica(*broker, id));
        let end = replicas.map(|replica| committed_end(cluster, &replica.log).0).max()?;
        // A line before the committed records of another replica would say that they were never committed.
        let mut all = known.replicas.iter().filter_map(|broker| cluster.replica(*broker, id));
        all.all(|replica| committed_end(cluster, &replica.log).0 <= end).then_some((id.0, end))
    };
    cluster.partitions().filter(|id| cluster.acting_leader(*id).is_none()).filter_map(end).collect()
}

fn runs(log: &ReplicaLog, committed_end: Offset) -> Vec<CellRun> {
    let mut runs = Vec::new();
    let (start, end) = (log.local_start(), log.end());
    let hw = committed_end.clamp(start, end);
    let mut from = start.0;
    for (entries, committed) in [(log.range(start, hw), true), (log.range(hw, end), false)] {
        for run in entries.chunk_by(|one, next| one.epoch == next.epoch) {
            let span = Span { from, to: from + run.len() as u32 };
            from = span.to;
            runs.push(CellRun { span, epoch: run[0].epoch.0, committed });
        }
    }
    runs
}

fn epoch_rows(log: &ReplicaLog) -> Vec<EpochRow> {
    let entries = log.epochs().entries();
    let ends = entries.iter().skip(1).map(|next| next.start).chain([log.end()]);
    entries
        .iter()
        .zip(ends)
        .map(|(entry, end)| EpochRow {
            epoch: entry.epoch.0,
            span: Span { from: entry.start.0, to: end.0.max(entry.start.0) },
        })
        .collect()
}

fn parked(home: &Broker, id: PartitionId) -> Vec<(u8, u32)> {
    let asked = |fetch: &highwater_engine::broker::ParkedFetch| {
        let request = fetch.requests.iter().find(|(partition, _)| *partition == id)?.1;
        Some((fetch.follower.0, request.offset.0))
    };
    home.parked.iter().filter_map(asked).collect()
}

/// What a copy lost at any time, and what the last step changed in it.
struct Changes<'a> {
    gone: &'a SmallMap<u32, Entry>,
    moved: &'a Moved,
}

/// The records of some spans one by one, and what is left of removed ones.
fn cells(
    cluster: &Cluster,
    (log, committed_end): (&ReplicaLog, Offset),
    spans: &[Span],
    changes: &Changes<'_>,
) -> Vec<Cell> {
    let Changes { gone, moved } = changes;
    let mut cells = Vec::new();
    for offset in spans.iter().flat_map(|span| span.from..span.to) {
        let at = Offset(offset);
        if let Some(entry) = log.entry(at).filter(|_| !log.is_remote(at)) {
            let scar = gone
                .get(&offset)
                .is_some_and(|old| old.record != entry.record && is_lost(cluster, old.record));
            cells.push(Cell {
                offset,
                name: record_name(cluster, entry.record),
                epoch: entry.epoch.0,
                committed: at < committed_end,
                on_disk: at < log.on_disk(),
                fate: Fate::Here,
                scar,
                fresh: moved.is_fresh(offset),
            });
        } else if let Some(old) = gone.get(&offset).filter(|_| log.end() <= at) {
            cells.push(Cell {
                offset,
                name: record_name(cluster, old.record),
                epoch: old.epoch.0,
                committed: false,
                on_disk: false,
                fate: fate(cluster, old),
                scar: false,
                fresh: moved.is_fresh(offset),
            });
        }
    }
    cells
}

/// Marks the lost records that this replica still holds and the leader does not.
fn mark_lost(cluster: &Cluster, partition: &PartitionView, log: &ReplicaLog, cells: &mut [Cell]) {
    let leader =
        partition.leader.and_then(|id| cluster.replica(BrokerId(id), PartitionId(partition.id)));
    let Some(leader) = leader else { return };
    for cell in cells {
        let at = Offset(cell.offset);
        if log.entry(at).is_some_and(|entry| {
            leader.log.entry(at) != Some(entry) && is_lost(cluster, entry.record)
        }) {
            cell.fate = Fate::Lost;
        }
    }
}

/// What is left of removed records behind the log's end, as runs.
fn ghosts(cluster: &Cluster, log: &ReplicaLog, gone: &SmallMap<u32, Entry>) -> Vec<Ghosts> {
    let mut ghosts: Vec<Ghosts> = Vec::new();
    for (offset, old) in gone.iter().filter(|(offset, _)| log.end().0 <= **offset) {
        let fate = fate(cluster, old);
        match ghosts.last_mut() {
            Some(last) if last.fate == fate && last.span.to == *offset => last.span.to += 1,
            _ => ghosts.push(Ghosts { span: Span { from: *offset, to: offset + 1 }, fate }),
        }
    }
    ghosts
}

fn fate(cluster: &Cluster, old: &Entry) -> Fate {
    if is_lost(cluster, old.record) { Fate::Lost } else { Fate::Cut }
}

/// What this copy lost, by offset; of several losses at one offset the last one, but a loss of an
/// acknowledged record is never hidden by a later one.
fn removed(
    cluster: &Cluster,
    home: BrokerId,
    id: PartitionId,
    spans: &[Span],
) -> SmallMap<u32, Entry> {
    let mut gone: SmallMap<u32, Entry> = SmallMap::new();
    let ours = cluster
        .ledger()
        .removals
        .iter()
        .filter(|removal| removal.broker == home && removal.partition == id);
    for removal in ours {
        let (first, end) = (removal.first.0, removal.first.0 + removal.entries.len() as u32);
        for offset in spans.iter().flat_map(|span| span.from.max(first)..span.to.min(end)) {
            let entry = &removal.entries[(offset - first) as usize];
            let kept = gone.get(&offset).is_some_and(|old| is_lost(cluster, old.record));
            if !kept && entry.record != RecordId::GAP {
                gone.insert(offset, *entry);
            }
        }
    }
    gone
}

/// Whether a record is one of those that the outcome counts as lost.
pub(super) fn is_lost(cluster: &Cluster, record: RecordId) -> bool {
    cluster.ledger().batch_of(record).is_some_and(|(id, index)| cluster.is_lost(id, index))
}

pub(super) fn last_stable(cluster: &Cluster, scene: &crate::Scene) -> SmallMap<u16, u32> {
    let ids = scene
        .partitions
        .iter()
        .map(|view| PartitionId(view.id))
        .filter(|_| cluster.kafka().has_transactions());
    ids.filter_map(|id| Some((id.0, cluster.last_stable(cluster.acting_leader(id)?.broker, id).0)))
        .collect()
}

pub(super) fn checkpoints(cluster: &Cluster) -> SmallMap<(u8, u16), u32> {
    let mut offsets = SmallMap::new();
    for broker in cluster.brokers() {
        for (partition, offset) in &broker.disk.high_watermarks {
            offsets.insert((broker.id.0, partition.0), offset.0);
        }
    }
    offsets
}

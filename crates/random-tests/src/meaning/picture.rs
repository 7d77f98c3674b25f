//! The labels and records of the picture.

use std::collections::BTreeSet;

use highwater_diagram::diagram::{Diagram, PictureSize, Remark, Subject, Watermark};
use highwater_diagram::model::{
    BatchState, BatchView, Cell, Fate, LaneView, MembershipView, ProcessView, RoleView,
};
use highwater_diagram::{FetchError, SceneSnapshot, WriteState, WriteView};
use highwater_engine::broker::Process;
use highwater_engine::host::DiskFault;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Fact, Node, PartitionId, Stop};
use highwater_messages::{Lang, record_label};
use highwater_protocol::follower::FollowPhase;
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Offset, RecordId};

use super::Report;
use super::evidence::Evidence;
use super::state::{State, records, set_of_ids};
use super::status::Trial;

pub(super) fn check(report: &mut Report, evidence: &Evidence<'_>, state: State<'_>) {
    let scene = SceneSnapshot::of(&state, &[]);
    // A figure that leaves the ELR out has a label for its members.
    let mut subject = Subject::of(&state, std::iter::empty());
    subject.omitted.elr = true;
    let diagram = Diagram::of(&scene, &subject, PictureSize { width: 950, height: 400 }, Lang::En)
        .interactive();
    let picture = Picture { evidence, state, lost: evidence.lost(state) };
    for broker in &scene.brokers {
        report.check(
            state,
            &(broker.process, broker.id),
            picture.process(BrokerId(broker.id), broker.process),
        );
    }
    for partition in &scene.partitions {
        let id = PartitionId(partition.id);
        let lanes =
            || scene.brokers.iter().flat_map(|it| &it.lanes).filter(|it| it.partition == id.0);
        if state.is_forgotten(id) {
            let shows_no_roles =
                partition.leader.is_none() && partition.isr.is_empty() && partition.elr.is_empty();
            report.check(state, &("A forgotten partition", id), shows_no_roles);
            for lane in lanes() {
                let has_records =
                    picture.remark(BrokerId(lane.broker), id, &Remark::Forgotten) == Some(true);
                let remarks = diagram.remarks(partition, lane);
                report.check(
                    state,
                    &remarks,
                    remarks == Vec::from_iter(has_records.then_some(Remark::Forgotten)),
                );
            }
            continue;
        }
        let framed: Vec<u8> =
            lanes().filter(|it| it.membership == MembershipView::Isr).map(|it| it.broker).collect();
        let holds = [&framed, &partition.isr].iter().all(|it| set_of_ids(it) == state.isr(id));
        report.check(state, &("The ISR's frame", &framed), holds);
        let (min, stalled) = diagram.isr_counts(partition);
        let silent = state
            .isr(id)
            .iter()
            .filter(|it| !state.has_process(*it) || state.is_frozen(*it))
            .count();
        let holds = Some(min) == state.minimum(id, state.min_insync_replicas(id).into())
            && stalled == silent;
        report.check(state, &("The ISR's heading", min, stalled), holds);
        if let Some(line) = diagram.watermark(id.0) {
            report.check(state, &line, picture.watermark(id, line));
        }
        for lane in lanes() {
            let broker = BrokerId(lane.broker);
            report.check(
                state,
                &(lane.role, lane.membership, broker),
                picture.lane(broker, id, lane),
            );
            for cell in &lane.cells {
                report.check(state, &(cell, broker), picture.cell(broker, id, cell));
            }
            for remark in diagram.remarks(partition, lane) {
                report.check(state, &(&remark, broker), picture.remark(broker, id, &remark));
            }
        }
    }
    for batch in &scene.producer.batches {
        report.check(state, batch, picture.write(batch));
    }
    for write in &scene.writes.records {
        report.check(state, write, picture.record_of_producer(write));
    }
    for (node, error) in &scene.fetch_errors {
        let holds = state.data_partitions().any(|id| match (error, state.leader(id)) {
            (FetchError::NoLeader, leader) => leader.is_none() && !Trial::after(state).reads(id),
            (FetchError::NoConnection, leader) => {
                leader.is_some_and(|it| !state.responds_to(it, *node))
            }
        });
        report.check(state, &(error, node), holds);
    }
}

struct Picture<'a> {
    evidence: &'a Evidence<'a>,
    state: State<'a>,
    lost: BTreeSet<RecordId>,
}

impl Picture<'_> {
    fn process(&self, id: BrokerId, view: ProcessView) -> Option<bool> {
        let (state, broker) = (self.state, self.state.broker(id)?);
        let has_fault = |fault| {
            !broker.has_process() && state.hosts().disk_faults(id).any(|(_, it)| it == fault)
        };
        Some(match view {
            ProcessView::Running => broker.process == Process::Running && !state.is_frozen(id),
            ProcessView::Starting => broker.process == Process::Starting,
            ProcessView::ShuttingDown => broker.process == Process::ShuttingDown,
            ProcessView::Stopped => broker.process == Process::Down(Stop::Clean),
            ProcessView::Crashed => broker.process == Process::Down(Stop::Crash),
            ProcessView::NoPower => broker.process == Process::Down(Stop::PowerCut),
            ProcessView::Frozen => state.is_frozen(id),
            ProcessView::DiskFull => has_fault(DiskFault::Full),
            ProcessView::DiskFailed => {
                has_fault(DiskFault::Failed) || broker.replicas.is_empty() && self.has_new_disk(id)
            }
        })
    }

    fn has_new_disk(&self, id: BrokerId) -> bool {
        let command = highwater_engine::Command::ReplaceDisk(id);
        let is_combined = self.evidence.has(|it| matches!(it, Fact::ControllerEmptied { .. }));
        is_combined
            || self.evidence.run.frames().any(|it| {
                matches!(
                    &it.cause,
                    highwater_scenario::FrameCause::Command(given)
                        if **given == command
                )
            })
    }

    fn lane(&self, broker: BrokerId, id: PartitionId, lane: &LaneView) -> Option<bool> {
        let (state, known) = (self.state, self.state.registration(id)?);
        let (leads, is_elected) = (state.leads(broker, id), known.leader == Some(broker));
        let following = state.0.replica(broker, id).and_then(|it| it.following());
        let follows =
            |leader: Option<u8>| following.is_some_and(|it| it.leader == leader.map(BrokerId));
        let has_role = match lane.role {
            RoleView::Down => !state.has_process(broker),
            RoleView::Leader => leads && is_elected,
            RoleView::Elected => !leads && is_elected,
            RoleView::StaleLeader => leads && !is_elected,
            RoleView::Follower(leader) => follows(leader),
            RoleView::Asking(leader) => {
                follows(Some(leader)) && following?.phase != FollowPhase::Fetching
            }
            RoleView::ReadReplica(leader) => {
                follows(Some(leader)) && state.read_replica()? == broker
            }
            RoleView::Throttled(leader, rate) => {
                follows(Some(leader)) && state.hosts().throttle(broker)? == rate
            }
            RoleView::Offline => state.has_disk_fault(broker, id),
            RoleView::Failed => following?.phase == FollowPhase::Failed,
            RoleView::Idle => !leads && following.is_none(),
        };
        let is_member = match lane.membership {
            MembershipView::Isr => known.isr.contains(&broker),
            MembershipView::Elr => known.elr.contains(&broker),
            MembershipView::Outside => !known.isr.contains(&broker) && !known.elr.contains(&broker),
        };
        let offsets =
            state.log(broker, id).map_or((0, 0), |it| (it.high_watermark().0, it.end().0));
        Some(has_role && is_member && offsets == (lane.hw, lane.leo))
    }

    fn cell(&self, broker: BrokerId, id: PartitionId, cell: &Cell) -> Option<bool> {
        let (state, offset) = (self.state, Offset(cell.offset));
        let is_named =
            |record: &RecordId| *cell.name == record_label(&state.ledger().record_name(*record));
        let (log, stored) = (state.log(broker, id), &self.evidence.stored);
        let former = || {
            let batches = state.0.ledger().batches().filter(|(_, it)| it.partition == id);
            let placed = batches.flat_map(|(_, batch)| {
                batch
                    .appends
                    .iter()
                    .filter_map(|it| records(batch).nth(offset.0.checked_sub(it.first.0)? as usize))
            });
            placed.filter(|it| stored.contains(&(*it, broker))).find(is_named)
        };
        Some(match cell.fate {
            Fate::Here => {
                let record = log?.entry(offset)?.record;
                let is_committed =
                    offset < log?.high_watermark() || self.evidence.committed.contains(&record);
                is_named(&record)
                    && (!cell.committed || is_committed)
                    && cell.on_disk == (offset < log?.on_disk())
            }
            Fate::Cut => !self.lost.contains(&former()?) && log?.entry(offset).is_none(),
            Fate::Lost => self.lost.contains(&former()?),
        })
    }

    fn remark(&self, broker: BrokerId, id: PartitionId, remark: &Remark) -> Option<bool> {
        let (state, known) = (self.state, self.state.registration(id)?);
        let end = |broker| state.log(broker, id).map_or(0, |it| it.end().0);
        Some(match *remark {
            Remark::Removed => !known.replicas.contains(&broker),
            Remark::Elected(_) => known.leader? == broker,
            Remark::EmptyLeader => known.leader? == broker && end(broker) == 0,
            Remark::DirOffline => state.hosts().is_offline(broker, id),
            Remark::StillLeader => known.leader? == broker && !state.has_process(broker),
            Remark::DownUnnoticed => {
                known.leader? == broker
                    && !state.has_process(broker)
                    && state.standing(broker) != BrokerStanding::Fenced
            }
            Remark::Diverges(offset) => {
                let entry = |broker| state.log(broker, id)?.entry(Offset(offset));
                entry(broker)? != entry(known.leader?)?
            }
            Remark::Behind(count) => end(broker) + count == end(known.leader?),
            Remark::BytesBehind(bytes) => super::sizes::is_behind(state, broker, id, bytes)?,
            Remark::NewDisk => end(broker) == 0 && self.has_new_disk(broker),
            Remark::Forgotten => {
                state.is_forgotten(id) && state.log(broker, id)?.local_start().0 < end(broker)
            }
            Remark::EmptyLog => end(broker) == 0,
            Remark::Throttled(rate) => state.hosts().throttle(broker)? == rate,
            Remark::OutOfIsr => !known.isr.contains(&broker),
            Remark::LastInSync => known.isr.is_empty() && known.elr.contains(&broker),
            Remark::NoLink(ref nodes) => {
                nodes.iter().all(|it| state.is_cut(*it, Node::Broker(broker)))
            }
        })
    }

    fn watermark(&self, id: PartitionId, line: Watermark) -> Option<bool> {
        let (state, known) = (self.state, self.state.registration(id)?);
        Some(match line {
            Watermark::Readable(offset) => {
                let leader = known.leader?;
                state.leads(leader, id)
                    && !state.is_frozen(leader)
                    && state.log(leader, id)?.high_watermark().0 == offset
            }
            Watermark::Committed(end) => {
                // A reassignment can leave the replicas that it removes in the ELR.
                let brokers = known.replicas.iter().chain(known.elr.iter());
                brokers.filter_map(|broker| state.log(*broker, id)).any(|log| {
                    (log.high_watermark().max(log.start()).0..end).all(|offset| {
                        log.entry(Offset(offset))
                            .is_some_and(|entry| self.evidence.committed.contains(&entry.record))
                    })
                })
            }
        })
    }

    fn record_of_producer(&self, write: &WriteView) -> Option<bool> {
        let (state, record) = (self.state, RecordId(write.id));
        let Some((id, _)) = state.ledger().batch_of(record) else {
            let place = write.id - state.ledger().record_count();
            return Some(write.state == WriteState::Buffered && place < state.traffic().buffered());
        };
        let batch = state.0.ledger().batch(id);
        let has_state = match (write.state, batch.outcome) {
            (WriteState::Retrying | WriteState::Rejected, ProduceOutcome::Pending) => self
                .evidence
                .has(|fact| matches!(fact, Fact::WillRetry { batch, .. } if *batch == id)),
            (WriteState::Acked, ProduceOutcome::Acked(_)) => batch.acks != Acks::None,
            (WriteState::Sent, ProduceOutcome::Acked(_)) => batch.acks == Acks::None,
            (WriteState::Waiting, ProduceOutcome::Pending)
            | (WriteState::Failed, ProduceOutcome::Refused(_))
            | (WriteState::Unknown, ProduceOutcome::Unknown(_)) => true,
            _ => false,
        };
        Some(has_state && (!write.is_lost || self.lost.contains(&record)))
    }

    fn write(&self, view: &BatchView) -> Option<bool> {
        let batches: Vec<_> = self.state.ledger().batches().collect();
        let (_, batch) = batches.iter().rfind(|(_, it)| *view.name == record_label(&it.name))?;
        Some(match view.state {
            BatchState::Pending => batch.outcome == ProduceOutcome::Pending,
            BatchState::Acked => matches!(batch.outcome, ProduceOutcome::Acked(_)),
            BatchState::Refused(_) => matches!(batch.outcome, ProduceOutcome::Refused(_)),
            BatchState::Unknown(_) => matches!(batch.outcome, ProduceOutcome::Unknown(_)),
            BatchState::Lost => records(batch).any(|it| self.lost.contains(&it)),
        })
    }
}

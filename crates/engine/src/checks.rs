//! The invariants, watched from outside: the checks are told each fact, may look at everything, and change nothing.
//!
//! Verdicts come from here and from nowhere else; no scenario and no sentence makes one.

use std::rc::Rc;

use highwater_protocol::controller::MetadataImage;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::produce::Acks;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionId, RecordId};

use crate::broker::Broker;
use crate::clock::RunTime;
use crate::consumer::Consumer;
use crate::event::{Fact, HighWatermarkCause};
use crate::ids::{BatchId, EventId};
use crate::ledger::{Append, Ledger, ProduceOutcome};
use crate::metadata_loss::LostDisks;
use crate::table::{SmallMap, SmallSet};
use crate::verdict::{Loss, LostBy, Verdict};
use crate::wait_log::Subscriber;

/// What the checks remember.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Checks {
    /// The highest high watermark that any leader of a partition had.
    exposed: SmallMap<PartitionId, Offset>,
    /// How far a follower's log is known to equal the leader's.
    agreed: SmallMap<(PartitionId, BrokerId), Offset>,
    /// Divergences that were reported.
    diverged: SmallSet<(PartitionId, BrokerId)>,
    /// Partitions whose logs are to be compared once everything has happened that belongs together, and why.
    due: SmallMap<PartitionId, EventId>,
    /// The newest record of each key that a consumer group has done.
    newest_done: SmallMap<(usize, Rc<str>), RecordId>,
    /// Batches that were sent with `acks=0` and have not been appended, each with its destination.
    pub(crate) unappended: SmallMap<BatchId, BrokerId>,
    /// The new leader's log end offset at each verdict that the high watermark went back.
    pub(crate) log_ends: SmallMap<EventId, Offset>,
    /// How many records between that log end and the former high watermark had been deleted, if any had.
    pub(crate) deleted_beyond_end: SmallMap<EventId, u32>,
    /// When each loss was found. Losses that a broker shows at the same time are one event.
    pub(crate) loss_times: SmallMap<EventId, RunTime>,
    /// The invariants that broke, with the event that showed it, oldest first.
    pub(crate) verdicts: Vec<(EventId, Verdict)>,
}

/// What the checks may look at.
#[derive(Clone, Copy)]
pub(crate) struct Watched<'a> {
    pub(crate) brokers: &'a [Broker],
    pub(crate) image: &'a MetadataImage,
    pub(crate) ledger: &'a Ledger,
    pub(crate) lost_disks: &'a Option<LostDisks>,
    pub(crate) consumer: Option<&'a Consumer>,
}

impl<'a> Watched<'a> {
    fn replica(&self, broker: BrokerId, partition: PartitionId) -> Option<&'a Replica> {
        self.brokers.iter().find(|known| known.id == broker)?.replica(partition)
    }

    /// The replica that leads a partition according to the controller, if its process is up and it has learned of it.
    fn acting_leader(&self, partition: PartitionId) -> Option<&'a Replica> {
        let leader = self.image.partition(partition)?.leader?;
        self.brokers.iter().find(|known| known.id == leader)?.acting_leader(partition)
    }

    /// Whether a log lacks a record that was at this offset, although nobody has deleted it.
    fn lacks(&self, log: &ReplicaLog, offset: Offset, record: RecordId) -> bool {
        log.entry(offset).is_none_or(|kept| kept.record != record)
            && log.retention_start() <= offset
            && !log.has_gap(offset)
            && !self.ledger.was_deleted(record, offset)
    }

    fn holds(&self, broker: BrokerId, id: PartitionId, append: Append, record: RecordId) -> bool {
        let batch = self.ledger.batch_of(record).map_or(0, |(_, place)| place);
        let entry = self.replica(broker, id).and_then(|r| r.log.entry(append.first.plus(batch)));
        entry.is_some_and(|entry| entry.record == record)
    }
}

impl Checks {
    /// Looks at a fact that has just become an event. What broke is added to `broken`.
    #[inline]
    pub(crate) fn look(
        &mut self,
        event: EventId,
        fact: &Fact,
        view: Watched<'_>,
        broken: &mut Vec<Verdict>,
    ) {
        match *fact {
            Fact::BecameLeader { partition, broker, high_watermark, .. } => {
                self.check_new_leader(broker, partition, high_watermark, view, broken);
            }
            Fact::WorkDone { member, partition, offset, times: 1 } => {
                broken.extend(self.check_order(member, partition, offset, view));
                broken.extend(self.check_processed(member, partition, offset, view));
            }
            Fact::DelayedEndApplied { ref ended, .. } => {
                broken.push(Verdict::TransactionEndedEarly { transaction: ended.clone() });
            }
            Fact::ProduceSent { batch, to, .. } if view.ledger.batch(batch).acks == Acks::None => {
                self.unappended.insert(batch, to);
            }
            // With `acks=0` the acknowledgement comes first, so only the append shows that a replaced leader got the batch.
            Fact::Appended { batch, .. } if self.unappended.remove(&batch).is_some() => {
                broken.extend(check_acked(batch, view));
            }
            Fact::Acked { batch } => broken.extend(check_acked(batch, view)),
            Fact::HighWatermarkMoved { partition, to, cause, .. } => {
                if let HighWatermarkCause::LeaderMinimum { .. } = cause {
                    self.note_exposed(partition, to);
                }
                self.due.insert(partition, event);
            }
            Fact::FollowerSettled { partition, .. } => {
                self.due.insert(partition, event);
            }
            // A follower that goes on under a new epoch of its leader settles nothing anew: it is seen when it joins.
            Fact::IsrChanged { partition, ref from, ref to, .. } => {
                self.due.insert(partition, event);
                let joined = to.iter().filter(|it| !from.contains(it));
                let found = joined.filter_map(|it| check_tombstones(*it, partition, view));
                broken.extend(
                    found.filter(|new| self.verdicts.iter().all(|(_, known)| known != new)),
                );
            }
            Fact::Removed { partition, broker, to, .. } => {
                if let Some(agreed) = self.agreed.get_mut(&(partition, broker)) {
                    *agreed = (*agreed).min(to);
                }
            }
            Fact::CopyDeleted { partition, broker } => {
                self.agreed.remove(&(partition, broker));
                self.diverged.remove(&(partition, broker));
            }
            Fact::StaleControllerElected { .. } => {
                broken.extend(
                    view.lost_disks
                        .as_ref()
                        .and_then(|known| known.loss.clone())
                        .map(Verdict::MetadataLost),
                );
            }
            // Nothing else can break a promise.
            _ => {}
        }
    }

    /// Notes that a leader's high watermark reached `to`.
    pub(crate) fn note_exposed(&mut self, partition: PartitionId, to: Offset) {
        let exposed = self.exposed.get_or_insert_with(partition, Default::default);
        *exposed = (*exposed).max(to);
    }

    /// A broker has begun to lead: is everything there that was promised?
    fn check_new_leader(
        &mut self,
        leader: BrokerId,
        partition: PartitionId,
        high_watermark: Offset,
        view: Watched<'_>,
        broken: &mut Vec<Verdict>,
    ) {
        self.agreed.retain(|(p, _), _| *p != partition);
        self.diverged.retain(|(p, _)| *p != partition);
        let acked = view.ledger.batches().filter(|(_, batch)| {
            let is_acked = matches!(batch.outcome, ProduceOutcome::Acked(_));
            batch.partition == partition && batch.lost_in.is_none() && is_acked
        });
        broken.extend(acked.filter_map(|(id, _)| check_batch(leader, id, view)));
        broken.extend(self.check_consumer(leader, partition, view));
        let from = self.exposed.get(&partition).copied().unwrap_or_default();
        if high_watermark < from {
            let to = high_watermark;
            self.exposed.insert(partition, to);
            broken.push(Verdict::HighWatermarkWentBack { partition, leader, from, to });
        }
    }

    /// Removes the verdicts on batches that a new leader has after all, and returns those batches.
    pub(crate) fn withdraw_losses(
        &mut self,
        leader: BrokerId,
        partition: PartitionId,
        view: Watched<'_>,
    ) -> Vec<BatchId> {
        let mut restored = Vec::new();
        self.verdicts.retain(|(_, verdict)| {
            let Verdict::AckedRecordLost(loss) = verdict else { return true };
            let batch = view.ledger.batch(loss.batch);
            let mut records = (batch.first.0..batch.first.0 + batch.count).map(RecordId);
            let is_back =
                view.image.partition(partition).is_some_and(|it| it.leader == Some(leader))
                    && batch
                        .acked_append
                        .is_some_and(|at| records.all(|it| view.holds(leader, partition, at, it)));
            restored.extend(is_back.then_some(loss.batch));
            !is_back
        });
        restored
    }

    /// The work on a record was done for the first time: was it done on a later one with its key before?
    fn check_order(
        &mut self,
        member: u8,
        partition: PartitionId,
        offset: Offset,
        view: Watched<'_>,
    ) -> Option<Verdict> {
        let record = view.acting_leader(partition)?.log.entry(offset)?.record;
        let key = &view.ledger.key_of(record)?.name;
        let group = view.ledger.outside.group_of(member);
        let newest = self.newest_done.get_or_insert_with((group, Rc::clone(key)), || record);
        let later = std::mem::replace(newest, record.max(*newest));
        (record < later).then(|| Verdict::KeyOrderBroken { key: Rc::clone(key), record, later })
    }

    /// A member can process a record that it had fetched before the present leader was elected without it.
    fn check_processed(
        &self,
        member: u8,
        partition: PartitionId,
        offset: Offset,
        view: Watched<'_>,
    ) -> Option<Verdict> {
        let leader = view.acting_leader(partition)?;
        let group = Subscriber::Group(view.ledger.outside.group_of(member));
        let finished = view.ledger.waits.get(&group)?.finished.iter();
        let record = finished
            .rev()
            .find(|done| (done.partition, done.offset) == (partition, offset))?
            .record;
        if !view.lacks(&leader.log, offset, record) {
            return None;
        }
        self.check_consumer(leader.broker, partition, view)
    }

    /// Finds the first record that the consumer has read or a group has processed, and that the leader lacks.
    fn check_consumer(
        &self,
        leader: BrokerId,
        partition: PartitionId,
        view: Watched<'_>,
    ) -> Option<Verdict> {
        let log = &view.replica(leader, partition)?.log;
        let consumer = view.consumer.filter(|consumer| consumer.partition == partition);
        let read = consumer
            .into_iter()
            .flat_map(|consumer| &consumer.read)
            .map(|(offset, entry)| (offset, entry.record));
        let groups =
            view.ledger.waits.iter().filter(|(subscriber, _)| **subscriber != Subscriber::Consumer);
        let processed = groups
            .flat_map(|(_, waits)| &waits.finished)
            .filter(|done| done.partition == partition)
            .map(|done| (&done.offset, done.record));
        let (offset, _) =
            read.chain(processed).find(|(offset, record)| view.lacks(log, **offset, *record))?;
        let is_known = |other: &Verdict| match other {
            Verdict::ConsumedRecordLost { partition: p, offset: o, .. } => {
                (p, o) == (&partition, offset)
            }
            _ => false,
        };
        let verdict = Verdict::ConsumedRecordLost { partition, offset: *offset, leader };
        (!self.verdicts.iter().any(|(_, other)| is_known(other))).then_some(verdict)
    }

    /// The request of an `acks=0` batch no longer exists, and no broker has appended the batch.
    pub(crate) fn request_dropped(&mut self, id: BatchId, view: Watched<'_>) -> Option<Verdict> {
        let (to, batch) = (self.unappended.remove(&id)?, view.ledger.batch(id));
        let first = view.replica(to, batch.partition).map_or(Offset::ZERO, |it| it.log.end());
        Some(Verdict::AckedRecordLost(Loss {
            batch: id,
            partition: batch.partition,
            first,
            end: first.plus(batch.count),
            acks: batch.acks,
            by: LostBy::NeverHad(to),
            last_copies: BrokerSet::default(),
        }))
    }

    /// Whether logs have changed below high watermarks.
    pub(crate) fn is_due(&self) -> bool {
        !self.due.is_empty()
    }

    /// Compares the logs that have changed below high watermarks, each with the event that made it due.
    pub(crate) fn compare(&mut self, view: Watched<'_>) -> Vec<(EventId, Verdict)> {
        let mut broken = Vec::new();
        let mut due = std::mem::take(&mut self.due);
        for (partition, event) in &due {
            let Some(leader) = view.acting_leader(*partition) else { continue };
            for broker in view.brokers.iter().filter(|broker| broker.is_up()) {
                let follower = broker.replica(*partition).filter(|follower| {
                    let following = follower.following();
                    broker.is_settled(*partition)
                        && follower.leader_epoch == leader.leader_epoch
                        && following.is_some_and(|f| f.leader == Some(leader.broker))
                });
                if let Some(offset) = follower.and_then(|it| self.differ(*partition, leader, it)) {
                    let (partition, leader, follower) = (*partition, leader.broker, broker.id);
                    broken
                        .push((*event, Verdict::Diverged { partition, leader, follower, offset }));
                }
            }
        }
        // Its room is kept.
        due.clear();
        self.due = due;
        broken
    }

    /// Compares a follower that has settled under the leader's epoch with it, below both high watermarks. One that doesn't
    /// know of the epoch yet will have to cut first. Returns where they differ, if that is news.
    fn differ(&mut self, id: PartitionId, ours: &Replica, theirs: &Replica) -> Option<Offset> {
        let follower = theirs.broker;
        let agreed = self.agreed.get_or_insert_with((id, follower), Default::default);
        let from = (*agreed).max(ours.log.start()).max(theirs.log.start());
        let to = ours.log.high_watermark().min(theirs.log.high_watermark());
        *agreed = from.max(to);
        if to <= from {
            return None;
        }
        let (left, right) = (ours.log.range(from, to), theirs.log.range(from, to));
        let index = left.iter().zip(right).position(|(a, b)| !a.agrees_with(*b))?;
        *agreed = from.plus(index as u32);
        self.diverged.insert((id, follower)).then_some(*agreed)
    }
}

/// A replica has joined the ISR: does it still have a value whose tombstone was cleaned before it could fetch that?
/// A replica that only cleans later than the others has the tombstone for as long as it has the value.
fn check_tombstones(
    broker: BrokerId,
    partition: PartitionId,
    view: Watched<'_>,
) -> Option<Verdict> {
    let (ledger, log) = (view.ledger, &view.replica(broker, partition)?.log);
    ledger.keys.iter().filter(|(_, key)| key.is_tombstone).find_map(|(id, deleted)| {
        let tombstone = Some(ledger.batch(*id))
            .filter(|it| it.partition == partition && it.committed_at.is_some())?;
        let at = tombstone.appends.last().map(|it| it.first).filter(|at| log.has_gap(*at))?;
        let (offset, record, key) =
            (log.start().0..log.end().0).rev().map(Offset).find_map(|offset| {
                let record = log.entry(offset)?.record;
                Some((offset, record, ledger.key_of(record).filter(|it| it.name == deleted.name)?))
            })?;
        (offset < at && !key.is_tombstone).then(|| Verdict::TombstoneMissed {
            partition,
            broker,
            key: Rc::clone(&key.name),
            record,
        })
    })
}

/// A batch was just acknowledged: is it in the present leader's log?
fn check_acked(id: BatchId, view: Watched<'_>) -> Option<Verdict> {
    let batch = view.ledger.batch(id);
    let append = batch.acked_append?;
    let leader = view.acting_leader(batch.partition)?;
    let is_newer = leader.leader_epoch.is_some_and(|epoch| append.epoch < epoch);
    if is_newer { check_batch(leader.broker, id, view) } else { None }
}

fn check_batch(leader: BrokerId, id: BatchId, view: Watched<'_>) -> Option<Verdict> {
    let batch = view.ledger.batch(id);
    let (append, partition) = (batch.acked_append?, batch.partition);
    view.replica(leader, partition)?;
    let is_missing = |place: &u32| {
        let record = RecordId(batch.first.0 + place);
        !view.holds(leader, partition, append, record)
            && !view.ledger.was_deleted(record, append.first.plus(*place))
    };
    // A log that has diverged can lack the start of a batch and have its end.
    let (missing, last) = ((0..batch.count).find(is_missing)?, (0..batch.count).rfind(is_missing)?);
    let record = RecordId(batch.first.0 + missing);
    let holds = |broker: &BrokerId| {
        view.holds(*broker, partition, append, record)
            && view
                .replica(*broker, partition)
                .is_some_and(|it| !it.log.is_remote(append.first.plus(last)))
    };
    let last_copies: BrokerSet =
        view.brokers.iter().map(|broker| broker.id).filter(holds).collect();
    Some(Verdict::AckedRecordLost(Loss {
        batch: id,
        partition,
        first: append.first.plus(missing),
        end: append.first.plus(last + 1),
        acks: batch.acks,
        by: blame(
            leader,
            partition,
            (record, append.first.plus(missing), append.epoch),
            view.ledger,
        ),
        last_copies,
    }))
}

fn blame(
    leader: BrokerId,
    partition: PartitionId,
    (record, offset, epoch): (RecordId, Offset, LeaderEpoch),
    ledger: &Ledger,
) -> LostBy {
    let removal = ledger.removals.iter().rev().find(|removal| {
        removal.broker == leader
            && removal.partition == partition
            && removal.entries.iter().zip(removal.first.0..).any(|(entry, at)| {
                // Compaction may have left only its offset.
                entry.record == record
                    || (entry.record, at, entry.epoch) == (RecordId::GAP, offset.0, epoch)
            })
    });
    match removal {
        Some(removal) => LostBy::Removal(leader, removal.event),
        None => LostBy::NeverHad(leader),
    }
}

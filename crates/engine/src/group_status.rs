//! How far each consumer group is, and what it has done outside. Read only.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;

use highwater_protocol::group::progress::{Distance, GroupProgress};
use highwater_protocol::group::{ConsumerGroup, GroupMember, GroupState};
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::read::Isolation;
use highwater_protocol::{LeaderEpoch, Offset, PartitionId, RecordId};

use crate::application::{ApplicationSettings, GroupName};
use crate::client::member::GroupConsumer;
use crate::cluster::Cluster;
use crate::consumer::LogEdge;
use crate::group::GroupConfig;
use crate::ids::BatchId;
use crate::processing::{Processing, RATE_WINDOW};
use crate::stable::last_stable;

/// One consumer group of a cluster.
#[derive(Clone, Copy)]
pub struct GroupStatus<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(crate) index: usize,
}

impl Cluster {
    /// The groups, in the order in which they were added.
    pub fn groups(&self) -> impl Iterator<Item = GroupStatus<'_>> {
        (0..self.group.groups.len()).map(|index| self.group_at(index))
    }

    /// The group of this name.
    #[must_use]
    pub fn group_named(&self, name: &GroupName) -> Option<GroupStatus<'_>> {
        self.groups().find(|group| group.name() == name)
    }

    pub(crate) fn group_at(&self, index: usize) -> GroupStatus<'_> {
        GroupStatus { cluster: self, index }
    }

    /// The consumers of all groups, running or not.
    #[must_use]
    pub fn members(&self) -> &[GroupConsumer] {
        &self.group.members
    }

    /// What the coordinator knows of the first group.
    #[must_use]
    pub fn group(&self) -> &ConsumerGroup {
        static EMPTY: LazyLock<ConsumerGroup> = LazyLock::new(ConsumerGroup::default);
        self.groups().next().map_or(&EMPTY, GroupStatus::state)
    }

    /// The partitions that the first group reads.
    pub fn group_partitions(&self) -> impl Iterator<Item = PartitionId> + use<> {
        self.config.group.map(|group| self.topic_partitions(group.topic)).into_iter().flatten()
    }

    /// The existing partitions of the topic that has this partition.
    pub fn topic_partitions(&self, id: PartitionId) -> impl Iterator<Item = PartitionId> + use<> {
        let ids = self.config.partition(id).map_or(0..0, |(topic, number)| {
            let first = id.0 - number as u16;
            first..first + topic.assignments.len() as u16
        });
        self.partitions().filter(move |id| ids.contains(&id.0))
    }

    /// [`GroupStatus::committed`] of the first group.
    #[must_use]
    pub fn committed(&self, partition: PartitionId) -> Option<Offset> {
        self.groups().next()?.committed(partition)
    }

    /// [`GroupStatus::reader_of`] of the first group.
    #[must_use]
    pub fn reader_of(&self, partition: PartitionId) -> Option<(&GroupConsumer, Offset)> {
        self.groups().next()?.reader_of(partition)
    }

    /// [`GroupStatus::progress`] of the first group.
    #[must_use]
    pub fn progress(&self, partition: PartitionId) -> Option<GroupProgress> {
        self.groups().next()?.progress(partition)
    }

    /// Records per second that a partition's leader appended during the last [`RATE_WINDOW`].
    #[must_use]
    pub fn input_rate(&self, partition: PartitionId) -> u32 {
        let entries = self.acting_leader(partition).map_or(&[][..], |leader| leader.log.entries());
        let records = entries.iter().rev().filter(|entry| self.ledger.is_data(entry.record));
        let times = records.map(|entry| self.ledger.written_at(entry.record));
        // Preloaded records were not written during the run.
        let since = self.ledger.clock.run_time(self.now.saturating_sub(RATE_WINDOW));
        per_second(self.now, times.take_while(|at| *at > since).count())
    }
}

/// A run that is younger than the window is averaged over its own length.
fn per_second(now: u64, count: usize) -> u32 {
    let window = now.clamp(1_000, RATE_WINDOW);
    ((count as u64 * 1_000 + window / 2) / window) as u32
}

impl<'a> GroupStatus<'a> {
    /// Its name.
    #[must_use]
    pub fn name(self) -> &'a GroupName {
        &self.cluster.group.groups[self.index].name
    }

    /// The settings of its consumers, as far as the release supports them.
    #[must_use]
    pub fn config(self) -> &'a GroupConfig {
        &self.cluster.group.groups[self.index].config
    }

    /// The settings of its application.
    #[must_use]
    pub fn application(self) -> ApplicationSettings {
        self.members().next().map(|member| member.application).unwrap_or_default()
    }

    /// What its coordinator knows.
    #[must_use]
    pub fn state(self) -> &'a ConsumerGroup {
        &self.cluster.group.groups[self.index].group
    }

    /// The results of its work.
    #[must_use]
    pub fn results(self) -> &'a Processing {
        &self.cluster.ledger.outside.groups[self.index]
    }

    /// Its consumers, running or not.
    pub fn members(self) -> impl Iterator<Item = &'a GroupConsumer> {
        self.cluster.members().iter().filter(move |member| member.group == self.index)
    }

    /// The partitions that it reads.
    pub fn partitions(self) -> impl Iterator<Item = PartitionId> + use<> {
        self.cluster.topic_partitions(self.config().topic)
    }

    /// Its committed offset in a partition, according to `__consumer_offsets`.
    #[must_use]
    pub fn committed(self, partition: PartitionId) -> Option<Offset> {
        self.last_commit(partition).map(|(offset, _)| offset)
    }

    pub(crate) fn last_commit(
        self,
        partition: PartitionId,
    ) -> Option<(Offset, Option<LeaderEpoch>)> {
        let (batch, offset) = self.commit_record(partition)?;
        let outside = &self.cluster.ledger.outside;
        let idle = outside.idle_positions.get(&(batch, partition)).copied();
        Some(idle.unwrap_or((offset, outside.commit_epochs.get(&batch).copied())))
    }

    /// Its last commit in `__consumer_offsets`, unless that has expired.
    pub(crate) fn commit_record(self, partition: PartitionId) -> Option<(BatchId, Offset)> {
        let log = &self.cluster.acting_leader(self.config().offsets)?.log;
        let outside = &self.cluster.ledger.outside;
        let last = log.range(log.start(), log.high_watermark()).iter().rev().find_map(|entry| {
            let (batch, _) = self.cluster.ledger.batch_of(entry.record)?;
            let commit = outside.commits.get(&batch)?;
            let offset = if commit.partition == partition {
                commit.offset
            } else {
                outside.idle_positions.get(&(batch, partition))?.0
            };
            (outside.group_of(commit.by) == self.index).then_some((batch, offset))
        });
        last.filter(|(batch, _)| {
            !self.cluster.group.groups[self.index].has_expired(partition, *batch)
        })
    }

    /// The running consumer that a partition is assigned to.
    pub(crate) fn owner_of(self, partition: PartitionId) -> Option<&'a GroupConsumer> {
        let mut known = self.state().members.iter();
        let owner = known.find(|member| member.assigned.contains(&partition))?.claim.member;
        self.members().find(|member| member.id == owner && member.reading.contains_key(&partition))
    }

    /// The consumer that reads a partition, if it has a position.
    #[must_use]
    pub fn reader_of(self, partition: PartitionId) -> Option<(&'a GroupConsumer, Offset)> {
        let member = self.owner_of(partition)?;
        Some((member, member.reading.get(&partition)?.position?))
    }

    /// How far it is in a partition: nothing before it has begun, or without a leader. Where nobody reads, the position is the
    /// one at which somebody would begin.
    #[must_use]
    pub fn progress(self, partition: PartitionId) -> Option<GroupProgress> {
        let end = self.cluster.acting_leader(partition)?.log.high_watermark();
        let began = *self.results().began.get(&partition)?;
        let committed = self.committed(partition);
        let position = self.reader_of(partition).map(|(_, at)| at).or(committed).unwrap_or(began);
        let effect = self.undone(partition).next().map_or(end, |(offset, _)| offset);
        Some(GroupProgress { end, position, committed, effect })
    }

    /// Its `LAG` in a partition. Before its first commit the tool shows none, so its consumer's own lag is used.
    #[doc(hidden)]
    #[must_use]
    pub fn lag(self, partition: PartitionId) -> Option<u32> {
        let progress = self.progress(partition)?;
        let lag = progress.distance(Distance::Lag).or(progress.distance(Distance::Unread))?;
        Some(lag.max(0) as u32)
    }

    /// Whether its `LAG` can be determined: the coordinator is available, and every partition has a leader and a position.
    #[doc(hidden)]
    #[must_use]
    pub fn has_known_lag(self) -> bool {
        let has_leader = |partition| self.cluster.acting_leader(partition).is_some();
        has_leader(self.config().offsets)
            && self.partitions().all(|partition| {
                has_leader(partition) && self.results().began.contains_key(&partition)
            })
    }

    /// Whether its coordinator is assigning the partitions anew.
    #[doc(hidden)]
    #[must_use]
    pub fn is_rebalancing(self) -> bool {
        !matches!(self.state().state, GroupState::Stable | GroupState::Empty)
    }

    /// How often it applied a record's effect.
    #[must_use]
    pub fn times_done(self, record: RecordId) -> u32 {
        self.results().times_done(self.cluster.ledger.outside.event_of(record))
    }

    /// The bytes of a record that the group has missed, because retention deleted them or a crash skipped them.
    #[doc(hidden)]
    #[must_use]
    pub fn missed_bytes(self, record: RecordId) -> u64 {
        if self.has_applied(record) {
            self.results().missed_bytes.get(&(record, 1)).copied().unwrap_or(0)
        } else if self.begins_after(record) {
            0
        } else {
            let deleted = self.cluster.ledger.sizes.deleted(record);
            let missed = self.read_of(record).map_or(0, |read| read.missed);
            deleted.saturating_sub(self.processed_bytes(record)).max(missed)
        }
    }

    /// The same for the second time that it processed the record.
    #[doc(hidden)]
    #[must_use]
    pub fn missed_when_repeated(self, record: RecordId) -> u64 {
        self.results().missed_bytes.get(&(record, 2)).copied().unwrap_or(0)
    }

    /// Whether a record has had its effect, through processing or through a snapshot.
    #[must_use]
    pub fn has_applied(self, record: RecordId) -> bool {
        self.times_done(record) > 0 || self.results().restored.contains(&record)
    }

    /// The committed records of a partition that it has neither applied nor sent to the dead letter queue.
    pub fn undone(self, id: PartitionId) -> impl Iterator<Item = (Offset, RecordId)> {
        let log = self.cluster.acting_leader(id).map(|leader| &leader.log);
        let began = self.results().began.get(&id).copied().unwrap_or_default();
        let from = log.map_or(began, |log| began.max(log.start()));
        let entries = log.map_or(&[][..], |log| log.range(from, log.high_watermark()));
        let records =
            (0..).zip(entries).map(move |(index, entry)| (from.plus(index), entry.record));
        records.filter(move |(_, record)| self.has_to_process(*record))
    }

    /// Whether a record is meant for the group, which has neither applied it nor sent it to the dead letter queue.
    #[doc(hidden)]
    #[must_use]
    pub fn has_to_process(self, record: RecordId) -> bool {
        !self.has_applied(record)
            && !self.results().dead_letters.contains(&record)
            && self.cluster.ledger.is_data(record)
            && !self.ignores(record)
    }

    /// Whether the group reads only committed transactions, and the record's transaction was aborted.
    #[doc(hidden)]
    #[must_use]
    pub fn ignores(self, record: RecordId) -> bool {
        self.isolation() == Isolation::ReadCommitted && self.cluster.ledger.is_aborted(record)
    }

    /// Whether a record was preloaded before the offset at which the group begins to read.
    #[doc(hidden)]
    #[must_use]
    pub fn begins_after(self, record: RecordId) -> bool {
        let (ledger, preloads) = (&self.cluster.ledger, self.cluster.config.preloads.len());
        let found = (preloads > 0).then(|| ledger.batch_of(record)).flatten();
        let Some((id, index)) = found.filter(|(id, _)| usize::from(id.0) < preloads) else {
            return false;
        };
        let batch = ledger.batch(id);
        match self.results().began.get(&batch.partition).zip(batch.acked_append) {
            Some((began, append)) => append.first.plus(index) < *began,
            None => self.config().reset == LogEdge::Latest,
        }
    }

    /// The records that the group has sent to its dead letter queue, in order.
    #[doc(hidden)]
    #[must_use]
    pub fn dead_letters(self) -> &'a [RecordId] {
        &self.results().dead_letters
    }

    fn isolation(self) -> Isolation {
        self.cluster.config().isolation_level(self.name())
    }

    /// The offset up to which the group may read a log.
    pub(crate) fn readable_end(self, log: &ReplicaLog) -> Offset {
        match self.isolation() {
            Isolation::ReadUncommitted => log.high_watermark(),
            Isolation::ReadCommitted => last_stable(&self.cluster.ledger, log),
        }
    }

    /// Whether one of its consumers has polled a record and not finished it.
    #[must_use]
    pub fn is_processing(self, partition: PartitionId, offset: Offset) -> bool {
        let mut tasks = self.members().flat_map(|member| &member.work);
        tasks.any(|task| (task.partition, task.offset) == (partition, offset))
    }

    /// How many records before `to` will never be processed.
    pub(crate) fn skipped(self, id: PartitionId, to: Offset) -> u32 {
        let before = self.undone(id).take_while(|(offset, _)| *offset < to);
        before.filter(|(offset, _)| !self.is_processing(id, *offset)).count() as u32
    }

    /// Whether it has moved past a record at this offset without processing it, and will not come back to it. A lost record, and one
    /// that compaction has superseded, were not there to be skipped.
    #[doc(hidden)]
    pub fn has_skipped(self, id: PartitionId) -> impl Fn(Offset, RecordId) -> bool {
        let log = self.cluster.acting_leader(id).map(|leader| &leader.log);
        let next =
            self.progress(id).map(|progress| progress.position).max(log.map(ReplicaLog::start));
        move |offset, record| {
            Some(offset) < next
                && self.has_to_process(record)
                && !self.begins_after(record)
                && !log.is_some_and(|log| log.has_gap(offset))
                && !self.is_processing(id, offset)
                && !self
                    .cluster
                    .ledger
                    .batch_of(record)
                    .is_some_and(|(batch, index)| self.cluster.is_lost(batch, index))
        }
    }

    /// Records per second that it finished in a partition during the last [`RATE_WINDOW`].
    #[must_use]
    pub fn processing_rate(self, partition: PartitionId) -> u32 {
        let finished = self.results().finished.iter();
        per_second(
            self.cluster.now,
            finished
                .filter(|(at, id)| *id == partition && self.cluster.now < at + RATE_WINDOW)
                .count(),
        )
    }

    /// How many committed records of each key wait to be processed.
    #[must_use]
    pub fn backlog_by_key(self) -> BTreeMap<Rc<str>, u32> {
        let mut backlog = BTreeMap::new();
        let undone = self.partitions().flat_map(|id| self.undone(id));
        for key in undone.filter_map(|(_, record)| self.cluster.ledger.key_of(record)) {
            *backlog.entry(Rc::clone(&key.name)).or_default() += 1;
        }
        backlog
    }

    pub(crate) fn is_quiet(self) -> bool {
        let is_running = |known: &GroupMember| {
            let is_current = |generation| {
                self.config().has_shares(self.cluster.kafka())
                    || generation == Some(self.state().generation)
            };
            self.members().any(|member| {
                member.is_up && member.id == known.claim.member && is_current(member.generation)
            })
        };
        let is_at_end = |id: PartitionId| {
            let end = self.cluster.acting_leader(id).map(|leader| self.readable_end(&leader.log));
            self.reader_of(id).is_none_or(|(member, at)| member.is_paused() || end <= Some(at))
        };
        self.partitions().all(is_at_end)
            && self.members().all(|member| member.is_quiet(self.config()))
            && self.state().members.iter().all(is_running)
            && !self.is_rebalancing()
    }
}

//! How a consumer of the group commits how far it is: each offset is a record in `__consumer_offsets`.
//!
//! Who may commit is decided in `highwater_protocol::group`, and the broker writes it like any other record.

use highwater_protocol::group::position::{commits_idle_partitions, committed_epoch};
use highwater_protocol::group::progress::safe_to_commit;
use highwater_protocol::group::{
    AUTO_COMMIT_INTERVAL, COMMIT_TIMEOUT, HEARTBEAT_INTERVAL, REQUEST_TIMEOUT,
};
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, ErrorCode, Offset, PartitionId};

use super::{GroupConsumer, ReadPartition};
use crate::cluster::Cluster;
use crate::command::Node;
use crate::event::Fact;
use crate::group::{CommitTime, GroupConfig, OffsetCommit};
use crate::ids::BatchId;
use crate::ledger::{Append, Ledger, ProduceOutcome};
use crate::network::{Message, Network};
use crate::turn::Turn;

/// An offset commit under way.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct CommitSent {
    pub(super) partition: PartitionId,
    pub(super) offset: Offset,
    pub(super) batch: BatchId,
    pub(super) to: BrokerId,
    /// The generation in which it was sent.
    generation: u32,
}

impl GroupConsumer {
    /// What it would commit of a partition now.
    fn to_commit(
        &self,
        id: PartitionId,
        reading: &ReadPartition,
        group: &GroupConfig,
    ) -> Option<Offset> {
        let undone = self.work.iter().filter(|task| task.partition == id && !self.discards(task));
        let undone = undone.map(|task| task.offset);
        match group.commit() {
            CommitTime::After => Some(safe_to_commit(reading.position?, undone)),
            CommitTime::Before | CommitTime::Auto => reading.position,
        }
    }

    /// Whether it is further than it has said.
    pub(super) fn has_news(&self, group: &GroupConfig) -> bool {
        let mut reading = self.reading.iter();
        reading.any(|(id, reading)| {
            self.to_commit(*id, reading, group).is_some_and(|at| Some(at) != reading.committed)
        })
    }

    /// Whether it waits for a commit's response, or retries one and has not timed out.
    pub(super) fn waits_for_commit(&self, now: Millis) -> bool {
        !self.commits.is_empty() || self.retries_commit(now)
    }

    /// Whether the polling thread is in `commitSync`, which looks for the coordinator and retries until its timeout.
    /// Source: `ConsumerCoordinator.commitOffsetsSync`.
    pub(crate) fn is_in_commit_sync(&self, now: Millis) -> bool {
        self.config.queue.is_none() && self.commits_manually() && self.waits_for_commit(now)
    }

    /// The brokers that have not responded to a commit yet.
    pub(crate) fn commit_destinations(&self) -> impl Iterator<Item = BrokerId> {
        self.commits.iter().map(|sent| sent.to)
    }

    /// Whether the application is blocked by a commit that has failed, and has not timed out.
    pub(crate) fn retries_commit(&self, now: Millis) -> bool {
        let retries = self.commit_deadline.is_some_and(|deadline| now < deadline);
        self.commits.is_empty() && retries && self.has_news(&self.config)
    }

    /// When the next auto-commit is due, or the wait for a commit ends.
    pub(super) fn commit_alarm(&self, now: Millis) -> Option<Millis> {
        if self.is_rejected || self.closing.is_some() {
            return self.commit_deadline.filter(|deadline| now < *deadline);
        }
        let commits = self.config.commit() == CommitTime::Auto
            && !self.is_processing()
            && !self.is_draining(now);
        (commits && now > 0 && self.has_news(&self.config)).then_some(self.auto_commit)
    }

    /// Whether the first auto-commit of a member that was idle from the start is due. It has no timer: a timer is a step, and
    /// links store positions as numbers of steps.
    pub(crate) fn first_commit_is_due(&self, now: Millis) -> bool {
        self.is_up && self.alarm.is_none() && self.commit_alarm(now).is_some_and(|at| at <= now)
    }

    /// The application calls `commitSync`. After a timeout it continues, and commits when that is possible again.
    pub(super) fn commit_sync(&mut self, turn: &mut Turn<'_>) {
        self.commit_within(COMMIT_TIMEOUT, turn);
    }

    /// Commits, and notes how long it will wait for that.
    pub(super) fn commit_within(&mut self, timeout: Millis, turn: &mut Turn<'_>) {
        self.commit(turn);
        let deadline = self.commit_deadline.unwrap_or(turn.now + timeout);
        self.commit_deadline = self.has_news(&self.config).then_some(deadline);
    }

    /// `None` unless it is running, and commits automatically.
    pub(crate) fn time_since_auto_commit(&self, now: Millis) -> Option<Millis> {
        let time = (now + AUTO_COMMIT_INTERVAL).saturating_sub(self.auto_commit);
        (self.is_up && !self.commits_manually()).then_some(time % AUTO_COMMIT_INTERVAL)
    }

    /// The coordinator that has frozen, while it has not given that one up.
    #[doc(hidden)]
    #[must_use]
    pub fn frozen_coordinator(&self, cluster: &Cluster) -> Option<BrokerId> {
        self.silent_coordinator_at(cluster.now, &cluster.network).map(|(id, _)| id)
    }

    fn silent_coordinator_at(&self, now: Millis, network: &Network) -> Option<(BrokerId, Millis)> {
        self.silent_coordinator.filter(|(id, until)| now < *until && network.frozen.contains(*id))
    }

    /// What `poll` commits: before a rebalance, and every `auto.commit.interval.ms`.
    /// Source: `ConsumerCoordinator.onJoinPrepare`, `maybeAutoCommitOffsetsAsync`.
    pub(super) fn auto_commit(&mut self, turn: &mut Turn<'_>) {
        if let Some(overdue) = turn.now.checked_sub(self.auto_commit) {
            // Commits of unchanged positions are not simulated, but their timer has kept running.
            let elapsed =
                if self.has_news(&self.config) { 0 } else { overdue % AUTO_COMMIT_INTERVAL };
            self.auto_commit = turn.now + AUTO_COMMIT_INTERVAL - elapsed;
            self.commit(turn);
        }
        if self.must_join {
            self.commit_within(self.config.max_poll_interval, turn);
        }
    }

    /// Whether it is idle, and its next automatic commit has something new.
    pub(crate) fn can_commit_early(&self) -> bool {
        !self.commits_manually()
            && self.generation.is_some()
            && self.work.is_empty()
            && self.commits.is_empty()
            && self.again.is_none()
            && !self.is_rejected
            && self.has_news(&self.config)
    }

    pub(crate) fn commit_early(&mut self, turn: &mut Turn<'_>) {
        self.commit(turn);
        self.set_alarm(turn);
    }

    /// Whether its commits fail because `__consumer_offsets` has too few in-sync replicas.
    #[must_use]
    pub fn commits_are_rejected(&self) -> bool {
        self.is_rejected
    }

    /// The coordinator can write again, so the next retry succeeds.
    pub(crate) fn resume_commits(&mut self, turn: &mut Turn<'_>) {
        self.is_rejected = false;
        self.retry_commit(turn);
        self.set_alarm(turn);
    }

    /// A new coordinator lacks its last commit. Auto-commit repeats that, though the position is unchanged. A manual
    /// commit includes the position once another partition has a record.
    pub(crate) fn repeat_commit(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let Some(reading) = self.reading.get_mut(&partition) else { return };
        if self.config.commit() == CommitTime::Auto {
            reading.committed = None;
            self.go_on(turn);
        } else {
            reading.is_unstored = true;
        }
    }

    /// Its coordinator has frozen. It looks for another one only when a heartbeat has timed out, or its session has.
    /// Source: `AbstractCoordinator.HeartbeatThread`.
    pub(crate) fn wait_for_coordinator(&mut self, coordinator: BrokerId, turn: &Turn<'_>) {
        let last_heartbeat = turn.now - (turn.now - self.beats_since) % HEARTBEAT_INTERVAL;
        let timeout = self.config.session_timeout.min(HEARTBEAT_INTERVAL + REQUEST_TIMEOUT);
        self.silent_coordinator = Some((coordinator, last_heartbeat + timeout));
    }

    /// Source: `ConsumerCoordinator.autoCommitOffsetsAsync`.
    fn retry_commit(&mut self, turn: &mut Turn<'_>) {
        self.auto_commit = turn.now + turn.config.timings.retry_backoff.max(1);
        self.look_for_leaders(turn);
    }

    /// Commits its positions where they are news: each is a record in `__consumer_offsets`.
    fn commit(&mut self, turn: &mut Turn<'_>) {
        let group = self.config;
        let by = self.id.consumer;
        let news = self.reading.iter().filter_map(|(id, reading)| {
            let offset = self.to_commit(*id, reading, &group)?;
            (reading.committed != Some(offset)).then_some((*id, offset, reading.validation.epoch))
        });
        let news: Vec<_> = news.collect();
        for (partition, offset, epoch) in news {
            if self.commits.iter().any(|sent| sent.partition == partition) {
                continue;
            }
            let Some(generation) = self.generation else {
                // It knows itself that it has no partitions any more.
                let error = ErrorCode::UnknownMemberId;
                self.commit_refused(partition, offset, error, turn);
                continue;
            };
            if self.is_rejected {
                return;
            }
            if let Some((_, until)) = self.silent_coordinator_at(turn.now, turn.network) {
                // It also goes on if the broker resumes.
                let again = until.min(turn.now + HEARTBEAT_INTERVAL);
                (self.again, self.auto_commit) = (Some(again), again);
                return;
            }
            let leader = self.metadata.leader(group.offsets).and_then(|known| known.leader);
            let leader = leader.filter(|leader| self.metadata.can_reach(*leader, turn));
            let Some(to) = leader else { return self.retry_commit(turn) };
            let name = turn.config.partition_name(partition);
            let commit = OffsetCommit { partition, offset, by };
            let Some(batch) = turn.ledger.open_commit(&name, commit, group.offsets) else { return };
            if let Some(epoch) = committed_epoch(epoch, group.offset_source()) {
                turn.ledger.outside.commit_epochs.insert(batch, epoch);
            }
            self.include_idle_partitions(batch, turn);
            self.commits.push(CommitSent { partition, offset, batch, to, generation });
            self.metadata.connect(to);
            turn.send(Node::Broker(to), Message::Produce { batch, attempt: 1 });
        }
    }

    /// Adds to a commit the unchanged positions that the coordinator lacks. They are stored or lost with that commit.
    fn include_idle_partitions(&self, batch: BatchId, turn: &mut Turn<'_>) {
        if !commits_idle_partitions(self.config.offset_source()) {
            return;
        }
        for (partition, reading) in self.reading.iter() {
            if reading.is_unstored
                && reading.position == reading.committed
                && let Some(offset) = reading.position
            {
                let position = (offset, reading.validation.epoch);
                turn.ledger.outside.idle_positions.insert((batch, *partition), position);
            }
        }
    }

    /// The offset of a commit that the coordinator has appended, and has not responded to.
    pub(crate) fn appended_commit(
        &self,
        partition: PartitionId,
        ledger: &Ledger,
    ) -> Option<Offset> {
        let sent = self.commits.iter().find(|sent| sent.partition == partition)?;
        (!ledger.batch(sent.batch).appends.is_empty()).then_some(sent.offset)
    }

    /// The partition that a commit under way is about, and the generation in which it was sent.
    pub(crate) fn commit_sent(&self, batch: BatchId) -> Option<(PartitionId, u32)> {
        let sent = self.commits.iter().find(|sent| sent.batch == batch);
        sent.map(|sent| (sent.partition, sent.generation))
    }

    fn commit_refused(
        &mut self,
        partition: PartitionId,
        offset: Offset,
        error: ErrorCode,
        turn: &mut Turn<'_>,
    ) {
        if let Some(reading) = self.reading.get_mut(&partition) {
            (reading.committed, reading.is_unstored) = (Some(offset), true);
        }
        let member = self.id.consumer;
        turn.fact(Fact::OffsetCommitRefused { member, partition, offset, error });
    }

    pub(super) fn on_commit(
        &mut self,
        batch: BatchId,
        result: Result<(), ErrorCode>,
        append: Option<Append>,
        turn: &mut Turn<'_>,
    ) {
        let Some(place) = self.commits.iter().position(|sent| sent.batch == batch) else { return };
        let CommitSent { partition, offset, .. } = self.commits.remove(place);
        let entry = turn.ledger.batch_mut(batch);
        entry.outcome = match result {
            Ok(()) => ProduceOutcome::Acked(turn.now),
            Err(error) if append.is_some() => ProduceOutcome::Unknown(error),
            Err(error) => ProduceOutcome::Refused(error),
        };
        match result {
            Ok(()) => {
                entry.acked_append = append;
                if let Some(reading) = self.reading.get_mut(&partition) {
                    (reading.committed, reading.is_unstored) = (Some(offset), false);
                }
                for (id, reading) in self.reading.iter_mut() {
                    if turn.ledger.outside.idle_positions.contains_key(&(batch, *id)) {
                        reading.is_unstored = false;
                    }
                }
                let member = self.id.consumer;
                turn.fact(Fact::OffsetCommitted { member, partition, offset });
            }
            Err(
                error @ (ErrorCode::UnknownMemberId
                | ErrorCode::IllegalGeneration
                | ErrorCode::StaleMemberEpoch
                | ErrorCode::FencedInstanceId
                | ErrorCode::RebalanceInProgress),
            ) => {
                self.commit_refused(partition, offset, error, turn);
                self.on_heartbeat(error);
            }
            Err(ErrorCode::NotEnoughReplicas) => {
                self.is_rejected = true;
                // Source: `CoordinatorOperationExceptionHelper`.
                let (member, error) = (self.id.consumer, ErrorCode::CoordinatorNotAvailable);
                turn.fact(Fact::OffsetCommitRefused { member, partition, offset, error });
            }
            Err(_) => self.retry_commit(turn),
        }
    }
}

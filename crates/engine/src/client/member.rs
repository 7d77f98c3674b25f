//! A consumer of the group at work: it polls, does something outside with each record, and commits how far it is.
//!
//! It is either busy or polls: while it works, nothing is read, unless a worker does the work beside it. What it says to the
//! group's coordinator is conveyed by `cluster::group`; whether that is right is decided in `highwater_protocol::group`.

mod commits;
mod failing;
mod fetching;
mod flow;
mod handover;
mod joining;
mod lifecycle;
mod lost;
mod sizes;
mod workers;

use highwater_protocol::group::{
    AUTO_COMMIT_INTERVAL, MemberGone, MemberId, POLL_RECORDS_MAX, polls_too_late,
};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, Offset, PartitionId, RecordId};

use super::metadata::ClientMetadata;
use crate::application::{ApplicationSettings, GroupName, Safeguard};
use crate::config::ClusterConfig;
use crate::consumer::Validation;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::group::{CommitTime, GroupConfig};
use crate::image::MetadataImage;
use crate::network::Message;
use crate::table::SmallMap;
use crate::turn::Turn;
use crate::wait_log::Subscriber;
use commits::CommitSent;
pub(crate) use joining::AssignedPartition;
use lifecycle::Closing;
use sizes::Part;

/// A partition that a consumer reads.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ReadPartition {
    /// The next record that the application gets; `None` until it is known where to begin.
    pub position: Option<Offset>,
    /// How far it has told the group that it is; without auto-commit, where it began if it has not.
    pub committed: Option<Offset>,
    /// Whether the coordinator lacks `committed`. The application does not commit for that reason alone.
    is_unstored: bool,
    /// Records that have arrived and that nobody has polled.
    buffered: Vec<Entry>,
    validation: Validation,
    /// Whether the application has paused it.
    pub is_paused: bool,
    /// Where it was when that turned out not to be in the log.
    outside: Option<Offset>,
    /// Whom it waits for.
    pub(crate) waits_for: Option<BrokerId>,
}

/// A record that was polled and not done.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct PolledRecord {
    /// Where it was read.
    pub partition: PartitionId,
    /// Its offset.
    pub offset: Offset,
    /// The record.
    pub record: RecordId,
    /// When it was polled.
    pub(crate) since: Millis,
    /// When the work on it is done, if it has begun.
    done_at: Option<Millis>,
    /// How long the record had waited when the running attempt started.
    pub(crate) wait: Option<Millis>,
    /// How often it has failed.
    failed: u32,
    /// Whether the member has given up the partition since.
    is_late: bool,
    /// `None` if the record has no size.
    pub(crate) part: Option<Part>,
}

/// What a consumer has to tell the group's coordinator.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum GroupRequest {
    Join,
    Leave(MemberGone),
}

/// A consumer of the group.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct GroupConsumer {
    /// Who it is to the coordinator.
    pub id: MemberId,
    /// Whether its process runs.
    pub is_up: bool,
    /// The generation that it belongs to, as far as it knows.
    pub generation: Option<u32>,
    /// What it reads.
    pub reading: SmallMap<PartitionId, ReadPartition>,
    /// What it has polled and not done, in this order.
    pub work: Vec<PolledRecord>,
    /// How much longer each record takes it.
    pub slow: Millis,
    /// What it wants to tell the coordinator.
    pub(crate) group_request: Option<GroupRequest>,
    /// Since when its heartbeats go out.
    pub(crate) beats_since: Millis,
    /// Whether it has to join again when it polls next.
    must_join: bool,
    /// Whether it has asked to join and has no assignment yet.
    pub(crate) is_joining: bool,
    /// What it then keeps, if its coordinator has said that (KIP-848).
    keeps: Option<Vec<PartitionId>>,
    /// Its last assignment and the generation of that, which the sticky assignors send when it rejoins.
    last_assignment: (Vec<PartitionId>, u32),
    /// The index of its group.
    pub(crate) group: usize,
    /// `max.poll.records`
    poll_limit: u32,
    /// `isolation.level`
    pub(crate) isolation: Isolation,
    config: GroupConfig,
    pub(crate) application: ApplicationSettings,
    /// Whether it has paused because its queue was full.
    is_backlogged: bool,
    /// When its last pause began.
    paused: Millis,
    /// Until when it waits for its workers before it revokes partitions.
    drain_deadline: Option<Millis>,
    closing: Option<Closing>,
    /// Until when it waits for a commit: in `commitSync`, or before a rebalance.
    commit_deadline: Option<Millis>,
    /// Whether the coordinator can't write its commits. Retries are not simulated until one can succeed.
    is_rejected: bool,
    /// The frozen coordinator that it waits for, and when it gives that up.
    silent_coordinator: Option<(BrokerId, Millis)>,
    polled: Millis,
    /// The time since then that the nodes' clock does not show.
    skipped_since_poll: Millis,
    commits: Vec<CommitSent>,
    /// When it commits by itself.
    auto_commit: Millis,
    /// When something failed that is to be tried again.
    again: Option<Millis>,
    /// The next time at which it has something to do.
    alarm: Option<Millis>,
    metadata: ClientMetadata,
}

impl GroupConsumer {
    pub(crate) fn new(consumer: u8, config: GroupConfig, image: &MetadataImage) -> GroupConsumer {
        GroupConsumer {
            id: MemberId { consumer, process: 0 },
            is_up: false,
            generation: None,
            reading: SmallMap::new(),
            work: Vec::new(),
            slow: 0,
            group_request: None,
            beats_since: 0,
            must_join: false,
            is_joining: false,
            keeps: None,
            last_assignment: (Vec::new(), 0),
            config,
            group: 0,
            poll_limit: POLL_RECORDS_MAX,
            isolation: Isolation::ReadUncommitted,
            application: ApplicationSettings::default(),
            is_backlogged: false,
            paused: 0,
            drain_deadline: None,
            closing: None,
            commit_deadline: None,
            is_rejected: false,
            silent_coordinator: None,
            polled: 0,
            skipped_since_poll: 0,
            commits: Vec::new(),
            auto_commit: AUTO_COMMIT_INTERVAL,
            again: None,
            alarm: None,
            metadata: ClientMetadata::of(image),
        }
    }

    /// Applies the settings of its group that are not in [`GroupConfig`].
    pub(crate) fn configure(&mut self, config: &ClusterConfig, group: &GroupName) {
        self.poll_limit = config.poll_limit(group);
        self.isolation = config.isolation_level(group);
    }

    /// Begins in the middle of things, with these partitions.
    pub(crate) fn seat(&mut self, generation: u32, partitions: &[(PartitionId, Offset)]) {
        (self.is_up, self.generation) = (true, Some(generation));
        self.last_assignment = (partitions.iter().map(|(id, _)| *id).collect(), generation);
        for (id, at) in partitions {
            let position = Some(*at);
            let committed = position.filter(|_| self.config.commit() != CommitTime::Auto);
            let is_unstored = committed.is_some();
            self.reading.insert(
                *id,
                ReadPartition { position, committed, is_unstored, ..ReadPartition::default() },
            );
        }
    }

    /// Begins as a running consumer that its group has not admitted.
    pub(crate) fn seat_without_group(&mut self) {
        (self.is_up, self.must_join) = (true, true);
    }

    /// Each record takes so much longer from now on, the one in hand as well.
    pub(crate) fn slow_down(&mut self, extra: Millis, turn: &mut Turn<'_>) {
        let workers = self.workers();
        for task in &mut self.work {
            let [former, new] = [self.slow, extra].map(|slow| task.time(1_000 * slow, workers));
            task.done_at = task.done_at.map(|at| turn.now.max((at + new).saturating_sub(former)));
        }
        self.slow = extra;
        self.go_on(turn);
    }

    /// Does what can be done now.
    pub(crate) fn go_on(&mut self, turn: &mut Turn<'_>) {
        if !self.has_process() {
            return;
        }
        self.again = self.again.filter(|at| turn.now < *at);
        let group = self.config;
        loop {
            self.work(turn);
            if !self.is_up || self.closing.is_some() || !self.poll(&group, turn) {
                break;
            }
        }
        self.close(turn);
        let is_late = polls_too_late(
            self.polled,
            turn.now + self.skipped_since_poll,
            group.max_poll_interval,
        );
        if self.generation.is_some() && self.is_busy(turn.now) && is_late {
            // Its heartbeats end; a static member of the classic protocol says nothing.
            self.generation = None;
            self.must_join = true;
            let leaves = group.says_goodbye(turn.kafka());
            self.group_request = leaves.then_some(GroupRequest::Leave(MemberGone::PolledTooLate));
        }
        self.set_alarm(turn);
    }

    /// Whether the thread that polls is processing records.
    fn is_processing(&self) -> bool {
        self.config.queue.is_none() && !self.work.is_empty()
    }

    /// Whether it can't poll.
    fn is_busy(&self, now: Millis) -> bool {
        self.is_processing() || self.is_in_commit_sync(now)
    }

    /// The time since the last poll of a member of the group that can't poll now.
    pub(crate) fn busy_for(&self, now: Millis) -> Option<Millis> {
        let is_at_risk = self.is_up && self.generation.is_some() && self.is_busy(now);
        is_at_risk.then(|| (now + self.skipped_since_poll).saturating_sub(self.polled))
    }

    /// Whether the member has fetched records of a partition that it has not finished.
    pub(crate) fn has_records_of(&self, partition: PartitionId) -> bool {
        self.work.iter().any(|task| task.partition == partition)
            || self.reading.get(&partition).is_some_and(|reading| !reading.buffered.is_empty())
    }

    fn set_alarm(&mut self, turn: &mut Turn<'_>) {
        let deadline = (self.polled + self.config.max_poll_interval + 1)
            .saturating_sub(self.skipped_since_poll);
        let deadline = (self.is_busy(turn.now) && self.generation.is_some()).then_some(deadline);
        let done_at = self.work.iter().filter_map(|task| task.done_at).min();
        let drained = self.drain_deadline.filter(|at| turn.now < *at);
        let next = [done_at, deadline, drained, self.commit_alarm(turn.now), self.again]
            .into_iter()
            .flatten()
            .min();
        if let Some(at) =
            next.filter(|at| self.alarm.is_none_or(|set| *at < set || set <= turn.now))
        {
            self.alarm = Some(at.max(turn.now));
            turn.remind(at.max(turn.now), ClientTimer::Again);
        }
    }

    /// The application polls, if it can. Says whether it got anything.
    fn poll(&mut self, group: &GroupConfig, turn: &mut Turn<'_>) -> bool {
        if self.drains(turn.now) {
            return false;
        }
        match group.commit() {
            CommitTime::Before => self.commit_sync(turn),
            _ if self.is_processing() => {}
            CommitTime::After => self.commit_sync(turn),
            CommitTime::Auto => self.auto_commit(turn),
        }
        if self.is_busy(turn.now) {
            return false;
        }
        (self.polled, self.skipped_since_poll) = (turn.now, 0);
        // What it has committed is to be known before somebody begins there (KAFKA-14196).
        if self.must_join && !self.waits_for_commit(turn.now) {
            self.join_again(group, turn);
        }
        let commits_first =
            group.commit() == CommitTime::Auto || self.application.has(Safeguard::DrainOnRevoke);
        let is_revoking = self.must_join && commits_first;
        self.watch_queue(turn);
        let got = !is_revoking && !self.is_backlogged && self.take_records(group, turn);
        if got {
            self.commit_deadline = None;
            if group.commit() == CommitTime::Before {
                self.commit_sync(turn);
            }
        }
        if !self.throws(group, turn) {
            self.fetch(turn);
        }
        got
    }

    /// Hands over what has arrived, as much as there is room for.
    fn take_records(&mut self, group: &GroupConfig, turn: &mut Turn<'_>) -> bool {
        let member = self.id.consumer;
        let most = group.queue.map_or(self.poll_limit, |most| most.min(POLL_RECORDS_MAX));
        let mut left = self.poll_limit as usize;
        // Without a time for each record, nothing depends on how many records a simulated one stands for.
        let counts_sizes = self.micros_per_record() > 0;
        let (subscriber, mut got) = (Subscriber::Group(self.group), false);
        for (&partition, reading) in
            self.reading.iter_mut().filter(|(_, reading)| !reading.is_paused)
        {
            let Some(from) = reading.position else { continue };
            let mut room = (most as usize).saturating_sub(self.work.len());
            let mut to = from;
            for &Entry { record, epoch } in &reading.buffered {
                if room == 0 || left == 0 {
                    break;
                }
                reading.validation.epoch = Some(epoch);
                let task = PolledRecord::new(subscriber, partition, to, record, turn);
                let count = if counts_sizes { task.polled_records() } else { 1 };
                (room, left) = (room - count.min(1), left.saturating_sub(count));
                self.work.extend((record != RecordId::GAP).then_some(task));
                to = to.next();
            }
            if from < to {
                reading.buffered.drain(..(to.0 - from.0) as usize);
                (reading.position, got) = (Some(to), true);
                turn.fact(Fact::Polled { member, partition, from, to });
            }
        }
        got || !turn.hosts.storage.reads.is_empty() && self.poll_part(turn)
    }

    /// Takes a broker's message.
    pub(crate) fn handle(&mut self, message: Message, turn: &mut Turn<'_>) {
        match message {
            Message::ConsumerAnswer(request, result) => self.on_records(request, result, turn),
            Message::ProduceAnswer { batch, result, append, .. } => {
                self.on_commit(batch, result, append, turn);
            }
            Message::Metadata(image) => self.on_metadata(&image, turn),
            _ => {}
        }
        self.go_on(turn);
    }

    /// A broker is gone: the consumer will notice.
    pub(crate) fn lose(&mut self, broker: BrokerId, turn: &mut Turn<'_>) {
        if !self.has_process() {
            return;
        }
        for (_, reading) in self.reading.iter_mut() {
            reading.waits_for = reading.waits_for.filter(|known| *known != broker);
        }
        self.commits.retain(|sent| sent.to != broker);
        self.metadata.lose(broker, turn);
        self.try_again(turn);
        self.set_alarm(turn);
    }

    /// Does what a timer is for.
    pub(crate) fn fire(&mut self, timer: ClientTimer, turn: &mut Turn<'_>) {
        // A process that has ended asks for no metadata: the next one would wait for that response.
        if !self.has_process() {
            return;
        }
        match timer {
            ClientTimer::BrokerGone(broker) => self.metadata.disconnected(broker, &|_| 1, turn),
            ClientTimer::RefreshMetadata => self.metadata.ask(&|_| 1, turn),
            ClientTimer::MetadataMaxAge => {
                let fetches =
                    |broker| self.reading.values().filter(|it| it.waits_for == broker).count();
                self.metadata.refresh(&fetches, turn);
            }
            _ => {}
        }
        self.go_on(turn);
    }

    /// Whether nothing will happen to it by itself.
    pub(crate) fn is_quiet(&self, group: &GroupConfig) -> bool {
        let is_settled = |reading: &ReadPartition| {
            reading.position.is_some() && (reading.is_paused || reading.buffered.is_empty())
        };
        self.group_request.is_none()
            && self.closing.is_none()
            && (!self.is_up
                || (self.generation.is_some()
                    && self.work.is_empty()
                    && self.commits.is_empty()
                    && (self.is_rejected || !self.has_news(group))
                    && self.reading.values().all(is_settled)))
    }
}

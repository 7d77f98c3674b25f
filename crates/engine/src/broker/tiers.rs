//! Uploads, local retention and a follower's start in tiered topics. The rules are in `highwater_protocol::tiers`.

use highwater_protocol::lag::Millis;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::retention::{Retention, Segment};
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::tiers::{FollowerStart, TASK_INTERVAL, Tiering};
use highwater_protocol::{BrokerId, Offset, PartitionId};

use super::state::{Broker, Fetcher};
use crate::capacity::LogBytes;
use crate::command::Node;
use crate::effects::BrokerTimer;
use crate::event::Fact;
use crate::host::Hosts;
use crate::ledger::Ledger;
use crate::network::Message;
use crate::stable;
use crate::turn::Turn;

impl Broker {
    pub(super) fn schedule_remote_log_task(&self, turn: &mut Turn<'_>) {
        if turn.config.has_tiered_topics() {
            let interval =
                turn.config.broker_settings.remote_log_task_interval.unwrap_or(TASK_INTERVAL);
            self.remind(turn.now + interval, BrokerTimer::RemoteLog, turn);
        }
    }

    fn tiered_partitions(&self, turn: &Turn<'_>) -> Vec<(PartitionId, Tiering)> {
        self.replicas.keys().filter_map(|id| Some((*id, turn.config.tiering_of(*id)?))).collect()
    }

    /// Uploads the closed segments of the partitions that it leads, and applies their total retention.
    pub(crate) fn run_remote_log_task(&mut self, turn: &mut Turn<'_>) {
        for (partition, _) in self.tiered_partitions(turn) {
            if self.acting_leader(partition).is_some()
                && !turn.hosts.remote.is_down
                && !turn.hosts.is_offline(self.id, partition)
            {
                self.upload(partition, turn);
                self.delete_remote_segments(partition, turn);
            }
        }
    }

    fn upload(&self, partition: PartitionId, turn: &mut Turn<'_>) {
        let Some(log) = self.replica(partition).map(|it| &it.log) else { return };
        let last_stable = stable::last_stable(turn.ledger, log).min(log.high_watermark());
        let bases = if is_measured_in_bytes(partition, log, turn) {
            self.upload_bytes(partition, log, last_stable, turn).to_vec()
        } else {
            let segments = local_segments(
                log,
                Hosts::retention(turn.config, partition),
                turn.hosts.roll_time(turn.config, partition),
                turn.ledger,
            );
            segments
                .iter()
                .map(|it| it.base)
                .chain((log.rolled_at() == log.end()).then_some(log.end()))
                .collect()
        };
        if let Some(offsets) = turn.hosts.remote.log_mut(partition).upload(log, &bases, last_stable)
        {
            turn.fact(Fact::SegmentsUploaded {
                partition,
                broker: self.id,
                from: offsets.start,
                to: offsets.end,
            });
        }
    }

    fn delete_remote_segments(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let Some(log) = self.replica(partition).map(|it| &it.log) else { return };
        let retention = Hosts::retention(turn.config, partition);
        let to = if is_measured_in_bytes(partition, log, turn) {
            self.delete_remote_bytes(partition, log, retention.time, turn)
        } else {
            let remote = turn.hosts.remote.log_mut(partition);
            let own = remote
                .segments()
                .filter(|it| log.is_remote(it.base) && log.entry(it.base) == it.entry(it.base));
            let mut bounds: Vec<Offset> = own
                .map(|it| it.base)
                .chain([log.start(), log.local_start(), log.rolled_at(), log.end()])
                .collect();
            bounds.sort_shared();
            let uploaded = remote.uploaded_end(log).min(log.high_watermark());
            retention.new_start(
                &segments(
                    log,
                    &bounds,
                    retention,
                    turn.hosts.roll_time(turn.config, partition),
                    turn.ledger,
                ),
                log.end(),
                uploaded,
                turn.run_time().elapsed(),
            )
        };
        if log.start() < to {
            self.delete_records(partition, to, turn);
        }
        if let Some(segments @ 1..) = self
            .replica(partition)
            .map(|it| turn.hosts.remote.log_mut(partition).delete_unreferenced(&it.log))
        {
            turn.fact(Fact::RemoteSegmentsDeleted { partition, broker: self.id, segments });
        }
    }

    /// Deletes the segments that are uploaded and past local retention. An active segment past it is rolled.
    pub(crate) fn delete_local_segments(&mut self, turn: &mut Turn<'_>) {
        let broker = self.id;
        for (partition, tiering) in self.tiered_partitions(turn) {
            let Some(log) = self.replica(partition).map(|it| &it.log) else { continue };
            let retention = tiering.local_retention(Hosts::retention(turn.config, partition));
            let (to, rolls) = if is_measured_in_bytes(partition, log, turn) {
                self.delete_local_bytes(partition, log, tiering, retention.time, turn)
            } else {
                let (segments, committed) = (
                    local_segments(
                        log,
                        retention,
                        turn.hosts.roll_time(turn.config, partition),
                        turn.ledger,
                    ),
                    log.high_watermark(),
                );
                let (uploaded, _) = turn.hosts.remote.uploaded(partition, log);
                let [to, expired] = [uploaded.min(committed), committed].map(|limit| {
                    retention.new_start(&segments, log.end(), limit, turn.run_time().elapsed())
                });
                if let Some(bytes) = turn.hosts.storage.logs.get_mut(&(broker, partition)) {
                    bytes.stored = bytes
                        .stored
                        .saturating_sub(turn.ledger.sizes.sum(log.range(log.local_start(), to)));
                }
                (to, expired == log.end() && segments.last().is_some_and(|it| it.base == to))
            };
            // A former leader can have deleted their remote segments already.
            let is_remote = turn
                .hosts
                .remote
                .logs
                .get(&partition)
                .is_some_and(|it| it.segments().any(|it| it.base < to));
            if log.local_start() < to && self.leads(partition) && is_remote {
                turn.fact(Fact::LocalSegmentsDeleted { partition, broker, to });
            }
            let Some(replica) = self.replica_mut(partition) else { continue };
            replica.log.raise_local_start(to);
            if rolls {
                replica.log.roll();
            }
        }
    }

    /// A new leader's log starts with the first remote segment that it finds.
    pub(super) fn find_log_start(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        self.drop_disabled_tier(partition, turn);
        if let Some(remote) = turn.hosts.remote.logs.get(&partition)
            && let Some(replica) = self.replica_mut(partition)
        {
            remote.update_log_start(&mut replica.log);
        }
    }

    /// A broker reads no remote segment of a topic whose tiered storage is turned off, so the log starts on its disk.
    /// Source: `ReplicaManager.handleOffsetOutOfRangeError` (3.8).
    fn drop_disabled_tier(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let Some(log) = self.replica(partition).map(|replica| &replica.log) else { return };
        if log.start() < log.local_start() && turn.config.tiering_of(partition).is_none() {
            self.delete_records(partition, log.local_start(), turn);
        }
    }

    /// Applies the turning off of tiered storage to the partitions that the broker leads. Followers adopt the leader's log start.
    pub(crate) fn drop_disabled_tiers(&mut self, turn: &mut Turn<'_>) {
        for partition in Vec::from_iter(self.replicas.keys().copied()) {
            if self.leads(partition) {
                self.drop_disabled_tier(partition, turn);
            }
        }
    }

    /// Whether `follower.fetch.last.tiered.offset.enable` applies to this replica.
    /// Source: `ReplicaFetcherThread.shouldFetchFromLastTieredOffset`.
    fn skips_uploaded(&self, partition: PartitionId, turn: &Turn<'_>) -> bool {
        turn.config.broker_settings.fetches_last_tiered_offset
            && turn.kafka().has_last_tiered_offset()
            && turn.config.tiering_of(partition).is_some()
            && self.replica(partition).is_some_and(|replica| replica.log.end() == Offset::ZERO)
    }

    /// Whether this follower can't learn where to start, because its `ListOffsets` request is too old for the question.
    pub(super) fn fails_to_list_start(&self, partition: PartitionId, turn: &Turn<'_>) -> bool {
        self.skips_uploaded(partition, turn) && !turn.kafka().lists_pending_upload_offset()
    }

    /// A follower has got `OFFSET_MOVED_TO_TIERED_STORAGE`.
    pub(super) fn request_local_start(
        &mut self,
        leader: BrokerId,
        partition: PartitionId,
        turn: &mut Turn<'_>,
    ) {
        let skips_uploaded = self.skips_uploaded(partition, turn);
        turn.send(Node::Broker(leader), Message::LocalStart { partition, skips_uploaded });
    }

    pub(super) fn send_local_start(
        &self,
        follower: Node,
        partition: PartitionId,
        skips_uploaded: bool,
        turn: &mut Turn<'_>,
    ) {
        let Some(replica) = self.acting_leader(partition) else { return };
        let start =
            turn.hosts.remote.log_mut(partition).follower_start(&replica.log, skips_uploaded);
        let bytes =
            if skips_uploaded { turn.hosts.remote.uploaded(partition, &replica.log).1 } else { 0 };
        turn.send(
            follower,
            Message::LocalStartAnswer {
                partition,
                leader_epoch: replica.leader_epoch,
                start,
                bytes,
            },
        );
    }

    /// Discards the log, and continues at `start` and so many bytes. Without remote storage the follower tries again after its backoff.
    pub(super) fn restart_log(
        &mut self,
        leader: BrokerId,
        partition: PartitionId,
        start: FollowerStart,
        bytes: u64,
        turn: &mut Turn<'_>,
    ) {
        let (broker, remote) = (self.id, &turn.hosts.remote);
        let Some(log) = remote
            .logs
            .get(&partition)
            .filter(|_| !remote.is_down)
            .and_then(|it| it.follower_log(start))
        else {
            return;
        };
        let Some(replica) = self
            .replica_mut(partition)
            .filter(|it| it.following().is_some() && it.log.end() < start.offset)
        else {
            return;
        };
        let offsets = (log.start(), log.end());
        let from = std::mem::replace(&mut replica.log, log).end();
        if turn.ledger.has_sizes() {
            *turn.hosts.storage.log_mut(broker, partition) =
                LogBytes { received: bytes as i64, ..LogBytes::default() };
        }
        self.producers.remove(&partition);
        self.note_numbers(partition, offsets, turn.ledger);
        turn.fact(Fact::RemoteSegmentsSkipped { partition, broker, from, to: start.offset });
        self.delayed.remove(&partition);
        if self.fetchers.get(&leader) == Some(&Fetcher::Idle) {
            self.pump_all(turn);
        }
    }
}

fn is_measured_in_bytes(partition: PartitionId, log: &ReplicaLog, turn: &Turn<'_>) -> bool {
    turn.ledger.has_sizes()
        && turn.hosts.retains_bytes(turn.config, partition)
        && turn.ledger.sizes.sum(log.entries()) > 0
}

pub(super) fn local_segments(
    log: &ReplicaLog,
    retention: Retention,
    roll_time: Millis,
    ledger: &Ledger,
) -> Vec<Segment> {
    segments(log, &[log.local_start(), log.rolled_at(), log.end()], retention, roll_time, ledger)
}

/// The segments of a log that was rolled at these offsets, and by size between them.
fn segments(
    log: &ReplicaLog,
    bounds: &[Offset],
    retention: Retention,
    roll_time: Millis,
    ledger: &Ledger,
) -> Vec<Segment> {
    let between = |&[from, to]: &[Offset; 2]| {
        retention.segments_rolled_after(
            from,
            log.range(from, to).iter().map(|it| ledger.written_at(it.record).elapsed()),
            None,
            roll_time,
        )
    };
    bounds.array_windows().flat_map(between).collect()
}

//! Retention and log recovery of logs that are measured in bytes. The rules are in `highwater_protocol::segments`.

use highwater_protocol::Offset;
use highwater_protocol::PartitionId;
use highwater_protocol::bandwidth::time_for;
use highwater_protocol::lag::Millis;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::recovery::Shutdown;
use highwater_protocol::segments::DELETE_DELAY;
use highwater_protocol::segments::{TopicSizes, expired};
use highwater_protocol::tiers::Tiering;

use super::state::Broker;
use crate::capacity::{DeletedFiles, FastForward, Limit};
use crate::event::Fact;
use crate::turn::Turn;

impl Broker {
    /// Deletes the oldest segments. An entry goes with the last of its bytes.
    pub(super) fn delete_old_bytes(
        &mut self,
        partition: PartitionId,
        retention_time: Option<Millis>,
        turn: &mut Turn<'_>,
    ) {
        let Some(log) = self.replica(partition).map(|it| &it.log) else { return };
        let limits = turn.config.topic_sizes(partition);
        let Some(gone) = self.delete_bytes(partition, log, (limits, retention_time), 0, turn)
        else {
            return;
        };
        let to = first_kept(log, gone, turn);
        if self.leads(partition) {
            turn.ledger.sizes.delete(log.entries(), gone);
        }
        if log.start() < to {
            self.delete_records(partition, to, turn);
        }
    }

    /// Deletes the segments past these limits, but keeps so many bytes at the end. Returns how many bytes of its entries the disk then lacks.
    fn delete_bytes(
        &self,
        partition: PartitionId,
        log: &ReplicaLog,
        (limits, time): (TopicSizes, Option<Millis>),
        kept: u64,
        turn: &mut Turn<'_>,
    ) -> Option<u64> {
        let (sizes, own) = (&turn.ledger.sizes, turn.hosts.storage.log(self.id, partition));
        // What is stored before the entries of this size at the end of the log.
        let before =
            |bytes: u64| own.stored.saturating_sub(bytes.saturating_add_signed(own.received));
        let kept = kept.max(sizes.sum(log.range(log.high_watermark(), log.end())));
        let eligible = if kept == 0 { own.stored } else { before(kept) };
        let spans = sizes.stored_spans(log.entries(), own);
        let expired = expired(&spans, time, turn.run_time().timestamp());
        let expired = if deletes_during_copy(turn) { expired } else { expired.min(before(0)) };
        let bytes = Some(limits.deletable(&spans, eligible, expired)).filter(|it| *it > 0)?;
        let until = turn.run_time()
            + turn.config.broker_settings.segment_delete_delay.unwrap_or(DELETE_DELAY);
        let dir = (self.id, turn.hosts.dir_of(self.id, partition));
        turn.hosts.storage.deleted.push(DeletedFiles { dir, bytes, until });
        turn.hosts.storage.log_mut(self.id, partition).stored -= bytes;
        Some(
            sizes
                .sum(log.entries())
                .saturating_add_signed(own.received)
                .saturating_sub(own.stored - bytes),
        )
    }

    /// Applies local retention. Returns the new local start, and whether the active segment has expired.
    pub(super) fn delete_local_bytes(
        &self,
        partition: PartitionId,
        log: &ReplicaLog,
        tiering: Tiering,
        time: Option<Millis>,
        turn: &mut Turn<'_>,
    ) -> (Offset, bool) {
        let (uploaded, partial) = turn.hosts.remote.uploaded(partition, log);
        let pending = turn.ledger.sizes.sum(log.range(uploaded, log.end())).saturating_sub(partial);
        let limits = tiering.local_sizes(turn.config.topic_sizes(partition));
        // What a follower has of the next entry may not be uploaded.
        let own = turn.hosts.storage.log(self.id, partition);
        let is_uploaded =
            |next| turn.hosts.remote.has_bytes(partition, (log.end(), next), own.received as u64);
        let is_copying =
            own.received > 0 && !(deletes_during_copy(turn) && own.next.is_some_and(is_uploaded));
        let gone =
            self.delete_bytes(partition, log, (limits, time), pending.max(is_copying.into()), turn);
        (
            gone.map_or(log.local_start(), |it| first_kept(log, it, turn).min(uploaded)),
            has_expired(log, time, turn),
        )
    }

    /// Uploads the closed segments below an offset. Returns the bounds of the entries that are complete with them.
    pub(super) fn upload_bytes(
        &self,
        partition: PartitionId,
        log: &ReplicaLog,
        last_stable: Offset,
        turn: &mut Turn<'_>,
    ) -> [Offset; 2] {
        let (sizes, stored) = (&turn.ledger.sizes, turn.hosts.log_size(self.id, partition));
        let stable = stored.saturating_sub(sizes.sum(log.range(last_stable, log.end())));
        let closed = if log.rolled_at() == log.end() {
            stable
        } else {
            let topic = turn.config.topic_sizes(partition);
            topic.rolled(&sizes.spans(log.entries(), stored), stable.saturating_sub(1))
        };
        let bytes = sizes.sum(log.entries()).saturating_sub(stored - closed);
        let end = first_kept(log, bytes, turn).min(last_stable);
        if let Some(next) = log.entry(end) {
            let partial = turn.hosts.remote.partial.get_or_insert_with(next.record, || 0);
            *partial = (bytes - sizes.sum(log.range(log.start(), end))).max(*partial);
        }
        [turn.hosts.remote.uploaded(partition, log).0, end]
    }

    /// Applies total retention to the segments that are only remote, and returns the new log start offset.
    pub(super) fn delete_remote_bytes(
        &self,
        partition: PartitionId,
        log: &ReplicaLog,
        time: Option<Millis>,
        turn: &mut Turn<'_>,
    ) -> Offset {
        let total: u64 = log.entries().iter().map(|it| turn.ledger.retained_size(it.record)).sum();
        let remote = total.saturating_sub(turn.hosts.log_size(self.id, partition));
        let spans = turn.ledger.sizes.spans(log.entries(), total);
        let expired = expired(&spans, time, turn.run_time().timestamp());
        let bytes @ 1.. = turn.config.topic_sizes(partition).deletable(&spans, remote, expired)
        else {
            return log.start();
        };
        let gone = turn.ledger.sizes.sum(log.entries()) - (total - bytes);
        turn.ledger.sizes.delete(log.entries(), gone);
        first_kept(log, gone, turn).min(log.local_start())
    }

    /// Starts log recovery, if there is any to do at a known speed, and returns how long it takes.
    pub(super) fn recover_logs(&self, ended: Shutdown, turn: &mut Turn<'_>) -> Option<Millis> {
        let (broker, now, hosts) = (self.id, turn.run_time(), &mut *turn.hosts);
        hosts.storage.deleted.retain(|it| it.dir.0 != broker);
        let was_interrupted = hosts.storage.recoveries.remove(&broker).is_some();
        let speed = hosts
            .limit(broker, Limit::DiskSpeed)
            .filter(|_| was_interrupted || ended == Shutdown::Unclean)?;
        let to_read = |id: &PartitionId| {
            let log = hosts.storage.log(broker, *id);
            turn.config.topic_sizes(*id).to_recover(log.stored, log.since_checkpoint)
        };
        let bytes = self.replicas.keys().map(to_read).sum();
        let time = time_for(bytes, speed.bytes).filter(|it| *it > 0)?;
        hosts.storage.recoveries.insert(broker, now..now + time);
        turn.fact(Fact::LogRecoveryStarted { broker, bytes, time });
        Some(time)
    }

    pub(super) fn is_recovering_logs(&self, turn: &Turn<'_>) -> bool {
        turn.hosts.storage.recoveries.get(&self.id).is_some_and(|it| turn.run_time() < it.end)
    }
}

/// Whether a follower deletes bytes of the entry that it is copying. That would end the skips of stored links elsewhere.
fn deletes_during_copy(turn: &Turn<'_>) -> bool {
    turn.config.capacity.fast_forward != FastForward::Basic
}

/// Whether even the newest byte of a log is older than a retention time.
fn has_expired(log: &ReplicaLog, time: Option<Millis>, turn: &Turn<'_>) -> bool {
    expired(&turn.ledger.sizes.spans(log.entries(), 1), time, turn.run_time().timestamp()) > 0
}

/// The first entry that is not wholly within the first so many bytes.
fn first_kept(log: &ReplicaLog, bytes: u64, turn: &Turn<'_>) -> Offset {
    log.start()
        .plus(turn.ledger.sizes.count_within(log.entries().iter(), bytes))
        .min(log.high_watermark())
}

//! How a broker's logs reach the disk. The rules are in `highwater_protocol::flush`.

use highwater_protocol::flush::{FlushPolicy, roll_offset, writeback_at};
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::{Offset, PartitionId};

use super::state::Broker;
use crate::effects::{BrokerTimer, Timer};
use crate::event::Fact;
use crate::turn::Turn;

fn flush_policy(partition: PartitionId, turn: &Turn<'_>) -> FlushPolicy {
    let policies = &turn.config.flush_policies;
    let topic = turn.config.partition(partition).filter(|_| !policies.is_empty());
    topic.and_then(|(topic, _)| policies.get(&topic.name)).copied().unwrap_or_default()
}

fn batch_start(log: &ReplicaLog, offset: Offset, turn: &Turn<'_>) -> Offset {
    let position = log.entry(offset).map_or(0, |entry| turn.ledger.position_in_batch(entry.record));
    roll_offset(offset, position)
}

impl Broker {
    /// Flushes what a roll or `flush.messages` requires. That is part of the append, and has no event of its own.
    pub(super) fn flush_after_append(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let Some(log) = self.replica(partition).map(|replica| &replica.log) else { return };
        let unflushed = log.end().0.saturating_sub(log.recovery_point().0);
        let flush_to = if flush_policy(partition, turn).is_due_by_count(unflushed) {
            Some(log.end())
        } else {
            let topic = turn.config.partition(partition);
            let active = topic
                .and_then(|(topic, _)| topic.retention.active_segment(log.rolled_at(), log.end()));
            let rolled = active.filter(|base| log.recovery_point() < *base);
            rolled
                .map(|base| batch_start(log, base, turn))
                .filter(|start| log.recovery_point() < *start)
        };
        if let Some(end) = flush_to
            && let Some(replica) = self.replica_mut(partition)
        {
            replica.log.flush_to(end);
            turn.hosts.flushed_at.insert((self.id, partition), turn.now);
        }
        let has_writeback =
            turn.kafka().has_writeback() && turn.config.broker_settings.has_writeback;
        if has_writeback && turn.hosts.dirty.insert((self.id, partition)) {
            turn.effects.timer(writeback_at(turn.now), Timer::Writeback(self.id, partition));
        }
    }

    /// The operating system writes a log back.
    pub(crate) fn write_back(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let broker = self.id;
        turn.hosts.dirty.remove(&(broker, partition));
        if turn.hosts.is_unwritable(broker, partition) {
            return;
        }
        let Some(log) = self.replica_mut(partition).map(|replica| &mut replica.log) else { return };
        let (from, to) = (log.on_disk().max(log.start()), log.end());
        if from < to {
            log.write_back();
            turn.fact(Fact::WrittenBack { partition, broker, from, to });
        }
    }

    /// The process has ended with a flush or a power loss, so the page cache has nothing to write back.
    pub(super) fn forget_dirty_logs(&self, turn: &mut Turn<'_>) {
        for (broker, partition) in turn.hosts.dirty.iter().filter(|(id, _)| *id == self.id) {
            turn.effects.cancel(Timer::Writeback(*broker, *partition));
        }
        turn.hosts.dirty.retain(|(id, _)| *id != self.id);
    }

    pub(super) fn schedule_flush(&self, turn: &mut Turn<'_>) {
        if let Some(interval) = turn.config.broker_settings.flush_scheduler_interval {
            self.remind(turn.now + interval, BrokerTimer::Flush, turn);
        }
    }

    /// The task that applies `flush.ms`.
    pub(super) fn flush_by_time(&mut self, turn: &mut Turn<'_>) {
        let broker = self.id;
        for partition in self.replicas.keys().copied().collect::<Vec<_>>() {
            let last = turn.hosts.flushed_at.get(&(broker, partition)).copied().unwrap_or_default();
            let is_due = flush_policy(partition, turn).is_due_by_time(turn.now - last)
                && !turn.hosts.is_unwritable(broker, partition);
            let Some(replica) = self.replica_mut(partition).filter(|_| is_due) else { continue };
            let (from, to) =
                (replica.log.recovery_point().max(replica.log.start()), replica.log.end());
            if from < to {
                replica.log.flush();
                turn.hosts.flushed_at.insert((broker, partition), turn.now);
                turn.fact(Fact::LogFlushed { partition, broker, from, to });
            }
        }
        self.schedule_flush(turn);
    }
}

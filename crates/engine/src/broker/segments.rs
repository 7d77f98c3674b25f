//! Retention and log recovery of logs that are measured in bytes. The rules are in `highwater_protocol::segments`.

use highwater_protocol::PartitionId;
use highwater_protocol::bandwidth::time_for;
use highwater_protocol::lag::Millis;
use highwater_protocol::recovery::Shutdown;
use highwater_protocol::segments::DELETE_DELAY;

use super::state::Broker;
use crate::capacity::{DeletedFiles, Limit};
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
        let (now, sizes, own) =
            (turn.run_time(), &turn.ledger.sizes.0, turn.hosts.storage.0.log(self.id, partition));
        // What is stored before the entries of this size at the end of the log.
        let before =
            |bytes: u64| own.stored.saturating_sub(bytes.saturating_add_signed(own.received));
        let uncommitted = sizes.sum(log.range(log.high_watermark(), log.end()));
        let committed = if uncommitted == 0 { own.stored } else { before(uncommitted) };
        let expired = before(
            sizes.since(log.entries(), retention_time.map_or(0, |it| now.saturating_sub(it))),
        );
        let deployment = &turn.hosts.deployment;
        let bytes = deployment
            .capacity
            .0
            .topic(turn.config, partition)
            .deletable(own.stored, committed, expired);
        if bytes == 0 {
            return;
        }
        let until = now + deployment.brokers.segment_delete_delay.0.unwrap_or(DELETE_DELAY);
        let dir = (self.id, turn.hosts.dir_of(self.id, partition));
        turn.hosts.storage.0.deleted.push(DeletedFiles { dir, bytes, until });
        turn.hosts.storage.0.log_mut(self.id, partition).stored -= bytes;
        let gone = sizes
            .sum(log.entries())
            .saturating_add_signed(own.received)
            .saturating_sub(own.stored - bytes);
        let to = log
            .start()
            .plus(sizes.count_within(log.entries().iter(), gone))
            .min(log.high_watermark());
        if self.leads(partition) {
            turn.ledger.sizes.0.delete(log.entries(), gone);
        }
        if log.start() < to {
            self.delete_records(partition, to, turn);
        }
    }

    /// Starts log recovery, if there is any to do at a known speed, and returns how long it takes.
    pub(super) fn recover_logs(&self, ended: Shutdown, turn: &mut Turn<'_>) -> Option<Millis> {
        let (broker, now, hosts) = (self.id, turn.run_time(), &mut *turn.hosts);
        hosts.storage.0.deleted.retain(|it| it.dir.0 != broker);
        let was_interrupted = hosts.storage.0.recoveries.remove(&broker).is_some();
        let speed = hosts
            .limit(broker, Limit::DiskSpeed)
            .filter(|_| was_interrupted || ended == Shutdown::Unclean)?;
        let to_read = |id: &PartitionId| {
            let log = hosts.storage.0.log(broker, *id);
            hosts
                .deployment
                .capacity
                .0
                .topic(turn.config, *id)
                .to_recover(log.stored, log.since_checkpoint)
        };
        let bytes = self.replicas.keys().map(to_read).sum();
        let time = time_for(bytes, speed.bytes).filter(|it| *it > 0)?;
        hosts.storage.0.recoveries.insert(broker, now..now + time);
        turn.fact(Fact::LogRecoveryStarted { broker, bytes, time });
        Some(time)
    }

    pub(super) fn is_recovering_logs(&self, turn: &Turn<'_>) -> bool {
        turn.hosts.storage.0.recoveries.get(&self.id).is_some_and(|it| turn.run_time() < it.end)
    }
}

//! A leader's high watermark, and what waits for it.
//!
//! Where it may go is decided in `highwater_protocol::leader`.

use highwater_protocol::KafkaVersion;
use highwater_protocol::lag::Millis;
use highwater_protocol::leader::HighWatermarkRule;
use highwater_protocol::leading::Outlook;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerSet, Offset, PartitionId};

use super::state::Broker;
use crate::config::ClusterConfig;
use crate::event::{Fact, HeldBack, HighWatermarkCause};
use crate::stable;
use crate::turn::{Turn, wall_clock};

impl Broker {
    /// What the rule says of a high watermark at this moment; `None` for a copy that does not lead.
    pub(crate) fn high_watermark_rule(
        &self,
        partition: PartitionId,
        now: Millis,
        config: &ClusterConfig,
        kafka: KafkaVersion,
    ) -> Option<HighWatermarkRule> {
        let outsiders = self.judge(partition, (now, config, kafka), Replica::outsiders)?;
        let replica = self.replica(partition)?;
        let (log_end, min_insync) = (replica.log.end(), self.min_insync(partition));
        let leadership = replica.leadership()?;
        Some(leadership.high_watermark_rule(log_end, min_insync, outsiders, kafka))
    }

    /// Asks what a leader concludes about the followers of one partition at this moment.
    pub(crate) fn judge<T>(
        &self,
        partition: PartitionId,
        (now, config, kafka): (Millis, &ClusterConfig, KafkaVersion),
        ask: impl FnOnce(&Replica, &Outlook<'_, KafkaVersion>) -> T,
    ) -> Option<T> {
        let known = |follower| self.fetch_times.get(&(partition, follower)).copied();
        let outlook = Outlook {
            standing: &|follower| self.image.standing(follower),
            times: &|follower| known(follower).unwrap_or_default(),
            now: wall_clock(now),
            lag_max: config.timings.replica_lag_time_max,
            generation: kafka,
        };
        Some(ask(self.replica(partition)?, &outlook))
    }

    /// Looks at a high watermark and does what follows from a move.
    pub(super) fn advance_high_watermark(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let kafka = turn.kafka();
        let outsiders = self.judge(partition, (turn.now, turn.config, kafka), Replica::outsiders);
        let min_insync = self.min_insync(partition);
        let Some(replica) = self.replica_mut(partition) else { return };
        let Some(step) =
            replica.advance_high_watermark(min_insync, outsiders.unwrap_or_default(), kafka)
        else {
            return;
        };
        let log_end = replica.log.end();
        if !step.moved() {
            return self.note_held(partition, step.rule, (step.to, log_end), turn);
        }
        let held_by = match step.rule {
            HighWatermarkRule::At { held_by, .. } => held_by,
            _ => BrokerSet::EMPTY,
        };
        let cause = HighWatermarkCause::LeaderMinimum { held_by };
        let (from, to, broker) = (step.from, step.to, self.id);
        turn.fact(Fact::HighWatermarkMoved { partition, broker, from, to, cause });
        self.note_last_stable(partition, turn);
        self.complete_produce(partition, turn);
        self.wake_consumers(partition, turn);
    }

    fn note_held(
        &mut self,
        partition: PartitionId,
        rule: HighWatermarkRule,
        (at, log_end): (Offset, Offset),
        turn: &mut Turn<'_>,
    ) {
        let why = match rule {
            HighWatermarkRule::BelowMinIsr { isr, min_isr } => {
                HeldBack::BelowMinIsr { isr: isr as u8, min_isr: min_isr as u8 }
            }
            HighWatermarkRule::Unknown { replica } => HeldBack::Unknown { replica },
            HighWatermarkRule::At { .. } => return,
        };
        let said = (why, log_end);
        if at < log_end && self.held.insert(partition, said) != Some(said) {
            turn.fact(Fact::HighWatermarkHeld { partition, broker: self.id, at, why });
        }
    }

    /// Says where the LSO is, if that is news.
    fn note_last_stable(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        if !turn.ledger.has_transactions() {
            return;
        }
        let Some(log) = self.replica(partition).map(|replica| &replica.log) else { return };
        let (at, high_watermark) = (stable::last_stable(turn.ledger, log), log.high_watermark());
        let before = self.stable.insert(partition, at);
        if before.map_or(at < high_watermark, |before| before != at) {
            turn.fact(Fact::LastStable { partition, broker: self.id, at, high_watermark });
        }
    }
}

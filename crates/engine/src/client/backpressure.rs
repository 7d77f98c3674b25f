//! Sends the writes of slowed producers from their buffer, one record at a time.

use highwater_protocol::bandwidth::{bytes_in, time_for};
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, PartitionId};

use super::producer::Producer;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ledger::{BatchId, RECORDS_MAX};
use crate::traffic::Slowdown;
use crate::turn::Turn;

impl Producer {
    /// The application writes a record, which waits in the partition's buffer if the producers are slowed.
    pub(super) fn write_record(
        &mut self,
        partition: PartitionId,
        size: Option<u64>,
        turn: &mut Turn<'_>,
    ) {
        let traffic = &mut self.traffic;
        let Some((bytes, buffer)) = size.zip(traffic.buffers.get_mut(&partition)) else {
            return self.buffer_record(partition, size, turn.now, turn);
        };
        buffer.write(bytes, turn.now);
        if buffer.next_at.is_none() {
            buffer.next_at = Some(turn.now);
            if let Some(slowdown) =
                traffic.slowdowns().find(|slowdown| slowdown.partition == partition)
            {
                let Slowdown { broker, rate, offered, is_leader, is_of_producers, .. } = slowdown;
                turn.fact(if is_of_producers {
                    Fact::ProducersLimited { partition, rate, offered }
                } else if is_leader {
                    Fact::LeaderSaturated { partition, broker, rate, offered }
                } else {
                    Fact::ProducersSlowed { partition, broker, rate, offered }
                });
            }
            self.send_from_buffer(partition, turn);
        }
    }

    /// Makes a record of the bytes that the ISR can take in one interval.
    pub(super) fn send_from_buffer(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let traffic = &mut self.traffic;
        if turn.ledger.written_count() + traffic.buffered() >= RECORDS_MAX {
            traffic.is_full = true;
            self.stop_traffic();
            return self.discard_buffers();
        }
        let buffer = traffic.buffers.get_mut(&partition);
        let Some(buffer) = buffer.filter(|buffer| buffer.next_at == Some(turn.now)) else { return };
        let client = traffic.open_batches.get(&partition).and_then(|batch| batch.client);
        if let Some(timeout) = turn.config.delivery_timeout(client) {
            buffer.expire(timeout, turn.now, &mut traffic.shortfall);
        }
        let [offered, allowed] =
            [buffer.rates.offered, buffer.rates.sent].map(|rate| bytes_in(rate, buffer.interval));
        // A follower for which the producers wait must not fall behind by this record.
        let waits_for_leader = buffer.slowest.is_some_and(|slowest| slowest.is_leader);
        let arriving = if waits_for_leader { 0 } else { turn.hosts.storage.arriving(partition) };
        let leader = self.metadata.leader(partition).and_then(|known| known.leader);
        let busy_until = leader.and_then(|leader| traffic.busy_until.get(&leader));
        let is_busy = busy_until.is_some_and(|until| turn.now + buffer.interval < *until);
        let room = if is_busy { 0 } else { (buffer.record_size * 5 / 4).saturating_sub(arriving) };
        let has_caught_up = !buffer.is_slowed()
            && match buffer.slowest {
                Some(_) => buffer.bytes() <= offered && arriving <= offered / 4,
                // No replica holds the producers back, although one may now fall behind.
                None => buffer.bytes() <= allowed,
            };
        let record = buffer.take(if has_caught_up { allowed } else { allowed.min(room) }, turn.now);
        if has_caught_up {
            traffic.buffers.remove(&partition);
            turn.fact(Fact::ProducersCaughtUp { partition });
        } else {
            let next = *buffer.next_at.insert(turn.now + buffer.interval);
            turn.remind(next, ClientTimer::SendBuffer(partition));
            self.note_write_rate(turn.now, next);
        }
        if let Some((size, written_at)) = record {
            self.buffer_record(partition, Some(size), written_at, turn);
        }
    }

    /// Counts the time until the next record if the traffic is below its offered rate, and keeps the worst rates.
    fn note_write_rate(&mut self, now: Millis, next: Millis) {
        let traffic = &mut self.traffic;
        let (offered, missing) = traffic.offered_and_missing_rate();
        let Some(slowest) = traffic.worst_slowdown().filter(|_| missing > 0) else { return };
        let worst = &mut traffic.shortfall;
        worst.time += next.saturating_sub(worst.counted_until.max(now));
        worst.counted_until = worst.counted_until.max(next);
        if missing > worst.offered_rate - worst.achieved_rate {
            (worst.offered_rate, worst.achieved_rate) = (offered, offered.saturating_sub(missing));
            worst.limited_by = Some(slowest.limited_by);
        }
    }

    /// Reserves a leader's network and disk for a batch of traffic. Returns false if the leader is still busy with earlier
    /// ones, as it is with the backlog of an outage.
    pub(super) fn reserve_leader(
        &mut self,
        leader: BrokerId,
        id: BatchId,
        turn: &mut Turn<'_>,
    ) -> bool {
        let batch = turn.ledger.batch(id);
        let (traffic, partition) = (&mut self.traffic, batch.partition);
        traffic.awaiting_leader.remove(&partition);
        let Some(limit) = turn.hosts.append_limit(leader) else { return true };
        // A retry does not wait for its own first attempt.
        if traffic.last_reserved.get(&partition) == Some(&(leader, id)) {
            return true;
        }
        let load = traffic.loads().find(|load| load.partition == partition);
        // A simulated record stands for the writes of the interval that it begins.
        let lead = load.map_or(1_000, |load| load.interval);
        let busy_until = traffic.busy_until.get(&leader).copied().unwrap_or(0).max(turn.now);
        if turn.now + lead < busy_until {
            traffic.awaiting_leader.insert(partition);
            // Running traffic tries again with each write.
            if traffic.running().next().is_none() {
                turn.remind(busy_until - lead, ClientTimer::Again);
            }
            return false;
        }
        // Kafka's batches are small, so a leader that rejects them or has them already does not get the whole backlog.
        let storage = &turn.hosts.storage;
        let is_appended = load.is_none()
            || storage.appends.contains_key(&(leader, partition))
            || storage.admitting_leader(partition) == Some(leader);
        if is_appended && batch.appends.iter().all(|append| append.broker != leader) {
            let rate = storage.rate_for_backlog(leader, limit.rate);
            let time = time_for(turn.ledger.batch_size(batch), rate).unwrap_or(0);
            traffic.busy_until.insert(leader, busy_until + time);
            traffic.last_reserved.insert(partition, (leader, id));
        }
        true
    }

    pub(super) fn discard_buffers(&mut self) {
        let buffers = std::mem::take(&mut self.traffic.buffers);
        self.traffic.shortfall.never_sent +=
            buffers.values().map(|buffer| buffer.bytes()).sum::<u64>();
    }
}

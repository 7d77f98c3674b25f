//! Sends the writes of slowed producers from their buffer, one record at a time.

use highwater_protocol::PartitionId;
use highwater_protocol::bandwidth::bytes_in;
use highwater_protocol::lag::Millis;

use super::producer::Producer;
use super::timeouts::delivery_timeout;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ledger::RECORDS_MAX;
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
        let traffic = &mut self.traffic.0;
        let Some((bytes, buffer)) = size.zip(traffic.buffers.0.get_mut(&partition)) else {
            return self.buffer_record(partition, size, turn.now, turn);
        };
        buffer.write(bytes, turn.now, &mut traffic.shortfall.0);
        if buffer.next_at.is_none() {
            buffer.next_at = Some(turn.now);
            if let Some(slowdown) =
                traffic.slowdowns().find(|slowdown| slowdown.partition == partition)
            {
                let Slowdown { broker, rate, offered, is_leader, .. } = slowdown;
                turn.fact(if is_leader {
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
        let traffic = &mut self.traffic.0;
        if turn.ledger.written_count() + traffic.buffered() >= RECORDS_MAX {
            traffic.is_full = true;
            self.stop_traffic();
            return self.discard_buffers();
        }
        let buffer = traffic.buffers.0.get_mut(&partition);
        let Some(buffer) = buffer.filter(|buffer| buffer.next_at == Some(turn.now)) else { return };
        let client = traffic.streams.get(&partition).and_then(|stream| stream.client);
        if let Some(timeout) = delivery_timeout(client, turn) {
            buffer.expire(timeout, turn.now, &mut traffic.shortfall.0);
        }
        let [offered, allowed] =
            [buffer.rates.offered, buffer.rates.sent].map(|rate| bytes_in(rate, buffer.interval));
        // A follower for which the producers wait must not fall behind by this record.
        let waits_for_leader = buffer.slowest.is_some_and(|slowest| slowest.is_leader);
        let arriving = if waits_for_leader { 0 } else { turn.hosts.storage.0.arriving(partition) };
        let room = (buffer.record_size * 5 / 4).saturating_sub(arriving);
        let has_caught_up = !buffer.is_slowed()
            && match buffer.slowest {
                Some(_) => buffer.bytes() <= offered && arriving <= offered / 4,
                // No replica holds the producers back, although one may now fall behind.
                None => buffer.bytes() <= allowed,
            };
        let record = buffer.take(if has_caught_up { allowed } else { allowed.min(room) }, turn.now);
        if has_caught_up {
            traffic.buffers.0.remove(&partition);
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
        let traffic = &mut self.traffic.0;
        let offered: u64 = traffic.offered_loads().map(|load| load.rate).sum();
        let missing: u64 =
            traffic.slowdowns().map(|slowdown| slowdown.offered - slowdown.rate).sum();
        let Some(slowest) = traffic.slowdowns().min_by_key(|slowdown| slowdown.rate) else {
            return;
        };
        let worst = &mut traffic.shortfall.0;
        worst.time += next.saturating_sub(worst.counted_until.max(now));
        worst.counted_until = worst.counted_until.max(next);
        if missing > worst.offered_rate - worst.achieved_rate {
            (worst.offered_rate, worst.achieved_rate) = (offered, offered.saturating_sub(missing));
            worst.limited_by = Some(slowest.limited_by);
        }
    }

    pub(super) fn discard_buffers(&mut self) {
        let buffers = std::mem::take(&mut self.traffic.0.buffers.0);
        self.traffic.0.shortfall.0.never_sent +=
            buffers.values().map(|buffer| buffer.bytes()).sum::<u64>();
    }
}

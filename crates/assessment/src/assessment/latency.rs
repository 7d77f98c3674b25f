//! How long writes waited for their acks, and acknowledged records for their commits.

use highwater_engine::Cluster;
use highwater_engine::ledger::ProduceOutcome;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::RunOutcome;

use super::{Assessment, OUTAGE_MS, SLOW_ACK_MS, times_differ};

impl Assessment {
    /// The median time to acknowledge, if writes were slow although they never stopped. Otherwise it is the 99th
    /// percentile, if that is longer than the outages explain.
    #[must_use]
    pub fn slow_ack(&self) -> Option<Millis> {
        let RunOutcome { ack_latency_p50, ack_latency_p99, without_writes, .. } = self.outcome;
        let median = ack_latency_p50.filter(|_| without_writes < OUTAGE_MS);
        let tail =
            ack_latency_p99.filter(|tail| without_writes == 0 || exceeds(*tail, without_writes));
        median.into_iter().chain(tail).find(|latency| *latency >= SLOW_ACK_MS + self.usual_wait)
    }

    /// The time to acknowledge, apart from outages.
    #[must_use]
    pub fn ack_time(&self) -> Option<Millis> {
        self.slow_ack().or(self.first_ack)
    }
}

/// Whether a time is noticeably longer than another.
pub(super) fn exceeds(time: Millis, other: Millis) -> bool {
    time > other && times_differ(time, other)
}

/// The first record of traffic finds no requests before it, so the median of the first second stands for it.
pub(super) fn first_ack(state: &Cluster) -> Option<Millis> {
    let ledger = state.ledger();
    let (record, start, latency) = ledger.acked_records().next()?;
    let is_traffic =
        |record| ledger.batch_of(record).is_some_and(|(id, _)| ledger.batch(id).is_traffic());
    if !is_traffic(record) || ledger.has_sizes() {
        return Some(latency);
    }
    let early = ledger.acked_records().take_while(|(_, sent_at, _)| *sent_at < start + 1_000);
    let mut latencies = Vec::from_iter(early.map(|(.., latency)| latency));
    let middle = (latencies.len() - 1) / 2;
    Some(*latencies.select_nth_unstable(middle).1)
}

pub(super) fn read_delay(state: &Cluster, outcome: &RunOutcome, acks: Acks) -> Option<Millis> {
    let ledger = state.ledger();
    let delays = ledger.batches().filter_map(|(_, batch)| match batch.outcome {
        ProduceOutcome::Acked(acked_at) if batch.acks != Acks::All => {
            Some(batch.committed_at.unwrap_or(0).saturating_sub(acked_at))
        }
        _ => None,
    });
    let longest = delays.max()?;
    // In a script with several values of `acks`, the outages are those of the writes with `acks=all`.
    let explained = if acks == Acks::All {
        outcome.without_leader
    } else {
        outcome.without_reads.max(outcome.without_writes)
    };
    Some(if exceeds(longest, explained) { longest } else { 0 })
}

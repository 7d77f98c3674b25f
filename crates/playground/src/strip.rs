//! The colored strip of the timeline: when writes worked, stopped or were lost.

use std::ops::Range;

use highwater_assessment::assessment::{SLOW_ACK_MS, outage_periods};
use highwater_engine::age::Unfinished;
use highwater_engine::capacity::Amount;
use highwater_engine::ledger::{Batch, ProduceOutcome};
use highwater_engine::{Category, Cluster, Fact, Weight};
use highwater_protocol::ErrorCode;
use highwater_protocol::lag::Millis;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;
use highwater_scenario::availability::Availability;
use highwater_scenario::outcome::is_data;
pub use highwater_scenario::outcome::timed_out;

/// When the records were acknowledged that are lost in this state. Each covers `width`, and neighbors are merged.
#[must_use]
pub fn losses(state: &Cluster, width: Millis) -> Vec<Range<Millis>> {
    let lost = state.lost_records().into_keys().map(|id| state.ledger().batch(id));
    let mut times: Vec<Millis> = lost
        .filter_map(|batch| match batch.outcome {
            ProduceOutcome::Acked(at) if is_data(state, batch) => Some(state.ledger().run_time(at)),
            _ => None,
        })
        .collect();
    times.sort_shared();
    times
        .chunk_by(|a, b| b - a <= width)
        .map(|group| group[0]..group[group.len() - 1] + width)
        .collect()
}

/// When writes were accepted, but consumers did not get them or their acks were slow.
#[must_use]
pub fn delays(run: &Timeline) -> Vec<Range<Millis>> {
    /// Slow writes that follow each other this closely are one delay.
    const GAP_MS: Millis = 1_000;
    let state = run.last_clusters().active();
    let (ledger, slow) = (state.ledger(), SLOW_ACK_MS + state.traffic().usual_wait());
    let latencies = ledger.ack_latencies_in_node_time();
    let mut delays: Vec<Range<Millis>> = Vec::new();
    for (sent, latency) in latencies.filter(|(_, latency)| *latency >= slow) {
        match delays.last_mut().filter(|last| (last.start..=last.end + GAP_MS).contains(&sent)) {
            Some(last) => last.end = last.end.max(sent + latency),
            None => delays.push(sent..sent + latency),
        }
    }
    // A delay includes the time that is skipped between its writes.
    for delay in &mut delays {
        *delay = ledger.run_time(delay.start)..ledger.run_time(delay.end);
    }
    delays.extend(outage_periods(&Vec::from_iter(run.service(run.last().now())), |service| {
        service.read_outage
    }));
    let writable =
        run.availability(run.last().now()).filter(|(_, state)| *state == Availability::Writable);
    let overlaps = writable.flat_map(|(period, _)| {
        delays.iter().map(move |delay| delay.start.max(period.start)..delay.end.min(period.end))
    });
    overlaps.filter(|overlap| overlap.start + SLOW_ACK_MS <= overlap.end).collect()
}

/// How many records the producer has buffered or has no answer for. A write on its usual round trip is left out.
#[must_use]
pub fn waiting(state: &Cluster) -> u32 {
    state.traffic().buffered() + stalled(state).map(|batch| batch.count).sum::<u32>()
}

/// The same in bytes, where they have sizes.
#[must_use]
pub fn waiting_amount(state: &Cluster) -> Amount {
    with_buffer(state, stalled(state))
}

/// The same with the writes on their usual round trip.
pub(crate) fn unanswered(state: &Cluster) -> Amount {
    with_buffer(state, state.producer().pending.keys().map(|id| state.ledger().batch(*id)))
}

fn with_buffer<'a>(state: &Cluster, batches: impl Iterator<Item = &'a Batch>) -> Amount {
    let (mut count, mut bytes) = (state.traffic().buffered(), state.traffic().buffered_bytes());
    for batch in batches {
        count += batch.count;
        bytes += state.ledger().batch_size(batch);
    }
    Amount::in_unit(count.into(), bytes, state.ledger().record_unit())
}

fn stalled(state: &Cluster) -> impl Iterator<Item = &Batch> {
    let is_overdue = |id: &_| state.oldest(Unfinished::Writes, *id) >= Some(SLOW_ACK_MS);
    let overdue: Vec<_> = state.partitions().filter(is_overdue).collect();
    let pending = state.producer().pending.keys().map(|id| state.ledger().batch(*id));
    pending.filter(move |it| {
        overdue.contains(&it.partition) || !state.accepts_writes(it.partition, it.acks)
    })
}

/// Whether a write has failed without an answer from a broker, as in a crash of the producer.
#[must_use]
pub fn has_failed_unanswered(state: &Cluster) -> bool {
    state
        .ledger()
        .batches()
        .any(|(_, it)| it.outcome == ProduceOutcome::Refused(ErrorCode::NetworkException))
}

/// A mark on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Tick {
    /// Where.
    pub position: usize,
    /// What is there.
    pub kind: TickKind,
}

/// What a mark on the timeline stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TickKind {
    /// The script has a caption.
    Caption,
    /// Records disappeared from a log.
    Truncation,
    /// A leader was chosen, or there is none.
    Landmark,
    /// A guarantee was violated, or a group processed a record again.
    Violation,
}

/// The marks on the timeline, in order.
#[must_use]
pub fn ticks(timeline: &Timeline) -> Vec<Tick> {
    let mut ticks: Vec<Tick> = timeline
        .captions()
        .map(|caption| Tick { position: caption.position, kind: TickKind::Caption })
        .collect();
    for (index, frame) in timeline.frames().enumerate() {
        let events = timeline.events_at(index + 1);
        let is_repeated =
            events.iter().any(|it| matches!(it.fact, Fact::WorkDone { times: 2.., .. }));
        if frame.weight < Weight::Landmark && !is_repeated {
            continue;
        }
        let broken = is_repeated
            || events.iter().any(
                |event| matches!(&event.fact, Fact::Broken(verdict) if verdict.breaks_a_promise()),
            );
        let cut = events.iter().any(|event| event.fact.category() == Category::Truncation);
        let kind = match (broken, cut) {
            (true, _) => TickKind::Violation,
            (false, true) => TickKind::Truncation,
            (false, false) => TickKind::Landmark,
        };
        ticks.push(Tick { position: index + 1, kind });
    }
    ticks
}

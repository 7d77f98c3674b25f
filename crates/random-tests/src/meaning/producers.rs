//! What is said about producers that slow down.

use highwater_assessment::assessment::Measure;
use highwater_engine::capacity::{Amount, Limit};
use highwater_engine::traffic::{BlockCause, RECORD_SIZE, Slowdown};
use highwater_engine::{Fact, PartitionId};
use highwater_protocol::BrokerId;
use highwater_protocol::buffer::SendMode;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;

use super::evidence::Evidence;
use super::sizes;
use super::state::State;

/// How long the appends are watched, in seconds.
const WATCH_SECONDS: u64 = 10;

pub(super) fn fact_holds(state: State<'_>, fact: &Fact) -> bool {
    match *fact {
        Fact::ProducersSlowed { partition, broker, rate, offered } => {
            waits_for_isr(state, partition) && is_slowed(state, partition, broker, [rate, offered])
        }
        Fact::ProducersLimited { partition, rate, offered } => {
            let is_meant =
                |it: &Slowdown| (it.partition, it.rate, it.offered) == (partition, rate, offered);
            state.traffic().slowdowns().find(is_meant).is_some_and(|it| status_holds(state, &it))
        }
        Fact::SendAwaitsAck => state.config().producer_buffer.mode != SendMode::Async,
        Fact::SentByApplication { batch, time } => {
            let (ledger, name) = (state.ledger(), &state.ledger().batch(batch).name);
            state.config().producer_buffer.resend_time().is_some_and(|least| least <= time)
                && ledger.by_name(&format!("{name}'")).is_some()
        }
        Fact::LeaderSaturated { partition, broker, rate, offered } => {
            is_limited_leader(state, partition, broker)
                && is_slowed(state, partition, broker, [rate, offered])
        }
        // A simulated record is accepted whole if it leaves the buffer at once.
        Fact::BufferFull { memory } => {
            let largest = state.traffic().plans().map(|plan| plan.byte_rate()).max().unwrap_or(0);
            held_bytes(state) + 8 * largest >= memory
        }
        Fact::SendAwaitsMetadata => !is_served(state),
        Fact::SendTimedOut { time } => time == state.config().producer_buffer.max_block(),
        Fact::SendResumed => {
            state.buffer_use().is_none_or(|buffer| buffer.blocked_by.is_none())
                || state.traffic().plans().count() > 1
        }
        _ => {
            state.traffic().slowdowns().all(|slowdown| Some(slowdown.partition) != fact.partition())
        }
    }
}

/// Whether the application has been unable to write for this cause.
pub(super) fn has_blocked(evidence: &Evidence<'_>, state: State<'_>, cause: BlockCause) -> bool {
    let is_announced = |fact: &Fact| match cause {
        BlockCause::NoMetadata => matches!(fact, Fact::SendAwaitsMetadata),
        BlockCause::Ack => matches!(fact, Fact::SendAwaitsAck),
        _ => matches!(
            fact,
            Fact::BufferFull { .. }
                | Fact::ProducersLimited { .. }
                | Fact::ProducersSlowed { .. }
                | Fact::LeaderSaturated { .. }
                | Fact::SendAwaitsMetadata
        ),
    };
    // The shortfall begins with the first write that does not fit.
    let is_full = |fact: &Fact| matches!(fact, Fact::BufferFull { .. }) && fact_holds(state, fact);
    evidence.has(is_announced)
        && (state.traffic().shortfall().first_block.is_some() || evidence.has(is_full))
}

/// What the producer holds. A record without a size has the default one.
fn held_bytes(state: State<'_>) -> u64 {
    let batches = state.producer().pending.keys().map(|id| state.ledger().batch(*id));
    let sizes = batches
        .map(|batch| state.ledger().batch_size(batch).max(u64::from(batch.count * RECORD_SIZE)));
    sizes.sum::<u64>()
        + state.traffic().buffered_bytes().max(u64::from(state.traffic().buffered() * RECORD_SIZE))
}

/// Whether a running broker has a request of the producer, and can respond.
fn is_served(state: State<'_>) -> bool {
    let mut pending = state.producer().pending.iter();
    pending.any(|(id, request)| {
        let batch = state.ledger().batch(*id);
        request.to.is_some() && state.serves_producer(batch.partition, batch.acks)
    })
}

pub(super) fn status_holds(state: State<'_>, slowdown: &Slowdown) -> bool {
    let Slowdown { partition, broker, rate, offered, is_leader, is_expiring, .. } = *slowdown;
    let can_slow_down = if is_leader {
        is_limited_leader(state, partition, broker)
    } else if slowdown.is_of_producers {
        let mut loads = state.traffic().offered_loads().filter(|load| load.partition == partition);
        loads.all(|load| load.acks != Acks::None && load.producers.is_some())
    } else {
        waits_for_isr(state, partition)
    };
    can_slow_down
        && is_slowed(state, partition, broker, [rate, offered])
        && (!is_expiring || state.traffic().shortfall().expired > 0)
}

/// Whether writes expire at a leader that has a speed limit.
pub(super) fn has_saturated_leader(state: State<'_>) -> bool {
    state.traffic().slowdowns().any(|slowdown| {
        slowdown.is_expiring && is_limited_leader(state, slowdown.partition, slowdown.broker)
    })
}

fn waits_for_isr(state: State<'_>, partition: PartitionId) -> bool {
    let mut loads = state.traffic().offered_loads().filter(|load| load.partition == partition);
    loads.all(|load| load.acks == Acks::All && load.producers.is_some())
}

fn is_limited_leader(state: State<'_>, partition: PartitionId, broker: BrokerId) -> bool {
    let leader = state.producer().metadata.leader(partition).and_then(|known| known.leader);
    let limits = [Limit::NetworkSpeed, Limit::DiskSpeed];
    leader == Some(broker)
        && limits.iter().any(|limit| state.hosts().limit(broker, *limit).is_some())
}

/// The producers' leader waits for the broker, and in a trial the producers send no more than the rate.
fn is_slowed(
    state: State<'_>,
    partition: PartitionId,
    broker: BrokerId,
    [rate, offered]: [u64; 2],
) -> bool {
    let loads = state.traffic().offered_loads().filter(|load| load.partition == partition);
    let leader = state.producer().metadata.leader(partition).and_then(|known| known.leader);
    let leadership = leader.and_then(|id| state.replica(id, partition)?.leadership());
    let sent = |state: State<'_>| -> u64 {
        let batches = state.ledger().batches().filter(|(_, batch)| batch.partition == partition);
        batches.map(|(_, batch)| state.ledger().batch_size(batch)).sum()
    };
    // A copy that ends changes the rate, and an outage leaves a backlog.
    let later = sizes::unchanged_after(&state, WATCH_SECONDS * 1_000).filter(|later| {
        state.traffic().buffered() == 0 && later.traffic().loads().eq(state.traffic().loads())
    });
    rate < offered
        && loads.map(|load| load.rate).sum::<u64>() == offered
        && leadership.is_some_and(|leadership| leadership.isr.maximal().contains(broker))
        && later.is_none_or(|later| sent(State(&later)) - sent(state) <= rate * (WATCH_SECONDS + 2))
}

/// A measure of the producers' buffers, which leave no trace in a log.
pub(super) fn value(run: &Timeline, measure: Measure) -> u64 {
    let clusters =
        [run.last_clusters().source()].into_iter().chain(run.pair().map(|pair| pair.target));
    let shortfalls = clusters.clone().map(|cluster| cluster.traffic().shortfall());
    let in_unit = |bytes| {
        Amount::in_unit(0, bytes, run.last_clusters().source().ledger().record_unit()).number()
    };
    match measure {
        Measure::Expired => in_unit(shortfalls.map(|shortfall| shortfall.expired).sum()),
        Measure::NeverSent => in_unit(shortfalls.map(|shortfall| shortfall.never_sent).sum()),
        Measure::Blocked => clusters.map(|cluster| cluster.blocked_time()).sum(),
        Measure::SendTimeouts => shortfalls.map(|shortfall| shortfall.timeouts).sum(),
        Measure::SourceWait => shortfalls.map(|shortfall| shortfall.source_wait).fold(0, Ord::max),
        _ => shortfalls
            .map(|shortfall| shortfall.offered_rate - shortfall.achieved_rate)
            .fold(0, Ord::max),
    }
}

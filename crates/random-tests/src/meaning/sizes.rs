//! What is said about bytes and their times. It is tried on a copy of the cluster that skips nothing.

use highwater_engine::capacity::{CatchUp, Limit};
use highwater_engine::{Category, Cluster, Event, Fact, PartitionId};
use highwater_protocol::bandwidth::{LimitedBy, Resource};
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, RecordId};
use highwater_storyboard::result::CopiesResult;

use super::evidence::Evidence;
use super::state::State;

/// The longest that a skip is tried step by step.
const SKIP_TRIAL_MAX: Millis = 120_000;
/// How long a copy is watched, in seconds.
const WATCH_SECONDS: u64 = 20;

/// The cluster after some time, unless something changes in it meanwhile.
pub(super) fn unchanged_after(state: &Cluster, time: Millis) -> Option<Cluster> {
    let (mut cluster, mut events) = (state.clone(), Vec::new());
    cluster.run_until(state.now() + time, &mut events);
    let is_change = |it: &Event| {
        matches!(
            it.fact.category(),
            Category::Fault | Category::SessionTimeout | Category::Election | Category::Truncation
        ) || matches!(it.fact, Fact::IsrChanged { .. } | Fact::BecameFollower { .. })
    };
    (!events.iter().any(is_change)).then_some(cluster)
}

pub(super) fn could_skip(evidence: &Evidence<'_>, event: &Event, time: Millis) -> Option<bool> {
    let before = evidence.run.state_at(evidence.run.position_of(event.id)? - 1);
    Some(
        before.now() + time == event.at
            && unchanged_after(&before, time.min(SKIP_TRIAL_MAX)).is_some(),
    )
}

pub(super) fn is_full(state: State<'_>, broker: BrokerId, size: u64) -> bool {
    size <= state.hosts().usage().peak_disk && state.hosts().disk_faults(broker).next().is_some()
}

pub(super) fn size_of(state: State<'_>, records: impl IntoIterator<Item = RecordId>) -> u64 {
    records.into_iter().map(|it| state.ledger().retained_size(it)).sum()
}

/// Whether a replica is behind, by no more than the leader stores.
pub(super) fn is_behind(
    state: State<'_>,
    broker: BrokerId,
    id: PartitionId,
    bytes: u64,
) -> Option<bool> {
    let leader = state.leader(id)?;
    Some(
        state.log(broker, id).map(|it| it.end()) < Some(state.log(leader, id)?.end())
            && bytes <= state.hosts().log_size(leader, id),
    )
}

/// Under steady writes, a single copy gains as much in a trial as its time left implies.
pub(super) fn catches_up(state: State<'_>, copy: &CatchUp) -> Option<bool> {
    let leader = state.replica(copy.follower, copy.partition)?.following()?.leader?;
    let Some(later) = unchanged_after(&state, WATCH_SECONDS * 1_000)
        .filter(|_| state.leader(copy.partition) == Some(leader))
    else {
        return Some(true);
    };
    let grown = |id| {
        later
            .hosts()
            .log_size(id, copy.partition)
            .checked_sub(state.hosts().log_size(id, copy.partition))
    };
    let Some((copied, written)) = grown(copy.follower).zip(grown(leader)) else {
        return Some(true);
    };
    // Another partition's writes begin or end when its leader learns of a new ISR, and they share the links.
    let keeps_isr = |id| {
        let isr = |it: &Cluster| Some(it.acting_leader(id)?.leadership()?.isr.committed());
        isr(&state) == isr(&later)
    };
    let is_steady = written.abs_diff(copy.write_rate * WATCH_SECONDS) <= 2 * copy.write_rate
        && state.data_partitions().filter(|id| *id != copy.partition).all(keeps_isr)
        && state.catch_ups().len() == 1
        && later.catch_ups().len() == 1
        && state.config().capacity.topics.values().all(|it| it.retention.is_none());
    // Writes that wait for their acks come in bursts, between which the follower reaches the log end.
    let has_bursts = || {
        let mut trial = state.0.clone();
        (1..WATCH_SECONDS).any(|second| {
            trial.run_until(state.now() + second * 1_000, &mut Vec::new());
            let [own, leaders] = [copy.follower, leader]
                .map(|id| State(&trial).log(id, copy.partition).map(|it| it.end()));
            own == leaders
        })
    };
    // A leader's quota begins with a burst.
    let slack = 3 * copy.write_rate.max(copy.rate)
        + state.hosts().limit(leader, Limit::LeaderThrottle).map_or(0, |it| 10 * it.bytes);
    Some(
        !is_steady
            || match copy.time_left {
                None => copied <= written + slack,
                Some(ms) => {
                    (written + copy.backlog * (WATCH_SECONDS * 1_000).min(ms) / ms.max(1))
                        .abs_diff(copied)
                        <= slack
                        || has_bursts()
                }
            },
    )
}

pub(super) fn is_bottleneck(state: State<'_>, copy: &CatchUp) -> Option<bool> {
    let leader = state.replica(copy.follower, copy.partition)?.following()?.leader?;
    Some(match copy.limited_by {
        LimitedBy::Resource(broker, resource) => {
            let (limit, applies) = match resource {
                Resource::LeaderThrottle => {
                    (Limit::LeaderThrottle, broker == leader && !copy.is_in_sync)
                }
                Resource::FollowerThrottle => {
                    (Limit::FollowerThrottle, broker == copy.follower && !copy.is_in_sync)
                }
                Resource::SocketBuffer(from) => {
                    let window =
                        state.config().broker_settings.fetch_sizes.socket.unwrap_or(65_536);
                    let round_trip = 2 * state.broker(broker)?.slow;
                    return Some(
                        (from, broker) == (leader, copy.follower)
                            && copy.rate * round_trip <= 1_000 * u64::from(window),
                    );
                }
                Resource::Sending => (Limit::NetworkSpeed, broker == leader),
                Resource::Receiving => (Limit::NetworkSpeed, broker == copy.follower),
                Resource::Disk => (Limit::DiskSpeed, [leader, copy.follower].contains(&broker)),
            };
            applies && copy.rate <= state.hosts().limit(broker, limit)?.bytes
        }
        LimitedBy::RoundTrip(ms) => {
            2 * state.broker(copy.follower)?.slow <= ms && copy.rate * ms <= 1_000 << 20
        }
        LimitedBy::FetchSize => {
            state.hosts().limit(leader, Limit::NetworkSpeed).is_none_or(|it| copy.rate <= it.bytes)
        }
        LimitedBy::Writes | LimitedBy::BatchSize(_) => false,
    })
}

pub(super) fn copies_hold(evidence: &Evidence<'_>, result: CopiesResult) -> bool {
    let state = State(evidence.run.last());
    let is_short = |state: State<'_>| {
        state.data_partitions().filter_map(|id| Some((id, state.0.registration(id)?))).any(
            |(id, known)| {
                let members = known.isr.iter().filter_map(|member| state.broker(*member));
                members
                    .filter(|broker| broker.is_up() && !state.hosts().is_offline(broker.id, id))
                    .count()
                    < known.replicas.len() - known.adding.len()
            },
        )
    };
    match result {
        CopiesResult::CopiedAtOnce => {
            !state.has_sizes() && evidence.has(|it| matches!(it, Fact::Replicated { .. }))
        }
        CopiesResult::Restored(ms) => {
            !is_short(state) && ms == evidence.time(|it| is_short(State(it.source())))
        }
        CopiesResult::StillMissing => is_short(state),
        CopiesResult::NeverCatchesUp(copy) => {
            copy.rate <= copy.write_rate
                && catches_up(state, &copy) == Some(true)
                && is_bottleneck(state, &copy) == Some(true)
        }
    }
}

/// Whether some partition is below its minimum without the followers that are no faster than its writes, or
/// its writes expire behind such a follower.
pub(super) fn is_overloaded(state: State<'_>) -> bool {
    if state.traffic().slowdowns().any(|slowdown| slowdown.is_expiring) {
        return true;
    }
    state.data_partitions().any(|id| {
        let copies = state
            .catch_ups()
            .into_iter()
            .filter(|it| it.partition == id && it.rate <= it.write_rate);
        let slow = Vec::from_iter(copies.map(|it| it.follower));
        let others = state
            .registration(id)
            .map_or(0, |it| it.isr.iter().filter(|it| !slow.contains(it)).count());
        !slow.is_empty() && others < state.min_insync_replicas(id) as usize
    })
}

/// The bytes of records with these sizes, or their number if they have none.
pub(super) fn amount(sizes: impl IntoIterator<Item = u64>) -> u64 {
    let (count, bytes) =
        sizes.into_iter().fold((0, 0), |(count, bytes), size| (count + 1, bytes + size));
    if bytes > 0 { bytes } else { count }
}

/// The lower of a broker's network speed and disk speed.
pub(super) fn append_speed(state: State<'_>, broker: BrokerId) -> Option<u64> {
    let limits = [Limit::NetworkSpeed, Limit::DiskSpeed];
    limits.iter().filter_map(|limit| Some(state.hosts().limit(broker, *limit)?.bytes)).min()
}

//! How long new replicas take to catch up while producers keep writing.
//!
//! A backlog shrinks at the rate that a limit leaves once the new writes have been copied. In-sync followers are never
//! throttled, but their fetches count against the quotas. Source: `ReplicaManager.shouldLeaderThrottle`,
//! `KafkaApis.sizeOfThrottledPartitions`, `ReassignPartitionsCommand.calculateLeaderThrottles`.

use std::collections::BTreeMap;

use crate::throttle::{FOLLOWER_PERCENT, WINDOW};

/// Bytes, or bytes per second. No sum over a cluster overflows it.
pub type Bytes = u128;

/// `replica.fetch.max.bytes`. A quota is checked before a fetch, so it does not hold back the first.
const FETCH_MAX: Bytes = crate::bandwidth::FETCH_MAX as Bytes;
const WINDOW_SECONDS: u128 = WINDOW as u128 / 1_000;

/// The two ends of an estimate: the write rates and the resulting time, in percent of the computed ones.
const FASTEST: (u128, u128) = (90, 90);
const SLOWEST: (u128, u128) = (110, 130);

/// A partition that gets new replicas, or whose replication counts against the same throttles.
#[derive(Clone, Debug)]
pub struct Move {
    pub write_rate: Bytes,
    pub leader: u32,
    pub is_leader_throttled: bool,
    /// The followers that fetch from the leader already.
    pub followers: usize,
    pub new_replicas: Vec<NewReplica>,
    /// The leader and the number of followers once the move is complete, unless that leader is a new replica, which is not throttled.
    pub afterwards: Option<(u32, usize)>,
    /// The brokers that copy their log to another of their directories, each with its backlog.
    pub between_directories: Vec<(u32, Bytes)>,
}

#[derive(Clone, Copy, Debug)]
pub struct NewReplica {
    pub broker: u32,
    /// The bytes that the replica still lacks.
    pub backlog: Bytes,
    pub is_throttled: bool,
}

/// The three replication quotas of a broker. Source: `QuotaFactory`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Throttle {
    Leader,
    Follower,
    /// The quota for copies between the broker's log directories.
    Directory,
}

impl Throttle {
    /// The quota that a throttled in-sync replica uses, and how often each write counts against it.
    #[must_use]
    pub fn used_in_sync(is_leader: bool, isr_size: usize) -> (Throttle, usize) {
        if is_leader { (Throttle::Leader, isr_size - 1) } else { (Throttle::Follower, 1) }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Limit {
    Throttle(Throttle),
    Sending,
    Receiving,
}

const LEADER: Limit = Limit::Throttle(Throttle::Leader);
const FOLLOWER: Limit = Limit::Throttle(Throttle::Follower);

/// What one limit allows a broker, in bytes per second.
#[derive(Clone, Copy, Debug)]
pub struct Capacity {
    pub rate: Bytes,
    /// What the writes to other partitions take of the rate.
    pub used: Bytes,
}

/// When the last new replica is in the ISR, in seconds.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CatchUp {
    Within {
        least: u128,
        most: u128,
    },
    /// The writes take so much of a limit that it may never be.
    AtLeast(u128, Bottleneck),
    Never(Bottleneck),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bottleneck {
    pub broker: u32,
    pub limit: Limit,
    /// What the new writes need of it.
    pub writes: Bytes,
}

impl CatchUp {
    /// The estimate for a copy that goes in one of two ways.
    #[must_use]
    pub fn or(self, other: CatchUp) -> CatchUp {
        use CatchUp::{AtLeast, Never, Within};
        match (self, other) {
            (Within { least, most }, Within { least: other_least, most: other_most }) => {
                Within { least: least.min(other_least), most: most.max(other_most) }
            }
            (Never(_), Never(_)) => self,
            (Never(cause), Within { least, .. } | AtLeast(least, _)) => AtLeast(least, cause),
            (AtLeast(own, cause), Within { least, .. } | AtLeast(least, _)) => {
                AtLeast(own.min(least), cause)
            }
            (Within { .. } | AtLeast(..), _) => other.or(self),
        }
    }
}

/// What has to pass one limit of one broker.
#[derive(Clone, Copy, Default)]
struct Demand {
    backlog: Bytes,
    /// The writes that count against it whichever partitions are complete.
    lasting: Bytes,
    /// The least that an incomplete partition adds to them.
    of_last: Option<Bytes>,
    peak: Bytes,
}

impl Demand {
    fn add(&mut self, backlog: Bytes, during: Bytes, afterwards: Bytes) {
        self.backlog += backlog;
        self.lasting += during.min(afterwards);
        self.peak += during.max(afterwards);
        if backlog > FETCH_MAX {
            let extra = during.saturating_sub(afterwards);
            self.of_last = Some(self.of_last.map_or(extra, |it| it.min(extra)));
        }
    }

    fn least_writes(&self) -> Bytes {
        self.lasting + self.of_last.unwrap_or(0)
    }
}

fn demands(moves: &[Move]) -> BTreeMap<(u32, Limit), Demand> {
    let mut all: BTreeMap<_, Demand> = BTreeMap::new();
    let mut add = |key, backlog, during, afterwards| {
        all.entry(key).or_default().add(backlog, during, afterwards)
    };
    for moved in moves {
        let Move { write_rate, leader, followers, afterwards, .. } = *moved;
        let (added, sent_to) =
            (moved.new_replicas.len(), |count: usize| write_rate * count as Bytes);
        let backlog = moved.new_replicas.iter().map(|replica| replica.backlog).sum();
        let remaining =
            afterwards.filter(|(next, _)| *next == leader).map_or(0, |(_, count)| count);
        if moved.is_leader_throttled {
            add((leader, LEADER), backlog, sent_to(followers + added), sent_to(remaining));
            if let Some((next, count)) = afterwards.filter(|(next, _)| *next != leader) {
                add((next, LEADER), 0, 0, sent_to(count));
            }
        }
        add(
            (leader, Limit::Sending),
            backlog,
            sent_to(added),
            sent_to(remaining.saturating_sub(followers)),
        );
        for &NewReplica { broker, backlog, is_throttled } in &moved.new_replicas {
            if is_throttled {
                // A replica that becomes the leader stops fetching.
                add((broker, FOLLOWER), backlog, write_rate, sent_to(afterwards.is_some().into()));
            }
            add((broker, Limit::Receiving), backlog, write_rate, write_rate);
        }
        for &(broker, backlog) in &moved.between_directories {
            add((broker, Limit::Throttle(Throttle::Directory)), backlog, write_rate, 0);
            add((broker, Limit::Receiving), backlog, write_rate, 0);
        }
    }
    all.retain(|_, demand| demand.backlog > 0);
    all
}

impl Limit {
    /// How much of the limit's rate a broker reaches.
    fn percent(self) -> Bytes {
        if self == FOLLOWER { FOLLOWER_PERCENT.into() } else { 100 }
    }
}

/// `None` if the writes leave nothing of the rate.
fn seconds(
    backlog: Bytes,
    rate: Bytes,
    writes: Bytes,
    (of_writes, of_time): (u128, u128),
) -> Option<u128> {
    (backlog * of_time / 100).checked_div(rate.saturating_sub(writes * of_writes / 100))
}

/// How long these moves take if they start together. The slowest limit of any broker decides.
#[must_use]
pub fn estimate(moves: &[Move], capacity: &dyn Fn(u32, Limit) -> Option<Capacity>) -> CatchUp {
    let demands = demands(moves);
    let limited = || {
        demands.iter().filter_map(|(&(broker, limit), &(mut demand))| {
            let Capacity { rate, used } = capacity(broker, limit)?;
            demand.add(0, used, used);
            Some((broker, limit, rate * limit.percent() / 100, demand))
        })
    };
    // A leader's quota starts with an empty window, which it can use at once if no other limit is in the way.
    let may_end_in_burst = limited().filter(|it| it.1 != LEADER).all(|(.., rate, it)| {
        seconds(it.backlog, rate, it.least_writes(), FASTEST).is_some_and(|it| it < WINDOW_SECONDS)
    });
    let (mut least, mut most, mut doubtful) = (0, 0, None);
    for (broker, limit, rate, demand) in limited() {
        let burst = if limit == LEADER { rate * WINDOW_SECONDS } else { FETCH_MAX };
        let (rest, writes) = (demand.backlog.saturating_sub(burst), demand.least_writes());
        if writes >= rate && demand.of_last.is_some() && (rest > 0 || !may_end_in_burst) {
            return CatchUp::Never(Bottleneck { broker, limit, writes: demand.peak });
        }
        least = least.max(seconds(rest, rate, writes, FASTEST).unwrap_or(0));
        match seconds(demand.backlog, rate, demand.peak, SLOWEST) {
            Some(time) => most = most.max(time),
            None => doubtful = Some(Bottleneck { broker, limit, writes: demand.peak }),
        }
    }
    doubtful.map_or(CatchUp::Within { least, most: most + WINDOW_SECONDS }, |it| {
        CatchUp::AtLeast(least, it)
    })
}

/// The `--throttle` of which the writes take at most half on any broker. `used` gives the writes to other partitions.
#[must_use]
pub fn sufficient_throttle(moves: &[Move], used: &dyn Fn(u32, Throttle) -> Bytes) -> Bytes {
    let needed = demands(moves).into_iter().map(|((broker, limit), demand)| match limit {
        Limit::Throttle(throttle) => (demand.peak + used(broker, throttle)) * 100 / limit.percent(),
        Limit::Sending | Limit::Receiving => 0,
    });
    2 * needed.max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    const MB: Bytes = 1_000_000;

    fn growing(size: Bytes, write_rate: Bytes, followers: usize) -> Move {
        Move {
            write_rate,
            leader: 1,
            is_leader_throttled: true,
            between_directories: Vec::new(),
            followers,
            new_replicas: vec![NewReplica { broker: 9, backlog: size, is_throttled: true }],
            afterwards: Some((1, followers + 1)),
        }
    }

    fn throttled(leader: Bytes, follower: Bytes) -> impl Fn(u32, Limit) -> Option<Capacity> {
        move |_, limit| {
            let rate = match limit {
                LEADER => leader,
                FOLLOWER => follower,
                _ => 0,
            };
            (rate > 0).then_some(Capacity { rate: rate * MB, used: 0 })
        }
    }

    #[test]
    fn the_times_measured_on_kafka_4_4_are_within_the_estimates() {
        // MB, kB/s, in-sync followers, both throttles in MB/s, and seconds.
        for row @ (size, writes, followers, leader, follower, measured) in [
            (100, 0, 0, 0, 2, Some(56)),
            (100, 1_000, 0, 0, 2, Some(126)),
            (100, 1_000, 0, 0, 2, Some(114)),
            (150, 1_000, 0, 4, 4, Some(56)),
            (15, 0, 0, 0, 2, Some(8)),
            (100, 0, 0, 2, 0, Some(46)),
            (60, 1_000, 0, 2, 0, Some(47)),
            (60, 1_000, 1, 3, 3, Some(56)),
            (30, 2_000, 1, 3, 3, None),
            (40, 1_500, 0, 0, 1, None),
            (10, 1_900, 0, 0, 2, None),
        ] {
            match (
                estimate(
                    &[growing(size * MB, writes * 1_000, followers)],
                    &throttled(leader, follower),
                ),
                measured,
            ) {
                (CatchUp::Within { least, most }, Some(time)) => {
                    assert!(
                        (least..=most).contains(&time) && time < 3 * least && most < 3 * time,
                        "{row:?}: {least} to {most}"
                    );
                }
                (CatchUp::Never(_), None) => {}
                other => panic!("{row:?}: {other:?}"),
            }
        }
    }

    #[test]
    fn a_listed_partition_that_stays_uses_up_the_throttle() {
        let busy =
            Move { new_replicas: Vec::new(), afterwards: Some((1, 2)), ..growing(0, 6 * MB, 2) };
        let moves = [growing(1_000 * MB, 0, 2), busy];
        let bottleneck = Bottleneck { broker: 1, limit: LEADER, writes: 12 * MB };
        assert_eq!(estimate(&moves, &throttled(10, 10)), CatchUp::Never(bottleneck));
        assert_eq!(sufficient_throttle(&moves, &|_, _| 0), 24 * MB);
    }

    #[test]
    fn a_move_that_needs_another_to_complete_first_is_doubtful() {
        let one = Move { afterwards: Some((1, 2)), ..growing(1_000 * MB, 2 * MB, 2) };
        assert!(matches!(estimate(&[one.clone(), one], &throttled(11, 11)), CatchUp::AtLeast(..)));
    }
}

//! Replication quotas (KIP-73). A [`Quota`] counts records; `bandwidth` shares the quotas that count bytes.
//!
//! Source: `ReplicationQuotaManager`, `ReplicaManager.shouldLeaderThrottle`, `RemoteLeaderEndPoint.shouldFollowerThrottle`.

#[doc(hidden)]
pub mod settings;

use crate::lag::Millis;

const MINUTE: Millis = 60_000;

/// Older traffic is forgotten: `replication.quota.window.num` samples of one second.
#[doc(hidden)]
pub const WINDOW: Millis = 11_000;

/// How much of its own quota a follower fetches, as measured on Kafka 4.4.0.
pub(crate) const FOLLOWER_PERCENT: u64 = 92;

/// Unused quota is kept this long, which covers the wait of a fetch that came back empty.
const CARRY_OVER: Millis = 600;

/// The write rate at which a reassignment with this `--throttle` stops catching up, in the throttle's unit. `followers`
/// includes the new replicas.
///
/// In-sync followers are never throttled, but their fetches count against the leader's quota
/// (`KafkaApis.sizeOfThrottledPartitions`).
#[doc(hidden)]
#[must_use]
pub fn stalling_write_rate(throttle: u64, followers: u64) -> u64 {
    (throttle / followers.max(1)).min(throttle * FOLLOWER_PERCENT / 100)
}

/// How far a leader's quota is ahead of its rate. Without a follower's quota, a leader sends a whole window's bytes at once,
/// and then waits for the next window. A backlog that takes several is half a window ahead on average.
#[doc(hidden)]
#[must_use]
pub fn leader_burst(rate: u64, backlog: u64) -> u64 {
    let window = rate * (WINDOW / 1_000 - 1);
    if backlog <= window { window } else { window / 2 }
}

/// The rate at which a broker may replicate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Quota {
    per_minute: u32,
    exceeded_until: Millis,
}

impl Quota {
    /// An unused quota of so many records per minute.
    #[must_use]
    pub fn new(per_minute: u32, now: Millis) -> Quota {
        Quota { per_minute: per_minute.max(1), exceeded_until: now }
    }

    /// Its rate.
    #[must_use]
    pub fn per_minute(self) -> u32 {
        self.per_minute
    }

    /// The most records of the next fetch; `None` for a replica in the ISR, which is never throttled.
    ///
    /// Kafka checks the rate before a fetch, so the first one always passes. A fetch holds a second's worth here.
    #[must_use]
    pub fn fetch_limit(self, is_in_sync: bool, now: Millis) -> Option<u32> {
        let limit = if now < self.exceeded_until { 0 } else { self.per_minute.div_ceil(60) };
        (!is_in_sync).then_some(limit)
    }

    /// Counts fetched records. Those of in-sync replicas use up the quota too.
    pub fn record(&mut self, records: u32, now: Millis) {
        let from = self.exceeded_until.max(now.saturating_sub(CARRY_OVER));
        let cost = Millis::from(records) * MINUTE / Millis::from(self.per_minute);
        self.exceeded_until = (from + cost).min(now + WINDOW);
    }
}

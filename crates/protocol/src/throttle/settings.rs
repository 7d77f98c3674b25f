//! The settings that throttle replication, and the rate that they give a replica.
//!
//! Source: `QuotaConfig`, `BrokerConfigHandler`, `TopicConfigHandler`, `ReassignPartitionsCommand.modifyTopicThrottles`.

use crate::KafkaVersion;
use crate::catch_up::Throttle;
use crate::version::Release;

/// The settings of a broker.
pub const RATES: [(&str, Throttle); 3] = [
    ("leader.replication.throttled.rate", Throttle::Leader),
    ("follower.replication.throttled.rate", Throttle::Follower),
    ("replica.alter.log.dirs.io.max.bytes.per.second", Throttle::Directory),
];

/// The settings of a topic.
pub const REPLICAS: [(&str, Throttle); 2] = [
    ("leader.replication.throttled.replicas", Throttle::Leader),
    ("follower.replication.throttled.replicas", Throttle::Follower),
];

/// An earlier broker stores the cluster's default rates, and ignores them (KAFKA-10190).
const FIRST_WITH_DEFAULT_RATES: Release = Release(3, 9);

/// The settings' default of `Long.MAX_VALUE` and the tool's default of -1 are no limit.
#[must_use]
pub fn limit_of(rate: i64) -> Option<u64> {
    rate.try_into().ok().filter(|_| rate != i64::MAX)
}

/// Whether a broker without a rate of its own uses the cluster's default. A generation can include such a release.
#[must_use]
pub fn applies_default_rate(kafka: KafkaVersion) -> bool {
    kafka.release().is_none_or(|release| release >= FIRST_WITH_DEFAULT_RATES)
}

/// The rate that limits a replica. `is_listed` says whether the topic lists the replica for this throttle.
#[must_use]
pub fn rate_of_replica<Rate>(
    throttle: Throttle,
    is_listed: bool,
    own: Option<Rate>,
    default: Option<Rate>,
) -> Option<Rate> {
    own.or(default).filter(|_| is_listed || throttle == Throttle::Directory)
}

/// Whether a topic keeps its lists of throttled replicas when a plan is started.
#[must_use]
pub fn keeps_listed_replicas(is_in_plan: bool, plan_has_throttle: bool) -> bool {
    !(is_in_plan && plan_has_throttle)
}

//! The version of the Java clients, which decides some rules whatever the brokers are.

use super::{KafkaVersion, Release, Rule};

/// The rules that a client decides without asking a broker.
const CLIENT_RULES: &[Rule] = &[
    Rule::StickyAssignor,
    Rule::CooperativeAssignor,
    Rule::DurableJavaProducer,
    Rule::TimeoutError,
    Rule::ExponentialBackoff,
    Rule::StickyPartitioner,
    Rule::AdaptivePartitioner,
    Rule::Rebootstrap,
    Rule::RebootstrapByDefault,
    Rule::LingerByDefault,
];

#[doc(hidden)]
impl Release {
    /// Clients and brokers of 4.0 need this release on the other side (KIP-896). It is also the first one with
    /// `delivery.timeout.ms` (KIP-91), so older clients are not modelled.
    pub const OLDEST_CLIENT: Release = Release(2, 1);

    /// The newest Java clients that support brokers of this release.
    #[must_use]
    pub fn newest_client(self) -> Release {
        if self >= Release::OLDEST_CLIENT { Release::LATEST } else { Release::LAST_WITH_ZOOKEEPER }
    }
}

#[doc(hidden)]
impl KafkaVersion {
    /// The version of the Java clients; `None` for a generation, which has rules of its own for them.
    #[must_use]
    pub fn client_release(self) -> Option<Release> {
        self.release.map(|_| Release::ALL[usize::from(self.client)])
    }

    /// Whether too many requests in flight keep the producer from starting even if `enable.idempotence` is not set.
    /// Earlier producers turn idempotence off. Source: `ProducerConfig.postProcessAndValidateIdempotenceConfigs` (4.0).
    #[must_use]
    pub fn limits_requests_by_default(self) -> bool {
        self.client_release() >= Some(Release(4, 0))
    }

    /// The same brokers with the Java clients of a release, or with the newest that support them.
    #[must_use]
    pub fn with_client(self, client: Release) -> KafkaVersion {
        let Some(brokers) = self.release() else { return self };
        let client = client.min(brokers.newest_client());
        let index = Release::ALL.partition_point(|known| *known < client) as u8;
        CLIENT_RULES.iter().fold(KafkaVersion { client: index, ..self }, |version, rule| {
            version.with_rule(*rule, rule.applies_to(client, client.default_mode()))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clients_are_the_newest_that_support_the_brokers() {
        let [old, supported] = ["2.0", "2.1"].map(|name| KafkaVersion::by_name(name).unwrap());
        assert_eq!(old.client_release(), Some(Release(3, 9)));
        assert!(old.has_adaptive_partitioner() && !old.rebootstraps_by_default());
        assert!(supported.rebootstraps_by_default());
        assert_eq!(old.with_client(Release::LATEST), old);
    }

    #[test]
    fn an_older_client_stays_when_an_upgrade_is_finalized() {
        let kafka = KafkaVersion::by_name("4.4-finalized-3.9").unwrap().with_client(Release(2, 8));
        let finalized = kafka.finalize(None).unwrap();
        assert!(finalized.has_elr() && !finalized.has_adaptive_partitioner());
    }
}

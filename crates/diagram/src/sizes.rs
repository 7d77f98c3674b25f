//! What the picture shows of a run with sizes.

use highwater_engine::Cluster;
use highwater_engine::capacity::CatchUp;
use highwater_engine::table::SmallMap;
use highwater_protocol::lag::Millis;

/// The bytes of one broker.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct BrokerSizes {
    pub(crate) used: u64,
    /// How full its fullest log directory is, if that has a size.
    pub(crate) percent_full: Option<u8>,
    /// The time left and the percent done.
    pub(crate) log_recovery: Option<(Millis, u8)>,
    /// What it lacks of each partition.
    pub(crate) backlogs: SmallMap<u16, u64>,
    pub(crate) catch_ups: Vec<CatchUp>,
    /// The write rate of the partitions whose producers wait for this broker.
    pub(crate) write_limit: Option<u64>,
}

/// By broker; empty for a run without sizes.
pub(crate) fn of(cluster: &Cluster) -> SmallMap<u8, BrokerSizes> {
    let (hosts, catch_ups) = (cluster.hosts(), cluster.catch_ups());
    let of_broker = |id| BrokerSizes {
        used: hosts.disk_used(id),
        percent_full: hosts.percent_full(id),
        log_recovery: cluster.log_recovery_left(id).zip(cluster.log_recovery_percent(id)),
        backlogs: cluster
            .partitions()
            .filter_map(|it| Some((it.0, cluster.backlog(id, it)?)))
            .collect(),
        write_limit: cluster
            .traffic()
            .slowdowns()
            .filter(|slowdown| slowdown.broker == id)
            .map(|slowdown| slowdown.rate)
            .reduce(u64::saturating_add),
        catch_ups: catch_ups
            .iter()
            .filter(|it| it.follower == id && !it.is_in_sync && it.backlog > it.write_rate)
            .copied()
            .collect(),
    };
    cluster
        .brokers()
        .iter()
        .filter(|_| cluster.has_sizes())
        .map(|it| (it.id.0, of_broker(it.id)))
        .collect()
}

//! The cluster that most tests start with.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_engine::config::{ClusterConfig, Controllers, PartitionId, Preload, TopicConfig};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, Generation, LeaderEpoch};

/// Three brokers, two partitions, three records each.
pub(crate) fn cluster(generation: Generation, min_insync: u8) -> Cluster {
    cluster_with(Controllers::One, generation, min_insync)
}

/// The same with so many controllers.
pub(crate) fn cluster_with(
    controllers: Controllers,
    generation: Generation,
    min_insync: u8,
) -> Cluster {
    let brokers: Vec<BrokerId> = (0..3).map(BrokerId).collect();
    let assignment = |order: [u8; 3]| order.into_iter().map(BrokerId).collect();
    let preload = |partition: u16, name: &str| Preload {
        partition: PartitionId(partition),
        name: Rc::from(name),
        count: 3,
        epoch: LeaderEpoch(2),
    };
    Cluster::start(ClusterConfig {
        kafka: generation.into(),
        brokers,
        topics: vec![TopicConfig {
            name: "t".into(),
            assignments: vec![assignment([0, 1, 2]), assignment([1, 2, 0])],
            min_insync_replicas: min_insync,
            unclean: Some(UncleanElection::Disabled),
            retention: Default::default(),
            compaction_lag: Default::default(),
        }],
        preloads: vec![preload(0, "a"), preload(1, "b")],
        fetch_records_max: 2,
        placement_seed: 17,
        controllers,
        ..ClusterConfig::default()
    })
    .expect("a valid configuration")
}

//! The cluster that is measured: three brokers, one partition, a producer that writes as fast as it is acknowledged.

use std::rc::Rc;

use highwater_engine::command::{Command, Produce};
use highwater_engine::config::{ClusterConfig, Controllers, PartitionId, Preload, TopicConfig};
use highwater_engine::consumer::LogEdge;
use highwater_engine::group::GroupConfig;
use highwater_engine::{Cluster, Event};
use highwater_protocol::{BrokerId, Generation, LeaderEpoch};

const ORDERS: PartitionId = PartitionId(0);

/// What is there beside brokers and a producer.
#[derive(Clone, Copy, Default)]
pub(crate) struct Company {
    pub(crate) controllers: Controllers,
    /// So many consumers in a group; nobody reads if there are none.
    pub(crate) consumers: u8,
}

pub(crate) fn start(company: Company) -> Cluster {
    let brokers = [0, 1, 2].map(BrokerId);
    let topic = |name: &str, min_insync_replicas| TopicConfig {
        name: name.into(),
        assignments: vec![brokers.into_iter().collect()],
        min_insync_replicas,
        unclean: None,
        retention: Default::default(),
        compaction_lag: Default::default(),
    };
    let mut topics = vec![topic("orders", 2)];
    let group = (0 < company.consumers).then(|| {
        topics.push(topic("__consumer_offsets", 1));
        GroupConfig {
            consumers: company.consumers,
            reset: LogEdge::Earliest,
            ..GroupConfig::new(ORDERS, PartitionId(1))
        }
    });
    Cluster::start(ClusterConfig {
        kafka: Generation::Strict.into(),
        brokers: brokers.to_vec(),
        topics,
        preloads: vec![Preload {
            partition: ORDERS,
            name: Rc::from("m"),
            count: 10,
            epoch: LeaderEpoch(0),
        }],
        fetch_records_max: 1000,
        placement_seed: 17,
        controllers: company.controllers,
        group,
        ..ClusterConfig::default()
    })
    .expect("a valid configuration")
}

/// Names for so many batches.
pub(crate) fn names(count: usize) -> Vec<Rc<str>> {
    (0..count).map(|number| Rc::from(format!("r{number}"))).collect()
}

/// Writes a batch of each name and returns how many events there were.
pub(crate) fn write(cluster: &mut Cluster, names: &[Rc<str>], out: &mut Vec<Event>) -> usize {
    for name in names {
        let write = Command::Produce(Produce::new(Rc::clone(name), ORDERS));
        cluster.submit(&write, out).expect("accepted");
        while !cluster.producer_is_idle() {
            cluster.step(out);
        }
    }
    out.len()
}

//! What Kafka's tools can see of the engine's cluster.

use std::collections::BTreeMap;

use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::{BrokerId, BrokerList};

use super::case::{Case, Metadata};
use super::script;

/// The cluster before the incident, and when the question is asked.
#[derive(Clone)]
pub(super) struct History {
    pub(super) earlier: State,
    pub(super) current: State,
}

#[derive(Clone)]
pub(super) struct State {
    pub(super) millis: u64,
    /// The quorum's leader, or the broker that ZooKeeper names.
    pub(super) controller: Option<u32>,
    pub(super) brokers: Vec<Broker>,
    pub(super) partitions: Vec<Partition>,
}

#[derive(Clone)]
pub(super) struct Broker {
    pub(super) id: u32,
    pub(super) is_running: bool,
    pub(super) is_fenced: bool,
    pub(super) dirs: Vec<Dir>,
}

#[derive(Clone)]
pub(super) struct Dir {
    pub(super) path: String,
    pub(super) has_failed: bool,
    pub(super) is_cordoned: bool,
    /// The size of each log, by its index in [`State::partitions`].
    pub(super) logs: BTreeMap<usize, u64>,
    /// The logs that are being moved here from another directory of the broker.
    pub(super) future_logs: BTreeMap<usize, u64>,
}

#[derive(Clone)]
pub(super) struct Partition {
    pub(super) id: PartitionId,
    pub(super) topic: &'static str,
    pub(super) number: usize,
    pub(super) leader: Option<u32>,
    pub(super) replicas: Vec<u32>,
    pub(super) isr: Vec<u32>,
    pub(super) elr: Vec<u32>,
    pub(super) adding: Vec<u32>,
    pub(super) removing: Vec<u32>,
    pub(super) offline: Vec<u32>,
    /// The size of the leader's log.
    pub(super) size: u64,
    pub(super) write_rate: u64,
}

pub(super) fn dir_path(number: u8) -> String {
    format!("/var/lib/kafka/data-{number}")
}

impl History {
    pub(super) fn of(case: &Case) -> History {
        let [earlier, current] =
            script::earlier_and_current(case).map(|cluster| State::of(case, &cluster));
        History { earlier, current }
    }

    /// A history in which the logs grew at exactly their write rates, and nothing else changed.
    pub(super) fn steady(current: State) -> History {
        const SECONDS: u64 = 10;
        let mut earlier = current.clone();
        earlier.millis -= SECONDS * 1000;
        earlier.resize(|partition, size| size.saturating_sub(partition.write_rate * SECONDS));
        History { earlier, current }
    }
}

impl State {
    fn of(case: &Case, cluster: &Cluster) -> State {
        let running = cluster.brokers().iter().find(|broker| broker.is_up());
        let controller = match case.metadata {
            Metadata::Separate => Some(case.voters()[0]),
            Metadata::Combined(_) => {
                cluster.active_controller().map(|voter| case.voters()[usize::from(voter.id.0) - 1])
            }
            Metadata::ZooKeeper => running.map(|broker| cluster.node_ids().get(broker.id)),
        };
        State {
            millis: cluster.now(),
            controller,
            brokers: cluster.brokers().iter().map(|broker| Broker::of(cluster, broker)).collect(),
            partitions: cluster.partitions().map(|id| Partition::of(case, cluster, id)).collect(),
        }
    }

    pub(super) fn broker(&self, id: u32) -> &Broker {
        self.brokers.iter().find(|broker| broker.id == id).expect("a broker of the cluster")
    }

    /// A separate controller always runs.
    pub(super) fn is_running(&self, node: u32) -> bool {
        self.brokers.iter().all(|broker| broker.id != node || broker.is_running)
    }

    /// The brokers in a Metadata response.
    pub(super) fn listed_brokers(&self) -> impl Iterator<Item = &Broker> {
        self.brokers.iter().filter(|broker| !broker.is_fenced)
    }

    /// The broker that answers the tools.
    pub(super) fn bootstrap_broker(&self) -> u32 {
        self.listed_brokers().find(|broker| broker.is_running).expect("a running broker").id
    }

    pub(super) fn partitions_of(&self, topic: &str) -> impl Iterator<Item = &Partition> {
        self.partitions.iter().filter(move |partition| partition.topic == topic)
    }

    /// Changes the size of every log.
    pub(super) fn resize(&mut self, new_size: impl Fn(&Partition, u64) -> u64) {
        let dirs = self.brokers.iter_mut().flat_map(|broker| &mut broker.dirs);
        for (index, size) in dirs.flat_map(|dir| &mut dir.logs) {
            *size = new_size(&self.partitions[*index], *size);
        }
        for partition in &mut self.partitions {
            partition.size = new_size(partition, partition.size);
        }
    }
}

impl Broker {
    fn of(cluster: &Cluster, broker: &highwater_engine::broker::Broker) -> Broker {
        let hosts = cluster.hosts();
        let dirs = (1..=cluster.config().log_dirs).map(|dir| {
            let stored = cluster.partitions().enumerate().filter(|(_, id)| {
                broker.replica(*id).is_some() && hosts.dir_of(broker.id, *id) == dir
            });
            Dir {
                path: dir_path(dir),
                has_failed: hosts.disk_faults(broker.id).any(|(failed, _)| failed == dir),
                is_cordoned: false,
                logs: stored.map(|(index, id)| (index, hosts.log_size(broker.id, id))).collect(),
                future_logs: BTreeMap::new(),
            }
        });
        Broker {
            id: cluster.node_ids().get(broker.id),
            is_running: broker.is_up(),
            is_fenced: is_fenced(cluster, broker.id),
            dirs: dirs.collect(),
        }
    }
}

impl Dir {
    pub(super) fn used(&self) -> u64 {
        self.logs.values().chain(self.future_logs.values()).sum()
    }
}

impl Partition {
    fn of(case: &Case, cluster: &Cluster, id: PartitionId) -> Partition {
        let (config, number) = cluster.config().partition(id).expect("a partition");
        let topic = case.topics.iter().find(|topic| *topic.name == *config.name).expect("a topic");
        let registration = cluster.registration(id).expect("a partition");
        let node_id = |broker| cluster.node_ids().get(broker);
        let node_ids = |brokers: &BrokerList| brokers.iter().copied().map(node_id).collect();
        let is_offline = |broker: &BrokerId| {
            is_fenced(cluster, *broker) || cluster.hosts().is_offline(*broker, id)
        };
        Partition {
            id,
            topic: topic.name,
            number,
            leader: registration.leader.map(node_id),
            replicas: node_ids(&registration.replicas),
            isr: node_ids(&registration.isr),
            elr: node_ids(&registration.elr),
            adding: node_ids(&registration.adding),
            removing: node_ids(&registration.removing),
            offline: registration
                .replicas
                .iter()
                .copied()
                .filter(is_offline)
                .map(node_id)
                .collect(),
            size: registration.leader.map_or(0, |leader| cluster.hosts().log_size(leader, id)),
            write_rate: topic.write_rate * topic.weights[number],
        }
    }

    /// The leader as Kafka's protocol writes it.
    pub(super) fn leader_id(&self) -> i64 {
        self.leader.map_or(-1, i64::from)
    }
}

fn is_fenced(cluster: &Cluster, broker: BrokerId) -> bool {
    cluster.standing(broker) == BrokerStanding::Fenced
}

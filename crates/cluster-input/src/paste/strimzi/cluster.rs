//! The nodes that Strimzi's `Kafka` and `KafkaNodePool` resources define.

use std::collections::{BTreeMap, BTreeSet};

use highwater_protocol::sorting::InsertAll;
use highwater_protocol::version::{MetadataMode, Release};
use yaml_rust2::Yaml;

use super::{count, scalar, storage};
use crate::described::{Limit, Wanted};
use crate::paste::blocks::compose::{File, Format, MAX_SERVICES, RF, Service, Value};
use crate::paste::inventory::{BrokerFact, ClusterFact, Entry, Volume};
use crate::paste::reader::Reader;
use crate::paste::{MIN_ISR, Parsed, UNCLEAN, error, excerpt};

#[derive(Default)]
pub(in crate::paste) struct Resources {
    clusters: Vec<Kafka>,
    pools: Vec<Pool>,
}

struct Kafka {
    name: String,
    line: usize,
    version: Option<String>,
    /// The brokers' volumes, unless a node pool has its own.
    volumes: Vec<Volume>,
    settings: BTreeMap<String, Value>,
    default_replicas: u32,
    default_partitions: u32,
    /// The number of brokers, without node pools.
    replicas: Option<u32>,
    zookeepers: Option<u32>,
}

#[derive(Clone)]
struct Pool {
    name: String,
    cluster: Option<String>,
    roles: Vec<String>,
    replicas: u32,
    /// From its status; empty in a manifest.
    ids: Vec<u32>,
    line: usize,
    volumes: Vec<Volume>,
}

impl Pool {
    fn has_role(&self, role: &str) -> bool {
        self.roles.iter().any(|it| it == role)
    }
}

fn node_count(parent: &Yaml, line: usize) -> Parsed<Option<u32>> {
    match count(parent, "replicas", line)? {
        Some(count) if count as usize > crate::paste::MAX_BROKERS => {
            Err(error(line, "", Wanted::Within(Limit::Brokers)))
        }
        count => Ok(count),
    }
}

impl Resources {
    pub(super) fn add_kafka(&mut self, resource: &Yaml, line: usize) -> Parsed<()> {
        let (kafka, zookeeper) = (&resource["spec"]["kafka"], &resource["spec"]["zookeeper"]);
        let config = &kafka["config"];
        let settings = config.as_hash().into_iter().flatten();
        let settings = settings
            .filter_map(|(name, value)| Some((scalar(name)?, Value::plain(line, scalar(value)?))));
        self.clusters.push(Kafka {
            name: excerpt(&scalar(&resource["metadata"]["name"]).unwrap_or_default()),
            line,
            version: scalar(&kafka["version"]),
            volumes: storage::volumes(&kafka["storage"]),
            settings: settings.insert_all(),
            default_replicas: count(config, RF, line)?.unwrap_or(1),
            default_partitions: count(config, "num.partitions", line)?.unwrap_or(1),
            replicas: node_count(kafka, line)?,
            zookeepers: node_count(zookeeper, line)?,
        });
        self.check_size(line)
    }

    pub(super) fn add_pool(&mut self, resource: &Yaml, line: usize) -> Parsed<()> {
        let list =
            |node: &Yaml| Vec::from_iter(node.as_vec().into_iter().flatten().filter_map(scalar));
        let (metadata, spec) = (&resource["metadata"], &resource["spec"]);
        let name = excerpt(&scalar(&metadata["name"]).unwrap_or_default());
        let missing = |field| {
            crate::paste::error_about(line, &format!("KafkaNodePool {name}"), Wanted::Field(field))
        };
        self.pools.push(Pool {
            cluster: scalar(&metadata["labels"]["strimzi.io/cluster"]).map(|it| excerpt(&it)),
            roles: Some(list(&spec["roles"]))
                .filter(|it| !it.is_empty())
                .ok_or_else(|| missing("roles:"))?,
            replicas: node_count(spec, line)?.ok_or_else(|| missing("replicas:"))?,
            ids: list(&resource["status"]["nodeIds"])
                .iter()
                .filter_map(|id| id.parse().ok())
                .collect(),
            name,
            line,
            volumes: storage::volumes(&spec["storage"]),
        });
        self.check_size(line)
    }

    fn check_size(&self, line: usize) -> Parsed<()> {
        let is_too_large = self.clusters.len() + self.pools.len() > MAX_SERVICES;
        if is_too_large { Err(error(line, "", Wanted::Within(Limit::Resources))) } else { Ok(()) }
    }

    /// One file for each `Kafka` resource, with a service for each pod.
    pub(in crate::paste) fn files(&self) -> impl Iterator<Item = File> {
        self.clusters.iter().map(|kafka| {
            let is_own = |pool: &&Pool| pool.cluster.as_ref().is_none_or(|it| *it == kafka.name);
            let mut pools: Vec<Pool> = self.pools.iter().filter(is_own).cloned().collect();
            let has_all_nodes =
                kafka.replicas.is_some() || pools.iter().any(|it| it.has_role("broker"));
            if pools.is_empty() {
                let (roles, replicas) = (vec!["broker".to_owned()], kafka.replicas.unwrap_or(1));
                pools.push(Pool {
                    name: "kafka".to_owned(),
                    cluster: None,
                    roles,
                    replicas,
                    ids: Vec::new(),
                    line: kafka.line,
                    volumes: kafka.volumes.clone(),
                });
            }
            // The operator gives each new node the lowest id that is free.
            let taken: BTreeSet<u32> =
                pools.iter().flat_map(|pool| &pool.ids).copied().insert_all();
            let mut free = (0..).filter(|id| !taken.contains(id));
            let mut services = Vec::new();
            for pool in &pools {
                let ids = pool.ids.iter().copied().chain(&mut free).take(pool.replicas as usize);
                services.extend(
                    ids.map(|id| kafka.pod(pool, id))
                        .take(MAX_SERVICES.saturating_sub(services.len())),
                );
            }
            File { has_all_nodes, ..File::new(Format::Strimzi, kafka.line, services) }
        })
    }
}

impl Kafka {
    fn pod(&self, pool: &Pool, id: u32) -> Service {
        let mode = match self.zookeepers {
            Some(count) => ("zookeeper.connect", vec!["zookeeper:2181"; count as usize].join(",")),
            None => ("process.roles", pool.roles.join(",")),
        };
        let mut settings = self.settings.clone();
        settings.extend(
            [mode, ("node.id", id.to_string())]
                .map(|(name, text)| (name.to_owned(), Value::plain(self.line, text))),
        );
        let (name, release) = (
            format!("{}-{}-{id}", self.name, pool.name),
            self.version.as_deref().and_then(Release::parse),
        );
        let is_ephemeral = pool.volumes.iter().any(|volume| volume.is_ephemeral);
        Service { is_ephemeral, ..Service::with_settings(name, self.line, release, settings) }
    }
}

impl Reader {
    /// Adds the facts of the resources, and applies the defaults of a single cluster to the topics.
    pub(in crate::paste) fn end_strimzi(&mut self) {
        let Resources { clusters, pools } = &self.strimzi;
        if let [kafka] = &clusters[..] {
            for topic in self.paste.topics.iter_mut().filter(|topic| topic.is_manifest) {
                topic.replication_factor.get_or_insert(kafka.default_replicas);
                topic.partition_count.get_or_insert(kafka.default_partitions);
            }
        }
        // A resource says what is wanted, so its facts replace none that a tool has reported.
        let inventory = &mut self.paste.inventory;
        let mut add = |line, fact| inventory.cluster.push(Entry { line, fact });
        for kafka in clusters {
            kafka.version.iter().for_each(|version| {
                add(kafka.line, ClusterFact::ConfiguredVersion(version.clone()))
            });
            for (name, value) in kafka
                .settings
                .iter()
                .filter(|(name, _)| [MIN_ISR, UNCLEAN].contains(&name.as_str()))
            {
                add(kafka.line, ClusterFact::Setting(name.clone(), value.text.clone()));
            }
            if kafka.zookeepers.is_some() {
                add(kafka.line, ClusterFact::Mode(MetadataMode::ZooKeeper));
            }
            if pools.is_empty() && !kafka.volumes.is_empty() {
                add(
                    kafka.line,
                    ClusterFact::Volumes { are_of_brokers: true, volumes: kafka.volumes.clone() },
                );
            }
        }
        if pools.iter().any(|pool| pool.cluster != pools[0].cluster) {
            return;
        }
        let controllers = || pools.iter().filter(|pool| pool.has_role("controller"));
        if let Some(pool) = controllers().find(|pool| pool.has_role("broker")) {
            add(pool.line, ClusterFact::CombinedNodes);
        }
        if let Some(first) = controllers().next() {
            if clusters.iter().all(|kafka| kafka.zookeepers.is_none()) {
                add(first.line, ClusterFact::Mode(MetadataMode::KRaft));
            }
            let mut voters: BTreeSet<u32> =
                controllers().flat_map(|pool| &pool.ids).copied().insert_all();
            if voters.is_empty() && pools.len() == 1 && first.has_role("broker") {
                let partitions =
                    self.paste.topics.iter().flat_map(|topic| &topic.described.partitions);
                voters.extend(partitions.flat_map(|partition| &partition.replicas));
            }
            if !voters.is_empty()
                && voters.len() == controllers().map(|pool| pool.replicas as usize).sum::<usize>()
            {
                add(first.line, ClusterFact::Voters(voters));
            }
        }
        for pool in pools.iter().filter(|pool| !pool.volumes.is_empty()) {
            if pool.ids.is_empty() {
                let fact = ClusterFact::Volumes {
                    are_of_brokers: pool.has_role("broker"),
                    volumes: pool.volumes.clone(),
                };
                inventory.add_cluster(pool.line, fact);
            }
            for id in &pool.ids {
                inventory.add_broker(*id, pool.line, BrokerFact::Volumes(pool.volumes.clone()));
            }
        }
    }
}

//! The nodes that Strimzi's `Kafka` and `KafkaNodePool` resources define.

use std::collections::{BTreeMap, BTreeSet};

use highwater_protocol::sorting::InsertAll;
use highwater_protocol::version::{MetadataMode, Release};
use yaml_rust2::Yaml;

use super::{count, scalar};
use crate::described::Wanted;
use crate::paste::blocks::compose::{File, Format, MAX_SERVICES, RF, Service, Value};
use crate::paste::reader::Reader;
use crate::paste::{Parsed, error, excerpt};

#[derive(Default)]
pub(in crate::paste) struct Resources {
    clusters: Vec<Kafka>,
    pools: Vec<Pool>,
}

struct Kafka {
    name: String,
    line: usize,
    release: Option<Release>,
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
}

impl Pool {
    fn has_role(&self, role: &str) -> bool {
        self.roles.iter().any(|it| it == role)
    }
}

fn node_count(parent: &Yaml, line: usize) -> Parsed<Option<u32>> {
    match count(parent, "replicas", line)? {
        Some(count) if count as usize > crate::paste::MAX_BROKERS => {
            Err(error(line, "", Wanted::SmallerInput))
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
            release: scalar(&kafka["version"]).and_then(|version| Release::parse(&version)),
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
        let missing = |field| error(line, &format!("KafkaNodePool {name}"), Wanted::Field(field));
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
        });
        self.check_size(line)
    }

    fn check_size(&self, line: usize) -> Parsed<()> {
        let is_too_large = self.clusters.len() + self.pools.len() > MAX_SERVICES;
        if is_too_large { Err(error(line, "", Wanted::SmallerInput)) } else { Ok(()) }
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
        Service::with_settings(
            format!("{}-{}-{id}", self.name, pool.name),
            self.line,
            self.release,
            settings,
        )
    }
}

impl Reader {
    /// Applies the defaults and the voters of a single cluster to the topics.
    pub(in crate::paste) fn end_strimzi(&mut self) {
        if let [kafka] = &self.strimzi.clusters[..] {
            for topic in self.paste.topics.iter_mut().filter(|topic| topic.is_manifest) {
                topic.replication_factor.get_or_insert(kafka.default_replicas);
                topic.partition_count.get_or_insert(kafka.default_partitions);
            }
        }
        let pools = &self.strimzi.pools;
        if pools.iter().any(|pool| pool.cluster != pools[0].cluster) {
            return;
        }
        let controllers = || pools.iter().filter(|pool| pool.has_role("controller"));
        self.paste.has_combined_nodes |= controllers().any(|pool| pool.has_role("broker"));
        if controllers().next().is_some()
            && self.strimzi.clusters.iter().all(|it| it.zookeepers.is_none())
        {
            self.paste.mode.get_or_insert(MetadataMode::KRaft);
        }
        let mut voters: BTreeSet<u32> =
            controllers().flat_map(|pool| &pool.ids).copied().insert_all();
        if voters.is_empty() && pools.len() == 1 && pools[0].has_role("broker") {
            let partitions = self.paste.topics.iter().flat_map(|topic| &topic.described.partitions);
            voters.extend(partitions.flat_map(|partition| &partition.replicas));
        }
        if !voters.is_empty()
            && voters.len() == controllers().map(|pool| pool.replicas as usize).sum::<usize>()
        {
            self.paste.static_voters.insert(voters);
        }
    }
}

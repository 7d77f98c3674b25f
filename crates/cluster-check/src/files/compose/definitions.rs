//! Adds the nodes of Compose files and `server.properties` to the inventory of the described cluster.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::blocks::compose::{File, Service};
use highwater_cluster_input::paste::inventory::{
    BrokerSetting, ClusterFact, Inventory, Listing, Origin,
};
use highwater_cluster_input::paste::{MIN_ISR, Paste, ROLES, UNCLEAN, VOTERS};
use highwater_messages::{Lang, files as text};
use highwater_protocol::version::Release;

use super::cluster::{Cluster, ZOOKEEPER};
use super::values::number;
use crate::files::view::{Error, Parsed};

/// A file with one of these must say whose it is.
const OF_ONE_NODE: [&str; 5] = [MIN_ISR, UNCLEAN, VOTERS, ROLES, "broker.rack"];
const OTHER_SETTINGS: [&str; 2] = [ZOOKEEPER, "cordoned.log.dirs"];

/// A broker or a controller in a file.
pub(crate) struct Definition {
    origin: Origin,
    id: u32,
    is_broker: bool,
    release: Option<Release>,
    settings: Vec<(&'static str, String)>,
}

fn settings_of(service: &Service) -> Vec<(&'static str, String)> {
    let names = OF_ONE_NODE.into_iter().chain(OTHER_SETTINGS);
    names.filter_map(|name| Some((name, service.get(name)?.text.clone()))).collect()
}

/// Without a list of voters, every controller is one.
pub(super) fn of_cluster(input: &str, cluster: &Cluster<'_>) -> Vec<Definition> {
    let controllers = cluster.nodes.iter().filter(|node| node.is_controller);
    let voters =
        Vec::from_iter(controllers.map(|node| format!("{}@{}", node.id, node.service.name)))
            .join(",");
    let has_one_release =
        cluster.nodes.iter().all(|node| node.service.image.release == cluster.release);
    let definitions = cluster.nodes.iter().map(|node| {
        let mut settings = settings_of(node.service);
        if cluster.uses_zookeeper {
            settings.retain(|(name, _)| *name != VOTERS);
        } else if node.service.get(VOTERS).is_none() {
            settings.push((VOTERS, voters.clone()));
        }
        Definition {
            origin: Origin::Definition { file: input.to_owned(), line: node.service.line },
            id: node.id,
            is_broker: node.is_broker,
            release: cluster.release.filter(|_| has_one_release),
            settings,
        }
    });
    definitions.collect()
}

/// Each `server.properties` speaks only for the node whose id it has.
pub(crate) fn of_servers(file: &File, lang: Lang) -> Parsed<Vec<Vec<Definition>>> {
    let mut definitions = Vec::new();
    for server in &file.services {
        let Some(id) = server.get("node.id").or(server.get("broker.id")) else {
            if OF_ONE_NODE.iter().any(|name| server.get(name).is_some()) {
                return Err(Error::new(server.line, text::needs_id(lang)));
            }
            continue;
        };
        definitions.push(vec![Definition {
            origin: Origin::Definition { file: server.name.clone(), line: server.line },
            id: number(id, "node.id", 0..=i32::MAX as u32, lang)?,
            is_broker: server.get(ROLES).is_none_or(|roles| roles.text.contains("broker")),
            release: None,
            settings: settings_of(server),
        }]);
    }
    Ok(definitions)
}

/// Nodes whose brokers are all unknown may belong to another cluster, so only their facts about themselves are added.
pub(crate) fn add_to(paste: &mut Paste, clusters: Vec<Vec<Definition>>) {
    if clusters.is_empty() {
        return;
    }
    let partitions = paste.topics.iter().flat_map(|topic| &topic.described.partitions);
    let mut known: BTreeSet<u32> = paste.inventory.brokers.keys().copied().collect();
    known.extend(partitions.flat_map(|partition| &partition.replicas));
    for nodes in clusters {
        let mut brokers = nodes.iter().filter(|node| node.is_broker).peekable();
        let is_described =
            brokers.peek().is_none() || brokers.any(|broker| known.contains(&broker.id));
        nodes.into_iter().for_each(|node| node.add_to(&mut paste.inventory, is_described));
    }
}

impl Definition {
    fn add_to(self, inventory: &mut Inventory, is_described: bool) {
        let line = inventory.add_origin(self.origin);
        if let Some(release) = self.release.filter(|_| is_described) {
            inventory.add_cluster(line, ClusterFact::ConfiguredVersion(release.to_string()));
        }
        for (name, value) in self.settings {
            if is_described || ![VOTERS, ROLES, ZOOKEEPER].contains(&name) {
                let setting = BrokerSetting {
                    name: name.to_owned(),
                    value,
                    listing: Listing::File,
                    is_dynamic: false,
                };
                inventory.add_setting(self.id, line, setting);
            }
        }
    }
}

//! The nodes, the quorum and the version of the clusters in a Compose file.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::VOTERS;
use highwater_cluster_input::paste::blocks::compose::{File, Format, RF, Service, Vendor};
use highwater_messages::{Lang, files as text};
use highwater_protocol::KafkaVersion;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::sorting::{InsertAll, SharedSort};
use highwater_protocol::version::{MetadataMode, Release};

use super::values::{expected, number};
use crate::files::view::{Error, Parsed, Section, list};
use crate::own_cluster::{OwnBroker, OwnCluster};

pub(super) const OFFSETS_RF: &str = "offsets.topic.replication.factor";
pub(super) const DEFAULT_OFFSETS_RF: u32 =
    highwater_protocol::internal_topics::REPLICATION_FACTOR as u32;

pub(super) const ZOOKEEPER: &str = "zookeeper.connect";
const BOOTSTRAP: &str = "controller.quorum.bootstrap.servers";

/// The most brokers of a scenario.
pub(super) const MAX_BROKERS: u32 = 32;

pub(super) struct Node<'a> {
    pub(super) service: &'a Service,
    pub(super) id: u32,
    pub(super) is_broker: bool,
    pub(super) is_controller: bool,
    /// Whether the input lacks the node, which then has the settings of another.
    pub(super) is_assumed: bool,
}

pub(super) struct Cluster<'a> {
    /// In order of their ids.
    pub(super) nodes: Vec<Node<'a>>,
    pub(super) uses_zookeeper: bool,
    /// The size of the controller quorum or the ZooKeeper ensemble.
    pub(super) voters: usize,
    pub(super) release: Option<Release>,
    pub(super) kafka: KafkaVersion,
}

/// Servers form one cluster if they name a common controller or ZooKeeper server, or none at all.
pub(super) fn split(services: &[Service]) -> Vec<Vec<&Service>> {
    let mut clusters: Vec<(BTreeSet<_>, Vec<&Service>)> = Vec::new();
    for server in services.iter().filter(|service| service.is_server()) {
        let chroot = server.list(ZOOKEEPER).find_map(|it| it.split_once('/')).unwrap_or_default().1;
        let addresses =
            server.list(VOTERS).chain(server.list(BOOTSTRAP)).chain(server.list(ZOOKEEPER));
        let hosts =
            addresses.chain(ensemble(server, services)).map(host).filter(|it| *it != "0.0.0.0");
        // Each container has its own loopback address.
        let is_own = |host| ["localhost", "127.0.0.1"].contains(&host) && is_only_voter(server);
        let hosts = hosts.map(|host| match find(host, services) {
            Some(service) => &service.name,
            None if is_own(host) => &server.name,
            None => host,
        });
        let mut peers: BTreeSet<_> = hosts.map(|host| (host, chroot)).insert_all();
        if !peers.is_empty() {
            peers.insert((&server.name, chroot));
        }
        let shared = clusters
            .iter_mut()
            .find(|(known, _)| known.is_empty() || peers.is_empty() || !known.is_disjoint(&peers));
        match shared {
            Some((known, servers)) => {
                known.extend(peers);
                servers.push(server);
            }
            None => clusters.push((peers, vec![server])),
        }
    }
    clusters.into_iter().map(|(_, servers)| servers).collect()
}

fn is_only_voter(server: &Service) -> bool {
    let id = server.get("node.id").or(server.get("broker.id")).map(|id| id.text.as_str());
    server.list(VOTERS).map(|voter| voter.split('@').next()).eq([id])
}

/// The host in `1@host:9093`, `server.1=host:2888:3888` or `host:2181/chroot`.
fn host(address: &str) -> &str {
    address.split([':', '/']).next().and_then(|it| it.rsplit(['@', '=']).next()).unwrap_or("")
}

fn find<'a>(host: &str, services: &'a [Service]) -> Option<&'a Service> {
    services.iter().find(|service| service.hosts.iter().any(|name| name == host))
}

/// The voters of a broker's ZooKeeper ensemble, which it need not list in full.
fn ensemble<'a>(broker: &'a Service, services: &'a [Service]) -> Vec<&'a str> {
    let servers = broker.list(ZOOKEEPER).find_map(|address| {
        let environment = &find(host(address), services)?.environment;
        environment.get("ZOO_SERVERS").or(environment.get("ZOOKEEPER_SERVERS"))
    });
    let Some(servers) = servers else { return broker.list(ZOOKEEPER).collect() };
    let is_voter = |server: &&str| server.matches(':').count() > 1 && !server.contains(":observer");
    servers.text.split([' ', '\n', ',', ';']).filter(is_voter).collect()
}

impl<'a> Cluster<'a> {
    pub(super) fn read(
        servers: &[&'a Service],
        file: &File,
        section: &mut Section,
        lang: Lang,
    ) -> Parsed<Self> {
        let services = &file.services;
        let any_has = |setting| servers.iter().any(|server| server.settings.contains_key(setting));
        let releases: BTreeSet<_> =
            servers.iter().filter_map(|server| server.image.release).insert_all();
        let release = releases.first().copied();
        let has_zookeeper = services.iter().any(|it| it.reference.text.contains("zookeeper"));
        let uses_zookeeper = release.is_some_and(|it| !it.supports_kraft())
            || !any_has("process.roles") && (any_has(ZOOKEEPER) || has_zookeeper);
        let (mode, newest) = match uses_zookeeper {
            true => (MetadataMode::ZooKeeper, Release::LAST_WITH_ZOOKEEPER),
            false => (MetadataMode::KRaft, Release::LATEST),
        };
        // An image that can't run in this mode gets a warning below.
        let kafka = KafkaVersion::new(release.unwrap_or(newest).nearest(), Some(mode), None)
            .unwrap_or(KafkaVersion::latest());
        if release.is_none() {
            let sentence = if file.format == Format::Compose {
                text::assumed_version
            } else {
                text::no_version
            };
            section.assumptions.push(sentence(lang, kafka));
        } else if servers.iter().any(|server| server.image.release != release) {
            section.assumptions.push(text::mixed_versions(lang));
        }
        let may_be_latest = servers[0].image.vendor != Vendor::Other;
        if uses_zookeeper && release.map_or(may_be_latest, |it| !it.supports_zookeeper()) {
            section.warn(text::zookeeper_removed(lang));
        }

        let mut nodes = nodes(servers, uses_zookeeper, section, lang)?;
        section
            .assumptions
            .extend((file.format == Format::Strimzi).then(|| text::strimzi_ids(lang)));
        if !file.has_all_nodes {
            add_unlisted(&mut nodes, section, lang);
        }
        let controllers = nodes.iter().filter(|node| node.is_controller).count();
        let listed = servers.iter().filter_map(|server| match server.get(VOTERS) {
            _ if uses_zookeeper => Some(ensemble(server, services).len()),
            voters => voters.map(|_| server.list(VOTERS).count()),
        });
        let voters = listed.max().unwrap_or(controllers).max(1);
        if !uses_zookeeper && voters != controllers && file.has_all_nodes {
            section.warn(text::voters_differ(lang, voters, controllers));
        } else if !uses_zookeeper
            && voters > 1
            && !any_has(VOTERS)
            && file.format != Format::Strimzi
        {
            section.assumptions.push(text::assumed_voters(lang));
        }
        let cluster = Cluster { nodes, uses_zookeeper, voters, release, kafka };
        match cluster.brokers().count() as u32 {
            0 => Err(Error::new(servers[0].line, text::no_broker(lang))),
            1..=MAX_BROKERS => Ok(cluster),
            _ => Err(Error::new(servers[0].line, text::too_many_brokers(lang, MAX_BROKERS))),
        }
    }

    pub(super) fn brokers(&self) -> impl Iterator<Item = &Node<'a>> {
        self.nodes.iter().filter(|node| node.is_broker)
    }

    pub(super) fn for_playground(&self) -> OwnCluster<'_> {
        let broker = |node: &Node<'a>| OwnBroker {
            id: node.id,
            rack: node.service.get("broker.rack").map(|rack| rack.text.as_str()),
            is_controller: node.is_controller,
        };
        OwnCluster {
            brokers: self.brokers().map(broker).collect(),
            voters: self.voters,
            has_static_voters: !self.uses_zookeeper
                && self.brokers().any(|it| it.service.settings.contains_key(VOTERS)),
            kafka: self.kafka,
        }
    }
}

/// A server's own file doesn't list the other nodes. Adds its voters, and the brokers that its replication factors need.
fn add_unlisted(nodes: &mut Vec<Node<'_>>, section: &mut Section, lang: Lang) {
    let Some(model) = nodes.iter().find(|node| node.is_broker).or(nodes.first()) else { return };
    let (service, is_combined, listed) =
        (model.service, model.is_broker && model.is_controller, nodes.len());
    let is_free = |nodes: &[Node<'_>], id| nodes.iter().all(|node| node.id != id);
    let voters = service.list(VOTERS).filter_map(|voter| voter.split_once('@')?.0.parse().ok());
    for id in voters.filter(|id| *id <= NodeIds::MAX).take(MAX_BROKERS as usize) {
        if is_free(nodes, id) {
            nodes.push(Node {
                service,
                id,
                is_broker: is_combined,
                is_controller: true,
                is_assumed: true,
            });
        }
    }
    let factor =
        |name, default| service.get(name).and_then(|it| it.text.parse().ok()).unwrap_or(default);
    let brokers =
        factor(RF, 1).max(factor(OFFSETS_RF, DEFAULT_OFFSETS_RF)).clamp(1, MAX_BROKERS) as usize;
    let controllers = service.list(BOOTSTRAP).take(MAX_BROKERS as usize).count();
    for id in 1.. {
        let is_controller = nodes.iter().filter(|node| node.is_controller).count() < controllers;
        if !is_controller && nodes.iter().filter(|node| node.is_broker).count() >= brokers {
            break;
        }
        if is_free(nodes, id) {
            nodes.push(Node {
                service,
                id,
                is_broker: is_combined || !is_controller,
                is_controller,
                is_assumed: true,
            });
        }
    }
    let added = list(nodes[listed..].iter().map(|node| node.id), lang);
    section.assumptions.push(if added.is_empty() {
        text::no_other_nodes(lang)
    } else {
        text::assumed_nodes(lang, added)
    });
    nodes.sort_shared_by_key(|node| node.id);
}

fn nodes<'a>(
    servers: &[&'a Service],
    uses_zookeeper: bool,
    section: &mut Section,
    lang: Lang,
) -> Parsed<Vec<Node<'a>>> {
    let (mut nodes, mut unnumbered) = (Vec::new(), Vec::new());
    let (mut ids, mut without_roles) = (BTreeSet::new(), Vec::new());
    for &service in servers {
        let has_role = |role| service.list("process.roles").any(|it| it == role);
        let (is_broker, is_controller) = match service.get("process.roles") {
            _ if uses_zookeeper => (true, false),
            Some(roles)
                if service.list("process.roles").any(|it| it != "broker" && it != "controller") =>
            {
                return Err(expected(
                    roles,
                    text::expect_either(lang, "process.roles", "broker", "controller"),
                    lang,
                ));
            }
            Some(_) => (has_role("broker"), has_role("controller")),
            None if service.settings.contains_key(ZOOKEEPER) => (true, false),
            None => {
                without_roles.push(&service.name);
                (true, true)
            }
        };
        let node = |id| Node { service, id, is_broker, is_controller, is_assumed: false };
        let replicas = Some(&service.replicas).filter(|it| it.is_known());
        for _ in 0..replicas.map_or(Ok(1), |it| number(it, "replicas", 0..=MAX_BROKERS, lang))? {
            match service.get("node.id").or(service.get("broker.id")).filter(|id| id.text != "-1") {
                Some(value) => {
                    let id = number(value, "node.id", 0..=NodeIds::MAX, lang)?;
                    if !ids.insert(id) {
                        return Err(Error::new(value.line, text::duplicate_id(lang, id)));
                    }
                    nodes.push(node(id));
                }
                None => unnumbered.push(node(0)),
            }
        }
    }
    if !without_roles.is_empty() {
        section.assumptions.push(text::assumed_roles(lang, list(without_roles, lang)));
    }
    // With ZooKeeper, generated ids begin above `reserved.broker.max.id`.
    let free = (if uses_zookeeper { 1001 } else { 1 }..).filter(|id| !ids.contains(id));
    nodes.extend(unnumbered.into_iter().zip(free).map(|(node, id)| Node { id, ..node }));
    if nodes.len() > ids.len() {
        let assumed = nodes[ids.len()..].iter().map(|it| format!("{}={}", it.service.name, it.id));
        section.assumptions.push(text::assumed_ids(lang, list(assumed, lang)));
    }
    nodes.sort_shared_by_key(|node| node.id);
    Ok(nodes)
}

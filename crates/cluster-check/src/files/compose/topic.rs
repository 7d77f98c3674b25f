//! The topic to play: the first that the file creates, or one with the cluster's defaults.

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::paste::blocks::compose::{CreatedTopic, RF, Service, Value};
use highwater_cluster_input::paste::blocks::{excerpt, is_name};
use highwater_cluster_input::paste::{MIN_ISR, UNCLEAN};
use highwater_messages::{Lang, files as text};
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;

use super::cluster::{Cluster, MAX_BROKERS, Node, ZOOKEEPER};
use super::values::{expected, number};
use crate::files::view::{Parsed, Section};
use crate::own_cluster::OwnTopic as Topic;

/// The first topic that a service creates on these servers, which are one of the file's clusters.
pub(super) fn first_created<'a>(
    servers: &[&'a Service],
    clusters: &[Vec<&Service>],
    services: &'a [Service],
) -> Option<CreatedTopic<'a>> {
    let is_member = |service: &Service| servers.iter().any(|server| server.name == service.name);
    let is_created_here = |creator: &Service, topic: &CreatedTopic<'_>| {
        let is_addressed =
            |server: &&Service| topic.addresses.iter().any(|address| is_at(server, address));
        let is_local = topic
            .addresses
            .iter()
            .all(|address| ["localhost", "127.0.0.1"].contains(&host(address)));
        if clusters.len() == 1 {
            true
        } else if creator.is_server() && is_local {
            is_member(creator)
        } else if clusters.iter().flatten().any(is_addressed) {
            servers.iter().any(is_addressed)
        } else {
            // The address is in a variable, which the script may set.
            is_member(creator)
                || servers
                    .iter()
                    .any(|server| creator.command.text.contains(&format!("={}:", server.name)))
        }
    };
    let mut creators =
        servers.iter().copied().chain(services.iter().filter(|service| !is_member(service)));
    creators.find_map(|creator| {
        creator.created_topics().into_iter().find(|topic| {
            is_name(topic.name) && !topic.name.starts_with('_') && is_created_here(creator, topic)
        })
    })
}

/// Whether an address leads to a server, or to its ZooKeeper.
fn is_at(server: &Service, address: &str) -> bool {
    let mut known = server.list("advertised.listeners").chain(server.list(ZOOKEEPER));
    server.hosts.iter().any(|name| !name.is_empty() && name == host(address))
        || known.any(|known| without_protocol(known) == without_protocol(address))
}

fn without_protocol(address: &str) -> &str {
    address.split_once("://").map_or(address, |(_, rest)| rest)
}

fn host(address: &str) -> &str {
    without_protocol(address).split(':').next().unwrap_or_default()
}

impl Topic {
    pub(super) fn read(
        cluster: &Cluster<'_>,
        created: Option<CreatedTopic<'_>>,
        section: &mut Section,
        lang: Lang,
    ) -> Parsed<Topic> {
        section.assumptions.push(match &created {
            Some(topic) => text::created_topic(lang, topic.name),
            None => text::default_topic(lang),
        });
        let (name, own) =
            created.map_or(("orders", BTreeMap::new()), |topic| (topic.name, topic.settings));
        let has_controllers = cluster.nodes.iter().any(|node| node.is_controller);

        let mut unset = Vec::new();
        let mut setting = |name: &'static str, default: u32, by_controller: bool| -> Parsed<u32> {
            match own.get(name) {
                Some(value) if value.is_known() => return parse(name, value, lang),
                Some(value) => {
                    section.assumptions.push(text::unresolved(lang, excerpt(&value.text)))
                }
                None => {}
            }
            let by_controller = by_controller && has_controllers;
            let decides =
                |node: &Node<'_>| if by_controller { node.is_controller } else { node.is_broker };
            let (mut seen, mut deciding) = (BTreeSet::new(), BTreeSet::new());
            for node in &cluster.nodes {
                let given = node.service.get(name).map(|it| parse(name, it, lang)).transpose()?;
                seen.extend(given);
                deciding.extend(decides(node).then_some(given.unwrap_or(default)));
            }
            let least_durable = if name == UNCLEAN { deciding.last() } else { deciding.first() };
            if deciding.len() > 1 {
                section.warn(text::settings_differ(lang, name));
            } else if !seen.is_subset(&deciding) {
                let sentence =
                    if by_controller { text::controller_decides } else { text::broker_decides };
                section.warn(sentence(lang, name));
            } else if seen.is_empty() {
                unset.push(name);
            }
            Ok(least_durable.copied().unwrap_or(default))
        };
        // Source: `ControllerServer`. With ELR, the controller's minimum becomes a cluster-wide setting.
        let kafka = cluster.kafka;
        let is_set_on_controllers = has_controllers
            && cluster
                .nodes
                .iter()
                .filter(|node| node.is_controller)
                .all(|node| node.service.get(MIN_ISR).is_some());
        let topic = Topic {
            name: name.into(),
            is_min_isr_at_risk: !kafka.has_elr()
                && !cluster.uses_zookeeper
                && !own.contains_key(MIN_ISR)
                && !is_set_on_controllers,
            rf: setting(RF, 1, true)?,
            min_isr: setting(MIN_ISR, DEFAULT_MIN_ISR, kafka.has_elr())?,
            unclean: setting(UNCLEAN, kafka.unclean_election_default().into(), true)? == 1,
        };
        section
            .assumptions
            .extend(unset.first().map(|_| text::assumed_default(lang, unset.join(", "))));
        Ok(topic)
    }
}

fn parse(name: &str, value: &Value, lang: Lang) -> Parsed<u32> {
    if name != UNCLEAN {
        return number(value, name.trim_start_matches("default."), 1..=MAX_BROKERS, lang);
    }
    let flag = value.text.to_ascii_lowercase().parse::<bool>();
    flag.map(u32::from)
        .map_err(|_| expected(value, text::expect_either(lang, name, true, false), lang))
}

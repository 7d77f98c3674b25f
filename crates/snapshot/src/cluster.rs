//! Takes a snapshot: which broker is asked for what, and in which order.

mod nodes;
mod state;
mod tunnel;

use std::collections::BTreeSet;
use std::time::SystemTime;

use highwater_cluster_input::snapshot::{
    Absence, Broker, FORMAT, Fact, Mode, Releases, Snapshot, Topic, VERSION,
};

use crate::error::{Cause, Error};
use crate::node::{Node, View, optional};
use crate::requests::{
    ApiVersions, DescribeCluster, DescribeConfigs, DescribeLogDirs, DescribeQuorum, Metadata,
    Request,
};
use crate::{Address, ClientConfig};
use nodes::Nodes;
use state::State;

/// Reads the cluster behind the first of these addresses that answers.
///
/// # Errors
/// No address gives the list of partitions, ACLs may hide all of them, or a response is damaged.
///
/// # Panics
/// If there is no address.
pub fn take(addresses: &[Address], config: &ClientConfig) -> Result<Snapshot, Error> {
    let mut nodes = Nodes::connect(addresses, config)?;
    let mode = nodes.first().mode();
    // The quorum comes first, so that its high watermark shows whether the partitions are current.
    let quorum = nodes.first().fact::<DescribeQuorum, _>(Node::quorum)?;
    let taken_at = humantime::format_rfc3339_seconds(SystemTime::now()).to_string();
    let State { view, freshness, elr, reassignments } = State::read(&mut nodes, &quorum)?;
    let hidden_partitions = hidden_partitions(&mut nodes, &view)?;
    if view.topics.is_empty() && hidden_partitions.get() != Ok(&0) {
        return Err(nodes.first().error(Cause::SeesNoTopic));
    }
    let release = Fact::new(ApiVersions::NAME, None, releases(&nodes));
    let brokers = view.brokers.iter().map(|(id, listed)| {
        let settings = nodes.config_of(*id).map(|config| config.settings.clone());
        Broker {
            id: *id,
            rack: listed.rack.clone(),
            settings: Fact::new(DescribeConfigs::NAME, Some(*id), settings),
            log_dirs: None,
            offsets: None,
        }
    });
    let mut brokers: Vec<Broker> = brokers.collect();
    let unreached: Vec<u32> =
        brokers.iter().filter(|it| it.is_unreached()).map(|it| it.id).collect();
    let may_be_tunnel = nodes.all.len() == 1 && !unreached.is_empty();
    let still_fetching = match quorum.get() {
        Ok(quorum) if may_be_tunnel => {
            Some(tunnel::still_fetching(&mut nodes, quorum, &unreached)?)
        }
        _ => None,
    };

    nodes.read_sizes(&view, &mut brokers)?;
    let node = nodes.first();
    let settings = node.topic_settings(&Vec::from_iter(view.topics.keys()))?;
    let topics = view.topics.into_iter().zip(settings);
    let topics = topics.map(|((name, partitions), settings)| Topic {
        name,
        settings,
        partitions: partitions.into(),
    });
    let controller =
        (mode == Ok(Mode::ZooKeeper)).then_some(view.controller).ok_or(Absence::Unsupported);
    Ok(Snapshot {
        format: FORMAT.to_owned(),
        version: VERSION,
        taken_at,
        cluster_id: view.cluster_id,
        release,
        metadata_mode: Fact::new(ApiVersions::NAME, node.id, mode),
        features: Fact::new(ApiVersions::NAME, node.id, node.features()),
        controller: Fact::new(Metadata::NAME, node.id, controller),
        quorum,
        freshness,
        hidden_partitions,
        partitions_without_listener: Fact::new(
            Metadata::NAME,
            node.id,
            Ok(view.partitions_without_listener),
        ),
        brokers: Fact::new(Metadata::NAME, node.id, Ok(brokers)),
        still_fetching,
        fenced_brokers: node.fact::<DescribeCluster, _>(Node::fenced_brokers)?,
        elr,
        reassignments,
        topics: Fact::new(Metadata::NAME, node.id, Ok(topics.collect())),
    })
}

/// The range over all brokers, which differ during an upgrade.
fn releases(nodes: &Nodes<'_>) -> Result<Releases, Absence> {
    let each = nodes.all.iter().filter_map(Node::releases);
    let all = each
        .reduce(|a, b| *a.start().min(b.start())..=*a.end().max(b.end()))
        .ok_or(Absence::Unsupported)?;
    Ok(Releases { oldest: all.start().to_string(), newest: all.end().to_string() })
}

/// Metadata omits the topics that the user may not describe, without an error. The log directories list them all.
fn hidden_partitions(nodes: &mut Nodes<'_>, view: &View) -> Result<Fact<usize>, Error> {
    let first = nodes.first().id;
    if first.is_some_and(|id| nodes.config_of(id).is_ok_and(|config| config.allows_everyone)) {
        return Ok(Fact::new(DescribeConfigs::NAME, first, Ok(0)));
    }
    let (mut hidden, mut failure) = (BTreeSet::new(), None);
    for node in &mut nodes.all {
        match optional(node.hidden_partitions(view))? {
            Ok(partitions) => hidden.extend(partitions),
            Err(why) => {
                failure = Some((node.id, why));
                break;
            }
        }
    }
    let unreached =
        view.brokers.keys().find(|id| nodes.all.iter().all(|node| node.id != Some(**id)));
    Ok(match failure.or(unreached.map(|id| (Some(*id), Absence::Unreachable))) {
        Some((node, why)) if hidden.is_empty() => Fact::new(DescribeLogDirs::NAME, node, Err(why)),
        _ => Fact::new(DescribeLogDirs::NAME, None, Ok(hidden.len())),
    })
}

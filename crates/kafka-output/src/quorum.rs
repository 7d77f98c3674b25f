//! What `kafka-metadata-quorum.sh describe` prints.
//!
//! A single controller is node [`CONTROLLER`]: it leads from the start, in epoch 1, and commits what it
//! writes at once. Of several, the first is the node after that, and so on. The brokers are observers; each is as
//! far as the metadata that it has applied. Times are simulated ms since the start. Source: `MetadataQuorumCommand`.

use highwater_engine::broker::Broker;
use highwater_engine::quorum::VoterNode;
use highwater_engine::{Cluster, Node};
use highwater_protocol::lag::Millis;
use highwater_protocol::quorum::{
    NO_OP_INTERVAL, OBSERVER_SESSION_TIMEOUT, VoterRole, is_majority,
};
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, BrokerSet, KafkaVersion};

use crate::topics::topic_id;

/// The controller's node id. The model has none, so a usual one is taken.
pub const CONTROLLER: u32 = 3000;

/// A combined node has one id for both roles. Other controllers take the ids from [`CONTROLLER`] on that no broker has.
fn controller_id(cluster: &Cluster, controller: BrokerId) -> u32 {
    if let Some(broker) = cluster.config().broker_of(controller) {
        return cluster.node_ids().get(broker);
    }
    let is_free =
        |id: &u32| cluster.brokers().iter().all(|broker| cluster.node_ids().get(broker.id) != *id);
    (CONTROLLER..).filter(is_free).nth(controller.0.into()).unwrap_or(CONTROLLER)
}

/// A node as the leader of the quorum sees it.
struct QuorumNode {
    id: u32,
    /// How often its disk was replaced.
    disk: u8,
    log_end: i64,
    last_fetch: i64,
    last_caught_up: i64,
    status: &'static str,
}

/// Whether the generation has a quorum: before KRaft there is none to describe.
fn has_quorum(kafka: KafkaVersion) -> bool {
    !kafka.uses_zookeeper()
}

/// From 3.9 on voters and observers are printed with directories and endpoints.
fn names_directories(kafka: KafkaVersion) -> bool {
    kafka.changes_voters()
}

fn directory(node: &QuorumNode) -> String {
    let QuorumNode { id, disk, .. } = node;
    let before = if *disk == 0 { String::new() } else { format!(", after {disk}") };
    topic_id(&format!("metadata log directory of node {id}{before}"))
}

/// What the leader of the quorum knows.
struct QuorumView {
    epoch: u32,
    high_watermark: i64,
    /// The leader, then the other voters, then the observers, by id.
    nodes: Vec<QuorumNode>,
}

impl QuorumView {
    /// `None` where there is no quorum, or nobody leads it: the tool waits for an answer then, until it gives up.
    fn of(cluster: &Cluster) -> Option<QuorumView> {
        if !has_quorum(cluster.kafka()) {
            return None;
        }
        let now = cluster.node_time() as i64;
        let leads = |id, disk, log_end: i64| QuorumNode {
            id,
            disk,
            log_end: log_end + no_ops(cluster.node_time()),
            last_fetch: now,
            last_caught_up: now,
            status: "Leader",
        };
        if cluster.voters().is_empty() {
            let end = i64::from(cluster.metadata_offset()) + 1;
            let nodes = [leads(controller_id(cluster, BrokerId(0)), 0, end)]
                .into_iter()
                .chain(observers(cluster, end));
            return Some(QuorumView {
                epoch: 1,
                high_watermark: end + no_ops(cluster.node_time()),
                nodes: nodes.collect(),
            });
        }
        let leader = cluster.active_controller()?;
        let VoterRole::Leader { others, .. } = &leader.role else { return None };
        let id = |id| controller_id(cluster, id);
        let end = i64::from(leader.log.end().0);
        let row = |node: &VoterNode, disk: u8, status| {
            let mut others = others.iter();
            let known = others.find(|known| (known.id, known.disk) == (node.voter.id, disk));
            let fetched = known.and(cluster.last_metadata_fetch(Node::Voter(node.voter.id)));
            let log_end =
                known.map_or(-1, |known| i64::from(known.end.0) + fetched.map_or(0, no_ops));
            let time = fetched.map_or(-1, |time| time as i64);
            let (last_fetch, last_caught_up) = (time, time);
            QuorumNode { id: id(node.voter.id), disk, log_end, last_fetch, last_caught_up, status }
        };
        let rest = || cluster.voters().iter().filter(|node| node.voter.id != leader.id);
        // Whose disk was replaced stands there twice: it votes with the old one, and nobody hears of that.
        let voting = |node: &VoterNode| {
            (0..=node.voter.disk).find(|disk| leader.voters.has(node.voter.id, *disk))
        };
        let followers = rest().filter_map(|node| Some(row(node, voting(node)?, "Follower")));
        let has_session = |node: &VoterNode| {
            cluster
                .last_metadata_fetch(Node::Voter(node.voter.id))
                .is_some_and(|time| cluster.node_time() < time + OBSERVER_SESSION_TIMEOUT)
        };
        let spare = rest().filter(|node| {
            has_session(node)
                && (node.is_up || voting(node).is_none())
                && voting(node) != Some(node.voter.disk)
        });
        let spare = spare.map(|node| row(node, node.voter.disk, "Observer"));
        let high_watermark = i64::from(leader.log.high_watermark().0);
        let nodes = [leads(id(leader.id), leader.disk, end)].into_iter().chain(followers);
        let nodes = nodes.chain(observers(cluster, high_watermark)).chain(spare).collect();
        let high_watermark =
            high_watermark + no_ops(committed_until(cluster, leader.voters.ids(), leader.id));
        Some(QuorumView { epoch: leader.epoch.0, high_watermark, nodes })
    }
}

/// How many no-op records were written up to a time. The engine leaves them out of its log.
fn no_ops(until: Millis) -> i64 {
    (until / NO_OP_INTERVAL) as i64
}

/// The latest time at which a majority was fetching.
fn committed_until(cluster: &Cluster, voters: BrokerSet, leader: BrokerId) -> Millis {
    let fetched = |id| {
        if id == leader {
            Some(cluster.node_time())
        } else {
            cluster.last_metadata_fetch(Node::Voter(id))
        }
    };
    let times = || voters.iter().filter_map(fetched);
    times()
        .filter(|time| is_majority(times().filter(|other| time <= other).count(), voters))
        .max()
        .unwrap_or(0)
}

/// The brokers that have fetched recently, where the committed log has this end.
fn observers(cluster: &Cluster, end: i64) -> impl Iterator<Item = QuorumNode> {
    let observer = move |broker: &Broker| {
        let lacks = cluster.metadata_offset() - broker.image.offset;
        let fetched = cluster
            .last_metadata_fetch(Node::Broker(broker.id))
            .filter(|time| cluster.node_time() < time + OBSERVER_SESSION_TIMEOUT)?;
        let (log_end, last_fetch) = (end - i64::from(lacks) + no_ops(fetched), fetched as i64);
        let id = cluster.node_ids().get(broker.id);
        let status = "Observer";
        Some(QuorumNode { id, disk: 0, log_end, last_fetch, last_caught_up: last_fetch, status })
    };
    let is_only_broker = |broker: &&Broker| cluster.config().controller_of(broker.id).is_none();
    cluster.brokers().iter().filter(is_only_broker).filter_map(observer)
}

/// `describe --status`; `None` without a quorum, or while nobody leads it.
#[must_use]
pub fn status(cluster: &Cluster) -> Option<String> {
    let quorum = QuorumView::of(cluster)?;
    let are_named = names_directories(cluster.kafka());
    let list = |is_observer: bool| {
        let meant = |node: &&QuorumNode| (node.status == "Observer") == is_observer;
        let mut nodes: Vec<&QuorumNode> = quorum.nodes.iter().filter(meant).collect();
        nodes.sort_shared_by_key(|node| node.id);
        let name = |node: &QuorumNode| match (are_named, is_observer, node.id) {
            (false, _, id) => id.to_string(),
            (true, true, id) => {
                format!("{{\"id\": {id}, \"directoryId\": \"{}\"}}", directory(node))
            }
            (true, false, id) => format!(
                "{{\"id\": {id}, \"directoryId\": \"{}\", \"endpoints\": \
                 [\"CONTROLLER://localhost:9093\"]}}",
                directory(node)
            ),
        };
        let names: Vec<String> = nodes.into_iter().map(name).collect();
        names.join(if are_named { ", " } else { "," })
    };
    let voters = || quorum.nodes.iter().filter(|node| node.status != "Observer");
    let (leader, last) = (voters().next()?, voters().min_by_key(|node| node.log_end)?);
    let lag_time = match last.last_caught_up {
        _ if last.log_end == leader.log_end => 0,
        -1 => -1,
        known => leader.last_caught_up - known,
    };
    let rows = [
        ("ClusterId:", topic_id("cluster")),
        ("LeaderId:", leader.id.to_string()),
        ("LeaderEpoch:", quorum.epoch.to_string()),
        ("HighWatermark:", quorum.high_watermark.to_string()),
        ("MaxFollowerLag:", (leader.log_end - last.log_end).to_string()),
        ("MaxFollowerLagTimeMs:", lag_time.to_string()),
        ("CurrentVoters:", format!("[{}]", list(false))),
        ("CurrentObservers:", format!("[{}]", list(true))),
    ];
    Some(rows.into_iter().map(|(label, value)| format!("{label:<24}{value}\n")).collect())
}

/// `describe --replication`; `None` without a quorum, or while nobody leads it.
#[must_use]
pub fn replication(cluster: &Cluster) -> Option<String> {
    let quorum = QuorumView::of(cluster)?;
    let header = [
        "NodeId",
        "DirectoryId",
        "LogEndOffset",
        "Lag",
        "LastFetchTimestamp",
        "LastCaughtUpTimestamp",
        "Status",
    ];
    let end = quorum.nodes.first()?.log_end;
    let row = |node: QuorumNode| {
        [
            node.id.to_string(),
            directory(&node),
            node.log_end.to_string(),
            (end - node.log_end).to_string(),
            node.last_fetch.to_string(),
            node.last_caught_up.to_string(),
            node.status.to_owned(),
        ]
    };
    let mut rows = vec![header.map(str::to_owned)];
    rows.extend(quorum.nodes.into_iter().map(row));
    let mut rows: Vec<Vec<String>> = rows.into_iter().map(Vec::from).collect();
    if !names_directories(cluster.kafka()) {
        for row in &mut rows {
            row.remove(1);
        }
    }
    Some(table(&rows))
}

/// Every cell is filled up to the widest of its column and followed by a tab, the last one too.
fn table(rows: &[Vec<String>]) -> String {
    let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
    let widths: Vec<usize> = (0..rows[0].len()).map(width).collect();
    let mut text = String::new();
    for row in rows {
        for (cell, width) in row.iter().zip(&widths) {
            text.push_str(&format!("{cell:<width$}\t"));
        }
        text.push('\n');
    }
    text
}

//! What a cluster with ZooKeeper wrote there: every state of every partition, in order, and whose session lives.
//!
//! ZooKeeper logs each change before it makes it, so its log has even what lived for a millisecond.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use highwater_protocol::control::{LeaderRecoveryState, PartitionRegistration};
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::{BrokerId, BrokerList, LeaderEpoch, PartitionEpoch};
use serde_json::Value;

use crate::registrations::{Registrations, broker_of, brokers_of};
use crate::segments::ByteReader;

/// The head of a log: a magic number, a version, an id.
const HEAD: usize = 16;

// Kinds of change, by ZooKeeper's numbers.
const CREATE: i32 = 1;
const DELETE: i32 = 2;
const SET_DATA: i32 = 5;
const MULTI: i32 = 14;
const CREATE_2: i32 = 15;
const CLOSE_SESSION: i32 = -11;

/// Reads the logs in ZooKeeper's folder.
pub(crate) fn read(folder: &Path, ids: &NodeIds) -> Registrations {
    let entries = fs::read_dir(folder.join("version-2")).into_iter().flatten().flatten();
    let mut logs: Vec<_> = entries
        .filter(|entry| entry.file_name().to_string_lossy().starts_with("log."))
        .map(|entry| entry.path())
        .collect();
    logs.sort();
    let mut tree = Tree { ids: ids.clone(), ..Tree::default() };
    for bytes in logs.iter().filter_map(|log| fs::read(log).ok()) {
        let mut rest = ByteReader(bytes.get(HEAD..).unwrap_or_default());
        while tree.next_change(&mut rest).is_some() {}
    }
    tree.registrations
}

/// What is known of ZooKeeper's tree.
#[derive(Default)]
struct Tree {
    ids: NodeIds,
    registrations: Registrations,
    /// The replicas of partitions, by name.
    replicas: BTreeMap<String, ReplicaMove>,
    /// The brokers' sessions.
    sessions: BTreeMap<BrokerId, u64>,
}

/// A partition's replicas, with those that come and go.
#[derive(Clone, Default)]
struct ReplicaMove {
    replicas: BrokerList,
    adding: BrokerList,
    removing: BrokerList,
}

impl Tree {
    /// Reads a change; the log is filled up with zeros.
    fn next_change(&mut self, log: &mut ByteReader<'_>) -> Option<()> {
        log.skip(8)?;
        let size = usize::try_from(log.number(4)?).ok().filter(|size| 0 < *size)?;
        let mut change = ByteReader(log.take(size)?);
        log.skip(1)?;
        let session = change.number(8)?;
        change.skip(4 + 8 + 8)?;
        let kind = change.number(4)? as i32;
        self.apply(kind, session, change);
        Some(())
    }

    /// Applies a change; what can't be read is about nothing that matters here.
    fn apply(&mut self, kind: i32, session: u64, mut change: ByteReader<'_>) -> Option<()> {
        match kind {
            CREATE | CREATE_2 | SET_DATA => {
                let path = string(&mut change)?;
                let data = string(&mut change)?;
                let version = if kind == SET_DATA { change.number(4)? as u32 } else { 0 };
                self.set(&path, &serde_json::from_str(&data).ok()?, version, session);
            }
            DELETE => {
                let path = string(&mut change)?;
                let broker = self.broker(path.strip_prefix("/brokers/ids/")?)?;
                self.forget(broker);
            }
            CLOSE_SESSION => {
                let ended = self.sessions.iter().find(|(_, known)| **known == session);
                let broker = *ended?.0;
                self.forget(broker);
            }
            MULTI => {
                for _ in 0..change.number(4)? {
                    let kind = change.number(4)? as i32;
                    let size = usize::try_from(change.number(4)?).ok()?;
                    self.apply(kind, session, ByteReader(change.take(size)?));
                }
            }
            _ => {}
        }
        Some(())
    }

    /// The broker whose id is the name of a node.
    fn broker(&self, name: &str) -> Option<BrokerId> {
        broker_of(&name.parse::<u32>().ok()?.into(), &self.ids)
    }

    fn forget(&mut self, broker: BrokerId) {
        self.sessions.remove(&broker);
        self.registrations.active.remove(&broker);
    }

    fn set(&mut self, path: &str, data: &Value, version: u32, session: u64) -> Option<()> {
        let path: Vec<&str> = path.split('/').skip(1).collect();
        match path[..] {
            ["brokers", "ids", broker] => {
                let broker = self.broker(broker)?;
                self.sessions.insert(broker, session);
                self.registrations.active.insert(broker);
            }
            ["brokers", "topics", topic] => self.assign(topic, data),
            ["brokers", "topics", topic, "partitions", number, "state"] => {
                let name = format!("{topic}-{number}");
                let moving = self.replicas.get(&name).cloned().unwrap_or_default();
                self.registrations.push(name, state(data, moving, version, &self.ids));
            }
            _ => {}
        }
        Some(())
    }

    fn assign(&mut self, topic: &str, data: &Value) {
        let lists = |field: &str, number: &str| {
            brokers_of(&data[field][number], &self.ids).unwrap_or_default()
        };
        for number in data["partitions"].as_object().into_iter().flat_map(|all| all.keys()) {
            let moving = ReplicaMove {
                replicas: lists("partitions", number),
                adding: lists("adding_replicas", number),
                removing: lists("removing_replicas", number),
            };
            let name = format!("{topic}-{number}");
            if moving.adding.is_empty() && moving.removing.is_empty() {
                self.registrations.complete_reassignment(&name, &moving.replicas);
            }
            self.replicas.insert(name, moving);
        }
    }
}

fn state(data: &Value, moving: ReplicaMove, version: u32, ids: &NodeIds) -> PartitionRegistration {
    PartitionRegistration {
        leader: broker_of(&data["leader"], ids),
        leader_epoch: LeaderEpoch(data["leader_epoch"].as_u64().unwrap_or(0) as u32),
        partition_epoch: PartitionEpoch(version),
        recovery: match data["leader_recovery_state"].as_u64() {
            Some(1) => LeaderRecoveryState::Recovering,
            _ => LeaderRecoveryState::Recovered,
        },
        adding: moving.adding,
        removing: moving.removing,
        ..PartitionRegistration::new(
            moving.replicas,
            brokers_of(&data["isr"], ids).unwrap_or_default(),
        )
    }
}

/// A text with its length before it.
fn string(bytes: &mut ByteReader<'_>) -> Option<String> {
    let size = usize::try_from(bytes.number(4)? as i32).ok()?;
    bytes.text(size)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(text: &str) -> Vec<u8> {
        [&(text.len() as u32).to_be_bytes()[..], text.as_bytes()].concat()
    }

    fn change(session: u64, kind: i32, body: &[u8]) -> Vec<u8> {
        let head = [&session.to_be_bytes()[..], &[0; 20], &kind.to_be_bytes()].concat();
        let size = ((head.len() + body.len()) as u32).to_be_bytes();
        [&[0; 8][..], &size, &head, body, b"B"].concat()
    }

    fn apply(log: &[u8]) -> Registrations {
        let mut tree = Tree::default();
        let mut rest = ByteReader(log);
        while tree.next_change(&mut rest).is_some() {}
        tree.registrations
    }

    #[test]
    fn each_state_is_kept_also_within_a_group_of_changes() {
        let state = |leader: u8| {
            let path = text("/brokers/topics/orders/partitions/0/state");
            let data = format!("{{\"leader\":{leader},\"leader_epoch\":{leader},\"isr\":[0,1]}}");
            [path, text(&data), 1_u32.to_be_bytes().to_vec()].concat()
        };
        let inner = state(1);
        let head = [1_u32.to_be_bytes(), 5_u32.to_be_bytes(), (inner.len() as u32).to_be_bytes()];
        let group = [&head.concat()[..], &inner].concat();
        let log = [change(1, CREATE, &state(0)), change(1, MULTI, &group), vec![0; 64]].concat();
        let leaders: Vec<_> = apply(&log).of("orders-0").iter().map(|state| state.leader).collect();
        assert_eq!(leaders, [Some(BrokerId(0)), Some(BrokerId(1))]);
    }

    #[test]
    fn a_broker_is_gone_with_its_session() {
        let registered = [text("/brokers/ids/2"), text("{}")].concat();
        let log = change(7, CREATE, &registered);
        assert_eq!(apply(&log).active, [BrokerId(2)].into());
        assert!(apply(&[log, change(7, CLOSE_SESSION, &[])].concat()).active.is_empty());
    }
}

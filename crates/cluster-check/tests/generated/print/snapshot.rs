//! The output of `highwater snapshot`.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::configs::{self, Settings};
use super::{START_MILLIS, quorum};
use crate::generated::case::{Case, Metadata, OTHER, Side, Topic};
use crate::generated::disks::disk_size;
use crate::generated::state::{Broker, Dir, Partition, State};

const RECORD_BYTES: u64 = 1000;

fn fact(request: &str, node: u32, value: impl Into<Value>) -> Value {
    json!({"request": request, "node": node, "value": value.into()})
}

fn absent(request: &str, node: u32, reason: &str) -> Value {
    json!({"request": request, "node": node, "absent": reason})
}

/// Prints `state`. The sizes of the disks follow from `current`.
pub(super) fn print(case: &Case, state: &State, current: &State) -> String {
    let (node, seconds, release) = (state.bootstrap_broker(), state.millis / 1000, case.release());
    let brokers = state
        .listed_brokers()
        .map(|listed| broker(case, state, listed, disk_size(case, current, listed.id)));
    let topics = case.topics.iter().map(|described| topic(case, state, described));
    let (features, fenced) = if case.has_elr {
        let fenced = state.brokers.iter().filter(|broker| broker.is_fenced);
        let fenced = Value::from_iter(
            fenced.map(|broker| json!({"id": broker.id, "rack": case.racks.get(&broker.id)})),
        );
        (
            json!({"metadata.version": 33, "eligible.leader.replicas.version": 1}),
            fact("DescribeCluster", node, fenced),
        )
    } else {
        (json!({"metadata.version": 21}), absent("DescribeCluster", node, "unsupported"))
    };
    let mut snapshot = json!({
        "format": "highwater-snapshot",
        "version": 1,
        "takenAt": format!("2026-01-01T00:{:02}:{:02}Z", seconds / 60, seconds % 60),
        "clusterId": "aGlnaHdhdGVyLXRlc3QtMQ",
        "release": fact("ApiVersions", node, json!({"oldest": release, "newest": release})),
        "metadataMode": fact("ApiVersions", node, "kraft"),
        "features": fact("ApiVersions", node, features),
        "controller": absent("Metadata", node, "unsupported"),
        "quorum": quorum::of_snapshot(case, state)
            .map_or(absent("DescribeQuorum", node, "timed-out"), |quorum| fact("DescribeQuorum", node, quorum)),
        "freshness": fact("ApiVersions", node, "caught-up"),
        "hiddenPartitions": fact("DescribeConfigs", node, 0),
        "partitionsWithoutListener": fact("Metadata", node, 0),
        "brokers": fact("Metadata", node, Value::from_iter(brokers)),
        "fencedBrokers": fenced,
        "elr": fact("DescribeTopicPartitions", node, elr(state)),
        "reassignments": fact("ListPartitionReassignments", node, reassignments(state)),
        "topics": fact("Metadata", node, Value::from_iter(topics)),
    });
    if case.metadata == Metadata::ZooKeeper {
        snapshot["metadataMode"] = fact("ApiVersions", node, "zookeeper");
        snapshot["features"] = fact("ApiVersions", node, json!({}));
        snapshot["controller"] = fact("Metadata", node, state.controller.map_or(-1, i64::from));
        snapshot["freshness"] = fact("Metadata", node, "confirmed");
        snapshot["quorum"] = absent("DescribeQuorum", node, "unsupported");
        snapshot["elr"] = absent("DescribeTopicPartitions", node, "unsupported");
    }
    if case.seed.is_multiple_of(2) { format!("{snapshot:#}\n") } else { format!("{snapshot}\n") }
}

fn elr(state: &State) -> Value {
    let partitions = state.partitions.iter().filter(|partition| !partition.elr.is_empty());
    Value::from_iter(partitions.map(|Partition { topic, number, elr, .. }| {
        json!({"topic": topic, "partition": number, "elr": elr, "lastKnownElr": []})
    }))
}

fn reassignments(state: &State) -> Value {
    let partitions = state.partitions.iter().filter(|partition| !partition.adding.is_empty());
    Value::from_iter(partitions.map(|Partition { topic, number, adding, removing, .. }| {
        json!({"topic": topic, "partition": number, "adding": adding, "removing": removing})
    }))
}

fn settings(defaults: [(&str, &str); 2], overrides: Settings, source: &str) -> Value {
    let mut settings = json!({});
    for (key, value) in defaults {
        settings[key] = json!({"value": value, "source": "DEFAULT_CONFIG"});
    }
    for (key, value) in overrides {
        settings[key] = json!({"value": value, "source": source});
    }
    settings
}

fn inherit_minimum(case: &Case, settings: &mut Value) {
    if let Some(minimum) = case.inherited_minimum {
        settings["min.insync.replicas"] =
            json!({"value": minimum.to_string(), "source": "STATIC_BROKER_CONFIG"});
    }
}

fn topic(case: &Case, state: &State, topic: &Topic) -> Value {
    let defaults =
        [Side::Leader, Side::Follower].map(|side| (configs::throttled_replicas_key(side), ""));
    let mut settings = settings(defaults, configs::of_topic(case, topic), "DYNAMIC_TOPIC_CONFIG");
    if topic.name == OTHER {
        inherit_minimum(case, &mut settings);
    }
    let partitions = state.partitions_of(topic.name).map(|partition| {
        json!({
            "partition": partition.number,
            "leader": partition.leader_id(),
            "replicas": partition.replicas,
            "isr": partition.isr,
            "offline": partition.offline,
        })
    });
    json!({
        "name": topic.name,
        "settings": fact("DescribeConfigs", state.bootstrap_broker(), settings),
        "partitions": Value::from_iter(partitions),
    })
}

fn broker(case: &Case, state: &State, broker: &Broker, disk_size: u64) -> Value {
    let response = |request, value: Value| {
        if broker.is_running {
            fact(request, broker.id, value)
        } else {
            absent(request, broker.id, "unreachable")
        }
    };
    let defaults = [("min.insync.replicas", "1"), ("unclean.leader.election.enable", "false")];
    let mut settings =
        settings(defaults, configs::of_broker(case, broker.id), "DYNAMIC_BROKER_CONFIG");
    inherit_minimum(case, &mut settings);
    if let Some(throttle) = case.set_throttle.as_ref().filter(|throttle| throttle.is_default) {
        settings[configs::rate_key(throttle.side)] =
            json!({"value": throttle.rate.to_string(), "source": "DYNAMIC_DEFAULT_BROKER_CONFIG"});
    }
    let dirs = broker.dirs.iter().map(|dir| log_dir(state, dir, disk_size));
    json!({
        "id": broker.id,
        "rack": case.racks.get(&broker.id),
        "settings": response("DescribeConfigs", settings),
        "logDirs": response("DescribeLogDirs", dirs.collect()),
        "offsets": response("ListOffsets", offsets(state, broker.id)),
    })
}

fn log_dir(state: &State, dir: &Dir, disk_size: u64) -> Value {
    if dir.has_failed {
        return json!({"path": dir.path, "error": "KAFKA_STORAGE_ERROR"});
    }
    let sizes = |logs: &BTreeMap<usize, u64>| {
        by_partition(logs.iter().map(|(index, size)| (&state.partitions[*index], *size)))
    };
    json!({
        "path": dir.path,
        "totalBytes": disk_size,
        "usableBytes": disk_size - dir.used(),
        "sizes": sizes(&dir.logs),
        "futureSizes": sizes(&dir.future_logs),
        "isCordoned": dir.is_cordoned,
    })
}

fn offsets(state: &State, broker: u32) -> Value {
    let led = || state.partitions.iter().filter(|partition| partition.leader == Some(broker));
    json!({
        "timestamp": START_MILLIS + state.millis,
        "earliest": by_partition(led().map(|partition| (partition, 0))),
        "latest": by_partition(led().map(|partition| (partition, partition.size / RECORD_BYTES))),
    })
}

fn by_partition<'a>(values: impl Iterator<Item = (&'a Partition, u64)>) -> Value {
    let mut topics = json!({});
    for (partition, value) in values {
        topics[partition.topic][partition.number.to_string()] = json!(value);
    }
    topics
}

//! The snapshots of recorded clusters. A `.txt` beside a recording is what `kafka-topics.sh --describe` printed then.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};

use bytes::{Bytes, BytesMut};
use highwater_cluster_input::paste;
use kacrab_protocol::generated::{
    DescribeLogDirsResponseData, DescribeQuorumResponseData, ErrorCode,
};
use serde_json::{Value, json};

use super::recording::replay;
use super::server::{
    API_VERSIONS, Cluster, DESCRIBE_CONFIGS, DESCRIBE_QUORUM, METADATA, Reply, Request,
    edit_metadata,
};
use super::{FOLDER, assert_fails, file, highwater};

fn unchanged(name: &str) -> Cluster {
    replay(name, |_, reply| reply)
}

fn snapshot(cluster: &Cluster) -> Value {
    let (code, text, errors) = highwater(&["snapshot", "--bootstrap-server", &cluster.address(1)]);
    assert_eq!(code, 0, "{errors}");
    serde_json::from_str(&text).unwrap()
}

#[track_caller]
fn assert_restart(cluster: &Cluster, code: i32, expected: &str) {
    let config = file("request.timeout.ms=3000");
    let result = highwater(&[
        "before",
        "--all",
        "--bootstrap-server",
        &cluster.address(1),
        "--command-config",
        &config,
        "--restart",
        "4",
    ]);
    assert!(result.0 == code && result.1.contains(expected), "{result:?}");
}

#[test]
fn a_snapshot_agrees_with_kafkas_tool() {
    for (release, mode) in [("2.8", "zookeeper"), ("3.9", "kraft"), ("4.4", "kraft")] {
        let states = ["healthy", "broker-down"]
            .into_iter()
            .chain((release != "3.9").then_some("reassigning"));
        for name in states.map(|state| format!("{release}-{state}")) {
            let taken = snapshot(&unchanged(&name));
            assert_eq!(taken["release"]["value"], json!({"oldest": release, "newest": release}));
            assert_eq!(taken["metadataMode"]["value"], mode);
            let described =
                std::fs::read_to_string(format!("{FOLDER}/recordings/{name}.txt")).unwrap();
            let [ours, theirs] = [taken.to_string(), described].map(|text| {
                let mut topics = paste::read(&text).unwrap().topics;
                topics.sort_by(|a, b| a.described.name.cmp(&b.described.name));
                Vec::from_iter(topics.into_iter().map(|it| {
                    (
                        it.described.config(paste::MIN_ISR).map(str::to_owned),
                        it.described.name,
                        it.described.partitions,
                    )
                }))
            });
            assert_eq!(ours, theirs, "{name}");
        }
    }
}

#[test]
fn the_file_has_no_host_names_and_opens() {
    let (cluster, out) = (unchanged("4.4-healthy"), file("earlier"));
    let (code, text, _) =
        highwater(&["snapshot", "--bootstrap-server", &cluster.address(1), "-o", &out]);
    assert!(code == 0 && text.contains("topics 2, partitions 8, brokers 4"), "{text}");
    let written = std::fs::read_to_string(&out).unwrap();
    assert!(["127.0.0.1", "localhost"].iter().all(|host| !written.contains(host)), "{written}");
    assert!(
        written.lines().all(|line| !line.contains('/') || line.contains("logDirs")),
        "{written}"
    );
    assert_eq!(highwater(&["before", "--describe", &out, "--restart", "4"]).0, 0);
    assert_eq!(
        highwater(&[
            "snapshot",
            "--bootstrap-server",
            &cluster.address(1),
            "-o",
            &format!("{out}/x")
        ])
        .0,
        3
    );
}

#[test]
fn only_read_requests_are_sent_and_none_can_create_a_topic() {
    use kacrab_protocol::generated::MetadataRequestData;
    let cluster = unchanged("4.4-healthy");
    snapshot(&cluster);
    let requests = cluster.requests.lock().unwrap();
    assert_eq!(
        BTreeSet::from_iter(requests.iter().map(|it| it.key)),
        [2, 3, 18, 32, 35, 46, 55, 60, 75].into()
    );
    assert!(
        requests.iter().filter(|it| it.key == 75).count() > 1,
        "the recording has several pages"
    );
    for Request { body, version, .. } in requests.iter().filter(|it| it.key == METADATA) {
        let request = MetadataRequestData::read(&mut body.clone(), *version).unwrap();
        assert!(
            !request.allow_auto_topic_creation && request.topics.is_none_or(|it| it.is_empty())
        );
    }
}

#[test]
fn a_healthy_cluster_allows_a_restart() {
    for name in ["2.8-healthy", "3.9-healthy", "4.4-healthy"] {
        assert_restart(&unchanged(name), 0, "Broker 4 can be restarted now.");
    }
}

#[test]
fn a_reassignment_in_progress_is_reported() {
    for name in ["2.8-reassigning", "4.4-reassigning"] {
        let cluster = unchanged(name);
        let (_, text, _) =
            highwater(&["before", "--bootstrap-server", &cluster.address(1), "--all"]);
        assert!(text.contains("Being reassigned: orders-0, orders-1."), "{name}: {text}");
        assert!(!text.contains("Broken now") && !text.contains("out of sync"), "{name}: {text}");
    }
}

#[test]
fn acls_leave_facts_unknown() {
    assert_restart(&unchanged("4.4-hidden-topic"), 1, "hide from this user: 4.");
    let refused = unchanged("4.4-refused");
    assert_restart(&refused, 1, "ACLs may hide topics");
    let taken = snapshot(&refused);
    for pointer in
        ["/quorum", "/topics/value/0/settings", "/brokers/value/0/settings", "/hiddenPartitions"]
    {
        let fact = taken.pointer(pointer).unwrap();
        assert!(fact["absent"] == "refused" && fact.get("value").is_none(), "{pointer}: {fact}");
    }
}

#[test]
fn saving_a_snapshot_mentions_hidden_partitions() {
    let address = unchanged("4.4-hidden-topic").address(1);
    let (code, text, _) = highwater(&["snapshot", "--bootstrap-server", &address, "-o", &file("")]);
    assert!(code == 0 && text.contains("hide from this user: 4."), "{text}");
}

#[test]
fn a_user_who_sees_no_topic_does_not_replace_the_file() {
    assert_fails(&unchanged("4.4-no-acls").address(1), "", "this user sees no topic");
    for name in ["4.4-refused", "4.4-hidden-topic"] {
        let cluster = replay(name, |request, reply| match reply {
            Reply::Response(bytes) if request.key == METADATA => {
                let response = [&[0; 4], &bytes[..]].concat();
                let edited = edit_metadata(&response, request.version, |it| it.topics.clear());
                Reply::Response(edited.unwrap().split_off(4))
            }
            other => other,
        });
        assert_fails(&cluster.address(1), "", "this user sees no topic");
    }
}

fn with_later_fetches(response: Vec<u8>, version: i16, millis: i64) -> Vec<u8> {
    let mut rest = Bytes::from(response);
    // The header's empty list of tagged fields.
    let mut edited = BytesMut::from(rest.split_to(1));
    let mut quorum = DescribeQuorumResponseData::read(&mut rest, version).unwrap();
    let partition = &mut quorum.topics[0].partitions[0];
    for member in partition.current_voters.iter_mut().chain(&mut partition.observers) {
        member.last_fetch_timestamp += millis;
    }
    quorum.write(&mut edited, version).unwrap();
    edited.to_vec()
}

#[test]
fn the_quorum_is_read_again_after_a_change_of_its_leader() {
    let is_repeated = AtomicBool::new(false);
    let cluster = replay("4.4-healthy", move |request, reply| {
        if request.key != DESCRIBE_QUORUM || is_repeated.swap(true, Ordering::Relaxed) {
            return reply;
        }
        let (mut bytes, error_code) = (BytesMut::zeroed(1), ErrorCode::NotLeaderOrFollower.code());
        let response = DescribeQuorumResponseData { error_code, ..Default::default() };
        response.write(&mut bytes, request.version).unwrap();
        Reply::Response(bytes.to_vec())
    });
    assert_restart(&cluster, 0, "can be restarted");
}

#[test]
fn a_failed_log_directory_may_have_hidden_partitions() {
    const DESCRIBE_LOG_DIRS: i16 = 35;
    let cluster = replay("4.4-hidden-topic", |request, reply| match reply {
        Reply::Response(bytes) if request.key == DESCRIBE_LOG_DIRS => {
            let mut rest = Bytes::from(bytes);
            let mut edited = BytesMut::from(rest.split_to(1));
            let mut response =
                DescribeLogDirsResponseData::read(&mut rest, request.version).unwrap();
            for directory in &mut response.results {
                (directory.error_code, directory.topics) =
                    (ErrorCode::KafkaStorageError.code(), Vec::new());
            }
            response.write(&mut edited, request.version).unwrap();
            Reply::Response(edited.to_vec())
        }
        other => other,
    });
    assert_restart(&cluster, 1, "ACLs may hide topics");
}

#[test]
fn a_broker_behind_a_load_balancer_is_not_asked_for_the_settings_of_others() {
    let recording = super::recording::Recording::load("4.4-healthy");
    let cluster = replay("4.4-healthy", move |request, reply| match request.node {
        0 => recording.reply(&Request { node: 3, ..request.clone() }),
        _ => reply,
    });
    let result =
        highwater(&["before", "--bootstrap-server", &cluster.address(0), "--restart", "4"]);
    assert_eq!(result.0, 0, "{result:?}");
    assert!(
        cluster
            .requests
            .lock()
            .unwrap()
            .iter()
            .all(|it| (it.node, it.key) != (0, DESCRIBE_CONFIGS))
    );
}

#[test]
fn sizes_and_offsets_agree_with_the_size_of_the_records() {
    let (taken, mut partitions) = (snapshot(&unchanged("4.4-under-load")), 0);
    for broker in taken["brokers"]["value"].as_array().unwrap() {
        let (dir, offsets) = (&broker["logDirs"]["value"][0], &broker["offsets"]["value"]);
        assert!(dir["usableBytes"].as_u64().unwrap() < dir["totalBytes"].as_u64().unwrap());
        for (number, latest) in offsets["latest"]["orders"].as_object().into_iter().flatten() {
            let each = dir["sizes"]["orders"][number].as_u64().unwrap() / latest.as_u64().unwrap();
            assert!(
                (10_000..10_200).contains(&each) && offsets["earliest"]["orders"][number] == 0,
                "{each}"
            );
            partitions += 1;
        }
    }
    assert_eq!(partitions, 6);
}

#[test]
fn sizes_do_not_reveal_a_hidden_topic() {
    let taken = snapshot(&unchanged("4.4-hidden-topic"));
    let all = |key: &str| taken[key]["value"].as_array().unwrap().iter();
    let sized = all("brokers")
        .flat_map(|it| it["logDirs"]["value"][0]["sizes"].as_object().unwrap().keys());
    assert_eq!(
        BTreeSet::from_iter(sized.map(String::as_str)),
        all("topics").map(|it| it["name"].as_str().unwrap()).collect()
    );
}

#[test]
fn an_observer_has_a_directory_id_and_a_static_voter_has_none() {
    let quorum = &snapshot(&unchanged("4.4-healthy"))["quorum"]["value"];
    assert_eq!(quorum["observers"][0]["directoryId"].as_str().map(str::len), Some(22), "{quorum}");
    assert!(quorum["voters"][0].get("directoryId").is_none(), "{quorum}");
}

#[test]
fn a_nearly_full_disk_a_failed_directory_and_a_forgotten_throttle_are_named() {
    let cluster = unchanged("4.4-disks-and-throttle");
    let (code, text, _) = highwater(&[
        "before",
        "--bootstrap-server",
        &cluster.address(1),
        "--restart",
        "2",
        "--all",
    ]);
    for expected in [
        "disk1-broker3) is 97.0% full",
        "disk2-broker4 of broker 4 is offline",
        "throttle of 100 kB/s is set",
    ] {
        assert!(code == 1 && text.contains(expected), "{expected}\n{text}");
    }
    let requests = cluster.requests.lock().unwrap();
    for name in ["follower.replication.throttled.rate", "leader.replication.throttled.replicas"] {
        assert!(
            requests.iter().any(|request| String::from_utf8_lossy(&request.body).contains(name)),
            "{name}"
        );
    }
}

mod large {
    use super::*;

    #[test]
    fn unreachable_brokers_count_as_down_except_behind_a_tunnel() {
        let without = |name, is_closed: fn(i32) -> bool| {
            replay(name, move |it, reply| {
                if it.key == API_VERSIONS && is_closed(it.node) {
                    Reply::Raw(Vec::new())
                } else {
                    reply
                }
            })
        };
        assert_restart(&without("3.9-healthy", |node| node == 3), 1, "Broker 3 did not answer");
        assert_restart(&without("3.9-healthy", |node| node != 1), 1, "did not reach (2, 3, 4)");

        let tunnel = |later: i64| {
            let is_repeated = AtomicBool::new(false);
            replay("3.9-healthy", move |it, reply| match (it.key, reply) {
                (API_VERSIONS, _) if it.node != 1 => Reply::Raw(Vec::new()),
                (DESCRIBE_QUORUM, Reply::Response(bytes))
                    if is_repeated.swap(true, Ordering::Relaxed) =>
                {
                    Reply::Response(with_later_fetches(bytes, it.version, later))
                }
                (_, reply) => reply,
            })
        };
        assert_restart(&tunnel(1_200), 0, "are assumed to have the same");
        // The leader can hold a crashed broker's last request for this long.
        assert_restart(&tunnel(500), 1, "did not reach (2, 3, 4)");
    }

    #[test]
    fn stale_metadata_is_noticed() {
        use crate::snapshot::recording::Recording;
        // These answers are from a later moment than the others.
        let mixed = |name: &str, later: &str, is_later: fn(&Request) -> bool| {
            let later = Recording::load(later);
            replay(
                name,
                move |request, reply| if is_later(request) { later.reply(request) } else { reply },
            )
        };
        assert_restart(
            &mixed("4.4-healthy", "4.4-broker-down", |it| it.key == DESCRIBE_QUORUM),
            1,
            "behind the controller quorum",
        );
        assert_restart(
            &mixed("2.8-healthy", "2.8-broker-down", |it| it.key == METADATA && it.node == 1),
            1,
            "differed",
        );
        let silent =
            replay(
                "4.4-healthy",
                |it, reply| if it.key == DESCRIBE_QUORUM { Reply::Silence } else { reply },
            );
        assert_restart(&silent, 1, "quorum could not be read (timed out)");
    }
}

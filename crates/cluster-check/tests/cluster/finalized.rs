//! The finalized levels, and the cluster-wide minimum that finalizing leaves.

use highwater_messages::Lang;
use serde_json::{Value, json};

use super::{analysis, assert_answer, healthy_snapshot, played, topic};

/// A snapshot whose brokers and topics all have this minimum.
fn with_minimum(value: &str, source: &str) -> Value {
    let mut snapshot = healthy_snapshot();
    for list in ["brokers", "topics"] {
        for owner in snapshot[list]["value"].as_array_mut().unwrap() {
            owner["settings"]["value"]["min.insync.replicas"] =
                json!({"value": value, "source": source});
        }
    }
    snapshot
}

#[test]
fn a_snapshot_gives_the_level_as_a_number() {
    for (level, release) in [(7, "3.3"), (11, "3.5"), (12, "3.6"), (21, "3.9"), (25, "4.0")] {
        let mut snapshot = healthy_snapshot();
        snapshot["features"]["value"] = json!({"metadata.version": level});
        let expected = format!(
            "metadata.version {release}. ELR is disabled|Kafka 4.4 KRaft, finalized={release}."
        );
        assert_answer(&snapshot.to_string(), json!({}), Some(true), &expected);
    }
}

#[test]
fn findings_are_played_at_the_pasted_level() {
    for (max, level) in [("4.4-IV2", "3.5-IV2"), ("UNKNOWN 33", "UNKNOWN 11")] {
        let text = topic("orders", 2, &["1,2/1,2"])
            + &format!(
                "Feature: metadata.version\tSupportedMinVersion: 3.3-IV3\tSupportedMaxVersion: {max}\tFinalizedVersionLevel: {level}\tEpoch: 9\n"
            );
        assert!(
            played(&text, json!({})).assumptions[0].contains("Kafka 4.4 KRaft, finalized=3.5.")
        );
        let scenario = analysis(&text, json!({})).unwrap().scenario(0, Lang::En).unwrap();
        assert!(scenario.contains("finalized=3.5"), "{scenario}");
    }
}

#[test]
fn a_snapshot_can_be_checked_as_after_finalizing_but_not_for_a_restart() {
    let mut snapshot = with_minimum("2", "DYNAMIC_BROKER_CONFIG");
    snapshot["features"]["value"] = json!({"metadata.version": 21});
    let (text, mut options) = (snapshot.to_string(), json!({"kafka": "4.4", "elr": true}));
    let expected = "after the upgrade is finalized|then get 1|With 1, a record|Kafka 4.4 KRaft.";
    assert_answer(&text, options.clone(), Some(true), expected);
    options["restart"] = json!(1);
    assert_answer(&text, options, None, "contradict");
}

#[test]
fn the_cluster_wide_minimum_is_raised_only_if_every_inheriting_topic_allows_it() {
    let mut snapshot = with_minimum("1", "DYNAMIC_DEFAULT_BROKER_CONFIG");
    let (advice, command) =
        ("new topics inherit", "--entity-default --add-config min.insync.replicas=2");
    assert_answer(&snapshot.to_string(), json!({}), Some(true), &format!("{advice}|{command}"));
    let mut pair = snapshot["topics"]["value"][0].clone();
    pair["name"] = json!("pair");
    pair["partitions"] =
        json!([{"partition": 0, "leader": 1, "replicas": [1, 2], "isr": [1, 2], "offline": []}]);
    snapshot["topics"]["value"].as_array_mut().unwrap().push(pair);
    assert_answer(&snapshot.to_string(), json!({}), Some(true), &format!("{advice}|!{command}"));
}

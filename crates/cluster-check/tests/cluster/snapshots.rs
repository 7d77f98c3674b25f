//! `snapshot-v1.json` is from Kafka 4.4.0 with broker 4 shut down. It must always open.

use serde_json::{Value, json};

use super::{assert_answer, read, report};

fn stored() -> String {
    read("cases/snapshot-v1.json")
}

/// The same cluster with one topic that any running broker but 1 can leave.
fn calm(change: impl FnOnce(&mut Value)) -> String {
    let mut snapshot: Value = serde_json::from_str(&stored()).unwrap();
    let topics = snapshot["topics"]["value"].as_array_mut().unwrap();
    topics.retain(|topic| topic["name"] == "orders");
    topics[0]["partitions"] = json!([{"partition": 0, "leader": 1, "replicas": [1, 2, 3], "isr": [1, 2, 3], "offline": []}]);
    snapshot["elr"]["value"] = json!([]);
    change(&mut snapshot);
    snapshot.to_string()
}

fn absent(why: &str) -> Value {
    json!({"request": "Request", "node": 1, "absent": why})
}

#[test]
fn a_stored_snapshot_opens_whole() {
    let whole = report(&stored(), json!({}));
    assert_eq!((whole.input.topics, whole.input.partitions, whole.racks.len()), (5, 16, 3));
    assert_answer(
        &stored(),
        json!({"restart": 1}),
        Some(false),
        "Apparently down: broker 4.|Rules of Kafka 4.4|Snapshot of 2026-",
    );
    for text in [
        format!("\u{feff}{}", stored().replace('\n', "\r\n")),
        format!("```json\n{}```\n", stored()),
    ] {
        assert_eq!(report(&text, json!({})).findings, whole.findings);
    }
}

#[test]
fn what_is_not_established_prevents_an_all_clear() {
    assert_answer(
        &calm(|_| {}),
        json!({"restart": 2}),
        Some(true),
        "Broker 2 can be restarted now.",
    );
    for (pointer, value, expected) in [
        ("/hiddenPartitions/value", json!(3), "hide from this user: 3"),
        ("/hiddenPartitions", absent("unreachable"), "ACLs may hide topics"),
        ("/partitionsWithoutListener/value", json!(1), "lacks the listener"),
        ("/freshness/value", json!("behind"), "behind the controller quorum"),
        ("/freshness/value", json!("differs"), "reads of the partitions differed"),
        ("/freshness", absent("unreachable"), "may be stale"),
        ("/quorum", absent("timed-out"), "quorum could not be read (timed out)"),
        ("/quorum/value/leader", json!(-1), "no active controller"),
        ("/reassignments", absent("refused"), "Reassignments could not be read (refused)"),
        ("/topics/value/0/settings", absent("refused"), "if min.insync.replicas=3"),
        ("/brokers/value/2/settings", absent("unreachable"), "Broker 3 did not answer"),
    ] {
        let text = calm(|snapshot| *snapshot.pointer_mut(pointer).unwrap() = value);
        assert_answer(&text, json!({"restart": 2}), Some(false), expected);
    }
}

#[test]
fn a_lost_quorum_is_not_taken_for_a_tunnel() {
    let text = calm(|snapshot| {
        snapshot["quorum"] = absent("timed-out");
        (1..3).for_each(|index| {
            snapshot["brokers"]["value"][index]["settings"] = absent("unreachable")
        });
    });
    assert_answer(&text, json!({"restart": 1}), Some(false), "Broker 2, 3 did not answer");
}

#[test]
fn a_damaged_snapshot_is_an_error() {
    let text = stored();
    for (damaged, expected) in [
        (text.replace("\"version\": 1", "\"version\": 2"), "format version 2"),
        (text.replacen("\"isr\"", "\"irs\"", 1), "missing field `isr`"),
        (text[..text.len() / 2].to_owned(), "valid JSON"),
        (text[..60].to_owned(), "valid JSON"),
        (text.repeat(2), "a second snapshot"),
        (calm(|it| it["topics"]["value"][0]["partitions"][0]["leader"] = json!(9)), "orders-0: 9"),
        (calm(|it| it["topics"]["value"] = json!([])), "has no topic"),
    ] {
        assert_answer(&damaged, json!({}), None, expected);
    }
}

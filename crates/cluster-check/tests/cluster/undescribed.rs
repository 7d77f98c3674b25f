//! Partitions that the input names without describing them.

use serde_json::{Value, json};

use super::{assert_answer, topic};

/// A healthy topic and its sizes on four brokers, of which `holders` also have a log of `partition`.
fn with_log(partition: &str, holders: &[u32]) -> String {
    let log = |name| json!({"partition": name, "size": 1_000_000_000, "isFuture": false});
    let brokers = [1, 2, 3, 4].map(|id| {
        let mut logs = Vec::from_iter((id < 4).then(|| log("orders-0")));
        logs.extend(holders.contains(&id).then(|| log(partition)));
        json!({"broker": id, "logDirs": [{"error": null, "partitions": logs}]})
    });
    format!(
        "{}{}\n",
        topic("orders", 2, &["1,2,3/1,2,3"]),
        json!({"version": 1, "brokers": brokers})
    )
}

fn replacement(broker: u32) -> Value {
    json!({"replace": broker, "freeSpace": "500GB", "writeRates": "1MB/s"})
}

fn checks(text: &str) -> [Value; 5] {
    let space = text.contains("logDirs").then_some("500GB");
    let plan =
        r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,4]}]}"#;
    [
        json!({}),
        json!({"restart": 1}),
        json!({"setMinIsr": 2}),
        json!({"plan": plan, "freeSpace": space}),
        json!({"replace": 1, "freeSpace": space, "writeRates": "1MB/s"}),
    ]
}

/// Inputs that name a partition in a size, in a consumer group's table and in a checkpoint.
fn inputs(name: &str, number: u32) -> [String; 3] {
    let orders = topic("orders", 2, &["1,2,3/1,2,3"]);
    [
        with_log(&format!("{name}-{number}"), &[1]),
        format!(
            "{orders}\nGROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\nbilling {name} {number} 5 5 0 - - -\n"
        ),
        format!("{orders}$ cat replication-offset-checkpoint\n0\n1\n{name} {number} 5\n"),
    ]
}

#[test]
fn only_a_plan_for_another_topic_passes_beside_an_undescribed_partition() {
    for (name, number) in [("audit", 0), ("orders", 1)] {
        let expected = format!("names partitions of {name}|!adds no risk|!The copy fits|!ACL");
        for text in inputs(name, number) {
            for options in checks(&text) {
                if name == "audit" && options.get("plan").is_some() {
                    assert_answer(
                        &text,
                        options,
                        Some(true),
                        "[not checked] Input|names partitions of audit",
                    );
                } else if options.get("plan").is_some() {
                    assert_answer(
                        &text,
                        options,
                        Some(false),
                        &expected.replace("|!The copy fits", ""),
                    );
                } else {
                    assert_answer(&text, options, Some(false), &expected);
                }
            }
        }
    }
}

#[test]
fn described_partitions_and_the_metadata_log_raise_no_doubt() {
    for text in inputs("orders", 0).into_iter().chain([with_log("__cluster_metadata-0", &[1])]) {
        for options in checks(&text) {
            assert_answer(&text, options, Some(true), "!names partitions");
        }
    }
}

#[test]
fn the_disks_with_the_only_log_must_be_kept() {
    let warning = "Keep the disks of broker 1: the input shows no other copy of audit-0";
    assert_answer(&with_log("audit-0", &[1]), replacement(1), Some(false), warning);
    assert_answer(&with_log("audit-0", &[1]), replacement(2), Some(false), "!Keep the disks");
    assert_answer(&with_log("audit-0", &[1, 2]), replacement(1), Some(false), "!Keep the disks");
}

#[test]
fn a_description_without_the_offsets_topic_may_be_filtered() {
    let (orders, offsets) =
        (topic("orders", 2, &["1,2,3/1,2,3"]), topic("__consumer_offsets", 2, &["1,2,3/1,2,3"]));
    for (text, options, passes) in [
        (&orders, json!({"hasAllTopics": false}), false),
        (&orders, json!({"hasAllTopics": false, "restart": 1}), false),
        (&orders, json!({"hasAllTopics": true, "restart": 1}), true),
        (&orders, json!({"hasAllTopics": false, "setMinIsr": 2}), true),
        (&(orders.clone() + &offsets), json!({"hasAllTopics": false, "restart": 1}), true),
    ] {
        let report =
            super::analysis(text, options.clone()).unwrap().report(highwater_messages::Lang::En);
        assert_eq!(report.passes, passes, "{options}: {}", report.headline);
        assert!(passes || report.next.unwrap().text.contains("--all-topics"));
    }
}

//! The ends of files, and JSON that is wrapped or in the wrong place.

use serde_json::{Value, json};

use super::understood::file;
use super::{answer, assert_answer, read};

const PLAN: &str =
    r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,4]}]}"#;

fn wrap(text: &str, width: usize) -> String {
    let rows = text.lines().flat_map(|line| line.as_bytes().chunks(width));
    rows.map(|row| format!("{}\n", str::from_utf8(row).unwrap())).collect()
}

fn sizes() -> String {
    let logs = [0, 1, 2].map(|number| json!({"partition": format!("orders-{number}"), "size": 100_000_000_000_u64, "offsetLag": 0, "isFuture": false}));
    let brokers = [1, 2, 3].map(|id| json!({"broker": id, "logDirs": [{"logDir": "/data", "error": null, "partitions": logs}]}));
    json!({"brokers": brokers, "version": 1}).to_string()
}

#[test]
fn the_end_of_a_file_ends_its_yaml_document() {
    let [kafka, pool] = ["kafka", "pool"].map(|name| read(&format!("logs/{name}.yaml")));
    let joined = answer(&[&format!("{kafka}---\n{pool}")], json!({}));
    assert!(joined.0.contains("3-broker"), "{}", joined.0);
    assert_eq!(answer(&[&kafka, &pool], json!({})), joined);
    assert_eq!(answer(&[&pool, &kafka], json!({})), joined);
}

#[test]
fn the_end_of_a_file_ends_its_heading_and_its_command() {
    let healthy = file("healthy.txt");
    for (first, second) in [
        (
            "Dynamic configs for topic orders are:",
            "  min.insync.replicas=2 sensitive=false synonyms={}",
        ),
        ("$ kafka-topics.sh --describe \\", "broker 3 is being replaced"),
    ] {
        assert_ne!(
            answer(&[&healthy, first, second], json!({"restart": 1})).1,
            Some(true),
            "{first}"
        );
    }
}

#[test]
fn wrapped_json_gives_the_same_answer() {
    let snapshot = file("healthy.json");
    let compact = serde_json::from_str::<Value>(&snapshot).unwrap().to_string();
    let (topics, log) = (super::topic("orders", 2, &["1,2,3/1,2,3"; 3]), file("first-start.log"));
    let manifest = json!({"apiVersion": "kafka.strimzi.io/v1", "kind": "KafkaTopic", "metadata": {"name": "orders"}, "spec": {"replicas": 3}});
    for (other, json) in
        [(&topics, sizes()), (&topics, manifest.to_string()), (&log, snapshot), (&log, compact)]
    {
        let options = || json!({"replace": 1, "controllers": null});
        let expected = answer(&[other, &json], options());
        assert!(expected.1.is_some(), "{}", expected.0);
        for width in [24, 41, 47, 60, 80, 132] {
            assert_eq!(answer(&[other, &wrap(&json, width)], options()), expected, "{width}");
        }
    }
}

#[test]
fn damaged_json_is_refused_with_one_line_number() {
    assert_answer(
        &format!("\n\n{}", wrap(&sizes()[..200], 80)),
        json!({}),
        None,
        "line 5: expected valid JSON|!at line",
    );
    let lacks_comma = file("healthy.json").replacen("[1,2,3]", "[\n1,2\n3]", 1);
    assert_answer(&lacks_comma, json!({}), None, "expected valid JSON");
}

#[test]
fn sizes_alone_ask_for_the_description() {
    assert_answer(
        &sizes(),
        json!({}),
        None,
        "sizes from kafka-log-dirs.sh were read|Add the output",
    );
}

#[test]
fn a_plan_in_the_description_points_to_its_option() {
    for plan in [
        PLAN.to_owned(),
        wrap(PLAN, 40),
        format!("Proposed partition reassignment configuration\n{PLAN}"),
    ] {
        assert_answer(&plan, json!({}), None, "highwater before reassign PLAN");
        assert_answer(
            &(file("healthy.txt") + &plan),
            json!({}),
            Some(false),
            "highwater before reassign PLAN|!may report a fault",
        );
    }
}

//! The recommendation to set `min.insync.replicas` for the whole cluster before ELR is enabled.

use serde_json::{Value, json};

use super::{answer, assert_answer, read, topic};

const ADVICE: &str = "Set min.insync.replicas=2 for the whole cluster";
const COMMAND: &str = "--entity-type brokers --entity-default --add-config min.insync.replicas=2";
const STATIC: &str = "STATIC_BROKER_CONFIG";

/// A topic, and the minimum of brokers 1, 2 and 3 as `kafka-configs.sh` prints it.
fn paste(source: &str, values: &[u32]) -> String {
    let mut text = topic("orders", 2, &["1,2,3/1,2,3"]);
    for (id, value) in (1..).zip(values) {
        let setting = format!("min.insync.replicas={value}");
        text += &format!(
            "All configs for broker {id} are:\n  {setting} sensitive=false synonyms={{{source}:{setting}}}\n"
        );
    }
    text
}

/// Whether the answer has the recommendation, and whether it has the command.
fn advice(texts: &[&str], options: Value) -> [bool; 2] {
    let (text, passes) = answer(texts, options);
    assert!(passes.is_some(), "{text}");
    [ADVICE, COMMAND].map(|phrase| text.contains(phrase))
}

#[test]
fn a_snapshot_before_the_last_step_of_an_upgrade_gets_the_command() {
    let snapshot = read("logs/4.4/snapshot.json")
        .replace("replicas.version\":1", "replicas.version\":0")
        .replace("DYNAMIC_DEFAULT_BROKER_CONFIG", STATIC);
    let expected =
        format!("{ADVICE}|{COMMAND}|unless the controllers' properties|!None for the settings");
    let mut separate: Value = serde_json::from_str(&snapshot).unwrap();
    let quorum = &mut separate["quorum"]["value"];
    quorum["observers"] = quorum["voters"].clone();
    for voter in quorum["voters"].as_array_mut().unwrap() {
        voter["id"] = json!(voter["id"].as_u64().unwrap() + 100);
    }
    quorum["leader"] = quorum["voters"][0]["id"].clone();
    assert_answer(&separate.to_string(), json!({}), Some(true), &expected);
    // The voters in this snapshot are its brokers, so only a dynamic value is lost.
    assert_eq!(advice(&[&snapshot], json!({})), [false; 2]);
    assert_eq!(advice(&[&snapshot.replace(STATIC, "DYNAMIC_BROKER_CONFIG")], json!({})), [true; 2]);
}

#[test]
fn the_advice_depends_on_the_source_of_the_value_and_on_the_controllers() {
    for (source, options, expected) in [
        (STATIC, json!({"kafka": "3.9", "controllers": [9]}), true),
        (STATIC, json!({}), true),
        (STATIC, json!({"controllers": [1, 2, 3]}), false),
        (STATIC, json!({"kafka": "4.4", "elr": true}), false),
        (STATIC, json!({"kafka": "3.9", "metadata": "zookeeper"}), false),
        ("DYNAMIC_BROKER_CONFIG", json!({"controllers": [1, 2, 3]}), true),
        ("DYNAMIC_DEFAULT_BROKER_CONFIG", json!({"controllers": [9]}), false),
    ] {
        assert_eq!(
            advice(&[&paste(source, &[2; 3])], options.clone()),
            [expected; 2],
            "{source} {options}"
        );
    }
}

#[test]
fn a_command_that_may_change_the_minimum_of_a_broker_is_not_printed() {
    for values in [&[2, 2, 1][..], &[2]] {
        assert_eq!(advice(&[&paste(STATIC, values)], json!({})), [true, false], "{values:?}");
    }
}

#[test]
fn the_properties_of_the_controller_settle_the_question() {
    for value in [1, 2] {
        let properties =
            format!("process.roles=controller\nnode.id=9\nmin.insync.replicas={value}\n");
        assert_eq!(
            advice(&[&paste(STATIC, &[2; 3]), &properties], json!({"controllers": [9]})),
            [value == 1; 2]
        );
    }
}

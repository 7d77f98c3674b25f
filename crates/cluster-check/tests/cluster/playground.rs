//! The links that open a topic in the playground.

use highwater_assessment::{Block, Piece, plain};
use highwater_cluster_check::medium::Page;
use highwater_messages::Lang;
use serde_json::{Value, json};

use super::{analysis, read, topic};

/// The section's text, and the scenario of each topic.
fn offered(text: &str, options: Value) -> (String, Vec<String>) {
    let analysis = analysis(text, options).unwrap();
    let page =
        Page { expanded: &[], is_hypothetical: false, href: |scenario, _| scenario.to_owned() };
    let mut document = analysis.document(&analysis.report(Lang::En), &page, Lang::En);
    document
        .blocks
        .retain(|block| matches!(block, Block::Section { name, .. } if name == "Playground"));
    let [Block::Section { blocks, .. }] = &document.blocks[..] else { panic!("no section") };
    let Block::Items(items) = &blocks[1] else { panic!("no topics") };
    let links = items.iter().map(|item| match &item.line.0[0] {
        Piece::Link { href, .. } => href.clone(),
        _ => panic!("no link"),
    });
    (plain::write(&document), links.collect())
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(text.contains(part), "{part}\n{text}"));
}

#[test]
fn a_topic_keeps_its_settings_racks_and_ids() {
    let (text, scenarios) = offered(&read("cases/snapshot-v1.json"), json!({}));
    assert_has(
        &text,
        &["The playground runs Kafka 4.4", "replication factor 3, min.insync.replicas 3"],
    );
    assert_has(
        &scenarios[2],
        &[
            "own-cluster",
            "brokers=1,2,3,4",
            "b,c,a,b",
            "kafka=4.4",
            "topic pair",
            "rf=2",
            "min.insync.replicas=2",
        ],
    );
}

#[test]
fn a_large_cluster_is_reduced_and_assumptions_are_stated() {
    let partitions: Vec<String> = (0..10)
        .map(|it| format!("{0},{1},{2}/{0},{1},{2}", 130 - it, 120 - it, 110 - it))
        .collect();
    let (text, scenarios) = offered(&topic("orders", 2, &partitions), json!({}));
    assert_has(
        &text,
        &["assumes Kafka 4.4", "9 of your 30 brokers", "assumes 3 separate controllers"],
    );
    assert_has(&scenarios[0], &[",110,120,130"]);
    let (text, _) = offered(&read("cases/five-replicas.txt"), json!({"kafka": "2.6"}));
    assert_has(&text, &["runs Kafka 2.6", "min.insync.replicas 1 (assumed)"]);
}

#[test]
fn the_finalized_level_and_a_static_quorum_are_kept() {
    let with_levels = |levels| {
        let mut snapshot = super::healthy_snapshot();
        snapshot["features"]["value"] = levels;
        offered(&snapshot.to_string(), json!({}))
    };
    let (text, scenarios) = with_levels(json!({"metadata.version": 11}));
    assert_has(&scenarios[0], &["kafka=4.4", "finalized=3.5"]);
    assert!(!text.contains("higher level"), "{text}");
    let (text, scenarios) = with_levels(json!({"metadata.version": 33}));
    assert_has(&scenarios[0], &["elr=off", "quorum=static"]);
    assert_has(&text, &["higher level of group.version, transaction.version"]);
}

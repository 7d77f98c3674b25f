//! The release and the metadata mode.

use highwater_cluster_check::cluster::{Error, Report};
use serde_json::{Value, json};

use super::{analysis, played, topic};

fn assumes(options: Value) -> String {
    played(&topic("orders", 2, &["1,2,3/1,2,3"]), options).assumptions[0].clone()
}

#[test]
fn both_modes_are_tried_unless_one_is_stated() {
    assert!(assumes(json!({ "kafka": "3.6" })).contains("3.6 ZooKeeper, 3.6 KRaft"));
    assert!(!assumes(json!({ "kafka": "3.6", "metadata": "kraft" })).contains("ZooKeeper"));
    assert!(!assumes(json!({ "kafka": "3.6 ZooKeeper" })).contains("KRaft"));
    assert!(!assumes(json!({ "kafka": "2.4" })).contains("KRaft"));
    assert!(assumes(json!({ "metadata": "zookeeper" })).contains("Kafka 3.7 – 3.9 ZooKeeper."));
}

#[test]
fn a_mode_that_the_release_lacks_is_an_error() {
    let result = analysis(
        &topic("orders", 2, &["1,2,3/1,2,3"]),
        json!({ "kafka": "4.0", "metadata": "zookeeper" }),
    );
    assert!(matches!(result, Err(Error::Contradiction)));
}

/// Broker 3 lags, and the plan keeps it and broker 2.
fn shrink(mut options: Value) -> Report {
    options["controllers"] = json!([]);
    options["plan"] =
        json!(r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,3]}]}"#);
    played(&topic("orders", 2, &["1,2,3/1,2"]).replace("\tElr: \tLastKnownElr: ", ""), options)
}

#[test]
fn kraft_up_to_3_7_completes_a_reassignment_below_the_minimum() {
    let said = |options| shrink(options).findings.into_iter().map(|it| it.text).collect::<Vec<_>>();
    let on = |mode| said(json!({ "kafka": "3.6", "metadata": mode }));
    assert_ne!(on("kraft"), on("zookeeper"));
    for (options, releases) in
        [(json!({ "kafka": "3.6" }), "3.6 KRaft"), (json!({}), "3.3 – 3.7 KRaft")]
    {
        let findings = said(options);
        assert!(findings.iter().any(|text| text.contains(releases)), "{findings:#?}");
    }
}

#[test]
fn releases_that_ignore_the_unclean_setting_are_told_apart() {
    let expected = "3.3 – 3.8 ZooKeeper or 3.9 – 4.4 and unclean.leader.election.enable=true\
        |stops writes to parcels-0, if unclean.leader.election.enable=false";
    super::assert_answer(&super::read("cases/kcat-json.txt"), json!({}), Some(false), expected);
}

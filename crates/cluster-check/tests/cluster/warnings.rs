//! A check that fails nothing still warns about what is not healthy.

use serde_json::json;

use super::{answer, assert_answer, read, topic};

#[test]
fn nothing_that_is_out_of_sync_passes_without_a_warning() {
    let snapshot = read("transcripts/out-of-sync/in0.json");
    for options in [json!({"restart": 3}), json!({"replace": 3}), json!({"setMinIsr": 2})] {
        assert_answer(&snapshot, options, Some(true), "[warning] Replicas: |out of sync: broker 3");
    }
    // The replica's log has its full size, so nothing shows that it is catching up.
    assert_answer(
        &snapshot,
        json!({}),
        Some(false),
        "[failed] Zones|!Copying|!catching up|!The copy fits",
    );
}

#[test]
fn a_healthy_state_fails_if_one_failure_would_stop_writes() {
    let (orders, racks) = (topic("orders", 2, &["1,2,3/1,2,3"]), "1,2=a 3=b");
    assert_answer(
        &orders,
        json!({"racks": "1=a 2=b 3=c", "controllers": [1, 2, 3]}),
        Some(true),
        "[passed] Zones|![warning]",
    );
    assert_answer(
        &orders,
        json!({"racks": racks, "controllers": []}),
        Some(false),
        "[failed] Zones: A power loss in zone a",
    );
    assert_answer(
        &orders,
        json!({"controllers": [1, 2]}),
        Some(false),
        "[failed] Quorum: Restarting broker 1 or 2",
    );
    assert_answer(
        &topic("orders", 3, &["1,2,3/1,2,3"]),
        json!({}),
        Some(false),
        "[failed] Replicas: Restarting",
    );
}

#[test]
fn a_plan_lists_unknown_racks_as_not_checked() {
    let plan =
        r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,4]}]}"#;
    let orders = topic("orders", 2, &["1,2,3/1,2,3", "2,3,4/2,3,4"]);
    assert_answer(&orders, json!({"plan": plan}), Some(true), "copy time, zones, logs.");
    assert_answer(
        &orders,
        json!({"plan": plan, "racks": "1=a 2=b 3,4=c"}),
        Some(true),
        "[passed] Zones",
    );
}

#[test]
fn a_pod_with_ephemeral_storage_restarts_as_a_replaced_broker() {
    let resources = read("transcripts/strimzi-ephemeral/kafka.yaml");
    assert_answer(&resources, json!({}), None, "starts with an empty disk|metadata log is deleted");
    // One fault beside the empty disk would lose records.
    let orders = topic("orders", 1, &["0,1/0,1", "1,2/1,2"])
        .replace("=false", "=true")
        .replace("Isr: 0,1", "Isr: 0");
    let restart = |resources: &str| answer(&[&orders, resources], json!({"restart": 1})).1;
    assert_eq!(restart(&resources), Some(false));
    assert_eq!(restart(&resources.replace("ephemeral", "persistent-claim")), Some(true));
}

//! A single controller, and a voter with a new directory id.

use serde_json::json;

use super::{assert_answer, healthy_snapshot, read, topic};

const OLD: &str = "b2xkLWRpcmVjdG9yeS1pZA";
const NEW: &str = "bmV3LWRpcmVjdG9yeS1pZA";

fn orders() -> String {
    topic("orders", 2, &["1,2,3/1,2,3"])
}

/// The three descriptions of a quorum that lists node 3 as a voter and as an observer, each with its directory id and the
/// age of its last fetch.
fn descriptions(
    (voter, voter_age): (&str, i64),
    (observer, observer_age): (&str, i64),
) -> [String; 3] {
    let table = format!(
        "NodeId DirectoryId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status
         2 AAAAAAAAAAAAAAAAAAAAAg 98 0 4 ms ago 4 ms ago Leader
         1 AAAAAAAAAAAAAAAAAAAAAQ 98 0 9 ms ago 9 ms ago Follower
         3 {voter} 98 0 {voter_age} ms ago {voter_age} ms ago Follower
         3 {observer} 98 0 {observer_age} ms ago {observer_age} ms ago Observer"
    );
    let status = format!(
        r#"LeaderId: 2
           MaxFollowerLag: 1
           MaxFollowerLagTimeMs: {voter_age}
           CurrentVoters: [{{"id": 1}}, {{"id": 2}}, {{"id": 3, "directoryId": "{voter}"}}]
           CurrentObservers: [{{"id": 3, "directoryId": "{observer}"}}]"#
    );
    let mut snapshot = healthy_snapshot();
    let quorum = &mut snapshot["quorum"]["value"];
    let now = quorum["voters"][1]["lastFetchTimestamp"].as_i64().unwrap();
    let member = |directory: &str, age: i64| {
        json!({"id": 3, "directoryId": directory, "logEndOffset": 98,
               "lastFetchTimestamp": now - age, "lastCaughtUpTimestamp": now - age})
    };
    quorum["voters"][2] = member(voter, voter_age);
    quorum["observers"] = json!([member(observer, observer_age)]);
    [orders() + &table, orders() + &status, snapshot.to_string()]
}

#[test]
fn a_replaced_voter_is_removed_with_its_old_directory_id() {
    let expected = format!(
        "Controller 3 has a new directory id|remove-controller --controller-id 3 --controller-directory-id {OLD}\
         |properties add-controller|Do not restart broker 1|!running and in sync|!Not fetching"
    );
    for text in descriptions((OLD, 30_000), (NEW, 100)) {
        assert_answer(&text, json!({"restart": 1}), Some(false), &expected);
        assert_answer(
            &text,
            json!({"down": [1]}),
            Some(false),
            "restore the majority|!remove-controller",
        );
    }
}

#[test]
fn the_observer_that_a_repair_leaves_needs_no_repair() {
    for text in descriptions((NEW, 100), (OLD, 30_000)) {
        assert_answer(&text, json!({"restart": 1}), Some(true), "!directory id");
    }
}

#[test]
fn a_missing_or_invalid_directory_id_has_to_be_looked_up() {
    let [.., snapshot] = descriptions(("$(date)", 30_000), (NEW, 100));
    for text in [snapshot.replace("directoryId", "other"), snapshot] {
        assert_answer(&text, json!({"restart": 1}), Some(false), "OLD_DIRECTORY_ID|!$(date)");
    }
}

#[test]
fn only_a_kraft_quorum_of_one_gets_the_warning() {
    let expected =
        "a single controller|Run three controllers|!no single event|!None for the settings";
    assert_answer(&(orders() + &read("five-brokers/status.txt")), json!({}), Some(true), expected);
    let three = json!({"controllers": [7, 8, 9]});
    assert_answer(&orders(), three, Some(true), "!single controller|no single event");
    let zookeeper = json!({"controllers": [9], "metadata": "zookeeper"});
    assert_answer(&orders(), zookeeper, Some(false), "!single controller|without a majority");
    assert_answer(&read("cases/two-single-nodes.yml"), json!({}), None, "a single controller");
    assert_answer(&read("files/cases/zookeeper.yaml"), json!({}), None, "!single controller");
}

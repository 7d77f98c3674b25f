//! A broker that has stopped fetching metadata, in each description of the quorum.

use highwater_cluster_check::cluster::{BrokerState, Risk};
use serde_json::{Value, json};

use super::{assert_answer, healthy_snapshot, played, topic};

const NOW: i64 = 1_798_880_400_000;

/// A node's id, and the milliseconds since its last fetch.
type Member = (u32, i64);

const CONTROLLERS: &[Member] = &[(101, 0), (102, 180), (103, 180)];

fn payments() -> String {
    topic("payments", 2, &["1,2,3/1,2,3", "2,3,1/2,3,1", "3,1,2/3,1,2"])
}

/// The first voter leads.
fn table(voters: &[Member], observers: &[Member], time: fn(i64) -> String) -> String {
    let mut text =
        "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n".to_owned();
    for (members, status) in
        [(&voters[..1], "Leader"), (&voters[1..], "Follower"), (observers, "Observer")]
    {
        for (id, age) in members {
            text += &format!("{id} 98 0 {0} {0} {status}\n", time(*age));
        }
    }
    text
}

fn timestamp(age: i64) -> String {
    (NOW - age).to_string()
}

fn snapshot(voters: &[Member], observers: &[Member]) -> Value {
    let member = |(id, age): &Member| json!({"id": id, "logEndOffset": 98, "lastFetchTimestamp": NOW - age, "lastCaughtUpTimestamp": NOW - age});
    let mut snapshot = healthy_snapshot();
    let quorum = &mut snapshot["quorum"]["value"];
    quorum["leader"] = json!(voters[0].0);
    quorum["voters"] = voters.iter().map(member).collect();
    quorum["observers"] = observers.iter().map(member).collect();
    snapshot
}

/// Each description has brokers 1, 2 and 3 in every ISR.
fn descriptions(voters: &[Member], observers: &[Member]) -> [String; 4] {
    [
        payments() + &table(voters, observers, timestamp),
        table(voters, observers, timestamp) + &payments(),
        payments() + &table(voters, observers, |age| format!("{age} ms ago")),
        snapshot(voters, observers).to_string(),
    ]
}

fn status(observers: &str) -> String {
    payments()
        + "LeaderId: 101\nMaxFollowerLag: 0\nCurrentVoters: [101,102,103]\nCurrentObservers: "
        + observers
}

#[track_caller]
fn assert_third_is_silent(text: &str) {
    for options in [json!({"restart": 2}), json!({"restart": 3}), json!({"replace": 1}), json!({})]
    {
        assert_answer(
            text,
            options,
            Some(false),
            "Broker 3 is listed as running, but does not fetch",
        );
    }
    let brokers = played(text, json!({"kafka": "4.4"})).brokers;
    let states = Vec::from_iter(brokers.iter().map(|broker| broker.state));
    assert_eq!(states, [BrokerState::Up, BrokerState::Up, BrokerState::Down], "{text}");
    assert!(brokers.iter().all(|broker| broker.restart != Risk::Safe), "{text}");
}

#[track_caller]
fn assert_restart_passes(text: &str) {
    assert_answer(text, json!({"restart": 1}), Some(true), "!does not fetch");
}

#[test]
fn an_observer_is_silent_after_the_fetch_timeout() {
    for text in descriptions(CONTROLLERS, &[(1, 180), (2, 180), (3, 2_000)]) {
        assert_restart_passes(&text);
    }
    for text in descriptions(CONTROLLERS, &[(1, 180), (2, 180), (3, 2_001)]) {
        assert_third_is_silent(&text);
    }
}

#[test]
fn a_silent_combined_node_is_down_although_the_quorum_can_spare_it() {
    for text in descriptions(&[(1, 0), (2, 180), (3, 7_000), (4, 180), (5, 180)], &[]) {
        assert_third_is_silent(&text);
    }
}

#[test]
fn a_broker_that_the_quorum_does_not_list_is_silent() {
    for text in descriptions(CONTROLLERS, &[(1, 180), (2, 180)]) {
        assert_third_is_silent(&text);
    }
    assert_third_is_silent(&status("[1,2]"));
    assert_third_is_silent(&status(r#"[{"id": 1}, {"id": 2}]"#));
    assert_restart_passes(&status("[1,2,3]"));
}

#[test]
fn a_status_does_not_hide_what_the_table_shows() {
    let table = table(CONTROLLERS, &[(1, 180), (2, 180), (3, 6_000)], timestamp);
    assert_third_is_silent(&(table + &status("[1,2,3]")));
}

#[test]
fn a_silent_observer_without_replicas_is_harmless() {
    // The second entry of broker 3 is that of its former disk.
    let observers = [(1, 180), (2, 180), (3, 180), (3, 90_000), (4, 200_000)];
    for text in descriptions(CONTROLLERS, &observers) {
        assert_restart_passes(&text);
    }
    let mut snapshot = snapshot(CONTROLLERS, &observers);
    let brokers = snapshot["brokers"]["value"].as_array_mut().unwrap();
    brokers.push(json!({"id": 4, "settings": brokers[0]["settings"]}));
    assert_restart_passes(&snapshot.to_string());
}

#[test]
fn a_plan_needs_a_target_that_fetches() {
    let plan = json!({"version": 1, "partitions": [{"topic": "payments", "partition": 0, "replicas": [1, 2, 4]}]});
    for (fourth, passes) in [((4, 180), true), ((4, 200_000), false), ((5, 180), false)] {
        let [text, ..] = descriptions(CONTROLLERS, &[(1, 180), (2, 180), (3, 180), fourth]);
        let options = json!({"plan": plan.to_string(), "kafka": "3.9"});
        let objection = if passes { "!The plan names" } else { "The plan names broker 4" };
        assert_answer(&text, options, Some(passes), objection);
    }
}

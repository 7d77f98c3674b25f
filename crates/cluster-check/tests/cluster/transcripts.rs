//! Within one transcript the later state counts, and a command outdates the output above it.

use serde_json::{Value, json};

use super::{answer, assert_answer, topic};

const DESCRIBE: &str = "$ kafka-topics.sh --bootstrap-server b:9092 --describe\n";

fn restart() -> Value {
    json!({"restart": 1, "kafka": "3.9", "writeRates": "6MB/s"})
}

fn orders(isr: &str) -> String {
    format!("{DESCRIBE}{}", topic("orders", 2, &[format!("1,2,3/{isr}")]))
}

fn alter(entity: &str, change: &str) -> String {
    let (kind, name) = entity.split_once(' ').unwrap();
    format!(
        "$ kafka-configs.sh --alter --entity-type {kind}s --entity-name {name} {change}\nCompleted updating config for {entity}.\n"
    )
}

fn quorum(silent_for: u64) -> String {
    let last = 9000 - silent_for;
    format!(
        "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n\
         1 7 0 9000 9000 Leader\n2 7 0 9000 9000 Follower\n3 7 0 {last} {last} Follower\n"
    )
}

#[test]
fn the_later_of_two_states_counts() {
    let (whole, shrunk) = (orders("1,2,3"), orders("1,2"));
    let listed = |minimum| {
        format!(
            "Dynamic configs for topic orders are:\n  min.insync.replicas={minimum} sensitive=false synonyms={{}}\n"
        )
    };
    let brokers = |ids| format!("$ zookeeper-shell.sh z:2181 ls /brokers/ids\n{ids}\n");
    let kcat = |controller| {
        format!("{}\n", json!({"originating_broker": {}, "controllerid": controller, "topics": []}))
    };
    let failure = "$ kafka-metadata-quorum.sh describe --replication\njava.util.concurrent.TimeoutException\n".to_owned();
    for (good, bad) in [
        (whole.clone(), shrunk.clone()),
        (whole.replace(DESCRIBE, ""), shrunk.replace(DESCRIBE, "")),
        (whole.clone(), whole.replace("replicas=2", "replicas=3")),
        (listed(2), listed(3)),
        (whole.clone(), listed(3)),
        (quorum(0), quorum(5000)),
        (quorum(0), failure),
        (brokers("[1, 2, 3]"), brokers("[1, 2]")),
        (kcat(1), kcat(-1)),
    ] {
        assert_answer(&format!("{whole}{bad}{good}"), restart(), Some(true), "can be restarted");
        assert_answer(
            &format!("{whole}{good}{bad}"),
            restart(),
            Some(false),
            "!can be restarted now.",
        );
        // Separate files have no order.
        for files in [[&whole, &bad, &good], [&whole, &good, &bad]] {
            let (said, passes) = answer(&files.map(String::as_str), restart());
            assert_ne!(passes, Some(true), "{files:?}\n{said}");
        }
    }
}

#[test]
fn a_broker_that_has_left_one_isr_may_have_left_those_that_were_not_described_again() {
    let clicks = |isr| topic("clicks", 1, &[format!("1,2,3/{isr}")]);
    let earlier = orders("1,2,3") + &clicks("1,2,3");
    assert_answer(
        &format!("{earlier}{}", clicks("1,2")),
        restart(),
        Some(false),
        "Broker 3 is in the ISR of orders-0, but a later output",
    );
    assert_answer(&format!("{earlier}{}", clicks("2,1,3")), restart(), Some(true), "!later output");
}

#[test]
fn two_clusters_are_not_one_transcript() {
    let other = orders("1,2,3").replace("c2FtcGxl", "b3RoZXIt");
    assert_answer(&(orders("1,2") + &other), restart(), None, "orders-0 is in another state");
}

#[test]
fn a_change_needs_a_later_description() {
    let whole = orders("1,2,3");
    for change in [
        &alter("topic orders", "--add-config min.insync.replicas=3"),
        &alter("topic orders", "--delete-config min.insync.replicas"),
        &alter("topic orders", "--add-config-file new.properties"),
        &alter("topic $name", "--add-config unclean.leader.election.enable=true"),
        &alter("broker 2", "--add-config min.insync.replicas=2"),
        "Completed updating config for topic orders.\n",
        "Successfully started partition reassignment for orders-0\n",
        "Successfully completed leader election (UNCLEAN) for partitions orders-0\n",
        "Broker 3 is no longer registered.\n",
        "$ kafka-topics.sh --bootstrap-server b:9092 --alter --topic orders --partitions 6\n",
        "$ kafka-reassign-partitions.sh --reassignment-json-file plan.json \\\n  --execute\n",
        "$ kafka-leader-election.sh --election-type unclean --all-topic-partitions\n",
        "$ kafka-features.sh --bootstrap-server b:9092 upgrade --release-version 3.9\n",
        "$ kafka-cluster.sh unregister --id 3\n",
        "$ kubectl apply -f kafka.yaml\n",
        "$ docker restart kafka-3\n",
    ] {
        assert_answer(&format!("{whole}{change}"), restart(), Some(false), "[not known] Input");
        assert_eq!(answer(&[change, &whole], restart()).1, Some(false), "{change}");
        assert_answer(
            &format!("{whole}{change}{whole}"),
            restart(),
            Some(true),
            "can be restarted",
        );
    }
}

#[test]
fn a_change_that_decides_nothing_needs_no_later_description() {
    for change in [
        &alter("topic orders", "--add-config retention.ms=1000"),
        &alter("topic orders", "--add-config min.insync.replicas=2"),
        &alter("user app", "--add-config producer_byte_rate=1"),
        "$ kafka-topics.sh --create --if-not-exists --topic orders\n",
        "$ kafka-topics.sh --create --topic test\nCreated topic test.\n$ kafka-topics.sh --delete --topic test\n",
        "$ kafka-leader-election.sh --election-type preferred --all-topic-partitions\n",
        "$ kafka-features.sh upgrade --release-version 3.9 --dry-run\n",
    ] {
        assert_answer(&(orders("1,2,3") + change), restart(), Some(true), "can be restarted");
    }
}

#[test]
fn a_completed_reassignment_outdates_a_description_that_may_show_it_running() {
    let (whole, copying) = (orders("1,2,3"), topic("orders", 2, &["1,2,3,4/1,2,3"]));
    let shrinking =
        whole.replace("Isr: 1,2,3", "Isr: 1,2,3\tAdding Replicas: \tRemoving Replicas: 3");
    for completed in [
        "Reassignment of partition orders-0 is completed.\n",
        "Reassignment of partition [orders,0] completed successfully\n",
    ] {
        for running in [&copying, &shrinking] {
            let below = format!("{running}{completed}");
            assert_answer(&below, restart(), Some(false), "changes the cluster");
            assert_answer(&(below + &whole), restart(), Some(true), "can be restarted");
        }
        assert_answer(&format!("{whole}{completed}"), restart(), Some(true), "can be restarted");
        let of_other_topic = completed.replace("orders", "audit");
        assert_answer(&(of_other_topic + &whole), restart(), Some(false), "changes the cluster");
    }
}

#[test]
fn a_removed_voter_needs_a_later_description_of_the_quorum() {
    let removed = format!(
        "{}{}$ kafka-metadata-quorum.sh remove-controller --controller-id 3\n",
        orders("1,2,3"),
        quorum(0)
    );
    assert_answer(&removed, restart(), Some(false), "changes the cluster");
    let two_voters = quorum(0).replace("3 7 0 9000 9000 Follower", "3 7 0 9000 9000 Observer");
    assert_answer(
        &(removed + &two_voters),
        restart(),
        Some(false),
        "Do not restart broker 1|!changes the cluster",
    );
}

#[test]
fn only_a_confirmed_command_lifts_a_throttle() {
    let set = |rate| {
        alter("broker 1", &format!("--add-config follower.replication.throttled.rate={rate}"))
    };
    let throttled = orders("1,2,3")
        .replace("Configs: ", "Configs: follower.replication.throttled.replicas=*,")
        + &set(1_000_000);
    let raised = set(90_000_000);
    for (later, passes) in [
        ("", false),
        (raised.split("Completed").next().unwrap(), false),
        (&raised, true),
        (&alter("topic orders", "--delete-config follower.replication.throttled.replicas"), true),
        ("Dynamic configs for broker 1 are:\n", true),
        ("Clearing broker-level throttles on brokers 2,3\n", false),
        ("Clearing topic-level throttles on topic orders\n", true),
        (
            "$ kafka-configs.sh --describe --broker 1 | grep -v rate\nDynamic configs for broker 1 are:\n",
            false,
        ),
        // The tool of some releases withholds the rate.
        (
            "Dynamic configs for broker 1 are:\n  follower.replication.throttled.rate=null sensitive=true synonyms={}\n",
            false,
        ),
    ] {
        assert_answer(&format!("{throttled}{later}"), restart(), Some(passes), "Throttles");
    }
    // The cluster may still have a default rate.
    let cleared = throttled + "Clearing broker-level throttles on brokers 1,2,3\n";
    assert_answer(&cleared, restart(), Some(false), "[not known] Throttles|!1 MB/s");
}

#[test]
fn a_default_throttle_applies_from_3_9() {
    let text = orders("1,2,3")
        .replace("Configs: ", "Configs: follower.replication.throttled.replicas=*,")
        + "Default configs for brokers in the cluster are:\n  follower.replication.throttled.rate=1000000 sensitive=false synonyms={}\n\
           Dynamic configs for broker 1 are:\n";
    for (release, passes) in [("3.8", true), ("3.9", false)] {
        assert_answer(
            &text,
            json!({"restart": 1, "kafka": release, "writeRates": "6MB/s"}),
            Some(passes),
            "Throttles",
        );
    }
}

#[test]
fn an_option_that_contradicts_the_input_fails_a_planned_change() {
    let features =
        "Feature: metadata.version SupportedMaxVersion: 3.9-IV0 FinalizedVersionLevel: 3.9-IV0\n";
    let racks =
        String::from_iter((1..=3).map(|id| format!("b:9092 (id: {id} rack: az{id}) -> (\n)\n")));
    let text = format!("{}{}{features}{racks}", orders("1,2,3"), quorum(0));
    for (name, value, flag) in [
        ("controllers", json!([1, 2, 3, 4, 5]), Some("--controllers")),
        ("controllers", json!([]), Some("--separate-controllers")),
        ("controllers", json!([3, 2, 1]), None),
        ("metadata", json!("zookeeper"), Some("--metadata")),
        ("kafka", json!("3.7"), Some("--kafka")),
        ("kafka", json!("3.9.1"), None),
        ("racks", json!("1,2=a 3=b"), Some("--racks")),
        ("racks", json!("1=a 2=b 3=c"), None),
    ] {
        let expected = flag.map_or("can be restarted".to_owned(), |flag| format!("; {flag})."));
        assert_answer(&text, json!({"restart": 1, name: value}), Some(flag.is_none()), &expected);
    }
    assert_answer(&text, json!({"kafka": "4.1"}), Some(true), "!disagree");
}

use std::rc::Rc;

use highwater_cluster_check::files::examples::COMPOSE;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::outcome::Completion;
use highwater_scenario::sweep::Position;
use highwater_scenario::{ScriptEnd, Timeline};

use super::{assert_fails, assert_says, sections};

const SEPARATE: &str = include_str!("cases/separate.yaml");
const ZOOKEEPER: &str = include_str!("cases/zookeeper.yaml");
const HEREDOC: &str = include_str!("cases/heredoc.txt");
const SINGLE: &str = "services:\n  k:\n    image: apache/kafka\n";

fn scenario(text: &str) -> String {
    sections(text).remove(0).scenario.unwrap()
}

#[track_caller]
fn assert_setup(text: &str, part: &str) {
    assert!(scenario(text).contains(part), "no `{part}` in:\n{}", scenario(text));
}

#[test]
fn a_file_becomes_its_cluster() {
    assert_setup(
        COMPOSE,
        "brokers=1,2,3 kafka=4.1 controllers=3 quorum=static process.roles=broker,controller broker.rack=east,east,west\nown-cluster\ntopic orders partitions=1 rf=3 min.insync.replicas=2 ",
    );
    assert_setup(
        SEPARATE,
        "brokers=101,205 kafka=3.9 controllers=1 quorum=static\nown-cluster\ntopic orders partitions=1 rf=1 min.insync.replicas=1 ",
    );
    assert_setup(
        ZOOKEEPER,
        "brokers=1001,1002,1003 kafka=0.10 controllers=3\nown-cluster\ntopic clicks partitions=1 rf=2 min.insync.replicas=1 unclean.leader.election.enable=true",
    );
    assert_setup(
        HEREDOC,
        "brokers=1,2 kafka=4.4 controllers=1 quorum=dynamic process.roles=broker,controller\nown-cluster\ntopic lab partitions=1 rf=2 min.insync.replicas=2 ",
    );
}

#[test]
fn assumptions_and_ineffective_settings_are_named() {
    assert_says(
        SEPARATE,
        &[
            "this image: KAFKA_MIN_INSYNC_REPLICAS",
            "follows the controllers",
            "value for KAFKA_CFG_BROKER_RACK",
            "env_file",
        ],
    );
    assert_says(ZOOKEEPER, &["kafka=1001", "Not Kafka nodes: manager, zk"]);
    assert_says(
        HEREDOC,
        &["names no Kafka version", "groups won't work", "A quorum of 1", "every replica"],
    );
    assert_says(&COMPOSE.replace("FACTOR: 3", "FACTOR: 4"), &["creating the topic fails"]);
    let one_differs = format!("{COMPOSE}      KAFKA_MIN_INSYNC_REPLICAS: 1\n");
    assert_says(&one_differs, &["nodes differ in min.insync.replicas", "replicas=1,"]);
}

#[test]
fn with_elr_the_controllers_minimum_applies() {
    let text = SEPARATE.replace("KAFKA_MIN", "KAFKA_CFG_MIN");
    assert_setup(&text, "min.insync.replicas=2");
    assert_setup(&text.replace("3.9", "4.1"), "min.insync.replicas=1");
}

#[test]
fn a_minimum_that_only_the_brokers_set_stays_inherited() {
    assert_setup(
        &SEPARATE.replace("KAFKA_MIN", "KAFKA_CFG_MIN"),
        "quorum=static min.insync.replicas=2",
    );
}

#[test]
fn the_tag_gives_the_version() {
    for (image, release) in [
        ("apache/kafka-native:4.0.0", "4.0"),
        ("registry:5000/apache/kafka:4.1.1@sha256:00", "4.1"),
        ("confluentinc/cp-kafka:3.3.1", "0.11"),
        ("confluentinc/cp-kafka:5.0.0", "2.0"),
        ("confluentinc/cp-server:6.2.1", "2.8"),
        ("confluentinc/cp-kafka:7.7.0.arm64", "3.7"),
        ("bitnami/kafka:2-debian-10", "2.8"),
        ("wurstmeister/kafka:0.10.1.0-2", "0.10"),
        ("quay.io/strimzi/kafka:0.40.0-kafka-3.6.1", "3.6"),
    ] {
        let text = SINGLE.replace("apache/kafka", image);
        assert_says(&text, &[&format!("Kafka {release} cluster")]);
        assert_setup(&text, &format!("kafka={release}"));
    }
}

#[test]
fn a_file_copied_from_a_page_is_the_same_cluster() {
    let captioned = format!("compose.yaml:\n{COMPOSE}").replace('\n', "\n    ");
    assert_eq!(scenario(&captioned), scenario(COMPOSE));
    let flat: Vec<_> = HEREDOC.lines().map(str::trim).collect();
    assert_eq!(scenario(&flat.join("\n")), scenario(HEREDOC));
    assert_eq!(scenario(ZOOKEEPER.split_once("services:").unwrap().1), scenario(ZOOKEEPER));
}

#[test]
fn two_clusters_stay_apart() {
    let text = format!(
        "{ZOOKEEPER}  target:\n    image: bitnami/kafka:3.1\n    environment: [KAFKA_ZOOKEEPER_CONNECT=zk:2181/b]"
    );
    assert_eq!(sections(&text).iter().map(|it| it.nodes.len()).collect::<Vec<_>>(), [3, 1]);
}

#[test]
fn a_damaged_file_is_an_error() {
    let with = |from, to| format!("$ cat compose.yaml\n{}", COMPOSE.replace(from, to));
    assert_fails(&with("ID: 2", "ID: two"), 20, "node.id");
    assert_fails(&with("ID: 2", "ID: 1"), 20, "the id 1");
    assert_fails(&with("FACTOR: 3", "FACTOR: 0"), 6, "replication.factor");
    assert_fails(&with("  kafka-2:", "  kafka-1:"), 16, "duplicate key");
    assert_fails(&with("  kafka-3:", "kafka-3:"), 23, "services key");
    assert_fails(&with("  kafka-3:", "kafka 3"), 23, "YAML");
    assert_fails(&format!("{SINGLE}stray:\n  image:"), 5, "services key");
    assert_fails(&SEPARATE.replace("ID=101", "ID: 101"), 11, "NAME=value");
    assert_fails("services:\n  db:\n    image: postgres", 1, "no Kafka broker");
}

#[test]
fn aliases_cannot_expand_without_limit() {
    let doubling: String = (0..60).map(|n| format!("&a{} [*a{n}, *a{n}], ", n + 1)).collect();
    assert_fails(&format!("x: [&a0 x, {doubling}]\n{SINGLE}"), 1, "1 MiB");
    assert_fails(&format!("x: &a [*a]\n{SINGLE}"), 1, "recursive");
}

#[test]
fn every_slider_position_and_every_failure_plays() {
    let failures: Vec<_> = Failure::all().collect();
    for (shift, file) in [COMPOSE, SEPARATE, ZOOKEEPER, HEREDOC, SINGLE].into_iter().enumerate() {
        let own = scenario(file);
        let moved = failures.iter().cycle().skip(shift).zip(Position::all().map(Some));
        for (failure, position) in failures.iter().map(|it| (it, None)).chain(moved) {
            let text = failure.on(&Scenario::parse(&own).unwrap()).to_string();
            let scenario = Rc::new(Scenario::parse(&text).expect(&text));
            let settings = position.map(|it| it.apply(&scenario, &Settings::NONE));
            let timeline = Timeline::run(scenario, settings.unwrap_or_default()).unwrap();
            // These disks also hold the metadata log, and the engine does not model its loss.
            let empties_controllers =
                own.contains("broker,controller") && text.contains("replace-disk");
            match timeline.script_end() {
                ScriptEnd::Refused { refusal, .. } if empties_controllers => {
                    assert!(
                        refusal
                            .message(&NodeIds::default())
                            .contains("could lose committed metadata")
                    );
                    assert_eq!(timeline.completion(), Completion::EndedEarly);
                    continue;
                }
                end => assert_eq!(*end, ScriptEnd::Finished, "{position:?}\n{text}"),
            }
            assert!(timeline.is_live());
        }
    }
}

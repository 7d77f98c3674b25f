//! Inherited settings, controllers, definitions of clusters, and formats that are refused.

use serde_json::json;

use super::{answer, assert_answer, read, topic};

fn case(name: &str) -> String {
    read(&format!("cases/{name}"))
}

#[test]
fn a_header_without_a_minimum_shows_the_default_only_if_the_tool_lists_inherited_values() {
    let (text, restart) = (case("default-minimum.txt"), || json!({"restart": 1}));
    let without_elr = text.replace("\tElr: \tLastKnownElr: ", "");
    for text in
        [&text, &without_elr, text.split_once('\n').unwrap().1, &case("default-min-isr.txt")]
    {
        assert_answer(text, restart(), Some(true), "assumed to have the same min.insync.replicas");
    }
    assert_answer(
        &without_elr.replace("--bootstrap-server", "--zookeeper"),
        restart(),
        Some(false),
        "if min.insync.replicas=3",
    );
    assert_answer(&text, json!({"restart": 1, "minIsr": 3}), Some(false), "Do not restart");
    assert_answer(
        &format!("{text}broker.id=2\nmin.insync.replicas=3\n"),
        restart(),
        Some(false),
        "min.insync.replicas=3",
    );
}

#[test]
fn a_separate_controller_can_be_restarted_while_a_majority_is_left() {
    let text = case("controller.txt");
    assert_answer(
        &text,
        json!({"restart": 8}),
        Some(false),
        "Do not restart controller 8|Not fetching metadata: controller 9",
    );
    assert_answer(&text, json!({"restart": 9}), Some(true), "Controller 9 can be restarted");
    assert_answer(
        &text.replace("1789999400000", "1789999999900"),
        json!({"restart": 8}),
        Some(true),
        "can be restarted",
    );
    assert_answer(&text, json!({"restart": 10}), None, "node 10 has no replicas");
    let unobserved = topic("orders", 2, &["1,2,3/1,2,3"]);
    assert_answer(
        &unobserved,
        json!({"restart": 8, "controllers": [7, 8, 9]}),
        Some(false),
        "not known to be safe",
    );
}

#[test]
fn a_separate_controller_decides_on_unclean_elections() {
    let (text, options) = (
        case("controller-unclean.txt"),
        || json!({"kafka": "4.4", "elr": true, "controllers": []}),
    );
    assert_answer(
        &text,
        options(),
        Some(false),
        "unclean.leader.election.enable on the controllers|--bootstrap-controller",
    );
    let own = text.replace("{DEFAULT_CONFIG:unclean", "{DYNAMIC_TOPIC_CONFIG:unclean");
    assert_answer(&own, options(), Some(false), "!on the controllers");
    let controller = format!(
        "{text}All configs for broker 9 are:\n  unclean.leader.election.enable=true sensitive=false synonyms={{}}\n"
    );
    assert_answer(
        &controller,
        options(),
        Some(false),
        "!on the controllers|set unclean.leader.election.enable to false",
    );
    assert_answer(
        &text,
        json!({"kafka": "3.9 zookeeper", "controllers": []}),
        Some(false),
        "!on the controllers",
    );
    assert_answer(
        &case("kraft-3.6-offline.txt"),
        json!({"kafka": "3.6", "controllers": [1]}),
        Some(false),
        "no leader for orders-0|!transient",
    );
}

#[test]
fn an_unknown_minimum_is_not_overwritten_where_a_higher_one_is_right() {
    assert_answer(
        &case("five-replicas.txt"),
        json!({}),
        Some(false),
        "check the current value first|!--alter",
    );
    assert_answer(
        &case("five-replicas.txt"),
        json!({"minIsr": 1}),
        Some(true),
        "--add-config min.insync.replicas=2",
    );
}

#[test]
fn commands_are_those_of_the_release() {
    for (kafka, expected) in [
        (
            "2.4",
            "kafka-configs.sh --zookeeper localhost:2181 --alter|partitions.sh --zookeeper|!--describe --all",
        ),
        (
            "2.5",
            "kafka-configs.sh --bootstrap-server localhost:9092 --alter|partitions.sh --zookeeper|--describe --all",
        ),
        ("2.6", "!--zookeeper"),
    ] {
        let (said, passes) =
            answer(&[&case("commands-2.4.txt")], json!({"kafka": kafka, "minIsr": 1}));
        assert!(passes.is_some(), "{said}");
        assert_answer(
            &case("commands-2.4.txt"),
            json!({"kafka": kafka, "minIsr": 1}),
            passes,
            expected,
        );
    }
}

#[test]
fn server_properties_speak_for_their_own_broker() {
    let text = case("properties.txt");
    assert_answer(
        &text,
        json!({"restart": 1}),
        Some(false),
        "server.properties|if min.insync.replicas=3",
    );
    let shown = topic("orders", 2, &["1,2,3/1,2,3"]);
    let files = "# broker 1\nbroker.id=1\nmin.insync.replicas=2\nbroker.id = 2\n\n# stricter\nmin.insync.replicas = 3\n";
    assert_answer(
        &format!("{shown}{files}"),
        json!({"restart": 1}),
        Some(false),
        "Broker 2 has min.insync.replicas=3",
    );
    assert_answer(
        &format!("{shown}log.dirs=/data\nmin.insync.replicas=3\n"),
        json!({}),
        None,
        "line 3|no broker.id",
    );
    let alone = "node.id=1\nprocess.roles=broker,controller\ncontroller.quorum.voters=1@a:9093,\\\n  2@b:9093,3@c:9093\n\
        default.replication.factor=3\nmin.insync.replicas=3\nssl.key.password=secret\n";
    assert_answer(
        alone,
        json!({}),
        None,
        "Assumed: A 3-broker|combined|(assumed)|with the same settings: 2, 3|min.insync.replicas=3|!secret",
    );
}

#[test]
fn strimzi_defines_a_cluster_and_the_defaults_of_topics() {
    let text = case("strimzi.yaml");
    assert_answer(
        &text,
        json!({}),
        None,
        "A 3-broker Kafka 4.0|combined mode|replication factor 3, min.insync.replicas=2",
    );
    let degraded = format!("{text}---\n{}", topic("orders", 1, &["0,1,2/0,1"]));
    assert_answer(
        &degraded,
        json!({"restart": 1}),
        Some(false),
        "Do not restart broker 1|without a majority",
    );
    let old = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec:\n  kafka:\n    version: 3.6.1\n    replicas: 2\n  zookeeper:\n    replicas: 3\n";
    assert_answer(old, json!({}), None, "A 2-broker Kafka 3.6|3-node ZooKeeper");
    assert_answer(
        &case("strimzi-default-replicas.yaml"),
        json!({}),
        Some(false),
        "partitions 3, replicas 1",
    );
}

#[test]
fn compose_files_follow_their_images() {
    for (name, expected) in [
        ("offsets-minimum.yaml", "Consumer groups never work"),
        ("offsets-below-min-isr.yml", "Consumer groups never work"),
        ("bitnami-offsets-default.yml", "coordinator"),
        ("apache-heap-only.yml", "A 1-broker|!__consumer_offsets|!does not start"),
        ("apache-one-variable.yml", "Kafka does not start in kafka.|replaces the whole default"),
        ("apache-with-zookeeper.yml", "Kafka does not start in k1.|can't use ZooKeeper"),
        ("two-single-nodes.yml", "source  broker 1|target  broker 1"),
    ] {
        assert_answer(&case(name), json!({}), None, expected);
    }
    assert_answer(
        &case("offsets-minimum.yaml").replace("7.4.0", "7.7.0"),
        json!({}),
        None,
        "!never work",
    );
}

#[test]
fn two_states_of_a_partition_name_both_lines_unless_one_is_later() {
    let text = case("before-after.txt");
    assert_answer(
        &text,
        json!({}),
        Some(false),
        "Under-replicated: tickets-0|Apparently down: broker 3",
    );
    let repeated =
        topic("t", 1, &["1,2/1,2"]) + "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1\n";
    assert_answer(&repeated, json!({}), None, "line 3: t-0 is in another state than on line 2;");
    let (first, second) = text.split_once("$ docker stop node3\n").unwrap();
    assert!(
        answer(&[first, second], json!({}))
            .0
            .contains("line 2: tickets-0 is in another state than on line 2 of an earlier input")
    );
}

#[test]
fn an_unknown_format_gets_the_list_of_known_ones() {
    let rows = case("table.txt").split_once('\n').unwrap().1.to_owned();
    for text in [
        case("table.txt"),
        case("table-epoch.txt"),
        rows,
        "PARTITION LEADER\n0 1\n1 2\n".into(),
        "hello".into(),
        String::new(),
    ] {
        assert_answer(&text, json!({}), None, "Highwater reads kafka-topics.sh --describe");
    }
}

#[test]
fn other_evidence_in_the_input_prevents_an_all_clear() {
    let healthy = topic("orders", 2, &["1,2,3/1,2,3"]);
    assert_answer(&healthy, json!({"restart": 2}), Some(true), "can be restarted now");
    let pool = |name, roles, count| {
        format!(
            "---\napiVersion: v1\nkind: KafkaNodePool\nmetadata:\n  name: {name}\nspec:\n  replicas: {count}\n  roles: [{roles}]\n"
        )
    };
    for (more, expected) in [
        (pool("a", "controller, broker", 1) + &pool("b", "broker", 2), "which nodes are controllers|kafka-metadata-quorum.sh"),
        ("node.id=1\nprocess.roles=broker,controller\n".into(), "which nodes are controllers"),
        ("broker.id=1\nmin.insync.replicas: 3\n".into(), "Broker 1 has min.insync.replicas=3"),
        ("[2026-01-01 10:00:10,000] INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2.".into(), "may not show that fault yet"),
        ("PARTITION  LEADER  REPLICAS\n0  2  [2]\n".into(), "topics may be missing"),
    ] {
        assert_answer(&(healthy.clone() + &more), json!({"restart": 2}), Some(false), expected);
    }
}

#[test]
fn one_servers_file_is_not_taken_for_the_whole_cluster() {
    assert_answer(
        "broker.id=7\nzookeeper.connect=a:1,b:1,c:1\n",
        json!({}),
        None,
        "A 3-broker|!more than there are brokers|!image",
    );
    let dynamic = "node.id=1\nprocess.roles=broker,controller\ncontroller.quorum.bootstrap.servers=a:1,b:1,c:1\n";
    assert_answer(dynamic, json!({}), None, "3-node controller quorum in combined mode");
}

#[test]
fn a_command_or_a_remark_can_show_that_something_is_missing() {
    for (line, passes) in [
        ("$ kafka-topics.sh --bootstrap-server a:9092 --describe | head -3", false),
        ("$ kafka-topics.sh --bootstrap-server a:9092 \\\n  --describe | tail -n 3", false),
        ("$ kafka-topics.sh --bootstrap-server a:9092 --describe | tee topics.txt", true),
        ("Show more (412 lines)", false),
        ("나머지 토픽은 너무 길어서 뺐습니다", false),
        ("kafka.service: Main process exited, code=killed, status=9/KILL", false),
        ("kafka-3 0/1 CrashLoopBackOff 5 3d", false),
    ] {
        let text = format!("{line}\n{}", topic("orders", 2, &["1,2,3/1,2,3"]));
        assert_eq!(super::report(&text, json!({"restart": 2})).passes, passes, "{line}");
    }
}

#[test]
fn a_broker_that_zookeeper_does_not_list_is_down() {
    let shell = "$ zookeeper-shell.sh localhost:2181 ls /brokers/ids\nConnecting to localhost:2181\n\nWATCHER::\n";
    for (lines, passes) in [
        (format!("{shell}[1, 2, 3]"), true),
        (format!("{shell}[1, 2]"), false),
        ("$ zookeeper-shell.sh zk:2181 ls /brokers/ids | tail -1\n[1, 2]".to_owned(), false),
        ("$ echo 'ls /brokers/ids' | zookeeper-shell.sh zk:2181\n[1, 2]".to_owned(), false),
        ("$ zookeeper-shell.sh zk:2181 ls /brokers/ids/3\n[]".to_owned(), true),
        (format!("{shell}[1, 2, 3]\n{shell}[1, 2]"), false),
        ("[zk: localhost:2181(CONNECTED) 0] ls /brokers/ids\n[2, 1]".to_owned(), false),
        ("ls /brokers/ids\n[1, 2]".to_owned(), false),
        (
            "$ zookeeper-shell.sh localhost:2181 ls /brokers/topics/orders/partitions\n[0]"
                .to_owned(),
            true,
        ),
    ] {
        let text = format!("{}{lines}\n", topic("orders", 2, &["1,2,3/1,2,3"]));
        assert_eq!(super::report(&text, json!({"restart": 2})).passes, passes, "{lines}");
    }
}

#[test]
fn a_list_without_its_command_that_lacks_a_broker_prevents_an_all_clear() {
    let report = |list: &str| {
        let text = format!("{list}\n{}", topic("orders", 2, &["1,2,3/1,2,3"]));
        super::report(&text, json!({"restart": 2}))
    };
    let doubtful = report("Connecting to localhost:2181\n[1, 2]");
    assert!(!doubtful.passes);
    let expected = "Line 2 may be ZooKeeper's list of running brokers, and lacks broker 3.";
    assert!(doubtful.headline.contains(expected), "{}", doubtful.headline);
    for list in ["[1, 2, 3]", "[3,2,1,7]", "[7]", "[]"] {
        assert!(report(list).passes, "{list}");
    }
}

mod large {
    use super::*;

    #[test]
    fn a_flood_of_other_text_is_refused_or_leaves_a_gap() {
        let healthy = topic("orders", 2, &["1,2,3/1,2,3"]);
        let lines = healthy.clone() + &"a\n".repeat(1_000_001);
        let error = crate::cluster::analysis(&lines, json!({}))
            .err()
            .unwrap()
            .say(highwater_messages::Lang::En);
        assert!(error.starts_with("line 1000003: more than 1,000,000 lines"), "{error}");
        let words = healthy + &"a ".repeat(17 << 20);
        assert!(!crate::cluster::report(&words, json!({"restart": 1})).passes);
    }
}

//! Other formats, and damaged input.

use highwater_cluster_check::cluster::Risk;
use highwater_cluster_check::read_plan;
use highwater_cluster_input::paste;
use highwater_messages::Lang;
use serde_json::json;

use super::{analysis, read, report, topic};

#[test]
fn the_same_partition_in_every_format() {
    for text in [
        "topic: t\tpartition: 0\tleader: 1\treplicas: 1,2\tisr: 1",
        "Topic: t TopicId: abc Partition: 0 Leader: 1 Replicas: 1, 2 Isr: 1 MarkedForDeletion: true",
        "Topic: tPartition: 0Leader: 1Replicas: 1,2Isr: 1Elr: N/ALastKnownElr: N/A",
        "Topic: t Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1  <-- here\nLeader: the broker that takes writes",
        r#"  "\tTopic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1","#,
        "host: topic \"t\" with 1 partitions:\nhost: partition 0, leader 1, replicas: 1,2, isrs: 1, Broker: Replica not available",
    ] {
        let paste = paste::read(text).expect(text);
        let partition = &paste.topics[0].described.partitions[0];
        assert_eq!(
            (partition.leader, &partition.replicas[..], &partition.isr[..]),
            (Some(1), &[1, 2][..], &[1][..])
        );
    }
}

#[test]
fn the_same_minimum_in_every_format() {
    let state = topic("t", 1, &["1,2/1,2"]).replace("min.insync.replicas=1,", "");
    for text in [
        "Configs for topics:t are retention.ms=1,min.insync.replicas=2",
        "Default configs for brokers in the cluster are:\n min.insync.replicas=2 sensitive=false synonyms={DEFAULT_CONFIG:\nmin.insync.replicas=1}",
        "apiVersion: v1\nitems:\n- kind: KafkaTopic\n  spec:\n    topicName: t\n    config: {min.insync.replicas: '2'}\nkind: List\n$ ",
        r#"{"apiVersion":"v1","kind":"KafkaTopic","metadata":{"name":"t"},"spec":{"config":{"min.insync.replicas":2}}}"#,
    ] {
        assert_eq!(
            report(&format!("{state}{text}"), json!({"kafka": "3.9"})).brokers[0].restart,
            Risk::StopsWrites,
            "{text}"
        );
    }
}

#[test]
fn a_line_can_be_wrapped_at_any_column() {
    let text = topic("orders", 2, &["101,102,103/101,103", "102,103,101/102"]);
    let expected = paste::read(&text).unwrap();
    for width in 20..200 {
        let lines: Vec<&[u8]> =
            text.lines().flat_map(|line| line.as_bytes().chunks(width)).collect();
        let wrapped = String::from_utf8(lines.join(&b'\n')).unwrap();
        assert_eq!(paste::read(&wrapped).as_ref(), Ok(&expected), "{wrapped}");
    }
    let plan = read("cases/typo.json");
    assert_eq!(read_plan(&format!("{}\n{}", &plan[..77], &plan[77..])), read_plan(&plan));
}

#[test]
fn a_damaged_line_is_never_skipped() {
    let whole = topic("a", 2, &["1,2,3/1,2,3"]);
    let line = "Topic: b\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1";
    let heads = ("Topic:".len()..line.len() - 2).map(|end| &line[..end]);
    for damaged in heads.chain((1..=line.find("Isr").unwrap()).map(|start| &line[start..])) {
        assert_eq!(
            paste::read(&format!("{whole}{damaged}")).expect_err(damaged).line,
            3,
            "{damaged}"
        );
    }
    assert!(paste::read(&(whole.clone() + &line.replace(':', " "))).is_err());
    for gap in
        ["...", "[10:00] ERROR TimeoutException", "Error while executing topic command : Timed out"]
    {
        assert!(!report(&format!("{whole}{gap}"), json!({"restart": 1})).passes);
    }
    assert!(read_plan(read("cases/generate.json").split("Proposed").next().unwrap()).is_err());
}

#[test]
fn invalid_options_and_oversized_inputs_are_refused() {
    let healthy = read("cases/healthy.txt");
    for (text, options, message) in [
        (
            "Topic: t PartitionCount: 500001 ReplicationFactor: 3 Configs:",
            json!({}),
            "500,000 partitions",
        ),
        ("kind: &a KafkaTopic\nspec: *a", json!({}), "aliases"),
        (&healthy, json!({"kafka": "7.4"}), "Apache Kafka version"),
        (&healthy, json!({"racks": "1=a,2"}), "found \"2\""),
        (&healthy, json!({"down": [4]}), "broker 4 is not"),
    ] {
        let said = analysis(text, options).err().expect(message).say(Lang::En);
        assert!(said.contains(message), "{said}");
    }
}

#[test]
fn markup_inside_a_line_changes_nothing() {
    let text = topic("a", 2, &["1,2,3/1,2"]);
    let expected = paste::read(&text).unwrap();
    for (from, to) in [
        ("\t", "&nbsp; "),
        ("\t", "^I"),
        ("\t", "#011"),
        ("\n", "<br>\n"),
        ("\n", "^M\n"),
        ("\n", "  │\n"),
        ("\n", "{code}\n"),
        ("Isr: 1,2", "**Isr: 1,2**"),
        ("Isr", "^[[01;31m^[[KIsr^[[m^[[K"),
        ("insync", "[31minsync[0m"),
        ("=", " = "),
    ] {
        assert_eq!(paste::read(&text.replace(from, to)).as_ref(), Ok(&expected), "{to}");
    }
    assert_eq!(
        paste::read(&topic("a****", 1, &["1/1"])).unwrap().topics[0].described.name,
        "a****"
    );
}

#[test]
fn a_log_prefix_does_not_hide_data() {
    let whole = topic("a", 2, &["1,2,3/1,2,3"]);
    let restart = |more: &str| {
        analysis(&format!("{whole}{more}"), json!({"restart": 1}))
            .map(|it| it.report(Lang::En).passes)
            .ok()
    };
    assert_eq!(
        restart(
            "INFO topic \"b\" with 1 partitions:\nINFO partition 0, leader 1, replicas: 1, isrs: 1"
        ),
        Some(false)
    );
    assert_eq!(restart("[INFO] Topic: b Partition: 0 Leader: 1 Repl"), None);
    assert_eq!(
        restart("INFO All configs for topic a are:\nINFO min.insync.replicas=3 sensitive=false"),
        Some(false)
    );
    assert_eq!(restart("[10:00] INFO slow\n\tat a.B.c(B.java:1)\n\t... 3 more"), Some(true));
    assert_eq!(restart("... 3 more"), Some(false));
}

#[test]
fn kcat_can_be_wrapped() {
    let text = "topic \"t\" with 2 partitions:\n partition 0, leader 101, replicas: 101,102,103, isrs: 101,103\n \
                partition 1, leader 102, replicas: 102,103,101, isrs: 102,103,101";
    for text in [text, &read("cases/kcat-json.txt")] {
        for width in 30..80 {
            let lines: Vec<&[u8]> =
                text.lines().flat_map(|line| line.as_bytes().chunks(width)).collect();
            let wrapped = String::from_utf8(lines.join(&b'\n')).unwrap();
            assert_eq!(
                paste::read(&wrapped).expect(&wrapped),
                paste::read(text).unwrap(),
                "{wrapped}"
            );
        }
    }
}

#[test]
fn the_command_says_whose_setting_a_filtered_line_is() {
    let state = topic("t", 1, &["1,2/1,2"]).replace("min.insync.replicas=1,", "");
    let filtered = |entity: &str| {
        format!(
            "{state}$ kafka-configs.sh --describe --all \\\n {entity} | grep insync\n min.insync.replicas=2 sensitive=false"
        )
    };
    for entity in [
        "--topic t",
        "--entity-type topics --entity-name 't'",
        "--entity-type=brokers --entity-name=1",
    ] {
        assert_eq!(
            report(&filtered(entity), json!({"kafka": "3.9"})).brokers[0].restart,
            Risk::StopsWrites,
            "{entity}"
        );
    }
    for entity in ["--entity-type topics", "--topic $name", "--topic t\n$ cat other.properties"] {
        assert!(paste::read(&filtered(entity)).is_err(), "{entity}");
    }
}

#[test]
fn a_created_topic_belongs_to_the_cluster_that_its_command_addresses() {
    let server = |name| {
        format!(
            "  {name}:\n    image: apache/kafka:4.0.0\n    environment:\n      KAFKA_NODE_ID: 1\n      \
            KAFKA_PROCESS_ROLES: broker,controller\n      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@{name}:9093\n"
        )
    };
    let create = |host, topic| {
        format!("kafka-topics.sh --bootstrap-server {host}:9092 --create --topic {topic};")
    };
    let file = format!(
        "services:\n{}{}  init:\n    image: apache/kafka:4.0.0\n    command: {} {}\n",
        server("kafka"),
        server("dr-kafka"),
        create("dr-kafka", "backups"),
        create("kafka", "tickets")
    );
    let (said, _) = super::answer(&[&file], json!({}));
    for (node, topic) in [("kafka", "tickets"), ("dr-kafka", "backups")] {
        let cluster = said.split("docker-compose").find(|part| part.contains(&format!(" {node} ")));
        assert!(cluster.unwrap().contains(&format!("Topic {topic}:")), "{said}");
    }
}

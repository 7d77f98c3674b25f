//! What `kafka-topics.sh --describe` prints, read: from a cluster that is played, and from real ones.

use std::fs;

use highwater_cluster_input::{DescribedPartition, parse_description, parse_topics};
use highwater_engine::command::Command;
use highwater_engine::config::{ClusterConfig, PartitionId, TopicConfig};
use highwater_engine::{Cluster, Event, Stop};
use highwater_kafka_output::describe;
use highwater_protocol::{BrokerId, Generation};

fn cluster(generation: Generation) -> Cluster {
    let ids = |order: [u8; 3]| order.into_iter().map(BrokerId).collect();
    let topic = |name: &str| TopicConfig {
        name: name.into(),
        assignments: vec![ids([1, 2, 3]), ids([2, 3, 1])],
        min_insync_replicas: 3,
        unclean: None,
        retention: Default::default(),
        compaction_lag: Default::default(),
    };
    Cluster::start(ClusterConfig {
        kafka: generation.into(),
        brokers: [1, 2, 3, 4].map(BrokerId).to_vec(),
        topics: vec![topic("orders"), topic("payments")],
        fetch_records_max: 100,
        placement_seed: 17,
        ..ClusterConfig::default()
    })
    .expect("a valid configuration")
}

#[test]
fn what_is_printed_is_read_again() {
    for generation in Generation::ALL {
        let mut cluster = cluster(generation);
        let mut out: Vec<Event> = Vec::new();
        let target = [1, 2, 4].map(BrokerId).to_vec();
        let stop = Command::Stop(BrokerId(4), Stop::Clean);
        for command in [stop, Command::Reassign(PartitionId(1), target)] {
            cluster.submit(&command, &mut out).expect("accepted");
            cluster.run_until(cluster.now() + 20_000, &mut out);
        }
        let stop = Command::Stop(BrokerId(2), Stop::Clean);
        cluster.submit(&stop, &mut out).expect("it runs");
        cluster.run_until(cluster.now() + 20_000, &mut out);

        let text = describe(&cluster);
        let topics = parse_description(&text).expect("its own text");
        let names: Vec<&str> = topics.iter().map(|topic| topic.name.as_str()).collect();
        assert_eq!(names, ["orders", "payments"], "{text}");
        assert_eq!(topics[0].config("min.insync.replicas"), Some("3"));
        let partitions = topics.iter().flat_map(|topic| &topic.partitions);
        for (id, read) in cluster.partitions().zip(partitions) {
            let known = cluster.registration(id).expect("it exists");
            let list =
                |ids: &[BrokerId]| ids.iter().map(|id| u32::from(id.0)).collect::<Vec<u32>>();
            let has_elr = Generation::Strict <= generation;
            let expected = DescribedPartition {
                number: u32::from(id.0 % 2),
                leader: known.leader.map(|leader| u32::from(leader.0)),
                replicas: list(&known.replicas),
                isr: list(&known.isr),
                adding: list(&known.adding),
                removing: list(&known.removing),
                elr: has_elr.then(|| list(&known.elr)),
                last_known_elr: None,
            };
            assert_eq!(read, &expected, "{generation}: {text}");
        }
        assert_eq!(topics[0].partitions[1].adding, [4], "{text}");
        let elr = topics[0].partitions[0].elr.as_deref().unwrap_or_default();
        assert_eq!(elr == [2], generation.has_elr(), "{text}");
    }
}

#[test]
fn what_real_clusters_printed_is_read() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../recordings/4.4.0");
    let mut read = 0;
    for entry in fs::read_dir(folder).expect("the recordings") {
        let path = entry.expect("a file").path();
        let text = fs::read_to_string(&path).expect("a text");
        let Some((_, described)) = text.split_once("kafka-topics.sh --describe\n") else {
            continue;
        };
        let topics =
            parse_description(described).unwrap_or_else(|error| panic!("{path:?}: {error}"));
        // A pair has a topic in each cluster.
        let texts = Vec::from_iter(described.split("  Topic: ").skip(1));
        assert!(
            described.starts_with("  Topic: ") && topics.len() == texts.len(),
            "{path:?}: {topics:?}"
        );
        for (topic, text) in topics.iter().zip(texts) {
            assert!(text.starts_with(&format!("{}\t", topic.name)), "{path:?}");
            assert_eq!(topic.partitions.len(), text.lines().count() - 1, "{path:?}");
            assert!(topic.partitions.iter().all(|partition| partition.elr.is_some()), "{path:?}");
        }
        read += 1;
    }
    assert!(40 <= read, "{read} texts");
}

#[test]
fn blanks_old_columns_and_lists_in_settings_are_understood() {
    let text = "\
Topic: t PartitionCount: 1 ReplicationFactor: 2 Configs: cleanup.policy=compact,delete,min.insync.replicas=2
  Topic: t  Partition: 0  Leader: none  Replicas: 1001,7  Isr: 7  Elr: N/A  LastKnownElr: N/A  Offline: 7\n";
    let topics = parse_description(text).expect("a description");
    assert_eq!(topics[0].config("cleanup.policy"), Some("compact,delete"));
    assert_eq!(topics[0].config("min.insync.replicas"), Some("2"));
    let partition = &topics[0].partitions[0];
    assert_eq!(
        (partition.leader, &*partition.replicas, &*partition.isr),
        (None, &[1001, 7][..], &[7][..])
    );
    assert_eq!(partition.elr, None);
}

#[test]
fn a_mistake_is_told_with_its_line() {
    let said = |text: &str| parse_description(text).expect_err("a mistake").to_string();
    let line =
        |rest: &str| said(&format!("Topic: t\tConfigs: \n\tTopic: t\tPartition: 0\t{rest}\n"));
    assert_eq!(
        said("\nError while executing topic command\n"),
        "line 2: expected a line of `kafka-topics.sh --describe`, which begins with `Topic:`"
    );
    assert_eq!(
        line("Leader: x\tReplicas: 1"),
        "line 2: expected a broker or `none` behind `Leader:`"
    );
    assert_eq!(
        line("Leader: 1\tReplicas: 1;2"),
        "line 2: expected brokers such as 0,1,2 behind `Replicas:`"
    );
    assert_eq!(
        line("Leader: 1\tReplicas: 1,1"),
        "line 2: expected each broker once, found \"1,1\""
    );
    assert_eq!(
        line("Leader: 1\tReplicas: 1,2\tIsr: 1,3"),
        "line 2: expected a leader and an ISR that stand under `Replicas:`, found \"3\""
    );
    let twice = "Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n".repeat(2);
    assert_eq!(
        said(&twice.replacen("Leader: 1", "Leader: none", 1)),
        "line 2: expected each partition once, or in the same state as on line 1, found \"t-0\""
    );
}

/// As a terminal has it: the commands stand above what they printed.
const SETTINGS: &str = "\
$ kafka-topics.sh --bootstrap-server localhost:9092 \\
    --describe --topic orders
Topic: orders\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: min.insync.replicas=1,segment.bytes=7
\tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 0\tIsr: 0
$ kafka-configs.sh --bootstrap-server localhost:9092 --describe --entity-type topics
Dynamic configs for topic orders are:
  min.insync.replicas=2 sensitive=false synonyms={DYNAMIC_TOPIC_CONFIG:min.insync.replicas=2, DEFAULT_CONFIG:min.insync.replicas=1}
  cleanup.policy=compact,delete sensitive=false synonyms={}
All configs for topic payments are:
  unclean.leader.election.enable=true sensitive=false synonyms={}
Configs for topic 'old' are min.insync.replicas=3,cleanup.policy=compact,delete
";

#[test]
fn settings_are_read_beside_the_description() {
    let topics = parse_topics(SETTINGS).expect("both texts");
    let names: Vec<(&str, usize)> =
        topics.iter().map(|topic| (topic.name.as_str(), topic.partitions.len())).collect();
    assert_eq!(names, [("orders", 1), ("payments", 0), ("old", 0)]);
    assert_eq!(topics[0].config("min.insync.replicas"), Some("2"));
    assert_eq!(topics[0].config("cleanup.policy"), Some("compact,delete"));
    assert_eq!(topics[0].config("segment.bytes"), Some("7"));
    assert_eq!(topics[1].config("unclean.leader.election.enable"), Some("true"));
    assert_eq!(topics[2].config("min.insync.replicas"), Some("3"));
    assert_eq!(topics[2].config("cleanup.policy"), Some("compact,delete"));
}

#[test]
fn a_line_that_is_no_setting_is_told() {
    let said = |text: &str| parse_topics(text).expect_err("a mistake").to_string();
    let head = "Dynamic configs for topic orders are:\n  min.insync.replicas=2 sensitive=false\n";
    assert_eq!(
        said(&format!("{head}unclean.leader.election.enable tru\n")),
        "line 3: expected a setting such as `min.insync.replicas=2`"
    );
    let broker = said("Dynamic configs for broker 1 are:\n");
    assert!(broker.starts_with("line 1: expected what `kafka-topics.sh"), "{broker}");
    assert!(said("\n").starts_with("line 1: expected what `kafka-topics.sh --describe` or"));
    let none = parse_description(head).expect_err("there is no partition").to_string();
    assert!(
        none.starts_with("line 1: expected what `kafka-topics.sh --describe` prints"),
        "{none}"
    );
}

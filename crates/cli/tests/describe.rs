//! `describe`, and the metrics of `run`: a simulated cluster as Kafka's tools would show it.

use serde_json::Value;

use crate::binary::{code, file, highwater};
use crate::cli::{SMALL, json, stderr, stdout};

#[test]
fn a_cluster_is_described_as_kafka_would() {
    let output = highwater(&["describe", "kip101-loss", "--generation", "kip101"]);
    assert_eq!(code(&output), 0);
    let expected = "\
# kafka-topics.sh --describe
Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: unclean.leader.election.enable=false
\tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 1,0\tIsr: 0,1
# broker 0: replication-offset-checkpoint
0
1
orders 0 1
# broker 0: orders-0/leader-epoch-checkpoint
0
1
5 0
# broker 1: replication-offset-checkpoint
0
1
orders 0 2
# broker 1: orders-0/leader-epoch-checkpoint
0
1
5 0
";
    let start = highwater(&["describe", "kip101-loss", "--at", "0"]);
    assert!(stdout(&start).contains("Leader: 1\tReplicas: 1,0\tIsr: 1,0"), "{}", stdout(&start));
    assert_eq!(stdout(&output), expected);
}

#[test]
fn files_and_tools_say_what_the_library_quotes_from_them() {
    for (slug, at, quoted) in [
        ("offset-checkpoint", "0", "replication-offset-checkpoint\n0\n1\ncluster-test 0 8\n"),
        ("checkpoint-reading", "END", "leader-epoch-checkpoint\n0\n2\n0 0\n3 5\n"),
        (
            "lab-epoch-test",
            "600",
            "broker 2: epoch-test-0/leader-epoch-checkpoint\n0\n2\n0 0\n1 1\n",
        ),
        (
            "lab-epoch-test",
            "600",
            "Partition: 0\tLeader: 2\tReplicas: 1,2,3\tIsr: 2,3\tElr: \tLastKnownElr: \n",
        ),
    ] {
        let output = highwater(&["describe", slug, "--at", at]);
        assert!(stdout(&output).contains(quoted), "{slug}: {}", stdout(&output));
    }
}

/// The metric of this full name at a broker, or at the controller.
fn metric<'a>(report: &'a Value, broker: Option<u64>, name: &str) -> &'a Value {
    let metrics = report["metrics"].as_array().expect("a list");
    let wanted = |metric: &&Value| metric["name"] == name && metric["broker"].as_u64() == broker;
    metrics.iter().find(wanted).unwrap_or_else(|| panic!("no {name} at {broker:?}"))
}

#[test]
fn metrics_have_their_full_names_and_what_they_were() {
    let source = file("failover.hw", &format!("{SMALL}stop 0 crash\nuntil leader = 1\n"));
    let report = json(&["run", &source, "--json"]);
    let values = |broker, name: &str| {
        let metric = metric(&report, broker, name);
        [&metric["was"], &metric["value"], &metric["change"]].map(Value::as_i64)
    };
    let imbalance = "kafka.controller:type=KafkaController,name=PreferredReplicaImbalanceCount";
    assert_eq!(values(None, imbalance), [Some(0), Some(1), Some(1)]);
    let state = "kafka.controller:type=KafkaController,name=BrokerRegistrationState,broker=0";
    assert_eq!(values(None, state), [Some(30), Some(10), Some(-20)]);
    let led = "kafka.server:type=ReplicaManager,name=LeaderCount";
    assert_eq!(values(Some(1), led), [Some(0), Some(1), Some(1)]);
    // A broker without a process has no metrics any more.
    assert_eq!(values(Some(0), led), [Some(1), None, None]);
    // Who leads now follows nobody: the lag of its fetcher is gone with the fetcher.
    let lag = "kafka.server:type=FetcherLagMetrics,name=ConsumerLag,\
               clientId=ReplicaFetcherThread-0-0,topic=orders,partition=0";
    assert_eq!(values(Some(1), lag)[1..], [None, None]);
}

#[test]
fn a_replica_has_no_epochs_before_there_was_a_file_for_them() {
    for (generation, entries) in [("hw", 0), ("kip101", 1)] {
        let report = json(&["run", "kip101-loss", "--generation", generation, "--json"]);
        let epochs = report["brokers"][0]["replicas"][0]["epochs"].as_array().expect("a list");
        assert_eq!(epochs.len(), entries, "{generation}");
    }
    let expectations = "expect epochs 0 = none in hw\nexpect epochs 0 = 0:0 in kip101+\n";
    let source = file("no-epochs.hw", &format!("{SMALL}{expectations}"));
    let output = highwater(&["check", &source, "--generation", "all"]);
    assert_eq!(code(&output), 0, "{}", stdout(&output));
}

#[test]
fn one_tool_can_be_shown_by_itself() {
    let source = file("smaller.hw", &format!("{SMALL}stop 1 crash\nuntil not isr has 1\n"));
    let shown = |what: &str| {
        let output = highwater(&["describe", &source, "--generation", "elr", "--show", what]);
        assert_eq!(code(&output), 0, "{what}: {}", stderr(&output));
        stdout(&output).to_owned()
    };
    assert!(shown("topics").starts_with("Topic: orders\tTopicId: "));
    assert_eq!(shown("under-min-isr-partitions"), "");
    let line = shown("at-min-isr-partitions");
    assert_eq!(shown("under-replicated-partitions"), line);
    assert!(line.starts_with("\tTopic: orders\tPartition: 0\tLeader: 0\t"), "{line}");
    assert_eq!(line.lines().count(), 1);
    assert_eq!(shown("unavailable-partitions"), "");
    // With ELR the cluster sets the minimum itself, so that it is never a default.
    assert_eq!(
        shown("topics-with-overrides"),
        shown("topics").split_inclusive('\n').next().expect("a header")
    );
    assert_eq!(shown("reassignments"), "No partition reassignments found.\n");
    assert!(shown("quorum-status").starts_with("ClusterId:              "));
    assert!(shown("quorum-replication").starts_with("NodeId\tDirectoryId"));
    assert_eq!(shown("consumer-groups"), "there is no consumer group\n");
    let output = highwater(&["describe", "kip101-loss", "--show", "everything"]);
    assert_eq!(code(&output), 2);
    let old =
        highwater(&["describe", "kip101-loss", "--generation", "hw", "--show", "quorum-status"]);
    assert_eq!(stdout(&old), "hw has no quorum: that came with KRaft\n");
}

#[test]
fn a_group_is_described_as_its_tool_does() {
    let shown = highwater(&["describe", "lag-zero", "--at", "6s", "--show", "consumer-groups"]);
    let line = |cells: [&str; 9]| {
        let [group, topic, number, current, end, lag, consumer, host, client] = cells;
        let offsets = format!("{number:<10} {current:<15} {end:<15} {lag:<15}");
        format!("\n{group:<15} {topic:<15} {offsets} {consumer:<39} {host:<15} {client}")
    };
    let head = [
        "GROUP",
        "TOPIC",
        "PARTITION",
        "CURRENT-OFFSET",
        "LOG-END-OFFSET",
        "LAG",
        "CONSUMER-ID",
        "HOST",
        "CLIENT-ID",
    ];
    // All is committed, and a third of it done.
    let id = "g1-00000000-0000-4000-8000-000000000001";
    let row = ["orders-app", "orders", "0", "6", "6", "0", id, "/10.0.0.101", "g1"];
    assert_eq!(stdout(&shown), format!("{}{}\n", line(head), line(row)));
}

#[test]
fn a_broker_that_stopped_in_order_left_its_marker() {
    let source = file("marker.hw", &format!("{SMALL}stop 1 clean\nuntil down 1\n"));
    let output = highwater(&["describe", &source]);
    assert_eq!(code(&output), 0, "{}", stderr(&output));
    let marker = "# broker 1: .kafka_cleanshutdown\n{\"version\":0,\"brokerEpoch\":2}\n";
    assert!(stdout(&output).contains(marker), "{}", stdout(&output));
    assert_eq!(stdout(&output).matches("cleanshutdown").count(), 1);
    let output = highwater(&["describe", &source, "--show", "files"]);
    let expected = "\
# broker 1: replication-offset-checkpoint
0
1
orders 0 0
# broker 1: recovery-point-offset-checkpoint
0
1
orders 0 1
# broker 1: .kafka_cleanshutdown
{\"version\":0,\"brokerEpoch\":2}
# broker 1: orders-0/leader-epoch-checkpoint
0
1
0 0
# broker 1: orders-0/partition.metadata
version: 0
topic_id: 1_CmbjMfJkTPHXtXPz4KxA
";
    assert!(stdout(&output).ends_with(expected), "{}", stdout(&output));
}

#[test]
fn elections_that_were_asked_for_are_answered_as_the_tool_does() {
    let script = "elect preferred orders\nstop 0 crash\nuntil leader = 1\nelect preferred orders\n\
                  start 0\nuntil isr has 0\nelect preferred orders\nuntil leader = 0\n";
    let source = file("elections.hw", &format!("{SMALL}{script}"));
    let output = highwater(&["describe", &source, "--show", "elections"]);
    let expected = "\
Valid replica already elected for partitions orders-0
Error completing leader election (PREFERRED) for partition: orders-0: \
org.apache.kafka.common.errors.PreferredLeaderNotAvailableException: The preferred leader was not \
available.
Successfully completed leader election (PREFERRED) for partitions orders-0
";
    assert_eq!((code(&output), stdout(&output)), (0, expected));
    let early = highwater(&["describe", &source, "--show", "elections", "--at", "1s"]);
    assert_eq!(stdout(&early).lines().count(), 1, "{}", stdout(&early));
}

#[test]
fn an_open_transaction_holds_the_last_stable_offset() {
    // It is never quiet before transaction.timeout.ms has passed and the transaction is aborted.
    let open = format!("{SMALL}produce x tx=t1\nuntil acked x\nwait 1s\n");
    let offsets = |name: &str, text: &str| {
        let report = json(&["run", &file(name, text), "--json"]);
        let replica = &report["brokers"][0]["replicas"][0];
        [&replica["leo"], &replica["hw"], &replica["lso"]].map(Value::as_u64)
    };
    assert_eq!(offsets("open.hw", &open), [Some(2), Some(2), Some(1)]);
    let committed = format!("{open}commit t1\nuntil quiet\n");
    assert_eq!(offsets("committed.hw", &committed), [Some(3), Some(3), Some(3)]);
}

#[test]
fn a_partition_that_moves_is_listed() {
    let text = "\
scenario moving
cluster brokers=3 generation=strict
topic orders rf=2
cut 0 2
reassign orders-0 = 0,2
until adding = 2
";
    let source = file("moving.hw", text);
    let output = highwater(&["describe", &source, "--show", "reassignments", "--at", "1s"]);
    let expected = "Current partition reassignments:\n\
                    orders-0: replicas: 0,2,1. adding: 2. removing: 1.\n";
    assert_eq!((code(&output), stdout(&output)), (0, expected));
    let report = json(&["run", &source, "--json"]);
    let moving = "kafka.server:type=ReplicaManager,name=ReassigningPartitions";
    assert_eq!(metric(&report, Some(0), moving)["value"], 1);
}

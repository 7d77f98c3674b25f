//! An all-clear rests only on input that was understood.
//!
//! The descriptions, the snapshots and the brokers' INFO lines in `tests/logs` were recorded on Kafka 4.0.0.

use highwater_cluster_check::cluster::Report;
use highwater_cluster_check::files::Input;
use highwater_cluster_check::inputs::{Checked, check};
use highwater_messages::Lang;
use serde_json::{Value, json};

use super::{answer, assert_answer, options_for, read, topic};

const JOURNAL: &str = "Dec 28 10:00:00 k1 kafka-server-start.sh[12]: ";
const STRIMZI: &str =
    "kind: Kafka\nstatus:\n  conditions:\n  - type: Ready\n    status: \"True\"\n";

pub(super) fn file(name: &str) -> String {
    read(&format!("logs/{name}"))
}

/// The report on a restart of broker 1.
pub(super) fn restart(description: &str, log: &str) -> Report {
    let inputs = [Input::new("topics.txt", description), Input::new("server.log", log)];
    let options = options_for(&[description, log], json!({"restart": 1}));
    match check(&inputs, &options, Lang::En, &mut |_| {}) {
        Ok(Checked::Topics { analysis, .. }) => analysis.expect(log).report(Lang::En),
        _ => panic!("no analysis: {log}"),
    }
}

/// Lines of which each prevents an all-clear by itself.
fn faults() -> Vec<String> {
    let names = [
        "smaller-isr",
        "fetcher-failed",
        "no-majority",
        "sarama",
        "strimzi-roller",
        "other-faults",
    ];
    let text = names.map(|name| file(&format!("{name}.log"))).concat();
    let lines = Vec::from_iter(text.lines().map(str::to_owned));
    assert_eq!(lines.len(), 22);
    lines
}

#[test]
fn a_fault_or_an_unknown_line_is_named_with_its_file_and_line() {
    let routine = file("routine.log");
    for line in faults() {
        for (description, above) in [("healthy.txt", ""), ("healthy.json", &routine)] {
            let report = restart(&file(description), &format!("{above}{line}\n"));
            let number = above.lines().count() + 1;
            let places =
                [format!("server.log: Line {number} "), format!("(server.log, line {number})")];
            let says = |phrase: &str| report.headline.contains(phrase);
            assert!(
                !report.passes
                    && places.iter().any(|place| says(place))
                    && says("not known to be safe"),
                "{line}\n{}",
                report.headline
            );
        }
    }
    assert!(!restart(&file("healthy.txt"), &file("peer-shut-down.log")).passes);
}

#[test]
fn no_reader_takes_such_a_line_for_its_own() {
    let others = "Dynamic configs for topic orders are:\n  segment.ms=1000 sensitive=false synonyms={}\n\
        a:9092 (id: 1 rack: null) -> (\n\tProduce(0): 0 to 9 [usable: 9]\n)\n\
        $ cat server.properties\nnode.id=1\nlog.dirs=/data\n\
        GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\ng orders 0 1 2 1 - - -\n\
        [2026-01-01 10:00:00,000] INFO AdminClientConfig values:\n\tretries = 5\n";
    let whole = file("healthy.txt") + others;
    assert_answer(&whole, json!({"restart": 1}), Some(true), "can be restarted");
    for fault in faults() {
        for index in 0..=whole.lines().count() {
            let mut lines = Vec::from_iter(whole.lines());
            lines.insert(index, &fault);
            assert_ne!(
                answer(&[&lines.join("\n")], json!({"restart": 1})).1,
                Some(true),
                "line {index}: {fault}"
            );
        }
    }
    let remark = "node.id=1\nlog.dirs=/data\n\nbroker 3 is being replaced\n";
    assert!(!restart(&file("healthy.txt"), remark).passes);
}

#[test]
fn prompts_noise_and_routine_lines_pass() {
    let full_isr =
        file("smaller-isr.log").replace("[1,2]", "[1,2,3]").replace("[1, 2]", "[1, 2, 3]");
    let terminal = "Last login: Mon Dec 28 10:00:00 2026\nops@box:~$ grep ERROR server.log\nops@mac kafka % ls\n\
        $ kafka-topics.sh --list\norders\nSLF4J: Defaulting to no-operation (NOP) logger implementation\n=====\n\
        me@PC MINGW64 ~/kafka\n$ grep -i shutdown server.log\n~/kafka on main\n❯ ls\n\
        2026-12-28 10:00:00 INFO  [handler-1] LocalLog:66 - [LocalLog partition=orders-0, dir=/data] Rolled new log segment\n";
    let journal =
        String::from_iter(file("routine.log").lines().map(|it| format!("{JOURNAL}{it}\n")));
    for description in ["healthy.txt", "healthy.json", "tool-with-logging.txt"] {
        for log in ["", terminal, &full_isr, &file("routine.log"), &journal, STRIMZI] {
            let voters =
                if description.starts_with("tool") { "CurrentVoters: [1,2,3]\n" } else { "" };
            let report = restart(&(file(description) + voters), log);
            assert!(report.passes, "{description}: {}", report.headline);
        }
    }
}

#[test]
fn each_line_of_a_shutdown_and_its_elections_prevents_an_all_clear() {
    let log = file("shutdown.log");
    assert_eq!(log.lines().count(), 20);
    for line in log.lines() {
        assert!(!restart(&file("healthy.txt"), line).passes, "{line}");
    }
}

#[test]
fn a_fault_is_not_taken_for_a_command_or_a_routine_line() {
    let describe = "kafka-topics.sh --bootstrap-server a:9092 --describe";
    let time = "[2026-12-28 10:30:00,000]";
    for text in [
        format!("zsh: killed     {describe}"),
        format!("[1]+  Exit 1    {describe}"),
        format!("./check: line 3:  4242 Killed       {describe}"),
        format!("ops@box:~$ {time} WARN The disk is slow (kafka.log.LogManager)"),
        format!(
            "{time} INFO Rolled new log segment (kafka.log.LocalLog){time} WARN The disk is slow"
        ),
        format!("{time} INFO kafka-3 has the status RED (com.example.Health)"),
        format!("{time} INFO KafkaConfig values:\n\tmin.insync.replicas = 3"),
        format!(
            "{}{time} INFO KafkaConfig values:\n\tmin.insync.replicas = 3",
            file("routine.log")
        ),
        format!("{JOURNAL}{}", file("smaller-isr.log")),
        format!(
            "{time} INFO [Broker id=1] Leader orders-2 starts at leader epoch 1 from offset 2 with pa"
        ),
        format!("{time} INFO [ReplicaFetcherThread-0-3]: Error sending fetch request"),
        "~3 on one disk".to_owned(),
        STRIMZI.replace("Ready", "NotReady"),
        STRIMZI.replace("True", "False"),
    ] {
        let report = restart(&file("healthy.txt"), &text);
        let has_place =
            ["server.log: Line ", "(server.log, line "].map(|it| report.headline.contains(it));
        assert!(!report.passes && has_place.contains(&true), "{text}\n{}", report.headline);
    }
}

#[test]
fn a_command_that_stops_a_broker_outdates_the_description_above_it() {
    let (healthy, options) = (file("healthy.txt"), || json!({"restart": 1}));
    for command in [
        "ops@k3:~$ sudo systemctl stop kafka\n",
        "$ bin/kafka-server-stop.sh\n",
        "kubectl delete pod kafka-2 -n kafka\n",
        "$ ps ax | grep kafka | xargs kill -9\n",
        "$ ssh k3 'reboot'\n",
        "$ docker rm -f kafka-3\n",
        "$ kubectl scale sts kafka --replicas=2\n",
        "kafka-server-stop.sh --node-id=3\n",
    ] {
        let later = topic("other", 2, &["1,2,4/1,2,4"]);
        assert_answer(
            &format!("{healthy}{command}{later}"),
            options(),
            Some(false),
            "may have changed the cluster",
        );
        assert_answer(
            &format!("{healthy}{command}"),
            options(),
            Some(false),
            "may have changed the cluster",
        );
        assert_answer(&format!("{command}{healthy}"), options(), Some(false), "No start follows");
    }
}

#[test]
fn the_isr_of_a_partition_that_is_not_described_counts_too() {
    let report = restart(&file("healthy.txt"), &file("smaller-isr.log").replace("orders", "other"));
    assert!(!report.passes && report.headline.contains("server.log: Line 1 shows an ISR without"));
}

#[test]
fn brokers_that_a_snapshot_did_not_reach_must_have_gone_on_fetching() {
    let stored = file("two-killed.json");
    let with = |ids: &[u32]| {
        let mut snapshot: Value = serde_json::from_str(&stored).unwrap();
        snapshot["stillFetching"] = json!({"request": "DescribeQuorum", "node": 1, "value": ids});
        snapshot.to_string()
    };
    for (text, passes, expected) in [
        (&stored, false, "did not reach (2, 3)"),
        (&with(&[2]), false, "did not reach (3)"),
        (&with(&[2, 3]), true, "can be restarted|did not reach: 2, 3."),
    ] {
        assert_answer(text, json!({"restart": 1}), Some(passes), expected);
        assert_eq!(restart(text, "").input.unreached_brokers, [2, 3]);
    }
}

#[test]
fn an_offline_replica_in_the_isr_is_not_healthy() {
    let snapshot = file("healthy.json").replacen("\"offline\":[]", "\"offline\":[3]", 1);
    let text = file("healthy.txt").replacen("LastKnownElr: ", "LastKnownElr: \tOffline: 3", 1);
    for input in [snapshot, text] {
        assert_answer(
            &input,
            json!({"restart": 1}),
            Some(false),
            "-0 on broker 3 is reported as offline",
        );
    }
}

#[test]
fn a_replica_that_is_being_added_is_not_broken() {
    let moving = |state| {
        topic("orders", 2, &[state])
            .replace("\tElr", "\tAdding Replicas: 4\tRemoving Replicas: \tElr")
    };
    let expected = "Being reassigned: orders-0|!Broken|!out of sync|!get broker 4";
    assert_answer(&moving("1,2,3,4/1,2,3"), json!({}), Some(true), expected);
    assert_eq!(restart(&moving("1,2,3,4/1,2,3"), "").rolling_restart.wait_for, [4]);
    assert_answer(&moving("1,2,3,4/1,2"), json!({"restart": 1}), Some(false), "Under-replicated");
}

#[test]
fn a_brokers_exception_is_not_a_failed_tool() {
    let log = "[2026-12-28 10:30:00,000] INFO Error processing describe configs request for resource DescribeConfigsResource(resourceType=4, resourceName='2') (kafka.server.ConfigHelper)\n\
        org.apache.kafka.common.errors.InvalidRequestException: Unexpected broker id, expected 1 or empty string, but received 2\n";
    assert_answer(&(file("healthy.txt") + log), json!({"restart": 1}), Some(true), "harmless");
    let other = "[2026-12-28 10:30:00,000] ERROR Oops (kafka.server.KafkaApis)\njava.lang.IllegalStateException: x\n";
    assert_answer(
        other,
        json!({}),
        None,
        "not recognized: 1 of|does not know, on line 1|!Oops|!the format of",
    );
    assert_answer(
        &(file("healthy.txt") + other),
        json!({"restart": 1}),
        Some(false),
        "not understood|!incomplete",
    );
}

#[test]
fn each_doubt_about_a_line_names_the_line_without_repeating_it() {
    for message in [
        "INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2.",
        "WARN [ReplicaFetcher replicaId=3] Partition orders-0 marked as failed",
        "INFO Kafka Server started",
        "INFO [Partition orders-0 broker=1] ISR updated to 1,2",
        "INFO Scheduling loading of metadata from __consumer_offsets-5 with epoch 2",
    ] {
        let said =
            restart(&file("healthy.json"), &format!("\n[2026-12-28 10:30:00,000] {message}"))
                .headline;
        assert!(
            (said.contains("server.log: Line 2 ") || said.contains("(server.log, line 2)"))
                && !said.contains(message),
            "{said}"
        );
    }
}

mod large {
    use super::*;

    #[test]
    fn a_fault_is_not_missed_in_a_large_log() {
        let routine = "[2026-12-28 10:00:00,000] INFO [LocalLog partition=orders-0, dir=/data] Rolled new log segment at offset 100 in 1 ms. (kafka.log.LocalLog)\n".repeat(32_000);
        let shrink = "[2026-12-28 10:30:01,000] INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2.\n";
        let (healthy, log) = (file("healthy.txt"), format!("{routine}{shrink}"));
        assert!(restart(&healthy, &routine).passes);
        assert!(restart(&healthy, &log).headline.contains("(server.log, line 32001)"));
        assert_answer(&log, json!({}), None, "shrinks the ISR from 1,2,3 to 1,2|: 0 of 32,001");
        assert_answer(&(healthy + &log), json!({"restart": 1}), Some(false), "(line 32009)");
    }
}

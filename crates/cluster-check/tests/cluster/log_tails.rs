//! Logs that begin inside a message. `healthy.json` was taken on 2026-12-28 at 10:25:38 UTC.

use highwater_test_support::sample;
use serde_json::json;

use super::understood::{file, restart};
use super::{answer, assert_answer};

const OLD: &str = "2026-12-26 08:00:00";
const NEW: &str = "2026-12-28 10:30:00";

const ROLLED: &str = "INFO [LocalLog partition=orders-0, dir=/d] Rolled new log segment at offset 2 in 2 ms. (kafka.log.LocalLog)";
const BROKER: &str = "INFO KafkaConfig values: \n\tadvertised.listeners = null\n\tbroker.rack = \n\tlog.dirs = /d\n\
    \tmetrics.recording.level = INFO\n\tmin.insync.replicas = 1\n\tnode.id = 1\n\tssl.enabled.protocols = [TLSv1.2, TLSv1.3]\n\
    \tunclean.leader.election.enable = false\n\tzookeeper.connect = zk:2181\n (kafka.server.KafkaConfig)";
const CLIENT: &str = "INFO ProducerConfig values: \n\tacks = -1\n\tbootstrap.servers = [a:9092, b:9092]\n\tretries = 5\n \
    (org.apache.kafka.clients.producer.ProducerConfig)";
/// As Kafka 3.9.0 logged it.
const CLEANER: &str = "INFO [kafka-log-cleaner-thread-0]: \n\tLog cleaner thread 0 cleaned log orders-0 (dirty section = [0, 1])\n\
    \t0.0 MB of log processed in 0.4 seconds (0.0 MB/sec).\n\tIndexed 0.0 MB in 0.2 seconds (0.0 Mb/sec, 53.4% of total time)\n\
    \tBuffer utilization: 0.0%\n\tCleaned 0.0 MB in 0.2 seconds (0.0 Mb/sec, 46.6% of total time)\n\tStart size: 0.0 MB (3 messages)\n\
    \tEnd size: 0.0 MB (1 messages)\n\t66.7% size reduction (66.7% fewer messages)\n (kafka.log.LogCleaner)";
const TRACE: &str = "ERROR Send failed (kafka.server.KafkaApis)\njava.lang.IllegalStateException: no answer\n\tat a.B.c(B.java:1)\n\
    \tat a.B.d(B.scala:2) ~[a.jar:?]\nCaused by: java.io.IOException: Broken\n\tat a.C.e(Native Method)\n\t... 3 more";

/// What each tool puts before a line. `{}` is a time in UTC.
const PREFIXES: [&str; 8] = [
    "",
    "{}.100482113Z ",
    "kafka-1  | ",
    "kafka.1.x7c1qk2v9m3d@node-1    | ",
    "[pod/kafka-1/kafka] {}.100482113Z ",
    "kafka-1 kafka ",
    "Dec 28 10:00:00 k1 kafka-server-start.sh[12]: ",
    "{}+00:00 k1 java[12]: ",
];

/// A message, and a routine one below it.
fn log(prefix: &str, time: &str, message: &str) -> String {
    let mut text = format!("[{time},100] {message}\n[{time},100] {ROLLED}\n");
    if prefix.ends_with("]: ") {
        text = text.replace('\t', "        ");
    }
    let prefix = prefix.replace("{}", &time.replace(' ', "T"));
    text.lines().map(|line| format!("{prefix}{line}\n")).collect()
}

/// The tails that begin on the second to the last line of the log's first message.
fn tails(log: &str) -> Vec<&str> {
    let starts = log.match_indices('\n').map(|(at, _)| at + 1);
    let tails = Vec::from_iter(starts.map(|at| &log[at..]).filter(|tail| tail.lines().count() > 1));
    assert!(tails.len() > 3);
    tails
}

/// As a file of its own, and below the description with and without its command.
#[track_caller]
fn assert_passes(description: &str, tail: &str, passes: bool) {
    let description = file(description);
    let with_command = format!("{description}$ tail -n 1000 server.log\n{tail}");
    for report in [restart(&description, tail), restart(&with_command, "")] {
        assert_eq!(report.passes, passes, "{tail}\n{}", report.headline);
    }
}

#[test]
fn a_tail_can_begin_on_any_line_of_a_routine_message() {
    for prefix in sample(PREFIXES) {
        for message in [BROKER, CLIENT, CLEANER] {
            for tail in tails(&log(prefix, NEW, message)) {
                assert_passes("healthy.txt", tail, true);
                assert_answer(
                    tail,
                    json!({}),
                    None,
                    "can't show that no record|!server.properties",
                );
            }
        }
        assert_passes("healthy.json", &log(prefix, NEW, CLEANER), true);
    }
    for tail in tails(&log("", NEW, BROKER)) {
        assert!(restart(&(file("healthy.txt") + tail), "").passes, "{tail}");
    }
}

#[test]
fn a_cut_stack_trace_counts_until_a_snapshot_outdates_it() {
    for prefix in PREFIXES {
        for (time, passes) in [(OLD, true), (NEW, false)] {
            for tail in tails(&log(prefix, time, TRACE)) {
                assert_passes("healthy.json", tail, passes);
                assert_answer(tail, json!({}), None, "did not recognize 1 of");
            }
        }
    }
    // The missing line may be a fetcher's error, which takes 45 s to show.
    for (time, passes) in [("2026-12-28 10:24:50", true), ("2026-12-28 10:25:00", false)] {
        assert_passes("healthy.json", tails(&log("", time, TRACE))[1], passes);
    }
}

#[test]
fn frames_that_no_message_dates_are_not_hidden() {
    let frames = "\tat a.B.c(B.java:1)\n\tat a.B.d(B.java:2)\n";
    let old = format!("[{OLD},100] {ROLLED}\n");
    for tail in [
        frames.to_owned(),
        format!("{old}{frames}"),
        format!("==> a.log <==\n{frames}==> b.log <==\n{old}"),
        format!("kafka-1 | [{OLD},100] ERROR Oops\nkafka-2 | {frames}"),
        format!("java.lang.IllegalStateException: x\n{frames}\n{old}"),
    ] {
        assert_passes("healthy.json", &tail, false);
    }
}

#[test]
fn a_tail_can_begin_on_any_byte() {
    let snapshot = file("healthy.json");
    for prefix in ["", "kafka-1  | {}.100482113Z "] {
        for (time, message) in
            [(NEW, ROLLED), (NEW, CLEANER), (NEW, CLIENT), (OLD, BROKER), (OLD, TRACE)]
        {
            let log = log(prefix, time, message);
            let end = log.trim_end().rfind('\n').unwrap();
            let starts = (1..end).step_by(if prefix.is_empty() { 1 } else { 3 });
            let failing = highwater_test_support::sample(starts)
                .into_iter()
                .filter(|start| !restart(&snapshot, &log[*start..]).passes);
            let first_lines =
                Vec::from_iter(failing.filter_map(|start| log[start..].lines().next()));
            assert!(first_lines.is_empty(), "{first_lines:#?}");
        }
    }
}

#[test]
fn what_remains_of_a_fault_is_not_hidden() {
    let shrink = "INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2. Out of sync replicas: 3. (kafka.cluster.Partition)";
    for (message, last_sign) in [(shrink, " 3. ("), (TRACE, "3 more")] {
        let log = log("", NEW, message);
        for start in sample(0..=log.find(last_sign).unwrap()) {
            assert!(!restart(&file("healthy.json"), &log[start..]).passes, "{}", &log[start..]);
        }
    }
}

#[test]
fn the_first_leader_of_a_new_partition_is_no_change_of_leader() {
    for (position, passes) in
        [("0 from offset 0", true), ("1 from offset 0", false), ("0 from offset 7", false)]
    {
        let log = format!(
            "[{NEW},100] INFO [Broker id=3] Follower a-0 starts at leader epoch {position} with high watermark 0.\n\
             [{NEW},100] INFO Truncating partition a-0 with TruncationState(offset=0, completed=true)\n"
        );
        assert_passes("healthy.json", &log, passes);
    }
}

#[test]
fn a_remark_above_a_log_is_no_cut_line() {
    for remark in [
        "broker 3 is being replaced",
        "kafka-3:9092 - unplugged",
        "    disk 2 is slow (again)",
        "...",
        "Error: no answer",
    ] {
        assert_passes("healthy.json", &format!("{remark}\n[{OLD},100] {ROLLED}\n"), false);
    }
    let cut =
        format!("{}$ tail -c 100 server.log\nnew segment\n{OLD} {ROLLED}", file("healthy.json"));
    assert!(restart(&cut, "").passes);
}

#[test]
fn a_logged_setting_that_is_riskier_than_the_description_counts() {
    for (from, to) in [("replicas = 1", "replicas = 3"), ("enable = false", "enable = true")] {
        for (time, passes) in [(OLD, true), (NEW, false)] {
            assert_passes(
                "healthy.json",
                tails(&log("", time, &BROKER.replace(from, to)))[0],
                passes,
            );
        }
    }
    // Nothing follows the settings, so the broker may be starting.
    assert_passes("healthy.json", BROKER.split_once('\n').unwrap().1, false);
}

#[test]
fn settings_without_a_loggers_name_are_read_in_strimzis_layout() {
    let settings = BROKER.split_once('\n').unwrap().1.replace(" (kafka.server.KafkaConfig)", "");
    let log = format!("{settings}\n{}", file("strimzi.log"));
    for prefix in ["", "kafka-1 kafka "] {
        let log = String::from_iter(log.lines().map(|line| format!("{prefix}{line}\n")));
        assert_passes("healthy.txt", &log, true);
    }
}

#[test]
fn a_properties_file_with_spaces_is_still_one() {
    for indentation in ["", "\t"] {
        let properties =
            format!("{indentation}broker.id = 1\n{indentation}min.insync.replicas = 2\n");
        for below in [String::new(), format!("[{NEW},100] {ROLLED}\n")] {
            let (said, _) = answer(&[&(properties.clone() + &below)], json!({}));
            assert!(said.contains("server.properties"), "{said}");
        }
    }
}

#[test]
fn the_lines_of_several_containers_can_alternate() {
    let [first, second] = [("kafka-1 | ", BROKER), ("kafka-2 | ", TRACE)]
        .map(|(prefix, message)| log(prefix, OLD, message));
    for skipped in 0..5 {
        let mut others = second.split_inclusive('\n').skip(skipped);
        let lines = first.split_inclusive('\n').skip(skipped);
        let both =
            String::from_iter(lines.flat_map(|line| [line, others.next().unwrap_or_default()]));
        assert_passes("healthy.json", &both, true);
    }
}

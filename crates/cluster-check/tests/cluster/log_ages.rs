//! Logs beside a snapshot. `healthy.json` was taken on 2026-12-28 at 10:25:38 UTC.

use serde_json::json;

use super::assert_answer;
use super::understood::{file, restart};

const SHRINK: &str =
    "INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2. (kafka.cluster.Partition)";
const FAILED: &str = "WARN [ReplicaFetcher replicaId=3] Partition orders-0 marked as failed";
/// 08:00:00 UTC.
const START: &str =
    "INFO Kafka startTimeMs: 1798444800000 (org.apache.kafka.common.utils.AppInfoParser)";
const EXCEPTION: &str = "a.NotEnoughReplicasException: x\n\tat a.B.c(B.java:1)\n";

fn at(time: &str, message: &str) -> String {
    format!("[2026-12-{time},000] {message}\n")
}

/// In two files, and in one paste.
#[track_caller]
fn assert_passes(log: &str, passes: bool) {
    for report in [restart(&file("healthy.json"), log), restart(&(file("healthy.json") + log), "")]
    {
        assert_eq!(report.passes, passes, "{log}\n{}", report.headline);
    }
}

#[test]
fn a_starting_nodes_warnings_take_no_broker_down() {
    let (log, options) = (file("first-start.log"), || json!({"restart": 1}));
    let expected =
        "all its replicas in sync|read as UTC|Before the snapshot: A connection|!Skipped|!\n! ";
    assert_answer(&(file("healthy.json") + &log), options(), Some(true), expected);
    // This description has no time.
    assert_answer(
        &(file("healthy.txt") + &log),
        options(),
        Some(false),
        "fails (line 9)|!Apparently down",
    );
}

#[test]
fn a_fault_counts_until_the_metadata_can_show_it() {
    for (time, message, passes) in [
        ("28 10:25:30", SHRINK, true),
        ("28 10:25:38", SHRINK, false),
        ("28 10:25:00", FAILED, false),
        ("28 10:24:50", FAILED, true),
        ("28 10:25:30", "ERROR Something new", false),
        ("28 10:25:00", "ERROR Something new", true),
        ("28 10:25:30", "ERROR Error while unloading metadata for a-1 in epoch 3", false),
        ("28 10:25:37", "INFO Truncating partition a-0 with TruncationState(offset=0)", false),
        ("28 10:30:00", "INFO Created log for partition a-0 [10:30:01] WARN Slow disk", false),
    ] {
        assert_passes(&at(time, message), passes);
    }
}

#[test]
fn a_start_or_a_truncation_outdates_an_earlier_snapshot() {
    for message in [
        "INFO [BrokerServer id=3] Transition from SHUTDOWN to STARTING (kafka.server.BrokerServer)",
        "INFO [BrokerServer id=3] Transition from STARTING to STARTED (kafka.server.BrokerServer)",
        "INFO [KafkaRaftServer nodeId=3] Kafka Server started (kafka.server.KafkaRaftServer)",
        "INFO [KafkaServer id=3] started (kafka.server.KafkaServer)",
        "INFO [Kafka Server 3], started (kafka.server.KafkaServer)",
        "INFO starting (kafka.server.KafkaServer)",
        "INFO Registered broker 3 at path /brokers/ids/3 (kafka.zk.KafkaZkClient)",
        "INFO [Controller id=1] Newly added brokers: 3, deleted brokers: , all live brokers: 1,2,3",
        "INFO [LogLoader partition=orders-0, dir=/d] Recovering unflushed segment 0. (kafka.log.LogLoader)",
        "INFO [UnifiedLog partition=orders-0, dir=/d] Truncating to offset 0 (kafka.log.UnifiedLog)",
    ] {
        assert_passes(&at("28 10:20:00", message), true);
        assert_passes(&at("28 10:30:00", message), false);
    }
}

#[test]
fn recognized_lines_are_not_called_skipped() {
    let paste = file("healthy.txt") + &file("sarama.log").repeat(2);
    assert_answer(
        &paste,
        json!({"restart": 1}),
        Some(false),
        "may not show that fault yet|!Skipped",
    );
}

#[test]
fn a_message_copied_from_a_web_page_is_explained() {
    let explain = |space| super::answer(&[&file("sarama.log").replace(' ', space)], json!({}));
    assert!(explain(" ").0.contains("Timeline"));
    for space in ["\u{a0}", "&nbsp;"] {
        assert_eq!(explain(space), explain(" "));
    }
}

#[test]
fn the_last_lines_of_a_failover_outdate_an_earlier_snapshot() {
    for message in [
        "INFO [GroupCoordinator 3]: Elected as the group coordinator for partition 5 in epoch {}",
        "INFO Finished loading offsets and group metadata from __consumer_offsets-5 in 9 milliseconds for epoch {}",
        "INFO Finished unloading __consumer_offsets-5 for coordinator epoch OptionalInt[{}].",
        "INFO Scheduling loading of metadata from __consumer_offsets-5 with epoch {}",
        "INFO Ignored unloading metadata for __consumer_offsets-5 in epoch OptionalInt[{}]",
    ] {
        for (time, epoch, passes) in
            [("28 10:30:00", "0", true), ("28 10:30:00", "1", false), ("28 10:20:00", "1", true)]
        {
            assert_passes(&at(time, &message.replace("{}", epoch)), passes);
        }
    }
    let follows = at(
        "28 10:30:00",
        "INFO Truncating partition orders-0 with TruncationState(offset=0, completed=true)",
    );
    assert_passes(&follows, false);
    assert_passes(
        &(at("28 10:30:00", "INFO Created log for partition orders-0 in /d") + &follows),
        true,
    );
}

#[test]
fn a_clients_time_zone_does_not_date_a_brokers_lines() {
    let start = at("28 17:00:00", "INFO ProducerConfig values:") + &at("28 17:00:00", START);
    assert_passes(&(start.clone() + &at("28 10:30:00", SHRINK)), false);
    // A client within the broker, such as a metrics reporter.
    let paste = [file("healthy.json"), at("28 16:59:58", SHRINK), start, at("28 19:00:00", SHRINK)];
    assert_answer(&paste.concat(), json!({}), Some(true), "read as UTC+09:00");
}

#[test]
fn the_prefixes_of_tools_do_not_hide_a_lines_age() {
    for (prefix, trace) in [
        ("2026-12-28T{}:00.123456789Z ", EXCEPTION),
        ("2026-12-28T{}:00.123456789Z stdout F ", EXCEPTION),
        ("kafka-1  | 2026-12-28T{}:00.123456789Z ", EXCEPTION),
        ("[pod/kafka-1/kafka] ", EXCEPTION),
        ("Dec 28 {}:00 k1 kafka-server-start.sh[12]: ", EXCEPTION),
        ("12:", ""),
        ("logs/server.log.2026-12-28-10:12:", ""),
    ] {
        for (time, passes) in [("10:20", true), ("10:30", false)] {
            let log = at(&format!("28 {time}:00"), "ERROR Send failed") + trace;
            let lines = log.split_inclusive('\n').map(|line| prefix.replace("{}", time) + line);
            assert_passes(&String::from_iter(lines), passes);
        }
    }
}

#[test]
fn an_empty_log_is_named() {
    let lines = restart(&file("healthy.json"), "").input.lines;
    assert!(lines.contains(&"server.log is empty.".to_owned()), "{lines:?}");
}

#[test]
fn a_fault_is_the_whole_headline() {
    let log = at("28 10:30:00", SHRINK) + &at("28 10:30:00", "WARN Something new").repeat(2);
    assert_answer(
        &(file("healthy.json") + &log),
        json!({}),
        Some(false),
        "without the log.\n|!harmless",
    );
}

#[test]
fn a_start_is_not_called_a_fault() {
    let paste = file("healthy.json") + &at("28 10:30:00", "INFO Kafka Server started");
    assert_answer(&paste, json!({"restart": 1}), Some(false), "a broker started|!a fault");
}

#[test]
fn a_fetcher_that_only_waited_for_a_new_leader_has_not_stopped() {
    let fenced = "INFO [ReplicaFetcher replicaId=3] Partition orders-0 has an older epoch (0)";
    let follows =
        "INFO [Broker id=3] Follower orders-0 starts at leader epoch 1 with high watermark 5.";
    for (lines, expected) in [
        ([fenced, FAILED, follows], "the leader has changed|!stops replicating"),
        ([follows, fenced, FAILED], "stops replicating"),
        ([SHRINK, FAILED, follows], "stops replicating"),
        ([fenced, FAILED, &follows.replace("id=3", "id=2")], "stops replicating"),
    ] {
        let log = |time| lines.map(|line| at(time, line)).concat();
        assert_answer(&log("28 10:30:00"), json!({}), None, expected);
        assert_passes(&log("28 10:30:00"), false);
        assert_passes(&log("28 10:25:20"), expected.contains("!stops"));
    }
}

#[test]
fn a_later_fault_in_another_time_zone_does_not_look_older() {
    for (start, fault, passes) in [
        (Some("28 00:00:00"), "28 02:20:00", true),
        (Some("28 00:00:00"), "28 02:30:00", false),
        (Some("28 00:00:00"), "28 10:20:00", false),
        (Some("28 17:00:00"), "28 19:20:00", true),
        (Some("28 17:00:00"), "28 19:30:00", false),
        (None, "28 02:30:00", false),
        (None, "27 22:00:00", true),
    ] {
        let start = start.map(|time| at(time, START)).unwrap_or_default();
        assert_passes(&(start + &at(fault, SHRINK)), passes);
    }
    let unknown = file("healthy.json") + &at("28 02:30:00", SHRINK);
    assert_answer(&unknown, json!({}), Some(false), "time zone is unknown");
}

#[test]
fn the_times_of_each_layout_are_read() {
    for (layout, earlier, later) in [
        ("2026-12-28T{}:00.123456-08:00 WARN x", "02:20", "10:20"),
        ("2026-12-28 {}:00 +0900 WARN x", "19:20", "19:30"),
        ("[sarama] 2026/12/28 {}:00 kafka: x", "10:20", "10:30"),
        ("kafka-1  | [2026-12-28 {}:00,000] WARN x", "10:20", "10:30"),
        (
            r#"{"level":"ERROR","timestamp":"2026-12-28T{}:00.000Z","message":"x"}"#,
            "03:00",
            "10:30",
        ),
        ("%3|{}.927|FAIL|rdkafka#producer-1| [thrd:c:9092/3]: x", "1798450000", "1798453540"),
    ] {
        assert_passes(&layout.replace("{}", earlier), true);
        assert_passes(&layout.replace("{}", later), false);
    }
}

#[test]
fn only_a_lines_own_exception_shares_its_time() {
    let error = at("20 10:00:00", "ERROR Send failed");
    assert_passes(&format!("{error}{EXCEPTION}Caused by: {EXCEPTION}\t... 3 more\n"), true);
    for log in [
        format!("{error}\n{EXCEPTION}"),
        format!("{error}broker 3 is being replaced"),
        format!("{error}... (truncated)"),
        at("20 10:00:00", SHRINK) + EXCEPTION,
        "WARN No fetch since 2026-12-20 10:00:00".to_owned(),
        error.trim_end().to_owned() + &at("28 10:30:00", SHRINK),
        format!("10:20:00 {SHRINK}"),
    ] {
        assert_passes(&log, false);
    }
}

/// Excerpts from three nodes each. The brokers with ZooKeeper logged in UTC-8. Each snapshot was taken before the faults.
#[test]
fn recorded_faults_count_only_beside_an_earlier_snapshot() {
    for cluster in ["3.9-zookeeper", "4.4"] {
        let read = |name: &str| file(&format!("{cluster}/{name}"));
        let (snapshot, start) = (read("snapshot.json"), read("start.log"));
        assert!(restart(&snapshot, &start).passes, "{}", restart(&snapshot, &start).headline);
        for fault in ["stop", "kill", "freeze", "disk", "quorum"] {
            let log = start.clone() + &read(&format!("{fault}.log"));
            assert!(!restart(&snapshot, &log).passes, "{cluster} {fault}");
            let later = restart(&snapshot.replace("T02:0", "T02:2"), &log);
            assert!(later.passes, "{cluster} {fault}: {}", later.headline);
        }
    }
}

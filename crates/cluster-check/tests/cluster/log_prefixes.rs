//! The prefixes of container tools, and logs in several time zones. `healthy.json` was taken on 2026-12-28 at 10:25:38 UTC.

use serde_json::json;

use super::answer;
use super::understood::file;

const SHRINK: &str =
    "INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2. (kafka.cluster.Partition)";
const IN_UTC: &str =
    "[2026-12-28 10:24:00,100] INFO [LocalLog partition=orders-1, dir=/d] Rolled new log segment\n";
const TRACE: &str = "ERROR Send failed\na.BException: \"x\"\n\tat a.B.c(B.java:1)\nCaused by: a.CException\n\t... 3 more";

fn passes(logs: &[&str]) -> bool {
    let snapshot = file("healthy.json");
    let (said, passes) = answer(&[&[&*snapshot], logs].concat(), json!({"restart": 1}));
    passes.expect(&said)
}

fn prefixed(prefix: &str, log: &str) -> String {
    log.lines().map(|line| format!("{prefix}{line}\n")).collect()
}

/// A log as each tool prints it with timestamps, at 27 minutes past an hour in UTC.
fn with_times(hour: u8, log: &str) -> Vec<String> {
    let utc = format!("2026-12-28T{hour:02}:27:00.100482113Z");
    let seoul = format!("2026-12-28T{}:27:00.100482113+09:00", hour + 9);
    let docker_json = log.lines().map(|line| {
        json!({"log": format!("{line}\n"), "stream": "stdout", "time": utc.replace("113", "")})
            .to_string()
            + "\n"
    });
    let prefixes = [
        format!("{utc} "),
        format!("kafka-1  | {utc} "),
        format!("{utc} kafka-1  | "),
        format!("{seoul} stderr F "),
        format!("[pod/kafka-1/kafka] {utc} "),
        format!("kafka-1 kafka {seoul} "),
        format!("prod kafka-1 kafka {utc} "),
        format!("broker0 kafka {utc} "),
        format!("{utc} kafka.1.x7c1qk2v9m3d@node-1    | "),
        format!("{} k1 kafka[12]: ", seoul.replace(".100482113", "")),
        format!("{} java[12]: ", seoul.replace("113+09:", "+09")),
        format!("Mon 2026-12-28 {hour:02}:27:00 UTC k1 kafka.service[12]: "),
    ];
    let stern_json = |line: &str| {
        let message = json!(line);
        format!(
            r#"{{"message":{message},"timestamp":"{seoul}","nodeName":"n1","namespace":"prod","podName":"kafka-1","containerName":"kafka","labels":{{"a":"b"}}}}"#
        ) + "\n"
    };
    let in_json = [docker_json.collect(), log.lines().map(stern_json).collect()];
    prefixes.iter().map(|prefix| prefixed(prefix, log)).chain(in_json).collect()
}

#[test]
fn a_containers_time_dates_a_line_in_any_zone() {
    for (hour, local, is_old) in [(10, "02", false), (8, "17", true), (8, "00", true)] {
        for time in [format!("[2026-12-28 {local}:27:00,100]"), format!("2026-12-28 {local}:27:00")]
        {
            for message in [SHRINK, TRACE] {
                for log in with_times(hour, &format!("{time} {message}")) {
                    assert_eq!(passes(&[&log]), is_old, "{log}");
                    assert_eq!(passes(&[IN_UTC, &log]), is_old, "{log}");
                }
            }
        }
    }
}

#[test]
fn routine_lines_stay_routine_behind_a_prefix() {
    for log in with_times(12, &file("routine.log")) {
        assert!(passes(&[&log]), "{log}");
        assert_eq!(
            answer(&[&file("healthy.txt"), &log], json!({"restart": 1})).1,
            Some(true),
            "{log}"
        );
    }
}

#[test]
fn stern_needs_no_timestamps() {
    for prefix in
        ["kafka-1 kafka ", "broker0 kafka ", "prod kafka-1 kafka ", "kafka-1 kafka 12-26 08:25:00 "]
    {
        for (day, is_old) in [(26, true), (29, false)] {
            let log = prefixed(prefix, &format!("[2026-12-{day} 08:25:00,100] {TRACE}"));
            assert_eq!(passes(&[&format!("+ kafka-1 › kafka\n{log}")]), is_old, "{log}");
        }
    }
    assert!(!passes(&["- kafka-1 › kafka"]));
    assert!(!passes(&["kafka-3 down 2026-12-20 10:00:00"]));
}

#[test]
fn the_end_of_sterns_output_is_no_stop() {
    let [begin, end] = ["+", "-"].map(|sign| format!("{sign} kafka-1 › kafka\n"));
    let lines = prefixed("kafka-1 kafka ", IN_UTC);
    for (log, is_end) in [
        (format!("{begin}{lines}{end}"), true),
        (format!("{begin}{end}"), true),
        (format!("$ stern kafka-1 --no-follow | tail\n{lines}{end}"), true),
        (format!("$ stern kafka-1 --since 1h\n{begin}{lines}{end}"), false),
        (format!("+ kafka-2 › kafka\n{begin}{lines}{end}"), false),
        (format!("{begin}{lines}{end}{begin}{end}"), false),
    ] {
        assert_eq!(passes(&[&log]), is_end, "{log}");
    }
}

#[test]
fn a_topic_with_the_name_of_a_service_is_not_taken_for_a_prefix() {
    assert!(!passes(&[&format!("billing | {IN_UTC}$ kafka-topics.sh --list\nbilling\n")]));
}

#[test]
fn the_headings_of_compose_and_the_journal_pass() {
    for (heading, is_known) in [
        ("Attaching to kafka-1, kafka-2", true),
        (
            "-- Logs begin at Mon 2026-12-21 08:00:00 UTC, end at Mon 2026-12-28 10:24:00 UTC. --",
            true,
        ),
        ("Attaching to kafka-1 was refused", false),
    ] {
        assert_eq!(passes(&[&format!("{heading}\n{IN_UTC}")]), is_known, "{heading}");
    }
}

#[test]
fn one_logs_assumed_zone_does_not_date_another() {
    let west = format!("[2026-12-28 02:27:00,100] {SHRINK}\n");
    assert!(!passes(&[IN_UTC, &west]) && !passes(&[&west, IN_UTC]));
    for paste in [
        format!("{IN_UTC}{west}"),
        format!("{west}$ docker logs kafka-2\n{IN_UTC}"),
        format!("kafka-1 | {west}kafka-2 | {IN_UTC}"),
    ] {
        assert!(!passes(&[&paste]), "{paste}");
    }
}

#[test]
fn a_start_shows_the_zone_of_the_same_nodes_other_files() {
    let fault = format!("[2026-12-28 09:00:00,100] {SHRINK}\n");
    for (id, is_old) in [(1, true), (2, false)] {
        let time = "[2026-12-28 08:00:00,000] INFO";
        let start = format!(
            "{time} Kafka startTimeMs: 1798444800000\n{time} [KafkaServer id={id}] started\n"
        );
        assert_eq!(passes(&[&start, &fault]), is_old);
    }
}

#[test]
fn logs_with_zones_are_merged_in_utc() {
    let first = &with_times(8, &format!("[2026-12-28 17:27:00,100] {SHRINK}"))[0];
    let second = &with_times(
        9,
        "[2026-12-28 01:27:00,100] INFO [Partition orders-0 broker=2] ISR updated to 1,2,3",
    )[0];
    let (said, _) = answer(&[second, first], json!({}));
    assert!(said.find("17:27").unwrap() < said.find("01:27").unwrap(), "{said}");
}

//! The list of checks. The files in `checks/` were written in Kafka's formats; none is a recording.

use highwater_cluster_check::cluster::CheckName::{
    self, CopyTime, DiskSpace, Input, Logs, Quorum, Replicas, Throttles,
};
use highwater_cluster_check::cluster::{CheckStatus, Report, Risk};
use serde_json::{Value, json};

use super::{analysis, assert_answer, read, report};

const GB: u64 = 1_000_000_000;

fn files(names: &str) -> String {
    names
        .split(' ')
        .map(|name| read(&format!("checks/{name}")).trim_end().to_owned() + "\n")
        .collect()
}

fn plan(name: &str) -> Value {
    json!({"plan": files(name)})
}

fn restart() -> Value {
    json!({"restart": 1})
}

/// A snapshot with other log directories on one broker.
fn with_directories(name: &str, broker: usize, edit: impl Fn(&mut Value)) -> String {
    let mut snapshot: Value = serde_json::from_str(&files(name)).unwrap();
    edit(&mut snapshot["brokers"]["value"][broker - 1]["logDirs"]["value"]);
    format!("{snapshot:#}\n")
}

fn with_status(report: &Report, status: CheckStatus) -> Vec<CheckName> {
    report.checks.iter().filter(|check| check.status == status).map(|check| check.name).collect()
}

#[track_caller]
fn assert_checks(text: &str, options: Value, failed: &[CheckName], in_headline: &str) -> Report {
    let report = report(text, options);
    assert_eq!(with_status(&report, CheckStatus::Failed), failed, "{}", report.headline);
    assert_eq!(report.passes, failed.is_empty(), "{}", report.headline);
    assert!(report.headline.contains(in_headline), "{}", report.headline);
    assert!(report.checks.iter().all(|check| !check.evidence.is_empty()), "{:?}", report.checks);
    report
}

/// Nothing fails, but the first check lacks evidence.
#[track_caller]
fn assert_not_known(text: &str, options: Value, check: CheckName, in_headline: &str) {
    let report = report(text, options);
    let (first, said) = (&report.checks[0], &report.headline);
    assert_eq!(
        (first.name, first.status, report.passes),
        (check, CheckStatus::NotKnown, false),
        "{said}"
    );
    assert!(said.contains(in_headline), "{said}");
}

/// A plan whose destinations have room.
fn with_space(mut options: Value) -> Value {
    options["freeSpace"] = json!("500GB");
    options
}

#[test]
fn a_check_without_input_fails_nothing_and_gives_its_command() {
    let report = assert_checks(
        &files("topics.txt sizes.txt"),
        restart(),
        &[],
        "can be restarted now. This answer is for producers with acks=all. Not checked: producers, quorum, disk space, logs.",
    );
    assert_eq!(with_status(&report, CheckStatus::NotChecked), [Quorum, DiskSpace, Logs]);
    assert!(
        report
            .checks
            .iter()
            .all(|check| check.command.is_some() == (check.status == CheckStatus::NotChecked))
    );
}

#[test]
fn a_full_disk_leaves_no_broker_marked_as_safe() {
    assert_checks(&files("full-earlier.json full.json"), json!({}), &[DiskSpace], "full in 133 s");
    let report = assert_checks(&files("full.json"), restart(), &[DiskSpace], "99.9% full");
    assert!(
        report
            .brokers
            .iter()
            .all(|broker| broker.restart != Risk::Safe && broker.loss != Risk::Safe)
    );
    assert_eq!(report.brokers[0].disk.as_ref().unwrap().used_percent, Some(99));
}

#[test]
fn a_plan_may_relieve_a_nearly_full_disk() {
    let nearly_full = |broker| {
        with_directories("healthy.json", broker, |dirs| dirs[0]["usableBytes"] = json!(60 * GB))
    };
    assert_checks(&nearly_full(3), plan("move.json"), &[], "adds no risk");
    assert_checks(&nearly_full(2), plan("move.json"), &[DiskSpace], "broker 2 is 97.0% full");
}

#[test]
fn the_growth_of_the_destination_counts() {
    assert_checks(
        &files("growing-earlier.json growing.json"),
        plan("move.json"),
        &[DiskSpace],
        "at 60 MB/s",
    );
}

#[test]
fn a_throttle_that_is_set_or_pasted_limits_the_copy() {
    let (throttled, replace) =
        (files("throttled.txt sizes.txt"), || json!({"replace": 3, "writeRates": "15MB/s"}));
    assert_checks(
        &throttled,
        replace(),
        &[CopyTime],
        "Do not replace broker 3 now. At this write rate the copy never",
    );
    assert_checks(
        &throttled.replace("replicas=*", "replicas="),
        replace(),
        &[],
        "takes 52 min to 79 min",
    );
    assert_not_known(
        &throttled.replace("rate=1000000", "rate=null"),
        replace(),
        CopyTime,
        "does not show the rate",
    );
    assert_not_known(&throttled, restart(), Throttles, "throttle of 1 MB/s is set (line 8)");
    assert_checks(
        &throttled,
        json!({"restart": 1, "writeRates": "15MB/s"}),
        &[Throttles],
        "never rejoin",
    );
    assert_checks(
        &files("earlier.json healthy.json"),
        plan("move-with-command.txt"),
        &[CopyTime],
        "throttle is 1 MB/s",
    );
    assert_checks(
        &files("healthy.json"),
        json!({"plan": files("move.json"), "throttle": "1kB/s"}),
        &[CopyTime],
        "1,132 days",
    );
}

#[test]
fn a_contradiction_names_both_places() {
    assert_not_known(
        &files("topics.txt sizes-empty-broker.txt"),
        restart(),
        Input,
        "no such log (line 2; line 7)",
    );
    assert_not_known(
        &files("lost-dir.json"),
        restart(),
        Input,
        "Broker 3 is in the ISR of orders-0",
    );
    let with_size =
        |size: u64| files("topics.txt sizes.txt").replacen("100000000000", &size.to_string(), 1);
    assert_not_known(&with_size(0), restart(), Input, "far smaller");
    assert_not_known(&with_size(40 * GB), restart(), Input, "far smaller");
    assert_checks(
        &with_size(40 * GB).replace("Configs: ", "Configs: cleanup.policy=compact,"),
        restart(),
        &[],
        "can be restarted",
    );
    assert_checks(&with_size(50 * GB), restart(), &[], "can be restarted");
    let fenced = files("topics.txt sizes.txt")
        + "ID HOST PORT RACK STATE ENDPOINT_TYPE\n3 d 9092 null fenced broker\n";
    assert_checks(
        &fenced,
        json!({"restart": 1, "controllers": []}),
        &[Replicas],
        "also as not running (line 2; line 9)",
    );
    let racks =
        files("topics.txt") + "a:9092 (id: 1 rack: a) -> (\n)\na:9092 (id: 1 rack: b) -> (\n)\n";
    assert_not_known(&racks, restart(), Input, "two different zones");
}

#[test]
fn a_failed_directory_is_named_as_broken() {
    let report = assert_checks(
        &files("topics.txt sizes-failed-dir.txt"),
        json!({}),
        &[Replicas],
        "/data/a of broker 4 is offline",
    );
    assert!(report.sections[0].notes[0].contains("KafkaStorageException"));
}

#[test]
fn a_plan_is_compared_with_the_listed_brokers_and_directories() {
    let text = files("topics.txt sizes.txt");
    assert_checks(&text, plan("move-typo.json"), &[Replicas], "broker 44");
    assert_not_known(
        &text,
        plan("move.json"),
        DiskSpace,
        "needs 100 GB, and its free space is unknown",
    );
    assert_answer(&text, with_space(plan("move.json")), Some(true), "!The plan names");
    let to_directory =
        |path| json!({"plan": files("move-between-disks.json").replace("/data/b", path)});
    assert_checks(&text, with_space(to_directory("/data/b")), &[], "Copying 100 GB");
    assert_eq!(assert_checks(&text, to_directory("/data/a"), &[], "adds no risk").copy, None);
    assert_checks(&text, to_directory("/data/c"), &[Replicas], "no log directory of broker 1");
    assert_answer(
        &files("healthy.json"),
        to_directory("/data/b"),
        Some(false),
        "log_dirs were not checked",
    );
    assert_answer(&text, plan("move-short-list.json"), None, "column 90|log_dirs");
}

#[test]
fn a_plan_that_needs_more_than_the_assumed_bandwidth_fails() {
    let mut options = json!({"plan": files("move.json"), "writeRates": "300MB/s"});
    assert_checks(
        &files("healthy.json"),
        options.clone(),
        &[CopyTime],
        "assumed bandwidth is 100 MB/s",
    );
    options["bandwidth"] = json!("500MB/s");
    assert_checks(&files("healthy.json"), options, &[], "Copying 100 GB");
}

#[test]
fn logs_are_spread_over_the_directories_and_a_suggested_throttle_has_its_time() {
    let options = json!({"replace": 1, "writeRates": "1MB/s"});
    assert_answer(
        &files("jbod.json"),
        options,
        Some(true),
        "needs 303.9 GB|throttle of 50 MB/s, the copy takes 6 h to 10 h",
    );
}

#[test]
fn directories_on_one_volume_share_its_space() {
    let shared = with_directories("jbod.json", 1, |dirs| {
        for directory in dirs.as_array_mut().unwrap() {
            (directory["totalBytes"], directory["usableBytes"]) =
                (json!(1_300 * GB), json!(100 * GB));
        }
    });
    assert_checks(&shared, json!({"replace": 1}), &[DiskSpace], "can need 1.2 TB");
}

#[test]
fn what_has_been_copied_counts_once() {
    for options in [plan("move.json"), json!({})] {
        assert_answer(
            &files("moving.json"),
            options,
            Some(true),
            "Copying 100 GB|Already copied: 1.4 TB|The copy fits",
        );
    }
    let future = with_directories("jbod.json", 1, |dirs| {
        (dirs[1]["futureSizes"], dirs[1]["usableBytes"]) =
            (json!({"orders": {"0": 10 * GB}}), json!(80 * GB));
    });
    assert_checks(&future, json!({}), &[DiskSpace], "needs 90 GB, and has 80 GB");
}

#[test]
fn a_recommended_plan_uses_a_broker_with_room_or_has_to_wait() {
    let must_wait = |text: &str| analysis(text, json!({})).unwrap().advice()[0].1[0].must_wait;
    let elsewhere = files("room-elsewhere.json");
    assert!(must_wait(&files("two-replicas.json")) && !must_wait(&elsewhere));
    assert!(
        report(&elsewhere, json!({})).recommendations[0]
            .plan
            .as_ref()
            .unwrap()
            .json
            .contains("[1,2,4]")
    );
    assert!(must_wait(
        &with_directories("room-elsewhere.json", 4, |dirs| dirs[0]["isCordoned"] = json!(true))
    ));
}

#[test]
fn sizes_can_be_written_as_kafka_and_kubernetes_write_them() {
    let replace = |throttle: &str, space: &str| {
        report(
            &files("topics.txt sizes.txt"),
            json!({"replace": 1, "throttle": throttle, "freeSpace": space}),
        )
    };
    assert_eq!(replace("50000000", "500Gi"), replace("50MB/s", "500GiB"));
    assert_eq!(replace("50Mi", "500G"), replace("50MiB/s", "500000000000"));
}

#[test]
fn a_snapshot_without_racks_is_not_asked_for_them() {
    assert_answer(
        &files("healthy.json"),
        json!({}),
        Some(true),
        "No broker has a broker.rack|!api-versions",
    );
}

#[test]
fn logs_pass_only_if_every_line_is_understood() {
    let routine = "[2026-12-28 10:30:00,100] INFO [LocalLog partition=orders-1, dir=/a] Rolled new log segment at offset 9 in 2 ms. (kafka.log.LocalLog)\n";
    assert_answer(&(files("topics.txt") + routine), restart(), Some(true), "[passed] Logs");
    assert_answer(
        &(files("topics.txt") + &routine.replace("INFO", "WARN")),
        restart(),
        Some(false),
        "[not known] Input|[not checked] Logs",
    );
}

#[test]
fn a_throttle_below_the_write_rate_fails_without_sizes() {
    assert_checks(
        &files("throttled.txt"),
        json!({"replace": 3, "writeRates": "15MB/s"}),
        &[CopyTime],
        "never finishes",
    );
    let altered = "$ kafka-configs.sh --alter --broker 3 --add-config follower.replication.throttled.rate=1000\n\
    $ kafka-configs.sh --alter --topic orders --add-config follower.replication.throttled.replicas=[0:3,1:3]\n";
    assert_checks(
        &(files("topics.txt") + altered),
        json!({"replace": 3, "writeRates": "15MB/s"}),
        &[CopyTime],
        "1 kB/s",
    );
}

#[test]
fn a_typed_value_does_not_hide_a_worse_fact() {
    assert_checks(
        &files("throttled.txt sizes.txt"),
        json!({"replace": 3, "writeRates": "15MB/s", "throttle": "80MB/s"}),
        &[CopyTime],
        "1 MB/s",
    );
    let pasted = format!(
        "cat > move.json <<EOF\n{}EOF\nThe inter-broker throttle limit was set to 1000000 B/s\n",
        files("move.json")
    );
    assert_checks(
        &files("earlier.json healthy.json"),
        json!({"plan": pasted, "writeRates": "1kB/s"}),
        &[CopyTime],
        "15 MB/s",
    );
}

#[test]
fn a_cordoned_broker_gets_no_replicas() {
    let cordoned = files("topics.txt sizes.txt")
        + "Dynamic configs for broker 4 are:\n  cordoned.log.dirs=/data/a,/data/b sensitive=false synonyms={}\n";
    assert_checks(&cordoned, plan("move.json"), &[Replicas], "all cordoned");
    assert_checks(
        &cordoned.replace("/data/a,/data/b", "/data/a"),
        with_space(plan("move.json")),
        &[],
        "adds no risk",
    );
}

#[test]
fn the_broker_with_the_failed_directory_can_be_replaced() {
    let text = files("topics.txt sizes-failed-dir.txt");
    assert_answer(
        &text,
        json!({"replace": 4}),
        Some(true),
        "Broker 4 can be replaced|!Log messages",
    );
    assert_checks(&text, json!({"replace": 3}), &[Replicas], "offline");
}

//! `highwater before` without a change: what a topic endures as it stands, and what to set.

use serde_json::Value;

use crate::binary::{code, file, highwater};

/// A topic of Kafka with ELR, under these settings.
fn topic(settings: &str, partitions: &[&str]) -> String {
    let count = partitions.len();
    let mut text = format!(
        "Topic: orders\tPartitionCount: {count}\tReplicationFactor: 3\tConfigs: {settings}\n"
    );
    for (number, partition) in partitions.iter().enumerate() {
        text.push_str(&format!("\tTopic: orders\tPartition: {number}\t{partition}\n"));
    }
    text
}

const WHOLE: &str = "Leader: 0\tReplicas: 0,1,2\tIsr: 0,1,2\tElr: \tLastKnownElr: ";

/// One replica, and two that were replicas once: docs/hazards.md.
const REDUCED: &str = "Leader: 0\tReplicas: 0\tIsr: 0\tElr: 1,2\tLastKnownElr: ";

/// The answer, whether it is yes or no.
fn text(arguments: &[&str]) -> String {
    let output = highwater(&[arguments, &["--separate-controllers", "--all-topics"]].concat());
    assert!(
        code(&output) <= 1 && output.stderr.is_empty(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout).expect("it prints UTF-8")
}

fn report(name: &str, described: &str, more: &[&str]) -> Value {
    let described = file(name, described);
    let arguments = [&["before", "--describe", &described, "--json"], more].concat();
    serde_json::from_str(&text(&arguments)).expect("it prints JSON")
}

/// What happens to whom, and what is lost by it.
fn losses(partition: &Value) -> Vec<String> {
    let events = partition["events"].as_array().expect("a list").iter();
    let harmful = events.filter(|event| event["harm"]["lost"] != "nothing");
    harmful
        .map(|event| format!("{} {}", event["event"], event["brokers"]).replace('"', ""))
        .collect()
}

fn advice(report: &Value) -> Vec<String> {
    let advice = report["advice"].as_array().expect("a list").iter();
    let said = advice.map(|advice| {
        let wait = if advice["mustWait"] == true { " later" } else { "" };
        format!("{}={}{wait}", advice["set"], advice["to"]).replace('"', "")
    });
    said.collect()
}

#[test]
fn a_topic_that_is_well_set_endures_every_single_event() {
    let described =
        topic("min.insync.replicas=2", &[WHOLE, &WHOLE.replace("Leader: 0", "Leader: 1")]);
    let path = file("well.txt", &described);
    let told = text(&[
        "before",
        "--all",
        "--describe",
        &path,
        "--fail-on-violation",
        "--elr=on",
        "--unclean=off",
    ]);
    let verdict = "With acks=all, no single event loses an acknowledged record or stops writes. Not checked: producers, quorum, disk space, logs.\n";
    assert!(told.contains(verdict), "{told}");
    assert!(told.contains("Can be restarted now, one at a time: 0, 1, 2.\n"), "{told}");
    assert_eq!(report("well.txt", &described, &[])["partitions"][0]["dyingUntilRecordLost"], "1");

    // The same numbers as on the card of the front page: "elr false all 3 2".
    let found = report("well.txt", &described, &["--elr=on"]);
    let partition = &found["partitions"][0];
    assert_eq!(partition["dyingUntilWritesStop"], 2);
    assert_eq!(partition["dyingUntilRecordLost"], "2");
}

#[test]
fn a_last_copy_is_lost_with_its_disk_or_its_power() {
    let last = "Leader: 4\tReplicas: 4,7,9\tIsr: 4\tElr: \tLastKnownElr: ";
    let found = report("last.txt", &topic("min.insync.replicas=1", &[last]), &[]);
    assert_eq!(losses(&found["partitions"][0]), ["power-cut [4]", "empty-disk [4]"], "{found:#}");
    let more = &["--without", "power-cut", "--without=empty-disk"];
    let found = report("last.txt", &topic("min.insync.replicas=1", &[last]), more);
    assert_eq!(losses(&found["partitions"][0]), [""; 0], "{found:#}");
    let left_out = found["assumptions"].to_string();
    assert!(left_out.contains("power loss, disk loss"), "{left_out}");

    let path = file("last.txt", &topic("min.insync.replicas=1", &[last]));
    assert_eq!(code(&highwater(&["before", "--describe", &path, "--fail-on-violation"])), 1);
}

#[test]
fn each_unwise_setting_is_named_with_what_to_type() {
    let set = |settings: &str, partition: &str| {
        advice(&report("unwise.txt", &topic(settings, &[partition]), &[]))
    };
    let none: [&str; 0] = [];
    assert_eq!(set("min.insync.replicas=2", WHOLE), none);
    assert_eq!(set("min.insync.replicas=1", WHOLE), ["min.insync.replicas=2"]);
    assert_eq!(set("min.insync.replicas=3", WHOLE), ["min.insync.replicas=2"]);
    let unclean = "min.insync.replicas=2,unclean.leader.election.enable=true";
    assert_eq!(set(unclean, WHOLE), ["unclean.leader.election.enable=false"]);
    // There is no third broker.
    let two = "Leader: 0\tReplicas: 0,1\tIsr: 0,1\tElr: \tLastKnownElr: ";
    assert_eq!(set("min.insync.replicas=2", two), ["replicas=3 later"]);
    assert_eq!(
        set("min.insync.replicas=1", two),
        ["replicas=3 later", "min.insync.replicas=2 later"]
    );
    // Nobody could write any more.
    let alone = "Leader: 0\tReplicas: 0,1,2\tIsr: 0\tElr: \tLastKnownElr: ";
    assert_eq!(set("min.insync.replicas=1", alone), ["min.insync.replicas=2 later"]);

    let path = file("unclean.txt", &topic(unclean, &[WHOLE]));
    let told = text(&["before", "--all", "--describe", &path]);
    let command = " kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type topics \
                   --entity-name 'orders' --add-config unclean.leader.election.enable=false\n";
    assert!(told.contains(command), "{told}");
}

#[test]
fn a_plan_that_would_do_harm_comes_after_the_setting_that_makes_it_safe() {
    let path = file("reduced-advice.txt", &topic("min.insync.replicas=2", &[WHOLE, REDUCED]));
    let out = format!("{path}.out");
    let _ = std::fs::remove_dir_all(&out);
    let told = text(&["before", "--all", "--describe", &path, "--out", &out, "--unclean=off"]);
    let (_, rest) = told.split_once("--add-config min.insync.replicas=1\n").expect(&told);
    assert!(rest.contains("plan-1.json --throttle 50000000 --execute"), "{told}");
    assert_eq!(code(&highwater(&["check", &format!("{out}/finding-1.hw")])), 0);
    assert_eq!(code(&highwater(&["before", "--describe", &path, "--out", &out])), 3);

    let told = text(&[
        "before",
        "--all",
        "--describe",
        &path,
        "--reassign",
        &format!("{out}/plan-1.json"),
    ]);
    assert!(told.contains("During this change, restarting broker 0 loses every"), "{told}");
}

#[test]
fn a_broker_id_has_no_thousands_separator() {
    let alone = "Leader: 1001\tReplicas: 1001\tIsr: 1001\tElr: \tLastKnownElr: ";
    for (lang, broker) in [("en", "broker 1001"), ("ko", "브로커 1001")] {
        let found =
            report("large-id.txt", &topic("min.insync.replicas=1", &[alone]), &["--lang", lang]);
        assert!(found["verdict"].to_string().contains(broker), "{found:#}");
    }
}

#[test]
fn settings_alone_are_judged_for_three_replicas() {
    let described =
        "Dynamic configs for topic orders are:\n  min.insync.replicas=1 sensitive=false\n";
    let found = report("configs.txt", described, &[]);
    assert_eq!(advice(&found), ["min.insync.replicas=2 later"]);
    let assumed = found["input"]["missing"].to_string();
    assert!(assumed.contains("3 in-sync replicas assumed"), "{assumed}");

    let path = file("broken.txt", &format!("{described}unclean.leader.election.enable\n"));
    let output = highwater(&["before", "--describe", &path, "--lang", "ko"]);
    let said = String::from_utf8_lossy(&output.stderr).into_owned();
    assert_eq!(code(&output), 2);
    assert!(said.contains("3번째 줄: `min.insync.replicas=2` 같은 설정이어야 합니다"), "{said}");
}

#[test]
fn whoever_returns_first_matters_where_nobody_leads() {
    let outage = "Leader: none\tReplicas: 0,1,2\tIsr: \tElr: 0,2\tLastKnownElr: ";
    let found = report(
        "outage.txt",
        &topic("min.insync.replicas=2", &[outage]),
        &["--unclean=off", "--without=empty-disk", "--separate-controllers"],
    );
    let partition = &found["partitions"][0];
    assert_eq!(
        (&partition["takesWrites"], &partition["dyingUntilWritesStop"]),
        (&false.into(), &0.into())
    );
    let events = partition["events"].as_array().expect("a list");
    let returns: Vec<&Value> = events.iter().map(|event| &event["event"]).collect();
    assert_eq!(returns, ["first-return"], "{events:#?}");
    // If neither ELR member shut down cleanly, no leader returns: there is no last known one.
    let unknown = "This answer is for producers with acks=all. Unknown, and relevant here: whether the stopped brokers shut down cleanly.";
    assert_eq!(found["verdict"], format!("There is no leader for orders-0. {unknown}"));
}

#[test]
fn a_fault_is_excluded_by_its_name_or_its_alias() {
    let described = topic("min.insync.replicas=2", &[WHOLE]);
    let events = |more: &[&str]| -> Vec<Value> {
        let report = report("aliases.txt", &described, more);
        let events = report["partitions"][0]["events"].as_array().expect("a list");
        events.iter().map(|event| event["event"].clone()).collect()
    };
    for (in_json, other) in [("clean-restart", "clean-stop"), ("isolation", "isolate")] {
        let (excluded, rest): (Vec<_>, Vec<_>) =
            events(&[]).into_iter().partition(|event| event == in_json);
        assert_eq!(excluded.len(), 1);
        assert_eq!(events(&["--without", in_json]), rest);
        assert_eq!(events(&["--without", other]), rest);
    }
}

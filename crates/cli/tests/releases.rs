//! Choosing a release on the command line, and `highwater upgrade`.

use crate::binary::{code, file, highwater};

fn output(call: &str, exit: i32) -> String {
    let output = highwater(&call.split(' ').collect::<Vec<_>>());
    assert_eq!(code(&output), exit, "{call}: {output:?}");
    String::from_utf8(if exit == 2 { output.stderr } else { output.stdout }).unwrap()
}

/// The part of an answer under a heading that starts with these words.
fn section<'a>(text: &'a str, heading: &str) -> &'a str {
    text.split("## ").find(|part| part.starts_with(heading)).expect(text)
}

#[test]
fn the_json_names_the_version() {
    let text = output("run disk-dies --kafka 3.6 --metadata zookeeper --json", 0);
    let json: serde_json::Value = serde_json::from_str(&text).unwrap();
    assert_eq!(
        ["kafka", "metadata", "generation"].map(|key| &json[key]),
        ["3.6", "zookeeper", "kip320"]
    );
}

#[test]
fn an_impossible_version_is_refused() {
    assert!(output("run disk-dies --kafka 4.0 --metadata zookeeper", 2).contains("ended with 3.9"));
    assert!(output("failures --kafka 3.6 --elr on", 2).contains("no ELR"));
}

#[test]
fn an_upgrade_names_the_rule_behind_a_difference() {
    let text = output("upgrade 3.6 3.9 --unclean true --min-isr 1 --lang en", 0);
    let worse = section(&text, "Failures that lose more");
    assert!(worse.contains("reads unclean.leader.election.enable"), "{text}");
    assert!(worse.contains("Stale brokers return first: lost 0 → "), "{text}");
    assert!(output("upgrade 4.4 4.4 --lang en", 0).contains(": 0 of"));
}

#[test]
fn a_replaced_failure_keeps_its_row_and_names_its_replacement() {
    let report: serde_json::Value = serde_json::from_str(&output("failures --json", 0)).unwrap();
    let rows = report["failures"].as_array().unwrap();
    assert_eq!([&rows[2]["scenario"], &rows[2]["class"]], ["first-broker-maintenance", "everyday"]);
    let (current, replaced): (Vec<_>, Vec<_>) =
        rows.iter().partition(|it| it["replacedBy"].is_null());
    assert_eq!((current.len(), replaced.len()), (11, 8));
    for old in replaced {
        assert!(
            current
                .iter()
                .any(|it| it["scenario"] == old["replacedBy"] && it["class"] == old["class"]),
            "{old}"
        );
    }
}

#[test]
fn a_weaker_acks_that_loses_nothing_is_not_called_safe() {
    assert!(output("run leader-crash --acks 1 --lang en", 0).contains("can lose a record"));
}

#[test]
fn a_released_text_that_fails_gets_the_line_that_restores_it() {
    let path = file(
        "released-kip101-loss.hw",
        include_str!("../../../stored-data/fdaeafd/scenarios/kip101-loss.hw"),
    );
    assert!(output(&format!("check {path}"), 1).contains("set broker.session.timeout.ms=9000"));
}

#[test]
fn a_loss_under_both_releases_is_not_blamed_on_the_upgrade() {
    let text = output("upgrade 3.6-zookeeper 4.4 --lang en", 0);
    let same = section(&text, "Failures that lose as many");
    assert!(same.contains("Power cut everywhere: lost 3 → 3") && !same.contains("Why"), "{text}");
}

#[test]
fn an_upgrade_that_enables_elr_lists_its_hazards() {
    let text = output("upgrade 4.0 4.1 --lang en", 0);
    let hazards = section(&text, "Hazards that come with ELR");
    assert!(hazards.contains("--entity-default") && hazards.contains("empty replica"), "{text}");
    assert!(text.contains("--release-version") && !text.contains("stay off"), "{text}");
    for call in ["upgrade 4.0 4.0 --lang en", "upgrade 4.3 4.4 --lang en"] {
        assert!(!output(call, 0).contains("Hazards"), "{call}");
    }
}

#[test]
fn unclean_election_gets_no_credit_for_what_elr_saves() {
    let text = output("upgrade 3.6 4.4 --unclean true --lang en", 0);
    let better = section(&text, "Failures that lose fewer");
    let saved = better.split("Why:").find(|group| group.contains("→ 0")).expect(&text);
    assert!(saved.contains("(ELR)") && !saved.contains("unclean"), "{text}");
}

#[test]
fn the_default_of_an_old_java_producer_is_pointed_out() {
    let warns = |call: &str| {
        output(&format!("{call} --lang en"), 0).contains("before 3.0 defaults to acks=1")
    };
    for call in
        ["upgrade 2.8 3.0", "failures --kafka 2.4", "run disk-dies --kafka 2.8 --client java"]
    {
        assert!(warns(call), "{call}");
    }
    assert!(!warns("run disk-dies --kafka 3.0 --client java"));
}

#[test]
fn settings_without_an_effect_get_no_all_clear() {
    let text = output("failures --kafka 3.6 --unclean true --lang en", 0);
    assert!(
        text.contains("lost in 3 of 11 failures") && text.contains("ignores unclean"),
        "{text}"
    );
}

#[test]
fn a_run_names_the_default_that_is_in_its_way() {
    for (cluster, script, flags, expected) in [
        (
            "kafka=3.6 brokers=1",
            "group t consumers=1\nwait 5s",
            "",
            "offsets.topic.replication.factor is 3",
        ),
        ("kafka=2.4 brokers=1", "restart 0 crash\nwait 5s", "", "ZooKeeper"),
        (
            "kafka=4.4 brokers=3",
            "group t group.protocol=consumer\nwait 1s",
            " --kafka 3.6",
            "does not support group.protocol=consumer",
        ),
        (
            "kafka=4.4 brokers=1 client=sarama",
            "stop 0 crash\nproduce m\nwait 20s",
            "",
            "gives up after 3 retries",
        ),
    ] {
        let path =
            file("default.hw", &format!("scenario s\ncluster {cluster}\ntopic t rf=1\n{script}\n"));
        let text = output(&format!("run {path} --lang en{flags}"), 0);
        let remarks = text.split_once("Outcome of").expect(&text).1;
        assert!(remarks.contains(expected), "{text}");
    }
}

#[test]
fn an_upgrade_shows_the_cluster_before_and_after_finalizing() {
    let text = output("upgrade 3.9 4.4 --lang en", 0);
    let (before, after) =
        section(&text, "Before and after").split_once("After finalizing").unwrap();
    assert!(before.contains("4.4 KRaft, finalized=3.9") && !before.contains("lost"), "{text}");
    assert!(after.contains("lost") && after.contains("upgrade --release-version 4.4"), "{text}");
}

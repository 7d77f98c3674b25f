//! Choosing a release on the command line, and `highwater upgrade`.

mod binary;

use binary::{code, file, highwater};

fn output(call: &str, exit: i32) -> String {
    let output = highwater(&call.split(' ').collect::<Vec<_>>());
    assert_eq!(code(&output), exit, "{call}: {output:?}");
    String::from_utf8(if exit == 2 { output.stderr } else { output.stdout }).unwrap()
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
    let row = text.lines().find(|line| line.starts_with("A stale replica returns")).expect(&text);
    assert!(
        row.contains("are lost") && row.contains("reads unclean.leader.election.enable"),
        "{row}"
    );
    assert!(output("upgrade 4.4 4.4 --lang en", 0).contains(": 0 of"));
}

#[test]
fn a_weaker_acks_that_loses_nothing_is_not_called_safe() {
    assert!(output("run leader-crash --acks 1 --lang en", 0).contains("happened to be replicated"));
}

#[test]
fn a_released_text_that_fails_gets_the_line_that_restores_it() {
    let path = file(
        "released-kip101-loss.hw",
        include_str!("../../../compat/fdaeafd/scenarios/kip101-loss.hw"),
    );
    assert!(output(&format!("check {path}"), 1).contains("set broker.session.timeout.ms=9000"));
}

#[test]
fn a_loss_under_both_releases_is_not_blamed_on_the_upgrade() {
    let text = output("upgrade 3.6-zookeeper 4.4 --lang en", 0);
    let row = text.lines().find(|line| line.starts_with("Power cut everywhere")).expect(&text);
    assert!(row.contains("Kafka 3.6 ZooKeeper loses 3."), "{row}");
}

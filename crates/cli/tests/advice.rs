//! The recovery advice keeps acknowledged records, and its tempting variants lose them.

use crate::binary::{code, file, highwater};

const CLUSTER: &str = "\
scenario advice
cluster brokers=3 generation=elr
topic orders rf=3 min.insync.replicas=2
";

fn assert_holds(name: &str, script: &str) {
    let output = highwater(&["check", &file(name, &format!("{CLUSTER}{script}"))]);
    assert_eq!(code(&output), 0, "{output:?}");
}

#[test]
fn the_highest_epoch_keeps_what_the_longest_log_loses() {
    for (order, result) in [("0,2,1", "lost"), ("1,2,0", "kept")] {
        let script = format!(
            "cut 0 1\n cut 0 2\n produce x x3\n until has 0 x\n stop 0 crash\n until leader = 1
             produce n\n until acked n\n stop 2 clean\n until down 2\n stop 1 clean\n until down 1
             heal 0 1\n heal 0 2\n start 0\n until not fenced 0
             set orders min.insync.replicas=1\n start 1\n start 2\n wait 15s
             expect leader = none\n expect log 0 = x0/0 x1/0 x2/0\n expect log 1 = n/1
             reassign orders = {order}\n wait 1s\n elect unclean\n wait 15s\n expect {result} n"
        );
        assert_holds("rescue.hw", &script);
    }
}

#[test]
fn emptying_the_elr_is_safe_only_with_a_full_isr() {
    let empty = "set orders min.insync.replicas=1\n wait 2s\n set orders min.insync.replicas=2";
    let shrink = "stop 2 clean\n until down 2\n stop 1 clean\n until down 1";
    for (first, second, result) in [(empty, shrink, "kept"), (shrink, empty, "lost")] {
        let script = format!(
            "produce m\n until acked m\n {first}\n {second}\n wait 1s\n stop 0 power-cut\n wait 12s
             start 0\n wait 5s\n start 1\n start 2\n wait 30s\n expect {result} m"
        );
        assert_holds("empty-elr.hw", &script);
    }
}

#[test]
fn before_does_not_advise_emptying_the_elr_of_an_under_replicated_topic() {
    let plan =
        r#"{"version":1,"partitions":[{"topic":"orders","partition":1,"replicas":[0,1,2]}]}"#;
    let plan = file("sibling.json", plan);
    for (sibling, is_advised) in [("Isr: 3,4,5\tElr: ", true), ("Isr: 3\tElr: 4", false)] {
        let described = format!(
            "Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
\tTopic: orders\tPartition: 0\tLeader: 3\tReplicas: 3,4,5\t{sibling}\tLastKnownElr:
\tTopic: orders\tPartition: 1\tLeader: 0\tReplicas: 0\tIsr: 0\tElr: 1,2\tLastKnownElr:
"
        );
        let described = file("sibling.txt", &described);
        let output = highwater(&["before", "--describe", &described, "--reassign", &plan, "--all"]);
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(text.contains("loses every acknowledged record"), "{output:?}");
        assert_eq!(text.contains("Empty the ELR"), is_advised, "{text}");
    }
}

//! The next action concerns what has failed.

use highwater_cluster_check::cluster::{CheckName, CheckStatus};
use serde_json::{Value, json};

use super::{report, topic};

fn next(text: &str, options: Value) -> String {
    report(text, options).next.unwrap().text
}

#[test]
fn a_recommendation_is_for_a_topic_that_fails() {
    let text = topic("clicks", 1, &["1,2,3/1,2,3"]) + &topic("orders", 3, &["1,2,3/1,2,3"]);
    let action = next(&text, json!({"restart": 1, "kafka": "3.9"}));
    assert!(action.starts_with("orders: set min.insync.replicas to 2."), "{action}");
}

#[test]
fn an_unknown_minimum_is_asked_for() {
    let text = "Topic:orders PartitionCount:1 ReplicationFactor:3 Configs:\n\
        Topic: orders Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";
    assert!(next(text, json!({"restart": 1})).contains("--min-isr"));
    assert!(report(text, json!({"restart": 1, "minIsr": 2})).passes);
}

#[test]
fn a_broker_that_no_source_knows_may_be_mistyped() {
    let text = topic("orders", 2, &["1,2,3/1,2,3"])
        + "$ zookeeper-shell.sh z:2181 ls /brokers/ids\n[1, 2, 3]\n";
    let plan =
        r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,5]}]}"#;
    assert!(next(&text, json!({"plan": plan})).starts_with("Correct the id 5"));
}

#[test]
fn lowering_the_minimum_to_1_is_a_warning() {
    for (from, to, status) in
        [(2, 1, CheckStatus::Warning), (3, 2, CheckStatus::Passed), (1, 1, CheckStatus::Passed)]
    {
        let report = report(
            &topic("orders", from, &["1,2,3/1,2,3"]),
            json!({"setMinIsr": to, "kafka": "3.9"}),
        );
        let replicas =
            report.checks.iter().find(|check| check.name == CheckName::Replicas).unwrap();
        assert_eq!(replicas.status, status, "{from} to {to}");
        assert_eq!(replicas.evidence[0].contains("single copy"), status == CheckStatus::Warning);
    }
}

#[test]
fn a_brief_analysis_has_the_same_answer() {
    let mut without_advice = 0;
    for (minimum, state) in
        [(1, "1,2,3/1,2,3"), (1, "1,2,3/1,2"), (3, "1,2,3/1,2,3"), (2, "1,2/1"), (1, "1/1")]
    {
        let text = topic("orders", minimum, &[state]) + &topic("clicks", 2, &["1,2,3/1,2,3"]);
        for mut options in
            [json!({}), json!({"restart": 1}), json!({"replace": 2}), json!({"setMinIsr": 2})]
        {
            let whole = report(&text, options.clone());
            options["isBrief"] = true.into();
            let brief = report(&text, options);
            without_advice +=
                usize::from(brief.recommendations.len() < whole.recommendations.len());
            assert_eq!(
                (brief.headline, brief.checks, brief.next),
                (whole.headline, whole.checks, whole.next)
            );
        }
    }
    assert!(without_advice > 5, "{without_advice}");
}

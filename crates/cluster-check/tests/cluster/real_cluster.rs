//! Kafka 4.4.0 with five brokers in three racks, of which broker 4 was down.
//!
//! `five-brokers` has the output of its tools; the API versions and broker configs are abridged. `probe-N.txt` has the result of
//! an `acks=all` write to every partition while broker N was shut down as well.

use std::collections::BTreeSet;

use highwater_cluster_check::cluster::{Effect, Finding, Question, Report};
use highwater_cluster_input::paste;
use serde_json::json;

use super::{played, read, report};

fn output(names: &str) -> String {
    names.split(' ').map(|name| read(&format!("five-brokers/{name}.txt"))).collect()
}

fn failed(stopped: &str) -> BTreeSet<String> {
    let text = output(&format!("probe-{stopped}"));
    let results = text.lines().map(|line| line.split_once(' ').unwrap());
    results.filter(|(_, result)| *result != "acked").map(|(name, _)| name.to_owned()).collect()
}

/// The partitions without writes according to some findings.
pub(crate) fn predicted(report: &Report, applies: impl Fn(&Finding) -> bool) -> BTreeSet<String> {
    let outages = report
        .findings
        .iter()
        .filter(|one| matches!(one.effect, Effect::StopsWrites | Effect::Offline));
    let topics = outages.filter(|one| applies(one)).flat_map(|one| &one.topics);
    topics
        .flat_map(|one| one.partitions.iter().map(|number| format!("{}-{number}", one.topic)))
        .collect()
}

#[test]
fn exactly_the_predicted_partitions_stopped_taking_writes() {
    let text = output("topics endpoints features status replication broker-configs");
    let whole = played(&text, json!({}));
    assert_eq!((whole.input.partitions, whole.input.skipped.len()), (27, 0));
    let now = |one: &Finding| one.question == Question::Now;
    assert_eq!(predicted(&whole, now), failed("none"));
    for id in 0..4 {
        let restart =
            |one: &Finding| one.question == Question::Restart && one.brokers.contains(&id);
        assert_eq!(predicted(&whole, |one| now(one) || restart(one)), failed(&id.to_string()));
        assert_eq!(predicted(&played(&text, json!({"down": [id]})), now), failed(&id.to_string()));
    }
    assert_eq!(predicted(&whole, |one| now(one) || one.rack.as_deref() == Some("c")), failed("2"));
}

#[test]
fn each_tool_gives_the_racks_or_the_voters() {
    let with = |name| paste::read(&output(&format!("topics {name}"))).unwrap();
    for name in ["endpoints", "api-versions", "broker-configs"] {
        let racks: String = with(name)
            .inventory
            .liveness()
            .brokers
            .into_values()
            .take(4)
            .filter_map(|one| one.rack)
            .collect();
        assert_eq!(racks, "abca", "{name}");
    }
    for name in ["status", "replication", "broker-configs"] {
        let quorum = with(name).inventory.quorum();
        let configured = quorum.configured_voters.into_iter().flatten();
        let voters = BTreeSet::from_iter(quorum.voters.into_iter().chain(configured));
        assert_eq!(voters, [100].into(), "{name}");
    }
    assert_eq!(highwater_cluster_check::read_plan(&output("generate")).unwrap().len(), 5);
    assert_eq!(
        report(&(read("cases/healthy.txt") + &output("features")), json!({})).generations,
        ["elr"]
    );
}

#[test]
fn the_states_of_the_hazards_are_recognized() {
    for (min_isr, state, effect) in [
        (2, "Leader: none Replicas: 1 Isr: Elr: 0,2 LastKnownElr: 1", Effect::StaysOffline),
        (1, "Leader: none Replicas: 1,0,2 Isr: Elr: LastKnownElr:", Effect::StaysOffline),
        (
            2,
            "Leader: 0 Replicas: 0,2 Isr: 0 Adding Replicas: 2 Removing Replicas: Elr: 2 LastKnownElr:",
            Effect::LosesAll,
        ),
    ] {
        let text = super::topic("h", min_isr, &["0,1,2/0,1,2"]) + "Topic: h Partition: 1 " + state;
        let findings = played(&text, json!({})).findings;
        assert!(
            findings.iter().any(|one| one.effect == effect && one.question <= Question::Restart),
            "{findings:#?}"
        );
    }
}

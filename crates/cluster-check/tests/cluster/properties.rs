//! Properties of random clusters.

use std::collections::BTreeSet;

use highwater_cluster_check::cluster::{Finding, Question, Report, Risk};
use highwater_input::decode;
use highwater_messages::Lang;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

use super::real_cluster::predicted;
use super::{played, report, topic};

const IDS: [u32; 5] = [0, 1, 2, 3, 4];

#[derive(Clone, Debug)]
struct Topic {
    min_isr: usize,
    /// Replicas and ISR.
    partitions: Vec<(Vec<u32>, Vec<u32>)>,
}

fn topics() -> impl Strategy<Value = Vec<Topic>> {
    let partition = (Just(IDS.to_vec()).prop_shuffle(), 0..4_usize, 1..6_usize);
    let topic =
        (1..=4_usize, 1..=3_usize, vec(partition, 1..4)).prop_map(|(size, min_isr, partitions)| {
            let partitions = partitions.into_iter().map(|(ids, leader, in_sync)| {
                let isr = ids[..size].iter().cycle().skip(leader).take(in_sync.min(size));
                (ids[..size].to_vec(), isr.copied().collect())
            });
            Topic { min_isr: min_isr.min(size), partitions: partitions.collect() }
        });
    vec(topic, 1..3)
}

fn describe(topics: &[Topic], ids: &[u32]) -> String {
    let list = |brokers: &[u32]| {
        brokers.iter().map(|id| ids[*id as usize].to_string()).collect::<Vec<_>>().join(",")
    };
    let each = topics.iter().enumerate().map(|(index, one)| {
        let partitions = one
            .partitions
            .iter()
            .map(|(replicas, isr)| format!("{}/{}", list(replicas), list(isr)));
        topic(&format!("t{index}"), one.min_isr, &partitions.collect::<Vec<_>>())
    });
    each.collect()
}

/// Each effect of each event on each partition.
fn effects(report: &Report) -> BTreeSet<String> {
    let mut all = BTreeSet::new();
    for Finding { effect, events, topics, depends_on, .. } in &report.findings {
        for (topic, number) in
            topics.iter().flat_map(|one| one.partitions.iter().map(|number| (&one.topic, number)))
        {
            let events = events.iter().map(Some).chain(events.is_empty().then_some(None));
            all.extend(
                events.map(|event| format!("{topic}-{number} {event:?} {effect:?} {depends_on:?}")),
            );
        }
    }
    all
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 16,
        rng_seed: RngSeed::Fixed(1),
        max_shrink_iters: 20,
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn noise_and_encoding_never_change_an_answer(topics in topics(), noise in any::<[bool; 9]>()) {
        let clean = describe(&topics, &IDS);
        let replacements = [
            ("\n\tTopic", " Topic"),
            ("\tIsr", "\nIsr"),
            ("Leader", "\x1b[31mLeader\x1b[0m"),
            ("\n", "\n[2025-01-01 10:00:00,000] INFO no partition: 0 (Client)\n"),
            ("\n", "\n> "),
            ("\t", "  "),
            (" ", "\u{a0}"),
            ("\n", "\r\n"),
        ];
        let mut text = format!("\u{feff}```\nops@box:~$ kafka-topics.sh \\\n --describe\n{clean}ops@box:~$ \n```");
        for ((from, to), _) in replacements.iter().zip(noise).filter(|(_, applies)| *applies) {
            text = text.replace(from, to);
        }
        let bytes = if noise[8] { text.encode_utf16().flat_map(u16::to_le_bytes).collect() } else { text.into_bytes() };
        let (expected, mut found) = (played(&clean, json!({})), report(&decode(&bytes), json!({})));
        found.input = expected.input.clone();
        prop_assert_eq!(found, expected);
    }

    #[test]
    fn renaming_brokers_only_renames_the_answer(topics in topics(), ids in Just(vec![0, 7, 31, 1001, 50_000]).prop_shuffle()) {
        let answer = |ids: &[u32]| {
            let racks = format!("{},{}=a {},{}=b {}=c", ids[0], ids[1], ids[2], ids[3], ids[4]);
            let report = played(&describe(&topics, ids), json!({"racks": racks, "kafka": "3.9"}));
            let places = |list: &[u32]| -> BTreeSet<_> { list.iter().map(|id| ids.iter().position(|known| known == id)).collect() };
            let findings = report.findings.iter().map(|one| format!("{:?}", (one.effect, &one.events, &one.rack, &one.topics, places(&one.brokers))));
            let brokers = report.brokers.iter().map(|one| format!("{:?}", (places(&[one.id]), one.state, one.restart, one.loss)));
            let advice = report.recommendations.iter().map(|one| one.text.clone());
            (findings.chain(brokers).chain(advice).collect::<BTreeSet<_>>(), places(&report.rolling_restart.order))
        };
        prop_assert_eq!(answer(&IDS), answer(&ids));
    }

    #[test]
    fn grouped_and_single_partitions_agree(topics in topics()) {
        let running: String = IDS.iter().map(|id| format!("broker {id} at host:9092\n")).collect();
        let run = |text: &str| report(&format!("{running}{text}"), json!({"elr": true}));
        let text = describe(&topics, &IDS);
        let (whole, mut alone, mut header) = (run(&text), BTreeSet::new(), "");
        for line in text.lines() {
            if line.starts_with('\t') {
                alone.extend(effects(&run(&format!("{header}\n{line}"))));
            } else {
                header = line;
            }
        }
        prop_assert_eq!(effects(&whole), alone);
        // Counting ISR members is an oracle that shares nothing with the simulation.
        for id in IDS {
            let mut expected = BTreeSet::new();
            for (index, topic) in topics.iter().enumerate() {
                let at_minimum = topic.partitions.iter().enumerate().filter(|(_, (_, isr))| isr.len() == topic.min_isr && isr.contains(&id));
                expected.extend(at_minimum.map(|(number, _)| format!("t{index}-{number}")));
            }
            prop_assert_eq!(predicted(&whole, |one| one.question == Question::Restart && one.brokers.contains(&id)), expected);
        }
    }

    #[test]
    fn less_information_never_turns_a_risk_into_safe(
        topics in topics(),
        kafka in prop::sample::select(vec!["3.9", "4.1"]),
        removed in any::<[bool; 4]>(),
        dropped_line in 0..12_usize,
    ) {
        let text = describe(&topics, &IDS);
        let full = report(&text, json!({"kafka": kafka}));
        let lines = text.split_inclusive('\n').enumerate();
        let mut less: String = lines.filter(|(index, _)| *index != dropped_line).map(|(_, line)| line).collect();
        let parts = ["min.insync.", "unclean.leader.", "\tElr: \tLastKnownElr: ", "\tTopicId: c2FtcGxlLXRvcGljLWlkMQ"];
        for (part, _) in parts.iter().zip(removed).filter(|(_, applies)| *applies) {
            less = less.replace(part, "");
        }
        let less = report(&less, json!({}));
        prop_assert!(full.passes || !less.passes);
        for broker in &less.brokers {
            let known = full.brokers.iter().find(|known| known.id == broker.id).unwrap();
            prop_assert!(known.restart == Risk::Safe || broker.restart != Risk::Safe);
            prop_assert!(known.loss == Risk::Safe || broker.loss != Risk::Safe);
        }
    }
}

#[test]
fn too_much_work_is_refused_before_any_is_done() {
    let ids = Vec::from_iter((1..=31).map(|id| id.to_string())).join(",");
    let mut text = format!(
        "Topic: t\tTopicId: c2FtcGxlLXRvcGljLWlkMQ\tPartitionCount: 1\tReplicationFactor: 31\tConfigs: \n\
         \tTopic: t\tPartition: 0\tLeader: 1\tReplicas: {ids}\tIsr: 1\n"
    );
    text.extend(
        (1..=31).map(|id| format!("node{id}:9092 (id: {id} rack: zone{}) -> (\n)\n", id % 3)),
    );
    let plan = r#"{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[31,30,29]}]}"#;
    let options = serde_json::from_value(serde_json::json!({"plan": plan})).unwrap();
    let result = super::analyze(&text, &options, &mut |_| panic!("the simulation began"));
    assert!(result.err().unwrap().say(Lang::En).contains("too many different partition states"));
}

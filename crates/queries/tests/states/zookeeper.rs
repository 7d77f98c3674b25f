//! Releases with ZooKeeper are told in the words of their time: KRaft's are from another one.

use std::collections::{BTreeSet, HashSet};

use highwater_assessment::{Block, Moment, plain, why};
use highwater_engine::EventId;
use highwater_messages::{Label, Lang, tell};
use highwater_protocol::Generation;
use highwater_queries::inspect;
use highwater_scenario::library;
use highwater_scenario::retold::as_scenario;
use highwater_test_support::{in_turn, sample};

use super::support::{positions, run, written};

/// Words of KRaft, in small letters.
const KRAFT: [&str; 15] = [
    "kraft",
    "fence",
    "registration",
    "registered with the controller",
    "broker epoch",
    "metadata offset",
    "metadata record",
    "heartbeat",
    "quorum",
    "펜싱",
    "컨트롤러에 등록",
    "브로커 에포크",
    "메타데이터 오프셋",
    "메타데이터 레코드",
    "하트비트",
];

/// A broker returns within its session, and another one loses the controller.
const QUICK: &str = "\
scenario quick
cluster brokers=3 generation=GENERATION
topic orders partitions=1 rf=3 min.insync.replicas=1
stop 1 crash
wait 1s
start 1
cut 2 controller
wait 30s
heal 2 controller
wait 10s
";

#[test]
fn no_word_of_kraft_is_said_in_a_release_with_zookeeper() {
    let (mut found, mut seen) = (BTreeSet::new(), HashSet::new());
    let generations = Generation::ALL.into_iter().filter(|found| found.uses_zookeeper());
    for (turn, generation) in generations.enumerate() {
        let library = sample(in_turn(turn, 2, library::slugs()))
            .into_iter()
            .map(|slug| run(slug, generation));
        let quick = QUICK.replace("GENERATION", generation.name());
        for timeline in library.chain([written(&quick)]) {
            let source = as_scenario(&timeline).map(|scenario| scenario.to_string());
            let removed_by = |id: EventId| timeline.event(id).and_then(tell::removed_by);
            for lang in Lang::ALL {
                let mut look = |text: &str| {
                    for line in text.lines().filter(|line| seen.insert(line.to_string())) {
                        let line = line.replace(|c: char| c.is_ascii_digit(), "#");
                        let small = line.to_lowercase();
                        let word = KRAFT.iter().find(|word| small.contains(**word));
                        found.extend(word.map(|word| format!("{word}: {line}")));
                    }
                };
                for position in 0..=timeline.len() {
                    let cluster = timeline.state_at(position);
                    for event in timeline.events_at(position) {
                        let said = tell::sentence(&cluster, event, &removed_by, lang);
                        look(&format!("{said:?}"));
                    }
                }
                let end = Moment { timeline: &timeline, position: timeline.len(), lang };
                // One event of each kind says what there is to say.
                let mut kinds = BTreeSet::new();
                for event in timeline.events().filter(|event| kinds.insert(event.fact.name())) {
                    look(
                        &why::event(end, event.id.0).map(|a| plain::write(&a)).unwrap_or_default(),
                    );
                }
                for position in positions(&timeline) {
                    let moment = Moment { timeline: &timeline, position, lang };
                    let brokers = timeline.last().brokers().iter();
                    let marks = brokers
                        .map(|broker| format!("broker-{}", timeline.model().node_id(broker.id)));
                    for mark in marks.chain(["cluster".to_owned()]) {
                        let mut answer = inspect::inspect(moment, &mark).expect(&mark);
                        // The run as a scenario is the author's text, and must be exactly that.
                        answer.blocks.retain(|block| match block {
                            Block::Verbatim { name, text }
                                if name == Label::RunAsText.text(lang) =>
                            {
                                assert_eq!(Some(text), source.as_ref());
                                false
                            }
                            _ => true,
                        });
                        look(&plain::write(&answer));
                    }
                }
            }
        }
    }
    let found: Vec<String> = found.into_iter().collect();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

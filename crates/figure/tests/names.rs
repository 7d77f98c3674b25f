//! A figure calls its brokers by their names, and plays as it does without them.

use std::rc::Rc;

use highwater_diagram::describe;
use highwater_diagram::sketch::PictureSize;
use highwater_figure::{Division, Figure};
use highwater_messages::{Lang, Locale};
use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, library};
use highwater_test_support::sample;

const SIZES: [PictureSize; 2] =
    [PictureSize { width: 768, height: 262 }, PictureSize { width: 318, height: 280 }];

fn open(scenario: Scenario) -> Figure {
    Figure::divided(Rc::new(scenario), Settings::NONE, Division::Moments)
}

/// Every sentence, label and text alternative of the side that is shown.
fn texts(figure: &Figure, lang: Lang) -> Vec<String> {
    let take = figure.take().unwrap();
    let locale = Locale::of(lang, take.timeline().last());
    let mut pictures =
        Vec::from_iter(figure.cause_diagrams(700, lang).into_iter().map(|it| it.svg));
    let mut all = Vec::new();
    for scene in 0..take.scenes().len() {
        all.extend(
            [take.text(scene, lang)]
                .into_iter()
                .chain(figure.warning(scene, lang))
                .chain(take.premise(scene, lang)),
        );
        all.extend(
            take.question(scene, lang)
                .into_iter()
                .flat_map(|it| it.choices.into_iter().chain([it.text])),
        );
        all.extend((0..3).filter_map(|choice| Some(take.judge(scene, choice, lang)?.text)));
        all.extend(describe::scene_table(&take.view(scene, usize::MAX), &locale).rows.concat());
        pictures.extend(
            SIZES.map(|size| figure.picture((scene, figure.beat_count(scene)), size, false, lang)),
        );
    }
    for svg in pictures {
        all.extend(svg.split('<').filter_map(|tag| Some(tag.split_once('>')?.1.to_owned())));
        all.extend(
            svg.split("aria-label=\"")
                .skip(1)
                .filter_map(|it| Some(it.split_once('"')?.0.to_owned())),
        );
    }
    all
}

/// The output of Kafka's tools keeps the ids.
fn is_output(text: &str) -> bool {
    ["Leader:", "Replicas:", "Isr:", "Elr:"].iter().any(|field| text.contains(field))
}

#[test]
fn no_picture_or_sentence_of_the_library_has_the_id_of_a_named_broker() {
    let mut faults = Vec::new();
    for slug in sample(library::slugs()) {
        let scenario = library::scenario(slug).unwrap();
        let names = ('A'..='Z').take(scenario.brokers().len()).map(|it| format!("Q{it}").into());
        let names = Vec::from_iter(names.chain(('A'..='F').map(|it| format!("R{it}").into())));
        let line = format!("\ncluster names={} ", names.join(","));
        let named = Scenario::parse(&library::text(slug).unwrap().replacen("\ncluster ", &line, 1))
            .unwrap();
        // A generated text can't have these ids by chance. The captions still have the former ones, so they are checked in `named`.
        let ids = (0..=BrokerId::MAX.0)
            .fold(NodeIds::default(), |ids, it| ids.with(BrokerId(it), 77_700 + u32::from(it)));
        let marked = named.clone().with_node_ids(&ids.named(scenario.brokers(), names));
        let mut figures = [scenario, named, marked].map(open);
        for side in 0..figures[0].sides().len().max(1) {
            figures.iter_mut().for_each(|figure| figure.choose(side));
            let [plain, named] =
                [0, 1].map(|it| figures[it].take().unwrap().timeline().last().digest());
            assert_eq!(plain, named, "{slug}");
            for lang in [Lang::En, Lang::Ko] {
                let has_id = |text: &String| {
                    let rests = ["roker ", "rokers ", "브로커 "]
                        .into_iter()
                        .flat_map(|word| text.split(word).skip(1));
                    rests.into_iter().any(|rest| {
                        let after = rest.trim_start_matches(|it: char| it.is_ascii_digit());
                        after.len() < rest.len() && !after.starts_with(['대', '개'])
                    })
                };
                let has_lower_case = |text: &String| text.contains("roker q");
                let found = texts(&figures[1], lang)
                    .into_iter()
                    .filter(|it| has_id(it) || has_lower_case(it));
                let found = found.chain(
                    texts(&figures[2], lang)
                        .into_iter()
                        .filter(|it| it.contains("777") && !is_output(it)),
                );
                faults.extend(found.map(|text| format!("{slug}: {text}")));
            }
        }
    }
    faults.dedup();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_name_without_room_keeps_its_number() {
    let text = "scenario s\ncluster kafka=4.4 brokers=2 names=production-kafka-1,production-kafka-2\ntopic t rf=2
        produce test_message1\nproduce test_message2\nuntil acked test_message2\nsay en \"Done.\"";
    let figure = open(Scenario::parse(text).unwrap());
    let last = figure.take().unwrap().scenes().len() - 1;
    let picture = |size| figure.picture((last, figure.beat_count(last)), size, false, Lang::En);
    let svg = SIZES.map(picture).concat();
    let labels = Vec::from_iter(svg.split(['<', '>']).filter(|it| it.contains('…')));
    for (start, end) in [("pro", "…1"), ("pro", "…2"), ("t", "…1"), ("t", "…2")] {
        assert!(labels.iter().any(|it| it.starts_with(start) && it.ends_with(end)), "{labels:?}");
    }
}

#[test]
fn a_broker_that_a_slider_adds_continues_the_names() {
    for (names, expected) in [
        ("A,B", "A B C D"),
        ("kafka-1,kafka-2", "kafka-1 kafka-2 kafka-3 kafka-4"),
        ("가,나,다", "가 나 다 4"),
        ("B,A", "B A 3 C"),
    ] {
        let text = format!(
            "scenario s\ncluster kafka=4.4 brokers=1,2 names={names}\ntopic t rf=2\nproduce m\nuntil acked m"
        );
        let figure = Figure::parse(&text, Settings::read("rf=4").unwrap()).unwrap();
        let cluster = figure.take().unwrap().timeline().last();
        assert_eq!(
            Vec::from_iter(cluster.brokers().iter().map(|it| cluster.node_ids().label(it.id)))
                .join(" "),
            expected
        );
    }
}

#[test]
fn each_broker_needs_a_name_of_its_own() {
    for (names, expected) in [
        ("A,B", "a name for each broker"),
        ("A,B,A", "found `A`"),
        ("A,B,\"C\"", "a name for each broker"),
    ] {
        let errors = Scenario::parse(&format!(
            "scenario s\ncluster kafka=4.4 brokers=3 names={names}\ntopic t rf=3"
        ))
        .unwrap_err();
        assert!(errors[0].line == 2 && errors[0].to_string().contains(expected), "{}", errors[0]);
    }
}

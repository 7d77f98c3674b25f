//! A result has a cause, and its moments can be read, reached and seen.

use highwater_scenario::Setup;
use std::fmt::Write;
use std::rc::Rc;

use expect_test::{expect, expect_file};
use highwater_assessment::assessment::Measure;
use highwater_diagram::draw::{Shape, Style};
use highwater_messages::Lang::{self, En, Ko};
use highwater_playground::actions::Action;
use highwater_playground::glossary::Term;
use highwater_playground::intent::{Intent, Partitions};
use highwater_playground::playback::Motion;
use highwater_playground::steps::Step;
use highwater_playground::store::{Beginning, Offer, Options, Store, Which};
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};
use highwater_scenario::failures::Failure;
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Direction, Settings};
use highwater_storyboard::Storyboard;
use highwater_storyboard::cause::Cause;
use highwater_storyboard::moments::{MomentKind, RunMoment, Statement};

use crate::result::{STEPS, play};

const TICK_MS: u32 = 20;

fn open(link: &str, lang: Lang) -> Store {
    Store::new(Beginning {
        link: Link::read(link),
        lang,
        motion: Motion::Full,
        file: None,
        options: Options::default(),
        screen: None,
    })
}

/// The first crash, and each step that compares two runs.
fn offered(lang: Lang) -> impl Iterator<Item = Store> {
    let steps = Step::ALL.into_iter().filter(|step| *step != Step::WhatToSet);
    [None].into_iter().chain(steps.map(Some)).map(move |step| {
        let mut store = open("", lang);
        store.apply(step.map_or(Intent::CrashLeader, Intent::TakeStep));
        store
    })
}

fn positions(store: &Store) -> Vec<usize> {
    store.moments().unwrap().list.iter().map(|moment| moment.now.position).collect()
}

fn cause(store: &mut Store) -> String {
    store.apply(Intent::ShowCause);
    store.shown_cause().unwrap()
}

/// Every text of some shapes, and whether it is within a marked group.
fn texts(shapes: &[Shape], is_marked: bool) -> Vec<(String, bool)> {
    let of_shape = |shape: &Shape| match shape {
        Shape::Text { text, .. } => vec![(text.clone(), is_marked)],
        Shape::Group(group) => {
            texts(&group.shapes, is_marked || group.class.contains(&Style::Changed))
        }
        _ => Vec::new(),
    };
    shapes.iter().flat_map(of_shape).collect()
}

pub(crate) fn drawn_texts(store: &Store, which: Which) -> Vec<(String, bool)> {
    let scenes = store.scenes();
    let drawing = store.run_diagram(&scenes, which, store.picture_height(which)).draw();
    drawing.picture.parts.iter().flat_map(|part| texts(&part.shapes, false)).collect()
}

/// What the moment's sentence names, and the picture of that run lacks.
fn missing_from_picture(store: &Store, which: Which) -> Vec<String> {
    let drawn = drawn_texts(store, which);
    let moment = store.moment().unwrap().of(which).unwrap();
    let sentence = moment.sentence(store.shown(which).0, En);
    let records = sentence.split([' ', '.', ',', ':']).filter_map(|word| word.strip_prefix('#'));
    let is_marked = |name: &&str| {
        drawn.iter().any(|(text, is_marked)| {
            *is_marked && text.trim_matches(|letter: char| !letter.is_alphabetic()) == *name
        })
    };
    let labels = [("producer", "Producer"), ("in sync", "ISR"), ("minimum", "min"), ("HW", "HW")];
    let labels = labels
        .into_iter()
        .filter(|(word, _)| sentence.contains(word))
        .map(|(_, label)| label.to_owned());
    let brokers = moment.marks().brokers.iter().map(|broker| format!("Broker {}", broker.0));
    let absent =
        labels.chain(brokers).filter(|label| !drawn.iter().any(|(text, _)| text.contains(label)));
    absent.chain(records.filter(|name| !is_marked(name)).map(str::to_owned)).collect()
}

/// The simulation's check of meaning tests that each decision was made.
#[test]
fn every_step_of_a_setting_has_a_cause_and_pictures_of_what_its_moments_name() {
    let (mut causes, mut faults, mut differing) = (String::new(), Vec::new(), 0);
    for failure in [Failure::COMPARED, Failure::OTHERS, Failure::OF_STEPS].concat() {
        writeln!(
            causes,
            "{}: {}",
            failure.name,
            cause(&mut open(&format!("{}?kafka=4.4", failure.name), En))
        )
        .unwrap();
        for step in STEPS {
            let link = format!("{}?kafka=4.4&{step}&before=kafka=4.4", failure.name);
            let mut store = open(&link, En);
            writeln!(causes, "  {step}: {}", cause(&mut store)).unwrap();
            let result = store.result().unwrap();
            if result.comparison().unwrap().changes_outcome() {
                differing += 1;
                if !matches!(&result.cause, Cause::Changed([before, now]) if before.kind != now.kind)
                {
                    faults.push(format!(
                        "{link}: no cause of {:?}",
                        result.comparison().unwrap().differences[0]
                    ));
                }
            }
            if !(3..=5).contains(&positions(&store).len()) {
                faults.push(format!("{link}: {} moments", positions(&store).len()));
            }
            for width in [368, 1296] {
                store.apply(Intent::Resize(width, 340));
                for (index, position) in positions(&store).into_iter().enumerate() {
                    store.apply(Intent::Seek(position));
                    for which in [Which::Before, Which::Now] {
                        let missing = missing_from_picture(&store, which).into_iter();
                        faults.extend(missing.map(|name| {
                            format!(
                                "{link}: moment {index} of {which:?} lacks {name} at {width} px"
                            )
                        }));
                    }
                }
            }
        }
    }
    expect_file!["causes.txt"].assert_eq(&causes);
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(differing >= 70, "only {differing} outcomes differ");
}

#[test]
fn the_sentences_and_sequence_diagrams_of_the_offered_steps() {
    let mut text = String::new();
    for mut store in [En, Ko].into_iter().flat_map(offered) {
        writeln!(text, "== {}", store.title()).unwrap();
        for position in positions(&store) {
            store.apply(Intent::Seek(position));
            let lines = store.announcement().unwrap().replace('\n', "\n    ");
            writeln!(text, "{}\n    {lines}", store.moment().unwrap().title(store.lang)).unwrap();
        }
        if store.lang == En {
            text += &store.cause_as_mermaid().unwrap();
        }
    }
    expect_file!["moments.txt"].assert_eq(&text);
}

#[test]
fn each_moment_of_an_offered_step_stays_long_enough_to_be_read() {
    for mut store in [En, Ko].into_iter().flat_map(offered) {
        let mut shown: Vec<(String, u32)> = Vec::new();
        while store.is_playing() {
            let text = store.sentences().unwrap().join(" ");
            match shown.last_mut() {
                Some((last, ms)) if *last == text => *ms += TICK_MS,
                _ => shown.push((text, TICK_MS)),
            }
            assert!(store.result_lines().is_none());
            store.apply(Intent::Tick(TICK_MS));
        }
        assert!(store.is_held());
        assert!(shown.iter().map(|(_, ms)| ms).sum::<u32>() <= 30_000, "{shown:?}");
        shown.retain(|(text, _)| text.trim() != highwater_messages::moments::awaited(store.lang));
        let is_wait = |text: &str| text.contains(store.lang.pick("하트비트", "heartbeat"));
        assert_eq!(shown.iter().filter(|it| !is_wait(&it.0)).count(), positions(&store).len());
        // The result stays until the user goes on.
        for (text, ms) in &shown[..shown.len() - 1] {
            let words = text.split_whitespace();
            let (count, limit) = store
                .lang
                .pick((words.clone().flat_map(str::chars).count(), 500), (words.count(), 240));
            assert!(count as u32 * 60_000 <= limit * ms, "{text} for {ms} ms");
        }
    }
}

#[test]
fn the_arrows_and_playback_without_motion_reach_every_moment() {
    for mut store in offered(En) {
        let all = positions(&store);
        let mut step = |direction| {
            store.apply(Intent::Step(direction, None));
            store.position()
        };
        assert!(all.iter().all(|position| step(Direction::Forward) == *position));
        assert!(all.iter().rev().skip(1).all(|position| step(Direction::Backward) == *position));

        [Intent::ReducedMotion(true), Intent::ToResult, Intent::TogglePlay]
            .into_iter()
            .for_each(|intent| store.apply(intent));
        let mut played = Vec::new();
        while store.is_playing() {
            store.apply(Intent::Tick(200));
            played.extend(store.moment().map(|_| store.position()));
        }
        played.dedup();
        assert_eq!(played, all);
    }
}

#[test]
fn a_link_opens_its_step_and_offers_the_next() {
    let mut store = open("", En);
    store.apply(Intent::CrashLeader);
    for number in 1..=8 {
        let Offer::Step(step) = store.offer() else { panic!("step {number} is not offered") };
        store.apply(Intent::TakeStep(step));
        store.apply(Intent::ToResult);
        let link = store.link().write();
        assert!(link.contains(&format!("step={number}&")), "{link}");
        store = open(&link, En);
        assert_eq!((store.shown_step().map(Step::number), store.is_held()), (Some(number), true));
    }
    assert!(matches!(store.offer(), Offer::RunOn));
}

#[test]
fn playback_waits_while_a_definition_is_shown() {
    let mut store = open("", En);
    let start = store.micros();
    store.apply(Intent::Define(Some(Term::Isr)));
    store.apply(Intent::Tick(100));
    assert_eq!(store.micros(), start);
    store.apply(Intent::CloseMenu);
    store.apply(Intent::Tick(100));
    assert!(store.micros() > start);
}

#[test]
fn a_crash_during_the_next_write_has_the_same_cause_whenever_it_is_pressed() {
    for time in (3_000..9_000).step_by(370) {
        let mut store = open("playground?kafka=4.4", En);
        store.apply(Intent::SeekTime(time));
        store.apply(Intent::Act(Action::CrashInNextWrite(BrokerId(0))));
        assert_eq!(store.derived().assessment.outcome.lost, 0);
        store.apply(Intent::Set(Setting::Acks, Setting::Acks.row().read_word("1")));
        assert_eq!(store.derived().assessment.outcome.lost, 1, "at {time} ms");
        let cause = cause(&mut store);
        assert!(cause.contains("again; with acks=1, the leader acknowledged"), "{cause}");
    }
}

/// The loss depends on the phase of the followers' fetches, which a release or a cluster could shift.
#[test]
fn the_first_failure_loses_a_record_with_acks_1_on_any_release_and_cluster() {
    let changes = [
        ClusterChange::Brokers(6),
        ClusterChange::Partitions(3),
        ClusterChange::Partitions(6),
        ClusterChange::Consumers(3),
    ];
    for release in ["2.8", "3.6", "3.9", "4.0", "4.4"] {
        for change in [None].into_iter().chain(changes.map(Some)) {
            let mut store = open(&format!("crash-before-copy?kafka={release}&acks=1"), En);
            change.into_iter().for_each(|change| store.apply(Intent::ChangeCluster(change)));
            assert!(store.derived().assessment.outcome.lost > 0, "{release} {change:?}");
        }
    }
}

#[test]
fn a_pause_keeps_the_sentences_and_back_ends_at_the_first_moment() {
    let mut store = offered(En).nth(1).unwrap();
    store.apply(Intent::Tick(TICK_MS));
    let sentences = store.sentences().unwrap();
    for intent in [Intent::TogglePlay, Intent::Step(Direction::Backward, None)] {
        store.apply(intent);
        assert!(!store.is_playing());
        assert_eq!(store.sentences().as_ref(), Some(&sentences));
    }
}

#[test]
fn a_difference_without_a_cause_says_what_happened_in_each_run() {
    let text = include_str!("../../../scenarios/dual-publish.hw");
    let scenario = Rc::new(Scenario::parse(text).unwrap());
    let runs = Storyboard::new(
        play(&scenario, "acks=0"),
        Some(Setup::new(&scenario, Settings::read("acks=all").unwrap())),
    );
    let result = runs.result().unwrap();
    assert!(matches!(result.cause, Cause::Unknown(_)));
    let sentences = runs.sentences(runs.moments().unwrap().list.last().unwrap(), En);
    expect!["Writes stop for at least 30 s, until the fault is repaired. | The topic can’t take writes for at least 5 s, until the fault is repaired."].assert_eq(&sentences.join(" | "));
}

#[test]
fn below_another_partition_a_sentence_names_its_own() {
    let mut store = open("crash-before-copy?kafka=4.4", En);
    store.apply(Intent::ChangeCluster(ClusterChange::Partitions(3)));
    store.apply(Intent::CloseBefore);
    store.apply(Intent::ToResult);
    let [_, own] = store.sentences().unwrap();
    store.apply(Intent::OpenPartitions(Partitions::One(PartitionId(1))));
    assert_eq!(store.sentences().unwrap()[1], format!("orders-0: {own}"));
}

#[test]
fn the_moments_of_a_rolling_restart_show_each_broker() {
    let store = open("rolling-restart?kafka=4.4", En);
    let moments = store.moments().unwrap().list.iter();
    let stops = moments.filter(|moment| matches!(moment.kind, MomentKind::Fault(_)));
    assert_eq!(
        BrokerSet::from_iter(stops.flat_map(|moment| moment.now.marks().brokers.iter())).len(),
        3
    );
}

#[test]
fn no_line_calls_the_committed_records_of_a_power_cut_uncommitted() {
    let mut store = open("two-copies-lose-power?kafka=4.4&min=3&before=kafka=4.4", En);
    store.apply(Intent::Seek(positions(&store)[2]));
    assert_eq!(store.moment().unwrap().title(En), "Power cut");
    let scenes = store.scenes();
    let has_line = [Which::Before, Which::Now]
        .map(|which| store.run_diagram(&scenes, which, 300).watermark(0).is_some());
    assert_eq!(has_line, [false, true]);
}

#[test]
fn a_cause_names_the_rule_of_the_release() {
    let links = [
        "stale-broker-returns?kafka=3.6&unclean=on&before=kafka=3.6",
        "one-copy-loses-power?kafka=2.8&before=kafka=4.4",
    ];
    expect![[r#"
        In both runs, unclean election had no effect, since KRaft before 3.9 ignores it.
        With Kafka 4.4 KRaft, broker 2 had left the ISR but was still eligible (ELR), so it could take over; with Kafka 2.8 ZooKeeper, broker 0 was down, and no running replica was eligible to replace it. Since Kafka 4.1 (KIP-966): The controller keeps eligible leader replicas (ELR)."#]].assert_eq(&links.map(|link| cause(&mut open(link, En))).join("\n"));
}

#[test]
fn a_high_watermark_before_committed_records_is_labelled_as_the_new_leaders() {
    let mut store = open("first-broker-maintenance?kafka=4.4&min=3&before=kafka=4.4", En);
    store.apply(Intent::ToResult);
    let is_labelled =
        |which| drawn_texts(&store, which).iter().any(|(text, _)| text.starts_with("new leader:"));
    assert_eq!([Which::Before, Which::Now].map(is_labelled), [false, true]);
}

#[test]
fn an_ignored_setting_does_not_explain_the_gain_of_another() {
    let link = "first-broker-maintenance?kafka=3.6&unclean=on&acks=1&before=kafka=3.6";
    let cause = cause(&mut open(link, En));
    assert!(cause.contains("before any follower had a copy"), "{cause}");
}

#[test]
fn a_topic_keeps_its_name_at_the_start_of_a_korean_sentence() {
    let scenario =
        Rc::new(Scenario::parse(include_str!("../../../scenarios/dual-publish.hw")).unwrap());
    let runs = Storyboard::new(
        play(&scenario, "outbox=true"),
        Some(Setup::new(&scenario, Settings::read("outbox=false").unwrap())),
    );
    let outcome = Statement::Outcome(
        Box::new(runs.result().unwrap().before().unwrap().assessment),
        Measure::OneSided,
    );
    let moment = RunMoment {
        position: 0,
        statements: vec![outcome],
        ..runs.moments().unwrap().list[0].now.clone()
    };
    assert_eq!(moment.sentence(runs.before().unwrap(), Ko), "new 토픽에 b 누락.");
}

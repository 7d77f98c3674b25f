//! Library scenarios, users' texts and faults made by hand have moments and a result.

use std::fmt::Write;

use expect_test::expect_file;
use highwater_assessment::assessment::{Assessment, Measure};
use highwater_engine::{Node, PartitionId};
use highwater_messages::Lang::{En, Ko};
use highwater_playground::actions::Action;
use highwater_playground::intent::Intent;
use highwater_playground::steps::Step;
use highwater_playground::store::{Offer, Store, Which};
use highwater_protocol::BrokerId;
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::own_cluster::ClusterChange;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Direction, failures, library};
use highwater_storyboard::result::availability;
use highwater_test_support::{at_least, sample};

use crate::intents::{crash, open};

const TICK_MS: u32 = 100;
const MOTION: Intent = Intent::ReducedMotion(false);

pub(crate) fn own_text(text: &str) -> Store {
    let link = Link { slug: OWN_TEXT.to_owned(), text: Some(text.into()), ..Link::default() };
    open(&link.write(), [])
}

fn sentences(store: &Store) -> Vec<String> {
    let moments = store.moments().unwrap().before_result().iter();
    moments.map(|moment| store.runs().sentences(moment, En).concat()).collect()
}

pub(crate) fn result(store: &Store) -> String {
    store.result_lines().unwrap().map(|line| line.sentence()).join(" ")
}

/// Replays the moments, and returns each text with the time for which it was shown.
fn replay(store: &mut Store) -> Vec<(String, u32)> {
    [Intent::ToResult, Intent::TogglePlay].into_iter().for_each(|intent| store.apply(intent));
    let mut shown: Vec<(usize, String, u32)> = Vec::new();
    for tick in 0.. {
        assert!(tick < 3_000, "{} does not end", store.title());
        if store.is_held() {
            break;
        }
        let is_asking = !store.is_playing();
        if is_asking {
            [Intent::SkipGuess, Intent::TogglePlay]
                .into_iter()
                .for_each(|intent| store.apply(intent));
        }
        // A question waits for the reader.
        let time = if is_asking { 60_000 } else { TICK_MS };
        let index = store.moment_index().expect("no event interrupts the moments");
        match shown.last_mut() {
            Some((last, _, ms)) if *last == index => *ms += time,
            _ => shown.push((index, store.sentences().unwrap().join(" "), time)),
        }
        store.apply(Intent::Tick(TICK_MS));
    }
    shown.truncate(store.moments().unwrap().before_result().len());
    shown.into_iter().map(|(_, text, ms)| (text, ms)).collect()
}

#[test]
fn every_caption_of_the_library_stays_long_enough_to_be_read() {
    let mut count = 0;
    for slug in sample(library::slugs()) {
        let mut store = open(slug, [MOTION]);
        for lang in [En, Ko] {
            store.apply(Intent::Language(lang));
            let shown = replay(&mut store);
            assert_eq!(shown.len(), store.moments().unwrap().before_result().len(), "{slug}");
            assert!(shown.len() >= store.timeline().captions().count(), "{slug}");
            for (text, ms) in shown {
                let words = text.split_whitespace();
                let (length, limit) = lang
                    .pick((words.clone().flat_map(str::chars).count(), 500), (words.count(), 240));
                assert!(
                    length as u64 * 60_000 <= limit * u64::from(ms),
                    "{slug}: {text} for {ms} ms"
                );
            }
        }
        count += 1;
    }
    assert!(count > at_least(140), "{count}");
}

#[test]
fn the_results_of_the_library() {
    let mut text = String::new();
    for slug in library::slugs() {
        let store = open(slug, [Intent::ToResult]);
        let [_, cause] = store.sentences().unwrap();
        let (run, position) = store.shown(Which::Now);
        let picture = if position == run.len() {
            "the end".to_owned()
        } else {
            availability(run, position, En).lead
        };
        writeln!(
            text,
            "{slug}, at {picture}\n  {}",
            format!("{} {cause}", result(&store)).trim_end()
        )
        .unwrap();
    }
    expect_file!["scripts.txt"].assert_eq(&text);
}

#[test]
fn the_arrows_reach_the_last_caption_and_then_the_result() {
    let mut store = open("two-crashes", []);
    let count = store.moments().unwrap().list.len();
    assert!(store.moments().unwrap().returns_to_result());
    let mut visit = |direction| {
        let mut indexes = vec![store.moment_index()];
        for _ in 0..2 * count {
            [Intent::SkipGuess, Intent::Step(direction, None)]
                .into_iter()
                .for_each(|intent| store.apply(intent));
            indexes.push(store.moment_index());
        }
        indexes.dedup();
        (Vec::from_iter(indexes.into_iter().flatten()), store.is_held())
    };
    assert_eq!(visit(Direction::Forward), (Vec::from_iter(0..count), true));
    assert_eq!(visit(Direction::Backward), (Vec::from_iter((0..count).rev()), false));
}

#[test]
fn a_result_rests_on_the_picture_of_its_outage_or_its_wait() {
    let store = open("acks-min-isr", [Intent::ToResult]);
    assert_eq!(availability(store.timeline(), store.position(), En).lead, "no writes");

    let mut store = open("one-more-consumer?kafka=4.4", []);
    let [range, cooperative] = store.contrast().unwrap().sides;
    assert_eq!((range.is_shown, cooperative.is_shown), (true, false));
    store.apply(Intent::Try(cooperative.settings));
    store.apply(Intent::ToResult);
    assert!(store.is_held() && store.sentences().unwrap()[0].contains("stopped every member"));
    let waiting = [Which::Before, Which::Now].map(|which| {
        let (run, position) = store.shown(which);
        Assessment::at(run, position).number(Measure::Backlog)
    });
    assert!(waiting[0] > waiting[1], "{waiting:?}");
}

#[test]
fn a_failure_keeps_its_moments_when_its_text_is_edited() {
    let text = failures::text("crash-before-copy").unwrap();
    let edited = text.replace("wait 15s", "wait 16s");
    assert_ne!(text, edited);
    let [own, edited] = [text, &edited].map(|text| sentences(&own_text(text)));
    assert!(own.len() >= 2 && own == edited, "{own:?} {edited:?}");
}

#[test]
fn captions_are_the_moments_of_a_text_with_traffic_and_its_later_fault_follows() {
    let store = own_text(
        "scenario s\ncluster kafka=4.4 brokers=3\ntopic t rf=3\ntraffic 1/s\nwait 1s\nsay en \"First.\"\nwait 1s\nsay en \"Second.\"\n\
         wait 2s\nstop leader crash\nwait 30s",
    );
    let all = sentences(&store);
    assert_eq!(all[..2], ["First.", "Second."]);
    assert!(all[2..].concat().contains("Broker 0 crashes."), "{all:?}");
}

#[test]
fn a_user_who_acts_is_not_interrupted_and_is_offered_the_result() {
    let mut store = open("playground?kafka=4.4&acks=1", [MOTION]);
    assert!(!store.offers_result());
    store.apply(Intent::Act(Action::CrashInNextWrite(BrokerId(0))));
    (0..300).for_each(|_| store.apply(Intent::Tick(TICK_MS)));
    assert!(store.is_playing() && store.result().is_none() && store.offers_result());

    store.apply(Intent::ToResult);
    assert!(store.is_held() && result(&store).contains("1 acknowledged record is lost"));
    assert!(sentences(&store).concat().contains("Broker 0 crashes."));
    assert!(matches!(store.offer(), Offer::Prevention));

    store.apply(crash(1));
    assert!(store.is_playing() && store.result().is_none() && store.offers_result());
}

#[test]
fn the_wait_for_a_crashed_consumer_is_skipped_and_the_result_opens_its_partition() {
    let changes =
        [ClusterChange::Partitions(3), ClusterChange::Consumers(3)].map(Intent::ChangeCluster);
    let mut store =
        open("playground?kafka=4.4", changes.into_iter().chain([MOTION, Intent::SeekTime(8_000)]));
    store.apply(Intent::Act(Action::CrashOrStart(Node::Member(2))));
    (0..100).for_each(|_| store.apply(Intent::Tick(TICK_MS)));
    assert!(store.micros() > 50_000_000, "{} µs after 10 s", store.micros());
    store.apply(Intent::ToResult);
    assert_eq!(store.opened_partition(), Some(PartitionId(1)), "{}", result(&store));
}

#[test]
fn a_cell_of_the_stress_test_has_moments() {
    for number in 1..=5 {
        let store = open(
            "playground?kafka=4.4",
            [Intent::Incident(number, Position { rf: 2, min_isr: 1, unclean: false })],
        );
        assert!(sentences(&store).len() >= 2, "incident {number}");
    }
}

#[test]
fn two_runs_that_agree_share_one_sentence() {
    let store = open("acks-min-isr?min=1&before=min=2", []);
    let [shared, second] = store.sentences().unwrap();
    assert!(shared.starts_with("Both runs: ") && second.is_empty(), "{shared} | {second}");
}

#[test]
fn the_result_of_a_loss_rests_on_the_isr_that_its_sentence_names() {
    for (step, cause, isr) in
        [(Step::MinimumOne, "the ISR had 1", 1), (Step::Unclean, "An unclean election", 2)]
    {
        let store = open("playground?kafka=4.4", [Intent::TakeStep(step), Intent::ToResult]);
        let (run, position) = store.shown(Which::Now);
        let sentence = &store.sentences().unwrap()[1];
        assert!(sentence.contains(cause), "{sentence}");
        assert_eq!(run.state_at(position).registration(PartitionId(0)).unwrap().isr.len(), isr);
        assert!(store.is_held() && store.result().unwrap().now.record.as_ref().unwrap().is_lost);
    }
}

#[test]
fn a_phone_shows_an_aborted_record_and_the_record_that_is_read_after_it() {
    let store = open("open-transaction", [Intent::Resize(368, 340), Intent::ToMoment(4)]);
    assert!(sentences(&store)[4].contains("skipped a and read b"));
    let drawn = crate::moments::drawn_texts(&store, Which::Now);
    for name in ["a", "b", "abort"] {
        assert!(drawn.iter().any(|(text, _)| text == name), "{name}: {drawn:?}");
    }
}

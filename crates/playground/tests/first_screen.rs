//! The first screen: a healthy cluster, its leader's crash, and the first move of each setting.

use highwater_messages::Lang::En;
use highwater_playground::counters::Counter;
use highwater_playground::intent::Intent;
use highwater_playground::playback::Motion;
use highwater_playground::steps::Step;
use highwater_playground::store::{Beginning, Offer, Options, Standing, Store, Which};
use highwater_scenario::link::Link;
use highwater_scenario::{PredictedValue, library};

use crate::intents::set;
use crate::moments::drawn_texts;

const TICK_MS: u32 = 50;

fn open(link: &str, motion: Motion) -> Store {
    let link = Link::read(link);
    let (file, options) = (library::text(&link.slug), Options::default());
    Store::new(Beginning { link, lang: En, motion, file, options, screen: None })
}

fn counts(store: &Store) -> [u64; 3] {
    Counter::all(store.timeline(), store.position()).map(|it| it.amount.number())
}

fn drawn(store: &Store) -> String {
    Vec::from_iter(drawn_texts(store, Which::Now).into_iter().map(|(text, _)| text)).join(" ")
}

fn play_for(store: &mut Store, ms: u32) {
    (0..ms / TICK_MS).for_each(|_| store.apply(Intent::Tick(TICK_MS)));
}

/// Plays until the result, and returns each picture with its sentence.
fn play_to_result(store: &mut Store) -> Vec<String> {
    let mut seen = Vec::new();
    for _ in 0..2_000 {
        if store.is_held() {
            return seen;
        }
        assert!(store.result_lines().is_none(), "the result appears early");
        seen.push(format!("{} | {}", drawn(store), store.sentences().unwrap()[1]));
        store.apply(Intent::Tick(TICK_MS));
    }
    panic!("playback does not reach the result");
}

#[test]
fn it_opens_on_records_and_runs_unless_motion_is_reduced() {
    for motion in [Motion::Full, Motion::Reduced] {
        let mut store = open("", motion);
        let [acknowledged, _, lost] = counts(&store);
        assert!(store.is_healthy() && !store.has_tools() && acknowledged > 3 && lost == 0);
        assert!(drawn(&store).contains("#E"), "{}", drawn(&store));
        play_for(&mut store, 10_000);
        assert_eq!(counts(&store)[0] > acknowledged, motion == Motion::Full);
    }
}

#[test]
fn an_hour_of_a_healthy_cluster_keeps_its_run_short() {
    let mut store = open("", Motion::Full);
    let lengths = [10, 50].map(|minutes| {
        (0..minutes * 300).for_each(|_| store.apply(Intent::Tick(200)));
        store.timeline().len()
    });
    assert!(store.is_playing() && store.notice.is_none());
    assert_eq!(lengths[0], lengths[1]);
}

#[test]
fn the_crash_explains_its_wait_whenever_it_is_pressed() {
    for waited_ms in [0, 350, 2_600, 41_000] {
        let mut store = open("", Motion::Full);
        play_for(&mut store, waited_ms);
        store.apply(Intent::CrashLeader);
        let seen = play_to_result(&mut store);
        let explains = |it: &&String| it.contains("only after 9 s without a heartbeat");
        let wait = seen.iter().find(explains).expect("the sentence about the wait");
        assert!(wait.contains("Controller") && wait.contains("crashed"), "{wait}");
        assert_eq!(store.result_lines().unwrap()[0].sentence(), "No record is lost.");
        assert!(matches!(store.offer(), Offer::Step(Step::LeaderAcks)) && store.has_tools());
    }
}

#[test]
fn the_cluster_runs_on_after_a_result_and_can_be_broken_further() {
    let mut store = open("", Motion::Full);
    store.apply(Intent::CrashLeader);
    play_to_result(&mut store);
    store.apply(Intent::RunOn);
    let [acknowledged, ..] = counts(&store);
    play_for(&mut store, 10_000);
    assert!(store.is_playing() && counts(&store)[0] > acknowledged);

    store.apply(Intent::CrashLeader);
    play_to_result(&mut store);
    assert_eq!(drawn(&store).matches("crashed").count(), 2, "{}", drawn(&store));
    assert!(counts(&store)[1] > 0, "one replica is below the minimum, so writes wait");
}

#[test]
fn each_first_move_changes_the_picture_of_the_healthy_cluster() {
    for setting in ["rf=2", "rf=4", "min=1", "min=3", "unclean=on", "acks=1", "acks=0"] {
        let mut store = open("", Motion::Reduced);
        let before = drawn(&store);
        store.apply(set(setting));
        assert_ne!(drawn(&store), before, "{setting}");
        assert!(store.before_run().is_none() && store.result().is_none(), "{setting}");
    }
}

#[test]
fn a_setting_that_decides_nothing_keeps_one_picture_and_offers_another_failure() {
    for (setting, decides) in [("min=1", false), ("unclean=on", false), ("acks=1", true)] {
        let mut store = open("", Motion::Full);
        store.apply(Intent::CrashLeader);
        play_to_result(&mut store);
        store.apply(set(setting));
        store.apply(Intent::SliderReleased);
        play_to_result(&mut store);
        assert_eq!(store.before_run().is_some(), decides, "{setting}");
        let reason = store.runs().no_effect(En);
        assert_eq!(
            reason.is_some_and(|it| it.contains("the outcome is the same")),
            !decides,
            "{setting}"
        );
        assert!(decides || matches!(store.offer(), Offer::Failure(_) | Offer::Step(_)));
    }
}

#[test]
fn a_guess_is_judged_at_the_result_of_its_step() {
    for (guess, standing) in [(true, Standing::Right), (false, Standing::Wrong)] {
        let mut store = open("", Motion::Full);
        store.apply(Intent::TakeStep(Step::LeaderAcks));
        assert_eq!(store.step_guess(), Some(Standing::Open));
        store.apply(Intent::Guess(PredictedValue::Lost(guess)));
        play_to_result(&mut store);
        assert_eq!(store.step_guess(), Some(standing));
    }
}

#[test]
fn a_scenario_opens_on_records_and_plays() {
    let store = open("topics-and-offsets", Motion::Full);
    assert!(store.is_playing() && drawn(&store).contains("b1"), "{}", drawn(&store));
    assert!(store.skipped_start().unwrap().contains("two partitions"));
}

#[test]
fn a_crash_between_two_writes_does_not_clear_weaker_acks() {
    for (setting, risk) in [("acks=1", "can lose a record"), ("acks=0", "can lose records")] {
        let mut store = open("leader-crash?kafka=4.4", Motion::Full);
        store.apply(set(setting));
        store.apply(Intent::ToResult);
        let lines = store.result_lines().unwrap().map(|line| line.sentence()).join(" ");
        let said = store.runs().no_effect(En).unwrap_or(lines);
        assert!(said.contains(risk) || said.contains("lost without an error"), "{said}");
    }
}

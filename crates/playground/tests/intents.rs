//! What the user's intents do to the page.

use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_engine::{Command, Stop};
use highwater_messages::Lang::En;
use highwater_playground::actions::Action;
use highwater_playground::intent::Intent;
use highwater_playground::playback::Motion;
use highwater_playground::steps::Step;
use highwater_playground::store::{Beginning, Notice, Offer, Options, Store, Which};
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, KafkaVersion};
use highwater_scenario::link::Link;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_scenario::{Completion, Settings, library};

const HEALTHY: &str = "playground?kafka=4.4";

pub(crate) fn open(link: &str, intents: impl IntoIterator<Item = Intent>) -> Store {
    let link = Link::read(link);
    let file = library::text(&link.slug);
    let mut store = Store::new(Beginning {
        link,
        lang: En,
        motion: Motion::Reduced,
        file,
        options: Options::default(),
        screen: None,
    });
    intents.into_iter().for_each(|intent| store.apply(intent));
    store
}

pub(crate) fn set(text: &str) -> Intent {
    let (setting, value) = Settings::read(text).unwrap().iter().next().unwrap();
    Intent::Set(setting, Some(value))
}

pub(crate) fn crash(broker: u8) -> Intent {
    Intent::Act(Action::Do(Command::Stop(BrokerId(broker), Stop::Crash)))
}

/// The text alternative of each picture.
pub(crate) fn pictures(store: &Store) -> Vec<String> {
    let shown = store.before_run().map(|_| Which::Before).into_iter().chain([Which::Now]);
    shown.map(|which| store.diagram(&store.scene(which), 340).describe()).collect()
}

pub(crate) fn result(store: &Store) -> String {
    store.result_lines().unwrap().map(|line| line.sentence()).join(" ")
}

fn heading(store: &Store, which: Which) -> String {
    store.heading(which).pop().unwrap().lead
}

/// Plays the runs that the page gives to its worker.
pub(crate) fn fill_cells(store: &mut Store) {
    while let requests = store.next_runs()
        && !requests.is_empty()
    {
        let response = requests.iter().map(|request| request.assess()).collect();
        store.cells.receive(requests, response);
    }
}

/// The name of the offered failure or step, once the worker has played the table.
fn offer(store: &mut Store) -> String {
    fill_cells(store);
    match store.offer() {
        Offer::Step(step) => format!("{step:?}"),
        Offer::Failure(failure) => failure.id.name.to_owned(),
        Offer::Settings(_, name) | Offer::Remedy(_, name) => name,
        Offer::BreakIt | Offer::RunOn | Offer::SyncedOffsets | Offer::Prevention => String::new(),
    }
}

#[test]
fn a_run_does_not_offer_its_own_failure_and_value() {
    let mut store = open("crash-before-copy?kafka=4.4", [set("rf=4"), set("acks=1")]);
    assert_eq!(offer(&mut store), "OneReplica");
    assert_eq!(offer(&mut open("disk-dies?kafka=4.4", [set("rf=1")])), "TwoReplicas");
}

/// The page does not redraw them when only their room's height changes.
#[test]
fn stacked_pictures_do_not_depend_on_the_height() {
    let heights = |width| {
        [300, 900].map(|height| {
            let store = open("disk-dies?kafka=4.4", [set("rf=2"), Intent::Resize(width, height)]);
            [Which::Before, Which::Now].map(|which| store.picture_height(which))
        })
    };
    let [low, high] = heights(390);
    assert_eq!(low, high);
    let [low, high] = heights(1000);
    assert_ne!(low, high);
}

#[test]
fn there_is_one_picture_before_any_fault_and_an_action_applies_to_both_runs() {
    let mut store = open(HEALTHY, [set("rf=4")]);
    assert_eq!(pictures(&store).len(), 1);
    let three = Intent::Try(Settings::read("kafka=4.4&rf=3").unwrap());
    for intent in [crash(1), three, Intent::ToResult, crash(2), Intent::ToResult] {
        store.apply(intent);
    }
    let crashes = pictures(&store)
        .into_iter()
        .map(|picture| picture.to_lowercase().matches("crashed").count());
    assert_eq!(Vec::from_iter(crashes), [2, 2]);
    assert!(
        result(&store).contains("Cost: writes stop until broker 1 or 2 returns"),
        "{}",
        result(&store)
    );
}

#[test]
fn before_outlasts_further_changes_and_is_in_the_link_and_in_undo() {
    let mut store = open(
        "crash-before-copy?kafka=4.4",
        [Intent::ToResult, set("acks=1"), set("rf=4"), Intent::SliderReleased],
    );
    assert_eq!(heading(&store, Which::Before), "#E kept");
    let (both, linked) = (pictures(&store), open(&store.link().write(), []));
    assert_eq!((pictures(&linked), result(&linked)), (both.clone(), result(&store)));
    for intent in [Intent::CloseBefore, Intent::Failure("disk-dies")] {
        store.apply(intent);
        assert_eq!((pictures(&store).len(), store.overrides().replication_factor()), (1, Some(4)));
        store.apply(Intent::Undo);
        assert_eq!(pictures(&store), both);
    }
}

#[test]
fn a_library_scenario_and_a_release_are_compared_in_the_same_way() {
    let store = open("kip101-loss", [Intent::SetKafka(KafkaVersion::latest()), Intent::ToResult]);
    assert_eq!(
        [Which::Before, Which::Now].map(|which| heading(&store, which)),
        ["m2 lost", "m2 kept"]
    );
}

#[test]
fn leaving_a_library_scenario_drops_its_release_and_keeps_the_users_settings() {
    let store = open("kip101-loss?acks=1", [Intent::Failure("playground")]);
    assert_eq!((store.kafka(), store.timeline().acks()), (KafkaVersion::latest(), Acks::Leader));
}

#[test]
fn acting_says_what_it_has_dropped() {
    let mut store = open("rolling-restart", [Intent::SeekTime(6_000), crash(2)]);
    assert_eq!((&store.notice, store.derived().failure), (&Some(Notice::ScriptStopped), None));
    store.apply(Intent::Undo);
    assert_eq!(store.derived().failure, Some("rolling-restart"));

    let mut store = open(HEALTHY, [Intent::SeekTime(10_000), crash(1), Intent::SeekTime(5_000)]);
    assert_eq!(store.notice, None);
    store.apply(crash(2));
    assert_eq!(store.notice, Some(Notice::ActionsDropped));
}

#[test]
fn an_action_on_an_added_broker_survives_a_slider_move() {
    let mut store = open("playground?kafka=4.4&brokers=5", [crash(4), Intent::SeekTime(20_000)]);
    let before = pictures(&store);
    for intent in [set("min=1"), set("min=2"), Intent::SeekTime(20_000)] {
        store.apply(intent);
    }
    assert_eq!(pictures(&store), before);
    store.apply(Intent::ChangeCluster(ClusterChange::Brokers(3)));
    assert_eq!(store.notice, Some(Notice::Dropped(1)));
}

#[test]
fn with_several_partitions_a_fault_hits_the_same_broker_in_both_runs() {
    let shape =
        [ClusterChange::Brokers(6), ClusterChange::Partitions(6)].map(Intent::ChangeCluster);
    let store = open(HEALTHY, shape.into_iter().chain([crash(2), set("rf=5")]));
    for run in [store.before_run().unwrap(), store.timeline()] {
        let down = run.last().brokers().iter().filter(|broker| !broker.is_up());
        assert_eq!(Vec::from_iter(down.map(|broker| broker.id)), [BrokerId(2)]);
    }
}

#[test]
fn a_second_change_that_alters_nothing_says_so_and_the_steps_go_on_with_that_setting() {
    let mut store =
        open("", [Intent::CrashLeader, Intent::ToResult, set("acks=1"), set("unclean=on")]);
    assert_eq!((store.notice.clone(), &*offer(&mut store)), (Some(Notice::SameResult), "Unclean"));
    store.apply(Intent::TakeStep(Step::Unclean));
    assert_eq!(offer(&mut store), "WhatToSet");
}

#[test]
fn a_harmless_weaker_setting_gets_its_risk_and_a_failure_that_shows_it() {
    for (setting, risk, failure) in [
        ("acks=1", "a crash in mid-write", "crash-before-copy"),
        ("rf=2", "2 dead disks", "first-two-disks-die"),
        ("min=1", "only one copy", "one-copy-loses-power"),
        ("unclean=on", "an unclean election", "stale-and-empty-return"),
    ] {
        let mut store = open("slow-replication?kafka=4.4", [set(setting), Intent::SliderReleased]);
        store.apply(Intent::ToResult);
        let said = store.runs().no_effect(En).unwrap_or_else(|| result(&store));
        assert!(said.contains(risk), "{said}");
        assert_eq!(offer(&mut store), failure);
    }
}

#[test]
fn an_offer_does_not_blame_the_last_change_for_an_earlier_one() {
    let mut store =
        open("disk-dies?kafka=4.4", [set("rf=2"), Intent::SliderReleased, set("unclean=on")]);
    assert_eq!(offer(&mut store), "Unclean");
}

#[test]
fn the_choices_alone_give_the_run_and_undo_returns_to_each_picture() {
    let intents = [
        crash(0),
        crash(2),
        set("rf=2"),
        set("rf=4"),
        set("min=3"),
        set("acks=1"),
        set("unclean=on"),
        Intent::SeekTime(9_000),
        Intent::SeekTime(21_000),
        Intent::CloseBefore,
        Intent::Failure("disk-dies"),
        Intent::TakeStep(Step::LeaderAcks),
        Intent::ChangeCluster(ClusterChange::Partitions(2)),
        Intent::ChangeCluster(ClusterChange::Mirror(true)),
        Intent::ActOnPair(PairCommand::StopCluster(Site::Source, Stop::Crash)),
        Intent::ActOnPair(PairCommand::FailOver),
    ];
    let look = |store: &Store| (store.link().write_whole(), pictures(store));
    let mut undone = 0;
    for seed in 0..6 {
        let (mut random, mut store) = (oorandom::Rand32::new(seed), open(HEALTHY, []));
        let mut earlier = Vec::new();
        for _ in 0..12 {
            earlier.push(look(&store));
            let intent = &intents[random.rand_range(0..intents.len() as u32) as usize];
            store.apply(intent.clone());
            let mut replayed = store.choices().play().unwrap();
            replayed.extend_to(store.timeline().len());
            assert_eq!(
                replayed.fingerprint(),
                store.timeline().fingerprint(),
                "seed {seed}, {intent:?}"
            );
        }
        let last = look(&store);
        while store.can_undo() {
            store.apply(Intent::Undo);
            let now = look(&store);
            earlier.truncate(
                earlier
                    .iter()
                    .rposition(|seen| *seen == now)
                    .unwrap_or_else(|| panic!("seed {seed}: {now:?} is not among {earlier:#?}")),
            );
            undone += 1;
        }
        while store.can_redo() {
            store.apply(Intent::Redo);
        }
        assert_eq!(look(&store), last, "seed {seed}");
    }
    assert!(undone > 30, "{undone}");
}

#[test]
fn a_failure_keeps_its_moments_when_its_text_is_edited() {
    let text = highwater_scenario::failures::text("crash-before-copy").unwrap().to_string();
    let edited = text.replace("wait 15s", "wait 16s");
    assert_ne!(text, edited);
    let link = Link { text: Some(edited.into()), ..Link::read("own-text?kafka=4.4&acks=1") };
    assert_eq!(open(&link.write(), []).moments().unwrap().list.len(), 4);
}

#[test]
fn two_crashes_plays_to_its_outcome_under_each_setting() {
    // Before KIP-101 a follower truncates to its high watermark, whatever these settings are.
    let lost = ["1 acknowledged record is lost", "1 acknowledged record is still lost"];
    for (setting, name, outcomes) in [
        // With two replicas there is no third one to cut off.
        ("rf=2", "replication.factor=2", &["which faults happen"][..]),
        ("rf=5", "replication.factor=5", &lost),
        ("min=1", "min.insync.replicas=1", &lost),
        ("min=3", "min.insync.replicas=3", &lost),
    ] {
        let store = open("two-crashes", [set(setting), Intent::SliderReleased, Intent::ToEnd]);
        let headline = store.change().unwrap().headline(En);
        let has_outcome = outcomes.iter().any(|outcome| headline.contains(outcome));
        assert!(headline.contains(name) && has_outcome, "{headline}");
        assert_eq!(store.timeline().completion(), Completion::Complete, "{setting}");
    }
}

#[test]
fn unclean_election_loses_records_with_zookeeper_and_is_ignored_by_kraft_3_6() {
    let mut store = open("stale-replica-returns?kafka=3.6&metadata=zookeeper&unclean=on", []);
    assert!(store.timeline().outcome().lost > 0);
    store.apply(Intent::SetKafka(KafkaVersion::by_name("3.6").unwrap()));
    assert_eq!(store.timeline().outcome().lost, 0);
}

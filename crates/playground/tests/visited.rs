//! A slider that returns to a position shows the runs that it had there.

use std::rc::{Rc, Weak};

use highwater_playground::intent::Intent;
use highwater_playground::store::Store;
use highwater_scenario::budget::WORK_MAX;
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::own_cluster::{ClusterChange, Load};
use highwater_storyboard::result::RunResult;

use crate::intents::{crash, open, pictures, result, set};

const DISK_DIES: &str = "disk-dies?kafka=4.4";

/// The shown result, for as long as the store keeps it.
fn kept_result(store: &Store) -> Weak<RunResult> {
    Rc::downgrade(store.runs().result().unwrap())
}

#[test]
fn a_visited_position_is_not_replayed_and_shows_what_a_new_one_shows() {
    let load = Intent::ChangeCluster(ClusterChange::Load(Some(Load::MEDIUM)));
    let with_load =
        open("playground?kafka=4.4", [load, Intent::Failure("disk-dies")]).link().write();
    let links = [DISK_DIES, "first-broker-maintenance?kafka=3.6", "two-crashes", &with_load];
    for (link, [visited, other]) in
        links.into_iter().flat_map(|link| [(link, ["rf=2", "rf=1"]), (link, ["rf=1", "rf=2"])])
    {
        let mut store = open(link, [set(visited)]);
        let first = kept_result(&store);
        for intent in [set(other), set("rf=5"), set(visited), Intent::ToResult] {
            store.apply(intent);
        }
        assert!(first.ptr_eq(&kept_result(&store)), "{link}");
        let direct = open(link, [set(visited), Intent::ToResult]);
        let shown = |store: &Store| (pictures(store), result(store), store.link());
        assert_eq!(shown(&store), shown(&direct), "{link}");
    }
}

#[test]
fn a_position_is_replayed_after_an_action_or_beside_another_run() {
    for change in [crash(1), Intent::CloseBefore, set("acks=1")] {
        let mut store = open(DISK_DIES, [set("rf=2")]);
        let first = kept_result(&store);
        for intent in [set("rf=4"), Intent::ToResult, change, set("rf=2")] {
            store.apply(intent);
        }
        assert!(!first.ptr_eq(&kept_result(&store)));
    }
}

#[test]
fn only_eight_positions_of_the_present_scenario_are_kept() {
    let mut store = open(DISK_DIES, []);
    let results = Vec::from_iter((1..=12).map(|seconds| {
        store.apply(set(&format!("lag={}", seconds * 1000)));
        kept_result(&store)
    }));
    let kept = || results[..11].iter().filter(|result| result.strong_count() > 0).count();
    assert_eq!(kept(), 8);
    store.apply(Intent::Failure("power-cut"));
    assert_eq!(kept(), 0);
}

#[test]
fn fewer_positions_are_kept_of_a_long_run() {
    let text = "scenario long\ncluster brokers=5 kafka=4.4\ntopic orders rf=3\ntraffic 20/s\nwait 1s\nstop 0 crash\nwait 8min\n";
    let link = Link { slug: OWN_TEXT.to_owned(), text: Some(text.into()), ..Link::default() };
    let mut store = open(&link.write(), []);
    let mut visits = Vec::from_iter(["rf=5", "rf=4", "rf=2", "rf=1"].map(|setting| {
        store.apply(set(setting));
        (kept_result(&store), store.timeline().work())
    }));
    visits.pop();
    let work = |visits: &[(_, u32)]| visits.iter().map(|(_, work)| work).sum::<u32>();
    assert!(work(&visits) > WORK_MAX / 2, "{visits:?}");
    visits.retain(|(result, _)| result.strong_count() > 0);
    assert!((1..=WORK_MAX / 2).contains(&work(&visits)), "{visits:?}");
}

#[test]
fn positions_beside_another_run_are_dropped() {
    let mut store = open(DISK_DIES, [set("rf=2")]);
    let first = kept_result(&store);
    for intent in [set("rf=4"), Intent::CloseBefore, set("rf=5")] {
        store.apply(intent);
    }
    assert_eq!(first.strong_count(), 0);
}

#[test]
fn a_prepared_neighbour_shows_what_a_replay_shows() {
    let moves = [["rf=4", "rf=5"], ["rf=2", "min=1"], ["min=3", "rf=4"]];
    for (link, moves) in
        [DISK_DIES, "two-crashes"].into_iter().flat_map(|link| moves.map(|moves| (link, moves)))
    {
        let mut store = open(link, []);
        for setting in moves {
            let mut prepared = 0;
            while store.has_unprepared_neighbour() {
                store.prepare_neighbour();
                while store.is_preparing_neighbour() {
                    store.prepare_neighbour();
                }
                prepared += 1;
                assert!(prepared <= 4, "two sliders have at most four neighbours");
            }
            assert!(prepared > 0, "{link}: {setting}");
            store.apply(set(setting));
        }
        store.apply(Intent::ToResult);
        let direct = open(link, [set(moves[0]), set(moves[1]), Intent::ToResult]);
        let shown = |store: &Store| (pictures(store), result(store), store.link());
        assert_eq!(shown(&store), shown(&direct), "{link}: {moves:?}");
    }
}

#[test]
fn nothing_is_prepared_after_an_action() {
    assert!(!open(DISK_DIES, [crash(1)]).has_unprepared_neighbour());
}

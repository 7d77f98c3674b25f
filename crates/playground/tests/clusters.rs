//! A change of the cluster or of the producer is compared as a change of a setting is.

use std::fmt::Write;
use std::rc::Rc;

use expect_test::expect_file;
use highwater_engine::Node;
use highwater_engine::idempotence::Idempotence;
use highwater_messages::Lang::{En, Ko};
use highwater_playground::actions::Action;
use highwater_playground::intent::Intent;
use highwater_playground::store::{Notice, Store, Which};
use highwater_scenario::failures::Failure;
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ClusterChange as Change, Load, SiteLayout};
use highwater_scenario::{Timeline, WrittenSetup};
use highwater_storyboard::Storyboard;

use crate::intents::{crash, open, set};
use crate::scripts::result;

const TWO_RACKS: Change = Change::Sites(SiteLayout::Two);
const THREE_RACKS: Change = Change::Sites(SiteLayout::Three);

/// A failure on a cluster with some changes, which then gets another change.
fn changed(cluster: &[Change], failure: &'static str, change: Change) -> Store {
    let cluster = cluster.iter().copied().map(Intent::ChangeCluster);
    let intents = [Intent::Failure(failure), Intent::ChangeCluster(change), Intent::ToResult];
    open("playground?kafka=4.4", cluster.chain(intents))
}

fn two_and_three_racks() -> Store {
    changed(&[TWO_RACKS], Failure::ZONE_LOST.name, THREE_RACKS)
}

fn headings(store: &Store) -> [String; 2] {
    store.before_run().and(store.change()).expect("two runs").settings(En)
}

#[test]
fn two_racks_are_compared_with_three_in_the_same_failure() {
    let store = two_and_three_racks();
    assert_eq!(headings(&store), ["2 zones", "3 zones"]);
    assert_eq!(store.derived().failure, Some(Failure::ZONE_LOST.name));
    assert!(store.moments().unwrap().before_result().len() >= 2);
    assert!(result(&store).starts_with("Gain: writes resume by themselves"), "{}", result(&store));
    let [before, now] = store.sentences().unwrap();
    assert!(before.contains("no majority (1 of 3") && now.contains("a majority (2 of 3"));
}

#[test]
fn each_picture_has_its_own_racks_and_shows_its_majority() {
    let store = two_and_three_racks();
    let scenes = store.scenes();
    for (which, has_third_rack) in [(Which::Before, false), (Which::Now, true)] {
        let (run, position) = store.shown(which);
        assert_eq!(run.state_at(position).active_controller().is_some(), has_third_rack);
        let picture = format!("{:?}", store.run_diagram(&scenes, which, 400).draw().picture);
        assert_eq!(picture.contains("zone c"), has_third_rack, "{which:?}");
    }
}

#[test]
fn the_results_of_changed_clusters() {
    let loaded = Change::Load(Some(Load::MEDIUM));
    let mut text = String::new();
    for (cluster, failure, change) in [
        (&[THREE_RACKS][..], "zone-power-cut", TWO_RACKS),
        (&[TWO_RACKS], "zone-power-cut", Change::Sites(SiteLayout::TieBreaker)),
        (&[], "zone-power-cut", THREE_RACKS),
        (&[THREE_RACKS], "crash-before-copy", Change::Sites(SiteLayout::One)),
        (&[THREE_RACKS], "crash-before-copy", Change::RackDelay(100)),
        (&[Change::Controllers(3, true)], "crash-before-copy", Change::Controllers(1, true)),
        (&[Change::Controllers(3, false)], "crash-before-copy", Change::Controllers(1, false)),
        (&[Change::Controllers(3, false)], "two-brokers-crash", Change::Controllers(3, true)),
        (&[], "crash-before-copy", Change::Controllers(1, true)),
        (&[], "first-two-disks-die", Change::Controllers(3, true)),
        (&[], "crash-before-copy", Change::Brokers(2)),
        (&[loaded], "disk-dies", Change::CopySpeed(10_000_000)),
        (&[], "crash-before-copy", Change::Retries(Some(0))),
        (&[], "two-brokers-crash", Change::Retries(Some(3))),
        (&[], "slow-replication", Change::Idempotence(Some(Idempotence::Off))),
        (&[], "leader-isolated", Change::Idempotence(Some(Idempotence::Off))),
        (&[], "crash-before-copy", Change::Brokers(4)),
        (&[], "crash-before-copy", Change::Consumers(2)),
        (&[loaded], "disk-dies", Change::CopySpeed(250_000_000)),
        (&[loaded], "disk-dies", Change::DataSize(5_000_000_000_000)),
    ] {
        let store = changed(cluster, failure, change);
        writeln!(text, "{failure}: {}\n  {}", headings(&store).join(" → "), result(&store))
            .unwrap();
        for cause in [En, Ko].into_iter().filter_map(|lang| store.runs().cause_sentence(lang)) {
            writeln!(text, "  {cause}").unwrap();
        }
    }
    expect_file!["clusters.txt"].assert_eq(&text);
}

#[test]
fn more_consumers_are_compared_in_a_fault_made_by_hand() {
    let mut store = open(
        "playground?kafka=4.4",
        [
            Intent::ChangeCluster(Change::Partitions(3)),
            Intent::SeekTime(8_000),
            Intent::Act(Action::CrashOrStart(Node::Member(1))),
            Intent::ChangeCluster(Change::Consumers(2)),
            Intent::ChangeCluster(Change::Consumers(3)),
        ],
    );
    store.apply(Intent::ToResult);
    assert_eq!(headings(&store), ["consumers=1", "consumers=3"]);
    let cause = store.runs().cause_sentence(En).unwrap();
    assert!(
        cause.contains("no consumer was running") && cause.contains("read the partition"),
        "{cause}"
    );
}

#[test]
fn the_run_before_stays_through_settings_and_faults_until_the_cluster_is_back() {
    let mut store = two_and_three_racks();
    store.apply(set("min=1"));
    assert_eq!(headings(&store), ["2 zones, min ISR 2", "3 zones, min ISR 1"]);
    store.apply(set("min=2"));
    store.apply(Intent::ChangeCluster(TWO_RACKS));
    assert!(store.before_run().is_none() && store.result().is_some());
    store.apply(Intent::Undo);

    store.apply(Intent::SeekTime(45_000));
    store.apply(crash(1));
    assert_eq!(headings(&store), ["2 zones", "3 zones"]);
    for which in [Which::Before, Which::Now] {
        assert!(!store.runs().run(which).last().brokers()[1].has_process(), "{which:?}");
    }
}

#[test]
fn a_link_opens_both_clusters() {
    let store = two_and_three_racks();
    let opened = open(&store.link().write(), []);
    assert_eq!((headings(&opened), result(&opened)), (headings(&store), result(&store)));
    assert!(opened.is_held() && opened.notice.is_none());

    let link = Link { before: store.link().before, ..Link::read("two-crashes") };
    let opened = open(&link.write(), []);
    assert!(matches!(opened.notice, Some(Notice::BrokenLink(_))) && opened.before_run().is_none());
}

#[test]
fn a_figure_of_the_run_has_both_clusters() {
    let store = two_and_three_racks();
    let before = WrittenSetup::read(&store.link().before.unwrap().write()).unwrap();
    let now = Rc::new(Scenario::parse(store.derived().history.as_ref().unwrap()).unwrap());
    let run = Timeline::run(Rc::clone(&now), *store.overrides()).unwrap();
    let shared = Storyboard::new(run, Some(before.beside(&now)));
    assert_eq!(shared.result_sentence(En), store.runs().result_sentence(En));
}

#[test]
fn a_cluster_that_cannot_play_the_fault_is_not_compared() {
    let store = changed(&[TWO_RACKS], Failure::ZONE_LOST.name, Change::Sites(SiteLayout::One));
    assert!(store.before_run().is_none() && matches!(store.notice, Some(Notice::Dropped(_))));
}

#[test]
fn a_change_before_any_fault_keeps_the_time() {
    let intents = [Intent::SeekTime(2_000), Intent::ChangeCluster(Change::Mirror(true))];
    assert_eq!(open("playground", intents).micros(), 2_000_000);
}

#[test]
fn partitions_a_load_and_a_mirror_are_compared_in_both_directions() {
    let load = Change::Load(Some(Load::MEDIUM));
    for (added, removed, title) in [
        (Change::Partitions(3), Change::Partitions(1), "3 partitions"),
        (load, Change::Load(None), "500 GB"),
        (Change::Mirror(true), Change::Mirror(false), "mirror"),
    ] {
        let stores = [changed(&[], "disk-dies", added), changed(&[added], "disk-dies", removed)];
        for (store, side) in stores.iter().zip([1, 0]) {
            assert_eq!(store.derived().failure, Some("disk-dies"));
            assert!(headings(store)[side].contains(title), "{:?}", headings(store));
            assert_eq!(store.change().unwrap().comparison.not_comparable, None);
        }
        // The run with less to write gains nothing by that.
        assert!(
            title == "mirror"
                || result(&stores[1]).starts_with("Gain: none")
                || result(&stores[1]).starts_with("No difference"),
            "{}",
            result(&stores[1])
        );
    }
}

//! Two whole setups in the table of failures.

use std::fmt::Write;

use expect_test::expect_file;
use highwater_assessment::{html, markdown};
use highwater_messages::Lang::{En, Ko};
use highwater_playground::intent::Intent;
use highwater_playground::store::Store;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::own_cluster::{ClusterChange as Change, Load, SiteLayout};
use highwater_trials::comparison::FailureId;
use highwater_trials::table::Cell;

use crate::intents::{fill_cells, open, result, set};

fn design(layout: SiteLayout) -> Intent {
    Intent::ChangeCluster(Change::Design(layout))
}

/// The table of a first setup, and of a second one that starts as its copy.
fn compared(first: &[Intent], second: &[Intent]) -> Store {
    let intents = first.iter().cloned().chain([Intent::TogglePin]).chain(second.iter().cloned());
    let mut store = open("playground?kafka=4.4", intents);
    fill_cells(&mut store);
    store
}

fn three_and_two_zones() -> Store {
    compared(&[design(SiteLayout::Three)], &[design(SiteLayout::Two)])
}

fn zone(name: &str) -> FailureId {
    FailureId { name: Failure::ZONE_LOST.name, zone: Some(name.into()) }
}

/// The cells of a column, without those for the other one's zones.
fn cells(store: &mut Store, column: usize) -> Vec<Cell> {
    fill_cells(store);
    let cells = store.table().rows.into_iter().map(|row| row.cells[column]);
    cells.filter(|cell| *cell != Cell::NoSuchZone).collect()
}

fn document(store: &Store) -> String {
    markdown::write(&store.table().document(None, En))
}

#[test]
fn two_zones_stop_where_three_go_on() {
    let store = three_and_two_zones();
    let table = store.table();
    assert_eq!(
        table.main_differences(En)[0],
        "A keeps writing when any zone fails. B stops if zone a fails."
    );
    assert_eq!(table.heading(1, En).zones, ["a ■■ ◆◆", "b ■■ ◆"]);
    assert_eq!(table.differing_and_alike().0[0].failure.id, zone("a"));
    let linked = |lang| table.document(Some("https://example.org/#a_b".to_owned()), lang);
    expect_file!["designs.md"]
        .assert_eq(&[En, Ko].map(|lang| markdown::write(&linked(lang))).join("\n"));
    assert!(
        html::render(&linked(En), &NodeIds::default())
            .contains("Writes stop until zone a returns.")
    );
}

#[test]
fn the_main_differences_of_designs() {
    let [three, two, tie_breaker] =
        [SiteLayout::Three, SiteLayout::Two, SiteLayout::TieBreaker].map(design);
    let change = Intent::ChangeCluster;
    let load = change(Change::Load(Some(Load::MEDIUM)));
    let mut text = String::new();
    for (first, second) in [
        (vec![two.clone()], vec![tie_breaker.clone()]),
        (vec![three.clone()], vec![tie_breaker.clone()]),
        (vec![tie_breaker.clone()], vec![set("min=3")]),
        (vec![two.clone()], vec![set("rf=2")]),
        (vec![], vec![three.clone()]),
        (vec![three.clone()], vec![set("acks=1")]),
        (vec![three.clone()], vec![set("min=1")]),
        (vec![three.clone()], vec![set("min=4")]),
        (vec![three.clone()], vec![change(Change::Load(Some(Load::MEDIUM)))]),
        (vec![three.clone()], vec![change(Change::Partitions(3))]),
        (vec![three.clone()], vec![change(Change::Mirror(true))]),
        (vec![], vec![set("unclean=on")]),
        (vec![], vec![set("min=3")]),
        (vec![three.clone(), load.clone()], vec![change(Change::Brokers(6))]),
        (
            vec![three.clone(), load, change(Change::Partitions(6))],
            vec![change(Change::Brokers(6))],
        ),
        (vec![three], vec![]),
    ] {
        let store = compared(&first, &second);
        let (table, titles) =
            (store.table(), [0, 1].map(|it| store.table().heading(it, En).differences));
        writeln!(text, "{}\n  {}", titles.join(" | "), table.main_differences(En).join("\n  "))
            .unwrap();
    }
    expect_file!["designs.txt"].assert_eq(&text);
}

#[test]
fn a_setup_keeps_its_column_while_either_is_edited() {
    let mut store = three_and_two_zones();
    let shown = document(&store);
    store.apply(Intent::ReferenceFailure(zone("c")));
    assert_eq!((store.edited_column(), store.scenario().config().racks.len()), (0, 3));
    assert_eq!(store.shown_failure().unwrap().id, zone("c"));
    assert!(store.table().is_complete(), "no run is played again");
    assert_eq!(document(&store), shown);

    for (intent, column) in [(Intent::Undo, 1), (Intent::Redo, 0)] {
        store.apply(intent);
        fill_cells(&mut store);
        assert_eq!((store.edited_column(), document(&store)), (column, shown.clone()));
    }
    let second = cells(&mut store, 1);
    store.apply(set("min=3"));
    assert_eq!(cells(&mut store, 1), second);
}

#[test]
fn a_link_opens_the_table_with_both_setups() {
    let mut store = three_and_two_zones();
    let shown = document(&store);
    let address = store.link().write();
    store.apply(Intent::ReferenceFailure(HEALTHY.into()));
    for link in [address, store.table().link().write()] {
        let mut opened = open(&link, []);
        fill_cells(&mut opened);
        assert!(opened.has_drawer() && opened.notice.is_none());
        assert_eq!(document(&opened), shown);
    }
}

#[test]
fn a_row_plays_in_both_setups() {
    let mut store = three_and_two_zones();
    store.apply(Intent::WatchBoth(zone("a")));
    assert_eq!(store.title(), "Zone a fails");
    assert!(
        result(&store).contains("Cost: writes stop until zone a returns (before"),
        "{}",
        result(&store)
    );

    store.apply(Intent::WatchBoth(zone("b")));
    for run in [store.before_run().unwrap(), store.timeline()] {
        assert!(run.model().to_string().contains("stop rack:b"));
    }
}

#[test]
fn a_cell_says_why_a_zone_or_a_whole_log_is_missed() {
    let store = compared(&[design(SiteLayout::TieBreaker)], &[set("rf=3")]);
    let text = document(&store);
    assert!(text.contains("zone a returns. The other zones have fewer replicas than"), "{text}");
    let text = document(&compared(&[], &[set("unclean=on")]));
    assert!(text.contains("whole log is lost. Kafka elects the last leader"), "{text}");
    // A power cut takes only what was not flushed, whichever replica is elected.
    let power_cut = text.lines().find(|line| line.contains("Power cut everywhere")).unwrap();
    assert!(power_cut.contains("are lost") && !power_cut.contains("last leader"), "{power_cut}");
}

#[test]
fn a_change_after_the_pin_is_drawn_beside_the_pinned_setup() {
    let (earlier, rf) = (set("min=1"), set("rf=4"));
    let store = open(HEALTHY, [Intent::Failure("disk-dies"), earlier, Intent::TogglePin, rf]);
    assert_eq!(store.before_run().unwrap().settings().min_insync_replicas(), Some(1));
}

#[test]
fn a_change_under_a_new_load_or_mirror_is_drawn_beside_that_load_or_mirror() {
    for added in [Change::Load(Some(Load::MEDIUM)), Change::Mirror(true)] {
        for change in [set("rf=2"), Intent::ChangeCluster(Change::Partitions(2))] {
            let intents = [Intent::Failure("disk-dies"), Intent::ChangeCluster(added), change];
            let store = open(HEALTHY, intents);
            let [before, now] = [store.before_run().unwrap(), store.timeline()]
                .map(|run| (Load::of(run.model()), run.pair().is_some()));
            assert_eq!(before, now);
        }
    }
}

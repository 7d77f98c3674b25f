//! Two whole setups in the table of failures.

use std::fmt::Write;

use expect_test::expect_file;
use highwater_assessment::{html, markdown};
use highwater_messages::Lang::{En, Ko};
use highwater_playground::intent::Intent;
use highwater_playground::store::{Store, Which};
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ClusterChange as Change, Load, SiteLayout};
use highwater_scenario::{Settings, WrittenSetup};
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
        "A recovers by itself when any zone fails. B stops if zone a fails."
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
fn the_two_runs_of_a_row_have_the_names_of_their_columns() {
    let names = |store: &Store| [Which::Before, Which::Now].map(|it| store.column_name(it));
    let mut store = three_and_two_zones();
    store.apply(Intent::WatchBoth(zone("a")));
    assert_eq!(names(&store), [Some("A"), Some("B")]);
    store.apply(Intent::ReferenceFailure(zone("a")));
    store.apply(Intent::WatchBoth(zone("a")));
    assert_eq!(names(&store), [Some("B"), Some("A")]);
    store.apply(Intent::TogglePin);
    assert_eq!(names(&store), [None, None]);
}

#[test]
fn the_table_names_the_brokers_of_a_text_with_its_own_ids() {
    let text = "scenario mine\ncluster brokers=101,205,1001 kafka=4.4\ntopic t rf=3 min.insync.replicas=2\nproduce m\n";
    let link = Link { slug: OWN_TEXT.to_owned(), text: Some(text.into()), ..Link::default() };
    let mut store = open(&link.write(), []);
    fill_cells(&mut store);
    let table = store.table();
    let row = table.rows.iter().find(|row| row.failure.id.name == "first-two-disks-die").unwrap();
    assert_eq!(table.line(row, En), "Writes stop until broker 101 or 205 returns.");
}

/// A user's own system, with six partitions.
fn payments(brokers: &str, rate: u32) -> String {
    let zones = "broker.rack=east,north,west controllers=3 controller.rack=east,north,west";
    let topic = "topic payments partitions=6 rf=3 min.insync.replicas=2";
    format!(
        "scenario mine\ncluster kafka=4.4 brokers={brokers} {zones}\nown-cluster\n{topic}\ntraffic {rate}/s to payments\n"
    )
}

fn compared_texts(first: &str, second: &str) -> Store {
    let cluster = Some(Scenario::parse(first).unwrap().into());
    let pinned = Some(WrittenSetup { settings: Settings::NONE, cluster });
    let link =
        Link { slug: OWN_TEXT.to_owned(), text: Some(second.into()), pinned, ..Link::default() };
    let mut store = open(&link.write_whole(), []);
    fill_cells(&mut store);
    store
}

#[test]
fn more_brokers_are_judged_by_large_differences_and_not_by_one_record() {
    let [three, six] = ["101,102,103", "101,102,103,104,105,106"].map(|it| payments(it, 10_000));
    let store = compared_texts(&three, &six);
    let table = store.table();
    assert_eq!(
        table.main_differences(En)[1..],
        [
            "In “The leader crashes”, the application blocks with A, and not with B.",
            "In “One down, two disks die”, A loses all of its records, and B only some."
        ]
    );
    let differing = table.differing_and_alike().0;
    let differs = |name| differing.iter().any(|row| row.failure.id.name == name);
    assert_eq!(
        ["first-two-disks-die", "power-cut", "zone-power-cut"].map(differs),
        [true, false, false]
    );
    let text = document(&store);
    assert!(
        text.contains("This affects 1 of the 6 partitions.") && text.contains("have no keys"),
        "{text}"
    );
}

#[test]
fn an_intact_partition_is_not_headed_by_the_loss_of_another() {
    let first =
        [Change::Partitions(6), Change::Load(Some(Load::MEDIUM))].map(Intent::ChangeCluster);
    let mut store = compared(&first, &[Intent::ChangeCluster(Change::Brokers(6))]);
    let sentences = store.table().main_differences(En).join(" ");
    assert!(sentences.contains("A loses all") && !sentences.contains("longer in B"), "{sentences}");
    store.apply(Intent::WatchBoth("one-down-two-disks-die".into()));
    store.apply(Intent::ToResult);
    assert_eq!(store.heading(Which::Now).pop().unwrap().lead, "loss in another partition");
}

#[test]
fn two_rates_of_records_are_two_setups() {
    let [fast, slow] = [10_000, 1_000].map(|rate| payments("101,102,103", rate));
    let mut store = compared_texts(&fast, &slow);
    let text = document(&store);
    assert!(text.contains("| A: 10,000/s | B: 1,000/s |"), "{text}");
    assert!(text.contains("B: The producer writes 1,000 records a second to payments."), "{text}");
    store.apply(Intent::WatchBoth("disk-dies".into()));
    assert!(store.before_run().unwrap().model().to_string().contains("traffic 10000/s"));
}

#[test]
fn a_shared_failure_has_its_own_title() {
    let mut store = three_and_two_zones();
    store.apply(Intent::WatchBoth(zone("a")));
    let shared = Scenario::parse(&store.shared_text().unwrap()).unwrap();
    assert_eq!([shared.title().english(), shared.title().korean()], ["Zone a fails", "존 a 장애"]);
}

#[test]
fn a_higher_minimum_does_not_seem_to_wait_for_fewer_brokers() {
    let store = compared(&[], &[set("min=3")]);
    let table = store.table();
    let row = table.rows.iter().find(|row| row.failure.id.name == "two-down-disk-dies").unwrap();
    let line = table.line(row, En);
    assert!(line.contains("(B) Writes stop until brokers 0, 1 and 2 return"), "{line}");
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

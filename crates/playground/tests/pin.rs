//! The pinned column of the table of failures keeps its cluster.

use highwater_assessment::assessment::Assessment;
use highwater_messages::Lang::En;
use highwater_playground::intent::Intent;
use highwater_playground::store::Store;
use highwater_scenario::failures::Failure;
use highwater_scenario::own_cluster::{ClusterChange as Change, Load, SiteLayout};

use crate::intents::{fill_cells, open, set};

fn sites(layout: SiteLayout) -> Intent {
    Intent::ChangeCluster(Change::Sites(layout))
}

fn pinned_on_three_zones() -> Store {
    open("playground?kafka=4.4", [sites(SiteLayout::Three), Intent::TogglePin])
}

/// The results in the user's column, and those in the other.
fn columns(store: &mut Store) -> [Vec<Assessment>; 2] {
    fill_cells(store);
    let table = store.comparison(store.reference()).unwrap();
    table.rows.iter().map(|row| (row.cell, row.reference)).collect::<(Vec<_>, Vec<_>)>().into()
}

fn titles(store: &Store) -> [String; 2] {
    let (own, reference) = (store.own_column(), store.reference());
    [own.title(reference, En), reference.title(own, En)]
}

fn gain_and_cost(store: &mut Store) -> String {
    fill_cells(store);
    store.comparison(store.reference()).unwrap().gain_and_cost(En).join(" ")
}

#[test]
fn no_change_of_the_present_setup_changes_the_pinned_results() {
    let mut store = pinned_on_three_zones();
    let [pinned, _] = columns(&mut store);
    let changes = [
        Change::Sites(SiteLayout::Two),
        Change::Brokers(5),
        Change::Controllers(1, true),
        Change::Partitions(3),
        Change::Retries(Some(0)),
        Change::Load(Some(Load::MEDIUM)),
    ];
    for change in changes {
        store.apply(Intent::ChangeCluster(change));
        let [own, reference] = columns(&mut store);
        assert!(reference == pinned && own != pinned, "{change:?}");
    }
}

#[test]
fn four_replicas_on_two_zones_cost_a_longer_outage_than_three_on_three() {
    let mut store = pinned_on_three_zones();
    store.apply(set("rf=4"));
    store.apply(sites(SiteLayout::Two));
    assert_eq!(titles(&store), ["4 brokers, 2 racks, RF 4", "3 brokers, 3 racks, RF 3"]);
    let sentence = gain_and_cost(&mut store);
    let (_, cost) = sentence.split_once("Cost").unwrap();
    assert!(cost.contains("longer write outage"), "{sentence}");

    let mut rows = store.own_column().failures.iter().zip(store.reference().failures);
    let (own, pinned) = rows.find(|(it, _)| it.name == Failure::ZONE_LOST.name).unwrap();
    assert_eq!(own.title_beside(pinned, En), "One zone is lost");
}

#[test]
fn watching_a_pinned_failure_swaps_the_two_setups() {
    let mut store = pinned_on_three_zones();
    store.apply(sites(SiteLayout::Two));
    let [own, pinned] = columns(&mut store);
    store.apply(Intent::ReferenceFailure(Failure::ZONE_LOST.name));
    assert_eq!(store.scenario().config().racks.len(), 3);
    assert_eq!(store.derived().failure, Some(Failure::ZONE_LOST.name));
    assert_eq!(titles(&store), ["3 racks", "2 racks"]);
    assert!(store.comparison(store.reference()).is_some(), "no run is played again");
    assert!(columns(&mut store) == [pinned, own]);
}

#[test]
fn a_column_gains_nothing_by_having_less_to_write() {
    for (change, title) in [
        (Change::Load(Some(Load::MEDIUM)), "no load"),
        (Change::Partitions(3), "1 partition"),
        (Change::Mirror(true), "no mirror"),
    ] {
        let mut store = pinned_on_three_zones();
        store.apply(Intent::ChangeCluster(change));
        assert!(titles(&store)[1].contains(title), "{:?}", titles(&store));
        assert!(gain_and_cost(&mut store).ends_with("their amounts are not compared."));
    }
}

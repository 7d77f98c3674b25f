//! Looking at a cell or a remedy leaves the user's settings, designs and result as they were.

use highwater_explorer::session::KafkaSearch;
use highwater_playground::intent::{Intent, Panel, SearchIntent};
use highwater_playground::store::{Offer, Store};
use highwater_queries::explorer::FromExplorer;
use highwater_scenario::Settings;
use highwater_scenario::own_cluster::SiteLayout;
use highwater_scenario::sweep::Position;

use crate::intents::{crash, fill_cells, open, result, set};
use crate::prevention::remedy;
use crate::stored::{design, designs, reloaded, seen};

const CELL: Position = Position { rf: 4, min_isr: 3, unclean: false };

/// Three zones as design A, and two as design B, which has a crashed broker.
fn two_designs() -> Store {
    let [three, two] = [SiteLayout::Three, SiteLayout::Two].map(design);
    open("playground?kafka=4.4", [three, Intent::TogglePin, two, crash(1), Intent::ToResult])
}

fn position(store: &Store) -> (u8, u8) {
    (store.own_position().rf, store.own_position().min_isr)
}

#[test]
fn a_stress_cell_leaves_the_designs_and_the_test_alone_and_leads_back_to_the_users_run() {
    let mut store = two_designs();
    store.apply(Intent::Show(Some(Panel::Stress)));
    let (had, request) = (seen(&store), store.stress.next_request().unwrap());
    store.stress.receive(request.clone(), request.run());
    let own = designs(&store);
    for number in [1, 2] {
        store.apply(Intent::Incident(number, CELL));
        assert_eq!(store.timeline().settings().min_insync_replicas(), Some(3));
        assert_eq!((designs(&store), position(&store)), (own.clone(), (4, 2)));
        assert_eq!(store.watched_settings().unwrap(), "min.insync.replicas=3");
        assert_eq!(store.stress.done(), 2, "the test goes on");
    }
    let mut opened = reloaded(&store);
    assert_eq!((opened.panel, opened.is_watching()), (Some(Panel::Stress), true));
    opened.apply(Intent::StopWatching);
    assert_eq!((designs(&opened), opened.is_watching()), (own, false));
    store.apply(Intent::StopWatching);
    assert_eq!(seen(&store), had);
}

#[test]
fn a_control_changes_only_its_own_setting_while_a_cell_is_watched() {
    let mut expected = two_designs();
    expected.apply(set("acks=1"));
    let grid_cell = Intent::Watch(Settings::read("rf=2&min=1").unwrap());
    for cell in [Intent::Incident(1, CELL), grid_cell] {
        let mut store = two_designs();
        [cell, set("acks=1")].into_iter().for_each(|intent| store.apply(intent));
        assert_eq!((designs(&store), store.is_watching()), (designs(&expected), false));
        assert_eq!(store.overrides().write(), "rf=4&acks=1");
    }
}

#[test]
fn the_settings_of_a_cell_become_the_users_own_on_request() {
    let mut store = two_designs();
    store.apply(Intent::Incident(1, CELL));
    store.apply(Intent::UseWatchedSettings);
    assert_eq!((position(&store), store.is_watching()), ((4, 3), false));
    assert!(designs(&store)[1].contains("min ISR 3"), "{:?}", designs(&store));
    store.apply(Intent::Undo);
    assert_eq!(position(&store), (4, 2));
}

#[test]
fn a_remedy_stands_beside_the_result_and_its_run_leaves_the_settings_alone() {
    let mut store = open("kip101-loss", [Intent::ToResult]);
    let (had, kafka) = (result(&store), store.kafka());
    store.apply(Intent::AskForPrevention);
    fill_cells(&mut store);
    assert_eq!(result(&store), had);
    let mut opened = reloaded(&store);
    fill_cells(&mut opened);
    assert_eq!(remedy(&opened), remedy(&store));

    let (asked, Offer::Remedy(settings, _)) = (seen(&store), store.offer()) else { panic!() };
    store.apply(Intent::Watch(*settings));
    assert!(store.kafka() != kafka && store.own_kafka() == kafka && store.before_run().is_some());
    assert_eq!(store.contrast().unwrap().sides.map(|side| side.is_shown), [true, false]);
    store.apply(Intent::StopWatching);
    assert_eq!(seen(&store), asked);

    [Intent::ToMoment(5), Intent::ToResult].into_iter().for_each(|intent| store.apply(intent));
    assert_eq!((result(&store), store.remedy_lines()), (had, None));
    store.apply(Intent::ShowCause);
    assert!(store.shown_cause().is_some());
}

#[test]
fn a_finding_keeps_its_picture_and_the_users_release_in_a_link() {
    let mut store = open("playground?kafka=4.4&acks=1", [Intent::Search(SearchIntent::Worst)]);
    let mut search = KafkaSearch::new(&store.search().request()).unwrap();
    while store.searching.is_working() {
        search.run(10_000);
        store.hear_search(Ok(FromExplorer::of(&search)), 0);
    }
    store.apply(Intent::ToResult);
    assert!(store.is_finding());
    let opened = reloaded(&store);
    assert_eq!(seen(&opened), seen(&store));
    assert_eq!(opened.searched_kafka().name(), "4.4");
}

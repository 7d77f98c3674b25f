//! Searches as the page asks for them: each can be begun, and what it finds arrives.

use highwater_explorer::kafka::{Assumption, Forbidden, Guard};
use highwater_explorer::map::{Fewest, MapPlace, Measure, default_map};
use highwater_explorer::session::KafkaSearch;
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_queries::explorer::{Finding, FromExplorer, Search};
use serde_json::{from_value, to_value};

const PLACE: MapPlace = MapPlace {
    generation: Generation::Hw,
    unclean: UncleanElection::Disabled,
    acks: Acks::All,
    replication_factor: 2,
    min_insync_replicas: 2,
};

/// Searches to the end in slices, with every response serialized as for the page.
fn search(search: Search) -> Finding {
    let mut run = KafkaSearch::new(&search.request()).expect("settings that can be explored");
    loop {
        match from_value(to_value(FromExplorer::of(&run)).unwrap()).unwrap() {
            FromExplorer::Working(_) => run.run(1_000),
            FromExplorer::Ended(finding) => return finding,
        };
    }
}

fn faults(finding: &Finding) -> usize {
    let Finding::Violated { steps, .. } = finding else { panic!("{finding:?}") };
    steps.iter().filter(|step| step.is_fault).count()
}

#[test]
fn a_schedule_arrives_with_its_scenario() {
    let question = Forbidden::AckedRecordLost;
    let found = search(Search::Question { place: PLACE, question, faults: 2 });
    assert_eq!(faults(&found), 2);
    let Finding::Violated { steps, scenario } = found else { unreachable!() };
    let steps: Vec<_> = steps.iter().map(|step| (&*step.word, step.number)).collect();
    let exchange = ("exchange", Some(1));
    let accident =
        [("clean-stop", Some(0)), ("power-cut", Some(1)), ("fence", Some(1)), ("start", Some(1))];
    assert_eq!(steps, [&[("write", None), exchange, exchange][..], &accident].concat());
    assert!(scenario.is_some_and(|text| text.starts_with("scenario found-acked-record-lost\n")));
}

#[test]
fn a_certificate_arrives_with_what_is_taken_for_granted() {
    let question = Forbidden::AckedRecordLost;
    let found = search(Search::Question { place: PLACE, question, faults: 0 });
    let Finding::Exhausted { states, assumptions } = found else { panic!("{found:?}") };
    assert!(0 < states);
    assert_eq!(assumptions, Assumption::USUAL.map(Assumption::name));
}

#[test]
fn a_figure_of_the_map_is_found_again() {
    let map = default_map();
    let cell = map.iter().find(|cell| cell.place == PLACE).expect("it has a cell");
    for measure in Measure::ALL {
        let found = search(Search::Measure { place: PLACE, measure });
        assert_eq!(cell.fewest(measure), Fewest::Faults(faults(&found) as u8), "{measure:?}");
    }
}

#[test]
fn a_guard_matters_where_it_is_searched_for() {
    let guard = Guard::DivergenceCheck;
    assert!(matches!(search(Search::Guard { guard, is_on: true }), Finding::Exhausted { .. }));
    assert!(0 < faults(&search(Search::Guard { guard, is_on: false })));
}

#[test]
fn settings_that_can_not_be_explored_are_refused() {
    let place = MapPlace { replication_factor: 9, ..PLACE };
    let search = Search::Measure { place, measure: Measure::Lose };
    let refused = search.request().start().err().map(|error| error.to_string());
    assert_eq!(refused.as_deref(), Some("the replication factor is 1 to 5 here"));
}

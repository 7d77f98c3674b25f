//! The safety map of the build is what the explorer finds.
//! `cargo run --profile native -p highwater-explorer --example map` writes it.

use highwater_explorer::kafka::{Disturbance, Kafka, Step};
use highwater_explorer::map::{
    CellSearch, Fewest, MapBounds, MapCell, MapError, MapPlace, Measure, default_map, parse, print,
};
use highwater_explorer::search::{Status, Walk};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Generation};
use rayon::prelude::*;

use crate::support;

fn compute(place: MapPlace) -> MapCell {
    let mut search = CellSearch::new(place, MapBounds::DEFAULT);
    loop {
        if let Some(cell) = search.run(50_000) {
            return cell;
        }
    }
}

/// Whether a broker's session outlives that of one which fell silent later. With ZooKeeper that can be: the broker hears
/// nothing from the controller, and its session goes on. In the engine both are one node, which can't play it.
fn needs_zookeeper_apart(steps: &[Step]) -> bool {
    let mut silent: Vec<BrokerId> = Vec::new();
    for step in steps {
        match *step {
            Step::Fault(
                Disturbance::Isolate(broker)
                | Disturbance::Crash(broker)
                | Disturbance::PowerCut(broker),
            ) if !silent.contains(&broker) => silent.push(broker),
            Step::Fence(broker) if silent.first() != Some(&broker) => return true,
            Step::Fence(broker) | Step::Start(broker) | Step::Rejoin(broker) => {
                silent.retain(|other| *other != broker);
            }
            _ => {}
        }
    }
    false
}

/// Plays the schedule behind each figure of a cell in the engine: a figure that is a number is a
/// schedule, and the engine says the same of it.
fn play(cell: &MapCell) {
    for measure in Measure::ALL {
        let Fewest::Faults(faults) = cell.fewest(measure) else { continue };
        let request = cell.place.request(measure, MapBounds::DEFAULT);
        let kafka = Kafka::new(request.settings, request.question).expect("settings that fit");
        let mut search = Walk::new(kafka.clone().reduced(&request.budget), request.budget);
        assert_eq!(search.run_to_answer(), Status::Violated(0), "{cell} {measure:?}");
        let trace = search.violation(0).expect("it was reported");
        assert_eq!(trace.faults, u32::from(faults), "{cell} {measure:?}");
        if needs_zookeeper_apart(&trace.actions()) {
            assert!(cell.place.generation.uses_zookeeper(), "{cell} {measure:?}");
            continue;
        }
        let played = support::replay(&kafka, &trace.actions());
        let said = played.and_then(|mut played| played.says(request.question));
        assert_eq!(said, Ok(true), "{cell} {measure:?}");
    }
}

#[test]
fn every_figure_is_played_in_the_engine() {
    let map = default_map();
    assert_eq!(map.len(), 144);
    highwater_test_support::sample(&map).into_par_iter().for_each(play);
}

#[test]
fn the_map_has_a_cell_for_every_place_in_order() {
    let places: Vec<_> = default_map().iter().map(|cell| cell.place).collect();
    assert_eq!(places, MapBounds::DEFAULT.places());
}

#[test]
fn slices_of_any_size_make_the_same_cell() {
    let whole = cell(Generation::Elr, UncleanElection::Enabled, Acks::All, (2, 2));
    let mut search = CellSearch::new(whole.place, MapBounds::DEFAULT);
    let mut slices = 0;
    let found = loop {
        slices += 1;
        if let Some(cell) = search.run(10) {
            break cell;
        }
    };
    assert_eq!(found, whole);
    assert!(50 < slices, "{slices}");
}

#[test]
fn a_limit_makes_a_cell_say_less_and_nothing_false() {
    let whole = cell(Generation::Elr, UncleanElection::Disabled, Acks::All, (2, 2));
    let mut search = CellSearch::new(whole.place, MapBounds { states: 600, ..MapBounds::DEFAULT });
    let found = loop {
        if let Some(cell) = search.run(1_000) {
            break cell;
        }
    };
    assert_eq!(whole.fewest(Measure::Lose), Fewest::Faults(2));
    assert_eq!(found.fewest(Measure::Lose), Fewest::MoreThan(1));
    assert_eq!(found.fewest(Measure::Block), whole.fewest(Measure::Block));
}

#[test]
fn a_map_is_read_as_it_is_written() {
    let cells = default_map();
    assert_eq!(parse(&print(&cells)), Ok(cells));
    let bad = "# a comment\n\nstrict false all 3 2 = 3 3 >3 2\nstrict false all 3 2 = 3 3 >3\n";
    assert_eq!(parse(bad), Err(MapError { line: 4 }));
    assert_eq!(parse("strict maybe all 3 2 = 3 3 >3 2"), Err(MapError { line: 1 }));
    let unknown = parse("strict false 1 3 2 = ? 3 >3 2").expect("a cell");
    assert_eq!(unknown[0].fewest(Measure::Lose), Fewest::Unknown);
}

/// The cell of the build's map with these settings, replicas and minimum.
fn cell(
    generation: Generation,
    unclean: UncleanElection,
    acks: Acks,
    (replication_factor, min_insync_replicas): (u8, u8),
) -> MapCell {
    let wanted = MapPlace { generation, unclean, acks, replication_factor, min_insync_replicas };
    let found = default_map().into_iter().find(|cell| cell.place == wanted);
    found.unwrap_or_else(|| panic!("no {wanted:?}"))
}

/// What operators say of these settings, one sentence a line.
#[test]
fn the_map_says_what_operators_say() {
    use Fewest::{Faults, MoreThan};
    use Measure::{Block, Lose, LoseDisksKept, LoseOneUnclean};
    let (no, yes) = (UncleanElection::Disabled, UncleanElection::Enabled);
    let strict = |unclean, acks, min| cell(Generation::Strict, unclean, acks, (3, min));
    let elr = |min| cell(Generation::Elr, no, Acks::All, (3, min));

    // acks=1: the leader goes before a follower has fetched. No disk loses anything.
    assert_eq!(strict(no, Acks::Leader, 2).fewest(LoseDisksKept), Faults(1));
    // acks=all, whatever the minimum: two followers out of the ISR, then the last one without
    // power. The minimum gates writes, not how small the ISR may get.
    for min in 1..=3 {
        assert_eq!(strict(no, Acks::All, min).fewest(LoseOneUnclean), Faults(3));
        assert_eq!(strict(no, Acks::All, min).fewest(LoseDisksKept), MoreThan(3));
    }
    // With an unclean election a stale follower and the members of the ISR going are enough.
    for min in 1..=2 {
        assert_eq!(strict(yes, Acks::All, min).fewest(LoseDisksKept), Faults(3));
    }
    // ELR: it takes as many unclean ends as the minimum says, so one is never enough from 2 on.
    assert_eq!(elr(1).fewest(LoseOneUnclean), Faults(3));
    for min in 2..=3 {
        assert_eq!(elr(min).fewest(LoseOneUnclean), MoreThan(3));
        assert_eq!(elr(min).fewest(Lose), Faults(3));
    }
    // A minimum of all replicas: any single broker that is away blocks acks=all.
    assert_eq!([1, 2, 3].map(|min| elr(min).fewest(Block)), [Faults(3), Faults(2), Faults(1)]);
    // Before 0.11: two brokers of three stop, one after the other.
    let oldest = cell(Generation::Hw, no, Acks::All, (3, 2));
    assert_eq!(oldest.fewest(LoseDisksKept), Faults(2));
    let next = cell(Generation::Kip101, no, Acks::All, (3, 2));
    assert_eq!(next.fewest(LoseDisksKept), Faults(3));
}

mod large {
    use super::*;

    #[test]
    fn the_whole_map_is_what_the_explorer_finds() {
        let cells: Vec<MapCell> =
            MapBounds::DEFAULT.places().into_par_iter().map(compute).collect();
        assert_eq!(print(&cells), print(&default_map()));
    }
}

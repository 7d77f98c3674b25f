//! The detailed layer of the diagram.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_diagram::diagram::{Diagram, Drawing, PictureSize, Subject};
use highwater_diagram::{SceneSnapshot, View, course, svg};
use highwater_engine::Node;
use highwater_messages::Lang;
use highwater_protocol::{BrokerId, Generation};
use highwater_scenario::{Settings, Timeline, library};

use crate::long::{LONG_LOGS, NINE_BROKERS, text};
use crate::shapes::{defects, has_label, labels, shapes};

/// The picture's room in a window of 1366 × 768.
const LAPTOP: PictureSize = PictureSize { width: 866, height: 326 };

fn play(slug: &str, generation: Generation) -> Timeline {
    let scenario = Rc::new(library::scenario(slug).unwrap());
    Timeline::run(scenario, Settings::of_generation(generation)).unwrap()
}

fn draw(
    run: &Timeline,
    position: usize,
    size: PictureSize,
    pan: Option<u32>,
    lang: Lang,
) -> Drawing {
    let course = course(run.last().config(), run.events());
    let view = View { recent: &[], course: &course, pan };
    let scene = SceneSnapshot::detailed(&run.state_at(position), view);
    let subject = Subject::of(run.last(), run.events());
    Diagram::of(&scene, &subject, size, lang).interactive().detailed().draw()
}

fn some_positions(run: &Timeline, count: usize) -> impl Iterator<Item = usize> {
    (0..=count).map(move |index| run.len() * index / count)
}

#[test]
fn three_brokers_and_the_elr_fit_a_laptop() {
    let run = play("last-replica-standing", Generation::Elr);
    for position in some_positions(&run, 20) {
        let picture = draw(&run, position, LAPTOP, None, Lang::En).picture;
        assert_eq!((picture.width, picture.height), (LAPTOP.width, LAPTOP.height));
    }
}

#[test]
fn three_partitions_fit_the_width_of_a_laptop() {
    let run = play("placement-3x3", Generation::Elr);
    assert_eq!(draw(&run, run.len(), LAPTOP, None, Lang::En).picture.width, LAPTOP.width);
}

#[test]
fn every_replica_has_all_its_details_at_every_width_and_nothing_overlaps() {
    let mut found = Vec::new();
    for (index, slug) in library::slugs().enumerate() {
        let run = play(slug, [Generation::Elr, Generation::Hw, Generation::Kip320][index % 3]);
        for position in some_positions(&run, 3) {
            let state = run.state_at(position);
            for (width, lang) in
                [(300, Lang::En), (380, Lang::Ko), (720, Lang::En), (866, Lang::Ko)]
            {
                let drawing = draw(&run, position, PictureSize { width, height: 320 }, None, lang);
                let ids: Vec<_> =
                    drawing.targets.iter().map(|it| it.id(state.node_ids())).collect();
                let mut problems = defects(&drawing);
                for lane in SceneSnapshot::of(&state, &[]).brokers.iter().flat_map(|it| &it.lanes) {
                    let broker = state.node_ids().get(BrokerId(lane.broker));
                    let cache = lane.epochs.as_ref().map(|_| "cache");
                    let marks = ["leo", "hw", "epoch", "isr"].into_iter().chain(cache);
                    let marks = marks.map(|mark| format!("{mark}-{broker}-{}", lane.partition));
                    problems.extend(marks.filter(|mark| !ids.contains(mark)));
                    let leo = format!("LEO {}", lane.leo);
                    problems.extend((!has_label(&drawing, &leo)).then_some(leo));
                }
                found.extend(problems.first().map(|it| format!("{slug}@{position} {width}: {it}")));
            }
        }
    }
    assert!(found.is_empty(), "{} {:#?}", found.len(), &found[..found.len().min(30)]);
}

#[test]
fn every_request_in_flight_has_a_label_that_moves() {
    let run = play("clean-failover", Generation::Elr);
    let mut count = 0;
    for position in 0..run.len() {
        let state = run.state_at(position);
        let drawing = draw(&run, position, LAPTOP, None, Lang::En);
        let at = |ms: u64| -> String {
            let shapes = drawing.requests(ms * 1_000);
            shapes.iter().map(|shape| svg::element(shape, state.node_ids())).collect()
        };
        let in_flight = SceneSnapshot::of(&state, &[]).messages.clone();
        let text = at(state.now());
        let waiting = text.matches("Fetch waits").count();
        assert_eq!(text.matches("<text").count() - waiting, in_flight.len(), "at {position}");
        let parked: usize = state.brokers().iter().map(|broker| broker.parked.len()).sum();
        assert_eq!(waiting, parked, "at {position}");
        if in_flight.iter().any(|it| it.due > state.now() && it.from == Node::Producer) {
            assert_ne!(at(state.now()), at(state.now() + 1_000));
            count += 1;
        }
    }
    assert!(count > 0);
}

#[test]
fn epochs_and_acks_are_written_out() {
    let run = play("clean-failover", Generation::Elr);
    let drawings = (0..=run.len()).map(|position| draw(&run, position, LAPTOP, None, Lang::En));
    let all: BTreeSet<String> = drawings.flat_map(|it| labels(&it)).map(|(text, _)| text).collect();
    for part in ["follower · epoch", "epoch 5 from 0", "acks=all"] {
        assert!(all.iter().any(|text| text.contains(part)), "{part}: {all:?}");
    }
}

#[test]
fn the_window_moves_to_a_chosen_offset() {
    let run = Timeline::run(Rc::new(text(LONG_LOGS)), Settings::NONE).unwrap();
    let has_700 = |pan| has_label(&draw(&run, run.len(), LAPTOP, pan, Lang::En), "700");
    assert_eq!([has_700(None), has_700(Some(700))], [false, true]);
}

#[test]
fn long_logs_and_many_brokers_need_few_shapes() {
    for scenario in [LONG_LOGS, NINE_BROKERS] {
        let settings = Settings::of_generation(Generation::Kip320);
        let run = Timeline::run(Rc::new(text(scenario)), settings).unwrap();
        for (width, most) in [(334, 600), (598, 1_200), (1_000, 1_200)] {
            for position in some_positions(&run, 12) {
                for pan in [None, Some(0), Some(700)] {
                    let size = PictureSize { width, height: 320 };
                    let count = shapes(&draw(&run, position, size, pan, Lang::Ko)).len();
                    assert!(count <= most, "{count} shapes at {width} px, from {pan:?}");
                }
            }
        }
    }
}

#[test]
fn a_long_log_shows_the_records_at_its_high_watermark_on_a_phone() {
    let run = play("hw-round-trip", Generation::Elr);
    let is_behind = |at: &usize| {
        let state = run.state_at(*at);
        let log = &state.acting_leader(highwater_engine::PartitionId(0)).unwrap().log;
        log.high_watermark() < log.end()
    };
    let phone = PictureSize { width: 360, height: 320 };
    let drawing = draw(&run, (0..run.len()).find(is_behind).unwrap(), phone, None, Lang::En);
    assert!(has_label(&drawing, "99") && has_label(&drawing, "199"), "{:?}", labels(&drawing));
}

#[test]
fn both_ends_of_a_long_run_are_on_the_axis_in_a_small_window() {
    let run = play("hw-round-trip", Generation::Elr);
    for width in [720, 774, 866] {
        let drawing = draw(&run, 0, PictureSize { width, ..LAPTOP }, None, Lang::En);
        assert!(has_label(&drawing, "100") && has_label(&drawing, "200"), "{width}");
    }
}

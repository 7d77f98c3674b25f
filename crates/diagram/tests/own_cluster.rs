//! What the playground's diagram shows of groups, racks and log cleanup.

use std::rc::Rc;

use highwater_diagram::SceneSnapshot;
use highwater_diagram::diagram::{Diagram, Drawing, PictureSize, Subject};
use highwater_diagram::draw::{Shape, Style};
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline, library};

use crate::shapes::{defects, labels, shapes};

fn play(scenario: Scenario) -> Timeline {
    Timeline::run(Rc::new(scenario), Settings::NONE).unwrap()
}

/// A position as the page draws it, at its least height. Phones are narrower than 500 px.
fn draw(run: &Timeline, position: usize, width: i32, lang: Lang) -> Drawing {
    let (scene, subject) =
        (SceneSnapshot::of(&run.state_at(position), &[]), Subject::of(run.last(), run.events()));
    let diagram = |height| {
        let diagram =
            Diagram::of(&scene, &subject, PictureSize { width, height }, lang).interactive();
        if width < 500 { diagram.for_touch() } else { diagram }
    };
    diagram(diagram(400).least_height().max(400)).draw()
}

fn count(drawing: &Drawing, style: Style) -> usize {
    let has_style = |shape: &Shape| match shape {
        Shape::Path { class, .. } | Shape::Rect { class, .. } => class.contains(&style),
        _ => false,
    };
    shapes(drawing).into_iter().filter(|(shape, _)| has_style(shape)).count()
}

fn texts(drawing: &Drawing) -> Vec<String> {
    labels(drawing).into_iter().map(|label| label.0.to_string()).collect()
}

#[test]
fn racks_segments_and_tombstones_are_drawn_where_they_are_the_subject() {
    let most = |slug, style| {
        let run = play(library::scenario(slug).unwrap());
        run.captions()
            .map(|it| count(&draw(&run, it.position, 950, Lang::En), style))
            .max()
            .unwrap()
    };
    assert_eq!(["two-zones", "three-zones"].map(|slug| most(slug, Style::Rack)), [2, 3]);
    // One of each is in the legend.
    assert!(most("retention", Style::Segment) > 1);
    assert!(most("compaction", Style::Tombstone) > 1);
    for style in [Style::Rack, Style::Segment, Style::Tombstone] {
        assert_eq!(most("clean-failover", style), 0);
    }
}

fn after_a_crash(partitions: u8, consumers: u8, then: &str) -> Timeline {
    let text = format!(
        "scenario s\ncluster kafka=4.4 brokers=3 controllers=3\ntopic t partitions={partitions} rf=3 min.insync.replicas=2\n\
         group t consumers={consumers} commit=auto auto.offset.reset=earliest\ntraffic 6/s to t\nwait 12s\n{then}"
    );
    play(Scenario::parse(&text).unwrap())
}

#[test]
fn every_member_shows_its_partitions_and_its_lag_beside_an_error() {
    for (consumers, width, lang) in [2, 3, 8].into_iter().flat_map(|count| {
        [
            (count, 370, Lang::En),
            (count, 370, Lang::Ko),
            (count, 730, Lang::En),
            (count, 950, Lang::Ko),
        ]
    }) {
        let run = after_a_crash(6, consumers, "stop 0 crash\nwait 3s");
        let drawing = draw(&run, run.position_at(14_000), width, lang);
        let (texts, name) = (texts(&drawing), format!("{consumers} at {width} px"));
        assert!(
            texts.iter().any(|it| ["no connection", "연결 끊김"].contains(&&**it)),
            "{name}: {texts:?}"
        );
        // Of eight, two are idle, and two read only a partition whose leader is down, so their lag is unknown.
        let readers = usize::from(consumers.min(4));
        assert_eq!(
            texts.iter().filter(|it| it.contains("lag ")).count(),
            readers,
            "{name}: {texts:?}"
        );
        assert!(
            texts.iter().all(|it| !it.ends_with('…') || it.ends_with(" …")),
            "{name}: {texts:?}"
        );
        assert_eq!(defects(&drawing), Vec::<String>::new(), "{name}");
    }
}

#[test]
fn the_producer_has_room_for_its_error_beside_a_quorum() {
    let run = after_a_crash(6, 8, "stop 1,2 clean\nwait 50s");
    for width in [370, 730, 950] {
        let texts = texts(&draw(&run, run.len(), width, Lang::En)).concat();
        assert!(texts.contains("NOT_ENOUGH_REPLICAS"), "{width}: {texts}");
    }
}

#[test]
fn a_checkpoint_is_never_labelled_as_a_high_watermark() {
    let run = after_a_crash(1, 1, "stop all crash");
    for lang in [Lang::En, Lang::Ko] {
        let texts = texts(&draw(&run, run.len(), 370, lang));
        let checkpoints =
            texts.iter().filter(|it| it.starts_with("checkpoint") || it.starts_with("체크포인트"));
        assert_eq!(checkpoints.count(), 3, "{texts:?}");
    }
    let run = after_a_crash(6, 1, "stop all crash");
    assert!(texts(&draw(&run, run.len(), 730, Lang::En)).iter().all(|it| !it.starts_with("HW")));
}

//! The diagram of every scene in the library can be read, and shows what its caption is about.

use highwater_diagram::diagram::{Drawing, PictureSize};
use highwater_diagram::draw::{Shape, Style};
use highwater_engine::Node;
use highwater_figure::{Figure, Take};
use highwater_messages::{Lang, Locale};
use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_scenario::library;
use highwater_test_support::sample;

use crate::shapes;
use crate::shapes::{defects, has_label, shapes};

/// The picture of a figure on screens of 320, 390, 520 and 1366 px.
const SIZES: [(i32, i32); 4] = [(318, 312), (388, 312), (518, 242), (958, 242)];

fn open(slug: &str, replication_factor: Option<u8>) -> Figure {
    let text = library::text(slug).expect("it is in the library");
    Figure::parse(&text, Settings::NONE.with_replication_factor(replication_factor))
        .expect("it is valid")
}

/// The nodes that a caption names and the drawing lacks.
fn missing_nodes(caption: &str, drawing: &Drawing, lang: Lang) -> Vec<String> {
    let numbered = (0..10)
        .flat_map(|id| [Node::Broker(BrokerId(id)), Node::Voter(BrokerId(id)), Node::Member(id)]);
    let labels = shapes::labels(drawing);
    let nodes = numbered.chain([Node::Producer, Node::Consumer, Node::Controller]);
    // "컨슈머 3개" counts consumers; it does not name one.
    let caption = caption.to_lowercase();
    let is_named = |name: &String| {
        caption.split(&name.to_lowercase()).skip(1).any(|rest| !rest.starts_with(['개', '대']))
    };
    (nodes.map(|node| Locale::new(lang, &NodeIds::default()).heading(node)).filter(is_named))
        .filter(|name| !labels.iter().any(|(label, _)| label.starts_with(name)))
        .map(|name| format!("{name} is not drawn"))
        .collect()
}

fn check_scene(take: &Take, scene: usize) -> Vec<String> {
    let snapshot = take.snapshot(scene, usize::MAX);
    let has_records =
        snapshot.brokers.iter().flat_map(|broker| &broker.lanes).any(|lane| lane.start < lane.leo);
    let mut all = Vec::new();
    for lang in Lang::ALL {
        // Sliders and a notice leave this little height.
        all.extend(defects(
            &take.diagram(&snapshot, PictureSize { width: 518, height: 170 }, lang).draw(),
        ));
        let (caption, asked) = (take.text(scene, lang), take.asked(scene, lang));
        for (width, height) in SIZES {
            let diagram =
                take.diagram(&snapshot, PictureSize { width, height }, lang).highlight(asked);
            let drawing = diagram.draw();
            let mut found = [defects(&drawing), missing_nodes(&caption, &drawing, lang)].concat();
            let is_record = |shape: &Shape| matches!(shape, Shape::Group(group) if group.class[0] == Style::Record);
            if has_records && !shapes(&drawing).iter().any(|(shape, _)| is_record(shape)) {
                found.push("no record is drawn".to_owned());
            }
            for broker in &snapshot.brokers {
                let node = Node::Broker(BrokerId(broker.id));
                if snapshot
                    .partitions
                    .iter()
                    .any(|one| drawing.transfer(None, (node, node), one.id, None).is_none())
                {
                    found.push(format!("{node:?} or a partition is hidden"));
                }
            }
            let size = PictureSize { width, height: diagram.interactive().preferred_height() };
            found.extend(defects(&take.diagram(&snapshot, size, lang).interactive().draw()));
            all.extend(found.iter().map(|defect| format!("{width} px: {defect}")));
        }
    }
    all
}

fn check_library(replication_factor: Option<u8>) {
    let mut found = Vec::new();
    for slug in sample(library::slugs()) {
        let figure = open(slug, replication_factor);
        for take in [figure.take().expect(slug)].into_iter().chain(figure.other()) {
            for scene in 0..take.scenes().len() {
                found.extend(
                    check_scene(take, scene)
                        .first()
                        .map(|defect| format!("{slug}, scene {scene}, {defect}")),
                );
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn every_scene_is_readable_under_its_own_settings() {
    check_library(None);
}

#[test]
fn every_scene_is_readable_with_five_replicas() {
    check_library(Some(5));
}

#[test]
fn a_partition_has_a_heading_even_if_the_first_broker_has_no_replica_of_it() {
    let mut figure = open("partition-expansion", Some(1));
    figure.toggle_replicas();
    let take = figure.take().expect("it plays");
    let snapshot = take.snapshot(take.scenes().len() - 1, usize::MAX);
    let drawing = take.diagram(&snapshot, PictureSize { width: 768, height: 258 }, Lang::En).draw();
    assert!(["orders-0", "orders-1", "no replica"].iter().all(|text| has_label(&drawing, text)));
}

/// Every scene of a figure on a phone, as SVG.
fn on_a_phone(slug: &str, settings: &str) -> Vec<String> {
    let figure =
        Figure::parse(&library::text(slug).unwrap(), Settings::read(settings).unwrap()).unwrap();
    let size = PictureSize { width: 388, height: 312 };
    let scenes = figure.take().unwrap().scenes().iter().enumerate();
    scenes
        .map(|(scene, shot)| figure.picture((scene, shot.beats.len() - 1), size, false, Lang::En))
        .collect()
}

#[test]
fn followers_have_their_own_high_watermarks_only_where_a_caption_is_about_them() {
    for (slug, lines) in
        [("one-beat-late", 3), ("divergence-200", 2), ("committed-records", 1), ("mirror-lag", 1)]
    {
        let counts = on_a_phone(slug, "").into_iter().map(|svg| svg.matches("flag-hw").count());
        assert_eq!(counts.max(), Some(lines), "{slug}");
    }
}

#[test]
fn a_lost_record_that_no_log_shows_is_named() {
    for (slug, settings, label) in [
        ("site-lost-mirrored", "", ">m2 is missing<"),
        ("min-isr-1-lab", "acks=0", ">b sent, lost<"),
        ("acks-all-alone", "acks=0", " sent, lost<"),
    ] {
        assert!(on_a_phone(slug, settings).last().unwrap().contains(label), "{slug}");
    }
}

#[test]
fn a_lost_record_that_a_log_still_has_keeps_the_colour_of_its_epoch() {
    let pictures = on_a_phone("divergence-200", "").concat();
    let is_lost_and_filled = |group: &str| {
        [">x<", "d-tile lost", "d-tile d-committed e"].iter().all(|part| group.contains(part))
    };
    assert!(pictures.split("<g ").any(is_lost_and_filled));
}

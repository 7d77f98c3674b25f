//! What stays in place during a run, and between two runs.

use std::collections::{BTreeMap, BTreeSet};

use highwater_diagram::diagram::{Diagram, Drawing, PictureSize, PictureTerm, Remark, Subject};
use highwater_diagram::draw::{Shape, Style};
use highwater_diagram::{Mark, SceneSnapshot};
use highwater_engine::Node;
use highwater_messages::Lang;
use highwater_protocol::BrokerId;

use crate::producer::{at_end, compact, play};
use crate::shapes::{defects, has_label, labels, shapes};

const OUTAGE: &str =
    "traffic 1/s\nwait 5s\nstop 0 crash\nwait 20s\nstop 1 clean\nwait 20s\nstart 0,1\nwait 20s";

fn count(drawing: &Drawing, style: Style) -> usize {
    let has_style = |shape: &Shape| matches!(shape, Shape::Path { class, .. } | Shape::Rect { class, .. } if class.contains(&style));
    shapes(drawing).into_iter().filter(|(shape, _)| has_style(shape)).count()
}

/// The left edge of each offset at which a record is drawn.
fn columns(drawing: &Drawing) -> BTreeMap<u32, i32> {
    let records = shapes(drawing).into_iter().filter_map(|(shape, _)| match shape {
        Shape::Group(group) if let Some(Mark::Record { offset, .. }) = group.mark => {
            Some((offset, group.at.0))
        }
        _ => None,
    });
    records.collect()
}

#[test]
fn rows_labels_and_the_marked_record_stay_in_a_phone_picture_of_140_px() {
    let run = play(3, OUTAGE);
    let (mut layouts, mut with_elr) = (BTreeSet::new(), 0);
    for (second, lang) in (5..65).flat_map(|second| Lang::ALL.map(|lang| (second, lang))) {
        let scene =
            SceneSnapshot::around(&run.state_at(run.position_at(second * 1_000)), &[], Some(3));
        let drawing = compact(&run, &scene, 366, lang).marking(Some("#D")).draw();
        let rows = [0, 1, 2].map(|id| drawing.node(Node::Broker(BrokerId(id))).unwrap().y);
        layouts.insert((drawing.picture.height, rows, columns(&drawing)[&3]));
        let has = |term| drawing.terms().iter().any(|(drawn, _)| *drawn == term);
        assert!(
            [PictureTerm::Isr, PictureTerm::HighWatermark, PictureTerm::Ack].into_iter().all(has),
            "{second} s"
        );
        assert_eq!(has(PictureTerm::Elr), !scene.partitions[0].elr.is_empty());
        with_elr += usize::from(has(PictureTerm::Elr));
        let watermarks = labels(&drawing).into_iter().filter(|(text, _)| text.contains("HW"));
        assert_eq!([watermarks.count(), count(&drawing, Style::Corner)], [1, 0]);
        assert_eq!(defects(&drawing), [""; 0], "{second} s");
    }
    assert!(with_elr > 10);
    assert!(matches!(Vec::from_iter(&layouts)[..], [(..=140, ..)]), "{layouts:?}");
}

#[test]
fn two_runs_have_the_same_offsets_in_the_same_columns() {
    let runs = [2, 5].map(|replicas| play(replicas, OUTAGE));
    let subject = Subject::of(runs[0].last(), runs[0].events());
    for (second, width, offset) in
        [(8, 366, None), (24, 366, Some(3)), (24, 640, None), (44, 640, Some(3))]
    {
        let scenes = runs.each_ref().map(|run| {
            SceneSnapshot::around(&run.state_at(run.position_at(second * 1_000)), &[], offset)
        });
        let [two, five] = [0, 1].map(|own| {
            let diagram =
                Diagram::of(&scenes[own], &subject, PictureSize { width, height: 220 }, Lang::En);
            columns(&diagram.interactive().compact().aligned_with(Some(&scenes[1 - own])).draw())
        });
        let is_shared = |(offset, x)| five.get(offset) == Some(x);
        assert!(!two.is_empty() && two.iter().all(is_shared), "{second} s: {two:?} {five:?}");
    }
}

#[test]
fn nothing_is_called_readable_while_the_leader_is_down() {
    for (fault, label) in
        [("", "readable up to here (HW)"), ("stop 0 crash", "committed up to here (HW)")]
    {
        let run = play(3, &format!("produce m\nwait 1s\n{fault}\nwait 1s"));
        let scene = SceneSnapshot::of(&at_end(&run), &[]);
        assert!(has_label(&compact(&run, &scene, 366, Lang::En).draw(), label), "{label}");
    }
}

#[test]
fn details_and_marks_appear_when_they_are_asked_for() {
    let run = play(3, "produce m\nwait 1s");
    let scene = SceneSnapshot::of(&at_end(&run), &[]);
    let diagram = |flush| {
        let mut subject = Subject::default();
        subject.flush = flush;
        Diagram::of(&scene, &subject, PictureSize { width: 640, height: 400 }, Lang::En)
            .interactive()
    };
    let counts = |diagram: Diagram<'_>| {
        [Style::Watermark, Style::Corner, Style::Differs].map(|style| count(&diagram.draw(), style))
    };
    // One corner is in the key.
    assert_eq!(counts(diagram(false)), [3, 4, 0]);
    assert_eq!(counts(diagram(false).with_replica_details(false)), [1, 0, 0]);
    assert_eq!(counts(diagram(true).compact()), [1, 4, 0]);
    let marked =
        diagram(false).compact().marking_brokers([0, 2].map(BrokerId).into_iter().collect());
    assert_eq!(counts(marked.marking_isr(true).marking_high_watermark(true)), [1, 0, 4]);
}

#[test]
fn a_diverged_replica_is_not_called_behind() {
    let run = play(
        3,
        "produce k\nwait 1s\ncut 0 1\ncut 0 2\nproduce a x2 acks=1\nwait 1s\nstop 0 crash\nwait 20s\nproduce b x9 retries=5\nwait 5s",
    );
    let scene = SceneSnapshot::of(&at_end(&run), &[]);
    let remarks = compact(&run, &scene, 640, Lang::En)
        .remarks(&scene.partitions[0], &scene.brokers[0].lanes[0]);
    assert_eq!(remarks[..2], [Remark::Diverges(1), Remark::OutOfIsr]);
}

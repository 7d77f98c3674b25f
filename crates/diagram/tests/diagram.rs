//! The diagram of a running cluster, as the playground uses it.

use std::rc::Rc;

use highwater_diagram::diagram::{Diagram, Drawing, PictureSize, Subject, TargetKind};
use highwater_diagram::draw::{Shape, Style};
use highwater_diagram::layout::Box4;
use highwater_diagram::{Scene, SceneSnapshot, svg};
use highwater_engine::Node;
use highwater_messages::{Lang, record_label};
use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;

use crate::shapes::{defects, has_label, labels, overlap, shapes};

const LOSS: &str = "traffic 1/s\nwait 40s\ncut 0 1\ncut 0 2\nwait 50s\nstop 0 crash\nwait 60s";

fn play(brokers: u8, topic: &str, script: &str) -> Timeline {
    let replicas: Vec<_> = (0..brokers).map(|id| id.to_string()).collect();
    let text = format!(
        "scenario s\ncluster brokers={brokers} generation=elr\ntopic t rf={brokers} {topic}\n\
         assign t-0 = {}\nconsume t-0\n{script}",
        replicas.join(",")
    );
    Timeline::run(Rc::new(Scenario::parse(&text).expect("valid")), Settings::NONE).expect("valid")
}

fn draw_at(run: &Timeline, width: i32, height: i32, lang: Lang) -> Drawing {
    let (scene, subject) = (Scene::tail(run.last(), &[]), Subject::of(run.last(), run.events()));
    Diagram::new(&scene, &subject, PictureSize { width, height }, lang).interactive().draw()
}

fn draw(run: &Timeline) -> Drawing {
    draw_at(run, 950, 400, Lang::En)
}

fn broker(id: u8) -> Node {
    Node::Broker(BrokerId(id))
}

fn target(drawing: &Drawing, key: &str) -> Box4 {
    drawing.targets.iter().find(|target| target.id(&NodeIds::default()) == key).expect(key).area
}

/// The brokers, of three, whose cards overlap one of these areas.
fn brokers_in(drawing: &Drawing, areas: &[Box4]) -> Vec<u8> {
    let card = |id| drawing.node(broker(id)).expect("drawn");
    (0..3).filter(|id| areas.iter().any(|area| overlap(*area, card(*id)))).collect()
}

/// The brokers under the band with this tone.
fn band(drawing: &Drawing, tone: Style) -> Vec<u8> {
    let pieces = shapes(drawing).into_iter().filter_map(|(shape, (_, top))| match *shape {
        Shape::Rect { class, x, y, w, h, .. } if class[..2] == [Style::Region, tone] => {
            Some(Box4 { x, y: top + y, w, h })
        }
        _ => None,
    });
    brokers_in(drawing, &Vec::from_iter(pieces))
}

fn labelled_as_elr(drawing: &Drawing) -> Vec<u8> {
    let found = labels(drawing).into_iter().filter(|(text, _)| text.contains("ELR"));
    brokers_in(drawing, &Vec::from_iter(found.map(|(_, area)| area)))
}

#[test]
fn the_isr_has_a_band_and_the_elr_has_labels() {
    let script = "stop 1 crash\nwait 20s";
    let enough = draw(&play(3, "min.insync.replicas=2", script));
    assert_eq!(band(&enough, Style::Healthy), [0, 2]);
    assert_eq!(labelled_as_elr(&enough), [0_u8; 0]);
    // The effective minimum is capped by the replication factor.
    let short = draw(&play(3, "min.insync.replicas=4", script));
    assert_eq!(band(&short, Style::Stalled), [0, 2]);
    assert_eq!(labelled_as_elr(&short), [1]);
    assert!(has_label(&short, "2 in sync (ISR) · below the minimum of 3"));
    let keys =
        |drawing: &Drawing| Vec::from_iter(drawing.picture.parts.iter().map(|part| part.key));
    assert_eq!(keys(&short), keys(&draw(&play(3, "", "wait 1s"))));
}

#[test]
fn only_an_unflushed_record_has_a_folded_corner() {
    let drawing = draw(&play(1, "", "produce a\nwait 1s\nflush 0\nproduce b\nwait 1s"));
    let records = shapes(&drawing).into_iter().filter(
        |(shape, _)| matches!(shape, Shape::Group(group) if group.class[0] == Style::Record),
    );
    let folded: Vec<_> = records
        .map(|(shape, _)| svg::element(shape, &NodeIds::default()).contains("d-corner"))
        .collect();
    assert_eq!(folded, [false, true]);
}

#[test]
fn a_cut_link_has_its_cross_beside_the_broker_that_is_cut_off() {
    let drawing = draw(&play(5, "", "cut 0 4\ncut 2 controller\ncut 3 producer"));
    for (key, id) in [("link-0-4", 4), ("link-2-controller", 2), ("link-3-producer", 3)] {
        let (button, card) = (target(&drawing, key), drawing.node(broker(id)).expect("drawn"));
        assert!((card.y..card.y + card.h).contains(&(button.y + 12)), "{key}");
        let is_cross = |shape: &Shape| matches!(*shape, Shape::Circle { class: [Style::Badge, ..], cx, cy, .. } if (cx, cy) == (button.x + 12, button.y + 12));
        assert!(shapes(&drawing).iter().any(|(shape, _)| is_cross(shape)), "{key}");
    }
}

#[test]
fn records_that_every_log_has_lost_come_before_older_ones() {
    let script = "produce k x9\nwait 1s\nflush 0\nproduce a\nproduce b\nproduce c\nwait 1s\nstop 0 power-cut";
    let drawing = draw_at(&play(1, "", script), 300, 340, Lang::En);
    assert!(["a", "b", "c"].iter().all(|name| has_label(&drawing, name)));
}

#[test]
fn dots_stand_for_the_lost_records_that_do_not_fit() {
    let run = play(1, "", "produce k\nwait 1s\nflush 0\nproduce a x9\nwait 1s\nstop 0 power-cut");
    for (width, has_dots) in [(300, true), (1300, false)] {
        let drawing = draw_at(&run, width, 340, Lang::En);
        let is_fold = |shape: &Shape| svg::element(shape, &NodeIds::default()).contains("d-fold");
        assert_eq!(shapes(&drawing).iter().any(|(shape, _)| is_fold(shape)), has_dots, "{width}");
    }
}

#[test]
fn the_window_keeps_the_log_end_and_a_replica_that_is_far_behind() {
    let run = play(3, "", "produce first\nwait 1s\nstop 2 clean\nwait 20s\ntraffic 5/s\nwait 2min");
    let scene = Scene::tail(run.last(), &[]);
    let leader = &scene.brokers[0].lanes[0];
    assert!(leader.leo > 500 && leader.cells.len() < 60, "{} cells", leader.cells.len());
    let drawing = draw(&run);
    for text in [
        "first".to_owned(),
        record_label(&format!("#{}", leader.leo - 1)),
        format!("{} behind", leader.leo - 1),
    ] {
        assert!(labels(&drawing).iter().any(|(label, _)| label.starts_with(&text)), "{text}");
    }
}

#[test]
fn a_recent_loss_can_be_pressed_before_and_after_truncation() {
    for after in ["", "heal 0 1\nheal 0 2\nstart 0\nwait 50s"] {
        let run = play(
            3,
            "min.insync.replicas=1 unclean.leader.election.enable=true",
            &format!("{LOSS}\n{after}"),
        );
        for width in [320, 950] {
            let drawing = draw_at(&run, width, 360, Lang::En);
            let mut kinds = drawing.targets.iter().map(|target| target.kind);
            assert!(
                kinds.any(|kind| matches!(kind, TargetKind::Record { is_lost: true, .. })),
                "{width}: {after}"
            );
            assert!(has_label(&drawing, "unaware of the loss"));
        }
    }
}

#[test]
fn a_record_travels_between_the_replicas_in_its_own_column() {
    let drawing = draw(&play(3, "", "produce a\nproduce b\nwait 1s"));
    let route = |ends| drawing.transfer(None, ends, 0, Some(1)).map(|it| it.route);
    let centre = |id| {
        let Box4 { x, y, w, h } = target(&drawing, &format!("rec-0-1-{id}"));
        (x + w / 2, y + h / 2)
    };
    let fetch = route((broker(0), broker(2))).expect("both are drawn");
    assert_eq!([fetch.from, fetch.to], [centre(0), centre(2)]);
    for ends in [(Node::Producer, broker(0)), (broker(0), Node::Consumer)] {
        let (from, to) = route(ends).map(|it| (it.from, it.to)).expect("both are drawn");
        assert!(from.0 == centre(0).0 && from.0 == to.0 && from.1 < to.1, "{ends:?}");
    }
    assert_eq!(route((broker(0), Node::Controller)), None);
}

#[test]
fn labels_and_buttons_keep_apart_at_every_size() {
    let mut found = Vec::new();
    for (brokers, partitions) in [(1, 1), (2, 1), (3, 1), (4, 1), (5, 1), (9, 1), (3, 3), (5, 8)] {
        for fault in ["", "isolate 0\nwait 20s", "stop 0 crash\nwait 20s"] {
            let topic = format!("partitions={partitions} min.insync.replicas=2");
            let run = play(brokers, &topic, &format!("traffic 2/s to t-0\nwait 8s\n{fault}"));
            for width in [320, 390, 520, 640, 768, 1366] {
                for (height, lang) in
                    [(220, Lang::En), (300, Lang::Ko), (360, Lang::En), (520, Lang::Ko)]
                {
                    let drawing = draw_at(&run, width, height, lang);
                    let place = format!("{brokers}x{partitions} {fault:?} {width}x{height}");
                    found.extend(
                        defects(&drawing).first().map(|defect| format!("{place}: {defect}")),
                    );
                    let buttons = drawing.targets.iter().filter(|target| {
                        matches!(target.kind, TargetKind::Power { .. } | TargetKind::Menu(_))
                    });
                    assert!(
                        buttons.count() == 2 * usize::from(brokers)
                            || height < 166 + 26 * i32::from(brokers),
                        "{place}"
                    );
                }
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn what_does_not_fit_is_counted() {
    let run = play(9, "partitions=8", "wait 1s");
    let drawing = draw_at(&run, 480, 220, Lang::En);
    let hidden = (0..9).filter(|id| drawing.node(broker(*id)).is_none()).count();
    let note = format!("more brokers: {hidden} · more partitions");
    assert!(labels(&drawing).iter().any(|(label, _)| label.starts_with(&note)));
    // A page draws before it knows its size.
    assert_eq!(draw_at(&run, 0, 0, Lang::En).picture.width, 0);
}

/// The picture at the script's last line, before the cluster settles.
fn draw_after(script: &str) -> Drawing {
    let run = play(3, "", script);
    let scene = SceneSnapshot::of(&run.state_at(run.executed().last().unwrap().position), &[]);
    let subject = Subject::of(run.last(), run.events());
    Diagram::of(&scene, &subject, PictureSize { width: 950, height: 400 }, Lang::En)
        .interactive()
        .draw()
}

#[test]
fn a_client_stays_linked_to_the_broker_that_it_waits_for() {
    let frozen = "produce a\nuntil acked a\nfreeze 0\nproduce m retries=3\nuntil leader = 1";
    for (rest, expected) in
        [("", "link-0-producer"), ("resume 0\nuntil acked m", "link-1-producer")]
    {
        let drawing = draw_after(&format!("{frozen}\n{rest}"));
        let keys = drawing.targets.iter().map(|target| target.id(&NodeIds::default()));
        assert_eq!(
            keys.filter(|key| key.starts_with("link") && key.ends_with("producer"))
                .collect::<Vec<_>>(),
            [expected]
        );
    }
}

#[test]
fn a_dead_leader_is_marked_until_it_is_replaced() {
    for (wait, is_marked) in [("1s", true), ("20s", false)] {
        let drawing = draw_after(&format!("stop 0 crash\nwait {wait}"));
        assert_eq!(has_label(&drawing, "leader down, not noticed yet"), is_marked);
    }
}

#[test]
fn a_long_rack_name_does_not_hide_a_crash() {
    let text = "scenario s\ncluster brokers=2 broker.rack=ap-northeast-2a-of-the-seoul-region generation=elr\ntopic t rf=2\nstop 0 crash";
    let run = Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::NONE).unwrap();
    let labels = labels(&draw(&run));
    assert!(labels.iter().any(|(label, _)| label.starts_with("crashed")), "{labels:?}");
}

#[test]
fn the_producer_names_its_error_at_every_width() {
    let run = play(
        3,
        "min.insync.replicas=2",
        "traffic 1/s\nwait 500ms\nstop 1 clean\nstop 2 clean\nwait 30s",
    );
    let (scene, subject) =
        (SceneSnapshot::of(run.last(), &[]), Subject::of(run.last(), run.events()));
    for (width, lang) in [340, 730, 950].into_iter().flat_map(|it| [(it, Lang::En), (it, Lang::Ko)])
    {
        let size = PictureSize { width, height: 340 };
        let drawing = Diagram::of(&scene, &subject, size, lang).interactive().draw();
        let text: String = labels(&drawing).into_iter().map(|(text, _)| text).collect();
        assert!(text.contains("NOT_ENOUGH_REPLICAS"), "{width}: {text}");
        assert_eq!(defects(&drawing), [""; 0], "{width}");
    }
}

#[test]
fn the_folded_corner_goes_when_the_operating_system_writes_back() {
    let corners = |wait| {
        let text = format!(
            "scenario s\ncluster kafka=4.4 brokers=1\ntopic t rf=1\nproduce a\nwait {wait}"
        );
        let run = Timeline::run(Rc::new(Scenario::parse(&text).unwrap()), Settings::NONE).unwrap();
        let is_corner =
            |shape: &Shape| matches!(shape, Shape::Path { class, .. } if class[0] == Style::Corner);
        shapes(&draw(&run)).into_iter().filter(|(shape, _)| is_corner(shape)).count()
    };
    assert_eq!(corners("1s"), corners("40s") + 1);
}

#[test]
fn a_crashed_broker_has_a_checkpoint_and_its_committed_records_stay_committed() {
    let run = play(3, "", "produce a\nwait 1s\ncut 0 1\nproduce b acks=1\nwait 1s\nstop 0 crash");
    let scene = Scene::tail(run.last(), &[]);
    let lane = &scene.brokers[0].lanes[0];
    assert_eq!(lane.hw, 0);
    assert_eq!(lane.cells.iter().map(|cell| cell.committed).collect::<Vec<_>>(), [true, false]);
    assert!(has_label(&draw(&run), "checkpoint 0"));
}

#[test]
fn a_member_keeps_a_partition_that_has_no_leader() {
    let text = "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=1\nassign t-0 = 2\n\
                group t consumers=1\nproduce m\nwait 6s\nstop 2 crash\nwait 20s";
    let run = Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::NONE).unwrap();
    let (scene, subject) =
        (SceneSnapshot::of(run.last(), &[]), Subject::of(run.last(), run.events()));
    let size = PictureSize { width: 950, height: 400 };
    assert!(!has_label(
        &Diagram::of(&scene, &subject, size, Lang::En).interactive().draw(),
        "idle"
    ));
}

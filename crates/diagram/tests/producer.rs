//! The producer's lane, in the smallest picture that a phone gets.

use std::rc::Rc;

use highwater_diagram::SceneSnapshot;
use highwater_diagram::diagram::{Diagram, Drawing, PictureSize, Subject};
use highwater_diagram::draw::{Shape, Style};
use highwater_engine::{Cluster, Node};
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

use crate::shapes::{defects, labels, overlap, shapes};

pub(crate) fn play(replicas: u8, script: &str) -> Timeline {
    let text = format!(
        "scenario s\ncluster kafka=4.4 brokers={replicas}\ntopic t rf={replicas} min.insync.replicas=2\n{script}"
    );
    Timeline::run(Rc::new(Scenario::parse(&text).unwrap()), Settings::NONE).unwrap()
}

/// The cluster at the script's last line, before it settles.
pub(crate) fn at_end(run: &Timeline) -> Rc<Cluster> {
    run.state_at(run.executed().last().unwrap().position)
}

/// A compact diagram at its least height.
pub(crate) fn compact<'a>(
    run: &Timeline,
    scene: &'a SceneSnapshot,
    width: i32,
    lang: Lang,
) -> Diagram<'a> {
    let mut subject = Subject::of(run.last(), run.events());
    subject.flush = false;
    let diagram = |height| {
        Diagram::of(scene, &subject, PictureSize { width, height }, lang).interactive().compact()
    };
    diagram(diagram(0).least_height())
}

fn draw(script: &str, marked: &str, lang: Lang) -> Drawing {
    let run = play(3, script);
    let scene = SceneSnapshot::of(&at_end(&run), &[]).with_write(&at_end(&run), marked);
    compact(&run, &scene, 366, lang).marking(Some(marked)).draw()
}

/// The texts in the lane, from left to right.
fn lane(drawing: &Drawing) -> Vec<String> {
    let mut texts = labels(drawing);
    texts.retain(|(_, area)| overlap(*area, drawing.node(Node::Producer).unwrap()));
    texts.sort_by_key(|(_, area)| area.x);
    texts.into_iter().map(|(text, _)| text).collect()
}

/// The tones of the marked record's tile and of its badge.
fn marked_tones(drawing: &Drawing) -> Vec<Style> {
    let marked = shapes(drawing).into_iter().find_map(|(shape, _)| match shape {
        Shape::Group(group) if group.class[1..] == [Style::Producer, Style::Changed] => Some(group),
        _ => None,
    });
    let tones =
        marked.expect("the record is in the lane").shapes.iter().filter_map(|shape| match shape {
            Shape::Rect { class, .. } | Shape::Circle { class, .. } => Some(class[1]),
            _ => None,
        });
    tones.collect()
}

#[test]
fn each_state_of_a_write_has_its_words() {
    for (script, english, korean) in [
        ("produce m", "acked", "ack 받음"),
        ("cut 0 1\nproduce m", "waiting", "대기 중"),
        ("produce m acks=0", "sent, no ack", "ack 없이 전송"),
        ("stop 1,2 clean\nwait 5s\nproduce m retries=0", "failed", "실패"),
        (
            "stop 1,2 clean\nwait 5s\nproduce m retries=50",
            "rejected, retrying",
            "거부됨, 재시도 중",
        ),
    ] {
        for (lang, words) in [(Lang::En, english), (Lang::Ko, korean)] {
            let drawing = draw(&format!("produce k x9\nwait 1s\n{script}\nwait 1s"), "m", lang);
            let texts = lane(&drawing);
            assert!(
                texts[1].contains(words) && texts.contains(&"m".to_owned()),
                "{script}: {texts:?}"
            );
            assert_eq!(defects(&drawing), [""; 0], "{script}");
        }
    }
}

#[test]
fn a_lost_record_keeps_its_ack_mark() {
    let script = "cut 0 1\ncut 0 2\nproduce m acks=1\nwait 1s\nstop 0 crash\nwait 20s";
    let drawing = draw(script, "m", Lang::En);
    assert_eq!(marked_tones(&drawing), [Style::Lost, Style::Healthy]);
    assert_eq!(lane(&drawing), ["Producer", "m acked ✓", "m", "unaware of the loss"]);
}

#[test]
fn records_pile_up_during_an_outage_and_the_rest_are_counted() {
    let script = "traffic 2/s\nwait 1200ms\nstop 0 crash\nwait 5s";
    let cluster = at_end(&play(3, script));
    let written = cluster.traffic().records + cluster.traffic().buffered();
    let texts = lane(&draw(script, "", Lang::En));
    assert_eq!(texts[2..], ["#A", "#B", "#C", "#D", &format!("+{}", written - 4)]);
}

#[test]
fn an_old_record_can_be_marked_although_the_scene_lists_only_a_few() {
    let script = "stop 1,2 clean\nwait 5s\ntraffic 2/s\nwait 5min";
    assert_eq!(marked_tones(&draw(script, "#K", Lang::En)), [Style::Stalled; 2]);
    let scene = SceneSnapshot::of(&at_end(&play(3, script)), &[]);
    assert!(scene.writes.records.len() < 80 && scene.writes.held > 100, "{:?}", scene.writes);
}

#[test]
fn the_lane_and_the_map_show_the_buffer_filling_and_the_block() {
    for (partitions, wait, words) in [
        (1, "17s", "% full"),
        (1, "1min", "send() blocks"),
        (3, "17s", "% full"),
        (3, "1min", "send() blocks"),
    ] {
        let text = format!(
            "scenario s;cluster kafka=4.4 brokers=3;topic t partitions={partitions} rf=2 min.insync.replicas=2;\
             traffic 1MB/s to t keys=100 producers=1;wait 5s;stop 0 clean;wait {wait}"
        );
        let scenario = Rc::new(Scenario::parse(&text.replace(';', "\n")).unwrap());
        let run = Timeline::run(scenario, Settings::NONE).unwrap();
        let scene = SceneSnapshot::of(&at_end(&run), &[]);
        let diagram = compact(&run, &scene, 366, Lang::En);
        let drawing = if partitions > 1 { diagram.with_map() } else { diagram }.draw();
        let texts = format!("{:?}", labels(&drawing));
        assert!(texts.contains(words), "{partitions}, {wait}: {texts}");
    }
}

//! `show` draws what captions are about, and picture files have a narrow layout.

use highwater_diagram::diagram::PictureSize;
use highwater_figure::{Figure, Film, Layout, Palette, STYLE, in_sentences};
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, library};

use crate::shapes::labels;

fn open(slug: &str) -> Figure {
    Figure::parse(&library::text(slug).unwrap(), Settings::NONE).unwrap()
}

#[test]
fn each_replica_has_its_own_offsets_and_entries() {
    for (slug, scene, expected) in [
        ("hw-timeline-100", 1, [("LEO 101", 1), ("LEO 100", 1), ("HW 100", 2)]),
        ("read-bounds", 4, [("LSO 3", 1), ("HW 5", 1), ("LEO 8", 1)]),
        ("epoch-ends", 3, [("1→150", 3), ("2→320", 3), ("3→400", 2)]),
        ("offset-checkpoint", 3, [("cluster-test 0 8", 3), ("HW 9", 1), ("LEO 9", 0)]),
    ] {
        let figure = open(slug);
        let take = figure.take().unwrap();
        let snapshot = take.snapshot(scene, usize::MAX);
        for (width, height, lang) in [(356, 312, Lang::Ko), (766, 242, Lang::En)] {
            let drawing = take.diagram(&snapshot, PictureSize { width, height }, lang).draw();
            let count =
                |text: &str| labels(&drawing).iter().filter(|(label, _)| *label == text).count();
            assert_eq!(
                expected.map(|(text, _)| (text, count(text))),
                expected,
                "{slug} at {width} px"
            );
        }
        let written = Scenario::parse(&figure.model().to_string()).unwrap();
        assert_eq!(written.details(), figure.model().details());
    }
}

#[test]
fn a_narrow_file_has_its_caption_below_both_runs() {
    for slug in ["two-crashes", "follower-fetch"] {
        let mut figure = open(slug);
        figure.move_control(Settings::read("rf=5").unwrap(), Lang::En);
        let film = Film { figure: &figure, lang: Lang::En, theme: Palette::Light, style: STYLE };
        let file =
            film.writer(Layout::Narrow).still(figure.comparison().unwrap().result_scene).unwrap();
        let document = roxmltree::Document::parse(&file).unwrap();
        let number = |node: roxmltree::Node<'_, '_>, name| {
            node.attribute(name).unwrap().parse::<i32>().unwrap()
        };
        let root = document.root_element();
        let runs = root.descendants().skip(1).find(|node| node.has_tag_name("svg")).unwrap();
        let caption =
            Vec::from_iter(root.children().filter(|node| node.attribute("class") == Some("t say")));
        assert_eq!([root, runs].map(|node| number(node, "width")), [360; 2]);
        assert!(56 + number(runs, "height") < number(caption[0], "y") - 17, "{slug}");
        assert!(caption.iter().all(|line| number(*line, "y") < number(root, "height")), "{slug}");
    }
}

#[test]
fn the_number_of_a_step_is_not_a_sentence() {
    assert_eq!(in_sentences("1. The HW is 2. Why?"), ("1. The HW is 2.", " Why?"));
}

#[test]
fn both_runs_keep_their_details_when_a_slider_adds_brokers() {
    let mut figure = open("offset-checkpoint");
    figure.move_control(Settings::read("rf=5").unwrap(), Lang::En);
    for (width, height) in [(356, 312), (766, 242)] {
        let picture = figure.picture((0, 0), PictureSize { width, height }, false, Lang::En);
        assert_eq!(picture.matches(">cluster-test 0 8<").count(), 3 + 5, "{width} px");
    }
}

#[test]
fn a_stopped_broker_has_the_checkpoint_of_its_file() {
    let text = "scenario s\ncluster brokers=1 kafka=4.4\ntopic t rf=1\nshow replication-offset-checkpoint\nproduce m x3\nwait 6s\nstop 0 power-cut\nsay \"a\"";
    let figure = Figure::parse(text, Settings::NONE).unwrap();
    let picture = figure.picture((1, 99), PictureSize { width: 766, height: 242 }, false, Lang::En);
    assert!(picture.contains(">t 0 3<") && picture.contains(">checkpoint 3"), "{picture}");
}

#[test]
fn two_narrow_runs_keep_the_consumer_that_their_captions_name() {
    let mut figure = open("committed-records");
    figure.move_control(Settings::read("rf=4").unwrap(), Lang::En);
    let picture = figure.picture((1, 99), PictureSize { width: 356, height: 312 }, false, Lang::En);
    assert_eq!(picture.matches(">Consumer<").count(), 2);
}

fn with_caption(lines: &str) -> Figure {
    let text = format!(
        "scenario s;cluster kafka=4.4 brokers=101,102,103;topic t rf=3;produce m;until acked m;{lines};"
    );
    Figure::parse(&text.replace(';', "\n"), Settings::NONE).unwrap()
}

#[test]
fn letters_inside_a_word_do_not_change_the_picture() {
    let [inside, plain, named] = ["In Highwater", "In this figure", "For the HW"].map(|words| {
        let figure = with_caption(&format!("say \"{words}, each follower has a row.\""));
        let take = figure.take().unwrap();
        let snapshot = take.snapshot(1, usize::MAX);
        labels(&take.diagram(&snapshot, PictureSize { width: 766, height: 242 }, Lang::En).draw())
            .len()
    });
    assert_eq!(inside, plain);
    assert_ne!(named, plain);
}

#[test]
fn a_caption_marks_the_broker_with_its_id() {
    let figure = with_caption("say \"Broker 103 has its own HW 0.\"");
    let take = figure.take().unwrap();
    assert_eq!(
        take.asked(1, Lang::En).unwrap().name(take.timeline().last().node_ids()),
        "hw-103-0"
    );
}

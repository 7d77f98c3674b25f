//! A run becomes a figure, and its author edits that figure without writing a statement.

use std::rc::Rc;

use highwater_editor::{Document, FigureEdit, as_figure, draft, edit_figure};
use highwater_figure::{Division, Figure};
use highwater_messages::Lang;
use highwater_scenario::availability::Service;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, library};

/// What the playground writes after two crashes by hand.
const BY_HAND: &str = r#"scenario playground
title en "A running cluster"
title ko "실행 중인 클러스터"

cluster brokers=3 kafka=4.4
topic orders rf=3 min.insync.replicas=2

consume from 0
traffic 1/s
user-actions
wait 2550ms
let last-follower-1 = last-follower
stop last-follower-1 crash
wait 14480ms
let follower-2 = follower
stop follower-2 crash
wait 1min
"#;

const SETUP: &str = "scenario s\ncluster brokers=3 kafka=4.4\ntopic orders rf=3\n";

fn open(text: &str, settings: &str) -> Figure {
    let scenario = Rc::new(Scenario::parse(text).unwrap());
    Figure::divided(scenario, Settings::read(settings).unwrap(), Division::Moments)
}

fn captions(figure: &Figure) -> Vec<String> {
    let take = figure.take().unwrap();
    (0..take.scenes().len()).map(|scene| take.text(scene, Lang::Ko)).collect()
}

fn on_side(text: &str, side: usize) -> Vec<String> {
    let mut figure = open(text, "");
    figure.choose(side);
    captions(&figure)
}

fn reword(text: &str, side: usize, scene: usize, caption: &str) -> String {
    edit_figure(text, &FigureEdit::Caption { side, scene, text: caption.to_owned() }).unwrap()
}

fn hide(text: &str, side: usize, scene: usize) -> Option<String> {
    edit_figure(text, &FigureEdit::Hide { side, scene })
}

fn warnings(text: &str) -> Vec<String> {
    Document::new(text).check(Lang::En).diagnostics.into_iter().map(|found| found.message).collect()
}

#[test]
fn a_run_played_by_hand_reaches_its_result_and_gets_the_controls_that_matter() {
    let text = as_figure(BY_HAND).unwrap();
    // With fewer replicas there would be no second follower to crash.
    assert!(text.contains("\nshow result\ncontrols min,acks\n"), "{text}");
    assert_eq!(warnings(&text), [""; 0]);
    assert_eq!(as_figure(&text).unwrap(), text);
    let figure = open(&text, "");
    let (scene, result) = figure.result().unwrap();
    assert_eq!(scene + 1, captions(&figure).len());
    assert!(result.now.assessment.writes.waits_for.is_some());
    assert_eq!(hide(&text, 0, scene), None);
    assert_eq!(hide(&text, 0, 0), None);
    assert_eq!(
        edit_figure(&text, &FigureEdit::Caption { side: 0, scene, text: "Safe.".into() }),
        None
    );
}

#[test]
fn an_edit_changes_one_scene_of_one_side_in_any_run() {
    let failures = ["rolling-restart", "crash-mid-write", "long-maintenance", "power-cut"]
        .map(|name| Failure::named(name).unwrap().text().to_owned());
    let scripts = ["two-crashes", "acks-and-a-crash", "lag-zero", "rolling-restart-two"]
        .map(|name| library::text(name).unwrap().to_owned());
    let compared = draft(BY_HAND, "min=1", Some(""), None).unwrap().text;
    let untold = format!("{SETUP}produce m\nuntil acked m\nstop 0 crash\nstop 1 crash\nwait 20s\n");
    for text in failures.into_iter().chain(scripts).chain([BY_HAND.to_owned(), compared, untold]) {
        let text = as_figure(&text).unwrap();
        let sides = [0, 1].map(|side| on_side(&text, side));
        let has_switch = !open(&text, "").sides().is_empty();
        for scene in 0..sides[0].len() - 1 {
            let mut expected = sides[0].clone();
            expected[scene] = "내 문장".to_owned();
            let reworded = reword(&text, 0, scene, "내 문장");
            assert_eq!(on_side(&reworded, 0), expected, "{reworded}");
            assert!(!has_switch || on_side(&reworded, 1) == sides[1], "{reworded}");
            let Some(hidden) = hide(&reworded, 0, scene) else { continue };
            let left = on_side(&hidden, 0);
            expected.remove(scene);
            assert_eq!(left, expected, "{hidden}");
            assert!(open(&hidden, "").result().is_some(), "{hidden}");
        }
    }
}

#[test]
fn an_edited_caption_is_shown_only_under_its_settings() {
    let original = as_figure(BY_HAND).unwrap();
    let text = hide(&reword(&original, 0, 2, "내 문장"), 0, 1).unwrap();
    assert!(text.starts_with(&original), "the script is unchanged:\n{text}");
    for settings in ["min=1", "rf=5", "acks=1", "unclean=on", "kafka=3.6"] {
        assert_eq!(captions(&open(&text, settings)), captions(&open(&original, settings)));
    }
    let mut figure = open(&text, "");
    figure.move_control(Settings::read("min=1").unwrap(), Lang::Ko);
    assert!(!captions(&figure).concat().contains("내 문장"));
    figure.move_control(Settings::read("min=2").unwrap(), Lang::Ko);
    assert_eq!(captions(&figure)[1], "내 문장");
    assert!(!draft(&text, "min=1", None, None).unwrap().text.contains("내 문장"));
}

#[test]
fn a_caption_or_a_title_stays_text() {
    let original = as_figure(BY_HAND).unwrap();
    let script = |text: &str| Scenario::parse(text).unwrap().script().len();
    for words in
        ["a\"\nstop 0 crash\nsay \"b", "끝\\", "“a” # b", "<b>{leader}</b> ``` -->", "\" in rf=2"]
    {
        let text = reword(&original, 0, 1, words);
        assert_eq!(captions(&open(&text, ""))[1], words);
        assert_eq!(Scenario::parse(&text).unwrap().to_string().lines().last(), text.lines().last());
        let titled = edit_figure(&text, &FigureEdit::Title(words.to_owned())).unwrap();
        assert_eq!(open(&titled, "").title(Lang::En), words.replace('\n', " "));
        assert_eq!(script(&titled), script(&original));
    }
    assert_eq!(captions(&open(&reword(&original, 0, 1, "a\r\n\u{202e}b\tc"), ""))[1], "a\nb c");
}

#[test]
fn a_written_caption_is_changed_in_its_line() {
    let text = format!(
        "{SETUP}say ko \"가\"\nsay en \"a\"\n# Why\nproduce m\nuntil acked m\nsay \"b\"\nwait 1s\nsay \"c\"\n"
    );
    assert_eq!(
        reword(&text, 0, 0, "나"),
        text.replace("say ko \"가\"\nsay en \"a\"", "say \"나\"")
    );
    assert_eq!(hide(&text, 0, 1).unwrap(), text.replace("say \"b\"\n", ""));
}

#[test]
fn edits_stand_in_the_order_of_time_and_an_empty_caption_takes_one_back() {
    let original = as_figure(BY_HAND).unwrap();
    let text = reword(&reword(&reword(&original, 0, 2, "old"), 0, 1, "first"), 0, 2, "second");
    let added =
        Vec::from_iter(text[original.len()..].lines().filter_map(|line| line.split('"').nth(1)));
    assert_eq!(added, ["first", "second"]);
    assert_eq!(on_side(&reword(&reword(&text, 0, 1, " "), 0, 2, ""), 0), on_side(&original, 0));
}

#[test]
fn an_edit_whose_moment_has_moved_is_reported_and_its_caption_is_kept() {
    let text =
        reword(&as_figure(BY_HAND).unwrap(), 0, 1, "내 문장").replace("wait 2550ms", "wait 5s");
    assert!(matches!(&warnings(&text)[..], [warning] if warning.contains("no such scene")));
    assert!(on_side(&text, 0).contains(&"내 문장".to_owned()));
    let repeated = Scenario::parse(&format!("{SETUP}moment 1s hide\nmoment 1000ms say \"a\"\n"));
    assert_eq!(repeated.unwrap_err()[0].line, 5);
}

#[test]
fn a_figure_shows_writes_succeed_wherever_its_result_says_so() {
    let english = |text: &str| {
        let figure = open(&as_figure(text).unwrap(), "");
        let take = figure.take().unwrap();
        let scene = |(index, scene): (usize, &highwater_figure::Shot)| {
            let state = take.timeline().state_at(scene.position);
            (
                take.text(index, Lang::En),
                Service::of(&state, take.timeline().acks()).write_outage.is_none(),
            )
        };
        Vec::from_iter(take.scenes().iter().enumerate().map(scene))
    };
    let between = english(BY_HAND).into_iter().find(|(text, _)| text == "Writes succeed again.");
    assert!(between.is_some_and(|(_, is_writable)| is_writable), "{:#?}", english(BY_HAND));
    let cut = format!("{SETUP}traffic 1/s\nwait 3s\ncut 0 2\nwait 1min\n");
    for text in [&cut, Failure::named("stale-and-empty-return").unwrap().text()] {
        let scenes = english(text);
        let [.., (_, false), (result, true)] = &scenes[..] else { panic!("{scenes:#?}") };
        assert!(result.contains("resume") || result.contains("until broker"), "{result}");
    }
}

#[test]
fn a_slider_stops_before_the_values_at_which_the_faults_have_no_broker() {
    let offer = |text: &str, names: &str| {
        edit_figure(text, &FigureEdit::Controls(names.to_owned())).unwrap()
    };
    let text = offer(BY_HAND, "rf");
    assert!(text.contains("slider rf from 3 to 5\n"), "{text}");
    assert_eq!(warnings(&text), [""; 0]);
    assert_eq!(offer(&text, ""), BY_HAND);
}

#[test]
fn each_restart_by_hand_has_a_scene() {
    let text = BY_HAND.replace(
        "wait 1min",
        "wait 15s\nstart last-follower-1\nwait 15s\nstart follower-2\nwait 1min",
    );
    let scenes = on_side(&as_figure(&text).unwrap(), 0);
    assert_eq!(scenes.iter().filter(|it| it.contains("다시 기동")).count(), 2, "{scenes:?}");
}

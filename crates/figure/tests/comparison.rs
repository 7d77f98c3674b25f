//! Two runs in a figure.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::rc::Rc;

use expect_test::expect_file;
use highwater_diagram::sketch::PictureSize;
use highwater_engine::Fact;
use highwater_figure::{ComparedTakes, Figure, Film, Palette, STYLE, Take};
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Settings, Setup, library};
use highwater_test_support::{at_least, in_turn, sample};

const POSITIONS: [&str; 15] = [
    "rf=1",
    "rf=2",
    "rf=3",
    "rf=4",
    "rf=5",
    "min=1",
    "min=2",
    "min=3",
    "min=4",
    "min=5",
    "unclean=off",
    "unclean=on",
    "acks=0",
    "acks=1",
    "acks=all",
];

pub(crate) fn open(slug: &str) -> Figure {
    Figure::with_release(Rc::new(library::scenario(slug).expect(slug)))
}

fn moved(slug: &str, positions: &[&str]) -> Figure {
    let mut figure = open(slug);
    for position in positions {
        figure.move_control(Settings::read(position).unwrap(), Lang::En);
    }
    figure
}

fn result(comparison: &ComparedTakes) -> String {
    comparison.now.text(comparison.result_scene, Lang::En)
}

/// The first group of the library, without its variants.
fn starting_scenarios() -> Vec<&'static str> {
    let group = include_str!("../../../scenarios/library.txt").split("\n[").nth(1).unwrap();
    let names = group.lines().skip(1).filter_map(|line| line.split_whitespace().next());
    names.filter(|name| *name != "+").collect()
}

/// The brokers that were stopped, by the run's events. One that halts rather than truncate, or because writes have
/// filled its disk, is an outcome.
fn stopped(take: &Take) -> Vec<u8> {
    let facts = Vec::from_iter(take.timeline().events().map(|it| &it.fact));
    let is_filled =
        |fact: &Fact, id| matches!(fact, Fact::DiskFilled { broker, .. } if *broker == id);
    let stops =
        facts.iter().enumerate().filter_map(|(at, fact)| match (fact, facts[..at].last()) {
            (_, Some(Fact::CutRefused { .. })) => None,
            (Fact::Stopped { broker, .. }, Some(Fact::HaltedByLogDir { .. }))
                if facts[..at].iter().any(|it| is_filled(it, *broker)) =>
            {
                None
            }
            (Fact::Stopped { broker, .. }, _) => Some(broker.0),
            _ => None,
        });
    stops.collect()
}

/// For how long each broker that was started again had been down.
fn downtimes(take: &Take) -> BTreeMap<u8, u64> {
    let (mut since, mut total) = (BTreeMap::new(), BTreeMap::new());
    for event in take.timeline().events() {
        match event.fact {
            Fact::Stopped { broker, .. } => drop(since.insert(broker, event.at)),
            Fact::Started { broker, .. } => {
                *total.entry(broker.0).or_default() += event.at - since[&broker]
            }
            _ => {}
        }
    }
    total
}

fn has_cut(take: &Take) -> bool {
    take.timeline().events().any(|it| matches!(it.fact, Fact::LinkCut { .. }))
}

#[test]
fn the_starting_scenarios_stop_the_same_brokers_at_every_position() {
    let (slugs, mut report) = (starting_scenarios(), String::new());
    let mut restarts = 0;
    assert_eq!(slugs.len(), 10);
    for slug in slugs {
        let controls = Vec::from_iter(open(slug).relevant_controls().into_iter().map(Setting::key));
        writeln!(report, "{slug}: {controls:?}").unwrap();
        for position in POSITIONS {
            let figure = moved(slug, &[position]);
            let Some(comparison) = figure.comparison() else { continue };
            assert_eq!(stopped(&comparison.before), stopped(&comparison.now), "{slug} {position}");
            assert!(
                comparison.result.comparison().unwrap().not_comparable.is_none(),
                "{slug} {position}"
            );
            let [before, now] = [&comparison.before, &comparison.now].map(downtimes);
            assert!(before.keys().eq(now.keys()), "{slug} {position}");
            restarts += before.len();
            assert!(
                before.iter().all(|(id, ms)| ms.abs_diff(now[id]) < 1_000),
                "{slug} {position}: {before:?} {now:?}"
            );
            if controls.iter().any(|name| position.starts_with(name)) {
                writeln!(report, "  {position}: {}", result(comparison)).unwrap();
            }
        }
    }
    assert!(restarts > 100, "{restarts}");
    expect_file!["comparison.txt"].assert_eq(&report);
}

#[test]
fn one_replica_does_not_win_by_skipping_the_crashes_of_followers() {
    for slug in ["minimum-in-sync", "acks-min-isr", "stale-replica", "isr-and-high-watermark"] {
        let mut figure = moved(slug, &["rf=1"]);
        let said = result(figure.comparison().unwrap());
        assert!(
            said.contains("which faults happen") && said.contains("would lose everything"),
            "{said}"
        );
        figure.compare_with(None);
        let take = figure.take().unwrap();
        let said = take.text(take.scenes().len() - 1, Lang::En);
        assert!(
            said.contains("which faults happen")
                && !said.to_lowercase().contains("no record is lost"),
            "{said}"
        );
    }
}

#[test]
fn before_stays_until_the_controls_are_back() {
    let figure = moved("two-brokers-down", &["rf=4", "rf=5", "min=3"]);
    let own = *open("two-brokers-down").take().unwrap().timeline().settings();
    assert_eq!(*figure.comparison().unwrap().before.timeline().settings(), own);
    assert!(
        moved("two-brokers-down", &["rf=4", "acks=1", "rf=3", "acks=all"]).comparison().is_none()
    );
}

#[test]
fn a_picture_of_both_sides_has_their_settings_and_the_lost_record() {
    let figure = open("acks-and-a-crash").with_both_sides().unwrap();
    let scene = figure.comparison().unwrap().result_scene;
    let film = Film { figure: &figure, lang: Lang::En, theme: Palette::Light, style: STYLE };
    let last_frame = film.frames().unwrap().pop().unwrap().svg;
    let on_phone =
        figure.picture((scene, 0), PictureSize { width: 364, height: 270 }, false, Lang::En);
    for picture in [film.still(scene).unwrap(), last_frame, on_phone] {
        let (before, now) = picture.split_once(r#"data-run="now""#).unwrap();
        assert!(before.contains(">acks=1<") && before.contains(">m2 lost<"), "{before}");
        assert!(now.contains(">acks=all<") && now.contains(">m2 kept<"), "{now}");
    }
}

#[test]
fn a_longer_outage_is_shown_at_a_moment_when_that_run_is_down() {
    let figure = moved("stale-broker-first", &["rf=1"]);
    let comparison = figure.comparison().unwrap();
    assert!(result(comparison).contains("Cost: writes stop"));
    let picture = figure.picture(
        (comparison.result_scene, 0),
        PictureSize { width: 768, height: 244 },
        false,
        Lang::En,
    );
    let (before, now) = picture.split_once(r#"data-run="now""#).unwrap();
    assert!(before.contains(">writes work<") && now.contains(">no leader<"), "{picture}");
}

#[test]
fn one_replica_gains_no_safety_by_rejecting_every_write() {
    let text = library::text("settings-by-workload").unwrap().replace("wait 2s", "wait 130s");
    let mut figure = Figure::with_release(Rc::new(Scenario::parse(&text).unwrap()));
    figure.move_control(Settings::read("rf=1").unwrap(), Lang::En);
    let said = result(figure.comparison().unwrap());
    assert!(said.starts_with("Gain: it needs less storage"), "{said}");
}

#[test]
fn one_replica_that_escapes_an_unclean_election_is_not_shown_as_safe() {
    let said = result(moved("settings-by-workload", &["rf=1"]).comparison().unwrap());
    assert!(said.split_once("Risk:").unwrap().1.contains("would lose everything"), "{said}");
}

#[test]
fn a_lower_minimum_does_not_shorten_an_outage_for_nothing() {
    let said = result(moved("stale-broker-first", &["min=1"]).comparison().unwrap());
    assert!(said.contains("need not wait") && said.contains("only one copy"), "{said}");
}

#[test]
fn a_heading_has_every_value_that_its_run_uses() {
    for (slug, position, heading) in [
        ("isolated-leader", "acks=1", ">acks=1/all<"),
        ("settings-by-workload", "unclean=on", ">unclean off/on<"),
        ("unclean-election", "unclean=on", ">unclean off/on<"),
        ("min-isr-lowered", "min=3", ">min.insync.replicas=2/1<"),
    ] {
        let size = PictureSize { width: 768, height: 244 };
        let picture = moved(slug, &[position]).picture((0, 0), size, false, Lang::En);
        assert!(
            picture.split_once(r#"data-run="now""#).unwrap().0.contains(heading),
            "{slug}: {picture:.400}"
        );
        assert!(
            !open(slug).relevant_controls().iter().any(|it| position.starts_with(it.key())),
            "{slug}"
        );
    }
}

#[test]
fn results_do_not_depend_on_how_long_a_script_waits() {
    for (slug, position, expected) in [
        ("metrics-in-failure", "min=3", "can’t be compared"),
        ("metrics-in-failure", "min=3", "3 writes fail"),
        ("follower-fetch", "rf=2", "can’t be compared"),
        ("wait-or-lose", "unclean=on", "Gain: the partition does not wait for an in-sync"),
        ("one-left-crash", "unclean=on", "an unclean election can lose records"),
    ] {
        let said = result(moved(slug, &[position]).comparison().unwrap());
        assert!(said.contains(expected), "{slug}: {said}");
    }
}

/// The picture of the result's scene.
fn result_picture(figure: &Figure) -> String {
    let scene = figure.comparison().unwrap().result_scene;
    figure.picture((scene, usize::MAX), PictureSize { width: 768, height: 244 }, false, Lang::En)
}

#[test]
fn headings_do_not_contradict_the_result() {
    for (slug, position) in
        [("min-isr-1-lab", "acks=1"), ("reading-describe", "min=1"), ("reading-describe", "rf=2")]
    {
        let figure = moved(slug, &[position]);
        let (picture, said) = (result_picture(&figure), result(figure.comparison().unwrap()));
        let names_outage = said.contains("writes stop") || said.contains("outage");
        assert!(picture.matches(">no writes<").count() != 1 || names_outage, "{slug}: {said}");
    }
}

#[test]
fn runs_that_cannot_be_compared_have_no_cost_and_no_verdicts() {
    for slug in ["full-disk", "second-disk-in-rebuild"] {
        let figure = moved(slug, &["rf=2"]);
        let (picture, said) = (result_picture(&figure), result(figure.comparison().unwrap()));
        assert!(said.contains("can’t be compared") && !said.contains("Cost:"), "{said}");
        assert!(!picture.contains(r#"y="17" text-anchor="end""#), "{slug}");
    }
}

mod large {
    use super::*;

    #[test]
    fn no_gain_is_claimed_between_runs_with_different_faults() {
        let (mut different, mut gains, mut wrong) = (0, 0, Vec::new());
        for (turn, slug) in sample(library::slugs()).into_iter().enumerate() {
            for position in in_turn(turn, 3, POSITIONS) {
                let figure = moved(slug, &[position]);
                let Some(comparison @ ComparedTakes { before, now, .. }) = figure.comparison()
                else {
                    continue;
                };
                assert_eq!(before.scenes().len(), now.scenes().len(), "{slug} {position}");
                let all_stop = |take: &Take| {
                    take.timeline()
                        .last()
                        .brokers()
                        .iter()
                        .all(|it| stopped(take).contains(&it.id.0))
                };
                let is_same = has_cut(before) == has_cut(now)
                    && (stopped(before).len() == stopped(now).len()
                        || all_stop(before) && all_stop(now));
                let has_gain = result(comparison).contains("Gain:");
                different += usize::from(!is_same);
                gains += usize::from(has_gain);
                if has_gain && !is_same {
                    wrong.push((slug, position));
                }
            }
        }
        assert_eq!(wrong, []);
        assert!(different > at_least(50 / 3) && gains > at_least(300 / 3), "{different} {gains}");
    }
}

const TWO_SIDES: &str = "scenario two-sides
contrast acks=all,1
cluster brokers=3 kafka=4.4
topic orders rf=3 min.insync.replicas=2
moment 2s say \"Only the first side says this.\" in acks=all
traffic 1/s
wait 3500ms
slow leader 700ms as old
wait 600ms
stop old crash
wait 30s
";

#[test]
fn a_shared_text_opens_on_the_side_that_was_shown() {
    let mut text = TWO_SIDES.to_owned();
    for side in [1, 0, 0, 1] {
        let mut figure = Figure::parse(&text, Settings::NONE).unwrap();
        figure.choose(side);
        text = figure.text_on_side(&text);
        assert_eq!(Figure::parse(&text, Settings::NONE).unwrap().side(), side, "{text}");
        assert!(text.matches("show ").count() <= 1, "{text}");
    }
}

#[test]
fn both_sides_keep_the_captions_of_the_first() {
    let both = Figure::parse(TWO_SIDES, Settings::NONE).unwrap().with_both_sides().unwrap();
    let comparison = both.comparison().unwrap();
    let scenes = 0..comparison.now.scenes().len();
    let captions = Vec::from_iter(scenes.flat_map(|scene| comparison.paragraphs(scene, Lang::En)));
    assert!(
        captions.contains(&"Before: Only the first side says this.".to_owned()),
        "{captions:?}"
    );
}

#[test]
fn each_picture_has_the_zones_of_its_own_run() {
    let scenario = |zones: &str| {
        let cluster = format!(
            "cluster brokers=4 kafka=4.4 broker.rack=a,b controllers=3 controller.rack={zones}"
        );
        let script = "traffic 1/s\nwait 3s\nstop rack:a power-cut\nwait 30s\n";
        let text = format!(
            "scenario mine\n{cluster}\nown-cluster\ntopic t rf=4 min.insync.replicas=2\n{script}"
        );
        Rc::new(Scenario::parse(&text).unwrap())
    };
    let mut figure = Figure::new(scenario("a,b,c"), Settings::NONE);
    figure.compare_with(Some(Setup::new(&scenario("a,b,a"), Settings::NONE)));
    let (scene, size) =
        (figure.comparison().unwrap().result_scene, PictureSize { width: 900, height: 500 });
    let picture = figure.picture((scene, usize::MAX), size, false, Lang::En);
    let (before, now) = picture.split_once(r#"data-run="now""#).unwrap();
    assert_eq!([before, now].map(|it| it.contains("zone c")), [false, true]);
}

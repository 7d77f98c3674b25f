//! The caption below the picture of a live run.

use std::rc::Rc;

use highwater_engine::{Cluster, Node};
use highwater_messages::Lang;
use highwater_messages::playground::Text;
use highwater_playground::actions::{Action, broker_menu, client_menu};
use highwater_playground::caption::{Caption, Level, last_captioned};
use highwater_playground::intent::Intent;
use highwater_playground::milestones::{self, Milestone};
use highwater_playground::playback::Playback;
use highwater_scenario::failures::{self, Failure};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

use crate::intents::{open, result, set};

/// A cluster in which every action of the menus applies to something.
const CLUSTER: &str = "scenario x
    cluster brokers=3 controllers=3 broker.rack=a,b,c log.dirs=2 generation=elr
    topic t rf=3 min.insync.replicas=2
    group consumers=1
    traffic 1/s";

fn play(text: &str) -> Timeline {
    Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::NONE).unwrap()
}

fn milestones_of(run: &mut Timeline) -> Vec<Milestone> {
    run.extend_until(run.last().now() + 30_000);
    let mut found = Vec::new();
    milestones::extend(&mut found, run, 0);
    found
}

fn caption(run: &Timeline, found: &[Milestone], position: usize) -> Caption {
    let position = last_captioned(run, found, position);
    Caption::at(run, found, position, Level::Milestones, Lang::En)
}

/// Every entry of a menu, and every button of the picture.
fn actions(cluster: &Cluster) -> Vec<Action> {
    let brokers = cluster.brokers().iter().flat_map(|it| broker_menu(cluster, it, Lang::En));
    let menus = brokers.chain(client_menu(cluster, Lang::En)).map(|item| item.action);
    let nodes = (cluster.brokers().iter().map(|broker| broker.node()))
        .chain(cluster.voters().iter().map(|node| Node::Voter(node.voter.id)))
        .chain([Node::Member(1), Node::Producer]);
    menus.chain(nodes.map(Action::CrashOrStart)).collect()
}

#[test]
fn every_action_of_the_menus_produces_a_caption() {
    let damaged =
        "freeze 1\nslow 2 200ms\nthrottle 2 2/s\nfill-disk 0\ncut 0 2\nstop c3 crash\npause g1";
    let mut captions = String::new();
    for faults in ["", damaged, "stop 2 crash\nstop g1 crash\nstop producer crash"] {
        let text = format!("{CLUSTER}\n{faults}\nwait 45500ms");
        let start = play(&text);
        let now = start.last().now();
        captions += &format!("## after [{}]\n", faults.replace('\n', "; "));
        for action in actions(start.last()) {
            // An action on a rack is a statement, which consists of commands that are tested here.
            let Some(command) = action.commands(start.last(), &Settings::NONE).into_iter().next()
            else {
                continue;
            };
            let line = start.model().format_command(&command);
            let mut run = play(&text);
            // The page gives the reason for a refusal in place of a caption.
            if run.act(run.len(), command).is_err() {
                continue;
            }
            run.advance(1_000).unwrap();
            let mut found = Vec::new();
            milestones::extend(&mut found, &run, start.len());
            let first = found.first().filter(|first| first.at < now + 1_000);
            let Some(first) = first else { panic!("`{line}` has no caption after `{faults}`") };
            let caption = caption(&run, &found, first.to);
            assert!(caption.event.is_some(), "{line}: {caption:?}");
            captions += &format!("{line}: {}\n", caption.sentence.what);
        }
    }
    expect_test::expect_file!["captions.txt"].assert_eq(&captions);
}

#[test]
fn a_frozen_leader_is_not_called_healthy_and_its_session_timeout_is_counted_down() {
    let healthy = failures::text(failures::HEALTHY).unwrap();
    let mut run = play(&format!("{healthy}\nwait 3500ms\nfreeze 0"));
    let frozen_at = run.time_at(run.executed().last().unwrap().position);
    let found = milestones_of(&mut run);
    let what = caption(&run, &found, run.position_at(frozen_at + 2_000)).sentence.what;
    assert!(what.starts_with("Broker 0 froze"), "{what}");
    let (next, _) = Playback::at(frozen_at + 2_000).waiting_for(&found).unwrap();
    assert_eq!(next.wait, Text::SessionTimeout);
}

#[test]
fn only_a_run_without_a_fault_has_no_milestone() {
    for failure in Failure::all() {
        let found = milestones_of(&mut play(failure.text()));
        assert_eq!(found.is_empty(), failure.name == failures::HEALTHY, "{}", failure.name);
        // The page opens before the first one.
        assert!(found.iter().all(|it| it.at > 0), "{}", failure.name);
    }
}

#[test]
fn a_script_caption_without_its_text_leaves_no_outdated_count_below_the_picture() {
    // With one replica there is no follower to stop, so the author's text does not apply.
    let at = |time| open("long-maintenance?kafka=4.4&rf=1", [Intent::SeekTime(time)]);
    assert!(at(0).timeline().captions().any(|caption| caption.text.is_none()));
    let before = at(2_000).now().sentence.clone();
    for time in [5_000, 10_000, 15_000] {
        assert_eq!(at(time).now().sentence, before, "at {time} ms");
    }
}

#[test]
fn pictures_of_different_faults_say_so_before_the_result() {
    let moved = |to| open("long-maintenance?kafka=4.4", [set(to), Intent::SeekTime(15_000)]);
    let mut store = moved("rf=1");
    let notice = store.other_faults().expect("one replica has no follower to stop");
    store.apply(Intent::ToResult);
    assert!(result(&store).contains(&notice), "{}", result(&store));
    assert_eq!(store.other_faults(), None);
    let comparable = moved("rf=2");
    assert!(comparable.before_run().is_some() && comparable.other_faults().is_none());
}

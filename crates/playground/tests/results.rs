//! A result is about what matters: its worst harm, the harms of both runs, and the subject of an author's scenario.

use highwater_storyboard::moments::MomentKind;
use highwater_storyboard::result::availability;
use std::fmt::Write;

use expect_test::expect_file;
use highwater_engine::{Command, Node, PartitionId, Stop};
use highwater_messages::Lang::En;
use highwater_playground::actions::{Action, broker_menu};
use highwater_playground::intent::Intent;
use highwater_playground::steps::Step;
use highwater_playground::store::{Offer, Store, Which};
use highwater_protocol::BrokerId;
use highwater_scenario::failures::Failure;
use highwater_scenario::own_cluster::{ClusterChange as Change, Load, SiteLayout};

use crate::intents::{crash, fill_cells, open, result, set};
use crate::prevention::remedy;

const THREE_ZONES: Change = Change::Sites(SiteLayout::Three);

fn on_cluster(changes: &[Change], intents: impl IntoIterator<Item = Intent>) -> Store {
    let changes = changes.iter().copied().map(Intent::ChangeCluster);
    let setup = [Intent::Resize(1_300, 520)].into_iter().chain(changes);
    open("playground?kafka=4.4", setup.chain([Intent::SeekTime(3_000)]).chain(intents))
}

fn large(intents: impl IntoIterator<Item = Intent>) -> Store {
    let load = Change::Load(Some(Load::PRESETS[0]));
    let changes =
        [Change::Brokers(6), Change::Partitions(3), Change::Consumers(3), THREE_ZONES, load];
    on_cluster(&changes, intents)
}

fn toggle(node: Node) -> Intent {
    Intent::Act(Action::CrashOrStart(node))
}

fn power_off_zone(store: &mut Store) {
    let state = store.timeline().state_at(store.position());
    let items = broker_menu(&state, &state.brokers()[0], En);
    let item = items.into_iter().find(|it| it.id.as_deref() == Some("rack-power-cut")).unwrap();
    store.apply(Intent::Act(item.action));
}

/// The moments, the result, its cause and the prevention.
fn story(mut store: Store) -> String {
    let mut text = String::new();
    store.apply(Intent::ToResult);
    for moment in &store.moments().unwrap().list {
        let sentences = store.runs().sentences(moment, En).join(" | ");
        if !moment.title(En).is_empty() {
            writeln!(text, "  {}: {}", moment.title(En), sentences.trim_matches([' ', '|']))
                .unwrap();
        }
    }
    if store.before_run().is_some() {
        let headings = [Which::Before, Which::Now].map(|which| store.heading(which));
        let headings = headings.map(|it| Vec::from_iter(it.into_iter().map(|line| line.lead)));
        writeln!(text, "  {headings:?}").unwrap();
    }
    writeln!(text, "  {}", result(&store)).unwrap();
    writeln!(text, "  Cause: {}", store.runs().cause_sentence(En).unwrap_or_default()).unwrap();
    if matches!(store.offer(), Offer::Prevention) {
        store.apply(Intent::AskForPrevention);
        fill_cells(&mut store);
        writeln!(text, "  {}", remedy(&store)).unwrap();
    }
    text
}

#[test]
fn the_stories_of_runs_with_several_subjects() {
    let leader = large([]).timeline().last().registration(PartitionId(0)).unwrap().leader.unwrap();
    let crash_in_write = Intent::Act(Action::CrashInNextWrite(leader));
    let mut stopped_writes = large([]);
    power_off_zone(&mut stopped_writes);
    let later = [Intent::SeekTime(13_000), toggle(Node::Member(1)), Intent::ToResult, set("min=3")];
    later.into_iter().for_each(|intent| stopped_writes.apply(intent));
    let mut fewer_zones = on_cluster(&[THREE_ZONES], []);
    power_off_zone(&mut fewer_zones);
    fewer_zones.apply(Intent::ChangeCluster(Change::Sites(SiteLayout::Two)));
    let loaded = [
        Change::Partitions(3),
        Change::Consumers(2),
        THREE_ZONES,
        Change::Load(Some(Load::PRESETS[0])),
    ];
    let controllers = [1, 2].map(|id| Command::StopController(BrokerId(id), Stop::Crash));
    let [first, second] = controllers.map(|command| Intent::Act(Action::Do(command)));
    let without_quorum =
        [first, Intent::SeekTime(4_000), second, Intent::SeekTime(6_000), crash(0)];
    let restart = [crash(0), Intent::SeekTime(9_000), toggle(Node::Broker(BrokerId(0)))];
    let changed = |failure: Failure, change| {
        on_cluster(&[], [Intent::Failure(failure.name), Intent::ChangeCluster(change)])
    };
    let mut text = String::new();
    for (name, store) in [
        ("a crash under load, acks=1", large([crash_in_write, Intent::ToResult, set("acks=1")])),
        ("kip101-divergence, minimum 2", open("kip101-divergence", [set("min=2")])),
        ("inbox, minimum 2", open("inbox", [set("min=2")])),
        ("epoch-stamping", open("epoch-stamping", [])),
        ("epoch-ends", open("epoch-ends", [])),
        ("kip101-divergence", open("kip101-divergence", [])),
        ("two-crashes", open("two-crashes", [])),
        ("a zone and a consumer, minimum 3", stopped_writes),
        ("a broker under load", on_cluster(&loaded, [crash(1)])),
        ("a consumer under load", on_cluster(&loaded, [toggle(Node::Member(1))])),
        (
            "two controllers and a broker",
            on_cluster(&[Change::Controllers(3, false)], without_quorum),
        ),
        ("a zone, three zones and two", fewer_zones),
        ("a restart by hand", on_cluster(&[], restart)),
        ("step 7", open("", [Intent::TakeStep(Step::ALL[6])])),
        ("more partitions", changed(Failure::COMPARED[0], Change::Partitions(3))),
        ("a load", changed(Failure::COMPARED[1], Change::Load(Some(Load::MEDIUM)))),
        ("a mirror", changed(Failure::COMPARED[5], Change::Mirror(true))),
    ] {
        write!(text, "{name}\n{}", story(store)).unwrap();
    }
    expect_file!["results.txt"].assert_eq(&text);
}

#[test]
fn a_shorter_outage_shows_writes_that_have_resumed() {
    let store = open("", [Intent::TakeStep(Step::ALL[6]), Intent::ToResult]);
    let states = [Which::Before, Which::Now].map(|which| {
        let (run, position) = store.shown(which);
        availability(run, position, En).lead
    });
    assert_eq!(states, ["no leader", "writes work"]);
}

#[test]
fn the_sentence_of_an_election_waits_for_its_picture() {
    let mut store = open("", [Intent::ReducedMotion(false), Intent::TakeStep(Step::ALL[3])]);
    let mut elections = 0;
    while store.is_playing() {
        store.apply(Intent::Tick(100));
        if let Some(moment) = store.moment().filter(|it| it.kind == MomentKind::Election)
            && store.sentences().unwrap().concat().contains("lead")
        {
            assert_eq!(store.position(), moment.now.position);
            elections += 1;
        }
    }
    assert!(elections > 0);
}

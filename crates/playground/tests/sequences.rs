//! Long sequences of intents: random ones, many steps, many actions, and none at all.

use std::collections::BTreeSet;

use highwater_engine::{Node, PartitionId};
use highwater_messages::Lang::En;
use highwater_messages::playground::Text;
use highwater_playground::actions::{Action, broker_menu, client_menu};
use highwater_playground::intent::{Intent, StepMode};
use highwater_playground::operations::Operations;
use highwater_playground::store::{Notice, Store};
use highwater_protocol::BrokerId;
use highwater_scenario::Direction;
use highwater_scenario::failures::Failure;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_test_support::{at_least, sample};

use crate::intents::{crash, open, pictures, set};

const HEALTHY: &str = "playground?kafka=4.4";

/// Moves a live run to a simulated second. A step at the end of the timeline records more of it.
fn to_second(store: &mut Store, second: u64) {
    for steps in 0.. {
        if store.timeline().last().now() >= second * 1_000 {
            break;
        }
        assert!(steps < 100, "the run ends before {second} s");
        store.apply(Intent::ToEnd);
        store.apply(Intent::Step(Direction::Forward, None));
    }
    store.apply(Intent::SeekTime(second * 1_000));
}

/// What the menus, the operations, the settings, the failures and the timeline offer at the shown position.
fn offered(store: &Store) -> [Vec<Intent>; 5] {
    let state = store.timeline().state_at(store.position());
    let brokers = state.brokers().iter().flat_map(|broker| broker_menu(&state, broker, En));
    let menus = brokers.chain(client_menu(&state, En)).map(|item| Intent::Act(item.action));
    let on = Operations { cluster: &state, partition: PartitionId(0), lang: En };
    let operations = on.elections().into_iter().chain(on.settings(1));
    let operations = operations.chain(on.growth(store.has_changeable_cluster()));
    let settings = ["rf=1", "rf=2", "rf=4", "min=1", "min=3", "acks=0", "acks=1", "unclean=on"];
    let shapes =
        [ClusterChange::Brokers(4), ClusterChange::Partitions(2), ClusterChange::Consumers(2)];
    [
        menus.collect(),
        operations.filter_map(|operation| operation.action.map(Intent::Act)).collect(),
        settings.map(set).into_iter().chain(shapes.map(Intent::ChangeCluster)).collect(),
        Failure::COMPARED.iter().map(|failure| Intent::Failure(failure.name)).collect(),
        (0..=4).map(|quarter| Intent::Seek(store.timeline().len() * quarter / 4)).collect(),
    ]
}

#[test]
fn as_many_steps_back_as_forwards_show_what_was_there() {
    let look =
        |store: &Store| (store.position(), pictures(store), store.now().sentence.what.clone());
    for (mode, least) in [(StepMode::Event, 50), (StepMode::Meaning, 4)] {
        let mut store = open("kip101-loss?gen=kip101", [Intent::ToStart, Intent::StepMode(mode)]);
        let (digest, mut seen) = (store.timeline().last().events_digest(), Vec::new());
        while store.position() < store.timeline().len() {
            seen.push(look(&store));
            store.apply(Intent::Step(Direction::Forward, None));
            assert!(seen.len() <= store.timeline().len(), "{mode:?} does not reach the end");
        }
        assert!(seen.len() > least, "{mode:?}: {} steps", seen.len());
        while let Some(expected) = seen.pop() {
            store.apply(Intent::Step(Direction::Backward, None));
            assert_eq!(look(&store), expected, "{mode:?}");
        }
        assert_eq!(store.timeline().last().events_digest(), digest);
    }
}

#[test]
fn a_link_opens_each_scenario_with_the_run_that_is_pinned_for_it() {
    let lines = Vec::from_iter(include_str!("../../../scenarios/digests.txt").lines());
    let scenarios = lines.chunk_by(|a, b| a.split(' ').next() == b.split(' ').next());
    let mut count = 0;
    for (index, runs) in sample(scenarios.enumerate()) {
        let line = runs[index % runs.len()];
        let [slug, generation, _, events] = Vec::from_iter(line.split(' '))[..] else {
            panic!("{line}")
        };
        let store = open(&format!("{slug}?gen={generation}"), []);
        let digest = store.timeline().last_clusters().source().events_digest();
        assert_eq!(format!("{digest:016x}"), events, "{line}");
        count += 1;
    }
    assert!(count > at_least(140), "{count}");
}

#[test]
fn the_link_of_a_run_with_a_hundred_actions_is_short_and_leads_to_the_same_run() {
    let actions = [Action::Produce, Action::CrashOrStart(Node::Broker(BrokerId(0)))];
    let intents = actions.map(Intent::Act).into_iter().cycle().take(100);
    let store = open("kip101-loss?gen=kip320", intents);
    assert_eq!(store.timeline().user_actions().len(), 100);
    let link = store.link().write();
    // This leaves 100 of 1,800 characters for the site's address.
    assert!(link.len() <= 1_700, "{} characters", link.len());
    assert_eq!(open(&link, []).timeline().fingerprint(), store.timeline().fingerprint());
}

#[test]
fn a_slider_replays_the_users_actions_and_a_link_restores_them() {
    let mut store = open(HEALTHY, []);
    for (broker, second) in [(0, 20), (1, 40), (0, 55)] {
        store.apply(Intent::Act(Action::CrashOrStart(Node::Broker(BrokerId(broker)))));
        to_second(&mut store, second);
    }
    let look = |store: &Store| (store.timeline().score_at(store.position()), pictures(store).pop());
    let [three, five, again] = ["rf=3", "rf=5", "rf=3"].map(|rf| {
        store.apply(set(rf));
        to_second(&mut store, 55);
        let linked = open(&store.link().write(), []);
        assert_eq!((look(&linked), &linked.notice), (look(&store), &None), "{rf}");
        look(&store)
    });
    assert!(three.0.without_writes > five.0.without_writes);
    assert_eq!(again, three);
}

#[test]
fn a_run_that_is_left_alone_starts_over_with_its_settings_and_says_so() {
    let mut store = open(HEALTHY, [Intent::ReducedMotion(false), set("rf=2"), crash(2)]);
    to_second(&mut store, 910);
    store.apply(Intent::TogglePlay);
    assert_eq!(store.notice, None);
    store.apply(Intent::Tick(16));
    assert_eq!(store.notice, Some(Notice::Text(Text::HistoryDropped)));
    assert!(store.is_playing() && store.micros() < 5_000_000, "{} µs", store.micros());
    assert_eq!(store.overrides().replication_factor(), Some(2));
}

#[test]
fn time_goes_on_while_the_producer_is_down() {
    let stop = Intent::Act(Action::CrashOrStart(Node::Producer));
    let mut store = open(HEALTHY, [Intent::ReducedMotion(false), stop]);
    (0..80).for_each(|_| store.apply(Intent::Tick(100)));
    assert!(store.micros() >= 10_000_000, "{} µs", store.micros());
    assert!(
        store.now().sentence.what.contains("The producer is down"),
        "{:?}",
        store.now().sentence
    );
}

#[test]
fn a_change_that_stops_writes_has_that_as_its_cost() {
    let intents = [crash(1), crash(2), Intent::SeekTime(20_000), set("rf=3"), Intent::ToResult];
    let result = crate::intents::result(&open("playground?kafka=4.4&rf=5", intents));
    assert!(result.contains("Cost: writes stop until"), "{result}");
}

mod large {
    use super::*;

    #[test]
    fn after_random_menu_items_operations_and_settings_undo_returns_to_each_picture() {
        let look = |store: &Store| (store.link().write_whole(), pictures(store));
        let (mut undone, mut used) = (0, BTreeSet::new());
        for seed in 0..8 {
            let (mut random, mut store) = (oorandom::Rand32::new(seed), open(HEALTHY, []));
            let mut earlier = Vec::new();
            for _ in 0..25 {
                let groups = offered(&store);
                let group = random.rand_range(0..groups.len() as u32) as usize;
                let index = random.rand_range(0..groups[group].len().max(1) as u32) as usize;
                let Some(intent) = groups[group].get(index) else { continue };
                earlier.push(look(&store));
                store.apply(intent.clone());
                used.insert(group);
                assert!(!store.now().sentence.what.is_empty(), "seed {seed}, {intent:?}");
            }
            while store.can_undo() {
                store.apply(Intent::Undo);
                let now = look(&store);
                let index = earlier.iter().rposition(|seen| *seen == now);
                earlier.truncate(index.unwrap_or_else(|| panic!("seed {seed}: {now:?}")));
                undone += 1;
            }
        }
        assert!(undone > 100 && used.len() == 5, "{undone} changes, from {used:?}");
    }
}

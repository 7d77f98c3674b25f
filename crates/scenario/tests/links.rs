//! Links: whatever was done, its link makes the same run again; and one that was damaged on its way does so,
//! too, or says that something is wrong with it.

use std::rc::Rc;

use highwater_engine::command::{Command, Produce};
use highwater_engine::config::PartitionId;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Generation};
use highwater_scenario::Settings;
use highwater_scenario::link::{Link, Note};
use highwater_scenario::{Timeline, library};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{TestRng, TestRunner};

use crate::commands::{any_command, any_group};

/// Plays what a link says; `None` where it names no scenario, which whoever opens it has to say.
fn play(link: &mut Link) -> Option<Timeline> {
    let scenario = library::scenario(&link.slug)?;
    Some(link.play(Rc::new(scenario)).expect("the library fits together").0)
}

/// What the page lets a reader set.
fn any_overrides() -> impl Strategy<Value = Settings> {
    let unclean = [UncleanElection::Disabled, UncleanElection::Enabled];
    let acks = [Acks::None, Acks::Leader, Acks::All];
    (
        prop::option::of(prop::sample::select(Generation::ALL.to_vec())),
        prop::option::of(1..=9_u8),
        prop::option::of(1..=9_u8),
        prop::option::of(1..=9_u8),
        prop::option::of(prop::sample::select(unclean.to_vec())),
        (prop::option::of(prop::sample::select(acks.to_vec())), any_group()),
        prop::option::of(0..60_000_u64),
    )
        .prop_map(|(generation, brokers, rf, min, unclean, (acks, group), lag)| {
            group
                .with_generation(generation)
                .with_brokers(brokers)
                .with_replication_factor(rf)
                .with_min_insync_replicas(min)
                .with_unclean(unclean)
                .with_acks(acks)
                .with_replica_lag_time_max(lag)
        })
}

/// A scenario of the library after a reader has played with it, and a position.
fn any_session() -> impl Strategy<Value = (Link, u64)> {
    // The one command that is not refused at once and that no text can have.
    let is_sayable = |command: &Command| !matches!(command, Command::Grow(_, 0));
    let act = prop_oneof![
        9 => any_command().prop_filter("nobody can say it", is_sayable).prop_map(Ok),
        1 => (0..20_000_u64).prop_map(Err),
    ];
    (
        prop::sample::select(library::slugs().collect::<Vec<_>>()),
        any_overrides(),
        prop::collection::vec((act, any::<prop::sample::Index>(), any::<bool>()), 0..14),
        any::<prop::sample::Index>(),
    )
        .prop_map(|(slug, overrides, acts, at)| {
            let scenario = library::scenario(slug).expect("it is in the library");
            let mut timeline =
                Timeline::run(Rc::new(scenario), overrides).expect("the library fits together");
            for (act, place, at_end) in acts {
                let len = timeline.len();
                let position = if at_end { len } else { place.index(len + 1) };
                // What is refused is no part of the run.
                let _ = match act {
                    Ok(command) => timeline.act(position, command),
                    Err(ms) => timeline.advance(ms),
                };
            }
            let at = at.index(timeline.len() + 1);
            (Link::to(slug, &timeline, at), timeline.last().digest())
        })
}

proptest! {
    #![proptest_config(crate::seeded(96, "proptest-regressions/links.txt"))]

    #[test]
    fn a_link_makes_the_same_run_again((link, digest) in any_session()) {
        let text = link.write();
        let mut read = Link::read(&text);
        prop_assert_eq!(&read, &link);
        prop_assert_eq!(read.write(), text);
        let mut again = play(&mut read).expect("it is in the library");
        prop_assert_eq!(&read, &link, "nothing was noted");
        prop_assert_eq!(again.last().digest(), digest);
        let position = link.at.map_or(0, |at| again.reach(at));
        prop_assert_eq!(Link::to(&link.slug, &again, position), link);
    }
}

/// A link after something has happened to one place of it.
fn damaged(link: &str, kind: usize, place: usize) -> String {
    let mut letters: Vec<char> = link.chars().collect();
    let (place, next) = (place % letters.len(), (place + 1) % letters.len());
    match kind {
        // Of a link that lost everything nothing is left that could say so.
        0 => letters.truncate(place.max(1)),
        1 => letters.swap(place, next),
        2 => drop(letters.remove(place)),
        _ => letters.insert(place, letters[place]),
    }
    letters.into_iter().collect()
}

#[test]
fn a_damaged_link_leads_to_the_same_run_or_says_that_it_does_not() {
    let config = ProptestConfig { failure_persistence: None, ..ProptestConfig::default() };
    let rng = TestRng::deterministic_rng(config.rng_algorithm);
    let mut runner = TestRunner::new_with_rng(config, rng);
    let (mut same, mut noted) = (0, 0);
    for _ in 0..40 {
        let (link, _) = any_session().new_tree(&mut runner).expect("a session").current();
        let text = link.write();
        for _ in 0..250 {
            let (kind, place) = (0..4_usize, any::<u16>());
            let (kind, place) = (kind, place).new_tree(&mut runner).expect("a place").current();
            let damaged = damaged(&text, kind, place.into());
            let mut read = Link::read(&damaged);
            if read == link {
                same += 1;
                continue;
            }
            let is_noted = !read.notes.is_empty() || play(&mut read).is_none();
            assert!(is_noted || !read.notes.is_empty(), "{text}\nbecame {damaged}\nin silence");
            noted += 1;
        }
    }
    eprintln!("{same} damaged links lead to the same run, {noted} say that they are damaged");
    assert_eq!(same + noted, 10_000);
    assert!(9_000 < noted, "{noted}");
}

#[test]
fn what_is_done_to_a_cluster_of_one_broker_is_in_its_link() {
    // The only broker that is left is broker 1, and no text of a scenario can say so.
    let mut link = Link::read("hw-gate?brokers=1");
    let mut timeline = play(&mut link).expect("it is in the library");
    let produce = Command::Produce(Produce::new("m9", PartitionId(0)));
    timeline.act(timeline.len(), produce).expect("it runs");
    let mut again = Link::read(&Link::to("hw-gate", &timeline, 0).write());
    let played = play(&mut again).expect("it is in the library");
    assert_eq!(again.notes, []);
    assert_eq!(played.last().digest(), timeline.last().digest());
}

#[test]
fn hundreds_of_actions_are_in_a_link() {
    let mut timeline = play(&mut Link::read("two-crashes")).expect("it is in the library");
    for action in 0..250 {
        let broker = BrokerId(action % 3);
        timeline.act(timeline.len(), Command::Flush(broker)).expect("it is there");
    }
    let mut again = Link::read(&Link::to("two-crashes", &timeline, 0).write());
    let played = play(&mut again).expect("it is in the library");
    assert_eq!((again.notes, played.user_actions().len()), (Vec::new(), 250));
    assert_eq!(played.fingerprint(), timeline.fingerprint());
}

#[test]
fn a_link_by_hand_states_times() {
    let mut link = Link::read("hw-gate?do=1500ms:k1;20s:s1&at=20s");
    let scenario = Rc::new(library::scenario("hw-gate").expect("it is in the library"));
    let (run, position) = link.play(Rc::clone(&scenario)).expect("it starts");
    assert_eq!(link.notes, []);
    let times: Vec<_> = run.user_actions().iter().map(|it| run.time_at(it.position)).collect();
    assert_eq!((times, position), (vec![1_500, 20_000], run.position_at(20_000)));

    let mut late = Link::read("hw-gate?at=2h");
    let (run, position) = late.play(scenario).expect("it starts");
    assert!(matches!(&late.notes[..], [Note::Instead(part, _)] if part == "at=2h"));
    assert_eq!(position, run.len());
    for wrong in ["at=2x", "at=s", "at=1.5s", "at=2s.", "at=99999999999999999d"] {
        assert_eq!(Link::read(&format!("hw-gate?{wrong}")).notes, [Note::left_out(wrong)]);
    }
}

#[test]
fn what_does_not_hold_is_noted_with_what_does() {
    let mut link = Link::read("hw-gate?brokers=2&rf=5&lag=1&do=0:k9&at=99999");
    let timeline = play(&mut link).expect("it is in the library");
    let end = format!("at={}", timeline.len());
    let notes = [("rf=5", "rf=2"), ("lag=1", "lag=1000"), ("0:k9", ""), ("at=99999", &end)];
    assert_eq!(link.notes, notes.map(|(part, instead)| Note::instead(part, instead)));
    assert_eq!(
        link,
        Link {
            notes: link.notes.clone(),
            actions: link.actions.clone(),
            ..Link::to("hw-gate", &timeline, timeline.len())
        }
    );
}

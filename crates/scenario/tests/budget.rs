//! What a text, a link or a quick reader may ask for: where it ends, it is said, and all that happened
//! before is still there.

use std::rc::Rc;

use highwater_engine::command::{Command, Produce, Stop};
use highwater_engine::config::{PartitionId, TopicConfig};
use highwater_engine::ledger::RECORDS_MAX;
use highwater_engine::{Event, Refusal};
use highwater_protocol::BrokerId;
use highwater_scenario::Settings;
use highwater_scenario::budget::WORK_MAX;
use highwater_scenario::model::Scenario;
use highwater_scenario::{
    BranchId, Held, Place, ScriptEnd, Timeline, UserAction, UserActionKind, library,
};
use proptest::prelude::*;

/// A cluster as large as may be, for an hour.
const LARGE: &str = "scenario large\ncluster brokers=32 generation=strict fast.forward=off\n\
                     topic t rf=10 partitions=64\nwait 60min\nexpect quiet\n";

fn play(text: &str) -> Timeline {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors:?}"));
    Timeline::run(Rc::new(scenario), Settings::default()).expect("what was read fits together")
}

fn produce(name: &str) -> Command {
    Command::Produce(Produce::new(name, PartitionId(0)))
}

fn mistake(text: &str) -> String {
    Scenario::parse(text).expect_err("it asks for too much")[0].to_string()
}

#[test]
fn a_short_text_that_asks_for_much_ends_by_its_work_with_everything_so_far() {
    let mut timeline = play(LARGE);
    assert_eq!(*timeline.script_end(), ScriptEnd::TooLong { line: 4 });
    assert_eq!(timeline.expectations()[0].held, Held::NotReached);
    let work: Vec<u32> = timeline.frames().map(|frame| frame.work).collect();
    let (last, before) = work.split_last().expect("something has happened");
    assert!(WORK_MAX <= *last && before.iter().all(|work| *work < WORK_MAX));

    let (end, digest) = (timeline.len(), timeline.last().digest());
    assert_eq!(timeline.act(end, produce("late")), Err(Refusal::Full));
    assert_eq!(timeline.advance(1_000), Err(Refusal::Full));
    assert_eq!((timeline.len(), timeline.last().digest()), (end, digest), "nothing was lost");
    assert!(timeline.user_actions().is_empty());
    assert_eq!(timeline.act(100, produce("early")), Ok(101), "there is room before");
    timeline.select(BranchId(0));
    assert_eq!((timeline.len(), timeline.last().digest()), (end, digest));
}

#[test]
fn work_is_counted_the_same_whatever_was_looked_at_and_however_a_state_was_reached() {
    let mut timeline = play(library::FREE_PLAY);
    timeline.act(0, produce("a")).expect("there is room");
    timeline.act(3, produce("b")).expect("there is room");
    let work: Vec<u32> = timeline.frames().map(|frame| frame.work).collect();
    timeline.undo();
    timeline.redo();
    assert!(timeline.frames().map(|frame| frame.work).eq(work.iter().copied()));
    assert!(work.is_sorted() && 0 < work[0]);
}

#[test]
fn the_library_stays_far_inside() {
    for slug in library::slugs() {
        let scenario = Rc::new(library::scenario(slug).expect("the slug is in the library"));
        let timeline = Timeline::run(scenario, Settings::default()).expect("it fits together");
        let work = timeline.frames().last().map_or(0, |frame| frame.work);
        assert!(work < WORK_MAX / 50, "{slug}: {work}");
    }
}

#[test]
fn a_cluster_has_so_many_replicas_and_no_more() {
    let topics = |count: u32, last: u32| {
        let mut text = String::from("scenario wide\ncluster brokers=2 generation=strict\n");
        for topic in 1..count {
            text += &format!("topic t{topic} rf=2 partitions=130\n");
        }
        text + &format!("topic last partitions={last} rf=2\n")
    };
    let all = Scenario::parse(&topics(5, 130)).expect("there is room for just these");
    let most = Settings::NONE.with_replication_factor(Some(9)).with_brokers(Some(9));
    let replicas =
        |topic: &TopicConfig| topic.assignments.iter().map(|list| list.len()).sum::<usize>();
    assert_eq!(most.config(&all).topics.iter().map(replicas).sum::<usize>(), 1_300);

    let says = "a cluster has at most 1300 replicas in total: found";
    let large = LARGE.replace("rf=10", "rf=32");
    assert_eq!(mistake(&large), format!("3:26: {says} `2048`"));
    assert_eq!(mistake(&topics(6, 1)), format!("8:23: {says} `1302`"));
    // More of them than 16 bits can number.
    assert_eq!(mistake(&topics(1_100, 130)), format!("8:26: {says} `1560`"));
    let grown = topics(5, 1) + "grow last to=130\n";
    assert!(Scenario::parse(&grown).is_ok());
    let grown = grown.replace("topic last", "topic small rf=1\ntopic last");
    assert_eq!(mistake(&grown), format!("8:23: {says} `1301`"));
}

#[test]
fn a_run_has_so_many_records_and_no_more() {
    let begin = "scenario many\ncluster brokers=1 generation=strict\ntopic t rf=1\n";
    let preloads = |count: u32| {
        let line = |index| format!("preload t name=p{index}x records=1000\n");
        (0..count).map(line).collect::<String>()
    };
    let full = format!("{begin}{}", preloads(RECORDS_MAX / 1_000));
    let timeline = play(&format!("{full}produce m\nexpect quiet\n"));
    assert_eq!(*timeline.script_end(), ScriptEnd::Refused { line: 24, refusal: Refusal::Full });
    let text = format!("{begin}{}", preloads(RECORDS_MAX / 1_000 + 1));
    assert_eq!(mistake(&text), "24:29: a run has at most 20000 records: found `1000`");
}

#[test]
fn a_log_that_is_looked_at_again_and_again_counts() {
    let mut text = String::from("scenario s\ncluster brokers=1 generation=strict\ntopic t rf=1\n");
    for index in 0..20 {
        text += &format!("preload t name=p{index}x records=1000\n");
    }
    let timeline = play(&(text + &"expect log t 0 = none\n".repeat(1_000)));
    assert!(matches!(timeline.script_end(), ScriptEnd::TooLong { .. }));
    let kept = timeline.expectations().iter().filter(|known| known.found.is_some()).count();
    assert!(kept < 110, "{kept}");
}

/// Everything that can be seen of the selected branch.
fn seen(timeline: &Timeline) -> (Vec<Event>, Vec<UserAction>, Vec<u64>) {
    let states = (0..=timeline.len()).map(|position| timeline.state_at(position).digest());
    (timeline.events().cloned().collect(), timeline.user_actions().to_vec(), states.collect())
}

#[test]
fn quick_clicks_are_done_again_from_their_link() {
    let mut timeline = play(library::FREE_PLAY);
    let mut position = 0;
    for click in 0..60 {
        position = timeline.act(position, produce(&format!("m{click}"))).expect("there is room");
    }
    let mut again = play(library::FREE_PLAY);
    assert_eq!(
        again
            .repeat(&timeline.user_actions().iter().map(UserAction::to_repeat).collect::<Vec<_>>()),
        60
    );
    assert_eq!(seen(&again), seen(&timeline));
    assert_eq!(again.branches(), timeline.branches());
    assert_eq!((again.undo(), again.len()), (timeline.undo(), timeline.len()));
    assert_eq!(seen(&again), seen(&timeline));
}

#[test]
fn actions_that_go_back_in_time_are_no_link_of_ours() {
    let action = |position, name: &str| {
        (Place::Position(position), UserActionKind::Command(Rc::new(produce(name))))
    };
    let mut timeline = play(library::FREE_PLAY);
    assert_eq!(
        timeline.repeat(&[action(0, "a"), action(5, "b"), action(2, "c"), action(5, "d")]),
        2
    );
}

proptest! {
    #![proptest_config(crate::seeded(48, "proptest-regressions/budget.txt"))]

    /// Branches that are not kept whole come back as they were.
    #[test]
    fn any_branch_can_be_selected_again_and_is_what_it_was(
        acts in prop::collection::vec((0usize..90, 0u8..5, 0usize..6), 1..9)
    ) {
        let mut timeline = play(library::FREE_PLAY);
        let mut all = vec![seen(&timeline)];
        for (index, (position, what, branch)) in acts.into_iter().enumerate() {
            let before = timeline.selected();
            timeline.select(BranchId(branch % all.len()));
            let result = match what {
                0 => timeline.advance(700),
                1 => timeline.act(position, Command::Stop(BrokerId(0), Stop::Crash)),
                2 => timeline.act(position, Command::Start(BrokerId(0))),
                _ => timeline.act(position, produce(&format!("m{index}"))),
            };
            let selected = timeline.selected().0;
            if result.is_err() {
                timeline.select(before);
            } else if selected == all.len() {
                all.push(seen(&timeline));
            } else {
                all[selected] = seen(&timeline);
            }
            for (id, expected) in all.iter().enumerate() {
                timeline.select(BranchId(id));
                prop_assert_eq!(&seen(&timeline), expected);
            }
        }
    }
}

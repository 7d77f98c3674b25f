//! Conditions under which a script stops, declared before it does anything.

use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline};

fn play(script: &str) -> Timeline {
    let setup =
        "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=3 min.insync.replicas=2\n";
    let scenario = Scenario::parse(&format!("{setup}{script}")).expect("it can be read");
    Timeline::run(Rc::new(scenario), Settings::default()).expect("it fits together")
}

/// What became of the expectations, in order.
fn held(timeline: &Timeline) -> Vec<Held> {
    timeline.expectations().iter().map(|expectation| expectation.held).collect()
}

#[test]
fn what_stands_before_finally_is_passed_over() {
    let timeline = play(
        "stop if leader = none\nstop if isr = 0\nstop 2 clean\nuntil down 2\nexpect isr = 0,1\n\
         stop 1 clean\nuntil down 1\nstop 0 clean\nexpect down 0\nsay en \"too late\"\n\
         finally\nexpect up 0\nstop 0 clean\nuntil down 0\nexpect leader = none\n",
    );
    assert_eq!(timeline.script_end(), &ScriptEnd::Finished);
    assert_eq!(held(&timeline), [Held::Yes, Held::NotReached, Held::Yes, Held::Yes]);
    assert_eq!(timeline.narrations().count(), 0);
}

#[test]
fn without_finally_the_first_condition_that_holds_ends_the_script() {
    let timeline =
        play("stop if unclean-elections = 1\nstop if leo 1 = 1\nproduce m\nuntil acked m\n");
    let ScriptEnd::Stopped { line: 5, .. } = timeline.script_end() else {
        panic!("{:?}", timeline.script_end());
    };
}

/// Nothing happens between the condition and `finally`, whatever the script is at.
#[test]
fn a_script_stops_at_once() {
    let times = ["wait 20s", "steps 500", "until isr = none"].map(|way| {
        let script = format!("stop if leo 1 = 1\nproduce m\n{way}\nfinally\nsay en \"now\"\n");
        let timeline = play(&script);
        assert_eq!(timeline.script_end(), &ScriptEnd::Finished, "{way}");
        let (position, _) = timeline.narrations().next().expect("it says something");
        timeline.state_at(position).now()
    });
    assert_eq!(times, [20; 3]);
}

#[test]
fn a_condition_that_never_holds_changes_nothing() {
    let ends = ["", "stop if leader = none\n"].map(|stop| {
        let timeline = play(&format!("{stop}produce m\nwait 20s\nexpect kept m\n"));
        assert_eq!(held(&timeline), [Held::Yes]);
        timeline.last().digest()
    });
    assert_eq!(ends[0], ends[1]);
}

#[test]
fn a_change_stops_when_an_answer_is_overdue() {
    let waits = "stop if oldest-unanswered = 20s\ncut 0 1\nproduce m\nwait 1min\nfinally\n";
    let ends = "say en \"now\"\nexpect pending m\nexpect not oldest-in-flight = 0ms\n";
    let timeline = play(&format!("{waits}{ends}"));
    assert_eq!(held(&timeline), [Held::Yes, Held::Yes]);
    let (position, _) = timeline.narrations().next().expect("it says something");
    let stopped = timeline.state_at(position).now();
    assert!((20_000..20_500).contains(&stopped), "{stopped}");
}

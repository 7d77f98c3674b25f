//! Roles, waits, captions and traffic, under a text's own settings and under others.

use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::retold::as_scenario;
use highwater_scenario::roles::Role;
use highwater_scenario::{Completion, DeviationKind, Fit, Held, ScriptEnd, Timeline, library};

/// A scenario of these lines; `;` ends a line.
fn text(script: &str) -> String {
    let setup =
        "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=3 min.insync.replicas=2\n";
    format!("{setup}{}", script.replace(';', "\n"))
}

fn play(script: &str, settings: &str) -> Timeline {
    let scenario = Scenario::parse(&text(script)).unwrap();
    let written = scenario.to_string();
    assert_eq!(Scenario::parse(&written).unwrap().to_string(), written);
    Timeline::run(Rc::new(scenario), Settings::read(settings).unwrap()).unwrap()
}

#[track_caller]
fn holds(script: &str, settings: &str) -> Timeline {
    let run = play(script, settings);
    assert_eq!(run.completion(), Completion::Complete, "{:?}", run.script_end());
    assert!(run.expectations().iter().all(|it| it.held == Held::Yes), "{:?}", run.expectations());
    run
}

fn commands(script: &str, settings: &str) -> String {
    let run = holds(script, settings);
    let commands = run.executed().iter().filter_map(|done| done.action.command());
    commands.map(|command| run.model().format_command(command)).collect::<Vec<_>>().join("; ")
}

#[test]
fn roles_are_resolved_when_their_line_runs() {
    for (script, settings, expected) in [
        (
            "stop leader crash; until election-decided; stop leader crash",
            "",
            "stop 0 crash; stop 1 crash",
        ),
        ("stop follower crash; stop follower crash", "", "stop 1 crash; stop 2 crash"),
        ("stop last-follower crash; start follower", "rf=5", "stop 4 crash; start 4"),
        (
            "stop followers crash as late; stop leader crash; start late",
            "rf=2",
            "stop 1 crash; stop 0 crash; start 1",
        ),
        ("stop 2,0 crash; start all", "", "stop 2 crash; stop 0 crash; start 0; start 2"),
        ("flush all except leader,follower", "rf=4", "flush 2; flush 3"),
        ("cut all all", "", "cut 0 1; cut 0 2; cut 1 2"),
        ("reassign t = follower,follower,leader", "", "reassign = 1,2,0"),
        ("topic u partitions=2 rf=2; flush leader:u-1; expect hw u-1 followers = 0", "", "flush 1"),
        (
            "isolate leader as old; until election-decided; expect not leader = old; reconnect old",
            "",
            "cut 0 1; cut 0 2; cut 0 controller; heal 0 1; heal 0 2; heal 0 controller",
        ),
        (
            "for b in followers; restart b clean; until isr-settled; produce m; expect pending m; until acked m; end",
            "",
            "restart 1 clean; produce m; restart 2 clean; produce m-2",
        ),
    ] {
        assert_eq!(commands(script, settings), expected, "{script}");
    }
}

#[test]
fn an_unfilled_role_does_nothing_and_is_reported() {
    let run = holds("stop followers crash as late; until down late; start late", "rf=1");
    let reported: Vec<_> = run.deviations().map(|it| (it.line, it.kind.clone())).collect();
    assert_eq!(reported, [(4, DeviationKind::UnfilledRole(Role::Followers))]);
    assert_eq!(run.executed(), []);

    let run = play("produce m; stop all crash; until election-decided; expect has leader m", "");
    assert_eq!(run.expectations()[0].held, Held::No);
}

#[test]
fn numbers_are_compared_and_conditions_are_joined() {
    for (condition, held) in [
        ("hw leader > 1", true),
        ("hw 0>2", false),
        ("leo all >= 2", true),
        ("leo all < 2", false),
        ("isr <= 3", true),
        ("isr < 3", false),
        ("isr = leader,followers", true),
        ("leader = 1,0", true),
        ("not leader = 1,0", false),
        ("oldest-unanswered < 1s", true),
        ("acked m or lost m and down 0", true),
        ("lost m or acked m and down 0", false),
    ] {
        let run = play(&format!("produce m x2; until answered m; expect {condition}"), "");
        assert_eq!(run.expectations()[0].held == Held::Yes, held, "{condition}");
    }
}

#[test]
fn errors_name_place_and_cause() {
    for (script, expected) in [
        ("stop leeder crash", "did you mean `leader`?"),
        ("start late", "4:7: there is no such broker"),
        ("stop leader crsh as old;start old", "did you mean `crash`?"),
        ("stop 0 crash as leader", "4:17: this word is reserved"),
        ("topic u rf=1;stop leader crash", "leader:t-0, leader:u-0"),
        ("for b in all", "4:1: each `for` needs its `end`"),
        ("end", "4:1: each `for` needs its `end`"),
        ("for a in all;for b in all;end;end", "5:1: each `for`"),
        ("traffic 5000000/s", "1/s … 1000000/s"),
        ("until leader < 1", "4:14: unexpected input"),
        ("say en \"{leder}\" always", "did you mean `leader`?"),
    ] {
        let errors = Scenario::parse(&text(script)).unwrap_err();
        assert!(
            errors.len() == 1 && errors[0].to_string().contains(expected),
            "{script}: {}",
            errors[0]
        );
    }
}

#[test]
fn a_wait_is_given_up_promptly_and_only_under_changed_settings() {
    let script = "produce m; until refused m; start 0; stop 1 crash";
    for own in ["", "rf=3&min=2&unclean=off&acks=all&gen=elr"] {
        assert!(matches!(play(script, own).script_end(), ScriptEnd::Stuck { line: 5, .. }));
    }
    let run = play(script, "min=1");
    assert_eq!(run.completion(), Completion::Deviated);
    // Four messages of 10 ms bring the acknowledgement, after which no refusal can come.
    let deviations: Vec<_> =
        run.deviations().map(|it| (it.line, run.time_at(it.position))).collect();
    assert_eq!(deviations, [(5, 40), (6, 40)]);
    // The preferred leader comes back after five quiet minutes, which is still waited for.
    holds("restart 0 clean; until isr-settled; until leader = 0", "min=1");
}

#[test]
fn a_caption_is_shown_only_where_it_is_known_to_hold() {
    let script = r#"say en "plain {rf}"; predict leader; produce m; until answered m
        say en "on 2" if has 2 m; say en "{leader} leads {followers}" always; wait 1s
        expect leo 1 = 1; say en "copied" if expected; wait 1s; say en "two" in rf=2"#;
    for (settings, expected, questions) in [
        ("", "plain {rf}|on 2|copied", 1),
        ("rf=2", "-|0 leads 1|copied|two", 0),
        ("rf=2&min=1", "-|0 leads 1|copied|-", 0),
        ("rf=1", "-|-|-|-", 0),
    ] {
        let run = play(script, settings);
        let shown: Vec<_> =
            run.captions().map(|it| it.text.as_ref().map_or("-", |text| text.english())).collect();
        assert_eq!(
            (&*shown.join("|"), run.predictions().count()),
            (expected, questions),
            "{settings}"
        );
    }
}

#[test]
fn another_version_keeps_the_captions_only_if_the_records_fare_alike() {
    let script =
        "cut 1 2; produce m; until acked m; stop 0 crash; wait 12s; stop 1 crash; wait 12s";
    assert_eq!(play(script, "gen=strict").fit(), Fit::OtherGeneration);
    assert_eq!(play(script, "gen=hw").fit(), Fit::Changed);
}

#[test]
fn last_replica_standing_gets_down_to_one_of_five() {
    let scenario = Rc::new(library::scenario("last-replica-standing").unwrap());
    let run = Timeline::run(scenario, Settings::read("rf=5").unwrap()).unwrap();
    let state = run.state_at(run.captions().nth(2).unwrap().position);
    let running: Vec<bool> = state.brokers().iter().map(|broker| broker.is_up()).collect();
    assert_eq!(running, [true, false, false, false, false]);
}

#[test]
fn the_outcome_counts_a_loss_that_no_election_has_shown() {
    let outcome = holds("produce m x3; until acked m; stop all power-cut", "").outcome();
    assert_eq!((outcome.acknowledged, outcome.lost, outcome.ends_without_leader), (3, 3, true));
    assert_eq!(holds("produce m; until acked m; stop all crash", "").outcome().lost, 0);
    assert_eq!(holds("produce m acks=0; stop leader crash", "").outcome().lost, 1);
}

#[test]
fn the_outcome_times_an_outage() {
    let script = "produce m; until answered m; cut leader follower as f; wait 5s; heal leader f";
    let times = |settings| {
        let outcome = holds(script, settings).outcome();
        (outcome.without_writes, outcome.without_leader)
    };
    assert_eq!((times(""), times("acks=1")), ((5_000, 0), (0, 0)));
    // A crash is noticed when the session of 9 s has expired, at the controller's next check.
    let crash = holds("stop leader crash", "").outcome();
    assert!((9_000..10_200).contains(&crash.without_leader), "{crash:?}");
}

/// Acknowledged, lost, failed and duplicated records of 10 per second, written from a second before the failure.
fn traffic(failure: &str, settings: &str) -> [u64; 4] {
    let run =
        holds(&format!("traffic 10/s; wait 1s; {failure}; traffic off; until quiet"), settings);
    assert!(as_scenario(&run).is_some());
    let outcome = run.outcome();
    [outcome.acknowledged, outcome.lost, outcome.rejected + outcome.unknown, outcome.duplicated]
}

#[test]
fn traffic_retries_through_a_failover_once_and_in_order() {
    // The followers have the last record, and its acknowledgement never comes.
    let failure = "wait 25ms; stop leader crash; wait 19s";
    assert_eq!(traffic(failure, ""), [201, 0, 0, 0]);
    assert_eq!(traffic(failure, "gen=hw"), [201, 0, 0, 1]);

    let run = holds(
        "traffic 100/s; wait 1s; stop follower crash; wait 1s; stop leader crash; wait 20s; start all; until quiet",
        "",
    );
    let log = run.last().acting_leader(highwater_engine::PartitionId(0)).unwrap().log.entries();
    assert!(log.len() > 2_200 && log.iter().zip(0..).all(|(entry, id)| entry.record.0 == id));
}

#[test]
fn traffic_fails_only_after_the_delivery_timeout() {
    let outage =
        |time| traffic(&format!("stop followers clean; wait {time}; start all; wait 10s"), "");
    assert_eq!(outage("100s"), [1_111, 0, 0, 0]);
    let [acknowledged, lost, failed, _] = outage("130s");
    assert!(failed >= 100 && acknowledged >= 100, "{acknowledged} {failed}");
    assert_eq!((acknowledged + failed, lost), (1_411, 0));
}

#[test]
fn traffic_goes_on_after_a_loss_and_finds_a_new_leader() {
    let unclean =
        "wait 50ms; stop followers clean as late; wait 5s; stop leader crash; start late; wait 20s";
    assert_eq!(traffic(unclean, "min=1&unclean=on"), [261, 50, 0, 0]);
    assert_eq!(traffic("isolate leader; wait 60s", ""), [611, 0, 0, 0]);
    let [_, lost, ..] = traffic("reassign t = 1,0,2; elect preferred; wait 10s", "acks=0");
    assert!((1..=2).contains(&lost), "{lost}");
}

#[test]
fn traffic_costs_the_same_late_as_early() {
    let run = holds("traffic 10/s; wait 16min", "");
    let work = |minute: u64| run.frame(run.position_at(minute * 60_000)).unwrap().work;
    let (early, late) = (work(4) - work(3), work(14) - work(13));
    assert!(late.abs_diff(early) < early / 100, "{early} {late}");
}

#[test]
fn compacted_records_are_not_missing() {
    let script = "topic c rf=1 cleanup.policy=compact segment.records=2
        produce a to c key=k; produce b to c key=k; produce d to c key=k; until acked d; until gone a
        expect missing c = none";
    assert_eq!(holds(script, "").outcome().lost, 0);
}

#[test]
fn what_a_replaced_leader_acknowledges_is_lost_before_it_truncates() {
    let script = "produce a;wait 1s;isolate leader;until election-decided;wait 1s;\
        produce m;wait 1s;expect acked m;expect has 0 m;expect not has leader m";
    for acks in ["acks=0", "acks=1"] {
        assert_eq!(holds(script, acks).outcome().lost, 1, "{acks}");
    }
}

#[test]
fn an_unreadable_for_is_one_error() {
    let errors = Scenario::parse(&text("for b in all\u{1b}[0m;wait 1s;end")).unwrap_err();
    assert_eq!(errors.iter().map(|error| error.line).collect::<Vec<_>>(), [4]);
}

#[test]
fn an_outage_lasts_until_traffic_leaves_an_isolated_leader() {
    let outcome = holds("traffic 5/s;wait 3s;isolate leader;wait 1min", "").outcome();
    // One `request.timeout.ms`, although the election takes only one session timeout.
    assert_eq!(outcome.without_writes / 1_000, 30);
}

//! What one fault would cost: proven by runs in which it happens.

use std::rc::Rc;

use expect_test::expect;
use highwater_assessment::danger::{Fault, Trial, Until, danger, tell_windows, windows};
use highwater_assessment::plain;
use highwater_engine::command::Produce;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, Command, PartitionId, Stop};
use highwater_messages::Lang;
use highwater_protocol::{BrokerId, Generation};
use highwater_queries::answers::{FromAnswers, Request};
use highwater_queries::session::Session;
use highwater_scenario::Settings;
use highwater_scenario::link::Link;
use highwater_scenario::{BranchId, FrameCause, Timeline, library};

use super::support::{at, everywhere, positions, run, whole, written};

/// Three replicas that are all in sync, and a minimum of two.
const SAFE: &str = "\
scenario safe
cluster brokers=3 generation=elr
topic orders partitions=1 rf=3 min.insync.replicas=2
produce m1
until acked m1
produce m2
until acked m2
";

/// The position before the last time that the script gave a command.
fn before(timeline: &Timeline, command: &Command) -> usize {
    let is = |cause: &FrameCause| matches!(cause, FrameCause::Command(c) if **c == *command);
    let frames = timeline.frames().enumerate().filter(|(_, frame)| is(&frame.cause));
    frames.last().map(|(index, _)| index).expect("the script does that")
}

/// The batches that are lost in a run.
fn lost(verdicts: impl Iterator<Item = Verdict>) -> Vec<u16> {
    let batches = verdicts.filter_map(|verdict| match verdict {
        Verdict::AckedRecordLost(loss) => Some(loss.batch.0),
        _ => None,
    });
    batches.collect()
}

#[test]
fn the_fault_that_a_scenario_plays_is_found_before_it_happens() {
    let cases = [
        ("kip101-loss", Fault::Stop(BrokerId(1), Stop::Crash)),
        ("rolling-restart-hw", Fault::Stop(BrokerId(1), Stop::Clean)),
    ];
    for (slug, fault) in cases {
        let timeline = run(slug, Generation::Hw);
        let position = before(&timeline, &fault.command());
        let state = timeline.state_at(position);
        assert!(Fault::possible(&state).contains(&fault), "{slug}");
        let quiet = Trial::without_fault(&state);
        let trial = Trial::play(&state, &quiet, fault, Until::Rest);
        let played = timeline.last().verdicts().iter().map(|(_, verdict)| verdict.clone());
        let found = lost(trial.broken().map(|(_, verdict)| verdict.clone()));
        assert_eq!(found, lost(played), "{slug}");
        assert_eq!(found.len(), 1, "{slug}");
        let broker = fault.broker().expect("a broker").0;
        assert!(danger(at(&timeline, position)).endangered.contains(&broker), "{slug}");
        let ranges = windows(&timeline).ranges;
        assert!(ranges.iter().any(|(from, to)| (*from..=*to).contains(&position)), "{slug}");
    }
}

#[test]
fn what_is_foretold_comes_true_when_a_reader_does_it() {
    let mut foretold = 0;
    for (slug, generation) in [
        ("kip101-loss", Generation::Hw),
        ("kip101-loss", Generation::Kip320),
        ("rolling-restart-hw", Generation::Strict),
        ("last-replica-standing", Generation::Elr),
        ("unclean-election", Generation::Elr),
    ] {
        let mut timeline = run(slug, generation);
        for (from, to) in windows(&timeline).ranges {
            for position in [from, to] {
                let state = timeline.state_at(position);
                let quiet = Trial::without_fault(&state);
                for fault in Fault::possible(&state) {
                    let trial = Trial::play(&state, &quiet, fault, Until::Rest);
                    timeline.act(position, fault.command()).expect("it is possible");
                    if let Some(remedy) = fault.remedy() {
                        // A process that is started again by itself can't be started.
                        let _ = timeline.act(timeline.len(), remedy);
                    }
                    let of = |cluster: &Cluster| {
                        lost(cluster.verdicts().iter().map(|(_, verdict)| verdict.clone()))
                    };
                    assert_eq!(of(&trial.end), of(timeline.last()), "{slug} {position} {fault:?}");
                    foretold += usize::from(trial.is_dangerous());
                    timeline.select(BranchId(0));
                }
            }
        }
    }
    assert!(10 < foretold, "{foretold}");
}

#[test]
fn the_same_fault_is_harmless_where_the_leader_is_asked_first() {
    let timeline = run("kip101-loss", Generation::Kip101);
    let crash = Fault::Stop(BrokerId(1), Stop::Crash);
    let state = timeline.state_at(before(&timeline, &crash.command()));
    let quiet = Trial::without_fault(&state);
    assert!(!Trial::play(&state, &quiet, crash, Until::Rest).is_dangerous());
}

#[test]
fn three_in_sync_and_a_minimum_of_two_survive_any_single_fault() {
    for generation in [Generation::Strict, Generation::Elr] {
        let name = format!("generation={}", generation.name());
        let timeline = written(&SAFE.replace("generation=elr", &name));
        assert_eq!(windows(&timeline).ranges, [], "{generation}");
        let answer = danger(at(&timeline, timeline.len()));
        assert_eq!(answer.endangered, [0u8; 0]);
        assert!(plain::write(&answer).contains("No single fault now loses"), "{generation}");
    }
}

#[test]
fn what_is_lost_only_by_the_restart_is_found() {
    // The only copy: while the broker is down nobody can say that the record is gone.
    let alone = SAFE.replace("rf=3 min.insync.replicas=2", "rf=1 min.insync.replicas=1");
    let timeline = written(&alone);
    let state = timeline.state_at(timeline.len());
    let leader = state.brokers().iter().find(|broker| !broker.replicas.is_empty());
    let fault = Fault::Stop(leader.expect("a leader").id, Stop::PowerCut);
    let quiet = Trial::without_fault(&state);
    let trial = Trial::play(&state, &quiet, fault, Until::Rest);
    assert_eq!(lost(trial.broken().map(|(_, verdict)| verdict.clone())), [0, 1]);
}

/// The answer at the end of a script that follows `SAFE`.
fn danger_after(text: &str, script: &str) -> String {
    let timeline = written(&format!("{text}{script}"));
    plain::write(&danger(at(&timeline, timeline.len())))
}

#[test]
fn a_loss_that_shows_only_after_the_whole_repair_is_found() {
    let followers_crash = "stop followers crash\nwait 15s\n";
    let quorum = SAFE.replace("brokers=3", "brokers=3 controllers=3");
    let alone = quorum.replace("rf=3 min.insync.replicas=2", "rf=1");
    let traffic = format!("traffic 1/s\nwait 4500ms\n{followers_crash}");
    for (text, script) in [
        (SAFE, followers_crash),
        (SAFE, &traffic),
        (SAFE, "fail-disk followers\nwait 15s\n"),
        (&alone, "stop c1 crash\nstop c2 crash\nwait 15s\n"),
        (&alone, "cut c1 c2\ncut c1 c3\ncut c2 c3\nwait 15s\n"),
        (&alone, "cut leader controller\nwait 15s\n"),
    ] {
        let answer = danger_after(text, script);
        assert!(answer.contains("One power failure on broker"), "{script}{answer}");
        assert!(answer.contains("now would lose m1, m2"), "{script}{answer}");
    }
}

#[test]
fn an_elr_member_that_kept_its_log_is_repaired_and_elected() {
    for script in ["stop followers clean\nwait 15s\n", "freeze followers\nwait 15s\n"] {
        let answer = danger_after(SAFE, script);
        assert!(answer.contains("No single fault now loses"), "{script}{answer}");
    }
}

#[test]
fn the_worst_order_of_the_repair_counts() {
    let unclean = SAFE.replace("replicas=2", "replicas=1 unclean.leader.election.enable=true");
    let stale = "stop followers clean\nwait 15s\nproduce m3\nuntil acked m3\nflush leader\n";
    let answer = danger_after(&unclean, stale);
    assert!(answer.contains("One controlled shutdown of broker 0 now would lose m3."), "{answer}");
    assert!(answer.contains("the loss depends on which broker returns first"), "{answer}");
    let answer = danger_after(&unclean, &format!("{stale}stop leader clean\nwait 15s\n"));
    assert!(answer.contains("m3 can be lost, depending on which broker returns first"), "{answer}");
}

#[test]
fn the_order_also_counts_while_no_controller_can_replace_a_frozen_leader() {
    let combined = "controllers=3 process.roles=broker,controller generation=strict";
    let script = "stop 0 crash\nwait 15s\nfreeze 1\ncut 1 controller\nwait 15s\n";
    let answer = danger_after(&SAFE.replace("generation=elr", combined), script);
    assert!(answer.contains("One power failure on broker 2 now would lose m1, m2."), "{answer}");
}

#[test]
fn a_trial_that_ends_without_a_leader_is_undecided() {
    // The ELR keeps the former replicas, for which the controller then waits: docs/hazards.md.
    let timeline = written(&format!("{SAFE}reassign orders-0 = 0\nuntil quiet\n"));
    let answer = plain::write(&danger(at(&timeline, timeline.len())));
    assert!(answer.contains("It is not known whether a single fault now would lose"), "{answer}");
    assert!(answer.contains("orders-0 can be left without a leader"), "{answer}");
    assert!(answer.contains("crash of broker 0 | unknown |"), "{answer}");
    let found = windows(&timeline);
    assert_eq!(found.ranges.last().map(|(_, to)| *to), Some(timeline.len()));
    let told = plain::write(&tell_windows(at(&timeline, 0), &found));
    assert!(told.contains("(outcome unknown)") && !told.contains("At no point"), "{told}");
}

#[test]
fn what_is_lost_anyway_is_laid_to_no_fault() {
    // The old leader has acknowledged a record alone, and its successor is chosen already.
    let timeline = run("isolated-leader", Generation::Elr);
    let doomed = (0..timeline.len()).find(|position| {
        let quiet = Trial::without_fault(&timeline.state_at(*position));
        quiet.is_dangerous()
    });
    let answer = danger(at(&timeline, doomed.expect("a record is lost")));
    assert_eq!(answer.endangered, [0u8; 0]);
    assert!(plain::write(&answer).contains("will be lost even if nothing more goes wrong"));
}

#[test]
fn nothing_that_is_asked_changes_the_run() {
    let timeline = run("kip101-loss", Generation::Hw);
    let position = timeline.len() / 2;
    let before = timeline.state_at(position);
    let branches = timeline.branches();
    let _ = danger(at(&timeline, position));
    let _ = windows(&timeline);
    assert_eq!(timeline.state_at(position), before);
    assert_eq!(timeline.branches(), branches);
}

#[test]
fn every_state_of_the_library_can_be_asked() {
    everywhere(|name, timeline| {
        for position in positions(timeline) {
            whole(name, at(timeline, position), danger);
        }
    });
}

#[test]
fn an_answer_reads_well() {
    let timeline = run("kip101-loss", Generation::Hw);
    let position = before(&timeline, &Command::Stop(BrokerId(1), Stop::Crash));
    let text = plain::write(&danger(at(&timeline, position)));
    expect![[r#"
        What one fault would cost now

        One crash of broker 1 now would lose m2.

        2 of the 9 faults possible now would violate a guarantee.

        Results by fault
        Fault | What is lost | acks=all writes meanwhile
        controlled shutdown of broker 0 | – | accepted
        crash of broker 0 | – | accepted
        power failure on broker 0 | – | accepted
        link failure between broker 0 and the controller | – | accepted
        link failure between broker 0 and broker 1 | – | accepted
        controlled shutdown of broker 1 | – | accepted
        crash of broker 1 | m2 | accepted *
        power failure on broker 1 | m2 | accepted *
        link failure between broker 1 and the controller | – | accepted

        ## crash of broker 1

        1 record acknowledged with acks=all is lost

        m2: offset 1 · epoch 5
        Who lost it: broker 0 (truncated to its own HW)
        Last copy: broker 1

        ## power failure on broker 1

        1 record acknowledged with acks=all is lost

        m2: offset 1 · epoch 5
        Who lost it: broker 0 (truncated to its own HW)
        Last copy: nowhere

        Each fault was injected into a copy of the current state, which ran until it settled. Then every broker, controller, link and disk was repaired, and the run continued. Only in-flight writes were included. Losing a disk is not among the faults.
    "#]].assert_eq(&text);
    let text = plain::write(&tell_windows(at(&timeline, 0), &windows(&timeline)));
    expect![[r#"
        Danger windows

        In one interval of this run a single fault would have violated a guarantee.

        Danger windows
        From | To | Example fault
        40 ms | 9.115 s | power failure on broker 1

        Each fault was injected wherever the visible state changed, 4,157 steps in total.
    "#]]
    .assert_eq(&text);
}

#[test]
fn windows_belong_to_a_run_and_are_the_same_wherever_it_stands() {
    let text = library::text("kip101-loss").expect("it is there");
    let mut session = Session::new();
    let mut told = Vec::new();
    for generation in [Generation::Hw, Generation::Kip101] {
        let settings = &Settings::of_generation(generation).write();
        let fingerprint = run("kip101-loss", generation).fingerprint();
        let message = Request::Run {
            lang: Lang::En,
            settings: settings.to_owned(),
            actions: String::new(),
            fingerprint,
            scenario: text.to_owned(),
        };
        assert_eq!(session.respond(&message), Ok(FromAnswers::Ready));
        let expected = windows(&run("kip101-loss", generation)).ranges;
        for position in [0, 20] {
            let reply = session.respond(&Request::Ask { position, question: "windows".to_owned() });
            let Ok(FromAnswers::Answered(answered)) = reply else { panic!("{reply:?}") };
            assert_eq!(answered.windows, expected, "{generation} at {position}");
        }
        told.push(expected);
    }
    assert_ne!(told[0], told[1], "the second run has windows of its own");
}

#[test]
fn what_a_reader_wrote_to_the_only_broker_is_in_danger() {
    let scenario = library::text("hw-gate").expect("it is there");
    let mut link = Link::read("hw-gate?brokers=1");
    let played = library::scenario("hw-gate").map(|scenario| link.play(Rc::new(scenario)));
    let (mut timeline, _) = played.expect("it is there").expect("it fits together");
    let write = Command::Produce(Produce::new("m9", PartitionId(0)));
    timeline.act(timeline.len(), write).expect("it runs");
    let mut session = Session::new();
    let made = session.respond(&Request::Run {
        lang: Lang::En,
        settings: timeline.settings().write(),
        actions: timeline.model().format_user_actions(timeline.user_actions()),
        fingerprint: timeline.fingerprint(),
        scenario: scenario.to_owned(),
    });
    assert_eq!(made, Ok(FromAnswers::Ready));
    let asked = Request::Ask { position: timeline.len(), question: "danger".to_owned() };
    let reply = session.respond(&asked);
    let Ok(FromAnswers::Answered(answered)) = reply else { panic!("{reply:?}") };
    assert_eq!(answered.endangered, [1], "{}", answered.html);
    assert!(answered.html.contains("m9"), "{}", answered.html);
}

#[test]
fn a_trial_waits_for_a_copy_of_hours() {
    let timeline = run("second-disk-in-rebuild", Generation::Elr);
    let trial = Trial::without_fault(&timeline.state_at(timeline.position_at(40_000)));
    assert!(trial.rested && trial.end.now() > 10_000_000);
}

mod large {
    use super::*;

    #[test]
    fn windows_of_the_library_cost_few_steps() {
        everywhere(|name, timeline| {
            let found = windows(timeline);
            // This long run has a quorum and four replicas, which each trial restarts in several orders.
            let limit =
                if name.starts_with("sites-cut-then-lost") { found.steps_max } else { 400_000 };
            if timeline.last().has_sizes() {
                // Minutes of traffic have too many positions, so the search can end at its limit, and then says so.
                assert!(found.until == timeline.len() || found.steps_max <= found.steps, "{name}");
                assert!(found.steps < 2 * found.steps_max, "{name}: {}", found.steps);
            } else {
                assert!(found.steps < limit, "{name}: {}", found.steps);
                assert_eq!(found.until, timeline.len(), "{name}");
            }
            for pair in found.ranges.windows(2) {
                assert!(pair[0].1 < pair[1].0, "{name}: {pair:?}");
            }
            assert!(found.ranges.iter().all(|(from, to)| from <= to && *to <= timeline.len()));
            whole(name, at(timeline, 0), |moment| tell_windows(moment, &found));
        });
        assert!(!library::ENTRIES.is_empty());
    }
}

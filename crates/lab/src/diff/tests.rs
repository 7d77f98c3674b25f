//! The generator, the predictions and the shrinker, with a second engine in place of a cluster.

use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline};

use super::case::Case;
use super::confirm;
use super::generate::generate;
use super::predict::{FullCheck, Prediction};
use super::shrink::shrink;
use super::trial::{Verdict, verdict_of};
use crate::play::LineEnd;

fn case(steps: &[&str]) -> Case {
    let setup = "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=3 min.insync.replicas=2";
    Case { steps: [&[setup], steps].concat().into_iter().map(str::to_owned).collect() }
}

/// The step at which a script first fails in the engine.
fn failing_step(script: &str) -> Option<usize> {
    let run =
        Timeline::run_strict(Rc::new(Scenario::parse(script).unwrap()), Settings::NONE).unwrap();
    let failed = run.expectations().iter().find(|it| it.held == Held::No).map(|it| it.line);
    let stuck = match run.script_end() {
        ScriptEnd::Finished => None,
        ScriptEnd::Stuck { line, .. } => Some(*line),
        end => panic!("{end:?}\n{script}"),
    };
    failed.or(stuck).map(|line| Case::step_of(script, line))
}

/// Stands for a cluster that has no eligible leader replicas.
fn without_elr(prediction: &Prediction) -> Option<usize> {
    failing_step(&prediction.script(FullCheck::EveryStep).replace("=elr", "=strict"))
}

#[test]
fn generated_cases_parse_and_cover_faults_clients_and_settings() {
    let texts: Vec<String> = (0..100).map(|seed| generate(seed).to_string()).collect();
    for text in &texts {
        assert_eq!(Scenario::parse(text).err(), None, "{text}");
    }
    assert_eq!(generate(7).to_string(), texts[7]);
    for part in [
        "power-cut",
        "heal 0 1",
        "reassign",
        "acks=0",
        "acks=1",
        "idempotence on",
        "abort tx",
        "commit=auto",
        "stop g1 crash",
        "election.enable=true",
        "elr=off",
        "kafka=2.8 metadata=zookeeper",
        "kafka=3.9 metadata=kraft",
        "stop c1 crash",
        "cut c1 c2",
        "client.rack=b",
        "cancel reassignment",
    ] {
        assert!(texts.iter().any(|text| text.contains(part)), "no case has `{part}`");
    }
}

#[test]
fn a_generated_script_holds_and_can_be_read_back() {
    for seed in 0..5 {
        let prediction = Prediction::of_valid_steps(generate(seed)).unwrap();
        let script = prediction.script(FullCheck::LastStep);
        assert!(prediction.case.steps.len() > 6, "{script}");
        assert_eq!(failing_step(&script), None, "{script}");
        assert_eq!(Case::read(&script), prediction.case);
        assert_eq!(
            Case::read(&format!("\u{feff}{}", script.replace('\n', "\r\n"))),
            prediction.case
        );
    }
}

#[test]
fn a_script_waits_for_changes_and_expects_the_rest() {
    let prediction = Prediction::of(&case(&["produce a", "stop 0 crash"])).unwrap();
    let script = prediction.script(FullCheck::EveryStep);
    let (before, after) = script.split_once("stop 0 crash").unwrap();
    assert!(before.contains("until acked a") && before.contains("expect leader = 0"), "{script}");
    assert!(after.contains("expect acked a") && after.contains("until leader = 1"), "{script}");
}

#[test]
fn invalid_and_timing_dependent_steps_are_rejected() {
    for (step, reason) in [
        ("start 0", "broker 0 is running already"),
        ("elect preferred t", "the controller rejects it"),
        ("produce a\nwait 8ms\nstop 0 crash", "depends on timing"),
    ] {
        let rejection = Prediction::of(&case(&["produce z", step, "flush 1"])).err().expect(step);
        assert!(rejection.step == 2 && rejection.reason.contains(reason), "{rejection:?}");
    }
}

#[test]
fn shrinking_keeps_only_the_steps_that_the_difference_needs() {
    let large = case(&[
        "produce a",
        "stop 0 clean",
        "start 0",
        "stop 1 crash",
        "produce b",
        "stop 2 clean",
    ]);
    assert_eq!(without_elr(&Prediction::of(&large).unwrap()), Some(6));
    assert_eq!(shrink(large.clone(), 20, without_elr), case(&["stop 1 crash", "stop 2 clean"]));

    let mut runs = 0;
    let unchanged = shrink(large.clone(), 2, |_| {
        runs += 1;
        None
    });
    assert_eq!((unchanged, runs), (large, 2));
}

#[test]
fn a_line_that_was_not_observed_is_no_agreement() {
    let verdict = |end| verdict_of("setup\n\nexpect not read a\n", &[(3, end)]);
    assert_eq!(verdict(LineEnd::Holds), Verdict::Agreed);
    assert!(matches!(verdict(LineEnd::Hidden), Verdict::NotComparable(_)));
    let Verdict::Differed(found) = verdict(LineEnd::Differs(String::new())) else { panic!() };
    assert_eq!((found.step, &*found.kind), (1, "read"));
}

#[test]
fn a_difference_stands_unless_a_second_run_agrees() {
    let prediction = Prediction::of(&case(&[])).unwrap();
    let differed = verdict_of("until acked a", &[(1, LineEnd::Stuck(String::new()))]);
    let then = |second| {
        let mut verdicts = vec![second, differed.clone()];
        confirm(&prediction, |_| verdicts.pop().unwrap())
    };
    assert_eq!(then(differed.clone()), differed);
    assert_eq!(then(Verdict::NotComparable(String::new())), differed);
    assert!(matches!(then(Verdict::Agreed), Verdict::NotComparable(_)));
}

#[test]
fn line_endings_and_encodings_do_not_change_a_case() {
    let text = "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=3\n\nproduce m\n";
    let file = std::env::temp_dir().join(format!("highwater-lab-{}.hw", std::process::id()));
    let utf16 = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [text.replace('\n', "\r").into_bytes(), text.replace('\n', "\r\n").into(), utf16] {
        std::fs::write(&file, bytes).unwrap();
        let case = super::read(&file);
        std::fs::remove_file(&file).unwrap();
        assert_eq!(case.unwrap(), Case::read(text));
    }
}

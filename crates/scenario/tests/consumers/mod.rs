//! Consumers and groups: small scenarios whose expectations are Kafka's behavior, and properties of random runs.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::rc::Rc;

use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline};
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

fn play(text: &str) -> Timeline {
    let scenario = Rc::new(Scenario::parse(text).expect(text));
    Timeline::run_strict(scenario, Settings::default()).expect(text)
}

/// What went differently than the text says.
fn failures(text: &str) -> Vec<String> {
    let run = play(text);
    let failed = run.expectations().iter().filter(|one| one.held != Held::Yes);
    let mut failures: Vec<_> = failed.map(|one| format!("{one:?}")).collect();
    if *run.script_end() != ScriptEnd::Finished || run.expectations().is_empty() {
        failures.push(format!("{:?}", run.script_end()));
    }
    failures.iter().map(|failure| format!("{}: {failure}", run.model().slug())).collect()
}

fn cases() -> Vec<String> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/consumers/cases");
    let files = Vec::from_iter(fs::read_dir(folder).expect(folder).flatten());
    assert!(files.len() >= 25);
    files.iter().map(|file| fs::read_to_string(file.path()).expect(folder)).collect()
}

#[test]
fn every_case_holds() {
    let failures: Vec<_> = cases().iter().flat_map(|text| failures(text)).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn rejected_commits_do_not_fill_the_run() {
    let run = play(include_str!("cases/rejected-commit.hw"));
    assert!(run.last().ledger().batch_count() < 10);
}

#[test]
fn old_brokers_call_a_record_without_a_key_corrupt() {
    let run = play(include_str!("cases/old-groups.hw"));
    let (_, batch) = run.last().ledger().batches().next().expect("k");
    assert_eq!(format!("{:?}", batch.outcome), "Refused(CorruptMessage)");
}

#[test]
fn every_case_plays_the_same_after_formatting() {
    for text in cases() {
        let run = play(&text);
        let formatted = run.model().to_string();
        assert_eq!(play(&formatted).fingerprint(), run.fingerprint(), "{formatted}");
        assert_eq!(failures(&formatted), [""; 0]);
    }
}

const SETUP: &str =
    "scenario x\ncluster brokers=1 generation=elr\ntopic t rf=1\ngroup t consumers=1\n";

#[test]
fn impossible_commands_are_refused_with_their_cause() {
    for (lines, cause) in [
        ("add-group a t members=g1", "consumer g1 belongs to another group"),
        (
            "add-group a t members=g2\nadd-group b t members=g2",
            "consumer g2 belongs to another group",
        ),
        ("app resume-at=1", "resume-at must be less than the group's queue"),
        ("snapshot load", "no snapshot was taken"),
        ("seek to snapshot", "no snapshot was taken"),
        ("pause g2", "the partition is not assigned to the consumer"),
        ("stop g1 crash\nseek to 0", "the partition is not assigned to the consumer"),
        ("stop 0 crash\nsnapshot take", "a partition has no leader"),
    ] {
        let run = play(&format!("{SETUP}{lines}"));
        let ScriptEnd::Refused { refusal, .. } = run.script_end() else { panic!("{lines}") };
        assert_eq!(refusal.message(&NodeIds::default()), cause);
    }
}

#[test]
fn mistakes_are_reported_at_their_word() {
    for (line, word) in [
        ("add-group a t members=g2,g2", "g2"),
        ("add-group a t members=g2 consumers=1", "consumers"),
        ("app inbox=yes", "yes"),
        ("app inbox=true group=nobody", "nobody"),
        ("expect group nobody lag = 0", "nobody"),
        ("publish e to t-0,t-0", "t-0"),
        ("seek to nowhere", "nowhere"),
        ("set t retention.ms=-2", "-2"),
    ] {
        let errors = Scenario::parse(&format!("{SETUP}{line}")).expect_err(line);
        let places: Vec<_> = errors.iter().map(|it| (it.line, it.column as usize - 1)).collect();
        assert_eq!(places, [(5, line.rfind(word).expect(word))], "{line}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(26), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn an_inbox_applies_each_record_once_whatever_the_members_do(
        settings in select(&["", "partition.assignment.strategy=cooperative-sticky", "group.protocol=consumer"]),
        rounds in prop::collection::vec((0..2, 0..5_000, select(&[
            "stop g1 crash\nstart g1",
            "stop g2 clean\nwait 4s\nstart g2",
            "stop g3 crash\nstart g3",
            "cut all g1\nwait 9s\nheal all g1",
            "slow g2 12s",
            "app drain-on-revoke=true",
            "app discard-late=true",
            "app resume-at=1",
        ])), 2..8),
    ) {
        let settings = format!("each=2s workers=2 queue=3 session.timeout.ms=6000 auto.offset.reset=earliest {settings}");
        let mut text = format!(
            "scenario inbox\ncluster brokers=1 generation=elr\ntopic t partitions=2 rf=1\ngroup t consumers=2 {settings}\n\
             add-group other t members=g3 {settings}\napp inbox=true\napp inbox=true group=other\n"
        );
        for (name, (partition, wait, lines)) in ('a'..).zip(rounds) {
            writeln!(text, "produce {name} x3 to t-{partition}\nwait {wait}ms\n{lines}")?;
        }
        text.push_str("until quiet\nexpect drained t\nexpect reconciled t\n");
        prop_assert_eq!(failures(&text), [""; 0], "{}", text);
    }

    // Not with cooperative-sticky: it keeps fetching during a rebalance, and revokes without another commit.
    #[test]
    fn a_clean_restart_with_auto_commit_neither_skips_nor_repeats(
        settings in select(&["", "static=true", "partition.assignment.strategy=sticky", "group.protocol=consumer"]),
        reset in select(&["earliest", "latest"]),
        each in select(&[0, 30, 900]),
        rounds in prop::collection::vec((1..=2, 0..2, 2..5, 0..7_000, select(&[0, 20, 4_000])), 1..5),
    ) {
        let mut text = format!(
            "scenario restart\ncluster brokers=2 generation=elr\ntopic t partitions=2 rf=2\n\
             group t consumers=2 commit=auto each={each}ms auto.offset.reset={reset} {settings}\n"
        );
        for (name, (member, partition, count, up, down)) in ('a'..).zip(rounds) {
            writeln!(text, "produce {name} x{count} to t-{partition}\nwait {up}ms")?;
            writeln!(text, "stop g{member} clean\nproduce late{name} to t-{}", 1 - partition)?;
            writeln!(text, "wait {down}ms\nstart g{member}")?;
        }
        text.push_str("until quiet\n");
        for partition in ["t-0", "t-1"] {
            writeln!(text, "expect undone {partition} = none\nexpect redone {partition} = none")?;
        }
        prop_assert_eq!(failures(&text), [""; 0], "{}", text);
    }
}

#[test]
fn a_commit_that_is_retried_many_times_keeps_short_and_distinct_names() {
    let setup =
        "brokers=3;topic t rf=1;topic __consumer_offsets rf=3;group t consumers=1 commit=after";
    let replicas = "assign t-0 = 2;assign __consumer_offsets-0 = 0,1,2";
    let script = "wait 5s;cut 1 controller;stop 0 clean;produce a;wait 20s;heal 1 controller";
    let run = crate::capacity::play(&format!("{setup};{replicas};{script}"));
    let ledger = run.last().ledger();
    let names = BTreeSet::from_iter(ledger.batches().map(|(_, it)| ledger.record_name(it.first)));
    assert_eq!(names.len(), ledger.batches().count());
    assert!(names.len() > 300 && names.iter().all(|it| it.len() < 110), "{}", names.len());
}

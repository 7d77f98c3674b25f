//! The library at every position of the sliders. Expected outcomes follow from Kafka's rules, which each test states.

use std::rc::Rc;

use highwater_engine::{Fact, PartitionId};
use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Completion, Fit, RunOutcome, ScriptEnd, Timeline, library};
use highwater_test_support::{at_least, sample};
use rayon::prelude::*;

fn sweep(scenario: Scenario, base: &str) -> impl Iterator<Item = (Position, Timeline)> {
    let (scenario, base) = (Rc::new(scenario), Settings::read(base).unwrap());
    Position::all().map(move |at| {
        (at, Timeline::run(Rc::clone(&scenario), at.apply(&scenario, &base)).unwrap())
    })
}

fn assert_library_completes(base: &str) {
    let runs = sample(library::slugs()).into_par_iter().map(|slug| {
        let (mut runs, mut incomplete) = (0, Vec::new());
        for (at, run) in sweep(library::scenario(slug).unwrap(), base) {
            runs += 1;
            let (end, id) = (run.last(), highwater_engine::PartitionId(0));
            let log = end
                .acting_leader(id)
                .filter(|_| !end.is_under_min_isr(id))
                .map(|leader| &leader.log);
            if log.is_some_and(|log| log.high_watermark() < log.end()) {
                incomplete
                    .push(format!("{slug} ends before the last line is committed {base} {at:?}"));
            }
            if run.completion() != Completion::Complete {
                let line = run.deviations().find(|it| it.is_fallback()).map(|it| it.line);
                incomplete
                    .push(format!("{slug} line {line:?} {base} {at:?} {:?}", run.script_end()));
            }
        }
        assert!(incomplete.is_empty(), "\n{}", incomplete.join("\n"));
        runs
    });
    assert!(runs.sum::<usize>() >= at_least(3_600));
}

#[test]
fn the_library_plays_at_every_position_without_giving_up_a_line() {
    assert_library_completes("");
}

#[test]
fn and_with_acks_1() {
    assert_library_completes("acks=1");
}

#[test]
fn and_under_the_oldest_and_the_newest_kafka() {
    for generation in [Generation::Hw, Generation::Elr] {
        assert_library_completes(&format!("gen={generation}"));
    }
}

/// The released library names brokers by id and waits for one outcome, as other people's texts do.
#[test]
fn texts_with_fixed_numbers_reach_their_end() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../stored-data/fdaeafd/scenarios");
    let mut files = Vec::from_iter(std::fs::read_dir(folder).unwrap().map(|it| it.unwrap().path()));
    files.sort();
    let mut deviated = 0;
    for file in sample(files) {
        let scenario = Scenario::parse(&std::fs::read_to_string(file).unwrap()).unwrap();
        let slug = scenario.slug().to_owned();
        // These two stay down for 9 s and wait for a loss. Their release's session is 6 s, so the
        // follower leaves the ISR and fetches the record again.
        let stuck_at = match &*slug {
            "kip101-loss" => Some(46),
            "s1-loss" => Some(25),
            _ => None,
        };
        for (at, run) in sweep(scenario, "") {
            if let Some(expected) = stuck_at.filter(|_| run.fit() == Fit::Authored) {
                assert!(
                    matches!(run.script_end(), ScriptEnd::Stuck { line, .. } if *line == expected),
                    "{slug}"
                );
                assert_eq!(run.outcome().lost, 0, "{slug}");
            } else {
                assert_eq!(*run.script_end(), ScriptEnd::Finished, "{slug} {at:?}");
            }
            assert!(run.fit() == Fit::Authored || run.narrations().count() == 0, "{slug} {at:?}");
            deviated += usize::from(run.completion() == Completion::Deviated);
        }
    }
    assert!(deviated > at_least(1_000), "{deviated}");
}

#[track_caller]
fn assert_grid(link: &str, count: fn(RunOutcome) -> u64, expected: impl Fn(Position) -> u64) {
    let (slug, base) = link.split_once('?').unwrap_or((link, ""));
    for (at, run) in sweep(library::scenario(slug).unwrap(), base) {
        assert_eq!(count(run.outcome()), expected(at), "{link} {at:?}");
    }
}

#[track_caller]
fn loses_one(link: &str, when: fn(Position) -> bool) {
    assert_grid(link, |outcome| outcome.lost, |at| when(at).into());
}

#[track_caller]
fn rejects(link: &str, count: fn(Position) -> u64) {
    assert_grid(link, |outcome| outcome.rejected, count);
}

/// The leader alone acknowledges only with a minimum of 1, or acks=1. Only unclean election lets a stale follower lead.
#[test]
fn wait_or_lose() {
    loses_one("wait-or-lose", |at| at.rf >= 2 && at.min_isr == 1 && at.unclean);
    loses_one("wait-or-lose?acks=1", |at| at.rf >= 2 && at.unclean);
    rejects("wait-or-lose", |at| (at.min_isr >= 2).into());
}

/// Before 0.11 a third replica truncates to its high watermark and is elected. With fewer, nobody is left to elect.
#[test]
fn two_crashes() {
    loses_one("two-crashes", |at| at.rf >= 3);
    loses_one("two-crashes?gen=kip101", |_| false);
    assert_grid("two-crashes", |outcome| outcome.went_offline.into(), |at| (at.rf <= 2).into());
}

/// One write finds all but one replica in the ISR, and one the leader alone.
#[test]
fn acks_min_isr() {
    rejects("acks-min-isr", |at| {
        u64::from(at.rf >= 2 && at.min_isr == at.rf) + u64::from(at.min_isr >= 2)
    });
    rejects("acks-min-isr?acks=1", |_| 0);
    loses_one("acks-min-isr", |_| false);
}

/// With one replica down, writes stop exactly if the minimum asks for all of them.
#[test]
fn one_broker_down() {
    rejects("min-equals-rf", |at| (at.rf >= 2 && at.min_isr == at.rf).into());
    rejects("clean-failover", |at| (at.min_isr == at.rf).into());
    loses_one("clean-failover", |_| false);
    rejects("no-spare-replica", |at| if at.min_isr == at.rf { u64::from(at.rf.min(2)) } else { 0 });
}

/// A record that only the leader's page cache has does not survive a power cut.
#[test]
fn acks_all_alone() {
    loses_one("acks-all-alone", |at| at.min_isr == 1);
    rejects("acks-all-alone", |at| (at.min_isr >= 2).into());
}

/// No setting flushes. One running copy is enough, and none is not.
#[test]
fn power_cuts() {
    loses_one("fsync-less-all", |_| true);
    loses_one("page-cache", |_| false);
}

/// The ELR keeps a follower only if its leaving takes the ISR below the minimum, and unclean election does not wait for it.
#[test]
fn last_replica_standing() {
    loses_one("last-replica-standing", |at| at.min_isr == 1 || at.unclean);
    loses_one("last-replica-standing?gen=strict", |_| true);
}

/// What a leader acknowledges with acks=1 while it is cut off is lost as soon as another replica leads.
#[test]
fn acks_1_at_a_leader_that_is_replaced() {
    loses_one("uncommitted-tail", |at| at.rf >= 2);
    loses_one("isolated-leader", |at| at.rf >= 2);
    loses_one("isr-without-record?acks=1", |at| at.rf >= 2);
    loses_one("isr-without-record", |_| false);
}

/// A write without the old leader needs a minimum below the replication factor; electing the old leader then loses it.
#[test]
fn longest_log() {
    loses_one("longest-log", |at| at.min_isr < at.rf && at.unclean);
}

/// An operator forces the election, so the switch does not matter.
#[test]
fn forced_unclean_elections() {
    loses_one("unclean-election", |at| at.rf >= 2 && at.min_isr == 1);
    loses_one("divergence-200", |at| at.rf >= 2 && at.min_isr == 1);
}

/// A retry is recognized only from an idempotent producer, which needs acks=all and 0.11.
#[test]
fn ack_lost() {
    for (link, duplicates) in [("ack-lost", 0), ("ack-lost?acks=1", 1), ("ack-lost?gen=hw", 1)] {
        assert_grid(link, |outcome| outcome.duplicated, |_| duplicates);
        assert_grid(link, |outcome| outcome.unknown, |_| 1);
    }
}

/// A zone without the leader would make too few replicas look sufficient.
#[test]
fn a_lost_zone_has_the_leader_at_every_position() {
    let playground =
        Scenario::parse(highwater_scenario::failures::text("zone-lost").unwrap()).unwrap();
    for scenario in ["two-zones", "three-zones"]
        .map(|slug| library::scenario(slug).unwrap())
        .into_iter()
        .chain([playground])
    {
        for (at, run) in sweep(scenario, "") {
            let leader = run.state_at(0).registration(PartitionId(0)).unwrap().leader;
            let has_stopped = run.events().any(
                |it| matches!(it.fact, Fact::Stopped { broker, .. } if Some(broker) == leader),
            );
            assert!(has_stopped, "{} {at:?}", run.model().slug());
        }
    }
}

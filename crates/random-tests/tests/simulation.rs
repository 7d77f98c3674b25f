//! The simulation on fixed seeds, on the bugs of old Kafka releases, and on what it has found before.

use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::rc::Rc;

use highwater_engine::verdict::{LostBy, Verdict};
use highwater_protocol::Generation;
use highwater_protocol::produce::Acks;
use highwater_random_tests::{Faults, Property, Simulation, find_historical_bug};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline};
use highwater_test_support::{runs_all, sample};
use rayon::prelude::*;

#[test]
fn fixed_seeds_pass_and_reach_every_command_and_event() {
    let missing_in = |seeds: Range<u64>| {
        let mut simulation = Simulation::default();
        // The kind of a run follows from its seed's remainders, so a sample has consecutive seeds.
        for seed in seeds.take(highwater_test_support::seeds(450)) {
            if let Err(found) = simulation.run(seed) {
                panic!("seed {seed} failed:\n{}", simulation.shrink(found));
            }
        }
        for rare in [
            include_str!("regressions/overtaken-inside-a-record.hw"),
            include_str!("regressions/remote-segments-forgotten.hw"),
            include_str!("regressions/voter-misses-no-op-records.hw"),
            include_str!("regressions/slowed-producer-fails-over.hw"),
        ] {
            simulation.run_text(rare).unwrap_or_else(|found| panic!("{found}"));
        }
        let losses = &simulation.coverage.losses;
        assert!(!runs_all() || losses.percent_of_acks_all() >= 75, "{losses}");
        BTreeSet::from_iter(simulation.coverage.missing())
    };
    let missing =
        [150..600, 750..1_200].into_par_iter().map(missing_in).reduce_with(|a, b| &a & &b);
    // Only all seeds together reach the rare events.
    if runs_all() {
        assert_eq!(missing, Some(BTreeSet::new()), "never reached");
    }
}

/// The excuses after the leader, as the last member of the ISR, loses power and with it one of two records.
fn excuses_after_power_cut(version: &str, follower_stop: &str) -> Vec<String> {
    let text = format!(
        "scenario s\ncluster {version} brokers=2\ntopic t rf=2 min.insync.replicas=2\npreload t-0 name=old\n\
         produce new\nwait 100ms\nstop 1 {follower_stop}\nwait 12s\nstop 0 power-cut\nwait 12s\n"
    );
    let mut simulation = Simulation::default();
    simulation.run_text(&text).unwrap_or_else(|found| panic!("{found}"));
    simulation
        .coverage
        .losses
        .to_string()
        .lines()
        .skip(1)
        .map(|line| line.trim().to_owned())
        .collect()
}

#[test]
fn a_power_cut_excuses_only_the_records_that_kafka_does_not_guarantee() {
    assert_eq!(excuses_after_power_cut("kafka=4.4", "clean"), [""; 0]);
    assert_eq!(excuses_after_power_cut("kafka=4.4", "crash"), ["1 excused: NoEligibleReplica"]);
    assert_eq!(excuses_after_power_cut("kafka=3.9", "clean"), ["1 excused: LastReplicaStanding"]);
}

fn play(text: &str) -> Timeline {
    let run = Timeline::run_strict(Rc::new(Scenario::parse(text).expect(text)), Settings::NONE)
        .expect(text);
    assert_eq!(*run.script_end(), ScriptEnd::Finished, "{text}");
    run
}

fn outcomes(run: &Timeline) -> Vec<Held> {
    run.expectations().iter().map(|expectation| expectation.held).collect()
}

/// Finds a bug, checks that the printed scenario is short and reproduces it, and that `kip320` does not have it.
fn find(generation: Generation, property: Property, faults: Faults) -> String {
    let found =
        find_historical_bug(generation, property, faults, 0..5_000).expect("a seed finds it");
    let text = found.to_string();
    assert_eq!(found.failure.property, property, "{text}");
    assert!(text.lines().count() <= 40, "{text}");
    let fixed = text.replace(&format!("generation={generation}"), "generation=kip320");
    if let Err(found) = Simulation::default().replay(&fixed) {
        panic!("{found}");
    }
    assert_eq!(outcomes(&play(&text)), [Held::No], "{text}");
    text
}

/// How records that were acknowledged with `acks=all` were lost.
fn losses(run: &Timeline) -> Vec<LostBy> {
    let verdicts = run.last().verdicts().iter();
    let lost = verdicts.filter_map(|(_, verdict)| match verdict {
        Verdict::AckedRecordLost(loss) if loss.acks == Acks::All => Some(loss.by),
        _ => None,
    });
    lost.collect()
}

/// Plays the script of a run in another generation.
fn play_in(generation: Generation, text: &str) -> Timeline {
    let written = text.split_whitespace().find(|word| word.starts_with("generation=")).expect(text);
    play(&text.replace(written, &format!("generation={generation}")))
}

#[test]
fn kafka_0_10_diverges_although_no_disk_loses_data() {
    let text = find(Generation::Hw, Property::NoDivergence, Faults::Survivable);
    assert!(play(&text).outcome().diverged, "{text}");
}

#[test]
fn what_was_found_stays_fixed() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/regressions");
    let mut files: Vec<_> = fs::read_dir(folder).expect(folder).flatten().collect();
    files.sort_by_key(fs::DirEntry::path);
    assert!(!files.is_empty());
    sample(files).par_iter().for_each(|file| {
        let text = fs::read_to_string(file.path()).expect(folder);
        if let Err(found) = Simulation::default().replay(&text) {
            panic!("{found}");
        }
        assert!(outcomes(&play(&text)).iter().all(|held| *held == Held::Yes), "{text}");
    });
}

mod large {
    use super::*;

    /// After two quick failovers a follower keeps another record than its leader. The leader acknowledges its own to an
    /// idempotent producer's retry, and then the follower is elected.
    #[test]
    fn kafka_0_11_diverges_and_loses_an_acknowledged_record_that_kip_279_keeps() {
        let text = find(Generation::Kip101, Property::NoLoss, Faults::Failovers);
        let (old, fixed) = (play(&text), play_in(Generation::Kip279, &text));
        assert!(old.outcome().diverged, "{text}");
        assert!(matches!(losses(&old)[..], [LostBy::NeverHad(_)]), "{text}");
        assert!(!fixed.outcome().diverged, "{text}");
        assert_eq!(losses(&fixed), [], "{text}");
    }

    #[test]
    fn kafka_0_10_truncates_an_acknowledged_record_that_kip_101_keeps() {
        let text = find(Generation::Hw, Property::NoLoss, Faults::Survivable);
        assert!(matches!(losses(&play(&text))[..], [LostBy::Removal(..), ..]), "{text}");
        assert_eq!(losses(&play_in(Generation::Kip101, &text)), [], "{text}");
    }

    #[test]
    fn kafka_2_0_still_diverges() {
        let text = find(Generation::Kip279, Property::NoDivergence, Faults::Failovers);
        assert!(play(&text).outcome().diverged, "{text}");
    }
}

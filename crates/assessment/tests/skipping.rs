//! Skipping time changes no assessment, in any pair of features. `SKIPPING_SEEDS=20` tries more scripts.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Measure, Unit};
use highwater_engine::capacity::FastForward;
use highwater_engine::digest::StableHasher;
use highwater_engine::traffic::RECORD_SIZE;
use highwater_scenario::model::Scenario;
use highwater_scenario::{ScriptEnd, Settings, Timeline};
use rayon::prelude::*;

/// Bytes per second.
const RATE: u64 = 2_000_000;
const SEGMENT: u64 = 50_000_000;
const PARTITIONS_MAX: u64 = 2;

/// A feature is a list of settings for a line, and of statements at the `start` and the `end` of its fault.
const FEATURES: &[&[(&str, &str)]] = &[
    &[("topic", "retention.ms=400000")],
    &[("topic", "retention.bytes=500MB")],
    &[
        ("topic", "retention.ms=400000 segment.ms=15000"),
        ("preload", "name=old size=600MB over=5min"),
    ],
    &[("topic", "remote.storage.enable=true local.retention.ms=300000")],
    &[
        ("topic", "remote.storage.enable=true local.retention.ms=300000"),
        ("start", "stop remote-storage"),
        ("end", "start remote-storage"),
    ],
    &[("group", "consumers=1")],
    &[
        ("group", "consumers=1 commit=auto auto.offset.reset=earliest"),
        ("start", "stop g1 crash"),
        ("end", "start g1"),
    ],
    &[("mirror", "sync.group.offsets.enabled=true"), ("last", "stop source crash;failover")],
    &[("mirror", ""), ("start", "stop mirror crash"), ("end", "start mirror")],
    &[
        ("mirror", "link.speed=6MB/s"),
        ("start", "cut mirror source"),
        ("end", "heal mirror source"),
    ],
    &[("mirror", "link.delay.ms=50")],
    &[("mirror", ""), ("start", "target stop 1 crash"), ("end", "target start 1")],
    &[
        ("cluster", "network.speed=12MB/s"),
        ("start", "stop 2 crash;replace-disk 2"),
        ("end", "start 2"),
    ],
    &[("traffic", "producers=1"), ("start", "disk-speed 1 1MB/s"), ("end", "disk-speed 1 off")],
    &[("group", "consumers=1"), ("start", "slow g1 1ms"), ("end", "slow g1 0ms")],
    &[
        ("traffic", "producers=1 keys=20"),
        ("start", "set t min.insync.replicas=3;cut 0 1"),
        ("end", "heal 0 1"),
    ],
];

fn script(features: [usize; 2], seed: u64) -> String {
    let random = |purpose: &str, count: u64| {
        let mut hasher = StableHasher::new(seed);
        (features, purpose).hash(&mut hasher);
        hasher.finish() % count
    };
    let parts = |key: &'static str| {
        let all = features.into_iter().flat_map(|index| FEATURES[index]);
        all.filter(move |(place, _)| *place == key).map(|(_, text)| *text)
    };
    let settings = |key| {
        let mut words = Vec::from_iter(parts(key).flat_map(str::split_whitespace));
        words.sort_unstable();
        words.dedup();
        words.join(" ")
    };
    let line = |key, head| parts(key).next().map(|_| format!("{head} {}", settings(key)));
    let phase = |key, least| {
        let statements = Vec::from_iter(parts(key)).join(";");
        format!("{statements};wait {}s", least + random(key, least))
    };
    let lines = [
        "scenario pair".to_owned(),
        format!(
            "cluster kafka=4.4 brokers=3 log.retention.check.interval.ms=20000 {}",
            settings("cluster")
        ),
        // One producer can then write the whole rate.
        "set network.delay.ms=1".to_owned(),
        format!(
            "topic t rf=3 min.insync.replicas=2 segment.bytes={SEGMENT} partitions={} {}",
            1 + random("partitions", PARTITIONS_MAX),
            settings("topic")
        ),
        line("preload", "preload t").unwrap_or_default(),
        line("group", "group t").unwrap_or_default(),
        line("mirror", "mirror").unwrap_or_default(),
        format!("traffic {RATE}B/s to t {};wait 500ms", settings("traffic")),
        phase("healthy", 240),
        phase("start", 300),
        phase("end", 200),
        phase("last", 20),
    ];
    lines.join(";").replace(';', "\n")
}

/// A record stands for a second of writes, and retention deletes whole segments of each replica.
fn tolerance(measure: Measure, unit: Unit, stepped: u64) -> u64 {
    match (measure, unit) {
        (Measure::DiskUsed, _) => 3 * PARTITIONS_MAX * (SEGMENT + RATE),
        (Measure::PeakDiskUsed, _) => PARTITIONS_MAX * SEGMENT,
        // A reader that resumes at the log start races with the next retention check.
        (Measure::MissingInTarget | Measure::Skipped | Measure::Unprocessed, _)
            if stepped > 2 * SEGMENT =>
        {
            SEGMENT
        }
        (Measure::MissingTime, _) if stepped > 2 * SEGMENT * 1_000 / RATE => SEGMENT * 1_000 / RATE,
        // Records that waited for an election are a second apart, so one more of them moves a percentile so far.
        (Measure::AckP99, _) => 2_000 + stepped / 50,
        // The last call can end just before `max.block.ms`, or just after it.
        (Measure::SendTimeouts, _) => 1,
        (Measure::LagRecords, _) => 5 * RATE / u64::from(RECORD_SIZE) + stepped / 50,
        (_, Unit::Bytes) => 5 * RATE + stepped / 50,
        (_, Unit::Duration | Unit::Latency) => stepped / 50 + stepped.min(2_000),
        (_, Unit::Rate) => stepped / 50,
        _ => 0,
    }
}

fn differences(text: &str) -> Vec<String> {
    let scenario = Rc::new(Scenario::parse(text).expect(text));
    let runs = [FastForward::Full, FastForward::Off].map(|mode| {
        let settings = Settings::NONE.with_fast_forward(Some(mode));
        let run = Timeline::run_to_end(Rc::clone(&scenario), settings).expect("it starts");
        assert_eq!(*run.script_end(), ScriptEnd::Finished, "{text}");
        run
    });
    let [skipped, stepped] = runs.each_ref().map(Assessment::of);
    let mut found = Vec::new();
    let [played, total] = runs.each_ref().map(|run| run.last().node_time());
    if total < played + 120_000 {
        found.push(format!("{played} of {total} ms were played"));
    }
    if skipped.status() != stepped.status() {
        found.push(format!("{:?} instead of {:?}", skipped.status(), stepped.status()));
    }
    for &measure in Measure::ALL {
        let (actual, expected) = (skipped.number(measure), stepped.number(measure));
        let allowed =
            measure.of(&stepped).map_or(0, |value| tolerance(measure, value.unit, expected));
        if skipped.harm(measure) != stepped.harm(measure) || actual.abs_diff(expected) > allowed {
            found.push(format!("{measure:?} is {actual} instead of {expected}"));
        }
    }
    found
}

#[test]
fn every_pair_of_features_has_the_same_assessment_without_skipping() {
    let seeds = std::env::var("SKIPPING_SEEDS").map_or(1, |count| count.parse().expect("a number"));
    let pairs =
        (0..FEATURES.len()).flat_map(|second| (0..second).map(move |first| [first, second]));
    // No time is skipped while the buffer first fills, and a mirror's lag then falls only by whole records: see docs/mirror.md.
    let has = |index: usize, text: &str| FEATURES[index].iter().any(|(_, own)| own.contains(text));
    let pairs =
        pairs.filter(|[first, second]| !(has(*first, "link.delay.ms") && has(*second, "keys")));
    let scripts = highwater_test_support::sample(
        pairs.flat_map(|pair| (0..seeds).map(move |seed| script(pair, seed))),
    );
    let failures: Vec<String> = scripts
        .par_iter()
        .map(|text| (differences(text), text))
        .filter(|(found, _)| !found.is_empty())
        .map(|(found, text)| format!("{}\n  {}", text.replace('\n', ";"), found.join(", ")))
        .collect();
    assert!(
        failures.is_empty(),
        "{} of {}:\n{}",
        failures.len(),
        scripts.len(),
        failures.join("\n")
    );
}

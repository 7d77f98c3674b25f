//! What holds for every load. `LOAD_SEEDS=2000` tries more scripts.

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_scenario::{RunOutcome, Timeline};
use highwater_test_support::{Rand32, load_seeds, pick};
use rayon::prelude::*;

use crate::load::play;

const BROKERS: u64 = 3;

/// A cluster with a group, a load and one fault.
#[derive(Clone, Debug)]
struct Case {
    records_per_second: u64,
    record_size: u64,
    /// Each broker's network speed.
    speed: u64,
    partitions: u64,
    topic: &'static str,
    options: String,
    each: &'static str,
    fault: [&'static str; 2],
    outage_seconds: u64,
}

impl Case {
    fn new(seed: u64) -> Case {
        let random = &mut Rand32::new(seed);
        let (records_per_second, record_size) = pick(
            random,
            &[
                (30, 1_000),
                (400, 1_000),
                (2_000, 200),
                (1_000, 1_000),
                (50, 100_000),
                (100_000, 100),
            ],
        );
        let options = [
            pick(random, &["", "keys=30"]),
            pick(random, &["", "producers=1", "producers=4"]),
            pick(random, &["", "", "acks=1"]),
        ];
        Case {
            records_per_second,
            record_size,
            speed: records_per_second * record_size * pick(random, &[5, 15, 40, 200]) / 10,
            partitions: pick(random, &[1, 3]),
            topic: pick(
                random,
                &["rf=1", "rf=2 min.insync.replicas=2", "rf=3 min.insync.replicas=2"],
            ),
            options: options.join(" "),
            each: pick(random, &["0ms", "1ms", "50ms"]),
            fault: pick(
                random,
                &[
                    ["stop 0 clean", "start 0"],
                    ["stop 0 crash", "start 0"],
                    ["stop all crash", "start all"],
                    ["stop g1 clean", "start g1"],
                    ["cut 0 producer", "heal 0 producer"],
                ],
            ),
            outage_seconds: pick(random, &[20, 90, 150]),
        }
    }

    fn byte_rate(&self) -> u64 {
        self.records_per_second * self.record_size
    }

    fn in_records(&self) -> String {
        self.script(&format!("{}/s", self.records_per_second))
    }

    fn in_bytes(&self) -> String {
        self.script(&format!("{}B/s", self.byte_rate()))
    }

    fn script(&self, rate: &str) -> String {
        let Case { record_size, speed, partitions, topic, options, each, outage_seconds, .. } =
            self;
        let [fault, repair] = self.fault;
        format!(
            "brokers={BROKERS} network.speed={speed}B/s;topic t partitions={partitions} {topic};\
             group t consumers=1 each={each};traffic {rate} to t record.size={record_size}B {options};\
             wait 20s;{fault};wait {outage_seconds}s;{repair};wait 15s;wait 15s;wait 30s"
        )
    }
}

fn for_each_case(check: impl Fn(&Case) -> Result<(), String> + Sync) {
    let failures: Vec<String> = load_seeds(50)
        .into_par_iter()
        .map(Case::new)
        .filter_map(|case| Some(format!("{}\n  {}", case.in_bytes(), check(&case).err()?)))
        .collect();
    assert!(failures.is_empty(), "{} failed:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn a_load_keeps_to_its_network_has_one_result_for_each_write_and_is_judged_alike_in_either_unit() {
    for_each_case(|case| {
        let run = play(&case.in_bytes());
        check_capacity(case, &run)?;
        check_results(case, &run)?;
        check_units(case, &run)
    });
}

/// The load gets the same assessment in records and in bytes.
fn check_units(case: &Case, run: &Timeline) -> Result<(), String> {
    let (records, bytes) = (Assessment::of(&play(&case.in_records())), Assessment::of(run));
    let differs = |measure: &&Measure| {
        let (count, size) = (records.number(**measure), bytes.number(**measure));
        let is_same =
            count == size || (count * case.record_size).abs_diff(size) <= case.record_size;
        // The lag of traffic in records is in records already.
        **measure != Measure::LagRecords
            && (records.harm(**measure) != bytes.harm(**measure) || !is_same)
    };
    match Vec::from_iter(Measure::ALL.iter().filter(differs)) {
        measures if measures.is_empty() && records.status() == bytes.status() => Ok(()),
        measures => Err(format!("{measures:?} differ in records")),
    }
}

/// The bytes that each broker has stored, followed by those that all brokers have sent to followers and to the group.
fn moved_bytes(run: &Timeline, position: usize) -> (Vec<u64>, u64) {
    let (state, outcome) = (run.state_at(position), run.score_at(position));
    let stored = state.brokers().iter().map(|broker| state.hosts().disk_used(broker.id));
    let (bytes, group) =
        (outcome.bytes.unwrap_or_default(), outcome.group_bytes.unwrap_or_default());
    let processed = bytes.acknowledged.saturating_sub(group.unprocessed);
    (stored.collect(), bytes.replicated + processed)
}

/// No broker receives or sends more than its network allows.
fn check_capacity(case: &Case, run: &Timeline) -> Result<(), String> {
    let positions = run.executed().iter().map(|line| line.position);
    let states = Vec::from_iter(
        positions.map(|position| (run.state_at(position).now(), moved_bytes(run, position))),
    );
    // A batch has up to eight seconds of writes, and each reader can get two records ahead of its rate.
    let batch = 10 * case.byte_rate();
    let senders = case.partitions.min(BROKERS);
    for (index, (from, (before, sent_before))) in states.iter().enumerate() {
        for (to, (after, sent)) in &states[index + 1..] {
            let most = case.speed * (to - from) / 1_000 + batch;
            let received = before.iter().zip(after).map(|(old, new)| new.saturating_sub(*old));
            let (received, sent) = (received.fold(0, Ord::max), sent.saturating_sub(*sent_before));
            if received > most || sent > senders * most + 2 * batch {
                let period = from..to;
                return Err(format!(
                    "{received} received and {sent} sent in {period:?}, of {most}"
                ));
            }
        }
    }
    Ok(())
}

/// Every offered write has exactly one result.
fn check_results(case: &Case, run: &Timeline) -> Result<(), String> {
    let state = run.last();
    let bytes = RunOutcome::of_records(state).bytes.expect("it has sizes");
    let shortfall = state.traffic().shortfall();
    let counted = bytes.acknowledged
        + bytes.rejected
        + bytes.unknown
        + shortfall.expired
        + shortfall.timed_out
        + shortfall.never_sent;
    let offered = case.byte_rate() * state.now() / 1_000;
    // A simulated record stands for the second that it begins, and a share can be left to the next one.
    if counted.abs_diff(offered) <= 2 * case.byte_rate() {
        Ok(())
    } else {
        Err(format!("{counted} of {offered} bytes have a result"))
    }
}

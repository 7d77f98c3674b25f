//! Times `highwater before` on large clusters, beside an older binary if one is given.
//!
//! `cargo bench -p highwater-cli --bench before -- ABSOLUTE_PATH_OF_OLD_BINARY`
//!
//! With `--logs`, only the logs are timed.
#![allow(clippy::print_stdout, clippy::float_arithmetic)]

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs, io, thread};

use fastrand::Rng;
use highwater_cluster_input::snapshot::Snapshot;
use serde_json::{Value, json};

const LOGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../cluster-check/tests/logs");

const PARTITIONS_PER_TOPIC: usize = 20;

/// Values with their share of the topics, in percent.
const REPLICATION_FACTORS: [(usize, usize); 6] = [(1, 2), (2, 12), (3, 70), (4, 8), (5, 6), (6, 2)];
const MINIMUMS: [(usize, usize); 3] = [(1, 25), (2, 70), (3, 5)];

fn choose(rng: &mut Rng, shares: &[(usize, usize)]) -> usize {
    let mut all = shares.iter().flat_map(|(value, percent)| vec![*value; *percent]);
    all.nth(rng.usize(..100)).expect("the shares add up to 100")
}

fn header(topic: usize, partitions: usize, replicas: usize, min_isr: usize) -> String {
    format!(
        "Topic: t{topic}\tTopicId: {topic:022}\tPartitionCount: {partitions}\tReplicationFactor: {replicas}\t\
         Configs: min.insync.replicas={min_isr}\n"
    )
}

fn partition(topic: usize, number: usize, replicas: &[usize], isr: &[usize]) -> String {
    let list = |ids: &[usize]| Vec::from_iter(ids.iter().map(usize::to_string)).join(",");
    let (leader, replicas, isr) = (isr[0], list(replicas), list(isr));
    format!(
        "\tTopic: t{topic}\tPartition: {number}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\tElr: \tLastKnownElr: \n"
    )
}

/// 30 brokers in three racks, with mixed settings. Broker 1 is down, and 40% of the replicas on brokers 2 to 5 lag.
fn mixed(partitions: usize) -> String {
    let (mut rng, mut brokers, mut text) =
        (Rng::with_seed(7), Vec::from_iter(1..=30), String::new());
    for topic in 0..partitions / PARTITIONS_PER_TOPIC {
        let size = choose(&mut rng, &REPLICATION_FACTORS);
        text += &header(topic, PARTITIONS_PER_TOPIC, size, choose(&mut rng, &MINIMUMS).min(size));
        for number in 0..PARTITIONS_PER_TOPIC {
            let mut isr = Vec::new();
            while isr.is_empty() {
                rng.shuffle(&mut brokers);
                isr.extend(
                    brokers[..size].iter().filter(|id| **id > 5 || **id > 1 && rng.f64() < 0.6),
                );
            }
            // Then the leader may not be the preferred one.
            if rng.f64() < 0.3 {
                rng.shuffle(&mut isr);
            }
            text += &partition(topic, number, &brokers[..size], &isr);
        }
    }
    text.extend(
        (2..=30).map(|id| format!("node{id}:9092 (id: {id} rack: zone{}) -> (\n)\n", id % 3)),
    );
    text
}

/// Recorded lines in a random order. One in twenty is from a fault.
fn log(bytes: usize) -> io::Result<String> {
    let read = |name: &str| fs::read_to_string(format!("{LOGS}/{name}.log"));
    let faults = ["shutdown", "peer-shut-down", "smaller-isr", "committed-lost", "disk-full"];
    let texts = [read("routine")?, faults.into_iter().map(read).collect::<io::Result<_>>()?];
    let [routine, faults] = texts.each_ref().map(|text| Vec::from_iter(text.lines()));
    let (mut rng, mut text) = (Rng::with_seed(7), String::new());
    while text.len() < bytes {
        let lines = if rng.usize(..20) == 0 { &faults } else { &routine };
        text.extend([lines[rng.usize(..lines.len())], "\n"]);
    }
    Ok(text)
}

/// A time on the day of `healthy.json`. The first million steps are older than that snapshot.
fn clock(step: usize) -> String {
    let (seconds, millis) = (step * 30 / 1_000, step * 30 % 1_000);
    format!("{:02}:{:02}:{:02},{millis:03}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
}

/// Three brokers as `docker compose logs -t` prints them. One message in ten is from a start or a fault, with its settings or its stack trace.
fn container_log(bytes: usize) -> io::Result<String> {
    let read = |name: &str| fs::read_to_string(format!("{LOGS}/{name}.log"));
    let events = ["4.4/start", "3.9-zookeeper/start", "4.4/disk", "peer-shut-down", "shutdown"];
    let texts = [read("routine")?, events.into_iter().map(read).collect::<io::Result<_>>()?];
    let [routine, events] = texts.each_ref().map(|text| {
        let messages = text.split("\n[20").filter_map(|message| message.split_once("] "));
        Vec::from_iter(messages.map(|(_, after_time)| after_time))
    });
    let (mut rng, mut text, mut step) = (Rng::with_seed(7), String::new(), 0);
    while text.len() < bytes {
        let messages = if rng.usize(..10) == 0 { &events } else { &routine };
        let (time, broker) = (clock(step), rng.usize(1..=3));
        let prefix = format!("kafka-{broker}  | 2026-12-28T{}000000Z ", time.replace(',', "."));
        let message = format!("[2026-12-28 {time}] {}", messages[rng.usize(..messages.len())]);
        text.extend(message.lines().flat_map(|line| [&prefix, line, "\n"]));
        step += 1;
    }
    Ok(text)
}

/// An application's log, in which Highwater knows no message.
fn unknown_log(bytes: usize) -> String {
    const MESSAGES: [&str; 4] = [
        "INFO [http-nio-8080-exec-4] c.e.shop.OrderController - Accepted order {} from the web shop",
        "INFO [scheduler-1] c.e.shop.Invoices - Sent invoice {} to the customer (attempt 1 of 3)",
        "WARN [http-nio-8080-exec-9] c.e.shop.Stock - The query for article {} took 812 ms",
        "ERROR [payment-2] c.e.shop.Payments - The provider declined payment {}: limit exceeded",
    ];
    let (mut rng, mut text, mut step) = (Rng::with_seed(7), String::new(), 0);
    while text.len() < bytes {
        let message = MESSAGES[rng.usize(..MESSAGES.len())].replace("{}", &rng.u32(..).to_string());
        text += &format!("2026-12-28 {} {message}\n", clock(step));
        step += 1;
    }
    text
}

/// A snapshot of three healthy brokers with sizes and offsets, at a minute of one hour.
fn snapshot(partitions: usize, minute: u64) -> io::Result<String> {
    let mut snapshot: Value =
        serde_json::from_str(&fs::read_to_string(format!("{LOGS}/healthy.json"))?)?;
    snapshot["takenAt"] = json!(format!("2026-12-28T10:{minute:02}:00Z"));
    let names =
        Vec::from_iter((0..partitions / PARTITIONS_PER_TOPIC).map(|topic| format!("t{topic}")));
    let states = Value::from_iter((0..PARTITIONS_PER_TOPIC).map(|number| {
        let ids = [0, 1, 2].map(|position| (number + position) % 3 + 1);
        json!({"partition": number, "leader": ids[0], "replicas": ids, "isr": ids, "offline": []})
    }));
    let settings = snapshot["topics"]["value"][0]["settings"].take();
    snapshot["topics"]["value"] = names
        .iter()
        .map(|name| json!({"name": name, "settings": settings, "partitions": states}))
        .collect();
    let by_partition = |first: usize, step: usize, value: u64| {
        let numbers = (first..PARTITIONS_PER_TOPIC).step_by(step);
        let values = Value::from_iter(numbers.map(|number| (number.to_string(), value)));
        Value::from_iter(names.iter().map(|name| (name, values.clone())))
    };
    for index in 0..3 {
        let broker = &mut snapshot["brokers"]["value"][index];
        let dir = json!({"totalBytes": 1_u64 << 44, "usableBytes": 1_u64 << 43, "sizes": by_partition(0, 1, 10_000_000)});
        let [earliest, latest] =
            [minute, 100_000 + minute].map(|offset| by_partition(index, 3, offset));
        let offsets = json!({"timestamp": minute * 60_000, "earliest": earliest, "latest": latest});
        broker["logDirs"] =
            json!({"request": "DescribeLogDirs", "node": index + 1, "value": [dir]});
        broker["offsets"] = json!({"request": "ListOffsets", "node": index + 1, "value": offsets});
    }
    Ok(serde_json::from_value::<Snapshot>(snapshot)?.to_json())
}

fn save(name: &str, text: &str) -> io::Result<PathBuf> {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, text).map(|()| path)
}

/// The peak resident size of a process so far, on Linux.
fn peak_kilobytes(process: u32) -> Option<u64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    status.split_once("VmHWM:")?.1.split_whitespace().next()?.parse().ok()
}

/// A command line, and what its runs took.
struct Case {
    label: &'static str,
    command: Command,
    is_refused: bool,
    times: Vec<Duration>,
    peak: Option<u64>,
}

impl Case {
    fn new(label: &'static str, binary: &str, input: &Path) -> Case {
        let mut command = Command::new(binary);
        command
            .args(["before", "--describe"])
            .arg(input)
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        Case { label, command, is_refused: false, times: Vec::new(), peak: None }
    }

    /// The same command line for another binary.
    fn with_binary(&self, binary: &str) -> Case {
        let mut command = Command::new(binary);
        command.args(self.command.get_args()).stdout(Stdio::null()).stderr(Stdio::null());
        Case { command, times: Vec::new(), peak: None, ..*self }
    }

    fn run(&mut self) -> io::Result<()> {
        let (start, mut child) = (Instant::now(), self.command.spawn()?);
        while child.try_wait()?.is_none() {
            self.peak = self.peak.max(peak_kilobytes(child.id()));
            thread::sleep(Duration::from_millis(1));
        }
        self.times.push(start.elapsed());
        self.times.sort();
        // An answer is a yes or a no.
        let expected = if self.is_refused { 2..=2 } else { 0..=1 };
        assert!(
            child.wait()?.code().is_some_and(|code| expected.contains(&code)),
            "{}",
            self.label
        );
        Ok(())
    }

    fn figures(&self) -> String {
        let memory =
            self.peak.map(|kilobytes| format!("{} MiB", kilobytes / 1024)).unwrap_or_default();
        format!("{:>8} ms {memory:>9}", self.median().as_millis())
    }

    fn median(&self) -> Duration {
        self.times[self.times.len() / 2]
    }
}

fn main() -> io::Result<()> {
    // `cargo test --all-targets` runs this without the flag.
    if !env::args().any(|argument| argument == "--bench") {
        return Ok(());
    }
    let (small, large) =
        (save("mixed-20000.txt", &mixed(20_000))?, save("mixed-200000.txt", &mixed(200_000))?);
    let all = Vec::from_iter(0..31);
    let wide = save("wide.txt", &(header(0, 1, all.len(), 2) + &partition(0, 0, &all, &all)))?;
    // Only the first replica runs, or none, and the minimum is unknown.
    let last_copy = header(0, 1, all.len(), 2).replace("min.insync.replicas=2", "")
        + &partition(0, 0, &all, &[0]);
    let last_copy = last_copy.replace("\tElr: \tLastKnownElr: ", "");
    let offline = save("offline.txt", &last_copy.replace("Leader: 0", "Leader: none"))?;
    let last_copy = save("last-copy.txt", &last_copy)?;
    let letters = save("letters.txt", &"a\n".repeat(60 << 20))?;

    let log = save("server.log", &log(100 << 20)?)?;
    let containers = save("containers.log", &container_log(100 << 20)?)?;
    let unknown = save("unknown.log", &unknown_log(108_000_000))?;
    let [healthy, topics] = ["healthy.json", "healthy.txt"].map(|name| Path::new(LOGS).join(name));
    let earlier = save("earlier.json", &snapshot(200_000, 20)?)?;
    let later = save("later.json", &snapshot(200_000, 25)?)?;
    let current = env!("CARGO_BIN_EXE_highwater");
    let with_two = |label, first: &Path, second: &Path| {
        let mut case = Case::new(label, current, first);
        case.command.arg("--describe").arg(second);
        case
    };
    let mut json = Case::new("200,000 partitions, --json", current, &large);
    json.command.arg("--json");
    let mut cases = vec![
        Case::new("20,000 partitions", current, &small),
        Case::new("200,000 partitions", current, &large),
        json,
        Case::new("31 replicas", current, &wide),
        Case::new("31 replicas, ISR of one", current, &last_copy),
        Case::new("31 replicas, offline", current, &offline),
        with_two("two snapshots of 200,000", &earlier, &later),
        Case { is_refused: true, ..Case::new("120 MiB of short lines", current, &letters) },
    ];
    let has_only_logs = env::args().any(|argument| argument == "--logs");
    if has_only_logs {
        cases.clear();
    }
    cases.extend([
        Case::new("broker's log", current, &log),
        with_two("broker's log, snapshot", &log, &healthy),
        with_two("broker's log, topics", &log, &topics),
        with_two("containers' log, snapshot", &containers, &healthy),
        with_two("unknown log, snapshot", &unknown, &healthy),
        with_two("unknown log, topics", &unknown, &topics),
    ]);
    let old = env::args().skip(1).find(|argument| !argument.starts_with("--"));
    let with_old = |case: Case| (old.as_ref().map(|old| case.with_binary(old)), case);
    let mut pairs = Vec::from_iter(cases.into_iter().map(with_old));
    // The cases alternate, so that a slow period of the machine affects them all.
    for _ in 0..5 {
        for (old, case) in &mut pairs {
            old.iter_mut().chain([case]).try_for_each(Case::run)?;
        }
    }
    for (old, case) in &pairs {
        print!("{:<28} {}", case.label, case.figures());
        if let Some(old) = old {
            let time = case.median().div_duration_f64(old.median());
            print!("   old: {}   {time:.2} of its time", old.figures());
            if let Some((peak, old_peak)) = case.peak.zip(old.peak) {
                print!(", {:.2} of its memory", peak as f64 / old_peak as f64);
            }
        }
        println!();
    }
    if !has_only_logs && let [(_, small), (_, large), ..] = &pairs[..] {
        println!(
            "ten times the partitions take {:.1} times as long",
            large.median().div_duration_f64(small.median())
        );
    }
    Ok(())
}

//! How long records stay: each replica deletes whole segments by itself, or compacts its log.

use highwater_engine::command::{Produce, RecordKey};
use highwater_engine::config::TopicConfig;
use highwater_engine::event::{Event, Fact};
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Cluster, ClusterConfig, Command, PartitionId, Refusal, Stop};
use highwater_protocol::compaction::CompactionLag;
use highwater_protocol::retention::{CleanupPolicy, Retention};
use highwater_protocol::{BrokerId, ErrorCode, Generation, Offset};

const ORDERS: PartitionId = PartitionId(0);

struct Run {
    cluster: Cluster,
    events: Vec<Event>,
}

fn start(retention: Retention) -> Run {
    start_with(retention, CompactionLag::default())
}

fn start_with(retention: Retention, lag: CompactionLag) -> Run {
    let cluster = Cluster::start(ClusterConfig {
        kafka: Generation::Elr.into(),
        brokers: [0, 1].map(BrokerId).into(),
        topics: vec![TopicConfig {
            name: "orders".into(),
            assignments: vec![[0, 1].map(BrokerId).into_iter().collect()],
            min_insync_replicas: 1,
            unclean: None,
            retention,
            compaction_lag: lag,
        }],
        ..ClusterConfig::default()
    });
    Run { cluster: cluster.expect("its parts fit together"), events: Vec::new() }
}

impl Run {
    fn does(&mut self, command: Command) -> &mut Run {
        self.cluster.submit(&command, &mut self.events).expect("it can be done");
        self
    }

    fn write(&mut self, name: &str, count: u32) -> &mut Run {
        self.does(Command::Produce(Produce { count, ..Produce::new(name, ORDERS) }))
    }

    fn until(&mut self, ms: u64) -> &mut Run {
        self.cluster.run_until(ms, &mut self.events);
        self
    }

    /// Where the log of each broker begins and ends.
    fn logs(&self) -> [(u32, u32); 2] {
        [0, 1].map(|id| {
            let log = &self.cluster.replica(BrokerId(id), ORDERS).expect("it has one").log;
            (log.start().0, log.end().0)
        })
    }
}

#[test]
fn what_is_too_much_goes_in_whole_segments() {
    let (size, segment) = (Some(5), Some(2));
    let mut run = start(Retention { size, segment, ..Retention::default() });
    run.write("m", 8).until(29_999);
    assert_eq!(run.logs(), [(0, 8); 2]);
    // Of eight records three are too many, and segments have two.
    run.until(30_000);
    assert_eq!(run.logs(), [(2, 8); 2]);
    run.write("n", 1).until(329_999);
    assert_eq!(run.logs(), [(2, 9); 2]);
    run.until(330_000);
    assert_eq!(run.logs(), [(4, 9); 2]);
    let deleted = run.events.iter().filter_map(|event| match event.fact {
        Fact::RecordsDeleted { to, .. } => Some(to),
        _ => None,
    });
    assert_eq!(deleted.collect::<Vec<_>>(), [Offset(2), Offset(4)]);
    assert!(run.cluster.verdicts().is_empty());
}

#[test]
fn who_was_down_while_its_records_were_deleted_begins_where_the_leader_does() {
    let mut run = start(Retention { time: Some(60_000), ..Retention::default() });
    run.write("m", 3).until(1_000).does(Command::Stop(BrokerId(1), Stop::Crash));
    run.write("n", 2).until(330_000);
    // The last segment is deleted, too, and the next record still gets the next offset.
    assert_eq!(run.logs(), [(5, 5), (0, 3)]);
    run.does(Command::Start(BrokerId(1))).until(340_000).write("o", 1).until(350_000);
    assert_eq!(run.logs(), [(5, 6); 2]);
    assert!(run.cluster.verdicts().is_empty());
}

/// Writes one record with a key; without a value if it ends in `!`.
fn with_key(name: &str, key: &str) -> Command {
    let (key, is_tombstone) = (key.trim_end_matches('!'), key.ends_with('!'));
    let key = Some(RecordKey { name: key.into(), is_tombstone });
    Command::Produce(Produce { key, ..Produce::new(name, ORDERS) })
}

/// The names of a log's records, with nothing for a gap.
fn names(run: &Run, broker: u8) -> Vec<String> {
    let log = &run.cluster.replica(BrokerId(broker), ORDERS).expect("it has one").log;
    let offsets = (log.start().0..log.end().0).map(Offset);
    let record = |at| log.entry(at).map(|entry| run.cluster.ledger().record_name(entry.record));
    offsets.map(|at| record(at).unwrap_or_default()).collect()
}

#[test]
fn only_the_last_record_of_a_key_stays_where_it_was() {
    let (policy, segment) = (CleanupPolicy::Compact, Some(2));
    let tombstones = Some(60_000);
    let kept = Retention { policy, segment, tombstones, ..Retention::default() };
    let mut run = start(kept);
    run.does(with_key("a", "k")).does(with_key("b", "k!")).does(with_key("c", "l")).until(14_999);
    assert_eq!(names(&run, 0), ["a", "b", "c"]);
    run.until(15_000);
    assert_eq!([0, 1].map(|broker| names(&run, broker)), [["", "b", "c"]; 2]);
    // Nothing new to clean: the tombstone stays beyond its time, until something is.
    run.until(80_000).does(with_key("d", "l"));
    assert_eq!(names(&run, 0), ["", "b", "c"]);
    run.does(Command::Stop(BrokerId(1), Stop::Crash)).until(89_999).does(with_key("e", "l"));
    run.until(90_000);
    assert_eq!(names(&run, 0), ["", "b", "c", "d"]);
    run.until(105_000);
    assert_eq!(names(&run, 0), ["", "", "", "d", "e"]);
    // Who was away reads on across the gaps, and has its own cleaner.
    run.does(Command::Start(BrokerId(1))).until(140_000);
    assert_eq!(names(&run, 1), ["", "", "", "d", "e"]);
    let deletion = Command::DeleteRecords(ORDERS, Offset(4));
    assert_eq!(run.cluster.submit(&deletion, &mut Vec::new()), Err(Refusal::NotDeletable));
    let unkeyed = Produce::new("f", ORDERS);
    run.does(Command::Produce(unkeyed)).until(141_000);
    let refused = ProduceOutcome::Refused(ErrorCode::InvalidRecord);
    assert_eq!(
        run.cluster.ledger().batches().last().map(|(_, batch)| batch.outcome),
        Some(refused)
    );
    assert!(run.cluster.verdicts().is_empty());
}

#[test]
fn what_is_compacted_and_deleted_goes_by_its_age_though_it_is_the_last_of_its_key() {
    let (policy, segment) = (CleanupPolicy::CompactAndDelete, Some(2));
    let mut run = start(Retention { policy, segment, time: Some(60_000), ..Retention::default() });
    run.does(with_key("a", "k")).does(with_key("b", "k")).until(1_000);
    run.does(with_key("c", "l")).until(15_000);
    assert_eq!([0, 1].map(|broker| names(&run, broker)), [["", "b", "c"]; 2]);
    // The cleaner looks every 15 seconds, and not every five minutes.
    run.until(74_999);
    assert_eq!(run.logs(), [(0, 3); 2]);
    run.until(75_000);
    assert_eq!(run.logs(), [(3, 3); 2]);
    let deletion = Command::DeleteRecords(ORDERS, Offset(4));
    run.does(with_key("d", "l")).until(76_000).does(deletion);
    assert!(run.cluster.verdicts().is_empty());
}

#[test]
fn records_are_neither_compacted_too_young_nor_left_for_too_long() {
    let retention = Retention { policy: CleanupPolicy::Compact, ..Retention::default() };
    let lag = CompactionLag { least: Some(20_000), most: Some(50_000) };
    let mut run = start_with(retention, lag);
    run.does(with_key("a", "k")).until(45_100).does(with_key("b", "k")).until(50_100);
    // A segment ends when a record comes for which it is too old. It is cleaned when its newest record is old enough.
    run.does(with_key("c", "l")).until(74_999);
    assert_eq!(names(&run, 0), ["a", "b", "c"]);
    run.until(75_000);
    assert_eq!(names(&run, 0), ["", "b", "c"]);
}

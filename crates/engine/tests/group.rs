//! A consumer group at work: who reads, what is done outside, and what happens to it when somebody dies in between.

use highwater_engine::command::{Produce, RecordKey};
use highwater_engine::config::TopicConfig;
use highwater_engine::consumer::LogEdge;
use highwater_engine::event::{Event, Fact};
use highwater_engine::group::{CommitTime, GroupConfig};
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, ClusterConfig, Command, PartitionId, Stop};
use highwater_protocol::group::{GroupProtocol, MemberGone};
use highwater_protocol::{BrokerId, ErrorCode, Generation, Offset, RecordId};

const ORDERS: PartitionId = PartitionId(0);

struct Run {
    cluster: Cluster,
    events: Vec<Event>,
}

/// `partitions` of a topic, and the group's offsets behind them.
fn start(partitions: u16, set: impl FnOnce(&mut GroupConfig)) -> Run {
    let all = || [0, 1, 2].map(BrokerId).into_iter().collect();
    let topic = |name: &str, count: u16| TopicConfig {
        name: name.into(),
        assignments: (0..count).map(|_| all()).collect(),
        min_insync_replicas: 1,
        unclean: None,
        retention: Default::default(),
        compaction_lag: Default::default(),
    };
    let mut group = GroupConfig::new(ORDERS, PartitionId(partitions));
    (group.each, group.reset) = (1_000, LogEdge::Earliest);
    set(&mut group);
    let cluster = Cluster::start(ClusterConfig {
        kafka: Generation::Elr.into(),
        brokers: [0, 1, 2].map(BrokerId).into(),
        topics: vec![topic("orders", partitions), topic("__consumer_offsets", 1)],
        group: Some(group),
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

    fn wait(&mut self, ms: u64) -> &mut Run {
        let until = self.cluster.now() + ms;
        self.cluster.run_until(until, &mut self.events);
        self
    }

    /// Log end, position, committed, effect.
    fn offsets(&self) -> (u32, u32, Option<u32>, u32) {
        let progress = self.cluster.progress(ORDERS).expect("somebody leads");
        let committed = progress.committed.map(|at| at.0);
        (progress.end.0, progress.position.0, committed, progress.effect.0)
    }

    fn times(&self) -> Vec<u32> {
        let log = &self.cluster.acting_leader(ORDERS).expect("somebody leads").log;
        let times = |record| self.cluster.ledger().outside.times_done(record);
        log.entries().iter().map(|entry| times(entry.record)).collect()
    }

    fn gone(&self) -> Vec<(u8, MemberGone)> {
        let gone = self.events.iter().filter_map(|event| match event.fact {
            Fact::MemberGone { member, why } => Some((member, why)),
            _ => None,
        });
        gone.collect()
    }
}

#[test]
fn a_consumer_reads_works_and_commits() {
    let mut run = start(1, |group| group.consumers = 1);
    run.write("m", 3).wait(1_500);
    assert_eq!(run.offsets(), (3, 3, None, 1));
    run.wait(3_000);
    assert_eq!(run.offsets(), (3, 3, Some(3), 3));
    assert_eq!(run.times(), [1, 1, 1]);
    assert!(run.cluster.is_quiet());
}

#[test]
fn who_dies_before_the_commit_leaves_work_to_be_done_twice() {
    let mut run = start(1, |group| group.consumers = 2);
    run.write("m", 3).wait(2_500).does(Command::StopMember(1, Stop::Crash));
    assert_eq!(run.offsets().3, 2);
    run.wait(42_000);
    assert_eq!(run.gone(), []);
    run.wait(10_000);
    assert_eq!(run.gone(), [(1, MemberGone::SessionExpired)]);
    assert_eq!(run.times(), [2, 2, 1]);
    assert_eq!(run.offsets(), (3, 3, Some(3), 3));
}

#[test]
fn a_group_that_has_committed_nothing_begins_at_the_end_by_default() {
    let mut run = start(1, |group| (group.consumers, group.reset) = (2, LogEdge::Latest));
    run.write("m", 3).wait(2_500).does(Command::StopMember(1, Stop::Crash)).wait(60_000);
    assert_eq!(run.times(), [1, 1, 0]);
    assert_eq!(run.offsets(), (3, 3, None, 2));
}

#[test]
fn who_commits_first_and_dies_leaves_work_undone() {
    let mut run = start(1, |group| {
        (group.consumers, group.commit) = (2, Some(CommitTime::Before));
    });
    run.write("m", 3).wait(1_500).does(Command::StopMember(1, Stop::Crash)).wait(60_000);
    assert_eq!(run.times(), [1, 0, 0]);
    assert_eq!(run.offsets(), (3, 3, Some(3), 1));
    let skips = |event: &Event| matches!(event.fact, Fact::ReadsOn { member: 2, skipped: 2, .. });
    assert!(run.events.iter().any(skips));
}

#[test]
fn who_works_too_long_loses_its_partitions_and_can_not_commit() {
    let mut run = start(1, |group| {
        (group.consumers, group.max_poll_interval) = (2, 10_000);
    });
    run.write("m", 2).does(Command::SlowMember(1, 9_000)).wait(10_100);
    assert_eq!(run.gone(), [(1, MemberGone::PolledTooLate)]);
    run.wait(30_000);
    assert_eq!(run.times(), [2, 2]);
    let refused = |event: &Event| {
        let error = ErrorCode::UnknownMemberId;
        matches!(event.fact, Fact::OffsetCommitRefused { member: 1, error: e, .. } if e == error)
    };
    assert!(run.events.iter().any(refused));
    run.wait(30_000);
    assert!(run.cluster.is_quiet());
}

#[test]
fn a_static_member_comes_back_to_what_it_had() {
    for (is_static, generation) in [(true, 1), (false, 2)] {
        let mut run = start(2, |group| (group.consumers, group.is_static) = (2, is_static));
        run.wait(1_000).does(Command::StopMember(1, Stop::Crash)).wait(5_000);
        run.does(Command::StartMember(1)).wait(60_000);
        assert_eq!(run.cluster.group().generation, generation);
        assert!(run.cluster.is_quiet());
    }
}

#[test]
fn committed_offsets_share_the_fate_of_their_partition() {
    let mut run = start(1, |group| group.consumers = 1);
    let offsets = PartitionId(1);
    run.write("m", 1).wait(2_000);
    assert_eq!(run.offsets().2, Some(1));
    // The others stop copying, so the next commit is on the leader alone once they have left the ISR.
    for other in [1, 2] {
        run.does(Command::Stop(BrokerId(other), Stop::Crash));
    }
    run.wait(40_000).write("n", 1).wait(2_000);
    assert_eq!(run.offsets().2, Some(2));
    run.does(Command::SetUncleanElection(
        offsets,
        highwater_protocol::control::UncleanElection::Enabled,
    ));
    run.does(Command::Stop(BrokerId(0), Stop::Crash)).wait(15_000);
    run.does(Command::Start(BrokerId(1))).wait(60_000);
    assert_eq!(run.cluster.committed(ORDERS), Some(Offset(1)), "an acknowledged commit is gone");
    assert!(!run.cluster.verdicts().is_empty());
}

#[test]
fn a_key_that_is_done_out_of_order_breaks_a_promise() {
    let broken = |key: Option<&str>| {
        let mut run = start(1, |group| {
            (group.consumers, group.workers, group.first) = (1, 2, Some(5_000));
        });
        let key = key.map(|key| RecordKey { name: key.into(), is_tombstone: false });
        let write = Produce { count: 2, key, ..Produce::new("m", ORDERS) };
        run.does(Command::Produce(write)).wait(20_000);
        assert_eq!(run.times(), [1, 1]);
        let verdicts = run.cluster.verdicts().iter().map(|(_, verdict)| verdict.clone());
        verdicts.collect::<Vec<_>>()
    };
    assert_eq!(broken(None), []);
    let (record, later) = (RecordId(0), RecordId(1));
    assert_eq!(broken(Some("k")), [Verdict::KeyOrderBroken { key: "k".into(), record, later }]);
}

#[test]
fn new_partitions_are_found_every_five_minutes() {
    let mut run = start(1, |group| group.consumers = 2);
    let grown = run.cluster.config().clone();
    let mut topics = grown.topics.clone();
    // Room for two more partitions of the first topic.
    topics[0].assignments.extend([Default::default(), Default::default()]);
    let group = grown.group.map(|group| GroupConfig { offsets: PartitionId(3), ..group });
    let config = ClusterConfig { topics, group, ..grown };
    run.cluster = Cluster::start(config).expect("its parts fit together");
    run.wait(1_000).does(Command::Grow(ORDERS, 3)).wait(298_000);
    assert_eq!(run.cluster.group().generation, 1);
    run.wait(10_000);
    assert_eq!(run.cluster.group().generation, 2);
    assert!(run.cluster.group_partitions().all(|id| run.cluster.reader_of(id).is_some()));
}

/// With the newer protocol a member that comes gets what others let go of, whoever else is busy (KIP-848).
#[test]
fn nobody_waits_for_somebody_slow() {
    for (protocol, reader) in [(GroupProtocol::Classic, None), (GroupProtocol::Consumer, Some(3))] {
        let mut run = start(4, |group| {
            (group.consumers, group.protocol) = (2, protocol);
        });
        assert!(run.cluster.is_quiet());
        run.does(Command::SlowMember(1, 100_000)).write("m", 1).wait(1_000);
        run.does(Command::StartMember(3)).wait(12_000);
        let last = run.cluster.reader_of(PartitionId(3));
        let last = last.filter(|(member, _)| member.reading.contains_key(&PartitionId(3)));
        assert_eq!(last.map(|(member, _)| member.id.consumer).filter(|id| *id == 3), reader);
        assert_eq!(run.times(), [0]);
        run.wait(200_000);
        assert_eq!(run.times(), [1]);
        assert!(run.cluster.group_partitions().all(|id| run.cluster.reader_of(id).is_some()));
        assert!(run.cluster.is_quiet());
    }
}

#[test]
fn who_may_not_choose_where_to_go_on_ends() {
    let mut run = start(1, |group| (group.consumers, group.never_resets) = (1, true));
    run.write("m", 3).wait(5_000).does(Command::StopMember(1, Stop::Clean)).write("n", 3);
    run.wait(1_000).does(Command::DeleteRecords(ORDERS, Offset(5)));
    run.does(Command::StartMember(1)).wait(10_000);
    let unknown = |event: &&Event| matches!(event.fact, Fact::PositionUnknown { .. });
    let unknown = run.events.iter().filter(unknown).map(|event| &event.fact);
    let at = Offset(3);
    let expected = Fact::PositionUnknown { member: 1, partition: ORDERS, at };
    assert_eq!(unknown.collect::<Vec<_>>(), [&expected]);
    assert_eq!(run.gone(), [(1, MemberGone::Left); 2]);
    assert_eq!(run.offsets().2, Some(3));
}

#[test]
fn with_shares_a_static_consumer_that_was_closed_comes_back_and_a_dead_one_has_to_be_forgotten_first()
 {
    let comes_back = |how| {
        let mut run = start(2, |group| {
            (group.consumers, group.is_static) = (2, true);
            group.protocol = GroupProtocol::Consumer;
        });
        run.wait(1_000).does(Command::StopMember(1, how)).wait(1_000);
        run.does(Command::StartMember(1)).wait(10_000);
        run
    };
    let closed = comes_back(Stop::Clean);
    assert_eq!((closed.gone(), closed.cluster.group().generation), (vec![], 1));
    assert_eq!(closed.cluster.reader_of(ORDERS).map(|(member, _)| member.id.process), Some(1));
    let mut died = comes_back(Stop::Crash);
    assert_eq!(died.gone(), [(1, MemberGone::Unreleased)]);
    assert!(!died.cluster.members()[0].is_up);
    died.wait(40_000).does(Command::StartMember(1)).wait(10_000);
    assert_eq!(died.gone()[1..], [(1, MemberGone::SessionExpired)]);
    assert_eq!(died.cluster.group().members.len(), 2);
}

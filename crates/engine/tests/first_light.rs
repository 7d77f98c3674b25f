//! The oldest story of this project: KIP-101, before and after.

use std::rc::Rc;

use highwater_engine::broker::Process;
use highwater_engine::command::{Command, Produce, Stop};
use highwater_engine::config::{ClusterConfig, PartitionId, Preload, TopicConfig};
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, Event};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, Generation, LeaderEpoch};

const A: BrokerId = BrokerId(0);
const B: BrokerId = BrokerId(1);
const P: PartitionId = PartitionId(0);

fn cluster(generation: Generation) -> Cluster {
    Cluster::start(ClusterConfig {
        kafka: generation.into(),
        brokers: vec![A, B],
        topics: vec![TopicConfig {
            name: "orders".into(),
            assignments: vec![[B, A].into_iter().collect()],
            min_insync_replicas: 1,
            unclean: Some(UncleanElection::Disabled),
            retention: Default::default(),
            compaction_lag: Default::default(),
        }],
        preloads: vec![Preload {
            partition: P,
            name: Rc::from("m1"),
            count: 1,
            epoch: LeaderEpoch(0),
        }],
        fetch_records_max: 1000,
        placement_seed: 17,
        ..ClusterConfig::default()
    })
    .expect("a valid configuration")
}

fn until(cluster: &mut Cluster, out: &mut Vec<Event>, holds: impl Fn(&Cluster) -> bool) {
    for _ in 0..100_000 {
        if holds(cluster) {
            return;
        }
        assert!(cluster.step(out), "nothing left to do");
    }
    panic!("never came to it at {} ms", cluster.now());
}

fn play(generation: Generation) -> Cluster {
    let mut cluster = cluster(generation);
    let mut out = Vec::new();
    let produce = Command::Produce(Produce::new("m2", P));
    cluster.submit(&produce, &mut out).expect("produce");
    until(&mut cluster, &mut out, |c| c.producer_is_idle());
    cluster.submit(&Command::Stop(A, Stop::Crash), &mut out).expect("stop");
    // It is back when its session has ended and before the controller has looked.
    let back = cluster.now() + 9_000;
    cluster.run_until(back, &mut out);
    cluster.submit(&Command::Start(A), &mut out).expect("start");
    until(&mut cluster, &mut out, |c| c.broker(A).is_some_and(|b| b.is_settled(P)));
    until(&mut cluster, &mut out, |c| c.registration(P).is_some_and(|r| r.isr.contains(&A)));
    cluster.submit(&Command::Stop(B, Stop::Crash), &mut out).expect("stop");
    until(&mut cluster, &mut out, |c| c.acting_leader(P).is_some_and(|r| r.broker == A));
    cluster.submit(&Command::Start(B), &mut out).expect("start");
    until(&mut cluster, &mut out, Cluster::is_quiet);
    cluster
}

#[test]
fn kip101_loses_an_acked_record_only_where_followers_cut_to_their_own_high_watermark() {
    for generation in Generation::ALL {
        let cluster = play(generation);
        let lost = cluster
            .verdicts()
            .iter()
            .filter(|(_, verdict)| matches!(verdict, Verdict::AckedRecordLost(_)))
            .count();
        let expected = usize::from(generation == Generation::Hw);
        assert_eq!(lost, expected, "{generation}");
        let ends = if generation == Generation::Hw { [1, 2] } else { [2, 2] };
        for (broker, end) in [A, B].into_iter().zip(ends) {
            let replica = cluster.replica(broker, P).expect("a replica");
            assert_eq!(replica.log.end().0, end, "{generation} {broker:?}");
            assert_eq!(replica.log.high_watermark().0, end, "{generation} {broker:?}");
        }
        let old_leader = cluster.broker(B).expect("a broker").process;
        // Up to 2.0 it doesn't cut its log to that of a shorter leader.
        let expected = if generation == Generation::Hw {
            Process::Down(Stop::Crash)
        } else {
            Process::Running
        };
        assert_eq!(old_leader, expected, "{generation}");
        assert_eq!(play(generation).digest(), cluster.digest());
    }
}

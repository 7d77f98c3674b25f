//! With idempotence, a partition's acknowledged records are in send order and appear once.

use highwater_engine::command::{Produce, ProducerCommand};
use highwater_engine::idempotence::Idempotence;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Cluster, Command, Node, PartitionId, Stop};
use highwater_protocol::{BrokerId, Generation, RecordId};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;

const SETUP: &str = "scenario order
cluster brokers=3 generation=elr
topic t partitions=2 rf=3 min.insync.replicas=2
set request.timeout.ms=2000
set delivery.timeout.ms=15000
";
const PARTITIONS: [PartitionId; 2] = [PartitionId(0), PartitionId(1)];
const BROKERS: [BrokerId; 3] = [BrokerId(0), BrokerId(1), BrokerId(2)];

fn links() -> Vec<(Node, Node)> {
    let [a, b, c] = BROKERS.map(Node::Broker);
    vec![(a, Node::Producer), (b, Node::Producer), (a, b), (b, c), (a, Node::Controller)]
}

fn command() -> impl Strategy<Value = Command> {
    let write = (select(&PARTITIONS), 1..3_u32, select(&[2, 1000, 1000]));
    prop_oneof![
        16 => write.prop_map(|(to, count, retries)| Command::Produce(Produce { count, retries: Some(retries), ..Produce::new("", to) })),
        2 => select(links()).prop_map(|(a, b)| Command::CutLink(a, b)),
        5 => select(links()).prop_map(|(a, b)| Command::HealLink(a, b)),
        1 => (select(&BROKERS), select(&[Stop::Clean, Stop::Crash])).prop_map(|(id, how)| Command::Restart(id, how)),
        1 => (1..=5_u8).prop_map(|value| Command::Producer(ProducerCommand::SetMaxInFlight(value))),
    ]
}

/// Whether each log has exactly the acknowledged records, in order, apart from those that failed.
fn keeps_order(generation: Generation, idempotence: Idempotence, steps: &[(Command, u64)]) -> bool {
    let config = Settings::of_generation(generation).config(&Scenario::parse(SETUP).unwrap());
    let mut cluster = Cluster::start(config).unwrap();
    // A broker accepts any sequence number from a producer that it does not know, so the first batches are awaited.
    let first = PARTITIONS.map(|to| (Command::Produce(Produce::new("", to)), 100));
    let repairs = links().into_iter().map(|(a, b)| (Command::HealLink(a, b), 5_000));
    let all = [(Command::SetIdempotence(idempotence), 0)]
        .into_iter()
        .chain(first)
        .chain(steps.to_vec())
        .chain(repairs);
    for (number, (mut command, wait)) in all.enumerate() {
        if let Command::Produce(write) = &mut command {
            write.name = format!("m{number}-").into();
        }
        // A fault that does not apply is rejected.
        let _ = cluster.submit(&command, &mut Vec::new());
        cluster.run_until(cluster.now() + wait, &mut Vec::new());
    }
    assert!(cluster.producer_is_idle());
    PARTITIONS.into_iter().all(|partition| {
        let batches = cluster.ledger().batches().map(|(_, batch)| batch);
        let acked: Vec<RecordId> = batches
            .filter(|it| {
                it.partition == partition && matches!(it.outcome, ProduceOutcome::Acked(_))
            })
            .flat_map(|it| (it.first.0..it.first.0 + it.count).map(RecordId))
            .collect();
        let log = cluster.acting_leader(partition).unwrap().log.entries();
        log.iter().map(|entry| &entry.record).filter(|record| acked.contains(record)).eq(&acked)
    })
}

#[test]
fn idempotence_keeps_the_order_where_plain_retries_do_not() {
    let wait = prop_oneof![3 => 0..40_u64, 2 => 0..400_u64, 1 => 0..4_000_u64];
    let runs = (select(&Generation::ALL[3..]), prop::collection::vec((command(), wait), 60));
    let mut runner = TestRunner::deterministic();
    let mut plain_retries_failed = false;
    for _ in 0..100 {
        let (generation, steps) = runs.new_tree(&mut runner).unwrap().current();
        assert!(keeps_order(generation, Idempotence::On, &steps), "{generation} {steps:?}");
        plain_retries_failed =
            plain_retries_failed || !keeps_order(generation, Idempotence::Off, &steps);
    }
    assert!(plain_retries_failed);
}

//! A link between the producer and a broker that forgets packets: nobody hears of it until a request has waited too long.

use highwater_engine::command::{Command, Node, Produce, Stop};
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::{BrokerId, ErrorCode, Generation};

use crate::support::cluster;

const P: PartitionId = PartitionId(0);
const LINK: (Node, Node) = (Node::Producer, Node::Broker(BrokerId(0)));

fn does(cluster: &mut Cluster, command: &Command, until: u64) {
    cluster.submit(command, &mut Vec::new()).expect("a possible command");
    cluster.run_until(until, &mut Vec::new());
}

fn write(name: &str, retries: u32) -> Command {
    Command::Produce(Produce { retries: Some(retries), ..Produce::new(name, P) })
}

fn outcome(cluster: &Cluster, name: &str) -> ProduceOutcome {
    let id = cluster.ledger().by_name(name).expect("a batch");
    cluster.ledger().batch(id).outcome
}

/// `w` is acknowledged, and then the link is cut at 1 s.
fn silent(generation: Generation) -> Cluster {
    let mut cluster = cluster(generation, 1);
    does(&mut cluster, &write("w", 0), 1_000);
    does(&mut cluster, &Command::CutLink(LINK.0, LINK.1), 1_000);
    cluster
}

#[test]
fn when_one_request_has_waited_too_long_all_of_its_connection_fail() {
    for (generation, error) in [
        (Generation::Kip320, ErrorCode::NetworkException),
        (Generation::Strict, ErrorCode::RequestTimedOut),
    ] {
        let mut cluster = silent(generation);
        does(&mut cluster, &write("x", 0), 25_000);
        does(&mut cluster, &write("y", 0), 30_999);
        assert_eq!(outcome(&cluster, "x"), ProduceOutcome::Pending);
        cluster.run_until(31_000, &mut Vec::new());
        for name in ["x", "y"] {
            assert_eq!(outcome(&cluster, name), ProduceOutcome::Unknown(error), "{generation}");
        }
    }
}

#[test]
fn what_was_under_way_arrives_when_the_link_is_mended_in_time() {
    let mut cluster = silent(Generation::Strict);
    does(&mut cluster, &write("x", 0), 25_000);
    does(&mut cluster, &Command::HealLink(LINK.0, LINK.1), 26_000);
    assert!(matches!(outcome(&cluster, "x"), ProduceOutcome::Acked(25_001..)));
    assert_eq!(cluster.acting_leader(P).expect("a leader").log.end().0, 5);
}

#[test]
fn nothing_of_a_closed_connection_arrives_later() {
    let mut cluster = silent(Generation::Strict);
    does(&mut cluster, &write("x", 0), 40_000);
    let end = cluster.acting_leader(P).expect("a leader").log.end();
    does(&mut cluster, &Command::HealLink(LINK.0, LINK.1), 50_000);
    assert_eq!(cluster.acting_leader(P).expect("a leader").log.end(), end);
}

#[test]
fn that_a_broker_has_died_behind_it_is_heard_when_it_is_mended() {
    let mut cluster = silent(Generation::Strict);
    does(&mut cluster, &write("x", 3), 2_000);
    does(&mut cluster, &Command::Stop(BrokerId(0), Stop::Crash), 20_000);
    assert_eq!(outcome(&cluster, "x"), ProduceOutcome::Pending);
    does(&mut cluster, &Command::HealLink(LINK.0, LINK.1), 21_000);
    assert!(matches!(outcome(&cluster, "x"), ProduceOutcome::Acked(20_001..21_000)));
}

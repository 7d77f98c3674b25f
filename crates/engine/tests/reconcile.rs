//! After an incident: on which records do the producer, the leader's log and the work outside disagree?

use highwater_engine::command::{Command, Node, Produce, Stop};
use highwater_engine::idempotence::Idempotence;
use highwater_engine::reconcile::Discrepancy;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, Generation, Offset};

use crate::support::cluster;

const P: PartitionId = PartitionId(0);

fn does(cluster: &mut Cluster, commands: &[Command], seconds: u64) {
    for command in commands {
        cluster.submit(command, &mut Vec::new()).expect("a possible command");
    }
    cluster.run_until(cluster.now() + 1_000 * seconds, &mut Vec::new());
}

/// The names of the records on which there is such a disagreement.
fn found(cluster: &Cluster, kind: Discrepancy) -> Option<Vec<String>> {
    let records = cluster.discrepancies(P, kind)?.into_iter();
    Some(records.map(|record| cluster.ledger().record_name(record)).collect())
}

fn crash(id: u8) -> Command {
    Command::Stop(BrokerId(id), Stop::Crash)
}

fn write(name: &str) -> Command {
    Command::Produce(Produce { retries: Some(3), ..Produce::new(name, P) })
}

#[test]
fn what_was_acknowledged_and_is_gone_is_missing() {
    let mut cluster = cluster(Generation::Strict, 1);
    does(&mut cluster, &[crash(1), crash(2)], 40);
    does(&mut cluster, &[write("m")], 1);
    assert_eq!(found(&cluster, Discrepancy::Missing), Some(vec![]));
    does(&mut cluster, &[crash(0)], 15);
    assert_eq!(found(&cluster, Discrepancy::Missing), None, "nobody leads");
    let unclean = Command::SetUncleanElection(P, UncleanElection::Enabled);
    does(&mut cluster, &[unclean, Command::Start(BrokerId(1))], 15);
    assert_eq!(found(&cluster, Discrepancy::Missing), Some(vec!["m".to_owned()]));
}

#[test]
fn what_was_deleted_on_purpose_is_not_missing() {
    let mut cluster = cluster(Generation::Strict, 1);
    does(&mut cluster, &[write("m"), write("n")], 1);
    does(&mut cluster, &[Command::DeleteRecords(P, Offset(4))], 1);
    assert_eq!(found(&cluster, Discrepancy::Missing), Some(vec![]));
}

#[test]
fn what_was_sent_again_is_repeated_unless_the_producer_is_idempotent() {
    for (idempotence, repeated) in [(Idempotence::On, vec![]), (Idempotence::Off, vec!["m"])] {
        let mut cluster = cluster(Generation::Strict, 1);
        does(&mut cluster, &[Command::SetIdempotence(idempotence), write("m")], 0);
        while cluster.acting_leader(P).is_none_or(|leader| leader.log.end() < Offset(4)) {
            cluster.step(&mut Vec::new());
        }
        let link = (Node::Broker(BrokerId(0)), Node::Producer);
        does(&mut cluster, &[Command::CutLink(link.0, link.1)], 31);
        does(&mut cluster, &[Command::HealLink(link.0, link.1)], 60);
        let repeated: Vec<String> = repeated.into_iter().map(str::to_owned).collect();
        assert_eq!(found(&cluster, Discrepancy::Repeated), Some(repeated));
    }
}

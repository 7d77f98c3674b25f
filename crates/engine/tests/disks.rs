//! A broker whose disk was replaced while it was off.

use highwater_engine::command::{Command, Node, Produce, Refusal, Stop};
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::{BrokerId, Generation, Offset};

use crate::support::cluster;

const P: PartitionId = PartitionId(0);
const FOLLOWER: BrokerId = BrokerId(1);

fn submit(cluster: &mut Cluster, command: &Command) {
    cluster.submit(command, &mut Vec::new()).expect("a possible command");
    cluster.run_until(cluster.now() + 1_000, &mut Vec::new());
}

fn log_end(cluster: &Cluster) -> Option<Offset> {
    cluster.replica(FOLLOWER, P).map(|replica| replica.log.end())
}

#[test]
fn a_broker_with_another_disk_begins_with_nothing_and_is_not_trusted_to_lead() {
    for generation in Generation::ALL {
        let mut cluster = cluster(generation, 2);
        submit(&mut cluster, &Command::Produce(Produce::new("m", P)));
        let full = log_end(&cluster);
        let replace = Command::ReplaceDisk(FOLLOWER);
        assert_eq!(cluster.check(&replace), Err(Refusal::StillRunning(FOLLOWER)));
        submit(&mut cluster, &Command::Stop(BrokerId(2), Stop::Clean));
        submit(&mut cluster, &Command::Stop(FOLLOWER, Stop::Clean));
        let elr = |cluster: &Cluster| {
            cluster.registration(P).is_some_and(|known| known.elr.contains(&FOLLOWER))
        };
        assert_eq!(elr(&cluster), generation.has_elr(), "{generation}");
        submit(&mut cluster, &replace);
        assert_eq!(log_end(&cluster), None, "{generation}");
        submit(&mut cluster, &Command::CutLink(Node::Broker(FOLLOWER), Node::Broker(BrokerId(0))));
        submit(&mut cluster, &Command::Start(FOLLOWER));
        cluster.run_until(cluster.now() + 12_000, &mut Vec::new());
        assert_eq!(log_end(&cluster), Some(Offset::ZERO), "{generation}");
        assert!(!elr(&cluster), "{generation}");
        submit(&mut cluster, &Command::HealLink(Node::Broker(FOLLOWER), Node::Broker(BrokerId(0))));
        cluster.run_until(cluster.now() + 2_000, &mut Vec::new());
        assert_eq!(log_end(&cluster), full, "{generation}");
    }
}

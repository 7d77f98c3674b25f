//! Rules that no run shows apart: asked of facts that are made up.

use std::rc::Rc;

use highwater_engine::fact::{Before, History, Snapshot};
use highwater_engine::{Cluster, Command, Event, EventId, Fact, PartitionId};
use highwater_protocol::{BrokerId, ErrorCode, Generation};

use crate::support::cluster;

/// A run in which nothing has happened.
struct Nothing(Rc<Cluster>);

impl History for Nothing {
    fn event(&self, _: EventId) -> Option<&Event> {
        None
    }

    fn latest(&self) -> &dyn Snapshot {
        &*self.0
    }

    fn state_before(&self, _: EventId) -> Rc<dyn Snapshot> {
        self.0.clone()
    }

    fn state_after(&self, _: EventId) -> Rc<dyn Snapshot> {
        self.0.clone()
    }

    fn command_of(&self, _: EventId) -> Option<(usize, &Command)> {
        None
    }

    fn last_command(&self, _: EventId, _: &dyn Fn(&Command) -> bool) -> Option<usize> {
        None
    }
}

fn rule(generation: Generation, fact: Fact) -> &'static str {
    let history = Nothing(Rc::new(cluster(generation, 1)));
    let event = Event { id: EventId(0), at: 0, cause: None, fact };
    event.fact.rule(&Before::new(&history, &event)).source()
}

#[test]
fn only_fences_are_credited_to_the_fencing_of_fetches() {
    let (leader, follower) = (BrokerId(0), BrokerId(1));
    let refused = |error| {
        let partition = PartitionId(0);
        rule(Generation::Strict, Fact::FetchRefused { partition, leader, follower, error })
    };
    assert_eq!(refused(ErrorCode::FencedLeaderEpoch), "KIP-320 · Kafka 2.1");
    assert_eq!(refused(ErrorCode::UnknownLeaderEpoch), "KIP-320 · Kafka 2.1");
    let wrong_broker = "NOT_LEADER_OR_FOLLOWER, Partition.getLocalLog · Kafka 0.8";
    assert_eq!(refused(ErrorCode::NotLeaderOrFollower), wrong_broker);
}

#[test]
fn a_write_fails_by_the_rule_of_its_error() {
    let batch = cluster(Generation::Strict, 1).ledger().batches().next().expect("a preload").0;
    let refused = |error| rule(Generation::Strict, Fact::Refused { batch, error });
    assert_eq!(refused(ErrorCode::OutOfOrderSequenceNumber), "KIP-98 · Kafka 0.11");
    assert_eq!(refused(ErrorCode::LeaderNotAvailable), "Metadata.requestUpdate · Kafka 0.8");
    assert!(refused(ErrorCode::NotEnoughReplicas).starts_with("min.insync.replicas"));
}

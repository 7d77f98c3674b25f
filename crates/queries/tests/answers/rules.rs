//! Which rule is named: one kind of event can be decided by several.

use super::runs;
use highwater_assessment::{Block, Moment, plain, why};
use highwater_engine::event::IsrChangedBy;
use highwater_engine::{Command, Fact};
use highwater_messages::Lang;
use highwater_protocol::BrokerId;
use highwater_protocol::Generation::{self, Elr, Hw, Kip101, Kip320, Strict};
use highwater_protocol::control::PreviousShutdown;
use highwater_scenario::Timeline;

/// The rule that is named for the first event that is meant.
fn rule(timeline: &Timeline, is_meant: impl Fn(&Fact) -> bool) -> String {
    let event = timeline.events().find(|event| is_meant(&event.fact)).expect("it happens");
    let moment = Moment { timeline, position: timeline.len(), lang: Lang::En };
    let answer = why::event(moment, event.id.0).expect("it has happened");
    let steps = answer.blocks.into_iter().find_map(|block| match block {
        Block::Steps(steps) => Some(steps),
        _ => None,
    });
    steps.expect("there is a chain").swap_remove(0).rule
}

fn rule_of(slug: &str, generation: Generation, is_meant: impl Fn(&Fact) -> bool) -> String {
    rule(&runs::of(slug, generation), is_meant)
}

const THREE: &str = "\
scenario three
cluster brokers=3 generation=strict
topic orders partitions=1 rf=2 min.insync.replicas=1
wait 1s
";

#[test]
fn a_refused_request_is_credited_to_what_was_asked() {
    let refused = |fact: &Fact| matches!(fact, Fact::RequestRefused { .. });
    let after = |command: Command| {
        let mut timeline = runs::of_text(THREE, Strict);
        timeline.act(timeline.len(), command).expect("it may be asked");
        rule(&timeline, refused)
    };
    let partition = highwater_engine::PartitionId(0);
    assert_eq!(after(Command::Reassign(partition, vec![BrokerId(9)])), "KIP-455 · Kafka 2.4");
    assert_eq!(after(Command::CancelReassignment(partition)), "KIP-455 · Kafka 2.4");
    assert_eq!(after(Command::Grow(partition, 1)), "KIP-195 · Kafka 1.0");
}

#[test]
fn a_leader_that_proposes_fewer_shrinks() {
    let proposed = |members: usize| move |fact: &Fact| matches!(fact, Fact::IsrChangeProposed { isr, .. } if isr.len() == members);
    let rules = [2, 3].map(|members| rule_of("cut-link", Kip101, proposed(members)));
    assert!(rules[0].starts_with("Partition.maybeShrinkIsr"), "{}", rules[0]);
    assert!(rules[1].starts_with("Partition.maybeExpandIsr"), "{}", rules[1]);
    assert_eq!(rule_of("cut-link", Kip320, proposed(2)), "KIP-497 · Kafka 2.7");
}

#[test]
fn a_refused_isr_change_is_credited_to_who_refuses() {
    let refused = |fact: &Fact| matches!(fact, Fact::IsrChangeRefused { .. });
    assert_eq!(rule_of("isolated-leader", Kip320, refused), "KIP-497 · Kafka 2.7");
    let zk = rule_of("isolated-leader", Kip101, refused);
    assert_eq!(zk, "Partition.updateIsr, zkVersion · Kafka 0.8");
}

#[test]
fn only_a_registration_without_proof_is_credited_to_the_elr() {
    let registered = |clean: PreviousShutdown| move |fact: &Fact| matches!(fact, Fact::Registered { previous, .. } if *previous == clean);
    let clean = rule_of("rolling-restart-hw", Elr, registered(PreviousShutdown::Clean));
    assert_eq!(clean, "ClusterControlManager.registerBroker · KRaft");
    let unclean = rule_of("kip101-loss", Elr, registered(PreviousShutdown::Unclean));
    assert_eq!(unclean, "KIP-966 · Kafka 4.0");
}

#[test]
fn a_broker_that_shuts_down_in_order_is_not_fenced_for_its_session() {
    let fenced = |fact: &Fact| matches!(fact, Fact::Fenced { .. });
    let in_order = rule_of("rolling-restart-hw", Kip320, fenced);
    assert_eq!(in_order, "controlled.shutdown.enable · Kafka 0.8");
    let isolated = rule_of("isolated-leader", Kip320, fenced);
    assert_eq!(isolated, "broker.session.timeout.ms, KIP-631 · Kafka 2.8");
}

#[test]
fn who_is_elected_from_outside_is_not_credited_to_a_broker_that_left() {
    let joined = |fact: &Fact| {
        matches!(fact, Fact::IsrChanged { by: IsrChangedBy::Controller, from, to, .. }
            if to.iter().any(|id| !from.contains(id)))
    };
    assert_eq!(rule_of("unclean-election", Strict, joined), "PartitionChangeBuilder · KRaft");
    let left = |fact: &Fact| {
        matches!(fact, Fact::IsrChanged { by: IsrChangedBy::Controller, from, to, .. }
            if to.iter().all(|id| from.contains(id)))
    };
    let left = rule_of("unclean-election", Strict, left);
    assert_eq!(left, "ReplicationControlManager.generateLeaderAndIsrUpdates · KRaft");
}

#[test]
fn a_partition_that_may_elect_anybody_is_not_offline_for_safety() {
    let offline = |fact: &Fact| matches!(fact, Fact::WentOffline { .. });
    let unclean = "unclean.leader.election.enable, KAFKA-1028 · Kafka 0.8.2";
    let text = "\
scenario offline
cluster brokers=1 generation=strict
topic orders partitions=1 rf=1 min.insync.replicas=1 unclean.leader.election.enable=true
stop 0 crash
wait 30s
";
    let open = runs::of_text(text, Strict);
    assert_eq!(rule(&open, offline), unclean);
    let moment = Moment { timeline: &open, position: open.len(), lang: Lang::En };
    let event = open.events().find(|event| offline(&event.fact)).expect("it happens");
    let told = plain::write(&why::event(moment, event.id.0).expect("it has happened"));
    assert!(told.contains("Unclean election is on"), "{told}");
    assert_eq!(rule_of("kip101-divergence", Hw, offline), unclean);
    let clean = rule_of("kip101-divergence", Strict, offline);
    assert_eq!(clean, "unclean.leader.election.enable=false, KIP-106 · Kafka 0.11");
}

//! Several controllers: who of them is active, and what stands still when nobody is.

use highwater_engine::command::{Command, Node, Produce, Refusal, Stop};
use highwater_engine::config::Controllers;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_protocol::quorum::VoterChange;
use highwater_protocol::{BrokerId, ErrorCode, Generation, LeaderEpoch};

use crate::support::cluster_with;

const P: PartitionId = PartitionId(0);

fn three(generation: Generation) -> Cluster {
    cluster_with(Controllers::Three, generation, 2)
}

fn submit(cluster: &mut Cluster, commands: &[Command]) {
    for command in commands {
        cluster.submit(command, &mut Vec::new()).expect("a possible command");
    }
}

fn pass(cluster: &mut Cluster, seconds: u64) -> Vec<Event> {
    let mut events = Vec::new();
    cluster.run_until(cluster.now() + 1_000 * seconds, &mut events);
    events
}

fn crash(controller: u8) -> Command {
    Command::StopController(BrokerId(controller), Stop::Crash)
}

fn active(cluster: &Cluster) -> Option<(u8, u32)> {
    cluster.active_controller().map(|voter| (voter.id.0, voter.epoch.0))
}

fn leader(cluster: &Cluster) -> Option<(Option<u8>, LeaderEpoch)> {
    let known = cluster.registration(P)?;
    Some((known.leader.map(|id| id.0), known.leader_epoch))
}

fn outcome(cluster: &Cluster, name: &str) -> Option<ProduceOutcome> {
    let id = cluster.ledger().by_name(name)?;
    Some(cluster.ledger().batch(id).outcome)
}

#[test]
fn another_controller_takes_over_and_partitions_keep_their_leaders() {
    for generation in Generation::ALL {
        let mut cluster = three(generation);
        assert!(cluster.is_quiet());
        assert_eq!(active(&cluster), Some((1, 1)));
        let before = leader(&cluster);
        submit(&mut cluster, &[crash(1)]);
        assert_eq!(active(&cluster), None);
        pass(&mut cluster, 4);
        assert!(active(&cluster).is_some_and(|(id, epoch)| id != 1 && 1 < epoch), "{generation}");
        assert_eq!(leader(&cluster), before, "{generation}");

        // It works: a dead leader is replaced, and what it decides reaches the brokers.
        submit(&mut cluster, &[Command::Stop(BrokerId(0), Stop::Crash)]);
        pass(&mut cluster, 15);
        assert_eq!(leader(&cluster).map(|(id, _)| id), Some(Some(1)), "{generation}");
        assert!(cluster.acting_leader(P).is_some(), "{generation}");

        submit(&mut cluster, &[Command::StartController(BrokerId(1))]);
        pass(&mut cluster, 5);
        let ends: Vec<_> = cluster.voters().iter().map(|node| node.voter.log.end()).collect();
        assert!(ends.windows(2).all(|pair| pair[0] == pair[1]), "{generation}: {ends:?}");
        assert!(cluster.is_quiet(), "{generation}");
        assert_eq!(cluster.verdicts(), []);
    }
}

#[test]
fn without_a_majority_leaders_serve_and_nothing_else_moves() {
    for generation in Generation::ALL {
        let mut cluster = three(generation);
        submit(&mut cluster, &[crash(2), crash(3)]);
        pass(&mut cluster, 5);
        let resigns = generation != Generation::Kip320;
        assert_eq!(active(&cluster).is_none(), resigns, "{generation}");
        let before = leader(&cluster);
        submit(&mut cluster, &[Command::Produce(Produce::new("m", P))]);
        pass(&mut cluster, 1);
        assert!(matches!(outcome(&cluster, "m"), Some(ProduceOutcome::Acked(_))), "{generation}");

        let target = [2, 0].map(BrokerId).into();
        let refused = cluster.check(&Command::Reassign(P, target));
        assert_eq!(refused.err(), resigns.then_some(Refusal::NoActiveController));
        submit(&mut cluster, &[Command::Stop(BrokerId(2), Stop::Crash)]);
        submit(&mut cluster, &[Command::Produce(Produce::new("n", P))]);
        pass(&mut cluster, 60);
        assert_eq!(leader(&cluster), before, "{generation}");
        assert_eq!(cluster.registration(P).map(|known| known.isr.len()), Some(3), "{generation}");
        let failed = ProduceOutcome::Unknown(ErrorCode::RequestTimedOut);
        assert_eq!(outcome(&cluster, "n"), Some(failed), "{generation}");

        // With a majority the ISR shrinks, and the record is committed after all.
        submit(&mut cluster, &[Command::StartController(BrokerId(2))]);
        pass(&mut cluster, 60);
        assert!(active(&cluster).is_some(), "{generation}");
        assert_eq!(cluster.registration(P).map(|known| known.isr.len()), Some(2), "{generation}");
        assert_eq!(cluster.verdicts(), []);
    }
}

#[test]
fn a_controller_with_a_new_disk_has_no_vote_until_it_was_removed_and_added() {
    let mut cluster = three(Generation::Elr);
    let third = BrokerId(3);
    submit(&mut cluster, &[crash(3), Command::ReplaceControllerDisk(third)]);
    submit(&mut cluster, &[Command::StartController(third)]);
    pass(&mut cluster, 5);
    let ends: Vec<_> = cluster.voters().iter().map(|node| node.voter.log.end()).collect();
    assert!(ends.windows(2).all(|pair| pair[0] == pair[1]), "it has the whole log: {ends:?}");
    submit(&mut cluster, &[crash(2)]);
    pass(&mut cluster, 10);
    assert_eq!(active(&cluster), None);
    assert!(cluster.is_quiet());

    submit(&mut cluster, &[Command::StartController(BrokerId(2))]);
    pass(&mut cluster, 10);
    for change in [VoterChange::Remove, VoterChange::Add] {
        submit(&mut cluster, &[Command::ChangeVoters(third, change)]);
        pass(&mut cluster, 1);
    }
    submit(&mut cluster, &[crash(2)]);
    pass(&mut cluster, 10);
    assert!(active(&cluster).is_some());
}

#[test]
fn a_quorum_shrinks_and_grows_one_controller_at_a_time() {
    let mut cluster = cluster_with(Controllers::Five, Generation::Elr, 2);
    let change = |cluster: &mut Cluster, id, change| {
        submit(cluster, &[Command::ChangeVoters(BrokerId(id), change)]);
        pass(cluster, 5)
    };
    // The active one goes on until a majority of the others knows.
    for id in [5, 1] {
        let told = change(&mut cluster, id, VoterChange::Remove);
        assert!(told.iter().any(|event| matches!(event.fact, Fact::VotersChanged { .. })));
    }
    assert!(active(&cluster).is_some_and(|(id, _)| ![1, 5].contains(&id)));
    assert!(cluster.is_quiet());
    submit(&mut cluster, &[crash(2), crash(3)]);
    pass(&mut cluster, 10);
    assert_eq!(active(&cluster), None, "one of three is no majority, with whomever it observes");
    submit(&mut cluster, &[Command::StartController(BrokerId(2))]);
    pass(&mut cluster, 10);
    change(&mut cluster, 1, VoterChange::Add);
    submit(&mut cluster, &[Command::StartController(BrokerId(3))]);
    pass(&mut cluster, 5);
    change(&mut cluster, 5, VoterChange::Add);
    submit(&mut cluster, &[crash(2), crash(3)]);
    pass(&mut cluster, 10);
    assert!(active(&cluster).is_some());
    assert_eq!(cluster.verdicts(), []);
}

#[test]
fn nobody_notices_a_minority_that_is_gone() {
    let mut cluster = cluster_with(Controllers::Five, Generation::Elr, 2);
    let cut = |a, b| Command::CutLink(Node::Voter(BrokerId(a)), Node::Voter(BrokerId(b)));
    submit(&mut cluster, &[crash(4), cut(1, 5), cut(2, 5), cut(3, 5)]);
    let events = pass(&mut cluster, 30);
    assert_eq!(active(&cluster), Some((1, 1)));
    assert!(!events.iter().any(|event| matches!(event.fact, Fact::ControllerElected { .. })));
    // Back again, it asks for nothing: its doubts bound nobody.
    submit(&mut cluster, &[Command::HealLink(Node::Voter(BrokerId(1)), Node::Voter(BrokerId(5)))]);
    pass(&mut cluster, 30);
    assert_eq!(active(&cluster), Some((1, 1)));
}

#[test]
fn what_a_lonely_controller_decides_never_counts() {
    let mut cluster = three(Generation::Elr);
    let cut = |other| Command::CutLink(Node::Voter(BrokerId(1)), Node::Voter(BrokerId(other)));
    submit(&mut cluster, &[cut(2), cut(3)]);
    let target = [2, 0].map(BrokerId).into();
    submit(&mut cluster, &[Command::Reassign(P, target)]);
    pass(&mut cluster, 6);
    assert!(active(&cluster).is_some_and(|(id, _)| id != 1));
    assert_eq!(cluster.registration(P).map(|known| known.replicas.len()), Some(3));
    submit(
        &mut cluster,
        &[2, 3]
            .map(|other| Command::HealLink(Node::Voter(BrokerId(1)), Node::Voter(BrokerId(other)))),
    );
    pass(&mut cluster, 6);
    let logs: Vec<_> = cluster.voters().iter().map(|node| node.voter.log.entries()).collect();
    assert!(logs.windows(2).all(|pair| pair[0] == pair[1]));
    assert!(cluster.is_quiet());
}

#[test]
fn a_controller_that_was_replaced_is_never_active_again_in_its_old_epoch() {
    let mut cluster = three(Generation::Elr);
    let cut = |other| Command::CutLink(Node::Voter(BrokerId(1)), Node::Voter(BrokerId(other)));
    submit(&mut cluster, &[cut(2), cut(3)]);
    while active(&cluster) == Some((1, 1)) {
        cluster.step(&mut Vec::new());
    }
    // It takes controller 1 a while longer to notice.
    let (newer, _) = active(&cluster).expect("its successor takes over at once");
    submit(&mut cluster, &[crash(newer)]);
    assert_eq!(active(&cluster), None);
    pass(&mut cluster, 10);
    assert_eq!(active(&cluster), None);
}

#[test]
fn a_single_controller_can_t_fail() {
    let cluster = cluster_with(Controllers::One, Generation::Elr, 2);
    let none = Err(Refusal::NoSuchController(BrokerId(1)));
    assert_eq!(cluster.check(&crash(1)), none);
}

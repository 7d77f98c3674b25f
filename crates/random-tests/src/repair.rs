//! Undoes every fault, as an operator would.

use highwater_engine::application::ApplicationCommand;
use highwater_engine::capacity::Limit;
use highwater_engine::command::PairCommand;
use highwater_engine::command::{Election, ProducerCommand};
use highwater_engine::host::HostAction;
use highwater_engine::{Cluster, Command, Fact, Stop};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::isr::BrokerStanding;

use crate::failure::Checked;
use crate::preconditions;
use crate::run::Run;
use crate::topics::topic_of;

/// Ends the faults that last until somebody ends them. Processes are started by [`operate`].
pub(crate) fn repair(run: &mut Run) -> Checked {
    for site in run.clusters.sites() {
        run.site = *site;
        repair_cluster(run)?;
        run.submit(&Command::Pair(PairCommand::HealMirror(*site)))?;
    }
    run.submit(&Command::Pair(PairCommand::StartMirror))
}

fn repair_cluster(run: &mut Run) -> Checked {
    let cluster = run.cluster();
    let mut commands: Vec<Command> =
        cluster.cut_links().map(|(a, b)| Command::HealLink(a, b)).collect();
    commands.extend(cluster.has_traffic().then_some(Command::StopTraffic));
    commands.extend([Command::Producer(ProducerCommand::Start), Command::StartRemoteStorage]);
    for broker in cluster.brokers() {
        let limits = Limit::ALL.into_iter().filter(|it| !it.is_throttle());
        commands.extend(limits.map(|it| Command::Host(broker.id, HostAction::Limit(it, None))));
        let actions = [HostAction::Resume, HostAction::RepairDisk, HostAction::Throttle(None)];
        commands.extend(actions.map(|action| Command::Host(broker.id, action)));
        commands.extend((broker.slow > 0).then_some(Command::Slow(broker.id, 0)));
    }
    let slow = cluster.members().iter().filter(|member| member.slow > 0);
    commands.extend(slow.map(|member| Command::SlowMember(member.id.consumer, 0)));
    let closed = cluster.publisher().gates.iter().filter(|(_, is_closed)| **is_closed);
    commands.extend(closed.map(|(id, _)| Command::Application(ApplicationCommand::OpenGate(*id))));
    commands.iter().try_for_each(|command| run.submit(command))
}

/// Does what the cluster needs from an operator now. It is repeated, because a process may exit again.
pub(crate) fn operate(run: &mut Run) -> Checked {
    let mut commands = zookeeper_repairs(run);
    commands.extend(starts(run.cluster()));
    if commands.is_empty() {
        commands = partition_repairs(run);
    }
    if run.has_clients() {
        commands.extend(member_repairs(run.cluster()));
    }
    commands.iter().try_for_each(|command| run.submit(command))
}

fn starts(cluster: &Cluster) -> Vec<Command> {
    let stopped = cluster.voters().iter().filter(|node| !node.is_up);
    let mut commands: Vec<_> =
        stopped.map(|node| Command::StartController(node.voter.id)).collect();
    for broker in cluster.brokers() {
        if !broker.has_process() {
            commands.push(Command::Start(broker.id));
        } else if cluster.partitions().any(|id| cluster.hosts().is_offline(broker.id, id)) {
            commands.push(Command::Restart(broker.id, Stop::Clean));
        }
    }
    commands
}

/// What the releases before `kip320` need.
pub(crate) fn zookeeper_repairs(run: &Run) -> Vec<Command> {
    let cluster = run.cluster();
    let mut commands = Vec::new();
    for event in &run.events[run.site as usize] {
        let command = match event.fact {
            // A follower halts at every start while its log is longer than the leader's.
            Fact::CutRefused { partition, .. }
                if cluster.unclean_election(partition) == Some(UncleanElection::Disabled) =>
            {
                Command::SetUncleanElection(topic_of(cluster, partition), UncleanElection::Enabled)
            }
            // A controller that has missed a restart still takes the broker for one that is shutting down.
            Fact::RestartUnnoticed { broker }
                if cluster.broker(broker).is_some_and(|it| it.is_up())
                    && !matches!(cluster.standing(broker), BrokerStanding::Active(_)) =>
            {
                Command::Stop(broker, Stop::Crash)
            }
            _ => continue,
        };
        if !commands.contains(&command) {
            commands.push(command);
        }
    }
    commands
}

fn partition_repairs(run: &Run) -> Vec<Command> {
    let cluster = run.cluster();
    let mut commands = Vec::new();
    for id in cluster.partitions() {
        let Some(partition) = cluster.registration(id) else { continue };
        if partition.leader.is_none() {
            // Any other partition has to get a leader by itself.
            if run.invariants().may_stay_offline {
                commands.push(Command::Elect(id, Election::Unclean));
            }
        } else if let Some(leader) = partition.leader.filter(|it| !partition.replicas.contains(it))
        {
            // The last known leader is elected even if it is no longer a replica, and then ignores the partition.
            // Source: `PartitionChangeBuilder.canElectLastKnownLeader`, `TopicDelta.localChanges`.
            commands.push(Command::Reassign(id, [&partition.replicas[..], &[leader]].concat()));
        } else if partition.adding.iter().any(|added| partition.removing.contains(added)) {
            // A second reassignment has removed what the first one adds. Kafka never completes that.
            commands.push(Command::CancelReassignment(id));
        } else if partition.replicas.len() < cluster.min_insync_replicas(id).into() {
            commands.push(Command::SetMinInsyncReplicas(topic_of(cluster, id), 1));
        }
    }
    commands
}

fn member_repairs(cluster: &Cluster) -> Vec<Command> {
    let mut commands = Vec::new();
    for group in cluster.groups().filter(|group| preconditions::group_can_finish(cluster, *group)) {
        if !group.members().any(|member| member.is_up) {
            commands.extend(group.members().next().map(|it| Command::StartMember(it.id.consumer)));
        }
        let paused = group.members().filter(|member| member.is_up && member.is_paused());
        let resume = |id| Command::Application(ApplicationCommand::Resume(id));
        commands.extend(paused.map(|member| resume(member.id.consumer)));
    }
    commands
}

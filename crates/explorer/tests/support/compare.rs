//! Whether a world of the explorer and a cluster of the engine are the same, as far as both say.

use std::fmt::Debug;

use highwater_engine::Cluster;
use highwater_explorer::kafka::{ProcessState, World};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::recovery::Shutdown;
use highwater_protocol::replica::{Replica, Role};
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};

fn same<T: PartialEq + Debug>(what: &str, explorer: T, engine: T) -> Result<(), String> {
    if explorer == engine {
        Ok(())
    } else {
        Err(format!("{what}: explorer {explorer:?}, engine {engine:?}"))
    }
}

/// Compares everything that both know.
pub(crate) fn compare(world: &World, cluster: &Cluster, place: PartitionId) -> Result<(), String> {
    let ours = world.partition();
    let theirs = cluster.registration(place).ok_or("no partition")?;
    same("leader", ours.leader, theirs.leader)?;
    same("leader epoch", ours.leader_epoch, theirs.leader_epoch)?;
    same("partition epoch", ours.partition_epoch, theirs.partition_epoch)?;
    let set = |list: &[BrokerId]| list.iter().copied().collect::<BrokerSet>();
    same("isr", set(&ours.isr), set(&theirs.isr))?;
    same("elr", &ours.elr, &theirs.elr)?;
    same("last known elr", ours.last_known_elr, theirs.last_known_elr)?;
    same("recovery", ours.recovery, theirs.recovery)?;
    same("replicas", &ours.replicas, &theirs.replicas)?;
    same("adding", &ours.adding, &theirs.adding)?;
    same("removing", &ours.removing, &theirs.removing)?;
    for broker in world.brokers() {
        compare_broker(world, cluster, place, broker)
            .map_err(|what| format!("broker {}: {what}", broker.0))?;
    }
    Ok(())
}

fn compare_broker(
    world: &World,
    cluster: &Cluster,
    place: PartitionId,
    id: BrokerId,
) -> Result<(), String> {
    let theirs = cluster.broker(id).ok_or("no such broker")?;
    let runs = world.process(id) == Some(ProcessState::Running);
    same("runs", runs, theirs.is_up())?;
    let fenced = |standing| standing == BrokerStanding::Fenced;
    same("fenced", fenced(world.standing(id)), fenced(cluster.standing(id)))?;
    let ours = world.replica(id).ok_or("no replica")?;
    let Some(replica) = theirs.replica(place) else {
        // A broker that is no replica has no copy there, and an untouched one here.
        return same("copy", ours, &Replica::new(id));
    };
    if !runs {
        // The explorer stores a stopped broker's log as its next start will load it.
        let mut loaded = replica.log.clone();
        loaded.reload(
            loaded.high_watermark(),
            Shutdown::Unclean,
            cluster.generation().assign_rule(),
        );
        return same("log", &ours.log, &loaded);
    }
    same("log", &ours.log, &replica.log)?;
    same("leader epoch", ours.leader_epoch, replica.leader_epoch)?;
    same("partition epoch", ours.partition_epoch, replica.partition_epoch)?;
    same("settled", world.is_settled(id), theirs.is_settled(place))?;
    compare_roles(ours, replica)
}

fn compare_roles(ours: &Replica, theirs: &Replica) -> Result<(), String> {
    match (&ours.role, &theirs.role) {
        (Role::Leader(ours), Role::Leader(theirs)) => {
            same("epoch start", ours.epoch_start, theirs.epoch_start)?;
            same("leader's isr", ours.isr.committed(), theirs.isr.committed())?;
            same("pending", ours.isr.pending(), theirs.isr.pending())?;
            let ends = |leadership: &highwater_protocol::leader::Leadership| {
                leadership.remotes.iter().map(|r| (r.id, r.log_end)).collect::<Vec<_>>()
            };
            same("known ends", ends(ours), ends(theirs))
        }
        (ours, theirs) => same("role", ours, theirs),
    }
}

//! The facts of a partition change record.

use highwater_protocol::control::{LeaderField, PartitionChange, PartitionRegistration};
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};

use crate::effects::Effects;
use crate::event::{ElectedFrom, Fact, IsrChangedBy};

/// Says what a record changed in a partition. Returns how a new leader was chosen, if one was.
/// `replaced` has the brokers whose registrations the same batch of records replaces or removes.
pub(super) fn tell_change(
    partition: PartitionId,
    (before, after): (&PartitionRegistration, &PartitionRegistration),
    (change, by): (&PartitionChange, IsrChangedBy),
    replaced: BrokerSet,
    effects: &mut Effects,
) -> Option<ElectedFrom> {
    let moved = (&before.replicas, &before.adding, &before.removing)
        != (&after.replicas, &after.adding, &after.removing);
    if moved {
        let (replicas, adding) = (after.replicas.clone(), after.adding.clone());
        let removing = after.removing.clone();
        effects.fact(Fact::ReplicasChanged { partition, replicas, adding, removing });
    }
    if before.isr != after.isr {
        let left = before.replicas.iter().any(|broker| !after.replicas.contains(broker));
        let by = if left || before.is_completing_reassignment() {
            IsrChangedBy::Reassignment
        } else {
            by
        };
        let (from, to, elr) = (before.isr.clone(), after.isr.clone(), after.elr.clone());
        effects.fact(Fact::IsrChanged { partition, from, to, elr, by });
    } else if before.elr != after.elr {
        let (from, to) = (before.elr.clone(), after.elr.clone());
        effects.fact(Fact::ElrChanged { partition, from, to });
    }
    let LeaderField::Set(leader) = change.leader else { return None };
    if leader == before.leader {
        return None;
    }
    let (before_leader, epoch) = (before.leader, after.leader_epoch);
    let Some(leader) = leader else {
        effects.fact(Fact::WentOffline { partition, before: before_leader, epoch });
        return None;
    };
    // A leader's request leads to an election when it adds the last replica of a reassignment to the ISR.
    let from = if by == IsrChangedBy::Leader {
        ElectedFrom::Isr
    } else {
        elected_from(before, leader, replaced)
    };
    let recovery = after.recovery;
    effects.fact(Fact::LeaderElected {
        partition,
        leader,
        before: before_leader,
        epoch,
        from,
        recovery,
    });
    Some(from)
}

/// From which set a new leader came, by the registration before the election.
fn elected_from(
    before: &PartitionRegistration,
    leader: BrokerId,
    replaced: BrokerSet,
) -> ElectedFrom {
    // While the ELR keeps a member, only an unclean election can choose the last known leader.
    let has_candidate =
        !before.isr.is_empty() || before.elr.iter().any(|member| !replaced.contains(*member));
    if before.isr.contains(&leader) {
        ElectedFrom::Isr
    } else if before.elr.contains(&leader) {
        ElectedFrom::Elr
    } else if !has_candidate && before.last_known_elr.leader() == Some(leader) {
        ElectedFrom::LastKnownLeader
    } else {
        ElectedFrom::AnyReplica
    }
}

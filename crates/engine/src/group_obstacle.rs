//! Why a consumer group does not read all its partitions at this moment. Read only.

use highwater_protocol::PartitionId;

use crate::group_status::GroupStatus;

/// What holds a group or one of its members up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum GroupObstacle {
    /// Its coordinator can't be used, so it can neither commit nor rebalance.
    NoCoordinator,
    /// This member is down, and keeps these partitions until its session expires.
    MemberDown(u8, Vec<PartitionId>),
    /// It is rebalancing, and its members give up all their partitions for that.
    EagerRebalance,
    /// It is rebalancing, and its members keep the partitions that don't move.
    IncrementalRebalance,
    /// This member still processes records, although the group has removed it.
    MemberRemoved(u8),
    /// No member is running.
    NoMembers,
    /// This member has restarted, and its former process keeps these partitions until its session expires.
    #[doc(hidden)]
    MemberRestarted(u8, Vec<PartitionId>),
}

impl GroupStatus<'_> {
    /// The most important of its obstacles.
    #[doc(hidden)]
    #[must_use]
    pub fn obstacle(self) -> Option<GroupObstacle> {
        let (cluster, state) = (self.cluster, self.state());
        let running = || self.members().filter(|member| member.is_up);
        let mut known = state.members.iter();
        let down = known.find(|known| running().all(|member| member.id != known.claim.member));
        let removed = running().find(|it| !it.reading.is_empty() && state.member(it.id).is_none());
        if running().next().is_none() {
            Some(GroupObstacle::NoMembers)
        } else if cluster.acting_leader(self.config().offsets).is_none()
            || running().any(|member| member.commits_are_rejected())
        {
            Some(GroupObstacle::NoCoordinator)
        } else if let Some(down) = down.filter(|down| !down.assigned.is_empty()) {
            let (id, partitions) = (down.claim.member.consumer, down.assigned.clone());
            Some(match running().any(|it| it.id.consumer == id) {
                true => GroupObstacle::MemberRestarted(id, partitions),
                false => GroupObstacle::MemberDown(id, partitions),
            })
        } else if !self.is_rebalancing() {
            removed.map(|member| GroupObstacle::MemberRemoved(member.id.consumer))
        } else if self.config().assignor.is_eager() && !self.config().has_shares(cluster.kafka()) {
            Some(GroupObstacle::EagerRebalance)
        } else {
            Some(GroupObstacle::IncrementalRebalance)
        }
    }
}

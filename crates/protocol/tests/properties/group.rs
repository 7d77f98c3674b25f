//! What holds of a group whoever comes, goes, falls silent or is late: in a generation no partition belongs to two members,
//! and once nobody has to let go of anything, each belongs to one.

use highwater_protocol::PartitionId;
use highwater_protocol::group::assign::{Assignor, MemberClaim, deal};
use highwater_protocol::group::shares::Shares;
use highwater_protocol::group::{ConsumerGroup, GroupState, GroupTimes, MemberId};
use proptest::prelude::*;

const TIMES: GroupTimes =
    GroupTimes { session_timeout: 45_000, rebalance_timeout: 60_000, initial_delay: 3_000 };

#[derive(Clone, Copy, Debug)]
enum Op {
    /// A consumer joins, for the first time or again.
    Join(u8),
    Leave(u8),
    /// It starts anew, without a word.
    Restart(u8),
    Beat(u8),
    Wait(u64),
}

fn op() -> impl Strategy<Value = Op> {
    prop_oneof![
        4 => (0..5_u8).prop_map(Op::Join),
        1 => (0..5_u8).prop_map(Op::Leave),
        1 => (0..5_u8).prop_map(Op::Restart),
        3 => (0..5_u8).prop_map(Op::Beat),
        3 => (1..20_000_u64).prop_map(Op::Wait),
    ]
}

fn claim(group: &ConsumerGroup, member: MemberId) -> MemberClaim {
    let owned = group.member(member).map(|known| known.assigned.clone()).unwrap_or_default();
    MemberClaim { member, owned, generation: group.generation }
}

proptest! {
    #![proptest_config(super::seeded(400))]

    #[test]
    fn no_partition_has_two_members_in_a_generation(
        assignor in prop::sample::select(Assignor::ALL),
        is_static in any::<bool>(),
        count in 1..9_u16,
        ops in prop::collection::vec(op(), 0..120),
    ) {
        let partitions: Vec<PartitionId> = (0..count).map(PartitionId).collect();
        let (mut group, mut now, mut processes) = (ConsumerGroup::default(), 0, [0_u32; 5]);
        let id = |consumer: u8, processes: &[u32; 5]| {
            MemberId { consumer, process: processes[usize::from(consumer)] }
        };
        for op in ops {
            let before = group.generation;
            match op {
                Op::Join(who) => {
                    let claim = claim(&group, id(who, &processes));
                    group.join(claim, is_static, now, TIMES);
                }
                Op::Leave(who) => {
                    group.leave(id(who, &processes), now, TIMES);
                }
                Op::Restart(who) => processes[usize::from(who)] += 1,
                Op::Beat(who) => {
                    let generation = group.generation;
                    let _ = group.heartbeat(id(who, &processes), generation, now);
                }
                Op::Wait(ms) => {
                    now += ms;
                    group.expire(now, TIMES);
                }
            }
            prop_assert!(before <= group.generation);
            if group.state != GroupState::CompletingRebalance {
                continue;
            }
            let claims: Vec<&MemberClaim> = group.members.iter().map(|member| &member.claim).collect();
            let dealt = deal(assignor.1, &claims, &partitions);
            let moves = claims.iter().any(|claim| !claim.owned.is_empty());
            let leader = group.leader.expect("somebody has joined");
            let generation = group.generation;
            prop_assert_eq!(group.sync(leader, generation, dealt), Ok(()));
            let mut all: Vec<_> =
                group.members.iter().flat_map(|member| member.assigned.clone()).collect();
            all.sort_unstable();
            let several = all.len();
            all.dedup();
            prop_assert_eq!(several, all.len(), "a partition has two members");
            if assignor.1.is_eager() || !moves {
                prop_assert_eq!(&all, &partitions, "a partition has no member");
            }
            let shares = group.members.iter().map(|member| member.assigned.len());
            let (least, most) = (shares.clone().min(), shares.max());
            if assignor.1.is_eager() {
                prop_assert!(most <= least.map(|least| least + 1), "it is not fair");
            }
        }
    }
}

/// What a member of the newer protocol has, and what it was told to have.
#[derive(Clone, Default)]
struct Holder {
    epoch: u32,
    has: Vec<PartitionId>,
    told: Vec<PartitionId>,
}

impl Holder {
    fn beat(
        &mut self,
        id: MemberId,
        group: &mut ConsumerGroup,
        shares: &mut Shares,
        at: (u16, u64),
    ) {
        let partitions: Vec<PartitionId> = (0..at.0).map(PartitionId).collect();
        let claim = MemberClaim { member: id, owned: self.has.clone(), generation: self.epoch };
        if group.beat(shares, &claim, false, &partitions, at.1, TIMES).is_err() {
            *self = Holder::default();
            return;
        }
        let known = group.member(id).expect("it was just heard");
        self.epoch = known.claim.generation;
        self.told.clone_from(&known.assigned);
        if self.has.iter().all(|partition| self.told.contains(partition)) {
            self.has.clone_from(&self.told);
        }
    }
}

proptest! {
    #![proptest_config(super::seeded(400))]

    /// Whoever lets go of its partitions late, or never: no member is given what another one still has. Once all do as they
    /// are told, each partition has a member.
    #[test]
    fn a_share_is_nobody_elses(
        count in 1..9_u16,
        ops in prop::collection::vec((0..5_u8, 0..6_u8, 0..3_000_u64), 0..120),
    ) {
        let (mut group, mut shares) = (ConsumerGroup::default(), Shares::default());
        let mut holders = vec![Holder::default(); 5];
        let mut now = 1;
        let rounds = (0..20_u8).map(|turn| (turn % 5, 0, 500));
        for (who, op, wait) in ops.into_iter().chain(rounds) {
            now += wait;
            let id = MemberId { consumer: who, process: 0 };
            let holder = &mut holders[usize::from(who)];
            match op {
                0..=2 => {
                    let told = holder.told.clone();
                    holder.has.retain(|partition| told.contains(partition));
                    holder.beat(id, &mut group, &mut shares, (count, now));
                }
                // It still works on what it has.
                3..=4 => holder.beat(id, &mut group, &mut shares, (count, now)),
                _ => {
                    group.resign(&mut shares, id);
                    *holder = Holder::default();
                }
            }
            for (id, _) in group.dismiss(&mut shares, now, TIMES) {
                // It will hear of that with its next heartbeat, and may not commit any more.
                prop_assert!(group.check_share_commit(&shares, id, 1, PartitionId(0)).is_err());
                holders[usize::from(id.consumer)] = Holder::default();
            }
            let mut all: Vec<_> = holders.iter().flat_map(|holder| holder.has.clone()).collect();
            all.sort_unstable();
            prop_assert!(all.windows(2).all(|pair| pair[0] != pair[1]), "two have the same: {all:?}");
        }
        let has = holders.iter().map(|holder| holder.has.len()).sum::<usize>();
        prop_assert_eq!(has, usize::from(count), "a partition has no member");
    }
}

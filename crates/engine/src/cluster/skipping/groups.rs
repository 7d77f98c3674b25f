//! Whether consumer groups stay as they are while time is skipped.

use highwater_protocol::PartitionId;
use highwater_protocol::group::MemberId;
use highwater_protocol::lag::Millis;

use crate::client::member::GroupConsumer;
use crate::cluster::Cluster;
use crate::command::Node;
use crate::group::GroupConfig;

impl Cluster {
    pub(super) fn groups_keep_up(&self) -> bool {
        if !self.has_traffic() && !self.group_is_quiet() {
            return false;
        }

        self.groups().all(|group| {
            let is_read = |id| {
                self.acting_leader(id).is_none_or(|leader| {
                    group.reader_of(id).is_some_and(|(member, position)| {
                        member.is_up && leader.log.high_watermark() <= position.next()
                    })
                })
            };
            let coordinator = self.elected_leader(group.config().offsets);
            let heartbeats = |id: MemberId| {
                group.members().any(|it| it.id == id && it.is_up)
                    && coordinator
                        .is_none_or(|it| self.network.reaches(Node::Member(id.consumer), it))
            };
            group.state().members.iter().all(|it| heartbeats(it.claim.member))
                && group.members().all(|it| !it.is_up || self.member_keeps_up(it, group.config()))
                && (!self.has_traffic()
                    || !group.is_rebalancing()
                        && self.has_fetching_isr(group.config().offsets)
                        && group.partitions().all(is_read))
        })
    }

    /// A follower that does not fetch stays in the ISR only until the group commits.
    fn has_fetching_isr(&self, offsets: PartitionId) -> bool {
        let leader = self.elected_leader(offsets).and_then(|id| self.broker(id));
        leader.zip(self.registration(offsets)).is_none_or(|(leader, state)| {
            state.isr.iter().all(|id| self.replicates(leader, offsets, *id))
        })
    }

    /// Whether it only processes the traffic, as fast as that arrives. Other work ends, and a commit times out, even
    /// without a coordinator.
    fn member_keeps_up(&self, member: &GroupConsumer, config: &GroupConfig) -> bool {
        let is_written = |id| self.hosts.storage.0.appends.keys().any(|(_, it)| *it == id);
        let loads = || {
            let written = self.traffic().loads().filter(|it| is_written(it.partition));
            written.filter_map(|it| Some((it, member.reading.get(&it.partition)?.position)))
        };
        let work_per_second: Millis =
            loads().map(|(it, _)| (config.each + member.slow) * 1_000 / it.interval).sum();
        let will_fail = config
            .poison
            .0
            .at
            .is_some_and(|at| loads().any(|(_, position)| position <= Some(at.next())));
        member.work.len() <= 1
            && member.work.iter().all(|it| is_written(it.partition))
            && work_per_second <= 1_000 * Millis::from(config.workers)
            && !will_fail
            && !member.retries_commit(self.now)
    }
}

//! Why consumers can't join their group: `__consumer_offsets` can't be written, or their session timeout is not allowed.

use highwater_protocol::BrokerId;
use highwater_protocol::group::GroupState;
use highwater_protocol::internal_topics::{
    CONSUMER_SESSION_TIMEOUT, InternalTopic, MIN_SESSION_TIMEOUT, Shortage, max_session_timeout,
};
use highwater_protocol::lag::Millis;

use super::Cluster;
use crate::client::member::{GroupConsumer, GroupRequest};
use crate::command::Node;
use crate::event::Fact;
use crate::group::GroupConfig;
use crate::group_status::GroupStatus;

impl Cluster {
    /// A group's settings as these brokers apply them. With the consumer protocol, the session timeout is theirs.
    pub(super) fn supported(&self, config: GroupConfig) -> GroupConfig {
        let default = self.kafka.limits_session_timeout().then_some(CONSUMER_SESSION_TIMEOUT);
        let brokers = self.config().broker_settings.consumer_session_timeout.or(default);
        let session_timeout =
            brokers.filter(|_| self.has_shares(&config)).unwrap_or(config.session_timeout);
        // A group that has fallen back to the classic protocol keeps it when an upgrade is finalized.
        let may_gain_protocol =
            !self.kafka.has_group_shares() && self.kafka.older_level().is_some();
        let protocol = if may_gain_protocol { Default::default() } else { config.protocol };
        let config = self.config.with_default_commit(config).in_release(self.kafka);
        GroupConfig { session_timeout, protocol, ..config }
    }

    /// Why the group coordinator can't write.
    pub(super) fn offsets_shortage(&self) -> Option<Shortage> {
        let offsets = self.config.group?.offsets;
        self.config().offsets_topic_shortage(self.kafka, self.brokers.len()).or_else(|| {
            let leader = self.acting_leader(offsets)?;
            let sizes = leader.leadership().map(|it| (it.isr.members().len(), it.assigned()))?;
            let min_isr = self.broker(leader.broker)?.image.min_insync_replicas(offsets);
            Shortage::of_isr(InternalTopic::Offsets, sizes, min_isr, self.kafka)
        })
    }

    /// The broker's limit that a classic group's session timeout is beyond.
    pub(super) fn violated_session_limit(&self, config: &GroupConfig) -> Option<Millis> {
        let (settings, has_defaults) =
            (&self.config().broker_settings, self.kafka.limits_session_timeout());
        let min = settings.min_session_timeout.or(has_defaults.then_some(MIN_SESSION_TIMEOUT));
        let max =
            settings.max_session_timeout.or(has_defaults.then(|| max_session_timeout(self.kafka)));
        let session = config.session_timeout;
        let violated = min.filter(|min| session < *min).or(max.filter(|max| session > *max));
        violated.filter(|_| !self.has_shares(config))
    }

    fn joining(&self, which: usize) -> impl Iterator<Item = u8> {
        let members = self.group_at(which).members();
        members
            .filter(|member| member.group_request == Some(GroupRequest::Join))
            .map(|member| member.id.consumer)
    }

    /// Whether it is too early for an event: a cluster starts without any. The coordinator then looks again.
    fn is_starting(&mut self, which: usize) -> bool {
        if self.now == 0 {
            self.set_group_alarm(which, Some(self.config.timings.network_delay));
        }
        self.now == 0
    }

    /// Rejects the joins of a group whose session timeout is not allowed. Returns whether it is allowed.
    pub(super) fn reject_invalid_sessions(&mut self, which: usize, coordinator: BrokerId) -> bool {
        let config = self.group.groups[which].config;
        let Some(limit) = self.violated_session_limit(&config) else { return true };
        for member in self.joining(which).collect::<Vec<_>>() {
            if self.network.reaches(Node::Member(member), coordinator) && !self.is_starting(which) {
                let session_timeout = config.session_timeout;
                self.effects.fact(Fact::SessionTimeoutRejected { member, session_timeout, limit });
                self.at_member(member, GroupConsumer::on_rejected);
            }
        }
        false
    }

    /// Reports once that a group can't rebalance.
    pub(super) fn report_shortage(&mut self, which: usize) {
        let is_completing = self.group.groups[which].group.state == GroupState::CompletingRebalance;
        let waits = is_completing || self.joining(which).next().is_some();
        let shortage = waits.then(|| self.offsets_shortage()).flatten();
        if let Some(shortage) = shortage.filter(|_| self.group.groups[which].shortage.is_none()) {
            if self.is_starting(which) {
                return;
            }
            self.effects.fact(Fact::CoordinatorUnavailable { shortage });
        }
        self.group.groups[which].shortage = shortage;
    }
}

impl GroupStatus<'_> {
    /// Whether the settings let its consumers join, once every replica is in sync.
    #[doc(hidden)]
    #[must_use]
    pub fn can_be_joined(self) -> bool {
        let cluster = self.cluster;
        cluster.offsets_shortage().is_none()
            && cluster.violated_session_limit(self.config()).is_none()
    }
}

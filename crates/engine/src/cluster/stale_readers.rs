//! Consumers that fetch from a former leader, which is isolated and does not know that it has been replaced. They get no
//! error, and move only when they refresh their metadata after `metadata.max.age.ms`. Source: `Metadata.timeToNextUpdate`.

use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::{BrokerId, PartitionId};

use super::Cluster;
use crate::command::Node;
use crate::effects::{ClientTimer, Timer};

impl Cluster {
    /// Whether a consumer has had to ask for metadata while it waited at an isolated broker. It is assumed to ask another one.
    #[doc(hidden)]
    #[must_use]
    pub fn assumes_fresh_metadata(&self) -> bool {
        self.hosts.storage.assumes_fresh_metadata
    }

    /// The former leader at which a consumer of a partition waits, if there is one.
    #[doc(hidden)]
    #[must_use]
    pub fn former_leader_with_reader(&self, partition: PartitionId) -> Option<BrokerId> {
        let members = self.members().iter().filter_map(|member| member.reading.get(&partition));
        let consumer = self.consumer().filter(|consumer| consumer.partition == partition);
        let mut brokers = members.map(|it| it.waits_for).chain(consumer.map(|it| it.waits_for));
        brokers.find(|broker| self.is_isolated_former_leader(partition, *broker))?
    }

    fn is_isolated_former_leader(&self, partition: PartitionId, broker: Option<BrokerId>) -> bool {
        broker.is_some_and(|broker| {
            self.network.is_cut(Node::Broker(broker), Node::Controller)
                && self.elected_leader(partition).is_some_and(|leader| leader != broker)
        })
    }

    /// Schedules the next refresh of each such consumer. Other refreshes change nothing, and are not simulated.
    pub(super) fn schedule_metadata_refreshes(&mut self) {
        if !self.config.has_default_clients() {
            return;
        }
        let is_stale = |partition, broker| self.is_isolated_former_leader(partition, broker);
        let members = self.members().iter().filter(|member| {
            member
                .reading
                .iter()
                .any(|(partition, reading)| is_stale(*partition, reading.waits_for))
        });
        let consumer = self.consumer().filter(|it| is_stale(it.partition, it.waits_for));
        let stale =
            members.map(|it| Node::Member(it.id.consumer)).chain(consumer.map(|_| Node::Consumer));
        let timers = stale.map(|node| Timer::Client(node, ClientTimer::MetadataMaxAge));
        let at = self.now + METADATA_MAX_AGE - self.now() % METADATA_MAX_AGE;
        for timer in
            Vec::from_iter(timers.filter(|timer| self.agenda.timers().all(|set| set != timer)))
        {
            self.effects.timer(at, timer);
        }
    }
}

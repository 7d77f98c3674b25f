//! Finds the brokers of one cluster on which an event has the same outcome.

use highwater_protocol::{BrokerId, BrokerSet};

use super::{Event, Play};

impl Play<'_> {
    /// The same event on the first broker that is interchangeable with the one that it affects.
    pub(crate) fn representative(&self, event: Event) -> Event {
        let Some(id) = event.brokers.iter().next().filter(|_| event.brokers.len() == 1) else {
            return event;
        };
        let roles = self.roles();
        let is_alike =
            |other: &BrokerId| roles.iter().all(|role| role.contains(*other) == role.contains(id));
        // Recovery starts these in the order of their numbers, and the first that is eligible becomes the leader.
        let candidates = self.shape.layout.complete().minus(self.running());
        let competes = |other: &BrokerId| candidates.contains(id) && candidates.contains(*other);
        let earlier = (0..id.0).rev().map(BrokerId);
        let first =
            earlier.take_while(|other| is_alike(other) || !competes(other)).filter(is_alike).last();
        Event { brokers: BrokerSet::of(first.unwrap_or(id)), ..event }
    }

    /// Every set of brokers that the setup or the controller treats differently from the others.
    fn roles(&self) -> Vec<BrokerSet> {
        let (layout, cluster, running) =
            (&self.shape.layout, &self.injector.cluster, self.running());
        let mut roles = vec![
            running,
            layout.complete(),
            layout.replicas,
            layout.isr,
            layout.elr,
            layout.adding,
            layout.removing,
            layout.new_replicas(),
            layout.down,
            layout.stopped,
            layout.down_in_isr,
            layout.leader.or(layout.last_to_stop()).into_iter().collect(),
        ];
        for known in cluster.partitions().filter_map(|partition| cluster.registration(partition)) {
            roles.extend(known.election_roles(running));
        }
        roles
    }
}

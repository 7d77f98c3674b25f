//! Decides from the inventory which brokers run, and their racks. Where sources disagree, a broker counts as down.

use super::Paste;
use super::inventory::{BrokerFact, ClusterFact};

impl Paste {
    pub(super) fn summarize_brokers(&mut self) {
        for (&id, entries) in &self.inventory.brokers {
            for entry in entries {
                let broker = self.brokers.entry(id);
                match &entry.fact {
                    BrokerFact::Running => _ = broker.or_default().is_running.get_or_insert(true),
                    BrokerFact::Fenced => broker.or_default().is_running = Some(false),
                    BrokerFact::Unreachable => _ = self.unreachable.insert(id),
                    BrokerFact::Rack(name) => {
                        let rack = &mut broker.or_default().rack;
                        *rack = rack.take().max(Some(name.clone()));
                    }
                    // A source of directories also adds `Running`.
                    BrokerFact::Directories(_) | BrokerFact::Growth(_) => {}
                    // ZooKeeper keeps the settings of a broker that is down.
                    BrokerFact::SettingsListed
                    | BrokerFact::Cordoned(_)
                    | BrokerFact::Throttle(..) => {}
                }
            }
        }
        for entry in &self.inventory.cluster {
            match &entry.fact {
                ClusterFact::RunningBrokers(running) => {
                    self.lists_running_brokers = true;
                    for (_, broker) in
                        self.brokers.iter_mut().filter(|(id, _)| !running.contains(id))
                    {
                        broker.is_running = Some(false);
                    }
                }
                // The tool may have had a `--broker-list` that was not pasted.
                ClusterFact::AnsweringBrokers(_) => {}
                // The list has controllers too, and only the partitions show which brokers it lacks.
                ClusterFact::FetchingNodes(_) => {}
                ClusterFact::DefaultThrottle(..) | ClusterFact::PlannedThrottle(..) => {}
            }
        }
    }
}

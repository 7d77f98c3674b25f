//! Decides from the inventory which brokers run, and their racks. Where sources disagree, a broker counts as down.

use std::collections::{BTreeMap, BTreeSet};

use super::{BrokerFact, ClusterFact, Inventory, Origin};
use crate::paste::PastedBroker;

/// What the tools say about brokers, apart from the partitions.
#[derive(Default)]
pub struct Liveness {
    pub brokers: BTreeMap<u32, PastedBroker>,
    /// Whether every running broker is listed as such.
    pub lists_running_brokers: bool,
    /// The nodes that a tool could not reach.
    pub unreachable: BTreeSet<u32>,
}

impl Inventory {
    #[must_use]
    pub fn liveness(&self) -> Liveness {
        let mut liveness = Liveness::default();
        for (&id, entries) in &self.brokers {
            // A definition or an option does not show that its broker runs.
            let reported = entries.iter().filter(|entry| {
                matches!(self.origins.get(&entry.line), None | Some(Origin::Snapshot(_)))
            });
            for entry in reported {
                let broker = liveness.brokers.entry(id);
                match &entry.fact {
                    BrokerFact::Running => _ = broker.or_default().is_running.get_or_insert(true),
                    BrokerFact::Fenced => broker.or_default().is_running = Some(false),
                    BrokerFact::Unreachable => _ = liveness.unreachable.insert(id),
                    BrokerFact::Rack(name) => {
                        let rack = &mut broker.or_default().rack;
                        *rack = rack.take().max(Some(name.clone()));
                    }
                    // A source of directories also adds `Running`.
                    BrokerFact::Directories(_) | BrokerFact::Growth(_) => {}
                    // The partitions show the broker's state, and a volume exists without it.
                    BrokerFact::LeftIsr | BrokerFact::Volumes(_) => {}
                    // ZooKeeper keeps the settings of a broker that is down.
                    BrokerFact::Setting(_)
                    | BrokerFact::SettingsListed
                    | BrokerFact::Cordoned(_)
                    | BrokerFact::Throttle(..) => {}
                }
            }
        }
        // `kafka-log-dirs.sh` may have had a `--broker-list` that was not pasted, so only these lists are complete.
        for entry in &self.cluster {
            let ClusterFact::RunningBrokers(running) = &entry.fact else { continue };
            liveness.lists_running_brokers = true;
            for (_, broker) in liveness.brokers.iter_mut().filter(|(id, _)| !running.contains(id)) {
                broker.is_running = Some(false);
            }
        }
        liveness
    }
}

//! The settings of brokers and controllers: the fact that each one states, and the values that topics inherit.

use std::collections::BTreeSet;

use highwater_protocol::sorting::InsertAll;
use highwater_protocol::version::MetadataMode;

use super::{BrokerFact, ClusterFact, Inventory};
use crate::paste::{MIN_ISR, ROLES, UNCLEAN, VOTERS, excerpt};

/// Which of a node's settings a source lists.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Listing {
    /// All that are in effect.
    All,
    Dynamic,
    /// Those in a file, which dynamic settings override.
    File,
}

/// A node's `min.insync.replicas` or `unclean.leader.election.enable`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BrokerSetting {
    pub name: String,
    pub value: String,
    pub listing: Listing,
    /// Whether the value is known to be a dynamic setting of this node.
    pub is_dynamic: bool,
}

/// The values that topics inherit.
#[derive(Default)]
pub struct BrokerSettings {
    /// The settings of the whole cluster, and those from a broker's full list.
    pub defaults: BTreeSet<(String, String)>,
    /// The other settings of single nodes, which say nothing about the rest.
    pub overrides: BTreeSet<(String, String)>,
    /// The name and the value of each of these settings, after its node, unless all have it.
    pub by_node: BTreeSet<(Option<u32>, String, String)>,
    /// The brokers whose `min.insync.replicas` is known to be a dynamic setting of their own.
    pub with_dynamic_min_isr: BTreeSet<u32>,
}

impl Inventory {
    /// Adds the fact that a node's setting states, if any. Throttles have their own reader.
    pub fn add_setting(&mut self, id: u32, line: usize, setting: BrokerSetting) {
        let value = setting.value.as_str();
        if matches!(value, "" | "null") {
            return;
        }
        match setting.name.as_str() {
            MIN_ISR | UNCLEAN => self.add_broker(id, line, BrokerFact::Setting(setting)),
            "broker.rack" => self.add_broker(id, line, BrokerFact::Rack(excerpt(value))),
            "cordoned.log.dirs" => self.add_broker(id, line, BrokerFact::Cordoned(setting.value)),
            "zookeeper.connect" => {
                self.add_cluster(line, ClusterFact::Mode(MetadataMode::ZooKeeper))
            }
            ROLES => {
                self.add_cluster(line, ClusterFact::Mode(MetadataMode::KRaft));
                if value.contains("broker") && value.contains("controller") {
                    self.add_cluster(line, ClusterFact::CombinedNodes);
                }
            }
            VOTERS => _ = self.add_static_voters(line, value),
            _ => {}
        }
    }

    /// Adds `1@host:9093,2@host:9093`, and returns whether that names any voter.
    pub(in crate::paste) fn add_static_voters(&mut self, line: usize, value: &str) -> bool {
        let id = |voter: &str| {
            voter.split_once('@')?.0.trim_matches([' ', '"', '\'']).parse::<u32>().ok()
        };
        let ids: BTreeSet<u32> = value.split(',').filter_map(id).insert_all();
        let has_any = !ids.is_empty();
        if has_any {
            self.add_cluster(line, ClusterFact::Voters(ids));
        }
        has_any
    }

    /// A file's setting counts if `is_in_effect` holds for its node and its name.
    #[must_use]
    pub fn settings(&self, is_in_effect: impl Fn(u32, &str) -> bool) -> BrokerSettings {
        let mut settings = BrokerSettings::default();
        for entry in &self.cluster {
            if let ClusterFact::Setting(name, value) = &entry.fact {
                settings.defaults.insert((name.clone(), value.clone()));
                settings.by_node.insert((None, name.clone(), value.clone()));
            }
        }
        let lists_defaults =
            self.cluster.iter().any(|entry| entry.fact == ClusterFact::SettingsListed);
        for (&id, entries) in &self.brokers {
            let lists_dynamic = lists_defaults
                && entries.iter().any(|entry| entry.fact == BrokerFact::SettingsListed);
            for entry in entries {
                let BrokerFact::Setting(BrokerSetting { name, value, listing, is_dynamic }) =
                    &entry.fact
                else {
                    continue;
                };
                let values = match listing {
                    Listing::All => &mut settings.defaults,
                    Listing::File if !is_in_effect(id, name) => continue,
                    // No dynamic setting that overrides the file can be unknown.
                    Listing::File if lists_dynamic => &mut settings.defaults,
                    Listing::Dynamic | Listing::File => &mut settings.overrides,
                };
                values.insert((name.clone(), value.clone()));
                settings.by_node.insert((Some(id), name.clone(), value.clone()));
                if *is_dynamic && name == MIN_ISR {
                    settings.with_dynamic_min_isr.insert(id);
                }
            }
        }
        settings
    }
}

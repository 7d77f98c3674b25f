//! The brokers' racks, from the tools, the cluster's definition and the user.

use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_cluster_input::paste::inventory::{BrokerFact, Origin};
use highwater_protocol::BrokerSet;

use super::Model;
use super::contradictions::{Contradiction, Kind};

/// For each broker, a rack and its line.
type Racks<'a> = BTreeMap<u32, (&'a str, usize)>;

/// Whether two brokers share a rack in one list exactly if they do in the other.
fn groups_alike(racks: &Racks<'_>, renamed: &Racks<'_>) -> bool {
    let (mut forward, mut backward) = (BTreeMap::new(), BTreeMap::new());
    racks.iter().all(|(id, (name, _))| {
        let new = renamed.get(id).map_or(*name, |(new, _)| *new);
        *forward.entry(*name).or_insert(new) == new
            && *backward.entry(new).or_insert(*name) == *name
    })
}

impl Model {
    /// The brokers of each rack.
    pub(in crate::cluster) fn racks(&self) -> BTreeMap<Rc<str>, Vec<u32>> {
        let mut racks: BTreeMap<Rc<str>, Vec<u32>> = BTreeMap::new();
        for (id, node) in &self.brokers {
            if let Some(rack) = &node.rack {
                racks.entry(rack.clone()).or_default().push(*id);
            }
        }
        racks
    }

    /// The racks of these brokers, each with its members' positions in the list.
    pub(in crate::cluster) fn racks_among(&self, ids: &[u32]) -> Vec<(&Rc<str>, BrokerSet)> {
        let mut racks: Vec<(&Rc<str>, BrokerSet)> = Vec::new();
        for (id, slot) in ids.iter().zip(crate::shape::slots(0..ids.len()).iter()) {
            let Some(rack) = self.rack(*id) else { continue };
            match racks.iter_mut().find(|(known, _)| *known == rack) {
                Some((_, members)) => *members = members.with(slot),
                None => racks.push((rack, BrokerSet::of(slot))),
            }
        }
        racks
    }

    pub(in crate::cluster) fn rack(&self, id: u32) -> Option<&Rc<str>> {
        self.brokers.get(&id).map_or(self.configured_racks.get(&id), |node| node.rack.as_ref())
    }

    /// What a tool reports counts before a definition. Typed names count too if they only rename the racks.
    pub(super) fn set_racks(&mut self) {
        let [mut reported, mut configured, mut typed] = [const { Racks::new() }; 3];
        let inventory = std::mem::take(&mut self.inventory);
        for (&id, entries) in &inventory.brokers {
            for entry in entries {
                let BrokerFact::Rack(name) = &entry.fact else { continue };
                let racks = match inventory.origins.get(&entry.line) {
                    Some(Origin::Option(_)) => &mut typed,
                    Some(Origin::Definition { .. }) => &mut configured,
                    Some(Origin::Snapshot(_)) | None => &mut reported,
                };
                let (known, line) = *racks.entry(id).or_insert((name, entry.line));
                if known != name {
                    self.contradictions
                        .push(Contradiction::new(Kind::TwoRacks(id), [line, entry.line]));
                }
            }
        }
        let mut racks = reported;
        for other in [configured, typed] {
            let is_typed = other.values().any(|(_, line)| inventory.is_typed(*line));
            let is_renaming = is_typed && groups_alike(&racks, &other);
            for (id, (name, line)) in other {
                let known = racks.entry(id).or_insert((name, line));
                if is_renaming {
                    *known = (name, line);
                } else if known.0 != name {
                    self.contradictions
                        .push(Contradiction::new(Kind::TwoRacks(id), [known.1, line]));
                }
            }
        }
        let voters = self.voters();
        for (id, (name, line)) in racks {
            // A typed broker without partitions is added, but not known to run.
            if self.brokers.contains_key(&id) || inventory.is_typed(line) && !voters.contains(&id) {
                self.node(id).rack = Some(name.into());
            } else {
                self.configured_racks.insert(id, name.into());
            }
        }
        self.inventory = inventory;
    }
}

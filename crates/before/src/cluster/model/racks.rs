//! The brokers' racks, including those that the user types.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use highwater_protocol::BrokerSet;

use super::Model;
use crate::cluster::Error;
use crate::objection::MAX_CLUSTER_SIZE;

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

    /// Applies `1=a,2=b` or `1,2=a 3,4=b`. A broker without partitions is added, but not known to run.
    pub(in crate::cluster) fn set_racks(&mut self, typed: &str) -> Result<(), Error> {
        let typed = highwater_input::clean(typed)
            .split(['=', ':'])
            .map(str::trim)
            .collect::<Vec<_>>()
            .join("=");
        let (mut pending, mut seen) = (Vec::new(), BTreeSet::new());
        for part in typed.split([',', ';', ' ', '\t', '\n']).filter(|part| !part.is_empty()) {
            let invalid = || Error::Racks(part.to_owned());
            let (id, rack) = part.split_once('=').unwrap_or((part, ""));
            let id: u32 = id.parse().map_err(|_| invalid())?;
            if !seen.insert(id)
                || seen.len() > MAX_CLUSTER_SIZE
                || part.ends_with('=')
                || rack.contains('=')
            {
                return Err(invalid());
            }
            pending.push(id);
            if !rack.is_empty() {
                pending.drain(..).for_each(|id| self.node(id).rack = Some(rack.into()));
            }
        }
        pending.first().map_or(Ok(()), |id| Err(Error::Racks(id.to_string())))
    }
}

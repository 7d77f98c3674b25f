//! The options that state facts. Each is one more source, which the input can contradict.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::Doubt;
use highwater_cluster_input::paste::blocks::log::utc;
use highwater_cluster_input::paste::inventory::{BrokerFact, ClusterFact, Inventory, Origin};

use super::Model;
use super::contradictions::{Contradiction, Kind};
use crate::cluster::versions::{may_be_same_release, may_use_mode, typed_mode};
use crate::cluster::{Error, Options};
use crate::objection::MAX_CLUSTER_SIZE;

/// An older snapshot supports no yes. The restart of one broker can take this long.
const MAX_SNAPSHOT_SECONDS: i64 = 5 * 60;
/// How far the clock of the machine that took a snapshot may be ahead.
const MAX_SKEW_SECONDS: i64 = 60;

fn age_doubt(taken_at: &str, now: i64) -> Option<Doubt> {
    let age = utc(taken_at).map(|time| now - time);
    let is_recent =
        age.is_some_and(|age| (-MAX_SKEW_SECONDS..=MAX_SNAPSHOT_SECONDS).contains(&age));
    (!is_recent).then(|| Doubt::OldSnapshot(age.and_then(|age| age.try_into().ok())))
}

/// Reads `1=a,2=b` or `1,2=a 3,4=b`.
fn racks(typed: &str) -> Result<Vec<(u32, String)>, Error> {
    let typed = highwater_input::clean(typed)
        .split(['=', ':'])
        .map(str::trim)
        .collect::<Vec<_>>()
        .join("=");
    let (mut racks, mut pending, mut seen) = (Vec::new(), Vec::new(), BTreeSet::new());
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
            racks.extend(pending.drain(..).map(|id| (id, rack.to_owned())));
        }
    }
    pending.first().map_or(Ok(racks), |id| Err(Error::Racks(id.to_string())))
}

impl Model {
    pub(in crate::cluster) fn add_options(
        inventory: &mut Inventory,
        options: &Options,
    ) -> Result<(), Error> {
        let mut add = |name, fact| {
            let line = inventory.add_origin(Origin::Option(name));
            inventory.add_cluster(line, fact);
        };
        if let Some(ids) = &options.controllers {
            let name = if ids.is_empty() { "--separate-controllers" } else { "--controllers" };
            add(name, ClusterFact::Voters(ids.iter().copied().collect()));
        }
        if let Some(version) = &options.kafka {
            add("--kafka", ClusterFact::Version(version.clone()));
        }
        if let Some(mode) = typed_mode(options)? {
            add(
                if options.metadata.is_some() { "--metadata" } else { "--kafka" },
                ClusterFact::Mode(mode),
            );
        }
        if let Some(now) = &options.now {
            let now = utc(now.trim()).ok_or_else(|| Error::Time(now.clone()))?;
            if let Some(doubt) = inventory.snapshot_time().and_then(|time| age_doubt(time, now)) {
                inventory.add_cluster(0, ClusterFact::Doubt(doubt));
            }
        }
        let line = inventory.add_origin(Origin::Option("--racks"));
        for (id, rack) in racks(&options.racks)? {
            inventory.add_broker(id, line, BrokerFact::Rack(rack));
        }
        Ok(())
    }

    /// Without a planned change, another release or mode is a preview of an upgrade.
    pub(super) fn against_options(&self, options: &Options) -> Vec<Contradiction> {
        let (release, is_planned) = (&self.release, options.has_planned_change());
        let typed =
            self.inventory.cluster.iter().filter(|entry| self.inventory.is_typed(entry.line));
        let found = typed.filter_map(|entry| {
            let (kind, other) = match &entry.fact {
                ClusterFact::Voters(ids) => (Kind::TwoQuorums, self.against_voters(ids)),
                ClusterFact::Mode(mode) if is_planned && release.mode != Some(*mode) => {
                    (Kind::TwoModes, release.mode_line)
                }
                ClusterFact::Version(version)
                    if is_planned && !may_be_same_release(version, release) =>
                {
                    (Kind::TwoReleases, release.line)
                }
                ClusterFact::Version(version) if is_planned && !may_use_mode(version, release) => {
                    (Kind::TwoModes, release.mode_line)
                }
                _ => return None,
            };
            Some(Contradiction::new(kind, [other?, entry.line]))
        });
        found.collect()
    }

    /// The line that contradicts the typed voters. Settings count only if the quorum itself is not described.
    fn against_voters(&self, typed: &BTreeSet<u32>) -> Option<usize> {
        let is_broker = |id: &u32| self.brokers.contains_key(id);
        let differs = |ids: &BTreeSet<u32>| {
            if typed.is_empty() { ids.iter().any(is_broker) } else { ids != typed }
        };
        let mut described =
            self.inventory.quorums().filter(|(_, quorum)| !quorum.voters.is_empty()).peekable();
        if described.peek().is_some() {
            return described
                .find(|(_, quorum)| differs(&quorum.voter_ids()))
                .map(|(line, _)| line);
        }
        let is_configured = self.quorum.configured_voters.contains(typed);
        let mut stated =
            self.inventory.cluster.iter().filter(|entry| !self.inventory.is_typed(entry.line));
        let contradicting = stated.find(|entry| match &entry.fact {
            ClusterFact::Voters(ids) => !is_configured && differs(ids),
            ClusterFact::CombinedNodes => !typed.iter().any(is_broker),
            _ => false,
        });
        contradicting.map(|entry| entry.line)
    }
}

//! The volumes that a definition of the cluster gives each node.

use highwater_cluster_input::paste::inventory::Volume;

use super::Model;

impl Model {
    /// `pools` has the volumes of nodes without ids, after whether those nodes are brokers. Any such node can be in any such pool,
    /// so a size counts only if the pools agree.
    pub(super) fn assign_volumes(&mut self, pools: &[(bool, Vec<Volume>)]) {
        let brokers = self.brokers.keys().map(|id| (*id, true));
        let controllers = self
            .voters()
            .into_iter()
            .filter(|id| !self.brokers.contains_key(id))
            .map(|id| (id, false));
        for (id, is_broker) in Vec::from_iter(brokers.chain(controllers)) {
            let possible = Vec::from_iter(
                pools
                    .iter()
                    .filter(|(are_brokers, _)| *are_brokers == is_broker)
                    .map(|(_, volumes)| volumes),
            );
            let volumes = match possible[..] {
                [] => continue,
                [first, ..] if possible.iter().all(|other| *other == first) => first.clone(),
                _ => {
                    let is_ephemeral =
                        possible.into_iter().flatten().any(|volume| volume.is_ephemeral);
                    vec![Volume { directory: None, size: None, is_ephemeral }]
                }
            };
            self.volumes.entry(id).or_insert(volumes);
        }
    }

    pub(in crate::cluster) fn declared_volumes(&self, id: u32) -> &[Volume] {
        self.volumes.get(&id).map_or(&[], Vec::as_slice)
    }

    /// Whether a node loses its data when its pod is restarted.
    pub(in crate::cluster) fn is_ephemeral(&self, id: u32) -> bool {
        self.declared_volumes(id).iter().any(|volume| volume.is_ephemeral)
    }

    pub(in crate::cluster) fn ephemeral_nodes(&self) -> Vec<u32> {
        self.volumes.keys().copied().filter(|id| self.is_ephemeral(*id)).collect()
    }
}

//! Finds a `min.insync.replicas` that enabling ELR would lower, as the last step of an upgrade does.

use std::collections::BTreeSet;

use highwater_cluster_input::paste::inventory::Inventory;
use highwater_cluster_input::paste::{MIN_ISR, PastedTopic};
use highwater_protocol::control::configs::{DEFAULT_MIN_ISR, elr_safety_records};
use highwater_protocol::sorting::InsertAll;

use super::inherited::own_settings;

/// A minimum that brokers have as their own setting, which ELR ignores.
pub(super) struct MinimumAtRisk {
    /// The highest value of any broker.
    pub(super) value: u32,
    /// The lowest value that can apply once ELR is enabled.
    pub(super) with_elr: u32,
    /// Whether `with_elr` assumes that a controller has Kafka's default.
    pub(super) is_assumed: bool,
    /// Whether every broker reports `value`, so that setting it for the cluster changes nothing now.
    pub(super) is_uniform: bool,
    /// The topics that are not known to have a minimum of their own.
    pub(super) topics: Vec<String>,
}

impl MinimumAtRisk {
    pub(super) fn find(
        inventory: &Inventory,
        topics: &[PastedTopic],
        brokers: &[u32],
        voters: &BTreeSet<u32>,
    ) -> Option<MinimumAtRisk> {
        let settings = inventory.settings(|_, _| true);
        let minimums = Vec::from_iter(
            settings
                .by_node
                .iter()
                .filter_map(|(id, name, value)| Some((*id, minimum(name, value)?))),
        );
        let values_of = |node: Option<u32>| {
            minimums.iter().filter(move |(id, _)| *id == node).map(|(_, value)| *value)
        };
        let is_dynamic = |id: &u32| settings.with_dynamic_min_isr.contains(id);

        // A cluster-wide value already overrides the brokers' properties, but not their dynamic settings.
        let cluster = values_of(None).min();
        let with_own = brokers.iter().filter(|id| cluster.is_none() || is_dynamic(id));
        let inherited = topics
            .iter()
            .filter(|topic| topic.from_broker.contains(MIN_ISR))
            .flat_map(shown_minimums);
        let values: BTreeSet<u32> =
            with_own.clone().flat_map(|id| values_of(Some(*id))).chain(inherited).insert_all();
        let value = *values.last()?;

        // Any voter can be the active controller, and a dynamic setting hides the value in its properties.
        let controller = voters
            .iter()
            .map(|id| values_of(Some(*id)).min().filter(|_| !is_dynamic(id)))
            .min()
            .flatten();
        let records = elr_safety_records(cluster, controller.unwrap_or(DEFAULT_MIN_ISR), &[]);
        let with_elr = records.set_cluster.or(cluster).filter(|with_elr| *with_elr < value)?;

        // Properties files alone don't show that their value is in effect.
        let is_in_effect = settings.defaults.contains(&(MIN_ISR.to_owned(), value.to_string()));
        let are_all_known =
            with_own.filter(|id| values_of(Some(**id)).next().is_some()).count() == brokers.len();
        let inheriting = topics.iter().filter(|topic| {
            !topic.overrides.contains(MIN_ISR)
                && shown_minimums(topic).all(|shown| values.contains(&shown))
        });
        Some(MinimumAtRisk {
            value,
            with_elr,
            is_assumed: cluster.or(controller).is_none(),
            is_uniform: values.len() == 1 && is_in_effect && are_all_known,
            topics: inheriting.map(|topic| topic.described.name.clone()).collect(),
        })
    }

    /// Gives the inheriting topics the minimum that they can have with ELR, whatever the brokers set.
    pub(super) fn lower(&self, topics: &mut [PastedTopic]) {
        let names = self.topics.iter().insert_all::<BTreeSet<_>>();
        for topic in topics.iter_mut().filter(|topic| names.contains(&topic.described.name)) {
            topic.described.settings.retain(|(name, _)| name != MIN_ISR);
            topic.described.settings.push((MIN_ISR.to_owned(), self.with_elr.to_string()));
            topic.overrides.insert(MIN_ISR.to_owned());
        }
    }
}

fn minimum(name: &str, value: &str) -> Option<u32> {
    value.parse().ok().filter(|_| name == MIN_ISR)
}

fn shown_minimums(topic: &PastedTopic) -> impl Iterator<Item = u32> {
    own_settings(topic).filter_map(|(name, value)| minimum(name, value))
}

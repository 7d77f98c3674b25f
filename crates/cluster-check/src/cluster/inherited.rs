//! The values of a setting on the brokers, which topics inherit.
//!
//! A topic's header has the value of the broker that answered, unless the topic overrides it. Another broker applies its own
//! value when it leads.

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::paste::PastedTopic;
use highwater_cluster_input::paste::inventory::BrokerSettings;

/// One setting on all brokers.
pub(super) struct Inherited {
    pub(super) name: &'static str,
    /// The brokers that have each value. The cluster's default is listed without any.
    pub(super) brokers: BTreeMap<String, BTreeSet<u32>>,
    /// Whether every running broker has one of these values.
    is_complete: bool,
    /// The values on separate controllers, if those decide and no value is set for the whole cluster.
    controllers: Option<Vec<String>>,
    has_cluster_default: bool,
}

impl Inherited {
    pub(super) fn new(name: &'static str, settings: &BrokerSettings, running: &[u32]) -> Inherited {
        let mut brokers: BTreeMap<String, BTreeSet<u32>> = BTreeMap::new();
        let mut owners = BTreeSet::new();
        for (owner, _, value) in settings.by_node.iter().filter(|(_, key, _)| key == name) {
            brokers.entry(value.to_lowercase()).or_default().extend(owner);
            owners.insert(*owner);
        }
        let is_complete =
            owners.contains(&None) || running.iter().all(|id| owners.contains(&Some(*id)));
        Inherited {
            name,
            brokers,
            is_complete,
            controllers: None,
            has_cluster_default: owners.contains(&None),
        }
    }

    /// The active controller applies its own value, whatever the brokers have.
    pub(super) fn decided_by_controller(self, is_broker: impl Fn(u32) -> bool) -> Inherited {
        let own = self.brokers.iter().filter(|(_, ids)| !ids.iter().all(|id| is_broker(*id)));
        let values = own.map(|(value, _)| value.clone()).collect();
        Inherited { controllers: (!self.has_cluster_default).then_some(values), ..self }
    }

    /// A header that lists every value but the defaults shows that the broker has the default, unless the input disagrees.
    pub(super) fn imply_default(&self, topic: &mut PastedTopic, default: &str) {
        let is_shown = !self.values_in(own_settings(topic)).is_empty();
        if topic.lists_inherited && !is_shown && self.brokers.keys().all(|value| value == default) {
            topic.described.settings.push((self.name.to_owned(), default.to_owned()));
            topic.from_broker.insert(self.name.to_owned());
        }
    }

    /// Whether a topic shows one broker's value, and that of some other broker is unknown.
    pub(super) fn is_assumed_for(&self, topic: &PastedTopic) -> bool {
        !self.is_complete && topic.from_broker.contains(self.name)
    }

    /// The controllers' values, if the topic has none of its own.
    fn controller_values(&self, topic: &PastedTopic) -> Option<Vec<&str>> {
        let is_inherited =
            topic.from_broker.contains(self.name) || self.values_in(own_settings(topic)).is_empty();
        let values = self.controllers.as_ref().filter(|_| is_inherited)?;
        Some(values.iter().map(String::as_str).collect())
    }

    /// The values that the text gives a topic's setting, and whether it can have no other.
    pub(super) fn values<'a>(
        &'a self,
        topic: &'a PastedTopic,
        settings: &'a BrokerSettings,
    ) -> (Vec<&'a str>, bool) {
        if let Some(values) = self.controller_values(topic) {
            let is_all = !values.is_empty()
                && (topic.lists_configs || topic.from_broker.contains(self.name));
            return (values, is_all);
        }
        let shown = self.values_in(own_settings(topic));
        if !shown.is_empty() {
            return (shown.into_iter().chain(self.other_values(topic)).collect(), true);
        }
        let has_default = !self.values_in(&settings.defaults).is_empty();
        let inherited = self.values_in(settings.defaults.iter().chain(&settings.overrides));
        (inherited, has_default && topic.lists_configs)
    }

    /// The brokers' values that may apply instead of the one that is shown for a topic.
    pub(super) fn other_values(&self, topic: &PastedTopic) -> Vec<&str> {
        let shown = self.values_in(own_settings(topic));
        let is_shown = |value: &str| shown.iter().any(|one| one.eq_ignore_ascii_case(value));
        // A value that no broker has is the topic's own.
        let is_override = topic.overrides.contains(self.name)
            || self.is_complete && !self.brokers.keys().any(|value| is_shown(value));
        if shown.is_empty() || is_override || self.controller_values(topic).is_some() {
            return Vec::new();
        }
        self.brokers.keys().map(String::as_str).filter(|value| !is_shown(value)).collect()
    }

    fn values_in<'a>(
        &self,
        settings: impl IntoIterator<Item = &'a (String, String)>,
    ) -> Vec<&'a str> {
        let matching = settings.into_iter().filter(|(name, _)| name == self.name);
        matching.map(|(_, value)| value.as_str()).collect()
    }
}

pub(super) fn own_settings(topic: &PastedTopic) -> impl Iterator<Item = &(String, String)> {
    topic.described.settings.iter().chain(topic.described.configs.iter().flatten())
}

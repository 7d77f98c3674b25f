//! The values of a setting on the brokers, which topics inherit.
//!
//! A topic's header has the value of the broker that answered, unless the topic overrides it. Another broker applies its own
//! value when it leads.

use std::collections::{BTreeMap, BTreeSet};

use highwater_kafka_text::paste::{Paste, PastedTopic};

/// One setting on all brokers.
pub(super) struct Inherited {
    pub(super) name: &'static str,
    /// The brokers that have each value. The cluster's default is listed without any.
    pub(super) brokers: BTreeMap<String, BTreeSet<u32>>,
    /// Whether every running broker has one of these values.
    is_complete: bool,
}

impl Inherited {
    pub(super) fn new(name: &'static str, paste: &Paste, running: &[u32]) -> Inherited {
        let mut brokers: BTreeMap<String, BTreeSet<u32>> = BTreeMap::new();
        let mut owners = BTreeSet::new();
        for (owner, _, value) in paste.broker_settings.iter().filter(|(_, key, _)| key == name) {
            brokers.entry(value.to_lowercase()).or_default().extend(owner);
            owners.insert(*owner);
        }
        let is_complete =
            owners.contains(&None) || running.iter().all(|id| owners.contains(&Some(*id)));
        Inherited { name, brokers, is_complete }
    }

    /// The values that the text gives a topic's setting, and whether it can have no other.
    pub(super) fn values<'a>(
        &'a self,
        topic: &'a PastedTopic,
        paste: &'a Paste,
    ) -> (Vec<&'a str>, bool) {
        let shown = self.values_in(own_settings(topic));
        if !shown.is_empty() {
            return (shown.into_iter().chain(self.other_values(topic)).collect(), true);
        }
        let has_default = !self.values_in(&paste.defaults).is_empty();
        let inherited = self.values_in(paste.defaults.iter().chain(&paste.broker_overrides));
        (inherited, has_default && topic.lists_configs)
    }

    /// The brokers' values that may apply instead of the one that is shown for a topic.
    pub(super) fn other_values(&self, topic: &PastedTopic) -> Vec<&str> {
        let shown = self.values_in(own_settings(topic));
        let is_shown = |value: &str| shown.iter().any(|one| one.eq_ignore_ascii_case(value));
        // A value that no broker has is the topic's own.
        let is_override = topic.overrides.contains(self.name)
            || self.is_complete && !self.brokers.keys().any(|value| is_shown(value));
        if shown.is_empty() || is_override {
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

fn own_settings(topic: &PastedTopic) -> impl Iterator<Item = &(String, String)> {
    topic.described.settings.iter().chain(topic.described.configs.iter().flatten())
}

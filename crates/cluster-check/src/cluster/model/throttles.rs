//! The replication throttles that are set. A throttle takes both a rate on the broker and a list of replicas on the topic.

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::DescribedPartition;
use highwater_cluster_input::paste::inventory::{Rate, Throttle, ThrottledReplicas, TopicFact};
use highwater_protocol::catch_up::Bytes;
use highwater_protocol::throttle::settings::rate_of_replica;

use super::Model;

/// A rate, and the line that shows the throttle.
pub(in crate::cluster) type SetRate = (Rate, usize);

#[derive(Default)]
pub(in crate::cluster) struct Throttles {
    /// By broker. The cluster's default has no broker.
    pub(in crate::cluster) rates: BTreeMap<(Option<u32>, Throttle), SetRate>,
    /// The brokers that have no other rates.
    pub(super) known_brokers: BTreeSet<u32>,
    pub(in crate::cluster) in_commands: Vec<(Throttle, Rate)>,
}

impl Throttles {
    /// Of the rates that several sources give, the lowest counts.
    pub(super) fn add_rate(&mut self, broker: Option<u32>, throttle: Throttle, rate: SetRate) {
        let known = self.rates.entry((broker, throttle)).or_insert(rate);
        *known = rate.min(*known);
    }
}

impl Model {
    fn throttled_lists(
        &self,
        topic: usize,
    ) -> impl Iterator<Item = (usize, Throttle, &ThrottledReplicas)> {
        let record = self.inventory.topics.get(&self.topics[topic].name);
        record.into_iter().flat_map(|record| &record.facts).filter_map(|entry| match &entry.fact {
            TopicFact::Throttled(throttle, replicas) => Some((entry.line, *throttle, replicas)),
            // `Topic::lists_configs` says the same, also for a manifest.
            TopicFact::SettingsListed => None,
        })
    }

    fn knows_throttled_replicas(&self, topic: usize) -> bool {
        self.topics[topic].lists_configs || self.throttled_lists(topic).next().is_some()
    }

    /// Whether the input would show a throttle if there were one.
    pub(in crate::cluster) fn shows_throttles(&self) -> bool {
        (0..self.topics.len())
            .all(|topic| self.topics[topic].has_state() && self.knows_throttled_replicas(topic))
            || !self.brokers.is_empty()
                && self.brokers.keys().all(|id| self.throttles.known_brokers.contains(id))
    }

    pub(in crate::cluster) fn may_be_throttled(&self, topic: usize) -> bool {
        self.throttled_lists(topic).any(|(.., list)| *list != ThrottledReplicas::Listed(Vec::new()))
            || !self.throttles.rates.is_empty() && !self.knows_throttled_replicas(topic)
    }

    /// The throttle of a replica. A topic whose settings are unknown is assumed to list the replica.
    pub(in crate::cluster) fn throttle(
        &self,
        (topic, partition): (usize, u32),
        broker: u32,
        throttle: Throttle,
    ) -> Option<SetRate> {
        let mut lists = self.throttled_lists(topic).filter(|(_, kind, _)| *kind == throttle);
        let listed = lists.find(|(.., list)| match list {
            ThrottledReplicas::All => true,
            ThrottledReplicas::Listed(replicas) => {
                replicas.binary_search(&(partition, broker)).is_ok()
            }
        });
        let [own, default] =
            [Some(broker), None].map(|owner| self.throttles.rates.get(&(owner, throttle)).copied());
        let rate = rate_of_replica(
            throttle,
            listed.is_some() || !self.knows_throttled_replicas(topic),
            own,
            default,
        );
        let Some((line, ..)) = listed else { return rate };
        let is_known = self.throttles.known_brokers.contains(&broker);
        let (rate, line) = rate.or((!is_known).then_some((Rate::Unknown, line)))?;
        let commands = self
            .throttles
            .in_commands
            .iter()
            .filter(|(kind, _)| *kind == throttle && rate == Rate::Unknown);
        Some((commands.map(|(_, rate)| *rate).min().unwrap_or(rate), line))
    }

    /// What the in-sync replicas of a partition take of their brokers' throttles.
    pub(in crate::cluster) fn throttled_writes(
        &self,
        topic: usize,
        partition: &DescribedPartition,
    ) -> impl Iterator<Item = ((u32, Throttle), Bytes)> {
        partition.isr.iter().filter_map(move |&broker| {
            let (throttle, copies) =
                Throttle::used_in_sync(partition.leader? == broker, partition.isr.len());
            self.throttle((topic, partition.number), broker, throttle)?;
            Some(((broker, throttle), self.write_rate(topic, partition.number)? * copies as Bytes))
        })
    }
}

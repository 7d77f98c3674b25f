//! A topic with its settings, racks and broker ids, as a cluster of the playground.

use std::collections::BTreeMap;

use highwater_cluster_input::paste::Features;
use highwater_kafka_output::commands::release_of;
use highwater_messages::{Lang, before as text};
use highwater_protocol::KafkaVersion;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::version::Rule;

use super::Analysis;
use crate::own_cluster::{OwnBroker, OwnCluster, OwnTopic};

/// The most brokers that the playground's own menu offers.
const MAX_BROKERS: usize = 9;
const ASSUMED_VOTERS: usize = 3;

pub(super) struct Topic {
    pub(super) name: String,
    pub(super) settings: String,
    /// `None` if the scenario language can't express it.
    pub(super) scenario: Option<String>,
}

/// What decides how a topic keeps records. An unknown setting has the lowest value that it can have.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TopicDurability {
    pub name: String,
    /// That of the partition with the fewest replicas.
    pub rf: u8,
    /// The size of the smallest ISR of a partition that has a leader.
    pub in_sync: u8,
    pub min_isr: u8,
    pub is_min_isr_known: bool,
    /// `None` if it can have either value.
    pub unclean: Option<bool>,
}

impl Analysis {
    /// The topics by name, with the internal ones last.
    #[must_use]
    pub fn durabilities(&self) -> Vec<TopicDurability> {
        let topics = self.topics_by_name().into_iter().map(|index| &self.model.topics[index]);
        Vec::from_iter(topics.map(|topic| {
            let counts = topic.partitions.iter().map(|it| it.replicas.len() - it.removing.len());
            let rf = counts.min().map_or(1, |count| count.min(MAX_BROKERS));
            let online = topic.partitions.iter().filter(|it| it.leader.is_some());
            TopicDurability {
                name: topic.name.clone(),
                rf: rf as u8,
                in_sync: online.map(|it| it.isr.len().max(1)).fold(rf, usize::min) as u8,
                min_isr: topic.settings.min_isr[0],
                is_min_isr_known: topic.settings.min_isr.len() == 1,
                unclean: (topic.settings.unclean.len() == 1).then_some(topic.settings.unclean[0]),
            }
        }))
    }

    /// The indices of the topics, with the internal ones last.
    pub(super) fn topics_by_name(&self) -> Vec<usize> {
        let topics = &self.model.topics;
        let mut indices = Vec::from_iter(0..topics.len());
        indices.sort_shared_by_key(|index| {
            (topics[*index].name.starts_with('_'), &topics[*index].name)
        });
        indices
    }

    /// The newest release of the likeliest generation, if possible with its default for ELR.
    #[must_use]
    pub fn playground_version(&self) -> KafkaVersion {
        let (all, generation) = (&self.simulator.versions, self.generation());
        let is_default =
            |kafka: &&KafkaVersion| kafka.release().is_some_and(|it| it.generation() == generation);
        let kafka = *all
            .iter()
            .filter(|kafka| kafka.generation() == generation)
            .max_by_key(is_default)
            .unwrap_or(&all[0]);
        if kafka.release().is_some() {
            return kafka;
        }
        KafkaVersion::new(release_of(kafka), None, Some(kafka.has_elr())).unwrap_or(kafka)
    }

    /// What holds for every topic.
    pub(super) fn playground_notes(&self, lang: Lang) -> Vec<String> {
        let kafka = self.playground_version();
        let release = if self.simulator.versions == [kafka] {
            text::playground_release
        } else {
            text::playground_assumed_release
        };
        let mut notes = vec![release(lang, kafka), text::playground_state(lang)];
        notes.extend(
            self.voter_count().is_none().then(|| text::playground_voters(lang, ASSUMED_VOTERS)),
        );
        notes.extend(
            (self.model.brokers.len() > MAX_BROKERS)
                .then(|| text::playground_brokers(lang, MAX_BROKERS, self.model.brokers.len())),
        );
        let raised = self.raised_features(kafka);
        notes.extend(
            (!raised.is_empty()).then(|| text::playground_features(lang, raised.join(", "))),
        );
        notes
    }

    /// A scenario has one finalized level, but a cluster can raise `metadata.version` and leave these features behind.
    fn raised_features(&self, kafka: KafkaVersion) -> Vec<&'static str> {
        let Features { group, transaction, .. } = self.model.release.features;
        let raises_group = group == Some(0) && kafka.has(Rule::ConsumerProtocol);
        let raises_transaction =
            matches!(transaction, Some(0 | 1)) && kafka.has(Rule::EpochPerTransaction);
        [
            raises_group.then_some(Features::GROUP),
            raises_transaction.then_some(Features::TRANSACTION),
        ]
        .into_iter()
        .flatten()
        .collect()
    }

    fn voter_count(&self) -> Option<usize> {
        Some(self.quorum.voters.len()).filter(|count| self.quorum.is_known && *count > 0)
    }

    /// An unknown setting gets the lowest value that it can have, which is Kafka's default.
    pub(super) fn in_playground(&self, index: usize, notes: &mut Vec<String>, lang: Lang) -> Topic {
        let (topic, model) = (&self.model.topics[index], &self.model);
        let first = &topic.partitions[0];
        let replicas = Vec::from_iter(
            first.replicas.iter().copied().filter(|id| !first.removing.contains(id)),
        );
        let broker = |id| OwnBroker {
            id,
            rack: model.rack(id).map(|rack| &**rack),
            is_controller: self.quorum.is_known && self.quorum.voters.contains(&id),
        };
        let kafka = self.playground_version();
        let cluster = OwnCluster {
            brokers: self.playground_brokers(&replicas).into_iter().map(broker).collect(),
            voters: self.voter_count().unwrap_or(ASSUMED_VOTERS),
            has_static_voters: model.release.features.kraft == Some(0) && !kafka.uses_zookeeper(),
            kafka,
        };
        let (min_isr, unclean) = (&topic.settings.min_isr, &topic.settings.unclean);
        let own = OwnTopic {
            name: topic.name.clone(),
            rf: replicas.len() as u32,
            min_isr: min_isr[0].into(),
            unclean: unclean[0],
            is_min_isr_at_risk: model
                .minimum_at_risk
                .as_ref()
                .is_some_and(|minimum| minimum.topics.contains(&topic.name)),
        };
        let shown = |value: String, count: usize| {
            if count > 1 { text::playground_assumed(lang, value) } else { value }
        };
        let (min_isr, unclean) = (
            shown(own.min_isr.to_string(), min_isr.len()),
            shown(if own.unclean { text::on(lang) } else { text::off(lang) }, unclean.len()),
        );
        Topic {
            settings: text::playground_settings(lang, own.rf, min_isr, unclean),
            scenario: cluster.scenario(&own, notes, lang),
            name: own.name,
        }
    }

    /// In order of their ids. Of a large cluster: the replicas, the voters, and then a broker of each rack in turn.
    fn playground_brokers(&self, replicas: &[u32]) -> Vec<u32> {
        let mut others = Vec::from_iter(self.model.brokers.keys().copied());
        let mut ids = Vec::from_iter(replicas.iter().copied().filter(|id| others.contains(id)));
        others.retain(|id| !ids.contains(id));
        while !others.is_empty() && ids.len() < MAX_BROKERS.max(replicas.len()) {
            let mut sizes = BTreeMap::new();
            ids.iter().for_each(|id| *sizes.entry(self.model.rack(*id)).or_insert(0) += 1);
            let priority =
                |id: &u32| (!self.quorum.voters.contains(id), sizes.get(&self.model.rack(*id)));
            let best = (0..others.len()).min_by_key(|index| priority(&others[*index])).unwrap_or(0);
            ids.push(others.remove(best));
        }
        // A manifest names no brokers.
        let unnamed = (0..).filter(|id| !self.model.brokers.contains_key(id));
        ids.extend(unnamed.take(replicas.len().saturating_sub(ids.len())));
        ids.sort_shared();
        ids
    }
}

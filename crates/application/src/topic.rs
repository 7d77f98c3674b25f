//! Chooses the application's topic among the described ones, and gives it its settings.

use highwater_cluster_check::cluster::TopicDurability;
use highwater_cluster_check::files::Kind;
use highwater_messages::my_app as words;
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::internal_topics::InternalTopic;

use crate::choices::{Question, Stop, Subject, TOPIC, Values};
use crate::cluster::ClusterAnswer;
use crate::context::Context;
use crate::doubts::{Cause, Doubt};
use crate::inputs::is_code;
use crate::settings::{
    Configuration, MIN_ISR, Origin, REPLICATION_FACTOR, Setting, UNCLEAN, Value,
};

/// What the inputs show of the cluster.
#[derive(Default)]
pub(crate) struct Described {
    pub(crate) topics: Vec<TopicDurability>,
    pub(crate) kafka: Option<KafkaVersion>,
    /// The number of brokers in the smallest cluster that a Compose file or Strimzi defines.
    pub(crate) brokers: Option<u8>,
}

impl Described {
    pub(crate) fn new(cluster: Option<&ClusterAnswer>) -> Described {
        let analysis = cluster.and_then(|it| it.topics.as_ref()).map(|(analysis, _)| analysis);
        let sections = cluster.iter().flat_map(|it| &it.explanation).flat_map(|it| &it.sections);
        let clusters = sections.filter(|it| matches!(it.kind, Kind::Compose | Kind::Strimzi));
        let brokers = clusters.map(|it| it.nodes.iter().filter(|node| node.broker).count());
        Described {
            topics: analysis.map(|it| it.durabilities()).unwrap_or_default(),
            kafka: analysis.map(|it| it.playground_version()),
            brokers: brokers.filter(|count| *count > 0).min().map(|count| count.min(3) as u8),
        }
    }

    /// Whether one disk holds the only up-to-date copy of a group's commits.
    pub(crate) fn has_single_offsets_copy(&self) -> bool {
        self.topics.iter().any(|it| it.name == InternalTopic::Offsets.name() && it.in_sync <= 1)
    }
}

#[derive(Clone)]
pub(crate) struct Topic {
    pub(crate) name: String,
    pub(crate) is_described: bool,
    /// How many other described topics the application may use, all with the same settings.
    pub(crate) alike: usize,
    /// The size of its smallest ISR, if replicas are missing from that.
    pub(crate) in_sync: Option<u8>,
    pub(crate) has_single_offsets_copy: bool,
}

impl Context<'_> {
    /// The described topics that the application may use. The files can also name one that is not described.
    fn fitting(
        &self,
        given: &mut Configuration,
        values: &Values,
    ) -> Result<Vec<&TopicDurability>, Stop> {
        let all = &self.described.topics;
        let with = |is_meant: &dyn Fn(&str) -> bool| {
            Vec::from_iter(all.iter().filter(|it| is_meant(&it.name)))
        };
        if let Some(name) = values.get(TOPIC) {
            let chosen = Some(with(&|it| it == name)).filter(|it| all.is_empty() || !it.is_empty());
            return chosen.ok_or_else(|| Stop::Error(words::unknown_topic(self.lang, name)));
        }
        let named = with(&|name| {
            given.topics.iter().any(|it| it.name.as_deref() == Some(name)) || self.is_in_code(name)
        });
        let own = with(&|name| !name.starts_with('_'));
        let mut certain = given.topics.iter().filter(|it| it.is_certain);
        if certain.clone().any(|it| it.name.is_none()) {
            return Ok(own);
        }
        let is_described =
            |name: &Option<String>| all.iter().any(|it| Some(&it.name) == name.as_ref());
        let has_described = certain.clone().any(|it| is_described(&it.name));
        if let Some(first) = certain.next().filter(|_| !has_described && !own.is_empty()) {
            given.doubts.push(Doubt::in_text(Cause::Topic, TOPIC, first.place.clone()));
            return Ok(named);
        }
        Ok(if has_described { named } else { own })
    }

    fn is_in_code(&self, topic: &str) -> bool {
        let mut code = self.files.texts.values().filter(|(start, _)| is_code(&start.file));
        code.any(|(_, text)| text.contains(&format!("\"{topic}\"")))
    }

    /// Adds the settings of the topic.
    pub(crate) fn add_topic(
        &self,
        given: &mut Configuration,
        values: &Values,
    ) -> Result<Topic, Stop> {
        let (fitting, mut kinds) = (self.fitting(given, values)?, Vec::<&TopicDurability>::new());
        for topic in &fitting {
            let kind = |it: &TopicDurability| (it.rf, it.in_sync, it.min_isr, it.unclean);
            kinds.extend((!kinds.iter().any(|it| kind(it) == kind(topic))).then_some(*topic));
        }
        if kinds.len() > 1 {
            return Err(Question::stop(TOPIC, Subject::Topic, kinds.iter().map(|it| &*it.name)));
        }
        let (described, overrides) = (kinds.first(), self.options.overrides);
        let chosen =
            if described.is_some() { overrides } else { overrides.over(&self.options.fallback) };
        let typed = |setting: &Setting| {
            let Some(text) = values.get(setting.name) else { return Ok(None) };
            let invalid =
                || words::invalid_switch(self.lang, setting.name, setting.kind.expected(self.lang));
            setting.kind.read(text).map(Some).ok_or_else(|| Stop::Error(invalid()))
        };
        let count = |setting| Ok(typed(setting)?.map(|it| it.parse().unwrap_or(u8::MAX)));
        let chosen_rf = chosen.replication_factor().or(count(REPLICATION_FACTOR)?);
        let rf = chosen_rf.or(described.map(|it| it.rf));
        let min_isr = chosen.min_insync_replicas().or(count(MIN_ISR)?);
        let min_isr = min_isr.or(described.filter(|it| it.is_min_isr_known).map(|it| it.min_isr));
        let unclean = chosen.unclean().map(|it| it == UncleanElection::Enabled);
        let unclean = unclean
            .or(typed(UNCLEAN)?.map(|it| it == "true"))
            .or(described.and_then(|it| it.unclean));
        let usual_rf = self.described.brokers.unwrap_or(3);
        let usual_min_isr =
            described.map_or(if rf.unwrap_or(usual_rf) < 3 { 1 } else { 2 }, |it| it.min_isr);
        for (setting, text, assumed) in [
            (REPLICATION_FACTOR, rf.map(|it| it.to_string()), usual_rf.to_string()),
            (MIN_ISR, min_isr.map(|it| it.to_string()), usual_min_isr.to_string()),
            (UNCLEAN, unclean.map(|it| it.to_string()), "false".to_owned()),
        ] {
            let origin = if text.is_some() { Origin::Given } else { Origin::Assumed };
            given.values.insert(setting, Value::new(text.unwrap_or(assumed), origin));
        }
        given.doubts.retain(|it| it.cause != Cause::Topic || chosen_rf.is_none());
        Ok(Topic {
            name: described.map_or("orders", |it| &it.name).to_owned(),
            is_described: described.is_some(),
            alike: fitting.len().saturating_sub(1),
            in_sync: described
                .filter(|it| chosen_rf.is_none() && it.in_sync < it.rf)
                .map(|it| it.in_sync),
            has_single_offsets_copy: self.described.has_single_offsets_copy(),
        })
    }
}

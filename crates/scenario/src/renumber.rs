//! Gives the explorer's results a scenario's broker ids. The explorer numbers the replicas of one partition from 0.

use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;

use crate::model::Scenario;
use crate::settings::Settings;

/// The ids of the replicas of a scenario's first partition, in ascending order.
#[must_use]
#[doc(hidden)]
pub fn first_partition_ids(scenario: &Scenario, overrides: &Settings) -> NodeIds {
    let config = overrides.config(scenario);
    let replicas = config.topics.first().and_then(|topic| topic.assignments.first());
    scenario.config().node_ids.subset(replicas.into_iter().flatten().copied().collect())
}

/// A text with other broker ids. Captions and statements with roles stay as they are written.
///
/// `None` if the text is invalid, or would become so.
#[must_use]
pub fn renumber(text: &str, ids: &NodeIds) -> Option<String> {
    let scenario = Scenario::parse(text).ok()?;
    if scenario.has_node_ids(ids) {
        return Some(text.to_owned());
    }
    Some(scenario.with_node_ids(ids).to_string()).filter(|text| Scenario::parse(text).is_ok())
}

impl Scenario {
    fn has_node_ids(&self, ids: &NodeIds) -> bool {
        self.config.brokers.iter().all(|id| ids.get(*id) == self.node_id(*id))
    }

    /// The same scenario with other broker ids.
    #[doc(hidden)]
    #[must_use]
    pub fn with_node_ids(mut self, ids: &NodeIds) -> Scenario {
        if self.has_node_ids(ids) {
            return self;
        }
        // A single number would be read as a count, so the cluster gets a broker without replicas.
        if let [only] = self.config.brokers[..] {
            self = crate::retold::with_settings(&self, &Settings::NONE);
            self.config.brokers.push(BrokerId(only.0 + 1));
        }
        self.config.node_ids = ids.clone();
        self
    }
}

//! Gives the explorer's results a scenario's broker ids. The explorer numbers the replicas of one partition from 0.

use std::rc::Rc;

use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::renumber::replica_ids;
use crate::model::Scenario;
use crate::settings::Settings;

/// The ids of the replicas of a scenario's first partition, in ascending order.
#[must_use]
#[doc(hidden)]
pub fn first_partition_ids(scenario: &Scenario, overrides: &Settings) -> NodeIds {
    let config = overrides.config(scenario);
    let replicas = config.topics.first().and_then(|topic| topic.assignments.first());
    scenario.deployment().node_ids.subset(replicas.into_iter().flatten().copied().collect())
}

/// A text with other broker ids. Captions and statements with roles stay as they are written.
///
/// `None` if the text is invalid, or would become so.
#[must_use]
pub fn renumber(text: &str, ids: &NodeIds) -> Option<String> {
    let mut scenario = Scenario::parse(text).ok()?;
    if scenario.brokers.iter().all(|id| ids.get(*id) == scenario.node_id(*id)) {
        return Some(text.to_owned());
    }
    // A single number would be read as a count, so the cluster gets a broker without replicas.
    if let [only] = scenario.brokers[..] {
        scenario = crate::retold::with_settings(&scenario, &Settings::NONE);
        scenario.brokers.push(BrokerId(only.0 + 1));
    }
    Rc::make_mut(&mut scenario.deployment).node_ids = ids.clone();
    Some(scenario.to_string()).filter(|text| Scenario::parse(text).is_ok())
}

//! Reads replication throttles from settings (`QuotaConfig`) and from commands (`ReassignPartitionsCommandOptions`).

use highwater_protocol::sorting::SharedSort;

use super::blocks::arguments;
use super::inventory::{
    BrokerFact, ClusterFact, Entry, Inventory, Rate, Throttle, ThrottledReplicas,
};

/// The settings of a broker.
pub const RATES: [(&str, Throttle); 3] = [
    ("leader.replication.throttled.rate", Throttle::Leader),
    ("follower.replication.throttled.rate", Throttle::Follower),
    ("replica.alter.log.dirs.io.max.bytes.per.second", Throttle::Directory),
];

/// The settings of a topic.
pub const REPLICAS: [(&str, Throttle); 2] = [
    ("leader.replication.throttled.replicas", Throttle::Leader),
    ("follower.replication.throttled.replicas", Throttle::Follower),
];

/// The options, and the words with which the tool confirms them.
const OPTIONS: [(&str, Throttle); 6] = [
    ("inter-broker throttle limit was set to", Throttle::Leader),
    ("inter-broker throttle limit was set to", Throttle::Follower),
    ("replica-alter-dir throttle limit was set to", Throttle::Directory),
    ("--throttle", Throttle::Leader),
    ("--throttle", Throttle::Follower),
    ("--replica-alter-log-dirs-throttle", Throttle::Directory),
];

/// The throttles in the commands of a text.
pub fn in_commands(text: &str) -> impl Iterator<Item = (Throttle, Rate)> {
    OPTIONS.into_iter().flat_map(|(option, throttle)| {
        arguments(text, option).filter_map(move |value| Some((throttle, rate(value)?)))
    })
}

/// The settings' default of `Long.MAX_VALUE` and the options' default of -1 are no throttle.
fn rate(value: &str) -> Option<Rate> {
    match value.trim().parse::<i64>() {
        Ok(..0 | i64::MAX) => None,
        Ok(rate) => Some(Rate::BytesPerSecond(rate.cast_unsigned())),
        Err(_) => Some(Rate::Unknown),
    }
}

/// Reads `*` or `0:1,0:2`. A damaged list may have named any replica.
fn replicas(value: &str) -> ThrottledReplicas {
    let pairs = value.split([',', '[', ']', ' ']).filter(|pair| !pair.is_empty()).map(|pair| {
        let (partition, broker) = pair.split_once(':')?;
        partition.parse().ok().zip(broker.parse().ok())
    });
    let Some(mut listed) = pairs.collect::<Option<Vec<_>>>() else { return ThrottledReplicas::All };
    listed.sort_shared();
    ThrottledReplicas::Listed(listed)
}

impl Inventory {
    /// Adds a setting of a broker, or without one the cluster's default, if the setting is a throttle.
    pub(super) fn add_rate(&mut self, broker: Option<u32>, line: usize, name: &str, value: &str) {
        let known = RATES.into_iter().find(|(known, _)| *known == name);
        let Some(((_, throttle), rate)) = known.zip(rate(value)) else { return };
        match broker {
            Some(id) => self.add_broker(id, line, BrokerFact::Throttle(throttle, rate)),
            None => self.add_cluster(line, ClusterFact::DefaultThrottle(throttle, rate)),
        }
    }

    /// Adds a setting of a topic, if the setting lists throttled replicas.
    pub(super) fn add_throttled(&mut self, topic: &str, line: usize, name: &str, value: &str) {
        if let Some((_, throttle)) = REPLICAS.into_iter().find(|(known, _)| *known == name) {
            self.topic(topic).throttled.push(Entry { line, fact: (throttle, replicas(value)) });
        }
    }

    pub(super) fn add_command(&mut self, line: usize, command: &str) {
        let entity = ["--entity-name", "--topic", "--broker"]
            .into_iter()
            .find_map(|option| arguments(command, option).next());
        for (name, value) in arguments(command, "--add-config").flat_map(super::configs::list) {
            self.add_rate(entity.and_then(|id| id.parse().ok()), line, &name, &value);
            self.add_throttled(entity.unwrap_or_default(), line, &name, &value);
        }
        for (throttle, rate) in in_commands(command) {
            self.add_cluster(line, ClusterFact::PlannedThrottle(throttle, rate));
        }
    }
}

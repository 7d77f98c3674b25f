//! Reads replication throttles from settings (`QuotaConfig`) and from commands (`ReassignPartitionsCommandOptions`).

use highwater_protocol::sorting::SharedSort;
use highwater_protocol::throttle::settings::limit_of;
pub use highwater_protocol::throttle::settings::{RATES, REPLICAS};

use super::blocks::arguments;
use super::inventory::{
    BrokerFact, ClusterFact, Entry, Inventory, Rate, Throttle, ThrottledReplicas, TopicFact,
};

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

pub(super) fn rate(value: &str) -> Option<Rate> {
    match value.trim().parse() {
        Ok(number) => limit_of(number).map(Rate::BytesPerSecond),
        Err(_) => Some(Rate::Unknown),
    }
}

pub(super) fn of_rate(name: &str) -> Option<Throttle> {
    RATES.into_iter().find(|(known, _)| *known == name).map(|(_, throttle)| throttle)
}

pub(super) fn of_replicas(name: &str) -> Option<Throttle> {
    REPLICAS.into_iter().find(|(known, _)| *known == name).map(|(_, throttle)| throttle)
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
        if let Some((throttle, rate)) =
            of_rate(name).and_then(|throttle| Some((throttle, rate(value)?)))
        {
            self.add_throttle(broker, line, throttle, rate);
        }
    }

    pub(super) fn add_throttle(
        &mut self,
        broker: Option<u32>,
        line: usize,
        throttle: Throttle,
        rate: Rate,
    ) {
        match broker {
            Some(id) => self.add_broker(id, line, BrokerFact::Throttle(throttle, rate)),
            None => self.add_cluster(line, ClusterFact::DefaultThrottle(throttle, rate)),
        }
    }

    /// Removes and returns the earlier rates of a broker or of the cluster: of one throttle, or else of all.
    pub(super) fn forget_rates(
        &mut self,
        broker: Option<u32>,
        line: usize,
        only: Option<Throttle>,
    ) -> Vec<(Throttle, Rate)> {
        let wanted = |throttle: Throttle, rate: Rate| {
            only.is_none_or(|only| only == throttle).then_some((throttle, rate))
        };
        let of_broker = |fact: &BrokerFact| {
            let BrokerFact::Throttle(throttle, rate) = *fact else { return None };
            wanted(throttle, rate)
        };
        let of_cluster = |fact: &ClusterFact| {
            let ClusterFact::DefaultThrottle(throttle, rate) = *fact else { return None };
            wanted(throttle, rate)
        };
        if let Some(id) = broker {
            let forgotten = self.forget_broker(id, line, |fact| of_broker(fact).is_some());
            forgotten.iter().filter_map(|entry| of_broker(&entry.fact)).collect()
        } else {
            let forgotten = self.forget_cluster(line, |fact| of_cluster(fact).is_some());
            forgotten.iter().filter_map(|entry| of_cluster(&entry.fact)).collect()
        }
    }

    /// Adds a setting of a topic, if the setting lists throttled replicas.
    pub(super) fn add_throttled(&mut self, topic: &str, line: usize, name: &str, value: &str) {
        if let Some(throttle) = of_replicas(name) {
            self.topic(topic)
                .facts
                .push(Entry { line, fact: TopicFact::Throttled(throttle, replicas(value)) });
        }
    }

    /// Removes a topic's earlier lists of throttled replicas: of one throttle, or else of both.
    pub(super) fn forget_throttled(&mut self, topic: &str, line: usize, only: Option<Throttle>) {
        self.forget_topic(topic, line, |fact| {
            matches!(fact, TopicFact::Throttled(throttle, _) if only.is_none_or(|only| only == *throttle))
        });
    }
}

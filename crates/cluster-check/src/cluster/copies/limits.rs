//! The bandwidth and the throttles that limit a copy.

use std::collections::BTreeMap;

use highwater_cluster_input::DescribedPartition;
use highwater_cluster_input::paste::inventory::Rate;
use highwater_protocol::catch_up::{Bytes, Capacity, Limit, Throttle};
use highwater_protocol::throttle::settings::keeps_listed_replicas;

use super::Task;
use crate::cluster::model::Model;
use crate::cluster::simulator::Targets;

/// A throttle's rate, with its line if the throttle is set in the cluster and not chosen for the copy.
type Applied = (Rate, Option<usize>);

#[derive(Clone, Default)]
pub(in crate::cluster) struct Limits {
    pub(in crate::cluster) bandwidth: Option<Bytes>,
    /// The rates that are chosen for the copy.
    chosen: Vec<(Throttle, Rate)>,
    /// Whether a lower rate that is set remains. Only a plan's command overwrites it.
    keeps_lower_rates: bool,
    applied: BTreeMap<(u32, Throttle), Applied>,
    /// What the partitions outside the copy take of each throttle.
    used: BTreeMap<(u32, Throttle), Bytes>,
    /// The topics that `used` includes, ascending.
    counted_topics: Vec<usize>,
}

fn known(rate: Rate) -> Option<u64> {
    match rate {
        Rate::BytesPerSecond(rate) => Some(rate),
        Rate::Unknown => None,
    }
}

impl Limits {
    /// Only the throttles that are set.
    pub(super) fn as_set(model: &Model) -> Limits {
        let mut limits = Limits::default();
        limits.count_writes(model, &|_| true);
        limits
    }

    pub(super) fn new(model: &Model, task: Task, plan: &BTreeMap<usize, Targets>) -> Limits {
        let load = &model.load;
        let has_set_rate = model.throttles.rates.values().any(|(rate, _)| *rate != Rate::Unknown);
        let (typed, mut chosen) = match task {
            Task::Running if has_set_rate => (None, Vec::new()),
            Task::Plan | Task::Running => (load.throttle, load.pasted_throttles.clone()),
            Task::Recommendation => (Some(load.recommended_throttle()), Vec::new()),
            Task::Replace(_) | Task::Restart(_) => (load.throttle, Vec::new()),
        };
        if let Some(rate) = typed.map(Rate::BytesPerSecond) {
            chosen.retain(|(throttle, _)| *throttle == Throttle::Directory);
            chosen.extend([(Throttle::Leader, rate), (Throttle::Follower, rate)]);
        }
        let mut limits = Limits {
            chosen,
            keeps_lower_rates: matches!(task, Task::Replace(_)),
            ..Limits::default()
        };
        let throttle = limits.chosen(Throttle::Leader);
        limits.bandwidth = Some(load.bandwidth(throttle.and_then(known)));
        limits.count_writes(model, &|topic| {
            keeps_listed_replicas(plan.contains_key(&topic), throttle.is_some())
        });
        limits
    }

    fn count_writes(&mut self, model: &Model, keeps_lists: &dyn Fn(usize) -> bool) {
        for topic in (0..model.topics.len())
            .filter(|topic| keeps_lists(*topic) && model.may_be_throttled(*topic))
        {
            for (key, rate) in model.topics[topic]
                .partitions
                .iter()
                .flat_map(|partition| model.throttled_writes(topic, partition))
            {
                *self.used.entry(key).or_default() += rate;
            }
            self.counted_topics.push(topic);
        }
    }

    /// Takes a copied partition out of `used`, since its `Move` counts the writes of its leader and its new replicas.
    pub(super) fn exclude(
        &mut self,
        model: &Model,
        topic: usize,
        partition: &DescribedPartition,
        brokers: &dyn Fn(u32) -> bool,
    ) {
        if self.counted_topics.binary_search(&topic).is_ok() {
            for (key, rate) in
                model.throttled_writes(topic, partition).filter(|((broker, _), _)| brokers(*broker))
            {
                self.used.entry(key).and_modify(|used| *used -= rate);
            }
        }
    }

    pub(in crate::cluster) fn chosen(&self, throttle: Throttle) -> Option<Rate> {
        self.chosen.iter().filter(|(kind, _)| *kind == throttle).map(|(_, rate)| *rate).min()
    }

    /// Notes the throttle of a replica, and returns whether the replica has one.
    pub(super) fn apply(
        &mut self,
        model: &Model,
        partition: (usize, u32),
        broker: u32,
        throttle: Throttle,
        is_listed: bool,
    ) -> bool {
        let set =
            model.throttle(partition, broker, throttle).map(|(rate, line)| (rate, Some(line)));
        let applied = self
            .chosen(throttle)
            .filter(|_| is_listed || set.is_some())
            .map(|rate| (rate, None))
            .or(set);
        let applied = applied.into_iter().chain(set.filter(|_| self.keeps_lower_rates)).min();
        self.applied.extend(applied.map(|applied| ((broker, throttle), applied)));
        applied.is_some()
    }

    pub(in crate::cluster) fn lowest(&self) -> Option<Applied> {
        self.applied.values().copied().min()
    }

    pub(in crate::cluster) fn unknown(&self) -> Option<Applied> {
        self.applied.values().copied().find(|(rate, _)| *rate == Rate::Unknown)
    }

    /// The lowest known rate of any throttle.
    pub(in crate::cluster) fn throttle(&self) -> Option<u64> {
        known(self.lowest()?.0)
    }

    pub(super) fn used(&self, broker: u32, throttle: Throttle) -> Bytes {
        self.used.get(&(broker, throttle)).copied().unwrap_or(0)
    }

    pub(in crate::cluster) fn capacity(&self, broker: u32, limit: Limit) -> Option<Capacity> {
        self.capacity_at(None, broker, limit)
    }

    /// The capacity if every throttle had this rate.
    pub(super) fn capacity_at(
        &self,
        rate: Option<Bytes>,
        broker: u32,
        limit: Limit,
    ) -> Option<Capacity> {
        Some(match limit {
            Limit::Throttle(throttle) => {
                let applied = || known(self.applied.get(&(broker, throttle))?.0).map(Bytes::from);
                Capacity { rate: rate.or_else(applied)?, used: self.used(broker, throttle) }
            }
            Limit::Sending | Limit::Receiving => Capacity { rate: self.bandwidth?, used: 0 },
        })
    }
}

//! What a plan, a replaced broker or a running reassignment has to copy, and how long that takes.

mod limits;
mod replicas;

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::DescribedPartition;
use highwater_protocol::catch_up::{Bytes, CatchUp, Move, Throttle, estimate, sufficient_throttle};
use highwater_protocol::throttle::stalling_write_rate;

use super::model::Model;
use super::simulator::Targets;
pub(super) use limits::Limits;
use replicas::has_backlog;

const MB: Bytes = 1_000_000;

#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Task {
    #[default]
    Plan,
    Recommendation,
    /// The reassignments that are in progress, and the replicas that are catching up.
    Running,
    Replace(u32),
    Restart(u32),
}

/// Data that arrives in a broker's log directory, or leaves it.
#[derive(Clone, Copy)]
pub(super) struct Transfer {
    pub(super) broker: u32,
    /// The index of the directory, unless Kafka has yet to choose it or the input does not show it.
    pub(super) directory: Option<usize>,
    pub(super) bytes: Bytes,
    pub(super) write_rate: Bytes,
}

#[derive(Default)]
pub(super) struct Copies {
    pub(super) task: Task,
    moves: Vec<Move>,
    /// The same moves after `auto.leader.rebalance.enable` has elected the first replica of each target.
    rebalanced_moves: Vec<Move>,
    pub(super) arrivals: Vec<Transfer>,
    pub(super) departures: Vec<Transfer>,
    /// The bytes that the new replicas have already.
    pub(super) copied: Bytes,
    pub(super) limits: Limits,
    /// The partitions without a running in-sync replica to copy from.
    pub(super) without_source: Vec<(usize, u32)>,
    /// The undescribed partitions whose only known log is on the replaced broker.
    pub(super) only_logs: Vec<String>,
    pub(super) without_size: Vec<(usize, u32)>,
    pub(super) has_sizes: bool,
    pub(super) lacks_write_rates: bool,
    /// The brokers that are to receive replicas, and are down.
    pub(super) down: BTreeSet<u32>,
    /// The cordoned brokers that the plan gives new replicas.
    pub(super) cordoned: BTreeSet<u32>,
    /// The first broker and path in the plan that is no usable log directory.
    pub(super) invalid_directory: Option<(u32, String)>,
    /// Whether the plan names a log directory of a broker whose paths the input lacks.
    pub(super) has_unchecked_directory: bool,
    /// Whether the input may lack partitions of the replaced broker.
    pub(super) is_partial: bool,
}

impl Copies {
    /// `plan` has the targets by the index of their topic. Running reassignments share the limits, so they are included.
    pub(super) fn new(model: &Model, task: Task, plan: &BTreeMap<usize, Targets>) -> Copies {
        let mut copies =
            Copies { task, limits: Limits::new(model, task, plan), ..Copies::default() };
        let replaced = copies.replaced();
        if let Some(broker) = replaced {
            (copies.is_partial, copies.only_logs) =
                (!model.is_whole(), model.undescribed_only_on(broker));
        }
        for (topic, partition) in model.partitions() {
            let DescribedPartition { number, replicas, adding, removing, .. } = partition;
            let is_moving = || {
                !adding.is_empty()
                    || replicas.iter().any(|id| has_backlog(model, topic, partition, *id))
                    || !model.disks.is_empty() && model.facts(topic, *number).has_future_log()
            };
            if let Some(target) = plan.get(&topic).and_then(|targets| targets.get(number)) {
                copies.add(model, topic, partition, target, true);
            } else if replaced.is_some_and(|broker| replicas.contains(&broker)) {
                copies.add(model, topic, partition, replicas, true);
            } else if task != Task::Recommendation && is_moving() {
                let target =
                    Vec::from_iter(replicas.iter().copied().filter(|id| !removing.contains(id)));
                copies.add(model, topic, partition, &target, !adding.is_empty());
            }
        }
        copies
    }

    /// What each broker has to fetch after a restart, if a throttle applies to that.
    pub(super) fn of_restarts(model: &Model) -> BTreeMap<u32, Copies> {
        let mut all = BTreeMap::new();
        let limits = Limits::as_set(model);
        for (topic, partition) in
            model.partitions().filter(|(topic, _)| model.may_be_throttled(*topic))
        {
            for &broker in &partition.replicas {
                let new = || Copies {
                    task: Task::Restart(broker),
                    limits: limits.clone(),
                    ..Copies::default()
                };
                all.entry(broker).or_insert_with(new).add(
                    model,
                    topic,
                    partition,
                    &partition.replicas,
                    false,
                );
            }
        }
        all.retain(|_, copies: &mut Copies| copies.limits.lowest().is_some());
        all
    }

    pub(super) fn replaced(&self) -> Option<u32> {
        if let Task::Replace(broker) = self.task { Some(broker) } else { None }
    }

    /// Whether the size of everything that has to be copied is known.
    pub(super) fn is_whole(&self) -> bool {
        self.without_size.is_empty() && self.without_source.is_empty() && !self.is_partial
    }

    pub(super) fn bytes(&self) -> Bytes {
        self.arrivals.iter().map(|arrival| arrival.bytes).sum()
    }

    /// The write rate of the partitions that are copied.
    pub(super) fn write_rate(&self) -> Bytes {
        let is_copied =
            |moved: &&Move| moved.new_replicas.len() + moved.between_directories.len() > 0;
        self.moves.iter().filter(is_copied).map(|moved| moved.write_rate).sum()
    }

    /// An unknown size or write rate counts as zero, and a throttle with an unknown rate as absent.
    pub(super) fn catch_up(&self) -> CatchUp {
        self.catch_up_at(None)
    }

    pub(super) fn finishes(&self) -> Option<bool> {
        let is_known =
            self.is_whole() && !self.lacks_write_rates && self.limits.unknown().is_none();
        match self.catch_up() {
            _ if !self.without_source.is_empty()
                || !self.down.is_empty()
                || self.invalid_directory.is_some() =>
            {
                Some(false)
            }
            CatchUp::Never(_) => Some(false),
            CatchUp::Within { .. } => is_known.then_some(true),
            CatchUp::AtLeast(..) => None,
        }
    }

    /// With a `rate`, every move has that throttle.
    fn catch_up_at(&self, rate: Option<Bytes>) -> CatchUp {
        let capacity = |broker, limit| self.limits.capacity_at(rate, broker, limit);
        let [current, rebalanced] = [&self.moves, &self.rebalanced_moves].map(|moves| match rate {
            Some(_) => estimate(&throttled(moves), &capacity),
            None => estimate(moves, &capacity),
        });
        current.or(rebalanced)
    }

    pub(super) fn sufficient_throttle(&self) -> Bytes {
        let used = |broker, throttle: Throttle| self.limits.used(broker, throttle);
        let [current, rebalanced] = [&self.moves, &self.rebalanced_moves]
            .map(|moves| sufficient_throttle(&throttled(moves), &used));
        current.max(rebalanced).next_multiple_of(MB).max(MB)
    }

    /// A sufficient throttle of at least half the bandwidth, and the copy's time with that throttle.
    pub(super) fn suggestion(&self) -> (Bytes, CatchUp) {
        let rate = self.sufficient_throttle().max(self.limits.bandwidth.unwrap_or(0) / 2);
        (rate, self.catch_up_at(Some(rate)))
    }

    /// The writes to one broker's share of the partitions at which the copy can stall.
    pub(super) fn stalling_write_rate(&self) -> Bytes {
        let most = |count: fn(&Move) -> usize| {
            self.moves.iter().map(count).max().unwrap_or(0).max(1) as u64
        };
        let followers = most(|moved| moved.followers + moved.new_replicas.len());
        let throttled =
            self.limits.throttle().map(|rate| stalling_write_rate(rate, followers).into());
        let spare = self
            .limits
            .bandwidth
            .map(|rate| rate / Bytes::from(most(|moved| moved.new_replicas.len())));
        throttled.into_iter().chain(spare).min().unwrap_or(0)
    }
}

fn throttled(moves: &[Move]) -> Vec<Move> {
    let mut moves = moves.to_vec();
    for moved in &mut moves {
        moved.is_leader_throttled = true;
        moved.new_replicas.iter_mut().for_each(|replica| replica.is_throttled = true);
    }
    moves
}

/// A number that JSON and JavaScript can hold.
pub(super) fn reported(value: u128) -> u64 {
    value.min((1 << 53) - 1) as u64
}

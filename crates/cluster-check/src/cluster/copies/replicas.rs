//! What the replicas of one partition have to copy, and into which log directories.

use highwater_cluster_input::DescribedPartition;
use highwater_protocol::catch_up::{Bytes, Move, NewReplica, Throttle};
use highwater_protocol::control::clean_leader;

use super::{Copies, Task, Transfer};
use crate::cluster::model::Model;

/// How long a restarted broker is assumed to be down. A log of unknown size is assumed to hold at least the writes of that time.
const RESTART_SECONDS: Bytes = 300;

/// Whether a replica outside the ISR is on a running broker whose log directories are listed and online.
fn is_catching_up(model: &Model, partition: &DescribedPartition, broker: u32) -> bool {
    if partition.leader.is_none() || partition.isr.contains(&broker) {
        return false;
    }
    let directories = model.directories(broker);
    model.may_run(broker)
        && !directories.is_empty()
        && directories.iter().all(|directory| directory.failure.is_none())
}

/// Whether a replica outside the ISR lacks enough data to explain that. Logs in sync can differ by a hundredth too.
pub(super) fn has_backlog(
    model: &Model,
    topic: usize,
    partition: &DescribedPartition,
    broker: u32,
) -> bool {
    let own = || Bytes::from(model.facts(topic, partition.number).size_on(broker).unwrap_or(0));
    is_catching_up(model, partition, broker)
        && model.size(topic, partition).is_none_or(|size| own() < size - size / 100)
}

impl Copies {
    /// `is_listed` says whether a throttle that is chosen for the copy covers the partition.
    pub(super) fn add(
        &mut self,
        model: &Model,
        topic: usize,
        partition: &DescribedPartition,
        target: &[u32],
        is_listed: bool,
    ) {
        let DescribedPartition { number, replicas, isr, adding, .. } = partition;
        let (key, task, facts) = ((topic, *number), self.task, model.facts(topic, *number));
        let is_new = |id: u32| match task {
            Task::Restart(broker) => id == broker,
            _ => {
                task == Task::Replace(id)
                    || !replicas.contains(&id)
                    || adding.contains(&id) && !isr.contains(&id)
                    || is_catching_up(model, partition, id)
            }
        };
        let has_log = |id: &&u32| model.may_run(**id) && !is_new(**id);
        let source =
            clean_leader(partition.leader, replicas, |id| has_log(&id) && isr.contains(id));
        let Some(leader) = partition.leader.and(source) else {
            return self.without_source.extend(target.iter().any(|id| is_new(*id)).then_some(key));
        };
        let size = facts.size_on(leader).map(Bytes::from).or_else(|| model.size(topic, partition));
        let write_rate = model.write_rate(topic, *number);
        self.lacks_write_rates |= write_rate.is_none();
        self.limits.exclude(model, topic, partition, &|id| id == leader || is_new(id));

        let (write_rate, earlier_arrivals) = (write_rate.unwrap_or(0), self.arrivals.len());
        let (mut new_replicas, mut between_directories) = (Vec::new(), Vec::new());
        // A replica that the plan removes goes on catching up until the move is complete.
        let leaving = replicas
            .iter()
            .filter(|id| !target.contains(id) && is_new(**id) && model.may_run(**id));
        for &broker in target.iter().chain(leaving) {
            let current =
                model.log_on(&facts, broker, false).filter(|_| task != Task::Replace(broker));
            let future =
                model.log_on(&facts, broker, true).filter(|_| !matches!(task, Task::Restart(_)));
            let named = self.named_directory(model, key, broker);
            let whole = Transfer {
                broker,
                directory: named.flatten(),
                bytes: size.unwrap_or(0),
                write_rate,
            };
            if is_new(broker) {
                let backlog = match task {
                    Task::Restart(_) => write_rate * RESTART_SECONDS,
                    // A log on a broker that is no replica is left over, and may have none of today's records.
                    _ => self.arrive(whole, current.filter(|_| replicas.contains(&broker))),
                };
                let backlog = if size.is_some() { backlog } else { write_rate * RESTART_SECONDS };
                self.cordoned.extend(
                    (!replicas.contains(&broker) && model.is_cordoned(broker)).then_some(broker),
                );
                self.down.extend(
                    (task != Task::Replace(broker) && !model.may_run(broker)).then_some(broker),
                );
                let is_throttled =
                    self.limits.apply(model, key, broker, Throttle::Follower, is_listed);
                new_replicas.push(NewReplica { broker, backlog, is_throttled });
            } else if named.map_or(future.is_some(), |index| {
                index.is_none() || index != current.map(|(index, _)| index)
            }) {
                between_directories.push((broker, self.arrive(whole, future)));
                self.limits.apply(model, key, broker, Throttle::Directory, is_listed);
                self.depart(broker, current, write_rate);
            }
        }
        for &broker in replicas.iter().filter(|id| !target.contains(id)) {
            self.depart(broker, model.log_on(&facts, broker, false), write_rate);
        }
        if self.arrivals.len() > earlier_arrivals {
            self.has_sizes |= size.is_some();
            self.without_size.extend(size.is_none().then_some(key));
        }
        let preferred = target.first().filter(has_log).filter(|id| isr.contains(id));
        for (moves, leader) in
            [(&mut self.moves, leader), (&mut self.rebalanced_moves, *preferred.unwrap_or(&leader))]
        {
            let next_leader = clean_leader(Some(leader), target, |id| target.contains(id));
            moves.push(Move {
                write_rate,
                leader,
                is_leader_throttled: self.limits.apply(
                    model,
                    key,
                    leader,
                    Throttle::Leader,
                    is_listed,
                ),
                followers: replicas.iter().filter(has_log).count() - 1,
                afterwards: next_leader.as_ref().filter(has_log).map(|id| (*id, target.len() - 1)),
                new_replicas: new_replicas.clone(),
                between_directories: between_directories.clone(),
            });
        }
    }

    /// Returns the bytes that are left to copy. `partial` is the directory and size of what has been copied already.
    fn arrive(&mut self, mut transfer: Transfer, partial: Option<(usize, Bytes)>) -> Bytes {
        if let Some((index, bytes)) =
            partial.filter(|(index, _)| transfer.directory.is_none_or(|named| named == *index))
        {
            // A log of full size shows no progress.
            self.copied += if bytes < transfer.bytes { bytes } else { 0 };
            (transfer.directory, transfer.bytes) =
                (Some(index), transfer.bytes.saturating_sub(bytes));
        }
        self.arrivals.push(transfer);
        transfer.bytes
    }

    fn depart(&mut self, broker: u32, log: Option<(usize, Bytes)>, write_rate: Bytes) {
        self.departures.extend(log.map(|(index, bytes)| Transfer {
            broker,
            directory: Some(index),
            bytes,
            write_rate,
        }));
    }

    /// If the plan names a directory for a replica: its index, unless the input lacks it.
    /// Source of the invalid ones: `ReplicaManager.alterReplicaLogDirs`.
    fn named_directory(
        &mut self,
        model: &Model,
        (topic, number): (usize, u32),
        broker: u32,
    ) -> Option<Option<usize>> {
        let planned = (self.task == Task::Plan).then_some(&model.load.planned_directories)?;
        let (_, path) = planned
            .get(&(model.topics[topic].name.clone(), number))?
            .iter()
            .find(|(id, _)| *id == broker)?;
        let directories = model.directories(broker);
        if directories.iter().all(|directory| directory.path.is_none()) {
            self.has_unchecked_directory = true;
            return Some(None);
        }
        let index = directories.iter().position(|directory| directory.path.as_ref() == Some(path));
        if index.is_none_or(|index| {
            directories[index].failure.is_some() || directories[index].is_cordoned
        }) {
            self.invalid_directory.get_or_insert_with(|| (broker, path.clone()));
        }
        let counted = index.filter(|index| model.disks[&broker].is_counted(*index));
        self.has_unchecked_directory |= counted != index;
        Some(counted)
    }
}

//! Divides the latest writes of a load before a fault, by how far each of them has come.
//!
//! A simulated record stands for the writes of a second or more, of which a fault finds only the last few milliseconds on
//! their way. Before a fault, each leader therefore gets the writes that are due in parts. The older a part is, the further
//! its messages are delivered at once. The parts have the mean sizes of `highwater_protocol::batching`, so that the result
//! does not depend on when the last simulated record was written.

mod delivery;

use std::collections::VecDeque;

use highwater_protocol::bandwidth::time_for;
use highwater_protocol::batching::{OPEN_AFTER_KILL, unfetched_time};
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};

use super::traffic::LONG_WAIT;
use super::{Cluster, Handling};
use crate::command::{Command, Node, PairCommand, ProducerCommand, Stop};
use crate::event::Event;
use crate::host::HostAction;
use crate::mirror::Site;
use crate::network::{InFlight, Message};
use crate::traffic::{Load, Part, Source};

/// The most messages that one stage delivers for each partition and follower. A fetch that fails would be repeated forever.
const DELIVERIES_MAX: usize = 12;

/// The steps that are left before a fault. They take no time.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Refinement {
    stages: VecDeque<Stage>,
    /// The leaders whose writes have been divided, and the time at which that was done. A second fault at that time finds
    /// the same writes on their way.
    divided: (BrokerSet, Millis),
    /// When the writes that were due were last sent.
    flushed_at: Option<Millis>,
    /// The leader whose committed records MirrorMaker is to get before the next stage.
    pub(crate) mirrored: Option<BrokerId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Stage {
    /// The application writes to the partitions of a leader, or to all partitions.
    Write(Option<BrokerId>, Part),
    /// A leader exchanges messages with the producer and these followers, until none is left.
    Deliver { leader: BrokerId, followers: BrokerSet, left: usize },
    /// All writes complete, and the consumers that keep up process them. `commits` adds an automatic commit.
    Drain { commits: bool, left: usize },
    /// A leader's responses that are on their way to these followers get the records that it has appended since.
    Respond { leader: BrokerId, followers: BrokerSet },
    /// MirrorMaker gets what a leader has committed.
    Mirror(BrokerId),
    /// A broker's disk has filled, and its next write is going to fail.
    DiskFilled(BrokerId),
}

impl Refinement {
    /// Whether the writes that came before a fault are still being played.
    pub(super) fn is_under_way(&self) -> bool {
        !self.stages.is_empty()
    }

    pub(super) fn note_filled_disk(&mut self, broker: BrokerId) {
        self.stages.push_back(Stage::DiskFilled(broker));
    }
}

/// How a fault or a change of the leader meets the writes that are on their way.
#[derive(Clone, Copy)]
struct Change {
    /// For how long a producer with `acks=0` continues.
    unnoticed: Millis,
    /// Whether followers ignore the fetch responses that are on their way, because they have another leader.
    drops_responses: bool,
}

impl Cluster {
    /// Takes one of the steps that come before an accepted command. Returns false if none is left.
    pub(crate) fn prepare(&mut self, command: &Command, out: &mut Vec<Event>) -> bool {
        if !self.has_sizes() || self.config.counts_steps {
            return false;
        }
        self.refine(out) || {
            self.plan_for_command(command, out);
            self.refine(out)
        }
    }

    /// Takes one of the steps that come before the next task. Returns false if none is left.
    pub(super) fn prepare_next_task(&mut self, out: &mut Vec<Event>) -> bool {
        let next = self.agenda.next_message().and_then(|id| self.network.in_flight.get(&id));
        if let Some(&InFlight { due, message: Message::MetadataRecords(_), .. }) = next
            && self.refinement.stages.is_empty()
            && !self.config.counts_steps
        {
            self.now = due;
            // With `acks=0`, the producer learns of a new leader when the old one closes the connection.
            let unnoticed = self.config.timings.network_delay + self.config.linger();
            self.plan(
                Change { unnoticed, drops_responses: true },
                out,
                &|cluster, load, leader| {
                    cluster.elected_leader(load.partition) != Some(leader)
                        && !cluster.has_waited_for_former_leader(load.partition)
                        || cluster.falls_below_minimum(load.partition, leader)
                },
            );
        }
        self.refine(out)
    }

    /// Whether the producer has waited for a broker while another one has taken over. Its backlog is not on its way.
    fn has_waited_for_former_leader(&self, partition: PartitionId) -> bool {
        let successor = self.elected_leader(partition).and_then(|id| self.broker(id));
        let mut pending = self.producer.pending.keys().map(|id| self.ledger.batch(*id));
        successor.is_some_and(|broker| broker.acting_leader(partition).is_some())
            && pending.any(|batch| {
                batch.partition == partition
                    && self.ledger.sent_at(batch.first) + LONG_WAIT <= self.now
            })
    }

    /// Whether a leader has yet to learn that its ISR has become too small.
    fn falls_below_minimum(&self, partition: PartitionId, leader: BrokerId) -> bool {
        self.broker(leader).is_some_and(|leader| self.admits(leader, partition, Acks::All))
            && self.is_under_min_isr(partition)
    }

    fn plan_for_command(&mut self, command: &Command, out: &mut Vec<Event>) {
        let all = self.brokers.iter().map(|broker| broker.id).collect();
        let after_kill = self.config.timings.network_delay + OPEN_AFTER_KILL;
        let (brokers, unnoticed) =
            match *self.for_combined_node(command).as_ref().unwrap_or(command) {
                // A controlled shutdown changes the leaders first.
                Command::Stop(_, Stop::Clean)
                | Command::Restart(_, Stop::Clean)
                | Command::Pair(PairCommand::StopCluster(_, Stop::Clean)) => return,
                Command::Stop(id, _) | Command::Restart(id, _) => (BrokerSet::of(id), after_kill),
                Command::Pair(PairCommand::StopCluster(..)) => (all, after_kill),
                Command::Host(
                    id,
                    HostAction::Freeze | HostAction::FillDisk(_) | HostAction::FailDisk(_),
                )
                | Command::CutLink(Node::Broker(id), Node::Producer)
                | Command::CutLink(Node::Producer, Node::Broker(id)) => (BrokerSet::of(id), 0),
                Command::CutLink(Node::Broker(a), Node::Broker(b)) => (BrokerSet::of(a).with(b), 0),
                Command::Producer(ProducerCommand::Crash)
                | Command::Pair(PairCommand::CutMirror(Site::Source)) => (all, 0),
                Command::StopTraffic | Command::Pair(PairCommand::FailOver) => {
                    return self.plan_flush();
                }
                _ if command.traffic_plan().is_some() => return self.plan_flush(),
                _ => return,
            };
        self.plan_for_fault(brokers, unnoticed, out);
    }

    fn plan_for_fault(&mut self, brokers: BrokerSet, unnoticed: Millis, out: &mut Vec<Event>) {
        self.plan(Change { unnoticed, drops_responses: false }, out, &|cluster, load, _| {
            let replicas = cluster.registration(load.partition).map(|state| &state.replicas);
            replicas.is_some_and(|replicas| replicas.iter().any(|id| brokers.contains(*id)))
        });
    }

    /// Whether some load has writes of more than a second that are in no simulated record yet.
    #[doc(hidden)]
    #[must_use]
    pub fn has_long_rounds(&self) -> bool {
        self.traffic().running_sources().any(Source::has_long_rounds)
    }

    /// The writes that are due are sent as usual. Those of a long round complete at once, or they would queue up.
    fn plan_flush(&mut self) {
        if self.refinement.flushed_at.replace(self.now) == Some(self.now) {
            return;
        }
        if !self.has_long_rounds() {
            return self.refinement.stages.push_back(Stage::Write(None, Part::DUE));
        }
        let left = 2 * DELIVERIES_MAX * self.divisible_loads().count();
        // The last automatic commit has covered the older ones.
        let ages = self.members().iter().filter_map(|it| it.time_since_auto_commit(self.now));
        let committed = ages.max().map(|age| (Part { age, ..Part::DUE }, true));
        for (part, commits) in committed.into_iter().chain([(Part::DUE, false)]) {
            self.refinement
                .stages
                .extend([Stage::Write(None, part), Stage::Drain { commits, left }]);
        }
    }

    /// Plans the stages of each leader that has an affected load.
    fn plan(
        &mut self,
        change: Change,
        out: &mut Vec<Event>,
        is_affected: &dyn Fn(&Cluster, &Load, BrokerId) -> bool,
    ) {
        let divided = Some(self.refinement.divided).filter(|(_, at)| *at == self.now);
        let divided = divided.map(|(leaders, _)| leaders).unwrap_or_default();
        let affected = self.divisible_loads().filter(|(_, load, id)| is_affected(self, load, *id));
        let leaders = BrokerSet::from_iter(affected.map(|(.., leader)| leader)).minus(divided);
        if leaders.is_empty() {
            return;
        }
        self.refinement.divided = (divided.union(leaders), self.now);
        self.update_transfers(out);
        leaders.iter().for_each(|leader| self.plan_leader(leader, change));
    }

    /// The loads whose simulated records stand for several, each with its traffic and with the leader that appends it.
    pub(super) fn divisible_loads(&self) -> impl Iterator<Item = (&Source, Load, BrokerId)> {
        let sources = self.traffic().running_sources().filter(|source| source.joins_records());
        sources.flat_map(move |source| {
            let led = move |load| Some((source, load, self.appending_leader(&load)?));
            source.loads().filter_map(led)
        })
    }

    /// The first part completes. Each further part reaches one follower less, beginning with the most distant one, and
    /// the last part is on its way to the leader.
    fn plan_leader(&mut self, leader: BrokerId, Change { unnoticed, drops_responses }: Change) {
        let delay = self.config.timings.network_delay;
        let loads = Vec::from_iter(self.divisible_loads().filter(|(.., id)| *id == leader));
        let rate = loads.iter().map(|(_, load, _)| load.accepted).sum();
        let batches =
            loads.iter().map(|(source, load, _)| source.pipeline.batch_bytes(load.accepted));
        let batch = batches.fold(0, Ord::max);
        // A former leader stays connected until it gets a write, however rare those are.
        let gaps = loads
            .iter()
            .filter_map(|(source, load, _)| time_for(source.plan.record_bytes(), load.accepted));
        let unnoticed =
            gaps.filter(|_| drops_responses).map(|gap| gap + 1).fold(unnoticed, Ord::max);
        let isrs = loads.iter().filter_map(|(_, load, _)| {
            Some(self.replica(leader, load.partition)?.leadership()?.isr.maximal())
        });
        let mut followers = isrs.fold(BrokerSet::default(), BrokerSet::union).without(leader);
        let mut round_trips = Vec::from_iter(followers.iter().map(|id| {
            (2 * (delay + self.extra_delay(Node::Broker(leader), Node::Broker(id))), id)
        }));
        round_trips.sort_shared();

        let left = DELIVERIES_MAX * loads.len() * (1 + followers.len());
        let deliver = |followers| Stage::Deliver { leader, followers, left };
        let unfetched = |round_trip| unfetched_time(round_trip, rate, batch);
        // One response is always on its way to a follower, or the fetch that confirms it.
        // Where that matters, it is the response for half of the time, less the millisecond in which it arrives.
        let in_response =
            |time: Millis| if drops_responses { (time / 2).saturating_sub(1) } else { time };
        let mut age =
            round_trips.last().map_or(0, |(time, _)| in_response(*time) + unfetched(*time));
        let depth = age + delay;
        // A committed record waits for MirrorMaker's next fetch, and then travels to it: one round trip on average.
        let mirror = self.config.mirror.filter(|_| !drops_responses);
        let unmirrored = mirror.map_or(0, |mirror| 2 * (delay + mirror.delay));
        let write = |age: Millis, time, unnoticed| {
            Stage::Write(Some(leader), Part { age, time, depth: depth + unmirrored, unnoticed })
        };
        let loads = Vec::from_iter(loads.into_iter().map(|(_, load, _)| load));
        let mut stages = Vec::new();
        if self.awaits_scripted_write(leader) {
            // Its story depends on where that write is, so nothing is replicated ahead of its time.
            age = round_trips.last().map_or(0, |(time, _)| unfetched(*time));
            stages.extend([write(Millis::MAX, age, 0), deliver(BrokerSet::default())]);
            stages.push(write(Millis::MAX, delay, unnoticed));
        } else {
            if mirror.is_some() {
                let mirrored = write(depth + unmirrored, 0, 0);
                stages.extend([mirrored, deliver(followers), Stage::Mirror(leader)]);
            }
            stages.extend([write(depth, unmirrored, 0), deliver(followers)]);
            while age > 0 {
                let follower = round_trips.pop();
                let next = follower.map_or(0, |(time, _)| unfetched(time));
                if next < age {
                    let part = write(next + delay, age - next, 0);
                    stages.extend([deliver(followers), part, deliver(BrokerSet::default())]);
                    // The first partition's record has completed the fetches.
                    stages
                        .extend((loads.len() > 1).then_some(Stage::Respond { leader, followers }));
                }
                age = next;
                followers = follower.map_or(followers, |(_, id)| followers.without(id));
            }
            stages.push(write(0, delay, unnoticed));
        }
        self.refinement.stages.extend(stages);

        // Followers that keep up get these parts as they get a record of the load, before the bytes have been transferred.
        let storage = &mut self.hosts.storage;
        let keeps_up = |load: &Load| {
            let mut own = storage.transfers.iter().filter(|it| it.partition == load.partition);
            own.all(|it| !(it.flow.is_in_sync && it.flow.is_behind))
        };
        let (changed_at, sizes) = &mut storage.former_record_sizes;
        if std::mem::replace(changed_at, self.now) != self.now {
            sizes.clear();
        }
        for Load { partition, record_size, interval, .. } in loads.into_iter().filter(keeps_up) {
            sizes.insert(partition, scaled(record_size, interval + depth, interval));
        }
    }

    /// Whether a leader has yet to commit a record that the script has written.
    fn awaits_scripted_write(&self, leader: BrokerId) -> bool {
        let logs = self.partitions().filter_map(|id| self.broker(leader)?.acting_leader(id));
        let uncommitted = logs.flat_map(|it| it.log.range(it.log.high_watermark(), it.log.end()));
        uncommitted.filter_map(|entry| self.ledger.batch_of(entry.record)).any(|(id, _)| {
            !self.ledger.batch(id).is_traffic()
                && !self.ledger.is_external(id)
                && self.ledger.writer(id) == Node::Producer
        })
    }

    /// Takes the next step of the stages. Returns false if none is left.
    fn refine(&mut self, out: &mut Vec<Event>) -> bool {
        while let Some(stage) = self.refinement.stages.pop_front() {
            if self.take_stage(stage, out) {
                self.read_requests(out);
                self.check_unappended(out);
                return true;
            }
        }
        false
    }

    /// Returns whether anything was written or delivered.
    fn take_stage(&mut self, stage: Stage, out: &mut Vec<Event>) -> bool {
        match stage {
            Stage::Write(leader, part) => {
                let (mut turn, nodes) = self.turn(Node::Producer);
                let is_chosen = |_, known| leader.is_none() || known == leader;
                let has_written = nodes.producer.write_part(&is_chosen, part, &mut turn);
                if has_written {
                    self.settle(&mut Handling::of(None, out));
                }
                has_written
            }
            Stage::Respond { leader, followers } => self.renew_responses(leader, followers, out),
            Stage::Mirror(leader) => {
                self.refinement.mirrored = Some(leader);
                true
            }
            Stage::DiskFilled(broker) => {
                let unnoticed = self.config.timings.network_delay + OPEN_AFTER_KILL;
                self.plan_for_fault(BrokerSet::of(broker), unnoticed, out);
                false
            }
            Stage::Deliver { left: 0, .. } | Stage::Drain { left: 0, .. } => false,
            Stage::Deliver { leader, followers, left } => {
                let rest = Stage::Deliver { leader, followers, left: left - 1 };
                self.repeat(rest, |cluster| {
                    cluster.deliver_now(&|it, sent| it.carries_load(sent, leader, followers), out)
                })
            }
            Stage::Drain { commits, left } => {
                self.repeat(Stage::Drain { commits, left: left - 1 }, |cluster| {
                    cluster.deliver_now(&Cluster::carries_records, out)
                        || cluster.process_now(commits, out)
                })
            }
        }
    }

    /// Takes a step of a stage, whose rest comes next if that step has done anything.
    fn repeat(&mut self, rest: Stage, step: impl FnOnce(&mut Cluster) -> bool) -> bool {
        self.refinement.stages.push_front(rest);
        let has_stepped = step(self);
        if !has_stepped {
            self.refinement.stages.pop_front();
        }
        has_stepped
    }
}

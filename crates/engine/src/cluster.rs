//! The cluster: the clock, the network, the faults, and who is told what.
//!
//! Same configuration, same commands at the same times: same events, same state, same digest, on every target. Brokers,
//! clients and the controller own their states and are told one thing at a time; what they do is settled here. This module
//! holds the parts and steps them; it reads no clock and draws no random number.

mod application;
mod backpressure;
mod batching;
mod causes;
mod combined;
mod commands;
mod connections;
mod controller_discovery;
mod controller_disks;
mod deferred;
mod disks;
mod dispatch;
mod external;
mod faults;
mod features;
mod freeze;
mod group;
mod group_admission;
mod hosts;
mod long_run;
mod member_crash;
mod membership;
mod offsets_expiry;
mod producer;
mod progress;
mod publisher;
mod quorum;
mod reads;
mod recovery;
mod refinement;
mod replica_requests;
mod settle;
mod shares;
mod shutdown;
mod skipping;
mod stale_readers;
mod step_kind;
mod storage;
mod tiers;
mod timeouts;
mod topic_config;
mod traffic;
mod transaction_log;
mod transactions;
mod transfers;
mod validation;
mod view;
mod written;

use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, BrokerSet, KafkaVersion};

use crate::agenda::{Agenda, Task};
use crate::broker::{self, Broker};
use crate::checks::Checks;
use crate::client::Producer;
use crate::client::member::GroupConsumer;
use crate::client::reader::ConsumerClient;
use crate::command::Node;
use crate::config::ClusterConfig;
use crate::controller::ControllerNode;
use crate::effects::{Effects, Timer};
use crate::event::Event;
use crate::host::Hosts;
use crate::ledger::Ledger;
use crate::network::{InFlight, Network};
use crate::pool::FetchBuffers;
use crate::quorum::ControllerQuorum;
use crate::transactions::TransactionCoordinator;
use crate::turn::Turn;

pub use crate::ledger::BATCH_RECORDS_MAX;
pub(crate) use causes::Causes;
pub(crate) use group::{CoordinatedGroup, GroupNode};
pub(crate) use settle::Handling;
#[doc(hidden)]
pub use skipping::{Activity, SKIPPED_MAX};
pub(crate) use skipping::{MARGIN, PERIOD, SkippedWrites, SteadyTime, Writer};
#[doc(hidden)]
pub use step_kind::StepKind;
pub(crate) use storage::is_routine;

/// The whole cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Cluster {
    pub(crate) config: Rc<ClusterConfig>,
    pub(crate) kafka: KafkaVersion,
    /// The nodes' clock; see [`crate::clock`].
    pub(crate) now: Millis,
    pub(crate) brokers: Vec<Broker>,
    /// The controller; of several, what they have committed.
    pub(crate) controller: ControllerNode,
    pub(crate) quorum: ControllerQuorum,
    pub(crate) producer: Producer,
    pub(crate) transaction_coordinator: TransactionCoordinator,
    pub(crate) reader: ConsumerClient,
    pub(crate) network: Network,
    pub(crate) agenda: Agenda,
    pub(crate) hosts: Hosts,
    pub(crate) backlog: freeze::Backlog,
    /// Produce requests that have reached their broker, and wait for an earlier one of their connection.
    pub(crate) unread: Vec<InFlight>,
    pub(crate) recoveries: recovery::Recoveries,
    pub(crate) refinement: refinement::Refinement,
    pub(crate) ledger: Ledger,
    pub(crate) checks: Checks,
    /// How many events there were, and the digest of all of them.
    pub(crate) events: (u32, u64),
    /// What the node whose turn it was has done; empty between turns.
    pub(crate) effects: Effects,
    pub(crate) buffers: FetchBuffers,
    /// The consumer group.
    pub(crate) group: GroupNode,
    /// The brokers that are being retired.
    pub(crate) retiring: BrokerSet,
    /// See [`crate::pair::Clusters::omit_fetch_events`].
    pub(crate) omits_fetch_events: bool,
}

/// Those who take turns beside the controller.
pub(crate) struct Nodes<'a> {
    brokers: &'a mut [Broker],
    pub(crate) producer: &'a mut Producer,
    pub(crate) reader: &'a mut ConsumerClient,
    pub(crate) members: &'a mut [GroupConsumer],
}

impl Nodes<'_> {
    pub(crate) fn broker(&mut self, id: BrokerId) -> Option<&mut Broker> {
        broker::position(self.brokers, id).map(|index| &mut self.brokers[index])
    }
}

impl Cluster {
    /// Does the next thing that is due; its events are added to `out`. Returns false when there is nothing left to do.
    pub fn step(&mut self, out: &mut Vec<Event>) -> bool {
        self.take_step(out).is_some()
    }

    /// As [`Cluster::step`], but tells what kind of step it was.
    #[doc(hidden)]
    pub fn take_step(&mut self, out: &mut Vec<Event>) -> Option<StepKind> {
        if self.metadata_loss().is_some() {
            return None;
        }
        if self.has_sizes() && self.prepare_next_task(out) {
            return Some(StepKind::Other);
        }
        let (at, task) = self.agenda.take_next()?;
        self.now = at;
        let mut kind = StepKind::Other;
        let had_backlog = self.has_sizes() && self.may_wait_for_backlog();
        let is_update_due = self.has_sizes() && self.is_update_due();
        // An update can begin or end the expiry of buffered writes.
        let had_buffers = is_update_due && !self.traffic().buffers.is_empty();
        if is_update_due {
            self.update_transfers(out);
        }
        match task {
            Task::Deliver(id) => {
                if let Some(message) = self.network.in_flight.remove(&id) {
                    kind = self.kind_of_delivery(&message);
                    let handling = &mut Handling::of(message.cause, out);
                    self.deliver(message, handling);
                }
            }
            Task::Timer(timer, cause) => {
                kind = self.kind_of_timer(timer);
                self.fire(timer, &mut Handling::of(cause, out));
                if matches!(timer, Timer::Client(..))
                    && kind == StepKind::Replication
                    && !self.is_producer_idle()
                {
                    kind = StepKind::Other;
                }
            }
        }
        if !self.unread.is_empty() {
            self.read_requests(out);
        }
        if !self.checks.unappended.is_empty() {
            self.check_unappended(out);
        }
        if !self.config.added.is_empty() {
            self.create_offsets_topic(out);
        }
        if !self.retiring.is_empty() {
            self.continue_retirements(out);
            kind = StepKind::Other;
        }
        if self.has_rebalance() {
            kind = StepKind::Other;
        }
        if !self.has_sizes() {
            return Some(kind);
        }
        if self.hosts.storage.changed_at == at {
            self.update_transfers(out);
            kind = StepKind::Other;
        }
        // Whether writes time out depends on that backlog, which any step can change.
        let may_wait = had_backlog || had_buffers || self.may_wait_for_backlog();
        Some(if may_wait || kind == StepKind::Load && !self.are_writes_on_their_way() {
            StepKind::Other
        } else {
            kind
        })
    }

    /// Steps while the next thing lies before or at `until`, then moves the time there.
    pub fn run_until(&mut self, until: Millis, out: &mut Vec<Event>) {
        while self.next_at().is_some_and(|at| at <= until) {
            self.step(out);
        }
        if self.metadata_loss().is_none() {
            self.now = self.now.max(until.saturating_sub(self.ledger.clock.skipped()));
        }
    }

    /// A node's turn, with those who may take it. What it does is to be settled afterwards.
    pub(crate) fn turn(&mut self, node: Node) -> (Turn<'_>, Nodes<'_>) {
        let turn = Turn {
            node,
            now: self.now,
            config: &self.config,
            kafka: &self.kafka,
            network: &self.network,
            ledger: &mut self.ledger,
            hosts: &mut self.hosts,
            effects: &mut self.effects,
            buffers: &mut self.buffers,
            zookeeper: quorum::acting(&mut self.controller, &mut self.quorum.active),
        };
        let nodes = Nodes {
            brokers: &mut self.brokers,
            producer: &mut self.producer,
            reader: &mut self.reader,
            members: &mut self.group.members,
        };
        (turn, nodes)
    }
}

//! The timeouts that are running, for display. Read only.

use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, PartitionId};

use crate::broker::Broker;
use crate::cluster::Cluster;
use crate::command::Node;
use crate::effects::{ClientTimer, Timer};
use crate::group_status::GroupStatus;
use crate::ids::BatchId;
use crate::transactions::TransactionPart;

/// A healthy exchange takes less time than this, so a shorter wait is not reported.
const USUAL_WAIT: Millis = 1_000;

/// A limit on how long something may take.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timeout {
    BrokerSession,
    ReplicaLag,
    /// How long a leader holds a follower's fetch that has nothing to return.
    FetchWait,
    MemberSession,
    PollInterval,
    Transaction,
    Request,
    Delivery,
}

/// A timeout that has started, and has not had its effect yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RunningTimeout {
    pub timeout: Timeout,
    /// The setting that gives the limit in this cluster.
    pub setting: &'static str,
    /// The node whose time runs out.
    pub node: Node,
    /// It exceeds the limit until the next periodic check.
    pub elapsed: Millis,
    pub limit: Millis,
}

#[doc(hidden)]
impl Cluster {
    /// The running timeouts of one kind.
    #[must_use]
    pub fn running_timeouts(&self, timeout: Timeout) -> Vec<RunningTimeout> {
        let timings = &self.config.timings;
        let running = |setting, limit| {
            move |(node, elapsed)| RunningTimeout { timeout, setting, node, elapsed, limit }
        };
        let mut all = Vec::new();
        match timeout {
            Timeout::BrokerSession => all.extend(
                self.silent_brokers()
                    .map(running(self.session_timeout_setting(), timings.session_timeout)),
            ),
            Timeout::ReplicaLag => all.extend(
                self.partitions()
                    .flat_map(|partition| self.lagging_followers(partition))
                    .map(running("replica.lag.time.max.ms", timings.replica_lag_time_max)),
            ),
            Timeout::FetchWait => all.extend(
                self.waiting_followers()
                    .map(running("replica.fetch.wait.max.ms", timings.replica_fetch_wait_max)),
            ),
            Timeout::MemberSession => {
                for group in self.groups() {
                    let setting = if group.config().has_shares(self.kafka()) {
                        "group.consumer.session.timeout.ms"
                    } else {
                        "session.timeout.ms"
                    };
                    let limit = group.config().session_timeout;
                    all.extend(self.silent_members(group).map(running(setting, limit)));
                }
            }
            Timeout::PollInterval => {
                for group in self.groups() {
                    let busy = group.members().filter_map(|member| {
                        Some((Node::Member(member.id.consumer), member.busy_for(self.now)?))
                    });
                    let limit = group.config().max_poll_interval;
                    all.extend(busy.map(running("max.poll.interval.ms", limit)));
                }
            }
            Timeout::Transaction => all.extend(
                self.oldest_open_transaction()
                    .map(running("transaction.timeout.ms", timings.transaction_timeout)),
            ),
            Timeout::Request => all.extend(self.oldest_request().map(|(elapsed, limit)| {
                running("request.timeout.ms", limit)((Node::Producer, elapsed))
            })),
            Timeout::Delivery => {
                all.extend(self.oldest_delivery().map(|(setting, (elapsed, limit))| {
                    running(setting, limit)((Node::Producer, elapsed))
                }));
            }
        }
        all
    }

    /// The setting that limits how long the controller waits for a broker's heartbeat.
    #[must_use]
    pub fn session_timeout_setting(&self) -> &'static str {
        if self.kafka().uses_zookeeper() {
            "zookeeper.session.timeout.ms"
        } else {
            "broker.session.timeout.ms"
        }
    }
}

impl Cluster {
    /// Sessions expire only while a controller is active.
    fn silent_brokers(&self) -> impl Iterator<Item = (Node, Millis)> {
        let has_controller = self.voters().is_empty() || self.active_controller().is_some();
        let is_silent = move |id: BrokerId| {
            has_controller && !self.beats(id) && self.standing(id) != BrokerStanding::Fenced
        };
        let silent = self.brokers.iter().filter(move |broker| is_silent(broker.id));
        silent.map(|broker| (broker.node(), self.unheard_for(broker.id)))
    }

    /// The members of the ISR that the leader has not seen caught up for longer than a fetch usually takes.
    fn lagging_followers(&self, partition: PartitionId) -> Vec<(Node, Millis)> {
        let Some(replica) = self.acting_leader(partition) else { return Vec::new() };
        let (Some(leader), Some(leadership)) = (self.broker(replica.broker), replica.leadership())
        else {
            return Vec::new();
        };
        let (now, usual) =
            (self.wall_clock(), self.config.timings.replica_fetch_wait_max + USUAL_WAIT);
        let lagging = leadership.remotes.iter().filter_map(|remote| {
            let times = leader.fetch_times.get(&(partition, remote.id))?;
            let is_lagging = leadership.isr.committed().contains(remote.id)
                && !times.is_caught_up(remote.log_end, replica.log.end(), now, usual);
            is_lagging.then(|| (Node::Broker(remote.id), now - times.last_caught_up))
        });
        lagging.collect()
    }

    fn waiting_followers(&self) -> impl Iterator<Item = (Node, Millis)> {
        let limit = self.config.timings.replica_fetch_wait_max;
        let fetches = self.brokers.iter().flat_map(|leader: &Broker| &leader.parked);
        fetches.map(move |fetch| {
            (Node::Broker(fetch.follower), (self.now + limit).saturating_sub(fetch.expires))
        })
    }

    /// The members whose process no longer sends heartbeats to the coordinator.
    fn silent_members(&self, group: GroupStatus<'_>) -> impl Iterator<Item = (Node, Millis)> {
        let coordinator = self.acting_leader(group.config().offsets).map(|leader| leader.broker);
        group.state().members.iter().filter_map(move |known| {
            let (id, coordinator) = (known.claim.member, coordinator?);
            let node = Node::Member(id.consumer);
            let sends_heartbeats = group
                .members()
                .any(|member| member.id == id && member.is_up && member.generation.is_some());
            let is_heard =
                known.waits || sends_heartbeats && self.network.reaches(node, coordinator);
            (!is_heard).then(|| (node, self.now.saturating_sub(known.heard)))
        })
    }

    fn oldest_open_transaction(&self) -> Option<(Node, Millis)> {
        if !self.ledger.has_transactions() {
            return None;
        }
        let began = self.ledger.batches().find_map(|(_, batch)| match batch.part {
            TransactionPart::Of(id) if self.ledger.is_open(id) => batch.appends.first(),
            _ => None,
        });
        Some((Node::Producer, self.now - began?.at))
    }

    /// How long the oldest produce request has waited for its response, and how long it may.
    fn oldest_request(&self) -> Option<(Millis, Millis)> {
        let is_in_flight = |batch: &BatchId, attempt| {
            let pending = self.producer.pending.get(batch);
            pending.is_some_and(|pending| pending.attempt == attempt && pending.to.is_some())
        };
        let (due, batch) = self.agenda.due_times().find_map(|(due, timer)| match timer {
            Timer::Client(Node::Producer, ClientTimer::RequestTimeout { batch, attempt }) => {
                is_in_flight(&batch, attempt).then_some((due, batch))
            }
            _ => None,
        })?;
        self.unusual_wait(due, self.request_timeout_of(batch)?)
    }

    /// The same for the oldest batch with all its retries, with the setting that limits it.
    fn oldest_delivery(&self) -> Option<(&'static str, (Millis, Millis))> {
        let (batch, pending) = self.producer.pending.iter().next()?;
        let (setting, limit) = if self.producer.is_blocked(*batch) {
            ("max.block.ms", self.config().producer_buffer.max_block())
        } else {
            ("delivery.timeout.ms", self.delivery_timeout_of(*batch)?)
        };
        Some((setting, self.unusual_wait(pending.deadline, limit)?))
    }

    fn unusual_wait(&self, due: Millis, limit: Millis) -> Option<(Millis, Millis)> {
        let elapsed = (self.now + limit).saturating_sub(due);
        (elapsed >= USUAL_WAIT).then_some((elapsed, limit))
    }
}

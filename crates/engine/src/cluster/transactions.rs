//! The transaction coordinator. It ends transactions, and sends their markers over the links between brokers.
//!
//! A producer's requests to it take no time. Source: `TransactionCoordinator`, `TransactionMarkerChannelManager`.

use std::rc::Rc;

use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::{Acks, client_backoff};
use highwater_protocol::transactions::{aborted_at, accepts_delayed_end};
use highwater_protocol::{BrokerId, ErrorCode};

use super::Cluster;
use crate::command::Node;
use crate::effects::{ClientTimer, Timer};
use crate::event::Fact;
use crate::ids::{BatchId, TransactionId};
use crate::ledger::Append;
use crate::network::Message;
use crate::transactions::{
    EndedBy, MarkerState, PendingMarker, TransactionEnd, TransactionPart, marker_name,
};

impl Cluster {
    /// The unfenced broker with the lowest id stands in for the leader of a `__transaction_state` partition.
    fn coordinating_broker(&self) -> Option<BrokerId> {
        let mut ids = self.brokers.iter().map(|broker| broker.id);
        ids.find(|id| self.standing(*id) != BrokerStanding::Fenced)
    }

    /// Ends a transaction, unless it has ended, and queues a marker for each of its partitions.
    fn end_transaction(&mut self, id: TransactionId, end: TransactionEnd, by: EndedBy) {
        if !self.ledger.is_open(id) {
            return;
        }
        let entry = self.ledger.transactions.get_mut(id);
        let (name, partitions) =
            (entry.transaction.name.clone(), entry.transaction.partitions.clone());
        (entry.transaction.ended, entry.ended_by) = (Some(end), Some(by));
        entry.unacked_markers = partitions.iter().count();
        self.effects.fact(Fact::TransactionEnded { transaction: name.clone(), end });
        let names = (0..).map(|number| marker_name(&name, end, number));
        let free = names.filter(|name| self.ledger.by_name(name).is_none());
        for (partition, marker) in partitions.iter().zip(free).collect::<Vec<_>>() {
            let batch = self.ledger.open(marker, 1, *partition, Acks::All);
            self.ledger.batch_mut(batch).part = TransactionPart::Marker(id, end);
            let marker =
                PendingMarker { transaction: id, batch, attempt: 0, state: MarkerState::Queued };
            self.transaction_coordinator.markers.push(marker);
        }
    }

    pub(super) fn transaction_timed_out(&mut self, id: TransactionId) {
        if self.ledger.is_open(id) && !self.ledger.transactions.is_writable() {
            let timer = Timer::Client(Node::Producer, ClientTimer::TransactionTimeout(id));
            return self.effects.timer(aborted_at(self.now, 1, self.kafka), timer);
        }
        self.end_transaction(id, TransactionEnd::Abort, EndedBy::Timeout);
    }

    /// A new process calls `initTransactions()` for every `transactional.id`, which aborts what the old one left open.
    pub(super) fn init_transactions(&mut self) {
        for id in self.ledger.transactions.ids() {
            self.ledger.transactions.get_mut(id).is_superseded = true;
            self.end_transaction(id, TransactionEnd::Abort, EndedBy::Restart);
        }
    }

    /// The delayed `EndTxn` request of a transaction arrives.
    pub(super) fn deliver_delayed_end(&mut self, name: &Rc<str>) {
        let log = &mut self.ledger.transactions;
        let Some(id) = log.find(name) else { return };
        let Some(end) = log.get(id).requested else { return };
        log.get_mut(id).has_delayed_request = false;
        let latest = log.latest(id);
        let current = log.get(latest).clone();
        let is_ongoing =
            current.is_ongoing() && current.requested.is_none() && log.may_write(latest);
        let has_same_epoch = accepts_delayed_end(self.kafka)
            || current.previous.is_some_and(|previous| log.get(previous).has_kept_epoch);
        let is_fenced = log.get(id).is_superseded || !has_same_epoch;
        let transaction = name.clone();
        if is_fenced || !is_ongoing {
            return self.effects.fact(Fact::DelayedEndIgnored { transaction, end });
        }
        // The producer is not told, and continues.
        let rest = log.begin(&current.transaction.name, Some(latest));
        log.get_mut(rest).added = current.added;
        log.get_mut(rest).abortable_error = current.abortable_error;
        self.effects.fact(Fact::DelayedEndApplied {
            transaction,
            end,
            ended: current.transaction.name,
        });
        self.end_transaction(latest, end, EndedBy::DelayedRequest);
    }

    /// After every step: ends the transactions that are ready, and sends or retries markers.
    pub(super) fn poll_transactions(&mut self) {
        if !self.ledger.has_transactions() {
            return;
        }
        self.check_transaction_log();
        for (id, end) in std::mem::take(&mut self.transaction_coordinator.ending) {
            let is_part =
                |batch: &BatchId| self.ledger.batch(*batch).part == TransactionPart::Of(id);
            if self.producer.pending.keys().any(is_part) || !self.ledger.transactions.is_writable()
            {
                self.transaction_coordinator.ending.push((id, end));
            } else {
                self.end_transaction(id, end, EndedBy::Producer);
            }
        }
        let mut markers = std::mem::take(&mut self.transaction_coordinator.markers);
        for marker in &mut markers {
            match marker.state {
                MarkerState::Sent { from, to, .. } if !self.brokers_connect(from, to) => {
                    self.retry_marker(marker, ErrorCode::NetworkException);
                }
                MarkerState::Sent { expires, .. } if expires <= self.now => {
                    self.retry_marker(marker, ErrorCode::RequestTimedOut);
                }
                MarkerState::Sent { .. } => {}
                MarkerState::Backoff(until) if self.now < until => {}
                MarkerState::Backoff(_) | MarkerState::Queued => {
                    marker.state = self.send_marker(marker).unwrap_or(MarkerState::Queued);
                }
            }
        }
        self.transaction_coordinator.markers = markers;
    }

    fn brokers_connect(&self, a: BrokerId, b: BrokerId) -> bool {
        self.network.reaches(Node::Broker(a), b) && self.network.reaches(Node::Broker(b), a)
    }

    /// Sends a marker to the leader in the coordinator's metadata, if that is reachable.
    fn send_marker(&mut self, marker: &mut PendingMarker) -> Option<MarkerState> {
        let (batch, attempt) = (marker.batch, marker.attempt + 1);
        let partition = self.ledger.batch(batch).partition;
        let from = self.coordinating_broker()?;
        let to = self.broker(from)?.image.partition(partition)?.leader?;
        if !self.brokers_connect(from, to)
            || !self.ledger.transactions.may_write(marker.transaction)
        {
            return None;
        }
        marker.attempt = attempt;
        self.ledger.transactions.marker_senders.insert(batch, from);
        self.effects.fact(Fact::ProduceSent { batch, partition, to, attempt });
        self.effects.send(
            Node::Broker(from),
            Node::Broker(to),
            Message::Produce { batch, attempt },
        );
        let expires = self.poll_after(self.config.timings.request_timeout);
        Some(MarkerState::Sent { from, to, expires })
    }

    /// Kafka retries at once and without limit. The backoff keeps the number of steps down.
    fn retry_marker(&mut self, marker: &mut PendingMarker, error: ErrorCode) {
        self.effects.fact(Fact::WillRetry { batch: marker.batch, error });
        let backoff =
            client_backoff(self.config.timings.retry_backoff, marker.attempt - 1, self.kafka());
        marker.state = MarkerState::Backoff(self.poll_after(backoff));
    }

    fn poll_after(&mut self, delay: Millis) -> Millis {
        self.effects.timer(self.now + delay, Timer::Transactions);
        self.now + delay
    }

    pub(super) fn on_marker_response(
        &mut self,
        (batch, attempt): (BatchId, u32),
        result: Result<(), ErrorCode>,
        append: Option<Append>,
    ) {
        let markers = &mut self.transaction_coordinator.markers;
        let awaited = markers.iter().position(|marker| {
            (marker.batch, marker.attempt) == (batch, attempt)
                && matches!(marker.state, MarkerState::Sent { .. })
        });
        let Some(mut marker) = awaited.map(|index| markers.remove(index)) else { return };
        if let Err(error) = result {
            self.retry_marker(&mut marker, error);
            return self.transaction_coordinator.markers.push(marker);
        }
        self.ledger.acknowledge(batch, append, self.now);
        self.ledger.transactions.get_mut(marker.transaction).unacked_markers -= 1;
        self.effects.fact(Fact::Acked { batch });
        let (mut turn, nodes) = self.turn(Node::Producer);
        nodes.producer.drain(&mut turn);
    }
}

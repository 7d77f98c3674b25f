//! Commands for the producer and its transactions: when they are rejected, and what they do.

use std::rc::Rc;

use highwater_protocol::RecordId;
use highwater_protocol::produce::Acks;
use highwater_protocol::sender::MAX_IN_FLIGHT;

use super::Cluster;
use crate::command::{Node, ProducerCommand, ProducerRefusal, Refusal};
use crate::event::Fact;
use crate::ledger::{Batch, ProduceOutcome};
use crate::transactions::{EndedBy, TransactionEnd, TransactionPart, marker_name};

fn refuse(refusal: ProducerRefusal) -> Result<(), Refusal> {
    Err(Refusal::Producer(refusal))
}

impl Cluster {
    pub(super) fn check_producer_command(&self, command: &ProducerCommand) -> Result<(), Refusal> {
        let log = self.ledger.transactions();
        match command {
            ProducerCommand::SetMaxInFlight(value)
                if !(1..=MAX_IN_FLIGHT).contains(&usize::from(*value)) =>
            {
                refuse(ProducerRefusal::BadMaxInFlight)
            }
            ProducerCommand::Start if self.producer.is_up() => {
                refuse(ProducerRefusal::AlreadyRunning)
            }
            ProducerCommand::SetMaxInFlight(_)
            | ProducerCommand::SetClient(_)
            | ProducerCommand::Start => Ok(()),
            ProducerCommand::Deliver(name) => match log.find(name).map(|id| log.get(id)) {
                Some(entry) if entry.has_delayed_request && entry.ended_by.is_some() => Ok(()),
                _ => refuse(ProducerRefusal::NoDelayedRequest(name.clone())),
            },
            _ if !self.producer.is_up() => refuse(ProducerRefusal::NotRunning),
            ProducerCommand::Crash => Ok(()),
            ProducerCommand::Begin { name, after } => self.check_begin(name, after),
            ProducerCommand::EndDelayed(name, end) => self.check_end(name, *end),
        }
    }

    fn check_begin(&self, name: &Rc<str>, after: &Rc<str>) -> Result<(), Refusal> {
        self.check_transaction(name, Acks::All)?;
        let log = self.ledger.transactions();
        let previous = log.find(after).ok_or_else(|| Refusal::NoOpenTransaction(after.clone()))?;
        let previous = log.get(log.latest(previous));
        if log.find(name).is_some() {
            refuse(ProducerRefusal::StillOpen(name.clone()))
        } else if previous.is_superseded {
            Ok(())
        } else if previous.is_fenced() {
            refuse(ProducerRefusal::Fenced(previous.transaction.name.clone()))
        } else if previous.requested.is_none() {
            refuse(ProducerRefusal::StillOpen(previous.transaction.name.clone()))
        } else {
            Ok(())
        }
    }

    /// Whether a batch may be written in a transaction. A producer does not know that its transaction has timed out.
    pub(super) fn check_transaction(&self, name: &Rc<str>, acks: Acks) -> Result<(), Refusal> {
        if !self.kafka().has_transactions() {
            return Err(Refusal::NoTransactions);
        }
        if acks != Acks::All {
            return Err(Refusal::TransactionNeedsAcksAll);
        }
        let log = self.ledger.transactions();
        match log.find(name).map(|id| log.get(id)) {
            Some(entry) if entry.requested.is_some() || entry.is_superseded => {
                Err(Refusal::NoOpenTransaction(name.clone()))
            }
            _ => Ok(()),
        }
    }

    /// Whether a transaction may be ended so. It is committed only when all of it was acknowledged.
    pub(super) fn check_end(&self, name: &Rc<str>, end: TransactionEnd) -> Result<(), Refusal> {
        let log = self.ledger.transactions();
        let entry = log.find(name).map(|id| log.get(id));
        let open = entry.filter(|entry| entry.requested.is_none() && !entry.is_superseded);
        let entry = open.ok_or_else(|| Refusal::NoOpenTransaction(name.clone()))?;
        if entry.is_fenced() {
            return refuse(ProducerRefusal::Fenced(name.clone()));
        }
        let is_unacked = |batch: &Batch| {
            matches!(batch.part, TransactionPart::Of(id) if log.get(id).transaction.name == *name)
                && !matches!(batch.outcome, ProduceOutcome::Acked(_))
        };
        if end == TransactionEnd::Commit
            && self.ledger.batches().any(|(_, batch)| is_unacked(batch))
        {
            return Err(Refusal::NotAllAcked(name.clone()));
        }
        let previous = entry.previous.map(|id| log.get(id));
        let marker = marker_name(name, end, 0);
        match previous.filter(|previous| previous.ended_by == Some(EndedBy::DelayedRequest)) {
            Some(first) if !entry.is_ongoing() && first.transaction.ended != Some(end) => {
                refuse(ProducerRefusal::InvalidState(name.clone()))
            }
            None if self.ledger.by_name(&marker).is_some() => Err(Refusal::NameTaken(marker)),
            _ => Ok(()),
        }
    }

    pub(super) fn run_producer_command(&mut self, command: &ProducerCommand) {
        match command {
            ProducerCommand::SetMaxInFlight(value) => {
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.set_max_in_flight(*value, &mut turn);
            }
            ProducerCommand::SetClient(client) => {
                self.producer.client = Some(*client);
                self.note_new_producer();
                self.effects.fact(Fact::ClientSet { value: *client });
            }
            ProducerCommand::Crash => {
                self.transaction_coordinator.ending.clear();
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.crash(&mut turn);
            }
            ProducerCommand::Start => {
                self.effects.fact(Fact::ProducerStarted);
                self.producer.start(self.controller.controller.image());
                if !self.reaches_any_broker() {
                    self.producer.discard_metadata();
                }
                self.init_transactions();
            }
            ProducerCommand::Begin { name, after } => {
                let log = &mut self.ledger.transactions;
                log.begin(name, log.find(after).map(|id| log.latest(id)));
                self.effects.fact(Fact::TransactionBegun {
                    transaction: name.clone(),
                    after: after.clone(),
                });
            }
            ProducerCommand::EndDelayed(name, end) => {
                self.request_end(name, *end);
                if let Some(id) = self.ledger.transactions.find(name) {
                    self.ledger.transactions.get_mut(id).has_delayed_request = true;
                }
            }
            ProducerCommand::Deliver(name) => self.deliver_delayed_end(name),
        }
    }

    pub(super) fn note_new_producer(&mut self) {
        if self.traffic().records > 0 {
            self.producer.replaced_at.push(RecordId(self.ledger.record_count()));
        }
    }

    /// The application commits or aborts. The request leaves once the transaction has no incomplete batch.
    pub(super) fn request_end(&mut self, name: &str, end: TransactionEnd) {
        let Some(id) = self.ledger.transactions.find(name) else { return };
        self.ledger.transactions.get_mut(id).requested = Some(end);
        self.transaction_coordinator.ending.push((id, end));
        let (mut turn, nodes) = self.turn(Node::Producer);
        nodes.producer.abort_unsent(id, &mut turn);
    }
}

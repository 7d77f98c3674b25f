//! What comes of a node's turn: facts become events, messages get under way, timers are set, in the order in which the
//! node listed them. After each fact the checks look.

use std::rc::Rc;

use highwater_protocol::BrokerId;
use highwater_protocol::Offset;
use highwater_protocol::lag::Millis;

use super::{Causes, Cluster};
use crate::broker::{self, Broker};
use crate::checks::{Checks, Watched};
use crate::command::Node;
use crate::digest;
use crate::effects::{BrokerTimer, ControllerTimer, Effect, LostRecords, Timer};
use crate::event::{Event, Fact, HighWatermarkCause};
use crate::ids::{BatchId, EventId};
use crate::ledger::{self, Append, Ledger};
use crate::network::{InFlight, Message, waits_for_link};
use crate::verdict::Verdict;
use highwater_protocol::PartitionId;

/// One message, timer or command while it is handled.
pub(crate) struct Handling<'a> {
    causes: Causes,
    out: &'a mut Vec<Event>,
}

impl Handling<'_> {
    /// The handling of something that came from this event.
    pub(crate) fn of(cause: Option<EventId>, out: &mut Vec<Event>) -> Handling<'_> {
        Handling { causes: Causes::of(cause), out }
    }
}

impl Cluster {
    /// Lets everything happen that the last turns have listed.
    pub(crate) fn settle(&mut self, handling: &mut Handling<'_>) {
        self.tend_quorum();
        self.start_recoveries();
        self.tend_group();
        self.poll_transactions();
        while let Some(effect) = self.effects.0.pop_front() {
            match effect {
                Effect::Fact(fact) => {
                    self.happen(fact, handling);
                }
                Effect::Removal(removal) => self.remove(removal, handling),
                Effect::Send { from, to, message } => self.post((from, to), message, handling),
                Effect::Timer(at, timer) => self.set_timer(at, timer, handling),
                Effect::Cancel(timer) => self.agenda.cancel(timer),
                Effect::Publish(to) => self.publish(to, handling),
            }
        }
        if self.checks.is_due() {
            self.compare_logs(handling);
        }
    }

    // Inlined into `settle`, it makes the compiler copy every effect field by field.
    #[inline(never)]
    fn set_timer(&mut self, at: Millis, timer: Timer, handling: &Handling<'_>) {
        let cause = handling.causes.of_errand(None).filter(|_| !is_periodic(timer));
        self.agenda.enter_timer(at, timer, cause);
    }

    /// Reports the `acks=0` batches whose request was refused or dropped. Their producer is never told.
    pub(crate) fn check_unappended(&mut self, out: &mut Vec<Event>) {
        for batch in self.unappended_without_request() {
            let (checks, view) = self.watch();
            if let Some(verdict) = checks.request_dropped(batch, view) {
                let latest = EventId(self.event_count() - 1);
                self.pronounce(verdict, latest, &mut Handling::of(None, out));
            }
        }
    }

    /// The unappended batches whose produce request is not in flight, held back by a cut link, or waiting for a frozen broker.
    fn unappended_without_request(&self) -> Vec<BatchId> {
        let unappended = Vec::from_iter(self.checks.unappended.keys().copied());
        let mut has_request = vec![false; unappended.len()];
        let frozen = self.backlog.values().flat_map(|waiting| &waiting.messages);
        for sent in self.network.undelivered().chain(frozen) {
            if let Message::Produce { batch, .. } = sent.message
                && let Ok(index) = unappended.binary_search(&batch)
            {
                has_request[index] = true;
            }
        }
        unappended
            .into_iter()
            .zip(has_request)
            .filter_map(|(id, has)| (!has).then_some(id))
            .collect()
    }

    /// Once all is said that belongs to a change of a log, the logs are compared.
    fn compare_logs(&mut self, handling: &mut Handling<'_>) {
        let (checks, view) = self.watch();
        for (event, verdict) in checks.compare(view) {
            self.pronounce(verdict, event, handling);
        }
    }

    /// What the checks may look at, beside themselves.
    fn watch(&mut self) -> (&mut Checks, Watched<'_>) {
        let view = Watched {
            brokers: &self.brokers,
            image: self.controller.controller.image(),
            ledger: &self.ledger,
            lost_disks: &self.quorum.lost_disks,
            consumer: self.reader.consumer.as_ref(),
        };
        (&mut self.checks, view)
    }

    fn happen(&mut self, fact: Fact, handling: &mut Handling<'_>) -> EventId {
        let about = fact.partition();
        if about.is_none() && self.checks.is_due() {
            self.compare_logs(handling);
        }
        if self.omits_fetch_events
            && matches!(
                fact,
                Fact::FetchSent { .. } | Fact::FetchNoted { .. } | Fact::FetchAnswered { .. }
            )
        {
            let id = EventId(self.events.0);
            self.events.0 += 1;
            handling.causes.note(id, about);
            return id;
        }
        let cause = handling.causes.of_fact(about);
        let id = self.emit(fact, cause, handling.out);
        handling.causes.note(id, about);
        let fact = &handling.out[handling.out.len() - 1].fact;
        note(&mut self.ledger, &self.brokers, fact, self.now);
        if self.has_sizes() {
            self.account_for(fact);
        }
        if let Fact::Finalized { kafka } = *fact {
            self.apply_finalized(kafka);
        }
        let mut broken = Vec::new();
        let (checks, view) = self.watch();
        checks.look(id, fact, view, &mut broken);
        if let Fact::BecameLeader { partition, broker, .. } = *fact {
            for batch in checks.withdraw_losses(broker, partition, view) {
                self.ledger.batch_mut(batch).lost_in = None;
                self.emit(Fact::Restored { batch, partition, broker }, Some(id), handling.out);
            }
        }
        if !broken.is_empty() {
            broken.into_iter().for_each(|verdict| self.pronounce(verdict, id, handling));
        }
        id
    }

    fn pronounce(&mut self, verdict: Verdict, cause: EventId, handling: &mut Handling<'_>) {
        let event = self.emit(Fact::Broken(verdict.clone()), Some(cause), handling.out);
        if let Verdict::AckedRecordLost(loss) = &verdict {
            self.ledger.batch_mut(loss.batch).lost_in = Some(event);
            let now = self.run_time();
            self.checks.loss_times.insert(event, now);
        }
        if let Verdict::HighWatermarkWentBack { partition, leader, from, .. } = verdict
            && let Some(end) = self.replica(leader, partition).map(|replica| replica.log.end())
        {
            self.checks.log_ends.insert(event, end);
            if let count @ 1.. = self.ledger.count_deleted(partition, end..from) {
                self.checks.deleted_beyond_end.insert(event, count);
            }
        }
        self.checks.verdicts.push((event, verdict));
    }

    #[inline]
    fn emit(&mut self, fact: Fact, cause: Option<EventId>, out: &mut Vec<Event>) -> EventId {
        let (count, history) = self.events;
        let event = out.push_mut(Event { id: EventId(count), at: self.now(), cause, fact });
        self.events = (count + 1, digest::chain(history, event));
        EventId(count)
    }

    fn remove(&mut self, removal: LostRecords, handling: &mut Handling<'_>) {
        if self.has_sizes() {
            self.account_for_removal(&removal);
        }
        let LostRecords { broker, partition, by, from, to, entries } = removal;
        let fact = Fact::Removed { partition, broker, by, from, to };
        let event = self.happen(fact, handling);
        if !entries.is_empty() {
            // A log that restarts at its leader's start offset ends later than before.
            let first = Offset(from.0 - entries.len() as u32);
            let removal = ledger::Removal { broker, partition, first, entries, event };
            self.ledger.removals.push(removal);
        }
    }

    /// Gets a message under way; over a cut link it is lost at once, or waits for it to be mended.
    fn post(&mut self, (from, to): (Node, Node), message: Message, handling: &Handling<'_>) {
        let is_cut = self.network.is_cut(from, to);
        if is_cut && !waits_for_link(from, to) {
            return;
        }
        let mut due = self.now + self.config.timings.network_delay + self.extra_delay(from, to);
        if self.has_sizes() && matches!(message, Message::FetchAnswer(_)) {
            due += self.response_delay(from, to);
        }
        let cause = handling.causes.of_errand(self.partition_of(&message));
        let message = InFlight { from, to, sent: self.now, due, cause, message };
        if is_cut {
            return self.network.hold_back(message);
        }
        self.time_replica_request(&message);
        let id = self.agenda.enter_message(due);
        self.network.in_flight.insert(id, message);
    }

    /// The partition that a message is about, if it is about one.
    fn partition_of(&self, message: &Message) -> Option<PartitionId> {
        match message {
            Message::Produce { batch, .. } | Message::ProduceAnswer { batch, .. } => {
                Some(self.ledger.batch(*batch).partition)
            }
            Message::ConsumerAsks(request) | Message::ConsumerAnswer(request, _) => {
                Some(request.partition)
            }
            Message::LocalStart { partition, .. }
            | Message::LocalStartAnswer { partition, .. }
            | Message::LogBounds(partition)
            | Message::LogBoundsAnswer(partition, _) => Some(*partition),
            Message::AlterPartition(_, requests) => requests.last().map(|only| only.partition),
            Message::EpochEnds(questions) => questions.last().map(|only| only.partition),
            Message::FencedEpochEnds(questions) => questions.last().map(|(only, _)| only.partition),
            Message::Fetch(_)
            | Message::FencedEpochEndsAnswer(_)
            | Message::FetchAnswer(_)
            | Message::EpochEndsAnswer(_)
            | Message::AlterPartitionAnswer(_)
            | Message::AskMetadata
            | Message::Metadata(_)
            | Message::MetadataRecords(_)
            | Message::Register(_)
            | Message::RegisterAnswer(_)
            | Message::Heartbeat(_)
            | Message::MayShutdown
            | Message::OfflineReplicas(_)
            | Message::Letter(_) => None,
        }
    }

    /// A slow broker delays what it exchanges with other brokers, not what it says to the controller or to clients.
    pub(crate) fn extra_delay(&self, from: Node, to: Node) -> Millis {
        let slow = match (from, to) {
            (Node::Broker(a), Node::Broker(b)) => {
                let slow = |id| self.broker(id).map_or(0, |broker| broker.slow);
                slow(a) + slow(b)
            }
            _ => 0,
        };
        let delay = self.config().rack_delay;
        slow + if delay > 0 && self.crosses_racks(from, to) { delay } else { 0 }
    }

    pub(super) fn crosses_racks(&self, from: Node, to: Node) -> bool {
        let rack = |node| {
            let node = match node {
                Node::Controller => Node::Voter(self.active_controller()?.id),
                other => other,
            };
            self.config().rack_of(node)
        };
        rack(from).zip(rack(to)).is_some_and(|(from, to)| from != to)
    }

    /// The longest one-way delay between two nodes that are not slow.
    pub(super) fn longest_delay(&self) -> Millis {
        self.config.timings.network_delay + self.config().rack_delay
    }

    /// Sends what was written to the metadata log to one broker, or to every one that runs and lacks some of it.
    fn publish(&mut self, to: Option<BrokerId>, handling: &Handling<'_>) {
        let newest = self.metadata_offset();
        for index in 0..self.brokers.len() {
            let broker = &self.brokers[index];
            let is_meant = match to {
                Some(id) => broker.id == id,
                None => broker.is_up() && broker.image.offset < newest,
            };
            if is_meant {
                let (id, update) = (broker.id, self.controller.records_since(broker.image.offset));
                let message = Message::MetadataRecords(update);
                self.post((Node::Controller, Node::Broker(id)), message, handling);
            }
        }
    }

    /// After a broker's turn: who would connect to it now, and whose metadata it shares.
    pub(crate) fn note_broker(&mut self, id: BrokerId) {
        let newest = self.controller.controller.image();
        let Some(index) = broker::position(&self.brokers, id) else { return };
        let broker = &mut self.brokers[index];
        if broker.image.offset == newest.offset && !Rc::ptr_eq(&broker.image, newest) {
            // The same records make the same metadata, which is kept once.
            assert!(broker.image == *newest, "metadata come from records alone");
            broker.image = Rc::clone(newest);
        }
        let (is_up, is_informed) = (broker.is_up(), broker.is_up() && !broker.starts_fresh);
        let network = &mut self.network;
        let put = |set: highwater_protocol::BrokerSet, is_in: bool| {
            if is_in { set.with(id) } else { set.without(id) }
        };
        if is_up && !network.listening.contains(id) {
            network.listening_since.insert(id, self.now);
        }
        network.listening = put(network.listening, is_up);
        network.informed = put(network.informed, is_informed);
        self.sync_controller(id);
    }
}

/// Notes what a fact says of the batches. What producers were told they write down themselves.
fn note(ledger: &mut Ledger, brokers: &[Broker], fact: &Fact, now: Millis) {
    match *fact {
        Fact::Appended { batch, broker, first, epoch, .. } => {
            ledger.note_append(batch, Append { broker, first, epoch, at: now });
        }
        Fact::CopyDeleted { partition, broker } => {
            ledger.deleted_logs.push((broker, partition, now));
        }
        Fact::HighWatermarkMoved {
            partition,
            to,
            broker,
            cause: HighWatermarkCause::LeaderMinimum { .. },
            ..
        } => {
            if let Some(leader) =
                broker::position(brokers, broker).and_then(|it| brokers[it].replica(partition))
            {
                ledger.note_committed(partition, &leader.log, to, now);
            }
        }
        _ => {}
    }
}

/// Whether a timer comes again and again whatever happens, so that nothing is its cause.
fn is_periodic(timer: Timer) -> bool {
    match timer {
        Timer::Broker { timer, .. } => {
            matches!(
                timer,
                BrokerTimer::ShrinkCheck
                    | BrokerTimer::Checkpoint
                    | BrokerTimer::Retention
                    | BrokerTimer::Cleaner
                    | BrokerTimer::RemoteLog
                    | BrokerTimer::Flush
            )
        }
        Timer::Controller(timer) => {
            matches!(timer, ControllerTimer::UncleanTask | ControllerTimer::PreferredTask)
        }
        Timer::Group | Timer::Writeback(..) | Timer::OffsetsRetention => true,
        Timer::Client(..)
        | Timer::ParkedFetches
        | Timer::Transactions
        | Timer::Voter(_)
        | Timer::FetchTimeout(..)
        | Timer::ReplicaRequestTimeout { .. }
        | Timer::UncleanRecovery(_) => false,
    }
}

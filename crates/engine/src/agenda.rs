//! What is still to be done, and when.

use highwater_protocol::lag::Millis;

use crate::effects::{BrokerTimer, ClientTimer, Timer};
use crate::ids::{EventId, MessageId};
use crate::table::Queue;

/// Something to do at a time.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Task {
    Deliver(MessageId),
    /// With the event that it comes from.
    Timer(Timer, Option<EventId>),
}

/// When something is due, and the number of its entry.
type Key = (Millis, u32);

/// What is to be done, in order: by time, messages first, and then as it was entered. (Kafka leaves the order within a
/// millisecond open.)
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Agenda {
    /// The number of a message is that of its entry.
    messages: Queue<Key, ()>,
    /// Timers with their causes. Timeouts have a queue for each length: there are many, and each is due after nearly all of
    /// its kind that were entered before.
    timers: [Queue<Key, (Timer, Option<EventId>)>; 4],
    /// The key and the queue of the earliest timer.
    next_timer: Option<(Key, usize)>,
    entries: u32,
}

/// The queue that a timer waits in.
fn queue_of(timer: Timer) -> usize {
    match timer {
        Timer::Broker { timer: BrokerTimer::ParkedExpiry(_), .. } => 1,
        Timer::Broker { timer: BrokerTimer::ProduceExpiry, .. }
        | Timer::Client(_, ClientTimer::RequestTimeout { .. }) => 2,
        Timer::Client(_, ClientTimer::DeliveryTimeout(_) | ClientTimer::TransactionTimeout(_)) => 3,
        _ => 0,
    }
}

impl Agenda {
    pub(crate) fn new() -> Agenda {
        let timers = [const { Queue::new() }; 4];
        Agenda { messages: Queue::new(), timers, next_timer: None, entries: 0 }
    }

    /// When the next thing happens.
    #[inline]
    pub(crate) fn next_at(&self) -> Option<Millis> {
        match (self.messages.first_key(), self.next_timer) {
            (Some(&(due, _)), Some(((at, _), _))) => Some(due.min(at)),
            (Some(&(at, _)), None) | (None, Some(((at, _), _))) => Some(at),
            (None, None) => None,
        }
    }

    #[inline]
    pub(crate) fn take_next(&mut self) -> Option<(Millis, Task)> {
        match (self.messages.first_key(), self.next_timer) {
            (Some(&(due, _)), Some(((at, _), queue))) if at < due => self.take_timer(queue),
            (None, Some((_, queue))) => self.take_timer(queue),
            _ => {
                let ((due, number), ()) = self.messages.pop_first()?;
                Some((due, Task::Deliver(MessageId(number))))
            }
        }
    }

    /// The next task, if it is a message.
    pub(crate) fn next_message(&self) -> Option<MessageId> {
        let &(due, number) = self.messages.first_key()?;
        (self.next_at() == Some(due)).then_some(MessageId(number))
    }

    pub(crate) fn cancel_message(&mut self, due: Millis, id: MessageId) {
        self.messages.remove(&(due, id.0));
    }

    fn take_timer(&mut self, queue: usize) -> Option<(Millis, Task)> {
        let ((at, _), (timer, cause)) = self.timers[queue].pop_first()?;
        self.find_next_timer();
        Some((at, Task::Timer(timer, cause)))
    }

    #[inline]
    fn find_next_timer(&mut self) {
        self.next_timer = None;
        for queue in 0..self.timers.len() {
            if let Some(&key) = self.timers[queue].first_key() {
                self.note_timer(key, queue);
            }
        }
    }

    #[cold]
    pub(crate) fn cancel(&mut self, timer: Timer) {
        self.timers[queue_of(timer)].retain(|(other, _)| *other != timer);
        self.find_next_timer();
    }

    /// Makes a timer the next one if it is earlier.
    fn note_timer(&mut self, key: Key, queue: usize) {
        if self.next_timer.is_none_or(|(next, _)| key < next) {
            self.next_timer = Some((key, queue));
        }
    }

    /// Enters a message; returns its number.
    pub(crate) fn enter_message(&mut self, due: Millis) -> MessageId {
        self.entries += 1;
        self.messages.insert((due, self.entries), ());
        MessageId(self.entries)
    }

    pub(crate) fn enter_timer(&mut self, at: Millis, timer: Timer, cause: Option<EventId>) {
        self.entries += 1;
        let (key, queue) = ((at, self.entries), queue_of(timer));
        self.timers[queue].insert(key, (timer, cause));
        self.note_timer(key, queue);
    }

    /// The timers.
    pub(crate) fn timers(&self) -> impl Iterator<Item = &Timer> {
        self.timers.iter().flat_map(Queue::values).map(|(timer, _)| timer)
    }

    /// The timers with their times.
    pub(crate) fn due_times(&self) -> impl Iterator<Item = (Millis, Timer)> {
        self.timers.iter().flat_map(Queue::iter).map(|((at, _), (timer, _))| (*at, *timer))
    }

    /// The timers that are not timeouts of requests, with their times.
    pub(crate) fn tasks(&self) -> impl Iterator<Item = (Millis, Timer)> {
        self.timers[0].iter().map(|((at, _), (timer, _))| (*at, *timer))
    }

    /// Gives those timers other times, in their order.
    pub(crate) fn reschedule(&mut self, times: Vec<Millis>) {
        for (((_, number), task), at) in std::mem::take(&mut self.timers[0]).iter().zip(times) {
            self.timers[0].insert((at, *number), *task);
        }
        self.find_next_timer();
    }

    /// Forgets all messages, and what timers come from.
    pub(crate) fn forget_the_past(&mut self) {
        self.messages = Queue::new();
        for (_, cause) in self.timers.iter_mut().flat_map(Queue::values_mut) {
            *cause = None;
        }
    }
}

//! When each replica got the records, and how they left it.

use highwater_engine::event::RemovedBy;
use highwater_engine::{EventId, Fact};
use highwater_phrase::fate::CopyState;
use highwater_protocol::{BrokerId, Offset};

use super::subject::RecordSubject;

/// A position of a run, and its event if there is one.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct When {
    pub position: usize,
    pub event: Option<EventId>,
}

/// The records in one broker's log.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct ReplicaHistory {
    pub broker: BrokerId,
    /// When it last got any of them.
    pub arrival: Option<When>,
    /// Whenever some of them left it, oldest first.
    pub removals: Vec<(CopyState, When)>,
    /// The present state of those that it has, with their offsets, or else why it has none.
    pub states: Vec<(CopyState, Vec<u32>)>,
}

/// Every broker that has, had or should have the records.
pub(super) fn of(subject: &RecordSubject<'_>) -> Vec<ReplicaHistory> {
    let (state, partition) = (&subject.state, subject.partition());
    let all = state.brokers().iter().map(|broker| of_broker(subject, broker.id));
    all.filter(|it| {
        it.arrival.is_some()
            || state.replica(it.broker, partition).is_some()
            || state
                .registration(partition)
                .is_some_and(|known| known.replicas.contains(&it.broker))
    })
    .collect()
}

fn of_broker(subject: &RecordSubject<'_>, broker: BrokerId) -> ReplicaHistory {
    let arrival = arrival(subject, broker);
    let removals = subject.removals().filter(|it| it.broker == broker).filter_map(|removal| {
        let state = match subject.past.event(removal.event)?.fact {
            Fact::Removed { by: RemovedBy::Cut(rule), .. } => CopyState::Cut(rule),
            _ => CopyState::PowerCut,
        };
        Some((state, subject.when(removal.event)))
    });
    let removals: Vec<_> = removals.collect();
    let held = subject.held(broker);
    let states = match subject.state.replica(broker, subject.partition()) {
        Some(replica) if !held.is_empty() => {
            let (disk, cache): (Vec<u32>, _) =
                held.iter().partition(|at| Offset(**at) < replica.log.on_disk());
            let parts = [(CopyState::OnDisk, disk), (CopyState::InPageCache, cache)];
            parts.into_iter().filter(|(_, offsets)| !offsets.is_empty()).collect()
        }
        None if arrival.is_some() => vec![(CopyState::CopyDeleted, held)],
        _ => vec![(removals.last().map_or(CopyState::NeverHad, |(state, _)| *state), held)],
    };
    ReplicaHistory { broker, arrival, removals, states }
}

fn arrival(subject: &RecordSubject<'_>, broker: BrokerId) -> Option<When> {
    let event = subject.events().rfind(|event| match event.fact {
        Fact::Appended { batch, broker: id, .. } => (batch, id) == (subject.batch, broker),
        Fact::Replicated { partition, broker: id, from, to } => {
            (partition, id) == (subject.partition(), broker)
                && subject.was_in(event.id, broker, from.0..to.0)
        }
        _ => false,
    });
    let at_start = || {
        (subject.is_preloaded() && !subject.held_at(0, broker).is_empty())
            .then_some(When { position: 0, event: None })
    };
    event.map(|it| subject.when(it.id)).or_else(at_start)
}

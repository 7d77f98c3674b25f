//! When each replica got the records, and how they left it.

use highwater_engine::event::RemovedBy;
use highwater_engine::{EventId, Fact};
use highwater_messages::fate::CopyState;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, Offset};

use super::subject::RecordSubject;

/// A position of a run, and its event if there is one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct When {
    pub position: usize,
    pub event: Option<EventId>,
}

/// The records in one broker's log.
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
    let truncations = subject.removals().filter(|it| it.broker == broker);
    let mut positions: Vec<usize> = truncations.map(|it| subject.when(it.event).position).collect();
    let deletions = subject
        .events()
        .filter(|it| it.fact == Fact::CopyDeleted { partition: subject.partition(), broker });
    positions.extend(
        deletions
            .map(|it| subject.when(it.id).position)
            .filter(|at| !subject.held_at(at - 1, broker).is_empty()),
    );
    positions.sort_shared();
    let held = subject.held(broker);
    // A follower's retention and compaction have no event, so the step in which the last record went is searched for.
    if let Some(arrival) = arrival.filter(|_| held.is_empty())
        && positions
            .last()
            .is_none_or(|at| *at < arrival.position || !subject.held_at(*at, broker).is_empty())
    {
        let since = Vec::from_iter(arrival.position..subject.moment.position);
        positions.push(
            arrival.position + since.partition_point(|at| !subject.held_at(*at, broker).is_empty()),
        );
    }
    let removals: Vec<_> = positions.into_iter().map(|at| removal(subject, broker, at)).collect();
    let states = match subject.state.replica(broker, subject.partition()) {
        Some(replica) if !held.is_empty() => {
            let (remote, local): (Vec<u32>, _) =
                held.iter().partition(|at| replica.log.is_remote(Offset(**at)));
            let (disk, cache): (Vec<u32>, _) =
                local.iter().partition(|at| Offset(**at) < replica.log.on_disk());
            let parts = [
                (CopyState::Remote, remote),
                (CopyState::OnDisk, disk),
                (CopyState::InPageCache, cache),
            ];
            parts.into_iter().filter(|(_, offsets)| !offsets.is_empty()).collect()
        }

        _ => vec![(removals.last().map_or(CopyState::NeverHad, |(state, _)| *state), held)],
    };
    ReplicaHistory { broker, arrival, removals, states }
}

/// How records left a broker's log in the step that led to a position.
fn removal(subject: &RecordSubject<'_>, id: BrokerId, position: usize) -> (CopyState, When) {
    let (run, partition) = (subject.moment.timeline, subject.partition());
    let (held, state) = (subject.held_at(position - 1, id), run.state_at(position));
    let is_below_start =
        state.replica(id, partition).is_some_and(|it| held.last() < Some(&it.log.start().0));
    let cleaned = if is_below_start { CopyState::Deleted } else { CopyState::Compacted };
    let mut events =
        run.events_at(position).iter().filter(|it| it.fact.partition() == Some(partition));
    let found = events.find_map(|event| {
        let (broker, how) = match event.fact {
            Fact::Removed { broker, from, to, .. } if from <= to => (broker, cleaned),
            Fact::Removed { broker, by: RemovedBy::Cut(rule), .. } => {
                (broker, CopyState::Cut(rule))
            }
            Fact::Removed { broker, by: RemovedBy::PowerCut, .. } => (broker, CopyState::PowerCut),
            Fact::CopyDeleted { broker, .. } if state.has_new_disk(state.broker(broker)?) => {
                (broker, CopyState::DiskLost)
            }
            Fact::CopyDeleted { broker, .. } => (broker, CopyState::CopyDeleted),
            Fact::RecordsDeleted { broker, .. } | Fact::LogCompacted { broker, .. } => {
                (broker, cleaned)
            }
            _ => return None,
        };
        (broker == id).then_some((how, When { position, event: Some(event.id) }))
    });
    found.unwrap_or((cleaned, When { position, event: None }))
}

fn arrival(subject: &RecordSubject<'_>, broker: BrokerId) -> Option<When> {
    let event = subject.events().rfind(|event| match event.fact {
        Fact::Appended { batch, broker: id, .. } => (batch, id) == (subject.batch, broker),
        Fact::Replicated { partition, broker: id, from, to } => {
            (partition, id) == (subject.partition(), broker)
                && subject.was_in(event.id, broker, from.0..to.0)
        }
        // From then on its log refers to the remote segment.
        Fact::RemoteSegmentsSkipped { partition, broker: id, to, .. }
            if (partition, id) == (subject.partition(), broker) =>
        {
            let position = subject.when(event.id).position;
            subject.was_in(event.id, broker, 0..to.0)
                && subject.held_at(position - 1, broker).is_empty()
        }
        _ => false,
    });
    let at_start = || {
        (subject.is_preloaded() && !subject.held_at(0, broker).is_empty())
            .then_some(When { position: 0, event: None })
    };
    event.map(|it| subject.when(it.id)).or_else(at_start)
}

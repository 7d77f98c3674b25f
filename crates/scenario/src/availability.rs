//! When a cluster could acknowledge writes. This is noted while a run is recorded, so reading it needs no replay.

use std::ops::Range;

use highwater_engine::Cluster;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use crate::outcome::{lacks_leader, user_partitions};

/// The state of the least available partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Availability {
    /// Writes are acknowledged.
    Writable,
    /// There is a leader, but it cannot acknowledge a write, or the traffic has not found it yet.
    Blocked,
    /// No leader is running.
    NoLeader,
}

impl Availability {
    /// The availability for a producer with these `acks`.
    #[must_use]
    pub fn of(cluster: &Cluster, acks: Acks) -> Availability {
        let is_stalled = acks == Acks::All && traffic_waits_at_replaced_leader(cluster);
        if !is_stalled && user_partitions(cluster).all(|id| cluster.accepts_writes(id, acks)) {
            Availability::Writable
        } else if lacks_leader(cluster) {
            Availability::NoLeader
        } else {
            Availability::Blocked
        }
    }
}

/// Traffic is sent in order, so nothing is acknowledged while a batch waits at a broker that no longer leads.
fn traffic_waits_at_replaced_leader(cluster: &Cluster) -> bool {
    cluster.traffic().running().any(|traffic| {
        let leader = cluster.registration(traffic.partition).and_then(|state| state.leader);
        cluster.producer().pending.iter().any(|(batch, pending)| {
            pending.to.is_some_and(|broker| Some(broker) != leader)
                && cluster.ledger().batch(*batch).partition == traffic.partition
        })
    })
}

#[derive(Clone, Copy)]
struct Change {
    at: Millis,
    acks_all: Availability,
    acks_leader: Availability,
}

/// Every change of availability, in order.
#[derive(Default)]
pub(crate) struct AvailabilityLog(Vec<Change>);

impl AvailabilityLog {
    /// The log of a run that continues from this state.
    pub(crate) fn forked_at(&self, state: &Cluster) -> AvailabilityLog {
        let earlier = self.0.iter().take_while(|change| change.at < state.now());
        let mut log = AvailabilityLog(earlier.copied().collect());
        log.note(state);
        log
    }

    /// Notes a state, unless it ends within its millisecond.
    pub(crate) fn note(&mut self, state: &Cluster) {
        if state.next_at().is_some_and(|next| next <= state.now()) {
            return;
        }
        let acks_all = Availability::of(state, Acks::All);
        let acks_leader = match acks_all {
            Availability::Blocked => Availability::of(state, Acks::Leader),
            same => same,
        };
        if self
            .0
            .last()
            .is_none_or(|last| (last.acks_all, last.acks_leader) != (acks_all, acks_leader))
        {
            self.0.push(Change { at: state.now(), acks_all, acks_leader });
        }
    }

    pub(crate) fn periods(
        &self,
        acks: Acks,
        until: Millis,
    ) -> impl Iterator<Item = (Range<Millis>, Availability)> {
        let ends = self.0.iter().skip(1).map(|next| next.at).chain([until]);
        let periods = self.0.iter().zip(ends).map(move |(change, end)| {
            (
                change.at..end.min(until),
                if acks == Acks::All { change.acks_all } else { change.acks_leader },
            )
        });
        periods.filter(|(period, _)| !period.is_empty())
    }
}

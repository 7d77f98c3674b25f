//! When a cluster served its clients. This is noted while a run is recorded, so reading it needs no replay.

use std::ops::Range;

use highwater_engine::Cluster;
use highwater_protocol::group::GroupState;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use crate::outcome::{lacks_leader, user_partitions};

/// The state of the least available partition, as the producer experiences it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Availability {
    /// Writes are acknowledged.
    Writable,
    /// There is a leader, but it cannot acknowledge a write, or the producer has not found it yet.
    Blocked,
    /// Writes are not acknowledged, and no leader is running.
    NoLeader,
}

impl Availability {
    /// The availability for a producer with these `acks`.
    #[must_use]
    pub fn of(cluster: &Cluster, acks: Acks) -> Availability {
        Status::of(cluster).availability(acks)
    }
}

/// What holds for all partitions and consumer groups at a moment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Status {
    acknowledges_all: bool,
    acknowledges_leader: bool,
    pub(crate) has_leader: bool,
    pub(crate) is_readable: bool,
    pub(crate) is_rebalancing: bool,
}

impl Status {
    fn of(cluster: &Cluster) -> Status {
        let serves = |acks| user_partitions(cluster).all(|id| cluster.serves_producer(id, acks));
        let acknowledges_all = serves(Acks::All);
        Status {
            acknowledges_all,
            acknowledges_leader: acknowledges_all || serves(Acks::Leader),
            has_leader: !lacks_leader(cluster),
            is_readable: user_partitions(cluster).all(|id| cluster.serves_consumer(id)),
            is_rebalancing: cluster
                .groups()
                .any(|it| !matches!(it.state().state, GroupState::Stable | GroupState::Empty)),
        }
    }

    pub(crate) fn availability(self, acks: Acks) -> Availability {
        let is_writable =
            if acks == Acks::All { self.acknowledges_all } else { self.acknowledges_leader };
        if is_writable {
            Availability::Writable
        } else if self.has_leader {
            Availability::Blocked
        } else {
            Availability::NoLeader
        }
    }
}

/// Every change of the status with its time, in order.
#[derive(Default)]
pub(crate) struct AvailabilityLog(Vec<(Millis, Status)>);

impl AvailabilityLog {
    /// The log of a run that continues from this state.
    pub(crate) fn forked_at(&self, state: &Cluster) -> AvailabilityLog {
        let earlier = self.0.iter().take_while(|(at, _)| *at < state.now());
        let mut log = AvailabilityLog(earlier.copied().collect());
        log.note(state);
        log
    }

    /// Notes a state, unless it ends within its millisecond.
    pub(crate) fn note(&mut self, state: &Cluster) {
        if state.next_at().is_some_and(|next| next <= state.now()) {
            return;
        }
        let status = Status::of(state);
        if self.0.last().is_none_or(|(_, last)| *last != status) {
            self.0.push((state.now(), status));
        }
    }

    pub(crate) fn periods(&self, until: Millis) -> impl Iterator<Item = (Range<Millis>, Status)> {
        let ends = self.0.iter().skip(1).map(|(at, _)| *at).chain([until]);
        let periods = self.0.iter().zip(ends);
        periods
            .map(move |((at, status), end)| (*at..end.min(until), *status))
            .filter(|(period, _)| !period.is_empty())
    }
}

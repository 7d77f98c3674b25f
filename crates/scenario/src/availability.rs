//! When a cluster served its clients. This is noted while a run is recorded, so reading it needs no replay.

use std::ops::Range;

use highwater_engine::Cluster;
use highwater_engine::cluster::StepKind;
use highwater_engine::group_status::GroupStatus;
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
    /// Whether a leader accepts writes without `acks=all`, and commits none because its ISR is below the minimum.
    pub(crate) holds_records: bool,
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
            holds_records: !acknowledges_all
                && user_partitions(cluster).any(|id| cluster.holds_records(id)),
            is_rebalancing: cluster.groups().any(GroupStatus::is_rebalancing),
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

/// Every change of a value with its time, in order.
#[derive(Clone, PartialEq, Eq)]
struct Changes<T>(Vec<(Millis, T)>);

impl<T> Default for Changes<T> {
    fn default() -> Changes<T> {
        Changes(Vec::new())
    }
}

impl<T: Copy + Eq> Changes<T> {
    fn ends_with(&self, value: T) -> bool {
        self.0.last().is_some_and(|(_, last)| *last == value)
    }

    fn note(&mut self, at: Millis, value: T) {
        if !self.ends_with(value) {
            self.0.push((at, value));
        }
    }

    fn before(&self, end: Millis) -> Changes<T> {
        Changes(self.0.iter().take_while(|(at, _)| *at < end).copied().collect())
    }

    fn periods(&self, until: Millis) -> impl Iterator<Item = (Range<Millis>, T)> {
        let ends = self.0.iter().skip(1).map(|(at, _)| *at).chain([until]);
        let periods = self.0.iter().zip(ends);
        periods
            .map(move |((at, value), end)| (*at..end.min(until), *value))
            .filter(|(period, _)| !period.is_empty())
    }

    fn time(&self, until: Millis, applies: &dyn Fn(T) -> bool) -> Millis {
        self.periods(until).filter(|(_, it)| applies(*it)).map(|(it, _)| it.end - it.start).sum()
    }
}

/// The status of a cluster over time.
#[derive(Clone, Default)]
pub(crate) struct AvailabilityLog {
    changes: Changes<Status>,
    /// Clients don't notice it, so it does not split the periods of their status.
    lacks_copies: Changes<bool>,
    /// Whether the last entry is known to hold for the last state that was noted.
    is_current: bool,
}

impl AvailabilityLog {
    /// For how long something was the case.
    pub(crate) fn time(&self, until: Millis, applies: &dyn Fn(Status) -> bool) -> Millis {
        self.changes.time(until, applies)
    }

    pub(crate) fn time_with_fewer_copies(&self, until: Millis) -> Millis {
        self.lacks_copies.time(until, &|lacks| lacks)
    }

    /// The log of a run that continues from this state.
    pub(crate) fn forked_at(&self, state: &Cluster) -> AvailabilityLog {
        let mut log = AvailabilityLog {
            changes: self.changes.before(state.now()),
            lacks_copies: self.lacks_copies.before(state.now()),
            is_current: false,
        };
        log.note(state, StepKind::Other);
        log
    }

    /// Notes the state after a step, unless it ends within its millisecond.
    #[inline]
    pub(crate) fn note(&mut self, state: &Cluster, step: StepKind) {
        self.is_current &= step == StepKind::Replication;
        if !self.is_current && state.next_at().is_none_or(|next| state.now() < next) {
            self.evaluate(state);
        }
        debug_assert!(
            !self.is_current || self.changes.ends_with(Status::of(state)),
            "replication changes no status"
        );
    }

    fn evaluate(&mut self, state: &Cluster) {
        self.changes.note(state.now(), Status::of(state));
        self.lacks_copies
            .note(state.now(), user_partitions(state).any(|id| state.lacks_copies(id)));
        self.is_current = true;
    }

    pub(crate) fn periods(&self, until: Millis) -> impl Iterator<Item = (Range<Millis>, Status)> {
        self.changes.periods(until)
    }
}

#[cfg(all(test, feature = "texts"))]
mod tests {
    use std::rc::Rc;

    use highwater_protocol::Generation;

    use super::*;
    use crate::model::Scenario;
    use crate::sweep::Position;
    use crate::{Settings, Timeline, library};

    fn assert_same_as_evaluating_every_state(scenario: &Rc<Scenario>, overrides: Settings) {
        let run = Timeline::run(Rc::clone(scenario), overrides).expect("it starts");
        let mut expected = AvailabilityLog::default();
        for position in 0..=run.len() {
            expected.note(&run.state_at(position), StepKind::Other);
        }
        let actual = &run.recording().availability;
        assert!(actual.changes == expected.changes, "{} with {overrides:?}", scenario.slug);
        assert!(
            actual.lacks_copies == expected.lacks_copies,
            "{} with {overrides:?}",
            scenario.slug
        );
    }

    #[test]
    fn skipping_replication_steps_misses_no_change_in_the_library() {
        for slug in library::slugs() {
            let scenario = Rc::new(library::scenario(slug).expect("the library parses"));
            for generation in Generation::ALL {
                let overrides = Settings::NONE.with_generation(Some(generation));
                assert_same_as_evaluating_every_state(&scenario, overrides);
            }
        }
    }

    #[test]
    fn skipping_replication_steps_misses_no_change_in_an_incident() {
        let text = include_str!("../benches/random-incident.hw");
        let scenario = Rc::new(Scenario::parse(text).expect("it parses"));
        for position in Position::all() {
            let overrides = position.apply(&scenario, &Settings::default());
            assert_same_as_evaluating_every_state(&scenario, overrides);
        }
    }
}

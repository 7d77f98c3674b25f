//! When a cluster served its clients. This is noted while a run is recorded, so reading it needs no replay.

mod repair;

use std::ops::Range;

use highwater_engine::Cluster;
use highwater_engine::cluster::StepKind;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::read_obstacle::ReadObstacle;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use serde::{Deserialize, Serialize};

use crate::outcome::{lacks_leader, user_partitions};
pub use repair::Repair;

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

/// Why clients are not served.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum OutageCause {
    NoLeader,
    /// An ISR is below `min.insync.replicas`.
    BelowMinimum,
    /// The leader works, and its high watermark waits for a follower.
    StalledFollower,
    /// A `read_committed` consumer waits at the LSO.
    OpenTransaction,
    /// A member of a group is blocked in `commitSync`.
    BlockedCommit,
    /// The client can't reach the leader, has not found it yet, or backs off.
    Other,
}

/// How a cluster serves its clients at a moment, given the producer's `acks`.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Service {
    pub write_outage: Option<OutageCause>,
    /// Why some consumer can't get new records, whatever the producer's `acks`.
    pub read_outage: Option<OutageCause>,
    /// How many partitions acknowledge no write.
    pub stopped_partitions: u32,
    /// Whether a leader that is alone in its ISR acknowledges writes.
    pub writes_one_copy: bool,
    /// What has to return before the outage of writes can end.
    pub write_repair: Option<Repair>,
    /// The same for reads.
    pub read_repair: Option<Repair>,
}

impl Service {
    #[must_use]
    pub fn of(cluster: &Cluster, acks: Acks) -> Service {
        Status::of(cluster).service(acks)
    }
}

/// How the partitions respond to writes with one value of `acks`.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Writes {
    stopped_partitions: u32,
    has_one_copy: bool,
    repair: Option<Repair>,
}

impl Writes {
    fn of(cluster: &Cluster, acks: Acks) -> Writes {
        let (mut writes, mut stopped) = (Writes::default(), Vec::new());
        for id in user_partitions(cluster) {
            if cluster.serves_producer(id, acks) {
                writes.has_one_copy |=
                    cluster.registration(id).is_some_and(|state| state.isr.len() == 1);
            } else {
                stopped.push(id);
            }
        }
        let repair = Repair::of(cluster, &stopped, acks);
        Writes { stopped_partitions: stopped.len() as u32, repair, ..writes }
    }
}

/// What holds for all partitions and consumer groups at a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Status {
    with_acks_all: Writes,
    with_leader_ack: Writes,
    pub(crate) has_leader: bool,
    read_obstacle: Option<ReadObstacle>,
    is_below_minimum: bool,
    /// Whether a leader accepts writes without `acks=all`, and can't commit them.
    cannot_commit: bool,
    pub(crate) is_rebalancing: bool,
}

impl Status {
    fn of(cluster: &Cluster) -> Status {
        let with_acks_all = Writes::of(cluster, Acks::All);
        let is_stopped = with_acks_all.stopped_partitions > 0;
        let read_obstacle =
            if is_stopped { Cluster::read_obstacle } else { Cluster::read_obstacle_while_writable };
        Status {
            with_acks_all,
            with_leader_ack: if is_stopped {
                Writes::of(cluster, Acks::Leader)
            } else {
                with_acks_all
            },
            has_leader: !lacks_leader(cluster),
            read_obstacle: user_partitions(cluster)
                .filter_map(|id| read_obstacle(cluster, id))
                .min(),
            is_below_minimum: is_stopped
                && user_partitions(cluster).any(|id| cluster.is_below_minimum(id)),
            cannot_commit: is_stopped
                && user_partitions(cluster).any(|id| cluster.cannot_commit(id)),
            is_rebalancing: cluster.groups().any(GroupStatus::is_rebalancing),
        }
    }

    fn has_outage(self) -> bool {
        self.with_acks_all.stopped_partitions > 0 || self.read_obstacle.is_some()
    }

    pub(crate) fn service(self, acks: Acks) -> Service {
        let waits_for_isr = acks == Acks::All;
        let writes = if waits_for_isr { self.with_acks_all } else { self.with_leader_ack };
        let cause = |depends_on_isr| {
            if !self.has_leader {
                OutageCause::NoLeader
            } else if depends_on_isr && self.is_below_minimum {
                OutageCause::BelowMinimum
            } else if depends_on_isr
                && self.cannot_commit
                && self.with_leader_ack.stopped_partitions == 0
            {
                OutageCause::StalledFollower
            } else {
                OutageCause::Other
            }
        };
        let read_outage = self.read_obstacle.map(|obstacle| match obstacle {
            ReadObstacle::NoLeader => cause(false),
            ReadObstacle::NothingCommitted => cause(true),
            ReadObstacle::Connection | ReadObstacle::RemoteStorage => OutageCause::Other,
            ReadObstacle::BlockedCommit => OutageCause::BlockedCommit,
            ReadObstacle::OpenTransaction => OutageCause::OpenTransaction,
        });
        Service {
            write_outage: (writes.stopped_partitions > 0).then(|| cause(waits_for_isr)),
            read_outage,
            stopped_partitions: writes.stopped_partitions,
            writes_one_copy: writes.has_one_copy,
            write_repair: writes.repair,
            read_repair: match self.read_obstacle {
                Some(ReadObstacle::NoLeader) => self.with_leader_ack.repair,
                Some(ReadObstacle::NothingCommitted) => self.with_acks_all.repair,
                _ => None,
            },
        }
    }

    pub(crate) fn availability(self, acks: Acks) -> Availability {
        match self.service(acks).write_outage {
            None => Availability::Writable,
            Some(OutageCause::NoLeader) => Availability::NoLeader,
            Some(_) => Availability::Blocked,
        }
    }
}

/// Joins consecutive periods that have the same value.
#[doc(hidden)]
pub fn merged<T: PartialEq>(
    periods: impl Iterator<Item = (Range<Millis>, T)>,
) -> Vec<(Range<Millis>, T)> {
    let mut joined: Vec<(Range<Millis>, T)> = Vec::new();
    for (period, value) in periods {
        match joined.last_mut() {
            Some((last, last_value)) if *last_value == value => last.end = period.end,
            _ => joined.push((period, value)),
        }
    }
    joined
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
        self.0.pop_if(|(since, _)| *since == at);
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
    /// Whether the last entry holds for the last state that was noted, and after any replication step.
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
        self.is_current &= match step {
            StepKind::Replication => true,
            StepKind::Load => self.changes.0.last().is_some_and(|(_, status)| !status.has_outage()),
            StepKind::Other => false,
        };
        if self.is_current {
            debug_assert!(
                self.changes.ends_with(Status::of(state)),
                "replication has changed the status to {:?} at {} ms",
                Status::of(state),
                state.now()
            );
        } else if state.next_at().is_none_or(|next| state.now() < next) {
            self.evaluate(state);
        }
    }

    /// Makes the next [`AvailabilityLog::note`] evaluate its state, whatever its step is.
    pub(crate) fn invalidate(&mut self) {
        self.is_current = false;
    }

    fn evaluate(&mut self, state: &Cluster) {
        let status = Status::of(state);
        self.changes.note(state.now(), status);
        self.lacks_copies
            .note(state.now(), user_partitions(state).any(|id| state.lacks_copies(id)));
        // During a fault, any step can leave a member without records or block its commit.
        self.is_current =
            state.members().is_empty() || !status.has_outage() && !state.can_block_members();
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

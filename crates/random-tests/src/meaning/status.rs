//! The status line of a live run. What it says of writes and reads is tried on a copy of the cluster.

use highwater_engine::capacity::Limit;
use highwater_protocol::ErrorCode;
use highwater_protocol::bandwidth::time_for;
use std::cell::LazyCell;

use highwater_engine::group_obstacle::GroupObstacle;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::obstacle::Obstacle;
use highwater_engine::{Category, Event, Fact, Node, PartitionId};
use highwater_playground::status::{Status, StatusLine};
use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use super::Report;
use super::evidence::Evidence;
use super::state::{State, set};

/// Time for a new record, and for a producer's backoff.
const TRIAL_MS: Millis = 4_000;

/// What follows a state if nobody acts.
pub(super) struct Trial {
    events: Vec<Event>,
    /// Whether it ended early, because the cluster changed by itself.
    is_interrupted: bool,
}

impl Trial {
    pub(super) fn after(state: State<'_>) -> Trial {
        let (mut cluster, mut events) = (state.0.clone(), Vec::new());
        let slowest = state.brokers().iter().map(|it| it.slow).max().unwrap_or(0);
        let last_due = state
            .in_flight()
            .map(|(_, it)| state.ledger().run_time(it.due))
            .max()
            .unwrap_or(state.now());
        // A batch with sizes takes up to a second for each of its records, and so does the one that fills up behind it.
        let pending = state.producer().pending.keys().map(|id| state.ledger().batch(*id));
        let backlog = pending
            .filter(|it| state.ledger().batch_size(it) > 0)
            .map(|it| 1_000 * Millis::from(it.count))
            .max()
            .unwrap_or(0);
        cluster.run_until(
            last_due
                + 2 * backlog.max(time_to_replicate(state))
                + TRIAL_MS
                + 8 * slowest
                + 20 * state.config().timings.network_delay,
            &mut events,
        );
        // The last fetch of a follower that has stopped can still make it count as caught up.
        let change = events.iter().position(|it| {
            matches!(it.fact, Fact::MetadataApplied { .. } | Fact::BecameLeader { .. })
                || match it.fact {
                    Fact::FetchNoted { follower, leader, .. } => {
                        !state.responds_to(follower, Node::Broker(leader))
                    }
                    _ => false,
                }
                || matches!(
                    it.fact.category(),
                    Category::Fault
                        | Category::Election
                        | Category::Membership
                        | Category::Configuration
                )
        });
        events.truncate(change.unwrap_or(events.len()));
        Trial { events, is_interrupted: change.is_some() }
    }

    fn has(&self, is_meant: impl Fn(&Fact) -> bool) -> bool {
        self.events.iter().any(|it| is_meant(&it.fact))
    }

    /// Whether a batch is both appended and acknowledged.
    fn writes(&self, id: PartitionId) -> bool {
        self.has(|it| {
            matches!(
                *it,
                Fact::Appended { partition, batch, .. }
                    if partition == id && self.has(|it| *it == Fact::Acked { batch })
            )
        })
    }

    /// Whether a consumer gets a record that is appended meanwhile.
    pub(super) fn reads(&self, id: PartitionId) -> bool {
        let read_to = self.events.iter().filter_map(|it| match it.fact {
            Fact::Consumed { partition, to, .. } | Fact::Polled { partition, to, .. }
                if partition == id =>
            {
                Some(to)
            }
            _ => None,
        });
        let read_to = read_to.max();
        self.has(|it| {
            matches!(
                *it,
                Fact::Appended { partition, first, .. }
                    if partition == id && Some(first) < read_to
            )
        })
    }
}

/// How long the slowest link needs to copy the pending batches to every broker, up to half of a request's timeout.
fn time_to_replicate(state: State<'_>) -> Millis {
    let (ledger, brokers) = (state.ledger(), state.brokers());
    let bytes: u64 =
        state.producer().pending.keys().map(|id| ledger.batch_size(ledger.batch(*id))).sum();
    let limits = brokers.iter().filter_map(|it| state.hosts().limit(it.id, Limit::NetworkSpeed));
    let times = limits.filter_map(|it| time_for(bytes * brokers.len() as u64, it.bytes));
    times.max().unwrap_or(0).min(state.config().timings.request_timeout / 2)
}

pub(super) fn check(report: &mut Report, evidence: &Evidence<'_>, state: State<'_>) {
    let working = || state.has_traffic().then(|| StatusLine::of_working(&state));
    let Some(line) = StatusLine::of_obstacle(&state).or_else(working) else { return };
    let trial = LazyCell::new(|| Trial::after(state));
    for status in [&line.what].into_iter().chain(&line.why) {
        report.check(state, status, holds(evidence, state, &|| &*trial, status));
    }
}

fn holds<'a>(
    evidence: &Evidence<'_>,
    state: State<'_>,
    trial: &dyn Fn() -> &'a Trial,
    status: &Status,
) -> Option<bool> {
    let writes_succeed = || {
        trial().is_interrupted || state.traffic().running().any(|it| trial().writes(it.partition))
    };
    let is_in_an_isr = |broker| state.data_partitions().any(|id| state.isr(id).contains(broker));
    let is_headless_with = |running, total| {
        let mut sets = state.voters().iter().map(|it| it.voter.voters);
        let up = || state.voters().iter().filter(|it| it.is_up).map(|it| &it.voter);
        state.active_controller().is_none()
            && sets.any(|set| {
                set.ids().len() == total
                    && up().filter(|it| set.has(it.id, it.disk)).count() == running
            })
    };
    Some(match *status {
        Status::NoController { running, total } => is_headless_with(running, total),
        Status::QuorumLost { running, total } => {
            is_headless_with(running, total) && 2 * running <= total
        }
        Status::QuorumDisksLost { running, total } => {
            let emptied = evidence
                .events
                .iter()
                .filter(|it| matches!(it.fact, Fact::ControllerEmptied { .. }));
            is_headless_with(running, total) && total <= 2 * emptied.count()
        }
        Status::KeyRequired(id) => !state
            .ledger()
            .batches()
            .any(|(_, it)| it.is_traffic() && it.partition == id && !it.appends.is_empty()),
        Status::LeaderUnknown(id) => {
            state.producer().metadata.leader(id).and_then(|it| it.leader) != Some(state.leader(id)?)
        }
        Status::Slowdown(ref slowdown) => super::producers::status_holds(state, slowdown),
        Status::SendBlocks(cause) => super::producers::has_blocked(evidence, state, cause),
        Status::CatchUp(ref copy) => super::sizes::catches_up(state, copy)?,
        Status::Bottleneck(ref copy) => super::sizes::is_bottleneck(state, copy)?,
        Status::LogRecovery(id, ms) => {
            let mut ends = evidence.events.iter().filter_map(|it| match it.fact {
                Fact::LogRecoveryStarted { broker, time, .. } if broker == id => Some(it.at + time),
                _ => None,
            });
            !state.broker(id)?.is_up() && ends.any(|it| it == state.now() + ms)
        }
        Status::RemoteStorageDown => state.is_remote_storage_down() && writes_succeed(),
        Status::FollowerAwaitsRemoteStorage(id, follower) => {
            state.is_remote_storage_down()
                && !trial().has(|it| match *it {
                    Fact::RemoteSegmentsSkipped { partition, broker, .. } => {
                        (partition, broker) == (id, follower)
                    }
                    _ => false,
                })
                && state.log(follower, id)?.end() <= state.log(state.leader(id)?, id)?.local_start()
        }
        Status::ReadsAwaitRemoteStorage(id) => {
            let log = state.log(state.leader(id)?, id)?;
            state.is_remote_storage_down() && log.start() < log.local_start()
        }
        Status::OutOfSequence(id) => evidence.has(|it| match *it {
            Fact::WillRetry { batch, error: ErrorCode::OutOfOrderSequenceNumber } => {
                state.ledger().batch(batch).partition == id
            }
            _ => false,
        }),
        Status::MetadataLost => state.verdicts().iter().any(|(_, verdict)| {
            matches!(verdict, highwater_engine::verdict::Verdict::MetadataLost(_))
        }),
        Status::ProducerDown => !state.producer().is_up(),
        Status::Obstacle(id, ref obstacle) => obstacle_holds(state, trial, id, obstacle)?,
        Status::Group(index, ref obstacle) => {
            group_obstacle_holds(evidence, state, index, obstacle)?
        }
        Status::BehindAppend(id) => !state.broker(state.leader(id)?)?.delayed_produce.is_empty(),
        Status::ConsumersWait(id) => !trial().reads(id),
        Status::ProducerErrors(id) => state
            .ledger()
            .batches()
            .any(|(_, it)| it.partition == id && !matches!(it.outcome, ProduceOutcome::Acked(_))),
        Status::Healthy => {
            writes_succeed()
                && state.data_partitions().all(|id| {
                    state.registration(id).is_some_and(|it| set(&it.replicas) == set(&it.isr))
                })
        }
        Status::Reassigning(id, ref missing) => {
            let known = state.registration(id)?;
            known.adding.len() + known.removing.len() > 0
                && missing.iter().all(|it| known.replicas.contains(it) && !known.isr.contains(it))
        }
        Status::UnderReplicated { partition, isr, replicas } => {
            writes_succeed()
                && (isr, replicas)
                    == (state.isr(partition).len(), state.registration(partition)?.replicas.len())
        }
        Status::OneCopy(id) => state.isr(id).len() == 1,
        Status::OneRack(id, ref name) => state.isr(id).iter().all(|it| {
            let rack = state.config().rack_of_broker(it);
            rack.is_some_and(|it| state.config().rack_name(it) == name)
        }),
        Status::AtMinimum(id) => {
            state.isr(id).len() == state.minimum(id, state.min_insync_replicas(id).into())?
        }
        Status::SlowMember { member, .. } => {
            state.members().iter().any(|it| it.id.consumer == member && it.is_up && it.slow > 0)
        }
        Status::SlowFollower(broker) => state.broker(broker)?.slow > 0 && is_in_an_isr(broker),
        Status::SlowBystander(broker) => state.broker(broker)?.slow > 0 && !is_in_an_isr(broker),
        Status::RetryHarm { duplicated } => {
            let repeated = state.ledger().batches().filter(|(_, it)| it.appends.len() > 1);
            duplicated <= repeated.map(|(_, it)| u64::from(it.count)).sum()
                && evidence.has(|it| matches!(it, Fact::ProduceSent { attempt: 2.., .. }))
        }
    })
}

fn obstacle_holds<'a>(
    state: State<'_>,
    trial: &dyn Fn() -> &'a Trial,
    id: PartitionId,
    obstacle: &Obstacle,
) -> Option<bool> {
    let elected = state.leader(id);
    let leaders_isr = || Some(state.replica(elected?, id)?.leadership()?.isr.committed());
    let is_short = |isr: &[BrokerId], min| {
        Some(
            set(isr) == leaders_isr()?
                && isr.len() < min
                && min <= state.broker(elected?)?.min_insync(id),
        )
    };
    let has_acks = |acks| state.traffic().running().any(|it| (it.partition, it.acks) == (id, acks));
    Some(match *obstacle {
        Obstacle::NoLeader => elected.is_none() && !trial().writes(id) && !trial().reads(id),
        Obstacle::LeaderDown(broker) => {
            elected? == broker && !state.broker(broker)?.is_up() && !trial().writes(id)
        }
        Obstacle::LeaderFrozen(broker) => {
            elected? == broker && state.is_frozen(broker) && !trial().writes(id)
        }
        Obstacle::LeaderDiskFault(broker) => elected? == broker && state.has_disk_fault(broker, id),
        Obstacle::LeaderUnreachable { client, leader } => {
            elected? == leader && state.is_cut(client, Node::Broker(leader))
        }
        Obstacle::FormerLeader { former, leader, .. } => {
            elected? == leader && former != leader && state.leads(former, id)
        }
        Obstacle::TooFewInSync { ref isr, min } => is_short(isr, min)? && has_acks(Acks::All),
        Obstacle::HighWatermarkHeld { ref isr, min } => is_short(isr, min)? && !trial().reads(id),
        Obstacle::MinimumIgnored { ref isr, min, acks } => {
            is_short(isr, min)? && acks != Acks::All && has_acks(acks)
        }
        Obstacle::FencedLeader(broker) => elected.is_none() && state.leads(broker, id),
        Obstacle::OnlyFormerLeader { leader, former } => {
            elected? == leader
                && former != leader
                && state.leads(former, id)
                && !state.responds_to(leader, Node::Producer)
        }
        Obstacle::LeaderUnaware(broker) => elected? == broker && !state.leads(broker, id),
        Obstacle::SilentBroker(broker) => !state.responds_to(broker, Node::Producer),
        Obstacle::SlowFetches { slow, round_trip } => {
            let known = state.replica(elected?, id)?.leadership()?.remote(slow);
            (leaders_isr()?.contains(slow) || known?.log_end.is_some())
                && (1..=round_trip).contains(&(2 * state.broker(slow)?.slow))
        }
        Obstacle::StalledFollowers(ref brokers) => {
            let (isr, leader) = (leaders_isr()?, elected?);
            brokers.iter().all(|it| isr.contains(*it) && !fetches(state, id, *it, leader))
        }
        Obstacle::StalledOutsideIsr(broker) => {
            let known = state.replica(elected?, id)?.leadership()?.remote(broker)?;
            !leaders_isr()?.contains(broker)
                && known.log_end.is_some()
                && (!fetches(state, id, broker, elected?)
                    || state.hosts().throttle(broker).is_some())
        }
    })
}

fn fetches(state: State<'_>, id: PartitionId, follower: BrokerId, leader: BrokerId) -> bool {
    let replicas = state.replica(follower, id).zip(state.replica(leader, id));
    replicas.is_some_and(|(own, leader)| {
        own.following().is_some() && own.leader_epoch == leader.leader_epoch
    }) && state.responds_to(follower, Node::Broker(leader))
        && !state.has_disk_fault(follower, id)
}

fn group_obstacle_holds(
    evidence: &Evidence<'_>,
    state: State<'_>,
    index: usize,
    obstacle: &GroupObstacle,
) -> Option<bool> {
    let group = state.groups().nth(index)?;
    let member = |id| group.members().find(|it| it.id.consumer == id);
    Some(match *obstacle {
        GroupObstacle::NoMembers => group.members().all(|it| !it.is_up),
        GroupObstacle::NoCoordinator => {
            state.acting_leader(group.config().offsets).is_none()
                || evidence.has(|it| matches!(it, Fact::OffsetCommitRefused { .. }))
        }
        GroupObstacle::MemberDown(id, ref partitions)
        | GroupObstacle::MemberRestarted(id, ref partitions) => {
            member(id)?.is_up == matches!(obstacle, GroupObstacle::MemberRestarted(..))
                && group
                    .state()
                    .members
                    .iter()
                    .any(|it| it.claim.member.consumer == id && it.assigned == *partitions)
        }
        GroupObstacle::EagerRebalance => {
            group.is_rebalancing() && group.config().assignor.is_eager()
        }
        GroupObstacle::IncrementalRebalance => group.is_rebalancing(),
        GroupObstacle::MemberRemoved(id) => {
            member(id)?.is_up && group.state().member(member(id)?.id).is_none()
        }
    })
}

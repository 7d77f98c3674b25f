//! The present state of a live run: why its traffic is not served, or how safely it is.

mod wording;

use highwater_engine::capacity::{Amount, CatchUp};
use highwater_engine::client::errors::WriteError;
use highwater_engine::group_obstacle::GroupObstacle;
use highwater_engine::obstacle::Obstacle;
use highwater_engine::traffic::{BlockCause, Slowdown};
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::BrokerId;
use highwater_protocol::ErrorCode;
use highwater_protocol::compaction::check_key;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::quorum::{Voter, VoterSet, is_majority};
use highwater_scenario::outcome::user_partitions;

/// A statement about the present state.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Status {
    NoController {
        running: usize,
        total: usize,
    },
    QuorumLost {
        running: usize,
        total: usize,
    },
    QuorumDisksLost {
        running: usize,
        total: usize,
    },
    MetadataLost,
    ProducerDown,
    /// A compacted topic rejects the traffic.
    KeyRequired(PartitionId),
    Obstacle(PartitionId, Obstacle),
    /// The obstacle of the group with this index.
    Group(usize, GroupObstacle),
    /// Writes wait behind one that the partition's leader has appended.
    BehindAppend(PartitionId),
    ConsumersWait(PartitionId),
    ProducerErrors(PartitionId),
    /// Writes wait because the producer's metadata is out of date.
    LeaderUnknown(PartitionId),
    /// The leader rejects the oldest write for its sequence number.
    OutOfSequence(PartitionId),
    Healthy,
    /// A reassignment waits for these replicas.
    Reassigning(PartitionId, Vec<BrokerId>),
    UnderReplicated {
        partition: PartitionId,
        isr: usize,
        replicas: usize,
    },
    OneCopy(PartitionId),
    OneRack(PartitionId, String),
    AtMinimum(PartitionId),
    SlowMember {
        member: u8,
        lag: Amount,
    },
    SlowFollower(BrokerId),
    /// A slow broker is in no ISR.
    SlowBystander(BrokerId),
    /// Retries have duplicated so many records, or reordered some.
    RetryHarm {
        duplicated: u64,
    },
    /// How long a follower needs, or that it never catches up.
    CatchUp(CatchUp),
    /// What limits it.
    Bottleneck(CatchUp),
    LogRecovery(BrokerId, Millis),
    RemoteStorageDown,
    FollowerAwaitsRemoteStorage(PartitionId, BrokerId),
    ReadsAwaitRemoteStorage(PartitionId),
    /// A member of the ISR slows down the producers.
    Slowdown(Slowdown),
    SendBlocks(BlockCause),
}

/// A status, and those that take the place of its general explanation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StatusLine {
    pub what: Status,
    pub why: Vec<Status>,
}

impl StatusLine {
    fn new(what: Status, why: impl IntoIterator<Item = Status>) -> StatusLine {
        StatusLine { what, why: why.into_iter().collect() }
    }

    /// The present obstacle and the producer's errors; `None` while the cluster works.
    #[must_use]
    pub fn of_obstacle(cluster: &Cluster) -> Option<StatusLine> {
        if cluster.metadata_loss().is_some() {
            return Some(StatusLine::new(Status::MetadataLost, None));
        }
        let no_controller = no_controller(cluster);
        if !cluster.producer().is_up() {
            return Some(StatusLine::new(Status::ProducerDown, no_controller));
        }
        if let Some(traffic) =
            cluster.traffic().running().find(|it| lacks_keys(cluster, it.partition))
        {
            return Some(StatusLine::new(Status::KeyRequired(traffic.partition), None));
        }
        let mut traffic = cluster.traffic().running();
        let found =
            traffic.find_map(|it| Some((it.partition, cluster.obstacle(it.partition, it.acks)?)));
        let offline = || {
            let id = user_partitions(cluster)
                .find(|id| cluster.registration(*id).is_some_and(|it| it.leader.is_none()))?;
            Some((id, cluster.obstacle(id, Acks::All)?))
        };
        let Some((id, obstacle)) = found.or_else(offline).or_else(|| ahead_of_traffic(cluster))
        else {
            let of_group = || {
                cluster
                    .groups()
                    .enumerate()
                    .find_map(|(index, it)| Some(Status::Group(index, it.obstacle()?)))
            };
            let of_reads = || {
                user_partitions(cluster)
                    .find(|id| cluster.reads_await_remote_storage(*id))
                    .map(Status::ReadsAwaitRemoteStorage)
            };
            let expiring = || {
                cluster
                    .traffic()
                    .slowdowns()
                    .find(|slowdown| slowdown.is_expiring)
                    .map(Status::Slowdown)
            };
            return no_controller
                .or_else(expiring)
                .or_else(of_group)
                .or_else(of_reads)
                .map(|what| StatusLine::new(what, None));
        };
        let has_errors = cluster.retry(id).is_some() || cluster.final_error(id).is_some();
        let mut why = Vec::from_iter(no_controller);
        let repair = match obstacle {
            Obstacle::TooFewInSync { .. }
            | Obstacle::HighWatermarkHeld { .. }
            | Obstacle::MinimumIgnored { .. } => catch_ups(cluster)
                .filter(|it| it.partition == id)
                .min_by_key(time_left)
                .map(Status::CatchUp)
                .or_else(|| awaiting_follower(cluster, id))
                .or_else(|| log_recovery(cluster)),
            Obstacle::NoLeader => log_recovery(cluster),
            _ => None,
        };
        let blocked =
            cluster.buffer_use().and_then(|buffer| buffer.blocked_by).map(Status::SendBlocks);
        why.extend(blocked.or(repair).or(has_errors.then_some(Status::ProducerErrors(id))));
        why.extend(match obstacle {
            // There are two lines, so a general explanation gives way to what is happening.
            _ if !why.is_empty() => None,
            Obstacle::TooFewInSync { .. } if has_waiting_write(cluster, id) => {
                Some(Status::BehindAppend(id))
            }
            Obstacle::NoLeader => Some(Status::ConsumersWait(id)),
            _ => None,
        });
        Some(StatusLine { what: Status::Obstacle(id, obstacle), why })
    }

    /// The state of a cluster that serves its clients.
    #[must_use]
    pub fn of_working(cluster: &Cluster) -> StatusLine {
        let missing = |id: &PartitionId| {
            cluster.registration(*id).map_or(0, |it| it.replicas.len() - it.isr.len())
        };
        let worst = user_partitions(cluster).min_by_key(|id| std::cmp::Reverse(missing(id)));
        let line = leader_unknown(cluster)
            .or_else(|| out_of_sequence(cluster))
            .or_else(|| {
                let slowest = cluster.traffic().worst_slowdown()?;
                Some(StatusLine::new(Status::Slowdown(slowest), None))
            })
            .or_else(|| {
                catch_ups(cluster)
                    .max_by_key(time_left)
                    .map(|it| StatusLine::new(Status::CatchUp(it), [Status::Bottleneck(it)]))
            })
            .or_else(|| {
                cluster.is_remote_storage_down().then(|| {
                    StatusLine::new(
                        Status::RemoteStorageDown,
                        user_partitions(cluster).find_map(|id| awaiting_follower(cluster, id)),
                    )
                })
            })
            .or_else(|| log_recovery(cluster).map(|it| StatusLine::new(it, None)))
            .or_else(|| reassignment(cluster))
            .or_else(|| under_replicated(cluster, worst?))
            .or_else(|| slow_member(cluster))
            .unwrap_or_else(|| healthy(cluster));
        let duplicated = highwater_trials::caveats::duplicated_by_retries(cluster);
        let is_reordered = || user_partitions(cluster).any(|id| cluster.reordered_records(id) > 0);
        if cluster.traffic().records > 0 && (duplicated > 0 || is_reordered()) {
            return StatusLine::new(line.what, [Status::RetryHarm { duplicated }]);
        }
        line
    }
}

/// The followers that are more than a moment behind.
fn catch_ups(cluster: &Cluster) -> impl Iterator<Item = CatchUp> {
    cluster.catch_ups().into_iter().filter(|it| time_left(it) >= 1_000)
}

fn time_left(copy: &CatchUp) -> Millis {
    copy.time_left.unwrap_or(Millis::MAX)
}

fn log_recovery(cluster: &Cluster) -> Option<Status> {
    cluster
        .brokers()
        .iter()
        .find_map(|it| Some(Status::LogRecovery(it.id, cluster.log_recovery_left(it.id)?)))
}

fn no_controller(cluster: &Cluster) -> Option<Status> {
    if cluster.active_controller().is_some() {
        return None;
    }
    let nodes = cluster.voters();
    // A controller with a new disk is still in the quorum, but knows nothing of it and can't vote.
    let intact = |set: VoterSet| nodes.iter().filter(move |it| set.has(it.voter.id, it.voter.disk));
    let running = |set| intact(set).filter(|it| it.is_up).count();
    // While the voters are being changed, controllers can disagree about them.
    let best = nodes.iter().max_by_key(|node| {
        let Voter { voters, log, .. } = &node.voter;
        let may_win =
            node.is_up && node.voter.votes() && is_majority(running(*voters), voters.ids());
        (may_win, log.entries().last().map(|it| it.epoch), log.end())
    })?;
    let set = best.voter.voters;
    let (running, total) = (running(set), set.ids().len());
    Some(match [running, intact(set).count()].map(|count| is_majority(count, set.ids())) {
        [true, _] => Status::NoController { running, total },
        [false, true] => Status::QuorumLost { running, total },
        [false, false] => Status::QuorumDisksLost { running, total },
    })
}

/// Traffic uses its keys only to choose partitions, and stores none.
fn lacks_keys(cluster: &Cluster, id: PartitionId) -> bool {
    cluster
        .config()
        .partition(id)
        .is_some_and(|(topic, _)| check_key(topic.retention.policy, false).is_err())
}

/// A broker answers the requests of one connection in order, whichever partition they are for.
fn has_waiting_write(cluster: &Cluster, partition: PartitionId) -> bool {
    let leader = cluster.registration(partition).and_then(|it| cluster.broker(it.leader?));
    leader.is_some_and(|it| {
        it.delayed_produce.iter().any(|it| cluster.producer().pending.contains_key(&it.batch))
    })
}

/// The obstacle of another write, behind which the traffic waits on its leader's connection. A script's own writes
/// have another connection.
fn ahead_of_traffic(cluster: &Cluster) -> Option<(PartitionId, Obstacle)> {
    let leaders = cluster
        .traffic()
        .running()
        .filter_map(|it| cluster.broker(cluster.registration(it.partition)?.leader?));
    let waiting = leaders
        .flat_map(|it| it.delayed_produce.iter())
        .filter(|it| cluster.ledger().batch(it.batch).is_traffic())
        .filter(|it| cluster.producer().pending.contains_key(&it.batch));
    let mut partitions = waiting.map(|it| cluster.ledger().batch(it.batch).partition);
    partitions
        .find_map(|id| Some((id, cluster.obstacle(id, Acks::All)?)))
        .filter(|_| cluster.kafka().reads_one_request_at_a_time())
}

fn out_of_sequence(cluster: &Cluster) -> Option<StatusLine> {
    let id = user_partitions(cluster).find(|id| {
        cluster
            .retry(*id)
            .is_some_and(|it| it.error == WriteError::Code(ErrorCode::OutOfOrderSequenceNumber))
    })?;
    Some(StatusLine::new(Status::OutOfSequence(id), [Status::ProducerErrors(id)]))
}

fn leader_unknown(cluster: &Cluster) -> Option<StatusLine> {
    let waiting = cluster.producer().pending.keys().map(|id| cluster.ledger().batch(*id).partition);
    // With `acks=0` no write is pending, although each goes to the wrong broker.
    let unacknowledged = cluster.traffic().running().filter(|it| it.acks == Acks::None);
    let id = waiting.chain(unacknowledged.map(|it| it.partition)).find(|id| {
        cluster.producer().metadata.leader(*id).map(|it| it.leader)
            != cluster.registration(*id).map(|it| it.leader)
    })?;
    Some(StatusLine::new(Status::LeaderUnknown(id), None))
}

fn healthy(cluster: &Cluster) -> StatusLine {
    // A slowdown is measured anew after a leader change, while its buffered writes still expire.
    if cluster.ledger().has_sizes()
        && let Some(flow) =
            cluster.traffic().running().find(|flow| cluster.final_error(flow.partition).is_some())
    {
        return StatusLine::new(Status::ProducerErrors(flow.partition), None);
    }
    let single = user_partitions(cluster)
        .find(|id| cluster.registration(*id).is_some_and(|it| it.replicas.len() == 1));
    let why = single
        .map(Status::OneCopy)
        .or_else(|| slow_follower(cluster))
        .or_else(|| slow_bystander(cluster));
    StatusLine::new(Status::Healthy, why)
}

fn reassignment(cluster: &Cluster) -> Option<StatusLine> {
    let id = user_partitions(cluster).find(|id| cluster.is_reassigning(*id))?;
    let state = cluster.registration(id)?;
    let target = state.replicas.iter().filter(|it| !state.removing.contains(it));
    let missing = target.filter(|it| !state.isr.contains(it)).copied().collect();
    Some(StatusLine::new(Status::Reassigning(id, missing), None))
}

fn under_replicated(cluster: &Cluster, partition: PartitionId) -> Option<StatusLine> {
    let state = cluster.registration(partition).filter(|it| it.isr.len() < it.replicas.len())?;
    let (isr, replicas) = (state.isr.len(), state.replicas.len());
    let rack = |id: &_| cluster.config().rack_of_broker(*id);
    let first = rack(state.isr.first()?);
    let is_in_one_rack = state.isr.iter().all(|it| rack(it) == first)
        && state.replicas.iter().any(|it| rack(it) != first);
    let why = match first {
        _ if isr == 1 => Some(Status::OneCopy(partition)),
        Some(rack) if is_in_one_rack => {
            Some(Status::OneRack(partition, cluster.config().rack_name(rack).to_owned()))
        }
        _ => (isr == usize::from(cluster.min_insync_replicas(partition)))
            .then_some(Status::AtMinimum(partition)),
    };
    Some(StatusLine::new(Status::UnderReplicated { partition, isr, replicas }, why))
}

fn slow_member(cluster: &Cluster) -> Option<StatusLine> {
    cluster.groups().find_map(|group| {
        let member = group.members().find(|it| it.is_up && it.slow > 0)?;
        let lag = group.lag_in(member.reading.keys().copied())?;
        Some(StatusLine::new(Status::SlowMember { member: member.id.consumer, lag }, None))
    })
}

fn slow_follower(cluster: &Cluster) -> Option<Status> {
    let waiting = cluster.traffic().running().filter(|it| it.acks == Acks::All);
    let isrs =
        waiting.filter_map(|it| cluster.registration(it.partition)).filter(|it| it.isr.len() > 1);
    let mut members = isrs.flat_map(|it| &it.isr).filter_map(|id| cluster.broker(*id));
    members.find(|broker| broker.slow > 0).map(|it| Status::SlowFollower(it.id))
}

fn slow_bystander(cluster: &Cluster) -> Option<Status> {
    let is_in_isr = |broker| {
        user_partitions(cluster)
            .filter_map(|id| cluster.registration(id))
            .any(|it| it.isr.contains(&broker))
    };
    let slow = cluster.brokers().iter().find(|it| it.slow > 0 && !is_in_isr(it.id))?;
    Some(Status::SlowBystander(slow.id))
}

fn awaiting_follower(cluster: &Cluster, id: PartitionId) -> Option<Status> {
    let follower = cluster
        .brokers()
        .iter()
        .find(|it| it.is_up() && cluster.awaits_remote_storage(it.id, id))?;
    Some(Status::FollowerAwaitsRemoteStorage(id, follower.id))
}

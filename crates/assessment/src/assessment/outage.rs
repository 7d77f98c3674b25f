//! The outages of a run, and what one that has not ended waits for.

use std::ops::Range;

use arrayvec::ArrayString;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::obstacle::Obstacle;
use highwater_engine::read_obstacle::ReadObstacle;
use highwater_engine::{Cluster, Node, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::{Acks, admit};
use highwater_scenario::Timeline;
use highwater_scenario::availability::{OutageCause, Repair, Service, merged};
use highwater_scenario::outcome::{is_data, user_partitions};
use serde::{Deserialize, Serialize};

use super::{Ending, LONG_OUTAGE_MS, OUTAGE_MS};

type Period = (Range<Millis>, Service);
/// Reads the part of a service that is about writes, or the one that is about reads.
type Reading<T> = fn(&Service) -> Option<T>;

/// The outages of writes, or those of reads.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Outages {
    /// How many there were, without those that are negligible beside the longest.
    pub count: u32,
    pub longest: Millis,
    /// The part of their time in which an ISR was below the minimum.
    pub below_minimum: Millis,
    /// The cause of nine tenths of their time, if one cause has that share.
    pub cause: Option<OutageCause>,
    /// How they have ended.
    pub ending: Ending,
    /// What the last outage waits for, if the run ends during it.
    pub waits_for: Option<WaitsFor>,
}

impl Outages {
    pub(super) fn of(
        run: &Timeline,
        periods: &[Period],
        (outage, repair): (Reading<OutageCause>, Reading<Repair>),
        waits_for: Option<WaitsFor>,
    ) -> Outages {
        let stops = outage_periods(periods, outage);
        let lengths = Vec::from_iter(stops.iter().map(length));
        let total: Millis = lengths.iter().sum();
        let longest = lengths.iter().copied().max().unwrap_or(0);
        let least = if add_up(&stops) { OUTAGE_MS.min(longest / 4) } else { OUTAGE_MS };
        let is_main = |cause: &OutageCause| {
            total > 0 && 10 * time(periods, &|service| outage(service) == Some(*cause)) >= 9 * total
        };
        let counted = Vec::from_iter(stops.iter().filter(|stop| length(stop) >= least));
        Outages {
            count: counted.len() as u32,
            ending: match waits_for {
                Some(_) => Ending::Unknown,
                None => Ending::of(run, periods, &counted, repair),
            },
            longest,
            cause: [
                OutageCause::NoLeader,
                OutageCause::BelowMinimum,
                OutageCause::StalledFollower,
                OutageCause::OpenTransaction,
                OutageCause::BlockedCommit,
            ]
            .into_iter()
            .find(is_main),
            below_minimum: time(periods, &|service| {
                outage(service) == Some(OutageCause::BelowMinimum)
            }),
            waits_for,
        }
    }
}

/// Whether every write was acknowledged outside the outages of writes.
pub(super) fn is_producer_idle(state: &Cluster, periods: &[Period]) -> bool {
    let (ledger, outages) = (state.ledger(), outage_periods(periods, |it| it.write_outage));
    let meets_outage = |(sent, latency): (Millis, Millis)| {
        outages
            .iter()
            .any(|it| length(it) >= OUTAGE_MS && sent < it.end && it.start < sent + latency)
    };
    let mut data = ledger.batches().filter(|(_, batch)| is_data(state, batch));
    data.all(|(_, batch)| matches!(batch.outcome, ProduceOutcome::Acked(_)))
        && !ledger.ack_latencies().any(meets_outage)
}

/// Whether stops are long or frequent enough to be an outage. The changes of leaders in a rolling restart are not.
fn add_up(stops: &[Range<Millis>]) -> bool {
    stops.iter().enumerate().any(|(index, first)| {
        let near = stops[index..].iter().take_while(|it| it.start < first.start + LONG_OUTAGE_MS);
        near.map(length).sum::<Millis>() >= OUTAGE_MS
    })
}

/// Each outage from its start to its end, whatever its causes.
#[must_use]
pub fn outage_periods(
    periods: &[Period],
    outage: fn(&Service) -> Option<OutageCause>,
) -> Vec<Range<Millis>> {
    let states =
        periods.iter().map(|(period, service)| (period.clone(), outage(service).is_some()));
    merged(states)
        .into_iter()
        .filter_map(|(period, is_outage)| is_outage.then_some(period))
        .collect()
}

/// The most partitions that were stopped together for half of the time without writes.
pub(super) fn stopped_partitions(periods: &[Period]) -> u32 {
    let time_with = |count| time(periods, &|service| service.stopped_partitions >= count);
    let least = OUTAGE_MS.max(time_with(1) / 2);
    (1..).take_while(|count| time_with(*count) >= least).last().unwrap_or(0)
}

/// The waits at the LSO, each from its start to its end.
fn transaction_waits(periods: &[Period]) -> Vec<Range<Millis>> {
    outage_periods(periods, |service| {
        service.read_outage.filter(|cause| *cause == OutageCause::OpenTransaction)
    })
}

/// The time in which consumers waited for transactions of an ordinary length, as `read_committed` asks them to.
pub(super) fn short_transactions(periods: &[Period]) -> Millis {
    transaction_waits(periods).iter().map(length).filter(|time| *time < LONG_OUTAGE_MS).sum()
}

pub(super) fn time(periods: &[Period], applies: &dyn Fn(&Service) -> bool) -> Millis {
    periods.iter().filter(|(_, service)| applies(service)).map(|(period, _)| length(period)).sum()
}

fn length(period: &Range<Millis>) -> Millis {
    period.end - period.start
}

/// What has to happen before an outage can end.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum WaitsFor {
    /// The return of so many brokers that are down, and their ids unless there are more than four.
    Brokers {
        needed: u8,
        ids: [Option<u32>; 4],
        /// What sentences call those, with spaces between them. It is empty if that does not fit.
        labels: ArrayString<ZONE_NAME_MAX>,
    },
    /// The return of a zone in which every node is down. It can hold the majority of the controllers, and replicas that a
    /// partition needs for its minimum.
    Zone {
        name: ArrayString<ZONE_NAME_MAX>,
        holds_majority: bool,
        is_below_minimum: bool,
    },
    /// The return of a majority of the controllers.
    Quorum,
    /// A broker that is cut off has to be reconnected.
    Network,
    /// An active controller, which alone can change the leader or the ISR.
    Controller,
    /// A leader that works.
    Leader,
    /// Running followers have to rejoin the ISR.
    LargerIsr,
    /// A follower has to catch up or leave the ISR.
    Follower,
    /// The minimum is above the replication factor.
    LowerMinimum,
    /// Too few followers keep up with the writes.
    LowerWriteRate,
    /// The client has to reach the leader.
    Connection,
    /// The group coordinator has to accept an offset commit.
    Coordinator,
    /// The open transaction has to end.
    Transaction,
    RemoteStorage,
    /// A leader can't append the writes as fast as they come.
    FasterLeader,
}

/// The bytes of the longest `broker.rack` that a scenario can have.
const ZONE_NAME_MAX: usize = 40;

impl WaitsFor {
    /// A repair, with the names that its nodes have in this cluster.
    pub(super) fn repair(state: &Cluster, repair: Repair) -> WaitsFor {
        match repair {
            Repair::Rack { rack, holds_majority, is_below_minimum } => {
                let name = state.config().rack_name(rack);
                let name = &name[..name.floor_char_boundary(ZONE_NAME_MAX)];
                WaitsFor::Zone {
                    name: ArrayString::from(name).unwrap_or_default(),
                    holds_majority,
                    is_below_minimum,
                }
            }
            Repair::Quorum => WaitsFor::Quorum,
            Repair::Network => WaitsFor::Network,
            Repair::Brokers { down, needed } => {
                let mut ids = down.iter().map(|id| state.node_ids().get(id));
                let first = std::array::from_fn(|_| ids.next());
                let ids = if ids.next().is_none() { first } else { [None; 4] };
                let labels = Vec::from_iter(
                    down.iter().filter(|_| ids[0].is_some()).map(|id| state.node_ids().label(id)),
                );
                let labels = ArrayString::from(&labels.join(" ")).unwrap_or_default();
                WaitsFor::Brokers { needed: needed as u8, ids, labels }
            }
        }
    }

    /// Whether the writes are too fast for a leader or its followers.
    #[must_use]
    pub fn is_overload(self) -> bool {
        matches!(self, WaitsFor::LowerWriteRate | WaitsFor::FasterLeader)
    }

    /// `None` if writes work, or only wait for the producer's backoff.
    pub(super) fn of_writes(state: &Cluster, acks: Acks) -> Option<WaitsFor> {
        let traffic = state.traffic();
        // Writes then pile up, whatever happens at the moment when the run ends.
        if traffic.slowdowns().any(|slowdown| slowdown.is_leader && slowdown.is_expiring) {
            return Some(WaitsFor::FasterLeader);
        }
        if traffic
            .loads()
            .any(|load| load.acks == Acks::All && state.outruns_minimum(load.partition))
        {
            return Some(WaitsFor::LowerWriteRate);
        }
        let stopped = user_partitions(state).filter(|id| !state.serves_producer(*id, acks));
        // With `acks=0`, the producer does not notice a broker that has stopped responding.
        let is_unanswered =
            || traffic.running().any(|flow| state.silent_broker(flow.partition).is_some());
        WaitsFor::of_partitions(state, stopped, Node::Producer, acks)
            .or_else(|| is_unanswered().then_some(WaitsFor::Connection))
    }

    /// `None` if consumers get new records, or wait for a transaction that has not been open for long.
    pub(super) fn of_reads(state: &Cluster, periods: &[Period]) -> Option<WaitsFor> {
        let obstacle = user_partitions(state).filter_map(|id| state.read_obstacle(id)).min()?;
        let blocked =
            user_partitions(state).filter(|id| state.read_obstacle(*id) == Some(obstacle));
        match obstacle {
            ReadObstacle::NoLeader => {
                WaitsFor::of_partitions(state, blocked, Node::Consumer, Acks::Leader)
            }
            ReadObstacle::NothingCommitted
                if user_partitions(state).any(|id| state.outruns_minimum(id)) =>
            {
                Some(WaitsFor::LowerWriteRate)
            }
            ReadObstacle::NothingCommitted => {
                WaitsFor::of_partitions(state, blocked, Node::Consumer, Acks::All)
            }
            ReadObstacle::Connection => Some(WaitsFor::Connection),
            ReadObstacle::RemoteStorage => Some(WaitsFor::RemoteStorage),
            ReadObstacle::BlockedCommit => Some(WaitsFor::Coordinator),
            ReadObstacle::OpenTransaction => {
                let wait = transaction_waits(periods).pop()?;
                (length(&wait) >= LONG_OUTAGE_MS).then_some(WaitsFor::Transaction)
            }
        }
    }

    fn of_partitions(
        state: &Cluster,
        partitions: impl Iterator<Item = PartitionId>,
        client: Node,
        acks: Acks,
    ) -> Option<WaitsFor> {
        let stopped = Vec::from_iter(partitions);
        let wait =
            stopped.iter().find_map(|id| WaitsFor::of_partition(state, *id, client, acks))?;
        Some(Repair::of(state, &stopped, acks).map_or(wait, |it| WaitsFor::repair(state, it)))
    }

    fn of_partition(
        state: &Cluster,
        id: PartitionId,
        client: Node,
        acks: Acks,
    ) -> Option<WaitsFor> {
        let lacks_controller = !state.voters().is_empty() && state.active_controller().is_none();
        match state.obstacle(id, acks) {
            None | Some(Obstacle::HighWatermarkHeld { .. } | Obstacle::MinimumIgnored { .. }) => {
                (!state.accepts_writes(id, acks)).then_some(WaitsFor::Follower)
            }
            Some(
                Obstacle::LeaderUnreachable { client: cut_off, .. }
                | Obstacle::FormerLeader { client: cut_off, .. },
            ) => (cut_off == client).then_some(WaitsFor::Connection),
            Some(Obstacle::SilentBroker(_)) => {
                (client == Node::Producer).then_some(WaitsFor::Connection)
            }
            // The controller has shrunk the ISR, and the leader is about to learn that it is too small.
            Some(Obstacle::StalledFollowers(_))
                if acks == Acks::All
                    && !lacks_controller
                    && let Some(minimum) = missed_minimum(state, id) =>
            {
                WaitsFor::minimum(state, id, minimum)
            }
            Some(
                Obstacle::StalledFollowers(_)
                | Obstacle::SlowFetches { .. }
                | Obstacle::StalledOutsideIsr(_),
            ) => {
                let wait = if lacks_controller { WaitsFor::Controller } else { WaitsFor::Follower };
                (!state.accepts_writes(id, acks)).then_some(wait)
            }
            Some(_) if lacks_controller => Some(WaitsFor::Controller),
            Some(Obstacle::TooFewInSync { min, .. }) => WaitsFor::minimum(state, id, min),
            Some(
                Obstacle::NoLeader
                | Obstacle::LeaderDown(_)
                | Obstacle::LeaderFrozen(_)
                | Obstacle::LeaderDiskFault(_)
                | Obstacle::FencedLeader(_)
                | Obstacle::LeaderUnaware(_)
                | Obstacle::OnlyFormerLeader { .. },
            ) => Some(WaitsFor::Leader),
        }
    }

    fn minimum(state: &Cluster, id: PartitionId, minimum: usize) -> Option<WaitsFor> {
        let partition = state.registration(id)?;
        // The controller has enlarged the ISR, and its response is on the way to the leader.
        if partition.isr.len() >= minimum
            && !state.is_cut(Node::Broker(partition.leader?), Node::Controller)
        {
            return None;
        }
        Some(if partition.replicas.len() < minimum {
            WaitsFor::LowerMinimum
        } else {
            WaitsFor::LargerIsr
        })
    }
}

/// The minimum of a partition whose ISR is below it in the controller's metadata.
fn missed_minimum(state: &Cluster, id: PartitionId) -> Option<usize> {
    let partition = state.registration(id)?;
    let minimum = effective_min_isr(
        state.min_insync_replicas(id).into(),
        partition.replicas.len(),
        state.kafka(),
    );
    admit(Acks::All, partition.isr.len(), minimum).is_err().then_some(minimum)
}

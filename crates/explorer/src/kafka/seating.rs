//! Who sits where: an order of the brokers in which worlds that differ only in who is who look the same.

use highwater_protocol::follower::FollowPhase;
use highwater_protocol::replica::Role;
use highwater_protocol::{BrokerId, BrokerSet};

use crate::kafka::ledger::RecordOutcome;
use crate::kafka::ranks::LeaderEpochs;
use crate::kafka::settings::Settings;
use crate::kafka::world::{Seat, World};

const MOST: usize = Settings::REPLICAS_MAX as usize;

/// An order of the brokers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Seating {
    /// Who sits at each place.
    brokers: [u8; MOST],
    /// And where each broker sits.
    places: [u8; MOST],
}

impl Seating {
    /// Everybody at the place of the own id.
    pub(super) const BY_ID: Seating = Seating { brokers: [0, 1, 2, 3, 4], places: [0, 1, 2, 3, 4] };

    /// The preferred replica first, then by what can be told of each broker without naming another. Where two brokers are alike in that, the lower id comes
    /// first: worlds that could have been the same may stay two.
    pub(super) fn by_state(world: &World) -> Seating {
        let epochs = LeaderEpochs::of(world);
        let mut marks = [(u64::MAX, 0); MOST];
        for (id, mark) in (0..).zip(&mut marks) {
            *mark = (
                world.seat(BrokerId(id)).map_or(u64::MAX, |seat| mark_of(world, &epochs, seat)),
                id,
            );
        }
        marks[1..].sort_unstable();
        let mut seating = Seating::BY_ID;
        for (place, (_, id)) in marks.iter().enumerate() {
            seating.brokers[place] = *id;
            seating.places[usize::from(*id)] = place as u8;
        }
        seating
    }

    /// The brokers by place; more than there are in a small cluster.
    pub(super) fn brokers(&self) -> impl Iterator<Item = BrokerId> + use<> {
        self.brokers.into_iter().map(BrokerId)
    }

    /// The place of a broker.
    pub(super) fn place(&self, broker: BrokerId) -> BrokerId {
        BrokerId(self.places.get(usize::from(broker.0)).copied().unwrap_or(broker.0))
    }

    /// The places of some brokers.
    pub(super) fn set(&self, set: BrokerSet) -> BrokerSet {
        if *self == Seating::BY_ID { set } else { set.iter().map(|id| self.place(id)).collect() }
    }
}

/// A number for all that can be told of a broker without naming another.
fn mark_of(world: &World, epochs: &LeaderEpochs, seat: &Seat) -> u64 {
    let replica = &seat.replica;
    let (id, log, partition) = (replica.broker, &replica.log, world.partition());
    let mut mark = SeatMark(0);
    mark.add(u32::from(partition.leader != Some(id)));
    mark.add(u32::from(partition.isr.contains(&id)) | u32::from(partition.elr.contains(&id)) << 1);
    mark.add(u32::from(partition.last_known_elr.leader() == Some(id)));
    mark.add(
        u32::from(world.is_fenced(id)) | (seat.process as u32) << 1 | (seat.contact as u32) << 3,
    );
    mark.add(
        log.end().0
            | log.high_watermark().0 << 8
            | log.recovery_point().0 << 16
            | seat.checkpoint.0 << 24,
    );
    for entry in log.entries() {
        mark.add(epochs.rank(entry.epoch) | entry.record.0 << 8);
    }
    for entry in log.epochs().entries() {
        mark.add(epochs.rank(entry.epoch) | entry.start.0 << 8);
    }
    mark.add(replica.leader_epoch.map_or(u32::MAX, |epoch| epochs.rank(epoch)));
    mark.add(u32::from(replica.partition_epoch == Some(partition.partition_epoch)));
    mark.add(match &replica.role {
        Role::Idle => 0,
        Role::Leader(leadership) => 1 | (leadership.isr.committed().len() as u32) << 8,
        Role::Follower(following) => {
            let phase = match following.phase {
                FollowPhase::NoLeader => 2,
                FollowPhase::Fetching => 3,
                FollowPhase::Failed => 4,
                FollowPhase::Truncating { asked } => 5 | epochs.rank(asked) << 8,
            };
            phase | u32::from(following.leader == partition.leader) << 16
        }
    });
    for written in world.ledger.records() {
        mark.add(u32::from(written.fate == RecordOutcome::Waiting(id)));
    }
    // What leaders know of it.
    let leaders = world.seats.iter().filter_map(|seat| seat.replica.leadership());
    let known = leaders.map(|leadership| {
        let remote = leadership.remote(id).and_then(|remote| remote.log_end);
        remote.map_or(0, |end| end.0 + 1) | u32::from(leadership.isr.maximal().contains(id)) << 8
    });
    mark.add(known.sum());
    mark.0
}

struct SeatMark(u64);

impl SeatMark {
    fn add(&mut self, number: u32) {
        self.0 = (self.0.rotate_left(23) ^ u64::from(number)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }
}

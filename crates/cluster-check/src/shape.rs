//! A partition without its names. Brokers are numbered in replica order, so partitions that differ only in broker ids are equal.

mod simplified;

use highwater_cluster_input::DescribedPartition;
use highwater_protocol::control::LastKnownElr;
use highwater_protocol::{BrokerId, BrokerList, BrokerSet, KafkaVersion};

/// What the input says about a partition, and what is about to be done to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Layout {
    pub(crate) brokers: u8,
    pub(crate) replicas: BrokerSet,
    pub(crate) leader: Option<BrokerId>,
    pub(crate) isr: BrokerSet,
    pub(crate) adding: BrokerSet,
    pub(crate) removing: BrokerSet,
    pub(crate) elr: BrokerSet,
    pub(crate) is_elr_hidden: bool,
    pub(crate) last_known_elr: LastKnownElr,
    /// Down in the described state.
    pub(crate) down: BrokerSet,
    /// Shut down after it.
    pub(crate) stopped: BrokerSet,
    /// Those of them that are down already, although the ISR still lists them.
    pub(crate) down_in_isr: BrokerSet,
    /// Partition 0, if its size differs: it caps the minimum that the controller applies to the ELR.
    pub(crate) first: Option<Size>,
    pub(crate) target: Option<BrokerList>,
    pub(crate) setting: Option<Setting>,
}

/// How many replicas a partition has, and how many a plan keeps and adds.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Size {
    pub(crate) replicas: usize,
    pub(crate) kept: usize,
    pub(crate) added: usize,
}

/// A configuration change. It precedes the reassignment.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Setting {
    pub(crate) min_isr: Option<u8>,
    pub(crate) disables_unclean: bool,
}

impl Setting {
    pub(crate) const CLEAN_ELECTIONS: Setting = Setting { min_isr: None, disables_unclean: true };

    pub(crate) fn min_isr(value: u8) -> Setting {
        Setting { min_isr: Some(value), disables_unclean: false }
    }
}

/// One value for everything that the input may leave open.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Possibility {
    pub(crate) kafka: KafkaVersion,
    pub(crate) min_isr: u8,
    pub(crate) unclean: bool,
    /// The last leader of an offline partition lost its unflushed records.
    pub(crate) lost_power: bool,
    /// The stopped ELR members did not shut down cleanly, so they leave the ELR when they register.
    pub(crate) unclean_shutdown: bool,
    /// A hidden ELR lists the new replicas, because they were replicas before.
    pub(crate) stale_elr: bool,
    /// The only member of an ISR that the input does not show. Without it, every replica that is down is a member.
    pub(crate) last_in_sync: Option<BrokerId>,
}

/// Everything that a simulation depends on.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Shape {
    pub(crate) layout: Layout,
    pub(crate) rules: Possibility,
}

/// The most brokers of a simulation.
pub(crate) const MAX_BROKERS: usize = BrokerId::MAX.0 as usize;

/// The brokers with these numbers.
pub(crate) fn slots(numbers: impl IntoIterator<Item = usize>) -> BrokerSet {
    numbers.into_iter().map(|number| BrokerId(number as u8)).collect()
}

/// The numbers of the ids that satisfy a predicate.
pub(crate) fn slots_where(ids: &[u32], predicate: impl Fn(u32) -> bool) -> BrokerSet {
    slots((0..ids.len()).filter(|slot| predicate(ids[*slot])))
}

pub(crate) fn intersection(a: BrokerSet, b: BrokerSet) -> BrokerSet {
    a.minus(a.minus(b))
}

/// A value to set and take back.
pub(crate) fn other_minimum(minimum: u8) -> u8 {
    if minimum == 1 { 2 } else { 1 }
}

impl Size {
    pub(crate) fn of(replicas: &[u32], target: Option<&[u32]>) -> Size {
        let target = target.unwrap_or(replicas);
        let kept = target.iter().filter(|id| replicas.contains(id)).count();
        Size { replicas: replicas.len(), kept, added: target.len() - kept }
    }
}

impl Layout {
    /// The layout with every broker running, and the id of each broker. The error is the number of brokers, if there are too many.
    pub(crate) fn of(
        partition: &DescribedPartition,
        target: Option<&[u32]>,
        first: Option<Size>,
    ) -> Result<(Layout, Vec<u32>), usize> {
        let elr = partition.elr.as_deref().unwrap_or_default();
        let last = partition.last_known_elr.and_then(|id| u32::try_from(id).ok());
        let mut ids = partition.replicas.clone();
        for id in target.unwrap_or_default().iter().chain(elr).chain(&last) {
            if ids.len() > MAX_BROKERS || !ids.contains(id) {
                ids.push(*id);
            }
        }
        let count = ids.len().max(first.map_or(0, |first| first.replicas + first.added));
        if count > MAX_BROKERS {
            return Err(count);
        }
        let set = |list: &[u32]| slots_where(&ids, |id| list.contains(&id));
        let slot = |id: u32| set(&[id]).iter().next();
        let is_moving = !partition.adding.is_empty() || !partition.removing.is_empty();
        let differs = |first: &Size| {
            partition.number > 0 && (is_moving || *first != Size::of(&partition.replicas, target))
        };
        let layout = Layout {
            brokers: ids.len() as u8,
            replicas: slots(0..partition.replicas.len()),
            leader: partition.leader.and_then(slot),
            isr: set(&partition.isr),
            adding: set(&partition.adding),
            removing: set(&partition.removing),
            elr: set(elr),
            is_elr_hidden: partition.elr.is_none(),
            last_known_elr: match (partition.last_known_elr, last) {
                (None, _) => LastKnownElr::Empty,
                (_, None) => LastKnownElr::NoLeader,
                (_, Some(id)) => LastKnownElr::of(slot(id)),
            },
            first: first.filter(differs),
            target: target.map(|target| target.iter().copied().filter_map(slot).collect()),
            ..Layout::default()
        };
        Ok((layout, ids))
    }

    pub(crate) fn healthy(brokers: u8) -> Layout {
        let replicas = slots(0..brokers.into());
        Layout { brokers, replicas, isr: replicas, leader: Some(BrokerId(0)), ..Layout::default() }
    }

    /// The replica that the controller remembers as the last leader.
    pub(crate) fn last_leader(&self) -> Option<BrokerId> {
        self.replicas.iter().find(|id| self.last_known_elr == LastKnownElr::of(Some(*id)))
    }

    /// The replica that is assumed to have been the last leader of an offline partition.
    pub(crate) fn last_to_stop(&self) -> Option<BrokerId> {
        self.last_leader().or(self.complete().iter().next())
    }

    /// The replicas that have every committed record. If none is known to, all are assumed to.
    pub(crate) fn complete(&self) -> BrokerSet {
        let original = self.replicas.minus(self.adding);
        let eligible = self.elr.union(self.last_leader().into_iter().collect());
        let known = self.isr.union(intersection(eligible, original));
        if known.is_empty() { original } else { known }
    }

    /// Whether the partition is offline, and the input names no replica that has every record.
    pub(crate) fn hides_isr(&self) -> bool {
        self.leader.is_none() && self.isr.union(self.elr).is_empty() && self.last_leader().is_none()
    }

    /// Whether a stopped broker other than the last leader is in the ELR, or can be.
    pub(crate) fn has_stopped_elr_member(&self) -> bool {
        let is_hidden = self.is_elr_hidden && self.leader.is_none() && self.isr.is_empty();
        let elr = if is_hidden { self.complete() } else { self.elr };
        let last_leader = self.last_leader().into_iter().collect();
        !intersection(elr, self.down).minus(last_leader).union(self.down_in_isr).is_empty()
    }

    /// The replicas that the plan adds.
    pub(crate) fn new_replicas(&self) -> BrokerSet {
        self.target.iter().flatten().copied().collect::<BrokerSet>().minus(self.replicas)
    }

    /// The replicas that run outside the ISR.
    pub(crate) fn lagging(&self) -> BrokerSet {
        self.replicas.minus(self.isr).minus(self.down)
    }

    pub(crate) fn is_degraded(&self) -> bool {
        self.isr != self.replicas || !self.down.union(self.stopped).is_empty()
    }

    /// Whether the plan, or a reassignment in progress, lowers the replication factor.
    pub(crate) fn shrinks(&self) -> bool {
        let now = self.replicas.minus(self.adding).len();
        self.target.as_ref().map_or(self.replicas.minus(self.removing).len(), |target| target.len())
            < now
    }

    /// Whether one is planned or in progress, or has left a former replica in the ELR.
    pub(crate) fn has_reassignment(&self) -> bool {
        let former = self.elr.minus(self.complete());
        self.target.is_some() || !self.adding.union(self.removing).union(former).is_empty()
    }

    pub(crate) fn has_copies_to_make(&self) -> bool {
        !self.new_replicas().union(self.adding).is_empty()
    }
}

impl Shape {
    /// Fills in what the input hides, and drops what these rules ignore.
    pub(crate) fn new(layout: &Layout, rules: Possibility) -> Shape {
        let mut layout = layout.clone();
        let has_elr = rules.kafka.has_elr();
        // Up to 2.3, brokers report an empty ISR for every offline partition (`MetadataCache`, KAFKA-8442).
        if layout.leader.is_none() && layout.isr.is_empty() && (layout.is_elr_hidden || !has_elr) {
            let all = || intersection(layout.complete(), layout.down);
            let down = rules.last_in_sync.map_or_else(all, BrokerSet::of);
            if has_elr { layout.elr = down } else { layout.isr = down }
        }
        if rules.stale_elr && layout.isr.len() < rules.min_isr.into() {
            layout.elr =
                layout.elr.union(layout.new_replicas()).union(layout.adding).minus(layout.isr);
        }
        if !has_elr {
            layout.elr = BrokerSet::EMPTY;
            layout.last_known_elr = LastKnownElr::Empty;
        }
        layout.first = layout.first.filter(|_| has_elr);
        layout.is_elr_hidden = false;
        let unclean_shutdown = rules.unclean_shutdown && has_elr;
        let rules = Possibility { stale_elr: false, last_in_sync: None, unclean_shutdown, ..rules };
        Shape { layout, rules }
    }
}

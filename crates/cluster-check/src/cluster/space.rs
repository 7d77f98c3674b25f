//! Whether each volume has room: now, while its logs grow, and for the copies that it receives.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use highwater_protocol::catch_up::{Bytes, CatchUp};
use highwater_protocol::log_dirs::{self, Dir};
use highwater_protocol::sorting::SharedSort;

use super::copies::{Copies, Transfer};
use super::model::Model;

/// A copy may take this much of the free space, in percent.
const FILL_PERCENT: Bytes = 90;
/// A volume with no more free space than this, in percent, is nearly full.
const RESERVE_PERCENT: Bytes = 5;
/// A volume must last this many seconds at its growth, and until the copy ends.
const MIN_SECONDS_LEFT: u128 = 3_600;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    Yes,
    Unknown,
    NearlyFull,
    /// The volume's growth fills it soon.
    Fills,
    /// The copy can fill the volume.
    Tight,
    No,
}

#[derive(Clone, Default)]
pub(super) struct Volume {
    pub(super) broker: u32,
    /// The indices of its log directories. The list is empty if the volume stands for the whole broker.
    pub(super) directories: Vec<usize>,
    pub(super) total: Option<Bytes>,
    pub(super) free: Bytes,
    /// In bytes per second, without the copies.
    pub(super) growth: Option<Bytes>,
    /// Whether `free` is a declared size less the listed logs. Other files can take the rest.
    pub(super) is_declared: bool,
}

pub(super) struct Space {
    pub(super) fit: Fit,
    pub(super) volume: Volume,
    /// What the copies can take of the volume, if it receives any.
    pub(super) needed: Option<Bytes>,
    /// What the volume's other logs grow by during the copy.
    pub(super) grown: Bytes,
}

impl Volume {
    pub(super) fn seconds_left(&self) -> Option<u128> {
        self.free.checked_div(self.growth?)
    }

    pub(super) fn used_permille(&self) -> Option<Bytes> {
        (self.total?.saturating_sub(self.free) * 1_000).checked_div(self.total?)
    }

    /// The bytes that a copy may add.
    pub(super) fn room(&self) -> Bytes {
        let kept = self.reserve().max(self.growth.unwrap_or(0) * MIN_SECONDS_LEFT);
        (self.free * FILL_PERCENT / 100).min(self.free.saturating_sub(kept))
    }

    fn reserve(&self) -> Bytes {
        self.total.unwrap_or(0) * RESERVE_PERCENT / 100
    }

    fn has(&self, directory: Option<usize>) -> bool {
        self.directories.is_empty()
            || directory.is_some_and(|index| self.directories.contains(&index))
    }
}

impl Space {
    pub(super) fn is_at_risk(&self) -> bool {
        self.fit > Fit::Unknown
    }

    /// Higher is worse.
    fn severity(&self) -> impl Ord + use<> {
        let taken = self.needed.map(|needed| {
            needed.saturating_add(self.grown).saturating_mul(1_000_000) / self.volume.free.max(1)
        });
        let soonest = self.volume.seconds_left().filter(|_| self.fit == Fit::Fills).map(Reverse);
        (self.fit, soonest, taken, self.volume.used_permille())
    }
}

/// The volumes of each broker whose free space is known or typed.
pub(super) struct Volumes(pub(super) BTreeMap<u32, Vec<Volume>>);

impl Volumes {
    pub(super) fn new(model: &Model) -> Volumes {
        let may_share = model.disks.values().any(|disks| disks.shares_volume());
        let mut all = BTreeMap::new();
        for &broker in model.brokers.keys() {
            let listed = model.directories(broker);
            let groups =
                model.disks.get(&broker).map(|disks| disks.volumes(may_share)).unwrap_or_default();
            let mut volumes = Vec::from_iter(groups.into_iter().map(|directories| {
                let (total, free) = listed[directories[0]].volume.unwrap_or_default();
                let growth = directories
                    .iter()
                    .filter_map(|index| listed[*index].growth)
                    .max()
                    .map(Bytes::from);
                Volume {
                    broker,
                    directories,
                    total: Some(total.into()),
                    free: free.into(),
                    growth,
                    is_declared: false,
                }
            }));
            if volumes.is_empty() {
                let declared = declared_volumes(model, broker);
                let most: Bytes = declared.iter().map(|volume| volume.free).sum();
                let typed = typed_volume(model, broker)
                    .filter(|typed| declared.is_empty() || typed.free <= most);
                volumes = typed.map_or(declared, |typed| vec![typed]);
            }
            all.extend((!volumes.is_empty()).then_some((broker, volumes)));
        }
        let mut volumes = Volumes(all);
        volumes.add_typed_growth(model);
        volumes
    }

    /// A typed write rate does not say what retention deletes, so all of the rate counts as growth.
    fn add_typed_growth(&mut self, model: &Model) {
        let mut typed: BTreeMap<(u32, usize), Bytes> = BTreeMap::new();
        for (topic, partition) in model.partitions() {
            let Some(rate) = model.load.write_rates.get(&(topic, partition.number)) else {
                continue;
            };
            let facts = model.facts(topic, partition.number);
            for &broker in partition.replicas.iter().filter(|id| !partition.adding.contains(id)) {
                let directory = model.log_on(&facts, broker, false).map(|(index, _)| index);
                if let Some(index) = self.of(broker).iter().position(|volume| volume.has(directory))
                {
                    *typed.entry((broker, index)).or_default() += rate;
                }
            }
        }
        for (broker, volumes) in &mut self.0 {
            for (index, volume) in volumes.iter_mut().enumerate() {
                volume.growth = volume.growth.max(typed.get(&(*broker, index)).copied());
            }
        }
    }

    pub(super) fn of(&self, broker: u32) -> &[Volume] {
        self.0.get(&broker).map_or(&[], Vec::as_slice)
    }

    /// The space on every running broker, the worst first. `earlier` has the arrivals of plans that run before these copies.
    pub(super) fn spaces(
        &self,
        model: &Model,
        copies: &Copies,
        earlier: &[Transfer],
    ) -> Vec<Space> {
        let seconds = match copies.catch_up() {
            _ if copies.arrivals.is_empty() => 0,
            CatchUp::Within { most: seconds, .. } | CatchUp::AtLeast(seconds, _) => seconds,
            CatchUp::Never(_) => 0,
        };
        let mut brokers: BTreeMap<u32, Traffic> = BTreeMap::new();
        brokers.extend(
            model.ids(|node| node.is_running()).into_iter().map(|id| (id, Traffic::default())),
        );
        for arrival in &copies.arrivals {
            brokers.entry(arrival.broker).or_default().arrivals.push(*arrival);
        }
        for arrival in earlier {
            if let Some(traffic) =
                brokers.get_mut(&arrival.broker).filter(|traffic| !traffic.arrivals.is_empty())
            {
                traffic.arrivals.push(*arrival);
            }
        }
        for departure in &copies.departures {
            brokers.entry(departure.broker).or_default().departures.push(*departure);
        }
        let mut spaces = Vec::new();
        for (broker, mut traffic) in brokers {
            traffic.arrivals.sort_shared_by_key(|arrival| Reverse(arrival.after(seconds)));
            let is_replaced = copies.replaced() == Some(broker);
            let mut volumes = self.of(broker).to_vec();
            if let Some(typed) =
                typed_volume(model, broker).filter(|_| is_replaced || volumes.is_empty())
            {
                volumes = vec![typed];
            }
            for volume in volumes.iter_mut().filter(|_| is_replaced) {
                (volume.free, volume.growth) = (volume.total.unwrap_or(volume.free), Some(0));
                volume.is_declared = false;
            }
            let whole = Volume {
                broker,
                free: volumes.iter().map(|volume| volume.free).sum(),
                ..Volume::default()
            };
            let whole = traffic.space(whole, 0, seconds);
            if volumes.is_empty() {
                spaces.push(Space { fit: Fit::Unknown, ..whole });
            } else if whole.fit == Fit::No {
                spaces.push(whole);
            } else {
                spaces.extend(volumes.into_iter().map(|volume| {
                    let placed = traffic.most_placed(model, &volume, is_replaced);
                    traffic.space(volume, placed, seconds)
                }));
            }
        }
        spaces.sort_shared_by_key(|space| Reverse(space.severity()));
        spaces
    }
}

/// The volumes in the cluster's definition: one for each log directory if the paths name them, or else one for the broker.
fn declared_volumes(model: &Model, broker: u32) -> Vec<Volume> {
    let (declared, listed) = (model.declared_volumes(broker), model.directories(broker));
    let volume = |directories: Vec<usize>, total: u64, used: Bytes| {
        let total = Bytes::from(total);
        Volume {
            broker,
            directories,
            total: Some(total),
            free: total.saturating_sub(used),
            growth: None,
            is_declared: true,
        }
    };
    let by_path = listed.iter().enumerate().map(|(index, directory)| {
        let path = directory.path.as_ref()?;
        let named = declared
            .iter()
            .find(|volume| path.split('/').any(|part| volume.directory.as_deref() == Some(part)))?;
        Some(volume(vec![index], named.size?, directory.log_bytes))
    });
    if let Some(volumes) = by_path.collect::<Option<Vec<_>>>().filter(|volumes| !volumes.is_empty())
    {
        return volumes;
    }
    let total =
        declared.iter().map(|volume| volume.size).sum::<Option<u64>>().filter(|total| *total > 0);
    Vec::from_iter(total.map(|total| {
        volume(Vec::new(), total, listed.iter().map(|directory| directory.log_bytes).sum())
    }))
}

fn typed_volume(model: &Model, broker: u32) -> Option<Volume> {
    let measured =
        model.directories(broker).iter().filter_map(|directory| directory.growth.map(Bytes::from));
    let growth = measured.reduce(|sum, rate| sum + rate);
    Some(Volume { broker, free: model.load.free_space?.into(), growth, ..Volume::default() })
}

impl Transfer {
    fn after(&self, seconds: u128) -> Bytes {
        self.write_rate.saturating_mul(seconds).saturating_add(self.bytes)
    }
}

/// The logs that one broker gains, the largest first, and those that it gives up.
#[derive(Default)]
struct Traffic {
    arrivals: Vec<Transfer>,
    departures: Vec<Transfer>,
}

impl Traffic {
    /// The most logs that Kafka places on a volume, of those whose directory it chooses. The volume wins every tie.
    fn most_placed(&self, model: &Model, volume: &Volume, is_empty: bool) -> usize {
        let directories = model.directories(volume.broker);
        let mut counts = Vec::from_iter(
            directories.iter().map(|directory| if is_empty { 0 } else { directory.logs }),
        );
        let is_open = |dir: &Dir| {
            directories
                .get(usize::from(*dir))
                .is_some_and(|known| known.failure.is_none() && !known.is_cordoned)
                && model.disks[&volume.broker].is_counted(usize::from(*dir))
        };
        let mut open = Vec::from_iter((0..Dir::MAX).filter(is_open));
        open.sort_shared_by_key(|dir| !volume.has(Some(usize::from(*dir))));
        let mut placed = 0;
        for _ in self.arrivals.iter().filter(|arrival| arrival.directory.is_none()) {
            let Some(dir) = log_dirs::place(open.iter().copied(), |dir| counts[usize::from(dir)])
            else {
                return usize::MAX;
            };
            counts[usize::from(dir)] += 1;
            placed += usize::from(volume.has(Some(dir.into())));
        }
        placed
    }

    /// The order in which Kafka creates logs is unknown, so the `placed` logs are assumed to be the largest.
    fn space(&self, volume: Volume, placed: usize, seconds: u128) -> Space {
        let sum = |transfers: &[&Transfer], seconds| {
            transfers.iter().map(|transfer| transfer.after(seconds)).fold(0, Bytes::saturating_add)
        };
        let (certain, others): (Vec<&Transfer>, Vec<_>) =
            self.arrivals.iter().partition(|arrival| volume.has(arrival.directory));
        let unplaced = others.into_iter().filter(|arrival| arrival.directory.is_none());
        let possible = Vec::from_iter(certain.iter().copied().chain(unplaced.take(placed)));
        let leaving = Vec::from_iter(
            self.departures.iter().filter(|departure| volume.has(departure.directory)),
        );
        let grown = |seconds: u128| volume.growth.unwrap_or(0).saturating_mul(seconds);
        let taken = |seconds| sum(&possible, seconds).saturating_add(grown(seconds));
        let (later, available) = (seconds.max(MIN_SECONDS_LEFT), volume.free + sum(&leaving, 0));
        let is_nearly_full = available <= volume.reserve() + sum(&possible, 0);
        let fills = grown(seconds) > volume.free
            || taken(later) > sum(&leaving, later).saturating_add(volume.free);
        let (fit, seconds) = match possible.is_empty() {
            false if sum(&certain, 0) > available => (Fit::No, 0),
            false if taken(seconds) > volume.free * FILL_PERCENT / 100 || is_nearly_full => {
                (Fit::Tight, seconds)
            }
            false if fills => (Fit::Tight, later),
            true if fills => (Fit::Fills, seconds),
            true if is_nearly_full => (Fit::NearlyFull, seconds),
            _ if volume.is_declared => (Fit::Unknown, seconds),
            _ => (Fit::Yes, seconds),
        };
        Space {
            fit,
            needed: (!possible.is_empty()).then(|| sum(&possible, seconds)),
            grown: grown(seconds),
            volume,
        }
    }
}

//! The sizes of the disks, which follow from what the engine has stored on them.

use super::GB;
use super::case::{Case, MOVED, Question};
use super::state::{Dir, State};

const LARGE_DISK: u64 = 500_000 * GB;

#[derive(Clone, Copy)]
pub(super) struct SmallDisk {
    pub(super) broker: u32,
    pub(super) room: Room,
}

/// The space in the fullest log directory of a broker.
#[derive(Clone, Copy)]
pub(super) enum Room {
    Bytes(u64),
    PermilleUsed(u64),
    MinutesOfWrites(u64),
    /// A share of the bytes that the plan or the replacement copies.
    PercentOfCopy(u64),
}

/// The size of each log directory of a broker. The engine gives them all the same size.
pub(super) fn disk_size(case: &Case, current: &State, broker: u32) -> u64 {
    let Some(disk) = case.small_disk.filter(|disk| disk.broker == broker) else {
        return LARGE_DISK;
    };
    let dirs = &current.broker(broker).dirs;
    let size = |dir: &Dir| match disk.room {
        Room::Bytes(free) => dir.used() + free,
        Room::PermilleUsed(permille) => dir.used() * 1000 / permille,
        Room::MinutesOfWrites(minutes) => {
            let rates = dir.logs.keys().map(|index| current.partitions[*index].write_rate);
            dir.used() + rates.sum::<u64>() * 60 * minutes
        }
        Room::PercentOfCopy(_) if case.question == Question::Replace => LARGE_DISK,
        Room::PercentOfCopy(percent) => {
            let copied: u64 = current.partitions_of(MOVED).map(|partition| partition.size).sum();
            dir.used() + copied * percent / 100
        }
    };
    dirs.iter().map(size).max().expect("a log directory")
}

/// The size of the replaced broker's new disks, if it differs from the size of its old disks.
pub(super) fn new_disk_size(case: &Case, current: &State) -> Option<u64> {
    let Room::PercentOfCopy(percent) = case.small_disk?.room else { return None };
    let copied: u64 = current.broker(case.subject).dirs.iter().map(Dir::used).sum();
    (case.question == Question::Replace).then_some(copied * percent / 100)
}

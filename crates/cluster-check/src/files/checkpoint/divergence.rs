//! Compares two replicas' epochs with the protocol's own truncation rules.
//!
//! The rules only compare offsets, so one record stands for each range between two start offsets.

use highwater_protocol::epoch_cache::AssignRule;
use highwater_protocol::follower::truncation_target;
use highwater_protocol::leader::epoch_end;
use highwater_protocol::log::{Entry, ReplicaLog};
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{LeaderEpoch, Offset, RecordId};

pub(super) type Epochs = [(u32, u64)];

/// The first offset that two files assign to different epochs.
pub(super) struct Divergence {
    pub(super) offset: u64,
    /// Its epoch on the follower and on the leader.
    pub(super) epochs: [u32; 2],
    /// Whether a later epoch in each file proves that both logs extend beyond it.
    pub(super) is_certain: bool,
    /// Whether one file has no earlier offsets, which may have differed too.
    pub(super) may_be_earlier: bool,
    /// Where the follower truncates, if that removes the difference.
    pub(super) truncation: Option<u64>,
}

/// The start offsets of all files, in order.
pub(super) fn boundaries<'a>(files: impl IntoIterator<Item = &'a Epochs>) -> Vec<u64> {
    let mut starts: Vec<u64> = files.into_iter().flatten().map(|(_, start)| *start).collect();
    starts.sort_shared();
    starts.dedup();
    starts
}

pub(super) fn find(follower: &Epochs, leader: &Epochs) -> Option<Divergence> {
    let starts = boundaries([follower, leader]);
    let [own, other] = [follower, leader].map(|epochs| longest_log(epochs, &starts));
    let (offset, epochs) = (0..).map(Offset).zip(&starts).find_map(|(at, offset)| {
        let epochs = [own.entry(at)?.epoch.0, other.entry(at)?.epoch.0];
        (epochs[0] != epochs[1]).then_some((*offset, epochs))
    })?;
    let truncation = truncate(own, &other).and_then(|end| starts.get(end.0 as usize).copied());
    Some(Divergence {
        offset,
        epochs,
        is_certain: offset < follower.last()?.1.min(leader.last()?.1),
        may_be_earlier: offset > 0 && offset == follower[0].1.max(leader[0].1),
        truncation: truncation.filter(|end| *end <= offset),
    })
}

fn longest_log(epochs: &Epochs, starts: &[u64]) -> ReplicaLog {
    let mut log = ReplicaLog::default();
    for (end, offset) in (1..).zip(starts) {
        let begun = &epochs[..epochs.partition_point(|(_, start)| start <= offset)];
        if let Some((epoch, _)) = begun.last() {
            let entry = Entry { epoch: LeaderEpoch(*epoch), record: RecordId(0) };
            log.append(entry, AssignRule::ReplaceConflicting);
        } else {
            log.truncate_fully_and_start_at(Offset(end));
        }
    }
    log
}

fn truncate(mut follower: ReplicaLog, leader: &ReplicaLog) -> Option<Offset> {
    loop {
        let response = epoch_end(leader, follower.epochs().latest()?.epoch)?;
        let target = truncation_target(&follower, response);
        if target.complete {
            return Some(target.end);
        }
        follower.truncate_to(target.end);
    }
}

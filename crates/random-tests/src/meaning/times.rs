//! The durations of a run, added up from each of its states.

use std::collections::BTreeMap;

use highwater_engine::PartitionId;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

use super::state::State;

/// For how long something holds in the cluster that the clients use.
#[derive(Default)]
pub(super) struct Times {
    /// The time for each number of partitions without writes.
    pub(super) stopped: BTreeMap<u64, Millis>,
    pub(super) without_reads: Millis,
    pub(super) without_leader: Millis,
    pub(super) rebalancing: Millis,
    /// This time is that of the source.
    pub(super) fewer_copies: Millis,
    pub(super) one_copy: Millis,
    /// The longest time in which a leader had uncommitted records and did not advance its high watermark.
    pub(super) longest_stall: Millis,
}

impl Times {
    pub(super) fn of(run: &Timeline) -> Times {
        let (mut times, acks) = (Times::default(), run.acks());
        let mut stalls = BTreeMap::new();
        let lengths = (0..run.len())
            .map(|position| (position, run.time_at(position + 1) - run.time_at(position)));
        for (position, length) in lengths.filter(|(_, length)| *length > 0) {
            let clusters = run.clusters_at(position);
            let (state, source) = (State(clusters.active()), State(clusters.source()));
            let time = |holds: &dyn Fn(PartitionId) -> bool| {
                length * u64::from(state.data_partitions().any(holds))
            };
            let stopped =
                state.data_partitions().filter(|id| !state.serves_producer(*id, acks)).count();
            *times.stopped.entry(stopped as u64).or_default() += length;
            times.without_reads += time(&|id| state.read_obstacle(id).is_some());
            times.without_leader +=
                time(&|id| state.leader(id).is_none_or(|leader| !state.leads(leader, id)));
            times.one_copy +=
                time(&|id| state.isr(id).len() == 1 && state.serves_producer(id, acks));
            times.rebalancing +=
                length * u64::from(state.groups().any(|group| group.is_rebalancing()));
            times.fewer_copies +=
                length * u64::from(source.data_partitions().any(|id| source.lacks_copies(id)));
            // A record with a size can take minutes to copy, and skipped time moves no offset.
            for id in state.data_partitions().filter(|_| !state.has_sizes()) {
                let log = state.0.acting_leader(id).map(|leader| &leader.log);
                let held_at = log
                    .filter(|log| log.high_watermark() < log.end())
                    .map(|log| log.high_watermark());
                let (known, stall) = stalls.entry(id).or_insert((None, 0));
                *stall = if held_at.is_some() && held_at == *known { *stall + length } else { 0 };
                *known = held_at;
                times.longest_stall = times.longest_stall.max(*stall);
            }
        }
        times
    }

    pub(super) fn with_stopped(&self, at_least: u64) -> Millis {
        self.stopped.range(at_least..).map(|(_, time)| time).sum()
    }
}

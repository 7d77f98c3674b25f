//! What the crash of a member repeats or skips of a load. A simulated record stands for many polls and commits, so the amounts
//! are the means of `highwater_protocol::group::polling`, and do not depend on when the last such record was written.

use highwater_protocol::backpressure::consumer_id;
use highwater_protocol::bandwidth::bytes_in;
use highwater_protocol::group::AUTO_COMMIT_INTERVAL;
use highwater_protocol::group::polling::Polling;
use highwater_protocol::keyless::scaled;
use highwater_protocol::{PartitionId, RecordId};

use super::Cluster;
use crate::client::member::GroupConsumer;
use crate::group::CommitTime;
use crate::reads::ReadLimit;

/// A partition whose load a member keeps up with.
struct Followed {
    partition: PartitionId,
    /// Bytes per second.
    rate: u64,
    record_bytes: u64,
    /// The bytes that have been written since the member's last automatic commit.
    since_auto_commit: u64,
    /// The records that the member has processed, and whose commit has not reached the coordinator.
    uncommitted: Vec<RecordId>,
    /// The records whose commit has reached the coordinator, and that the member has not processed.
    unprocessed: Vec<RecordId>,
    last_processed: Option<RecordId>,
}

impl Cluster {
    pub(super) fn lose_read_progress(&mut self, id: u8) {
        let Some(member) = self.members().iter().find(|it| it.id.consumer == id && it.is_up) else {
            return;
        };
        let member = member.clone();
        let followed = self.followed_by(&member);
        let rate: u64 = followed.iter().map(|it| it.rate).sum();
        if let Some(record_bytes) = followed.iter().map(|it| it.record_bytes).max() {
            let polling = Polling {
                rate: rate / record_bytes,
                each: member.micros_per_record() / member.workers(),
                delay: self.config.timings.network_delay,
                max_poll_records: member.poll_limit().into(),
            };
            match self.group_at(member.group).config().commit() {
                CommitTime::Before => {
                    self.skip_after_commit(
                        &member,
                        &followed,
                        polling.skipped_by_crash() * record_bytes,
                    );
                }
                _ if !member.applies_duplicates() => {}
                CommitTime::After => {
                    let bytes = polling.repeated_by_crash() * record_bytes;
                    self.repeat_part(&member, &followed, &|it| scaled(bytes, it.rate, rate));
                }
                CommitTime::Auto => {
                    self.repeat_part(&member, &followed, &|it| it.since_auto_commit);
                }
            }
        }
        self.lose_half_of_poll(&member, &followed);
    }

    fn followed_by(&self, member: &GroupConsumer) -> Vec<Followed> {
        let group = self.group_at(member.group);
        let followed = self.divisible_loads().filter_map(|(source, load, _)| {
            let partition = load.partition;
            let position = member.reading.get(&partition).filter(|it| !it.is_paused)?.position?;
            let log = &self.acting_leader(partition)?.log;
            let unread = log.range(position, log.high_watermark()).len();
            if unread > 2 || group.read_limit(partition).is_some() || !member.can_read(self.now) {
                return None;
            }
            let committed = member.appended_commit(partition, &self.ledger);
            let committed = committed.or(group.committed(partition)).unwrap_or(position);
            let records = |from| log.range(from, position).iter().map(|entry| entry.record);
            let is_processed = |record: &RecordId| group.times_done(*record) == 1;
            let work = member.work.iter().filter(|task| task.partition == partition);
            let time = member.time_since_auto_commit(self.now).unwrap_or(0);
            Some(Followed {
                partition,
                rate: load.accepted,
                record_bytes: source.plan.record_bytes(),
                since_auto_commit: bytes_in(
                    load.accepted,
                    time.min(self.now - source.started_at()),
                ),
                uncommitted: records(committed).filter(is_processed).collect(),
                unprocessed: work.filter(|it| it.offset < committed).map(|it| it.record).collect(),
                last_processed: records(log.start()).rfind(is_processed),
            })
        });
        followed.collect()
    }

    /// Makes the next member process so many bytes of each partition again.
    fn repeat_part(
        &mut self,
        member: &GroupConsumer,
        followed: &[Followed],
        repeated: &dyn Fn(&Followed) -> u64,
    ) {
        let (sizes, results) = (&self.ledger.sizes, &mut self.ledger.outside.groups[member.group]);
        for partition in followed {
            let simulated: u64 = partition.uncommitted.iter().map(|it| sizes.of(*it)).sum();
            results.repeated_bytes += repeated(partition).saturating_sub(simulated);
            let mut excess =
                simulated.saturating_sub(repeated(partition).max(partition.record_bytes));
            // If more than two records are too much, the commits have been failing.
            if excess < partition.uncommitted.iter().take(2).map(|it| sizes.of(*it)).sum() {
                for &record in partition.uncommitted.iter().take(2) {
                    let spared = excess.min(sizes.of(record) - 1);
                    results.missed_bytes.insert((record, 2), spared);
                    excess -= spared;
                }
            }
        }
    }

    /// Makes the group skip so many bytes: of the records that it has committed and not processed, or else of its last one.
    fn skip_after_commit(&mut self, member: &GroupConsumer, followed: &[Followed], bytes: u64) {
        let (sizes, results) = (&self.ledger.sizes, &mut self.ledger.outside.groups[member.group]);
        let unprocessed = Vec::from_iter(followed.iter().flat_map(|it| &it.unprocessed));
        for &&record in &unprocessed {
            let skipped = bytes.max(sizes.record_bytes(Some(record))) / unprocessed.len() as u64;
            results.processed_parts.insert(record, sizes.of(record).saturating_sub(skipped));
        }
        let mut left = if unprocessed.is_empty() { bytes } else { 0 };
        for record in followed.iter().filter_map(|it| it.last_processed) {
            let skipped = left.min(sizes.of(record));
            results.missed_bytes.extend((skipped > 0).then_some(((record, 1), skipped)));
            left -= skipped;
        }
    }

    /// A member that is behind is assumed to be halfway between two commits.
    fn lose_half_of_poll(&mut self, member: &GroupConsumer, followed: &[Followed]) {
        let (group, commit) = (member.group, self.group_at(member.group).config().commit());
        let polled = |partition| member.work.iter().filter(move |task| task.partition == partition);
        let storage = &mut self.hosts.storage;
        let busy = Vec::from_iter(storage.read_demands.iter().filter(|demand| {
            let has_polled =
                commit != CommitTime::Auto && polled(demand.partition).next().is_some();
            demand.flow.follower == consumer_id(member.id.consumer)
                && demand.poll > 0
                && demand.limit.map_or(has_polled, |limit| limit == ReadLimit::Processing)
                && followed.iter().all(|it| it.partition != demand.partition)
        }));
        for demand in &busy {
            let read = storage.reads.get_mut(&(demand.subscriber, demand.partition));
            let Some(read) = read else { continue };
            let first = polled(demand.partition).next();
            let Some(record) = first.map(|task| task.record).or(read.next) else { continue };
            let (sizes, results) = (&self.ledger.sizes, &mut self.ledger.outside.groups[group]);
            let (size, least) = (sizes.of(record), sizes.record_bytes(Some(record)));
            if size <= least {
                continue;
            }
            let mut poll = demand.poll / busy.len() as u64;
            if commit == CommitTime::Auto {
                poll = poll.max(bytes_in(read.rate, AUTO_COMMIT_INTERVAL));
            }
            let (half, ahead) = ((poll / 2).clamp(least, size), read.ahead.max(0).cast_unsigned());
            match (commit, first) {
                (CommitTime::Before, None) => {
                    let bytes = half.min(size.saturating_sub(ahead));
                    (read.ahead, read.missed) =
                        ((ahead + bytes).cast_signed(), read.missed + bytes);
                }
                (CommitTime::Before, Some(_)) => {
                    let skipped = half / polled(demand.partition).count() as u64;
                    results.processed_parts.extend(
                        polled(demand.partition).map(|task| {
                            (task.record, sizes.of(task.record).saturating_sub(skipped))
                        }),
                    );
                }
                (_, first) => {
                    // The next member continues within the record.
                    let processed = first.map_or(ahead, |_| size);
                    read.offset = first.map_or(read.offset, |task| task.offset);
                    read.next = Some(record);
                    read.ahead = processed.saturating_sub(half).cast_signed();
                    let repeated =
                        if commit == CommitTime::Auto { half.min(processed) } else { half };
                    results.repeated_bytes += repeated * u64::from(member.applies_duplicates());
                }
            }
        }
    }
}

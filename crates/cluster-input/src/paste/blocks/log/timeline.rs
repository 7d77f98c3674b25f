//! Puts the entries of all logs in order, and combines those that are about one event.

use highwater_protocol::sorting::SharedSort;
use std::collections::{BTreeMap, BTreeSet};

use super::{Entry, Message, metadata};

/// The length of `2025-03-04 09:12:40`.
const WITH_DATE: usize = 19;

pub(super) fn merge(entries: &mut Vec<Entry>) {
    sort(entries);
    remove_repeated_elections(entries);
    remove_resumed_fetchers(entries);
    metadata::mark_losses(entries);
    metadata::combine_stray_logs(entries);
    let mut partitions: BTreeMap<Option<String>, Truncations> = BTreeMap::new();
    for entry in entries {
        partitions.entry(entry.partition.clone()).or_default().read(entry);
    }
}

/// Only times with dates are compared. A line without a time stays below the one before it.
fn sort(entries: &mut Vec<Entry>) {
    if entries.iter().filter_map(|entry| entry.time.as_ref()).any(|time| time.len() < WITH_DATE) {
        return;
    }
    let has_zones = entries.iter().all(|entry| entry.time.is_none() || entry.utc.is_some());
    let (mut utc, mut time) = (None, None);
    let mut timed = Vec::from_iter(entries.drain(..).map(|entry| {
        time = entry.time.clone().or(time.take());
        utc = entry.utc.filter(|_| has_zones).or(utc);
        ((utc, time.clone()), entry)
    }));
    timed.sort_shared_by(|a, b| a.0.cmp(&b.0));
    entries.extend(timed.into_iter().map(|(_, entry)| entry));
}

/// The KRaft controller logs an unclean election once with only the topic's id, and again whenever it replays the record.
fn remove_repeated_elections(entries: &mut Vec<Entry>) {
    let is_named = |it: &Entry| {
        matches!(it.message, Message::UncleanElection { .. }) && it.partition.is_some()
    };
    let (names_partition, mut seen) = (entries.iter().any(is_named), BTreeSet::new());
    entries.retain(|entry| match &entry.message {
        Message::UncleanElection { change: Some(change) } => {
            seen.insert((entry.partition.clone(), change.clone()))
        }
        Message::UncleanElection { .. } => is_named(entry) || !names_partition,
        _ => true,
    });
}

/// A follower that learns of a new leader epoch from its leader marks the partition as failed, until the controller's
/// update arrives (`AbstractFetcherThread.onPartitionFenced`). If the log has that update, only the leader has changed.
fn remove_resumed_fetchers(entries: &mut [Entry]) {
    let (mut fenced, mut waiting) = (BTreeSet::new(), BTreeMap::new());
    for Entry { message, partition, broker, .. } in entries {
        let Some(replica) = partition.as_deref().zip(*broker) else { continue };
        let was_fenced = fenced.remove(&replica);
        match message {
            Message::LeaderChanged => _ = fenced.insert(replica),
            Message::FetcherFailed if was_fenced => _ = waiting.insert(replica, message),
            Message::BecameFollower { .. } | Message::BecameLeader { .. } => {
                if let Some(failure) = waiting.remove(&replica) {
                    *failure = Message::Routine;
                }
            }
            _ => {}
        }
    }
}

/// Finds a partition's truncations below the high watermark, of which some releases don't warn (KAFKA-19474).
#[derive(Default)]
struct Truncations {
    /// Of each broker, when it became a follower.
    high_watermarks: BTreeMap<u32, u64>,
    /// For each offset that a fetcher has announced, whether it is below the high watermark.
    announced: BTreeMap<String, bool>,
    /// The brokers whose latest truncation was found to be so.
    found: BTreeSet<u32>,
}

impl Truncations {
    fn read(&mut self, entry: &mut Entry) {
        match (entry.message.clone(), entry.broker) {
            (Message::BecameFollower { high_watermark }, Some(id)) => {
                self.high_watermarks.insert(id, high_watermark.parse().unwrap_or(0));
                self.found.remove(&id);
            }
            (Message::Truncating { offset }, Some(id)) => {
                let is_committed = self.truncate(entry, id, &offset);
                self.announced.insert(offset, is_committed);
            }
            (Message::Truncated { offset }, broker) => {
                let only =
                    self.high_watermarks.keys().next().filter(|_| self.high_watermarks.len() == 1);
                match (self.announced.remove(&offset), broker.or(only.copied())) {
                    (Some(true), _) => entry.message = Message::Routine,
                    (None, Some(id)) => _ = self.truncate(entry, id, &offset),
                    _ => {}
                }
            }
            (Message::TruncatedCommitted { .. }, Some(id)) if self.found.remove(&id) => {
                entry.message = Message::Routine
            }
            _ => {}
        }
    }

    /// Returns whether it removes committed records.
    fn truncate(&mut self, entry: &mut Entry, broker: u32, offset: &str) -> bool {
        let known = self.high_watermarks.get_mut(&broker).zip(offset.parse::<u64>().ok());
        let Some((high_watermark, end)) = known.filter(|(known, end)| end < known) else {
            return false;
        };
        let high_watermark = std::mem::replace(high_watermark, end).to_string();
        entry.message = Message::TruncatedCommitted { offset: offset.to_owned(), high_watermark };
        self.found.insert(broker);
        true
    }
}

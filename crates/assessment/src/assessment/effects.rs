//! What the applications have done with the records: skipped or repeated them, sent them to a dead letter queue, or
//! published them to only one of two topics.

use highwater_engine::Cluster;
use highwater_engine::table::{SmallMap, SmallSet};
use highwater_messages::record_label;
use highwater_protocol::RecordId;
use highwater_scenario::RunOutcome;
use highwater_scenario::outcome::{skipped_records, user_partitions};
use serde::{Deserialize, Serialize};

use super::Measure;
use super::name::{Name, Names, Reader};

/// The counts that [`RunOutcome`] lacks, and the names of the records where they are few.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(super) struct Effects {
    /// The records and the bytes that some group has yet to process.
    pub(super) backlog: (u64, u64),
    /// Whether the `LAG` of some group can't be determined.
    pub(super) has_unknown_lag: bool,
    /// The records that wait at closed gates.
    pub(super) held: u32,
    /// The records and the bytes in dead letter queues.
    pub(super) dead_letters: (u64, u64),
    /// The events that one of their two topics will never get; `None` if no event was published.
    pub(super) one_sided: Option<u32>,
    /// The topic that lacks those events, if it is the same one for all.
    pub(super) incomplete_topic: Option<Name>,
    /// Whether every published event is in both of its topics or in neither.
    pub(super) has_published_all: bool,
    /// The records of aborted transactions that some group has processed.
    pub(super) aborted: u64,
    /// The group that has skipped records, if it is the only one of several.
    pub(super) skipping_group: Option<Reader>,
    /// The most copies that a log has of one record.
    pub(super) most_copies: u32,
    /// Whether a log has duplicates, and the application sends records again.
    pub(super) is_resent: bool,
    /// The most times that some group has processed one record.
    pub(super) most_repeats: u32,
    skipped_names: Option<Names>,
    reprocessed_names: Option<Names>,
    dead_letter_names: Option<Names>,
    one_sided_names: Option<Names>,
}

impl Effects {
    pub(super) fn of(state: &Cluster, outcome: &RunOutcome) -> Effects {
        let held = state.publisher().held.iter().map(|write| write.count).sum();
        let mut effects = Effects { held, ..Effects::default() };
        if outcome.duplicated > 0 {
            effects.is_resent = state.config().producer_buffer.resend_time().is_some();
            effects.most_copies =
                user_partitions(state).map(|id| state.most_copies(id)).fold(0, Ord::max);
        }
        effects.add_groups(state, outcome);
        if !state.publisher().deliveries.is_empty() {
            effects.add_published_events(state);
        }
        effects
    }

    /// The names of the records that a measure counts.
    pub(super) fn names(&self, measure: Measure) -> Option<Names> {
        match measure {
            Measure::Unprocessed => self.skipped_names,
            Measure::Reprocessed => self.reprocessed_names,
            Measure::DeadLettered => self.dead_letter_names,
            Measure::OneSided => self.one_sided_names,
            _ => None,
        }
    }

    fn add_groups(&mut self, state: &Cluster, outcome: &RunOutcome) {
        let ledger = state.ledger();
        let names = |records: &SmallSet<RecordId>| {
            let label = |record: &RecordId| record_label(&ledger.record_name(*record));
            // A record of the traffic has a name only in the picture, which can be far past it.
            let is_traffic = |id: &RecordId| {
                ledger.batch_of(*id).is_some_and(|(id, _)| ledger.batch(id).is_traffic())
            };
            Names::of(&mut records.iter().map(label)).filter(|_| !records.iter().any(is_traffic))
        };
        let amount = |records: &SmallSet<RecordId>| {
            let bytes = records.iter().map(|record| ledger.retained_size(*record));
            (records.iter().count() as u64, bytes.sum::<u64>())
        };
        let dead_letters: SmallSet<_> =
            state.groups().flat_map(|group| group.dead_letters()).copied().collect();
        // Only one of the records that a simulated one stands for has failed.
        let failed = dead_letters.iter().map(|record| ledger.size_of_one(*record));
        self.dead_letters = (amount(&dead_letters).0, failed.sum());
        self.backlog = backlog(state);
        self.has_unknown_lag = state.groups().any(|group| !group.has_known_lag());
        if ledger.has_transactions() {
            let processed = state.groups().flat_map(|group| group.results().events());
            self.aborted =
                amount(&processed.filter(|record| ledger.is_aborted(*record)).collect()).0;
        }
        if outcome.reprocessed > 0 {
            let times = state
                .groups()
                .flat_map(|group| group.results().events().map(move |it| group.times_done(it)));
            self.most_repeats = times.fold(0, Ord::max);
        }
        // After a failover, a record has another name in the target.
        if outcome.has_failed_over() {
            return;
        }
        self.dead_letter_names = names(&dead_letters);
        if outcome.skipped > 0 {
            let skipped = skipped_records(state).into_iter().collect();
            self.skipped_names = names(&skipped);
            self.skipping_group = only_skipping_group(state, &skipped);
        }
        if (1..=2).contains(&outcome.reprocessed) {
            let repeated = state.groups().flat_map(|group| {
                group.results().events().filter(move |record| group.times_done(*record) > 1)
            });
            self.reprocessed_names = names(&repeated.collect());
        }
    }

    fn add_published_events(&mut self, state: &Cluster) {
        let missing = Vec::from_iter(
            state
                .one_sided_events()
                .filter(|(event, partition)| !state.is_publishing(event, *partition)),
        );
        self.has_published_all = state.one_sided_events().next().is_none();
        self.one_sided = Some(missing.len() as u32);
        self.one_sided_names = Names::of(&mut missing.iter().map(|(event, _)| event.to_string()));
        let mut topics =
            missing.iter().filter_map(|(_, partition)| state.config().partition(*partition));
        if let Some((first, _)) = topics.next()
            && topics.all(|(topic, _)| topic.name == first.name)
        {
            self.incomplete_topic = Some(Name::new(&first.name));
        }
    }
}

fn backlog(state: &Cluster) -> (u64, u64) {
    let mut sizes = SmallMap::new();
    for group in state.groups() {
        for record in group.committed_backlog() {
            let size = sizes.get_or_insert_with(record, || 0);
            *size = group.bytes_left(record).max(*size);
        }
    }
    (sizes.len() as u64, sizes.values().sum())
}

fn only_skipping_group(state: &Cluster, skipped: &SmallSet<RecordId>) -> Option<Reader> {
    let ledger = state.ledger();
    let mut lacking = skipped.iter().flat_map(|record| {
        let partition = ledger.batch_of(*record).map(|(id, _)| ledger.batch(id).partition);
        let groups = partition.into_iter().flat_map(|partition| state.subscribers(partition));
        groups.filter(|group| group.has_to_process(*record)).map(|group| group.name())
    });
    let (first, group_count) = (lacking.next()?, state.groups().count());
    (group_count > 1 && lacking.all(|name| name == first))
        .then(|| Reader::group(first, group_count))
}

//! How long records wait for their consumers, and which groups don't keep up.

use highwater_engine::pair::Clusters;
use highwater_engine::waits::Waits;
use highwater_messages::{Lang, consumers as words};
use highwater_protocol::lag::Millis;
use serde::{Deserialize, Serialize};

use super::name::Reader;
use super::wait_time;

/// A longer wait of a record is harm. One election or one rebalance of healthy members takes less.
pub const LONG_WAIT_MS: Millis = 20_000;
/// A group whose lag is growing does not keep up once a committed record has waited so long.
pub const GROWING_WAIT_MS: Millis = 5_000;

/// A reader's lag at the end of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
enum Lag {
    /// The reader keeps up with the committed records.
    None,
    Growing,
    Shrinking,
    Steady,
}

/// The waits of the records for one reader.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct ReaderWait {
    reader: Reader,
    pub(super) longest: Millis,
    lag: Lag,
}

/// The waits for all readers of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct ReaderWaits {
    /// The reader with the longest wait; `None` if the run has no consumer and no group.
    pub(crate) slowest: Option<ReaderWait>,
    /// The slowest group that has a backlog and no running consumer.
    pub(super) stopped: Option<ReaderWait>,
    /// How many groups have a backlog and no running consumer.
    pub(super) stopped_count: u32,
    /// Whether some group has no running consumer, even if no record waits for it.
    pub(crate) has_empty_group: bool,
    /// The longest time for which a committed record has waited for a group.
    pub(super) after_commit: Millis,
    /// The slowest running group that does not keep up.
    pub(super) behind: Option<ReaderWait>,
    /// The next slowest of those groups.
    pub(super) also_behind: Option<ReaderWait>,
    /// The age of the oldest committed record that waits for a group with a lag.
    pub(super) lag_time: Millis,
    /// The mean wait for the groups. A run with sizes has none, because its records stand for unequal numbers of writes.
    pub(super) mean: Option<Millis>,
}

impl ReaderWaits {
    pub(crate) fn is_slowest_stopped(&self) -> bool {
        self.stopped.is_some() && self.stopped == self.slowest
    }

    /// `is_live` says whether the clients are still at work. Otherwise they have had the time to finish.
    pub(super) fn of(clusters: &Clusters, is_live: bool) -> ReaderWaits {
        let all = clusters.waits();
        let groups = || all.iter().filter(|waits| waits.group.is_some());
        let judge = |waits| ReaderWait::of(waits, groups().count(), is_live);
        let slowest_with_lag = |is_stopped, except| {
            let readers = groups().filter(|waits| waits.is_stopped == is_stopped).map(judge);
            readers
                .filter(|wait| wait.has_lag() && Some(*wait) != except)
                .max_by_key(|wait| wait.longest)
        };
        let behind = slowest_with_lag(false, None);
        let total: Millis = groups().map(|waits| waits.total).sum();
        let count = groups().map(|waits| waits.count).sum();
        ReaderWaits {
            slowest: all.iter().map(judge).max_by_key(|wait| wait.longest),
            stopped: slowest_with_lag(true, None),
            has_empty_group: groups().any(|waits| waits.is_stopped),
            behind,
            also_behind: slowest_with_lag(false, behind),
            stopped_count: groups()
                .filter(|waits| waits.is_stopped && judge(waits).has_lag())
                .count() as u32,
            after_commit: groups().map(|waits| waits.longest_after_commit).max().unwrap_or(0),
            lag_time: groups()
                .filter(|waits| judge(waits).has_lag())
                .filter_map(|waits| waits.backlog_age)
                .max()
                .unwrap_or(0),
            mean: if clusters.has_sizes() { None } else { total.checked_div(count) },
        }
    }
}

impl ReaderWait {
    fn of(waits: &Waits, group_count: usize, is_live: bool) -> ReaderWait {
        let reader =
            waits.group.as_ref().map_or(Reader::Consumer, |name| Reader::group(name, group_count));
        let trend = match waits.backlog_change {
            1.. if is_live => Lag::Growing,
            ..=-1 if !waits.is_stopped => Lag::Shrinking,
            _ => Lag::Steady,
        };
        let least_age =
            if waits.is_stopped || !is_live && !waits.is_processing && reader != Reader::Consumer {
                0
            } else if trend == Lag::Growing {
                GROWING_WAIT_MS
            } else {
                LONG_WAIT_MS
            };
        let lag = if waits.backlog_age >= Some(least_age) { trend } else { Lag::None };
        ReaderWait { reader, longest: waits.longest, lag }
    }

    pub(super) fn has_lag(self) -> bool {
        self.lag != Lag::None
    }

    /// Whether the run has other groups, so that a result has to say which one is meant.
    pub(super) fn is_one_of_several_groups(self) -> bool {
        matches!(self.reader, Reader::FirstGroup | Reader::Group(_))
    }

    /// `group audit`
    pub(crate) fn reader(self, lang: Lang) -> String {
        self.reader.text(lang)
    }

    /// `records wait up to 180 s for group audit, whose lag is growing`
    pub(super) fn text(self, lang: Lang) -> String {
        self.with_lag(words::wait(lang, wait_time(lang, self.longest), self.reader(lang)), lang)
    }

    /// Adds what the lag does to a clause that ends with the reader.
    pub(crate) fn with_lag(self, clause: String, lang: Lang) -> String {
        match self.lag {
            Lag::None => clause,
            Lag::Growing => words::lag_grows(lang, clause),
            Lag::Shrinking => words::lag_shrinks(lang, clause),
            Lag::Steady => words::lag_stays(lang, clause),
        }
    }
}

//! Derives the waits of a run from what its clients saw. The engine and a real cluster share these definitions.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{Period, Totals};

/// When the clients saw each record, which `R` identifies. Times are counted from the start of the traffic.
pub(crate) struct ClientTrace<R> {
    /// The acknowledged records of the traffic, each from `send` to its ack.
    pub(crate) acks: BTreeMap<R, Period>,
    /// What each consumer or group received, in any order.
    pub(crate) consumers: Vec<Vec<(R, Duration)>>,
    pub(crate) script_end: Duration,
}

impl<R: Ord> ClientTrace<R> {
    /// The totals that follow from the trace. The others are zero.
    pub(crate) fn totals(&self) -> Totals {
        let consumers = Vec::from_iter(self.consumers.iter().map(|all| first_receipts(all)));
        let delays = consumers.iter().flatten().filter_map(|(record, received)| {
            Some(Period::between(self.acks.get(record)?.start, *received))
        });
        let waits = consumers.iter().map(|receipts| self.longest_gap(receipts.values().copied()));
        let is_unread =
            |record: &&R| consumers.iter().any(|receipts| !receipts.contains_key(record));
        Totals {
            unread: self.acks.keys().filter(is_unread).count() as u32,
            fastest_ack: self.acks.values().map(|ack| ack.length).min().unwrap_or_default(),
            producer_wait: self.longest_gap(self.acks.values().map(|ack| ack.start + ack.length)),
            consumer_wait: longest(waits),
            delay: longest(delays),
            duration: self.script_end,
            ..Totals::default()
        }
    }

    /// A wait that never ends counts up to the end of the script.
    fn longest_gap(&self, times: impl Iterator<Item = Duration>) -> Period {
        let mut times = Vec::from_iter(times.chain([Duration::ZERO]));
        times.sort_unstable();
        times.push(self.script_end);
        longest(times.windows(2).map(|pair| Period::between(pair[0], pair[1])))
    }
}

fn first_receipts<R: Ord>(receipts: &[(R, Duration)]) -> BTreeMap<&R, Duration> {
    let mut first = BTreeMap::new();
    for (record, time) in receipts {
        let earliest = first.entry(record).or_insert(*time);
        *earliest = (*earliest).min(*time);
    }
    first
}

fn longest(periods: impl Iterator<Item = Period>) -> Period {
    periods.max_by_key(|period| period.length).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slowest_consumer_counts_and_a_repeated_record_ends_no_wait() {
        let time = Duration::from_secs;
        let period = |start, end| Period::between(time(start), time(end));
        let trace = ClientTrace {
            acks: [('a', period(0, 1)), ('b', period(2, 22))].into(),
            consumers: vec![
                vec![('a', time(9)), ('b', time(23))],
                vec![('a', time(2)), ('a', time(10))],
            ],
            script_end: time(20),
        };
        let totals = trace.totals();
        assert_eq!(totals.producer_wait, period(1, 22));
        assert_eq!(totals.consumer_wait, period(2, 20));
        assert_eq!(totals.delay, period(2, 23));
        assert_eq!((totals.unread, totals.fastest_ack), (1, time(1)));
    }
}

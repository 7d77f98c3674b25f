//! How far the totals of a real cluster may be from the engine's.
//!
//! The tolerances follow from Kafka's default timers. Don't widen one to make a recording pass.
//!
//! The fastest ack is not compared, because the engine assumes a network and the lab has none.

use std::time::Duration;

use super::{Period, REPLICAS, Totals};

/// A count may differ by the records that the traffic writes in this time. A controlled shutdown can take a heartbeat
/// interval (2 s) longer than in the engine, and the records of another second can fall on either side of a fault.
const COUNT_TOLERANCE: Duration = Duration::from_secs(3);

/// A wait may differ by this time. The lab does not control where a fault falls between two heartbeats (2 s), two scans
/// for expired sessions (about 1 s), two retries of a client (1 s) and two records (up to 1 s).
const WAIT_TOLERANCE: Duration = Duration::from_secs(5);

/// The totals that are outside their tolerance, a line each.
pub(crate) fn differences(real: &Totals, engine: &Totals) -> Vec<String> {
    let mut found = Vec::new();
    for ((name, count), (_, predicted)) in real.counts().into_iter().zip(engine.counts()) {
        // Whether a result occurs at all has no tolerance.
        if (count == 0) != (predicted == 0)
            || u128::from(count.abs_diff(predicted)) > count_tolerance(real, engine)
        {
            found.push(format!("{name}: {count}; in the engine: {predicted}"));
        }
    }
    if real.replicas != engine.replicas {
        found.push(format!("{REPLICAS}: {}; in the engine: {}", real.replicas, engine.replicas));
    }
    for ((name, wait), (_, predicted)) in real.waits().into_iter().zip(engine.waits()) {
        let shortest = predicted.length.saturating_sub(WAIT_TOLERANCE);
        let longest = predicted.length + WAIT_TOLERANCE + slowest_start_during(wait, real);
        if !(shortest..=longest).contains(&wait.length) {
            found.push(format!("{name}: {wait}; in the engine: {predicted}"));
        }
    }
    found
}

/// A script with `until` takes another time on a real cluster, and the traffic continues meanwhile.
fn count_tolerance(real: &Totals, engine: &Totals) -> u128 {
    let time = COUNT_TOLERANCE + real.duration.abs_diff(engine.duration);
    let records = u128::from(engine.acknowledged + engine.failed);
    records * time.as_millis() / engine.duration.as_millis().max(1)
}

/// A real broker needs seconds to start, and the engine's 0.1 s. A wait in which brokers were started may be longer by
/// the measured time of the slowest.
fn slowest_start_during(wait: Period, real: &Totals) -> Duration {
    let starts = real.broker_starts.iter().filter(|start| wait.contains(start.start));
    starts.map(|start| start.length).max().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(start: u64, end: u64) -> Period {
        Period::between(Duration::from_secs(start), Duration::from_secs(end))
    }

    fn engine() -> Totals {
        Totals {
            acknowledged: 60,
            lost: 2,
            consumer_wait: seconds(10, 30),
            duration: Duration::from_secs(60),
            ..Totals::default()
        }
    }

    fn agrees(real: &Totals) -> bool {
        differences(real, &engine()).is_empty()
    }

    #[test]
    fn a_count_may_differ_a_little_but_not_from_zero() {
        let with_lost = |lost| agrees(&Totals { lost, ..engine() });
        assert_eq!([0, 1, 5, 6].map(with_lost), [false, true, true, false]);
        assert!(!agrees(&Totals { failed: 1, ..engine() }));
        assert!(!agrees(&Totals { replicas: 1, ..engine() }));
        assert!(agrees(&Totals {
            acknowledged: 70,
            duration: Duration::from_secs(70),
            ..engine()
        }));
    }

    #[test]
    fn only_a_start_during_a_wait_may_lengthen_it() {
        let ending_at = |end| {
            let broker_starts = vec![seconds(29, 33), seconds(45, 60)];
            agrees(&Totals { consumer_wait: seconds(10, end), broker_starts, ..engine() })
        };
        assert_eq!([24, 25, 39, 40].map(ending_at), [false, true, true, false]);
    }
}

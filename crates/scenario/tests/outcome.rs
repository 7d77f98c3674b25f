//! Each figure of an outcome has one definition, with a timeline or without.

use std::rc::Rc;

use highwater_engine::reconcile::Discrepancy;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Fact, PartitionId};
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline, library};

fn play(text: &str, settings: &str) -> Timeline {
    let run =
        Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::read(settings).unwrap())
            .unwrap();
    assert_eq!(*run.script_end(), ScriptEnd::Finished, "{text}");
    run
}

fn script(lines: &str, settings: &str) -> Timeline {
    let setup = "scenario s;cluster brokers=3 generation=elr;topic t rf=3 min.insync.replicas=2";
    play(&format!("{setup};{lines}").replace(';', "\n"), settings)
}

fn from_library(name: &str, settings: &str) -> Timeline {
    play(&library::text(name).unwrap(), settings)
}

fn assert_expectations_hold(run: &Timeline) {
    assert!(!run.expectations().is_empty());
    for expectation in run.expectations() {
        assert_eq!(expectation.held, Held::Yes, "{expectation:?}");
    }
}

fn lost_by_verdicts(run: &Timeline) -> u32 {
    let count = |verdict: &Verdict| match verdict {
        Verdict::AckedRecordLost(loss) => loss.end.0 - loss.first.0,
        _ => 0,
    };
    run.last().verdicts().iter().map(|(_, verdict)| count(verdict)).sum()
}

#[test]
fn a_run_has_the_same_summary_with_and_without_a_timeline() {
    let failures = Failure::all().map(|failure| failure.text().to_owned());
    let mut partial = 0;
    for text in library::slugs().filter_map(library::text).chain(failures) {
        let scenario = Rc::new(Scenario::parse(&text).unwrap());
        for settings in ["", "rf=1&min=1&acks=0", "rf=4&min=1&unclean=on", "gen=kip101"] {
            let settings = Settings::read(settings).unwrap();
            let watched = Timeline::run(Rc::clone(&scenario), settings).unwrap();
            let unwatched = Timeline::run_to_end(Rc::clone(&scenario), settings).unwrap();
            let summary = |run: &Timeline| {
                let numbers = (run.len(), run.last().event_count(), run.last().verdicts().to_vec());
                (run.outcome(), run.faults(), run.script_end().clone(), numbers)
            };
            assert_eq!(summary(&unwatched), summary(&watched), "{} {settings:?}", scenario.slug());
            let went_offline = watched.events().any(|event| {
                matches!(event.fact, Fact::WentOffline { partition, .. } if !watched.last().config().is_internal(partition))
            });
            assert_eq!(unwatched.outcome().went_offline, went_offline, "{}", scenario.slug());
            partial += usize::from(unwatched.deviations().next().is_some());
        }
    }
    assert!(partial > 20, "{partial}");
}

#[test]
fn a_request_with_acks_0_that_no_broker_appends_is_lost_by_every_measure() {
    let run = play(include_str!("cases/acks0-lost-in-flight.hw"), "");
    assert_expectations_hold(&run);
    assert_eq!((run.outcome().lost, lost_by_verdicts(&run)), (1, 1));

    let refused =
        script("elect preferred;produce m acks=0 at 1;wait 1s;expect lost m and missing = m", "");
    assert_expectations_hold(&refused);
    assert_eq!((refused.outcome().lost, lost_by_verdicts(&refused)), (1, 1));
}

#[test]
fn a_request_with_acks_0_that_is_only_delayed_gets_no_verdict() {
    let run = script("freeze 0;produce m acks=0 at 0;wait 1s;resume 0;wait 2s", "");
    let arrived = script("produce m acks=0;freeze 0;wait 1s;resume 0;wait 1s;expect kept m", "");
    assert_expectations_hold(&arrived);
    for run in [run, arrived] {
        assert_eq!((run.outcome().lost, lost_by_verdicts(&run)), (0, 0));
    }
}

#[test]
fn outcome_verdicts_and_missing_agree_after_every_failure() {
    let mut losses = 0;
    for failure in Failure::all() {
        for settings in ["acks=0", "acks=1", "min=1&unclean=on", "rf=2&acks=0&gen=kip279"] {
            let run = play(failure.text(), settings);
            let lost = run.outcome().lost;
            let missing = run.last().discrepancies(PartitionId(0), Discrepancy::Missing).unwrap();
            assert_eq!(
                (u64::from(lost_by_verdicts(&run)), missing.len() as u64),
                (lost, lost),
                "{} {settings}",
                failure.name
            );
            losses += u32::from(lost > 0);
        }
    }
    assert!(losses > 20, "{losses}");
}

#[test]
fn duplicated_counts_what_repeated_lists() {
    let lines = "traffic 10/s;wait 1025ms;stop leader crash;wait 19s;traffic off;until quiet";
    let run = script(lines, "gen=hw");
    let repeated = run.last().discrepancies(PartitionId(0), Discrepancy::Repeated).unwrap();
    assert_eq!((run.outcome().duplicated, repeated.len()), (1, 1));
}

/// The sum of the times between two acknowledgements that are further apart than the traffic explains.
fn gaps_between_acknowledgements(run: &Timeline) -> (u64, u64) {
    let acks = run.events().filter(|event| matches!(event.fact, Fact::Acked { .. }));
    let times: Vec<u64> = acks.map(|event| event.at).collect();
    let gaps = times.windows(2).map(|pair| pair[1] - pair[0]).filter(|gap| *gap > 2_000);
    gaps.fold((0, 0), |(sum, count), gap| (sum + gap, count + 1))
}

#[test]
fn time_without_writes_is_what_the_producer_experienced() {
    for failure in Failure::all() {
        for settings in ["", "acks=1", "acks=0", "rf=1&min=1", "min=3", "rf=5&unclean=on"] {
            let run = play(failure.text(), settings);
            let (gaps, count) = gaps_between_acknowledgements(&run);
            let time = run.outcome().without_writes;
            // A gap includes up to a second before the outage, and short outages leave no gap.
            assert!(
                gaps.abs_diff(time) <= 1_100 * (count + 1),
                "{} {settings}: {time} against {gaps}",
                failure.name
            );
        }
    }
}

#[test]
fn an_isolated_leader_that_still_acknowledges_causes_no_outage() {
    let outcome = play(include_str!("cases/lone-replica-isolated.hw"), "").outcome();
    assert!(outcome.without_writes < 200 && outcome.without_leader > 10_000, "{outcome:?}");
}

#[test]
fn a_write_that_waits_at_a_replaced_leader_is_an_outage() {
    let outcome = from_library("isolated-leader", "").outcome();
    // One `request.timeout.ms`.
    assert_eq!(outcome.without_writes / 1_000, 30);
}

#[test]
fn the_time_to_acknowledge_is_counted_in_round_trips() {
    let median = |settings| script("traffic 5/s;wait 5s", settings).outcome().ack_latency_p50;
    // One hop takes 10 ms. With acks=all, a fetch response and the next fetch come between request and response.
    assert_eq!(["acks=0", "acks=1", "", "rf=1&min=1"].map(median), [0, 20, 40, 20].map(Some));
    assert_eq!(script("wait 1s", "").outcome().ack_latency_p50, None);

    let slow = |settings| play(include_str!("cases/slow-follower.hw"), settings).outcome();
    assert!(slow("").ack_latency_p50 >= Some(4_000));
    assert_eq!(slow("acks=1").ack_latency_p99, Some(20));
}

#[test]
fn buffered_records_count_their_whole_wait() {
    let run = script("traffic 1/s;wait 500ms;stop followers clean;wait 30s;start all;wait 60s", "");
    let waits: Vec<u64> = run.last().ledger().ack_latencies().map(|(_, ms)| ms).collect();
    // The 30 records of the outage are acknowledged together, so each has waited a second less than the one before.
    assert!(
        waits[1..30].windows(2).all(|pair| (pair[0] - pair[1]).abs_diff(1_000) < 200),
        "{waits:?}"
    );
    let outcome = run.outcome();
    assert_eq!((outcome.ack_latency_p50, outcome.ack_latency_p99), (Some(40), Some(waits[1])));
}

#[test]
fn consumers_get_no_new_records_below_the_minimum_or_without_a_leader() {
    let times = |fault| {
        let outcome =
            script(&format!("consume from 0;traffic 1/s;wait 2s;{fault};wait 20s;start all"), "")
                .outcome();
        [outcome.without_writes, outcome.without_reads].map(|ms| ms / 10_000)
    };
    assert_eq!(times("stop followers clean"), [2, 2]);
    assert_eq!(times("stop all crash"), [2, 2]);
    assert_eq!(times("cut 0 consumer"), [0, 2]);
}

#[test]
fn a_group_has_figures_of_its_own() {
    let auto = from_library("lag-zero", "").outcome();
    assert_eq!((auto.unprocessed, auto.skipped, auto.lag), (4, 4, Some(0)));
    // At least `group.initial.rebalance.delay.ms`.
    assert!(auto.rebalancing >= 3_000);
    assert_eq!(from_library("lag-zero", "commit=after").outcome().skipped, 0);

    // Records that wait in the application's queue are not skipped.
    let run = from_library("lag-zero", "");
    let queued = run.score_at(run.captions().nth(1).unwrap().position);
    assert_eq!((queued.unprocessed, queued.skipped), (6, 0));
    assert_eq!(script("wait 1s", "").outcome().lag, None);
}

//! What a load does to the producer and to consumers, beside measurements and arithmetic.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Settings, Timeline};

const MB: u64 = 1_000_000;
const BATCH: u64 = 16_384;

/// Plays the rest of a `cluster` line and further lines, with `;` between them, on Kafka 4.4 unless they name a release.
#[track_caller]
pub(crate) fn play(rest: &str) -> Timeline {
    let release = if rest.contains("kafka=") { "" } else { "kafka=4.4" };
    let text = format!("scenario s;cluster {release} {rest}").replace(';', "\n");
    let scenario = Rc::new(Scenario::parse(&text).expect(&text));
    let run = Timeline::run(scenario, Settings::NONE).expect("it starts");
    assert_eq!(*run.script_end(), ScriptEnd::Finished, "{rest}");
    assert!(run.expectations().iter().all(|expectation| expectation.held == Held::Yes), "{rest}");
    run
}

#[track_caller]
fn assess(rest: &str) -> Assessment {
    Assessment::of(&play(rest))
}

#[track_caller]
fn assert_near(found: u64, expected: u64, percent: u64) {
    assert!(found.abs_diff(expected) * 100 <= expected * percent, "{found}, not {expected}");
}

/// One of three brokers is shut down for 150 s, as in the measurements on Kafka 4.4.0.
fn outage(topic: &str, traffic: &str) -> String {
    format!(
        "brokers=3;set network.delay.ms=1;topic t {topic};traffic {traffic} to t;wait 20s;stop 0 clean;wait 150s;start 0;wait 20s"
    )
}

/// The writes for which the application gets an error, in the unit of the traffic.
fn failed(assessment: &Assessment) -> u64 {
    assessment.number(Measure::Rejected) + assessment.number(Measure::Unknown)
}

const OFFLINE: &str = "partitions=3 rf=1";
const BELOW_MINIMUM: &str = "partitions=3 rf=2 min.insync.replicas=2";

#[test]
fn as_many_writes_fail_as_on_kafka_within_a_factor_of_two_or_a_batch() {
    for (topic, traffic, measured, batch) in [
        (OFFLINE, "100/s", 16, 16),
        (OFFLINE, "1MB/s producers=1", 30_000, BATCH),
        (OFFLINE, "3/s record.size=100B producers=1", 147, 147),
        (OFFLINE, "100/s keys=100", 980, 16),
        (BELOW_MINIMUM, "100/s", 992, 16),
        (BELOW_MINIMUM, "1MB/s producers=1", 3_200_000, BATCH),
        (BELOW_MINIMUM, "3/s record.size=100B producers=1", 148, 147),
        (BELOW_MINIMUM, "100/s keys=100", 2_355, 16),
    ] {
        let assessment = assess(&outage(topic, traffic));
        let found = failed(&assessment);
        assert!(
            (measured / 2..=measured * 2).contains(&found) || found.abs_diff(measured) <= batch,
            "{topic}, {traffic}: {found} instead of {measured}"
        );
        assert_eq!(assessment.number(Measure::Blocked), 0, "{topic}, {traffic}");
    }
}

#[test]
fn the_result_says_what_keys_do_in_an_outage() {
    for (release, traffic, words) in [
        ("4.4", "200/s", "no keys, so most go to another partition"),
        ("4.4", "200/s keys=100", "have keys, so they can't go to another partition"),
        // The sticky partitioner prefers the partition whose batch is never sent.
        ("2.8", "200/s", "no keys, but some still go there"),
        ("2.3", "200/s", "no keys, but some still go there"),
    ] {
        let script = format!(
            "kafka={release} client.version={release} {}",
            outage(BELOW_MINIMUM, &format!("{traffic} acks=all"))
        );
        let summary = assess(&script).summary(Lang::En);
        assert!(summary.contains("on 2 of 3 partitions") && summary.contains(words), "{summary}");
    }
}

#[test]
fn an_outage_fills_the_buffer_as_on_kafka() {
    let assessment = assess(&outage("rf=2 min.insync.replicas=2", "1MB/s producers=1"));
    assert_near(assessment.outcome.blocked.expect("it blocks").after, 33_000, 5);
    assert_near(assessment.number(Measure::NeverSent), 87 * MB, 5);
    assert_near(failed(&assessment), 33 * MB, 10);
}

#[test]
fn a_full_buffer_stops_the_healthy_partition_as_on_kafka() {
    let run = play(&outage(BELOW_MINIMUM, "1MB/s keys=100 producers=1"));
    let blocked = run.outcome().blocked.expect("it blocks");
    assert_near(blocked.after, 53_000, 10);
    assert_near(blocked.time, 67_000, 10);
    let [first, second] = [80_000, 130_000].map(|time| {
        let state = run.state_at(run.position_at(time));
        Vec::from_iter(state.brokers().iter().map(|broker| state.hosts().disk_used(broker.id)))
    });
    assert_eq!(first, second);
}

#[test]
fn the_settings_of_the_buffer_decide_when_send_blocks_and_fails() {
    let with = |settings: &str| {
        let script = outage("rf=2 min.insync.replicas=2", "1MB/s producers=1");
        assess(&format!("{settings} {script}")).outcome.blocked
    };
    assert_eq!(with("buffer.memory=200MB"), None);
    assert_near(with("buffer.memory=10MB").expect("it blocks").after, 10_000, 10);
    let timeouts = |time| with(&format!("max.block.ms={time}")).expect("it blocks").timeouts;
    assert_eq!([timeouts(60_000), timeouts(10_000), timeouts(100_000)], [1, 8, 0]);
}

#[test]
fn a_producer_without_a_broker_blocks_only_if_it_rebootstraps() {
    for (cluster, blocks) in [
        ("kafka=4.4", true),
        ("kafka=4.4 metadata.recovery.strategy=none", false),
        ("kafka=3.9", true),
        ("kafka=3.9 client.version=3.9", false),
        ("kafka=3.9 client.version=3.9 metadata.recovery.strategy=rebootstrap", true),
    ] {
        let assessment = assess(&format!(
            "{cluster} brokers=3;topic t rf=3;traffic 1/s;wait 3500ms;stop all crash;wait 90s;start all;wait 15s"
        ));
        assert_eq!(assessment.number(Measure::SendTimeouts), u64::from(blocks), "{cluster}");
        assert_eq!(assessment.number(Measure::NeverSent) > 0, blocks, "{cluster}");
    }
}

#[test]
fn the_first_write_to_a_dead_cluster_waits_for_max_block_ms() {
    play(
        "kafka=3.9 brokers=1;set request.timeout.ms=5000;set delivery.timeout.ms=10000;topic t rf=1;stop producer crash;stop 0 crash;wait 1min;start producer;produce m;wait 59s;expect pending m;wait 2s;expect answered m",
    );
}

#[test]
fn the_time_for_each_record_means_the_same_at_every_rate() {
    // One consumer processes 10 or 1,000 records a second, which is a third of the writes.
    for (each, traffic, records) in [
        ("100ms", "30/s", 72_000),
        ("100ms", "30kB/s", 72_000),
        ("100ms", "3kB/s record.size=100B", 72_000),
        ("1ms", "3000/s", 7_200_000),
    ] {
        let assessment = assess(&format!(
            "brokers=3;topic t rf=3;group t consumers=3 each={each};wait 5s;traffic {traffic};wait 1h"
        ));
        let lag = assessment.outcome.group_bytes.expect("it has sizes").lag_records;
        assert_near(lag, records, 1);
        assert_near(assessment.number(Measure::LagTime), 40 * 60_000, 2);
    }
}

#[test]
fn a_group_catches_up_no_faster_than_its_broker_can_send() {
    let lag_after = |time| {
        let assessment = assess(&format!(
            "brokers=3 network.speed=100MB/s;topic t rf=3;group t consumers=1;traffic 10MB/s;wait 10min;stop g1 clean;wait 8h;start g1;wait {time}"
        ));
        assessment.outcome.group_bytes.expect("it has sizes").lag
    };
    // The followers use 20 MB/s of the link, and 10 MB/s of the rest are new writes.
    assert_near(lag_after("30min"), 288_000 * MB - 70 * MB * 1_800, 1);
    assert!(lag_after("70min") <= 20 * MB);
}

#[test]
fn an_inbox_keeps_the_repeated_part_of_a_record_from_counting() {
    let repeated = ["false", "true"].map(|inbox| {
        let assessment = assess(&format!(
            "brokers=3;topic t rf=3;group t consumers=1 each=10ms;app inbox={inbox};traffic 500/s;wait 10min;stop g1 crash;start g1;wait 2min"
        ));
        assessment.number(Measure::Reprocessed)
    });
    assert_eq!(repeated, [250, 0]);
}

#[test]
fn a_day_of_a_million_records_a_second_is_skipped() {
    let run = play("brokers=3;topic t rf=3 partitions=12;traffic 1000000/s to t;wait 1d");
    assert_near(run.outcome().bytes.expect("it has sizes").acknowledged, 86_400_000 * MB, 1);
    assert!(run.last().node_time() < 600_000);
}

#[test]
fn a_buffer_that_fills_for_hours_is_skipped() {
    let assessment = assess(
        "brokers=3;topic t partitions=6 rf=3;network-speed 2 9900kB/s;traffic 10MB/s to t producers=50;wait 1d",
    );
    assert_near(assessment.number(Measure::AchievedRate), 9_900_000, 1);
}

#[test]
fn the_longest_wait_after_a_peak_is_that_of_its_last_record() {
    // The peak leaves 3.6 million records, which take a millisecond each.
    let after = |time| {
        assess(&format!(
            "brokers=3;topic t rf=3;group t consumers=1 each=1ms;traffic 500/s;wait 10min;traffic 3000/s;wait 30min;traffic 500/s;wait {time}"
        ))
    };
    assert_near(after("30min").number(Measure::LagTime), 40 * 60_000, 2);
    assert_near(after("3h").number(Measure::LongestWait), 60 * 60_000, 2);
}

#[test]
fn retention_takes_from_a_slow_group_only_what_it_has_not_processed() {
    let assessment = assess(
        "brokers=3;topic t rf=3 retention.ms=3600000 segment.bytes=100MB;group t consumers=1 each=2ms auto.offset.reset=earliest;traffic 1000/s;wait 12h",
    );
    let lag = assessment.outcome.group_bytes.expect("it has sizes").lag_records;
    assert_near(assessment.number(Measure::Unprocessed), 43_200_000 / 2 - lag, 2);
}

#[test]
fn a_lower_rate_does_no_harm() {
    let assessment =
        assess("brokers=3;topic t rf=3;traffic 5000/s;wait 1min;traffic 200/s;wait 1min");
    assert_eq!(assessment.worst_harm(), None);
}

#[test]
fn without_max_block_ms_writes_fail_and_the_application_goes_on() {
    let assessment = assess(
        "brokers=3 buffer.memory=1MB max.block.ms=0;set network.delay.ms=1;topic t rf=3;traffic 2000/s producers=1;wait 30s;stop 0 crash;wait 1min",
    );
    assert_eq!(assessment.number(Measure::Blocked), 0);
    assert_near(assessment.number(Measure::SendTimeouts), 18_000, 15);
}

#[test]
fn reads_behind_slow_followers_are_late_and_do_not_stop() {
    let summary = assess(
        "brokers=3 network.speed=10MB/s;topic t rf=3 min.insync.replicas=2;traffic 8MB/s acks=1;wait 10min",
    )
    .summary(Lang::En);
    assert!(summary.contains("readable later and later"), "{summary}");
}

mod large {
    use super::*;

    #[test]
    fn a_rolling_restart_of_nine_brokers_plays_to_its_end() {
        let assessment = assess(
            "brokers=9 network.speed=125MB/s;topic t partitions=24 rf=3 min.insync.replicas=2;group t consumers=3;traffic 10MB/s to t producers=20;wait 10min;for b in all;stop b clean;until down b;wait 3min;start b;wait 10min;end",
        );
        assert_eq!(assessment.worst_harm(), None);
    }
}

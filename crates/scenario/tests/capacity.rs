//! Runs with sizes, and brokers and topics that are added during a run.

mod additions;
mod combinations;
mod days;
mod language;
mod leaders;
mod measured;
mod producers;
mod skipping;

use std::rc::Rc;

use highwater_scenario::model::Scenario;
use highwater_scenario::outcome::ByteOutcome;
use highwater_scenario::{Held, ScriptEnd, Settings, Timeline};

const MB: u64 = 1_000_000;
const GB: u64 = 1_000 * MB;

/// A text for Kafka 4.4 with the rest of its `cluster` line, and with `;` between its lines.
pub(crate) fn text(rest: &str) -> String {
    let release =
        if rest.contains("kafka=") || rest.contains("generation=") { "" } else { "kafka=4.4" };
    format!("scenario s\ncluster {release} {}", rest.replace(';', "\n"))
}

#[track_caller]
pub(crate) fn play(rest: &str) -> Timeline {
    play_text(&text(rest))
}

#[track_caller]
fn play_text(text: &str) -> Timeline {
    let run = Timeline::run(Rc::new(Scenario::parse(text).expect(text)), Settings::NONE)
        .expect("it starts");
    assert_eq!(*run.script_end(), ScriptEnd::Finished, "{text}");
    for expectation in run.expectations() {
        assert_eq!(expectation.held, Held::Yes, "{expectation:?}\n{text}");
    }
    run
}

fn script_end(run: &Timeline) -> usize {
    run.executed().last().map_or(0, |it| it.position)
}

fn bytes(run: &Timeline) -> ByteOutcome {
    run.score_at(script_end(run)).bytes.expect("it has sizes")
}

#[track_caller]
fn assert_near(found: u64, expected: u64, percent: u64) {
    assert!(
        found.abs_diff(expected) * 100 <= expected * percent,
        "{found} is not within {percent} % of {expected}"
    );
}

#[test]
fn a_follower_with_a_slow_disk_leaves_the_isr_at_peak_load_and_returns() {
    play("brokers=3; topic t rf=3 min.insync.replicas=2; disk-speed 2 5MB/s; traffic 4MB/s producers=unlimited; wait 1h; expect isr has 2
        traffic 10MB/s producers=unlimited; wait 29s; expect isr has 2; wait 25s; expect isr = 0,1; expect falling-behind 2
        wait 546s; traffic 2MB/s producers=unlimited; wait 950s; expect isr = 0,1; wait 100s; expect isr has 2");
}

#[test]
fn traffic_that_followers_keep_up_with_is_acknowledged_as_fast_as_records() {
    let [sized, plain] = ["40MB/s", "1/s"].map(|rate| {
        play(&format!("brokers=3 linger.ms=0 network.speed=100MB/s; topic t rf=3; traffic {rate} producers=unlimited; wait 40s"))
            .outcome()
    });
    assert_eq!(sized.ack_latency_p99, plain.ack_latency_p99);
}

#[test]
fn each_follower_costs_the_write_rate_and_those_in_other_zones_are_counted() {
    let used = bytes(&play(
        "brokers=3 broker.rack=a,a,b; topic t rf=3; assign t-0 = 0,1,2; traffic 10MB/s; wait 10h",
    ));
    assert_near(used.replicated, 720 * GB, 1);
    assert_near(used.replicated_between_racks, 360 * GB, 1);
    assert_near(used.disk_used, 1_080 * GB, 1);
    assert_eq!(used.with_fewer_copies, 0);
}

#[test]
fn a_replica_that_is_elected_during_its_copy_keeps_what_it_has() {
    let run = play("brokers=2 network.speed=100MB/s; topic t rf=2 unclean.leader.election.enable=true; preload name=old size=1TB
        stop 1 clean; until down 1; replace-disk 1; start 1; wait 1h; stop 0 crash; until leader = 1; wait 5s");
    assert_near(bytes(&run).lost, 640 * GB, 1);
}

#[test]
fn a_copy_continues_after_a_restart_and_under_another_leader() {
    let run = play(
        "brokers=3 network.speed=100MB/s; topic t rf=2; preload name=old size=1TB; reassign = 0,1,2
        wait 30min; restart 2 power-cut; wait 1h; stop 0 crash; until isr has 2",
    );
    assert_near(run.time_at(script_end(&run)), 10_000_000, 1);
}

#[test]
fn a_disk_fills_at_the_rate_of_all_its_replicas_and_a_larger_one_ends_that() {
    play("brokers=1 disk.size=100GB; topic t rf=1 partitions=2 retention.bytes=60GB; traffic 10MB/s to t
        wait 9990s; expect up 0; wait 20s; expect down 0; start 0; wait 30s; expect down 0
        disk-size 0 200GB; start 0; wait 5h; expect up 0; expect disk-used 0 > 120GB and disk-used 0 < 126GB");
}

#[test]
fn retention_by_time_keeps_the_writes_of_that_time() {
    play(
        "brokers=1; topic t rf=1 retention.ms=7200000; traffic 10MB/s; wait 6h; expect disk-used 0 > 72GB and disk-used 0 < 77GB",
    );
}

#[test]
fn an_interrupted_log_recovery_starts_again() {
    play("brokers=2 disk.speed=10MB/s; topic t rf=2; preload name=old size=1GB; restart 1 crash; wait 90s
        restart 1 clean; wait 95s; expect fenced 1; wait 10s; expect isr has 1; restart 1 clean; wait 15s; expect isr has 1");
}

#[test]
fn a_power_cut_loses_writes_although_a_segment_has_just_rolled() {
    for seconds in 1..=6 {
        let run = play(&format!(
            "brokers=1; topic t rf=1 segment.bytes=250MB; traffic 100MB/s; wait {seconds}500ms; restart 0 power-cut; wait 20s"
        ));
        assert!((1..=350 * MB).contains(&bytes(&run).lost), "after {seconds} s: {:?}", bytes(&run));
    }
}

#[test]
fn writes_that_time_out_behind_slow_followers_count_as_an_outage() {
    let run = play(
        "brokers=3 network.speed=100MB/s; topic t rf=3 min.insync.replicas=2; traffic 80MB/s producers=unlimited; wait 10min",
    );
    // Each follower gets 50 MB/s, so the acknowledged writes account for only a part of the time.
    let acknowledging = bytes(&run).acknowledged / (50 * MB) * 1_000;
    // After 320 s, their backlog takes as long as `delivery.timeout.ms`.
    assert_near(acknowledging, 320_000, 2);
    assert!(run.outcome().without_writes > 600_000 - acknowledging, "{:?}", run.outcome());
}

#[test]
fn the_time_with_fewer_copies_begins_before_the_first_record_with_a_size() {
    let run = play("brokers=3;topic t rf=3;stop 2 crash;wait 60s;traffic 1MB/s;wait 10s");
    assert_eq!(run.score_at(script_end(&run)).bytes.unwrap().with_fewer_copies, 70_000);
}

#[test]
fn a_replica_in_an_offline_directory_is_not_a_copy() {
    for version in ["kafka=3.6 metadata=zookeeper", "kafka=3.9", "kafka=4.4"] {
        let run = play(&format!(
            "{version} brokers=3 log.dirs=2;topic t partitions=2 rf=1;assign t-0 = 0;assign t-1 = 0;\
             preload t-1 name=a size=1GB;fail-disk 0 dir=2;wait 1h;expect leader t-1 = none"
        ));
        assert_near(run.outcome().bytes.expect("it has sizes").with_fewer_copies, 3_600_000, 1);
    }
}

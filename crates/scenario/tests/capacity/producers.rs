//! Producers that a slow member of the ISR slows down.

use highwater_engine::Fact;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;
use highwater_scenario::outcome::SlowedWrites;

use super::{MB, assert_near, bytes, play, script_end, text};

const START: &str = "brokers=3;set network.delay.ms=1; topic t rf=3 min.insync.replicas=2";
const HALF: &str = "network-speed 2 500kB/s";
const TENTH: &str = "network-speed 2 100kB/s";

fn slowed(run: &Timeline) -> SlowedWrites {
    bytes(run).slowed.expect("the producers slow down")
}

fn changes_isr(run: &Timeline) -> bool {
    let end = run.time_at(script_end(run));
    run.events().any(|event| event.at <= end && matches!(event.fact, Fact::IsrChanged { .. }))
}

/// Every byte that the application wanted to write.
fn offered(run: &Timeline) -> u64 {
    let (bytes, slowed) = (bytes(run), slowed(run));
    bytes.acknowledged + bytes.rejected + bytes.unknown + slowed.expired + slowed.never_sent
}

#[test]
fn the_isr_and_the_acknowledged_bytes_are_those_measured_on_kafka_4_4() {
    for (limit, traffic, seconds, leaves, megabytes) in [
        (HALF, "1MB/s producers=1", 140, false, Some(64)),
        (HALF, "1MB/s producers=1 batch.size=1MB", 80, false, Some(38)),
        (HALF, "1MB/s producers=20", 80, false, Some(37)),
        (HALF, "1MB/s producers=100", 80, false, Some(37)),
        (HALF, "1MB/s producers=8 batch.size=1MB", 80, true, Some(80)),
        (HALF, "2MB/s producers=4 batch.size=480kB", 70, false, Some(34)),
        (HALF, "2MB/s producers=5 batch.size=480kB", 70, true, Some(139)),
        (HALF, "1MB/s producers=1 acks=1", 60, true, Some(60)),
        (TENTH, "1MB/s producers=1", 160, false, Some(12)),
        ("network-speed 1 500kB/s; network-speed 2 500kB/s", "1MB/s producers=1", 80, false, None),
    ] {
        let run = play(&format!("{START}; {limit}; traffic {traffic}; wait {seconds}s"));
        assert_eq!(changes_isr(&run), leaves, "{traffic}");
        if let Some(megabytes) = megabytes {
            assert_near(bytes(&run).acknowledged, megabytes * MB, 20);
        }
        if limit == TENTH {
            assert_near(slowed(&run).expired + bytes(&run).timed_out, 24 * MB, 20);
        }
    }
}

#[test]
fn a_full_buffer_blocks_the_application_for_days() {
    let run = play(&format!("{START}; {HALF}; traffic 1MB/s producers=1; wait 72h"));
    assert!(!changes_isr(&run));
    assert_near(run.outcome().ack_latency_p50.unwrap(), 68_000, 5);
    // The follower gets 493 kB/s, because each of its fetches also takes a round trip.
    assert_near(slowed(&run).never_sent, 131_400 * MB, 1);
    assert_near(offered(&run), 259_200 * MB, 1);
    assert_eq!((slowed(&run).expired, run.outcome().without_writes), (0, 0));
}

#[test]
fn writes_expire_for_days_as_they_do_step_by_step() {
    let start = format!("{START}; {TENTH}; traffic 1MB/s producers=1");
    let run = play(&format!("{start}; wait 72h"));
    assert!(!changes_isr(&run) && bytes(&run).acknowledged < 15 * MB);
    assert_near(run.outcome().without_writes, 259_200_000, 1);
    assert_near(offered(&run), 259_200 * MB, 1);
    // The expiries repeat every 121 s.
    let mut cluster = run.last().clone();
    cluster.run_until(cluster.now() + 605_000, &mut Vec::new());
    let expired = cluster.traffic().shortfall().expired - run.last().traffic().shortfall().expired;
    assert_near(slowed(&run).expired, expired * 259_200 / 605, 3);
}

#[test]
fn the_buffer_drains_when_the_cause_or_the_traffic_ends() {
    for end in [
        "network-speed 2 off; wait 5s",
        "stop 2 crash; wait 30s",
        "traffic 100kB/s producers=1; wait 90s",
        "traffic 100kB/s producers=unlimited; wait 5s",
        "traffic off; until quiet",
    ] {
        let run = play(&format!("{START}; {HALF}; traffic 1MB/s producers=1; wait 40s; {end}"));
        let names = run
            .events()
            .map(|event| event.fact.name())
            .filter(|name| name.starts_with("producers-"));
        assert_eq!(Vec::from_iter(names), ["producers-slowed", "producers-caught-up"], "{end}");
        assert_eq!(
            slowed(&run).expired + slowed(&run).never_sent + bytes(&run).timed_out,
            0,
            "{end}"
        );
    }
}

#[test]
fn a_crash_loses_the_buffer() {
    let run =
        play(&format!("{START}; {HALF}; traffic 1MB/s producers=1; wait 40s; stop producer crash"));
    assert_near(slowed(&run).never_sent, 20 * MB, 5);
}

#[test]
fn each_limit_sets_its_rate() {
    for (partitions, limit, producers, rate) in [
        (1, "disk-speed 0 3MB/s", 1, 3 * MB),
        (1, "network-speed 0 8MB/s", 1, 4 * MB),
        (1, "slow 2 9ms", 1, 16_000 * 50),
        (1, "slow 2 4ms", 10, 10 * 16_384 * 100 / 4),
        (12, "disk-speed 2 6MB/s", 4, 6 * MB),
    ] {
        let run = play(&format!(
            "{START} partitions={partitions}; {limit}; traffic 10MB/s to t producers={producers}; wait 1h"
        ));
        assert!(!changes_isr(&run), "{limit}");
        assert_near(slowed(&run).achieved_rate, rate, 1);
        assert_near(bytes(&run).acknowledged, rate * 3_600, 2);
    }
}

#[test]
fn producers_that_are_not_slowed_change_no_event() {
    let [unnamed, named] = ["", "producers=1"].map(|option| {
        play(&format!("{START}; traffic 1MB/s {option}; wait 1h; stop 0 crash; wait 1h"))
            .last()
            .events_digest()
    });
    assert_eq!(unnamed, named);
}

#[test]
fn wrong_options_are_errors() {
    for (options, accepted) in [
        ("1MB/s producers=0", "100000"),
        ("1MB/s batch.size=1kB", "producers"),
        ("1MB/s producers=1 batch.size=2MB", "1MiB"),
        ("5/s record.size=20MB", "16MiB"),
        ("100B/s record.size=1kB", "100B"),
        ("1000000/s record.size=60kB", "50kB"),
        ("5/s keys=1000000001", "1000000000"),
        ("5/s recordsize=1kB", "record.size"),
    ] {
        let errors =
            Scenario::parse(&text(&format!("{START}; traffic {options}"))).expect_err(options);
        assert!(errors[0].to_string().contains(accepted), "{}", errors[0]);
    }
}

#[test]
fn more_producers_or_weaker_acks_leave_the_follower_behind() {
    for options in ["producers=500", "producers=1 acks=1"] {
        play(&format!(
            "{START}; {HALF}; traffic 1MB/s producers=1; wait 40s; traffic 1MB/s {options}; wait 60s; expect isr = 0,1"
        ));
    }
}

#[test]
fn a_record_or_a_batch_has_to_fit_into_the_buffer() {
    for options in ["record.size=1MB", "producers=1 batch.size=200kB"] {
        let text = super::text(&format!(
            "brokers=1 buffer.memory=100kB;topic t rf=1;traffic 5/s {options}"
        ));
        let errors = Scenario::parse(&text).expect_err(options);
        assert!(errors[0].to_string().ends_with("1B … 100kB (buffer.memory)"), "{errors:?}");
    }
}

#[test]
fn a_follower_that_falls_behind_leaves_the_isr_although_the_buffers_are_full() {
    for traffic in ["50MB/s", "35MB/s", "200MB/s", "50MB/s producers=4 batch.size=1MB"] {
        play(&format!(
            "brokers=3; topic t rf=3 min.insync.replicas=2; disk-speed 2 30MB/s; traffic {traffic}; wait 80s; expect isr = 0,1"
        ));
    }
}

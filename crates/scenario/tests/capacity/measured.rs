//! Situations that were measured on Kafka 4.4.0.

use highwater_engine::Fact;
use highwater_protocol::catch_up::{Capacity, CatchUp, Limit, Move, NewReplica, estimate};

use super::{MB, assert_near, bytes, play, play_text, script_end};

const ROUND_TRIP: &str = "slow 2 150ms";
const BOTH_3: &str = "throttle 2 3MB/s; leader-throttle 0 3MB/s";

fn gains_replica(replicas: u8, backlog: u32, limits: &str, writes: f32) -> String {
    let traffic = if writes > 0.0 { format!("traffic {writes}MB/s") } else { String::new() };
    let target = if replicas == 1 { "0,2" } else { "0,1,2" };
    // A proxy made the round trips, which hid the limit of the socket buffer.
    format!(
        "brokers=3; set replica.socket.receive.buffer.bytes=16777216; topic t rf={replicas}; preload name=old size={backlog}MB; {limits}; {traffic}; reassign = {target}"
    )
}

#[test]
fn copies_take_the_measured_time() {
    for (replicas, backlog, limits, writes, seconds, tolerance) in [
        (1, 100, "throttle 2 2MB/s", 0.0, 56, 10),
        (1, 100, "throttle 2 2MB/s", 1.0, 126, 10),
        (1, 100, "throttle 2 2MB/s", 1.0, 114, 10),
        (1, 150, "throttle 2 4MB/s; leader-throttle 0 4MB/s", 1.0, 56, 10),
        (1, 15, "throttle 2 2MB/s", 0.0, 8, 10),
        (1, 100, "leader-throttle 0 2MB/s", 0.0, 46, 30),
        (1, 60, "leader-throttle 0 2MB/s", 1.0, 47, 30),
        (2, 60, BOTH_3, 1.0, 56, 30),
        (1, 60, ROUND_TRIP, 0.0, 20, 30),
        (1, 60, ROUND_TRIP, 1.0, 29, 30),
    ] {
        let run =
            play(&format!("{}; until isr has 2", gains_replica(replicas, backlog, limits, writes)));
        assert_near(run.time_at(script_end(&run)), seconds * 1_000, tolerance);
    }
}

#[test]
fn copies_end_within_the_ranges_that_my_cluster_estimates() {
    for (replicas, writes) in [(1, 0_u8), (1, 20), (2, 0), (2, 5), (2, 20)] {
        let limits = "throttle all 50MB/s; leader-throttle all 50MB/s";
        let run = play(&format!(
            "{}; until isr has 2",
            gains_replica(replicas, 100_000, limits, f32::from(writes))
        ));
        let (mb, followers) = (u128::from(MB), usize::from(replicas) - 1);
        let copy = Move {
            write_rate: u128::from(writes) * mb,
            leader: 0,
            followers,
            is_leader_throttled: true,
            new_replicas: vec![NewReplica { broker: 2, backlog: 100_000 * mb, is_throttled: true }],
            between_directories: Vec::new(),
            afterwards: Some((0, followers + 1)),
        };
        let limits = |_, limit| {
            matches!(limit, Limit::Throttle(_)).then_some(Capacity { rate: 50 * mb, used: 0 })
        };
        let CatchUp::Within { least, most } = estimate(&[copy], &limits) else {
            panic!("no range for {writes} MB/s")
        };
        let seconds = u128::from(run.time_at(script_end(&run))) / 1_000;
        assert!((least..=most).contains(&seconds), "{seconds} is not {least} to {most}");
    }
}

#[test]
fn never_is_never() {
    for (replicas, backlog, limits, writes, seconds) in [
        (2, 30, BOTH_3, 2.0, 120),
        (1, 40, "throttle 2 1MB/s", 1.5, 90),
        (1, 10, "throttle 2 2MB/s", 1.9, 200),
        (1, 10, ROUND_TRIP, 4.0, 40),
    ] {
        let start = gains_replica(replicas, backlog, limits, writes);
        let run = play(&format!(
            "{start}; wait {seconds}s; expect backlog 2 > {}MB; wait 24h; expect backlog 2 > 1GB",
            backlog + 4
        ));
        assert!(!run.events().any(|it| matches!(it.fact, Fact::IsrChanged { .. })), "{start}");
        assert_eq!(run.last().catch_ups()[0].time_left, None);
    }
}

#[test]
fn an_in_sync_partition_uses_up_the_quota_only_if_it_is_listed() {
    let start = "brokers=3; topic t rf=1; topic busy rf=2; assign busy-0 = 0,2; preload t-0 name=old size=20MB; traffic 1.5MB/s to busy";
    play(&format!(
        "{start}; throttle 2 1MB/s; reassign t-0 = 0,2; wait 60s; expect backlog t-0 2 = 20MB and isr busy-0 has 2"
    ));
    play(&format!(
        "{start}; throttle 2 1MB/s topic=t; reassign t-0 = 0,2; wait 25s; expect isr t-0 has 2"
    ));
}

#[test]
fn retention_overtakes_a_throttled_follower_again_and_again() {
    let run = play("brokers=3 log.retention.check.interval.ms=3000; topic t rf=1 retention.bytes=30MB segment.bytes=5MB
        traffic 2MB/s; wait 40s; throttle 2 1MB/s; reassign = 0,2; wait 80s; expect not isr has 2; expect backlog 2 < 42MB");
    let restarts = run.events().filter(|it| {
        it.at <= 120_000 && matches!(it.fact, Fact::Overtaken { .. } | Fact::Removed { .. })
    });
    assert_near(restarts.count() as u64, 26, 10);
}

#[test]
fn deleted_files_stay_for_another_minute() {
    let run = play("brokers=1 log.retention.check.interval.ms=3000; topic t rf=1 retention.bytes=10MB segment.bytes=5MB
        wait 30s; traffic 1MB/s; wait 200s");
    assert_near(bytes(&run).peak_disk_used, 77_500_000, 5);
}

#[test]
fn recovery_reads_only_the_active_segments_and_only_after_a_crash() {
    let recovery = |how| {
        let preloads: String = [100, 100, 100, 100, 1_188]
            .iter()
            .enumerate()
            .map(|(it, size)| format!("preload t-{it} name=p{it}- size={size}MB;"))
            .collect();
        let run = play(&format!(
            "brokers=1 disk.speed=280MB/s; topic t rf=1 partitions=5 segment.bytes=200MB; {preloads} restart 0 {how}"
        ));
        run.events().find_map(|it| match it.fact {
            Fact::LogRecoveryStarted { bytes, time, .. } => Some((bytes, time)),
            _ => None,
        })
    };
    assert_eq!(recovery("crash"), Some((588 * MB, 2_100)));
    assert_eq!(recovery("clean"), None);
}

#[test]
fn scripts_take_as_long_as_in_the_lab() {
    for (text, measured) in [
        (include_str!("lab/disk-fills-despite-retention.hw"), 60_500),
        (include_str!("lab/disk-fills-during-move.hw"), 56_900),
        (include_str!("lab/leader-throttle-four-partitions.hw"), 58_900),
        (include_str!("lab/link-shared-with-isr.hw"), 69_600),
        (include_str!("lab/slow-link-at-peak.hw"), 110_200),
        (include_str!("lab/socket-buffer.hw"), 45_500),
        (include_str!("lab/three-sizes-one-throttle.hw"), 74_000),
        (include_str!("lab/two-leaders-one-link.hw"), 70_300),
    ] {
        let run = play_text(text);
        assert_near(run.time_at(script_end(&run)), measured, 20);
    }
}

#[test]
fn as_many_bytes_are_acknowledged_fail_and_are_never_sent_as_in_the_lab() {
    for (text, measured) in [
        (include_str!("lab/keyless-after-crash.hw"), [89_355_000, 724_000, 0]),
        (include_str!("lab/keys-fill-small-buffer.hw"), [40_031_000, 10_000, 24_991_000]),
        (include_str!("lab/saturated-leader-acks-1.hw"), [85_424_000, 0, 150_579_000]),
        (include_str!("lab/sticky-below-minimum.hw"), [23_536_000, 5_203_000, 0]),
    ] {
        let run = play_text(text);
        let (bytes, shortfall) =
            (bytes(&run), run.state_at(script_end(&run)).traffic().shortfall());
        let failed = bytes.rejected + bytes.timed_out + shortfall.expired + shortfall.timed_out;
        assert_near(bytes.acknowledged, measured[0], 10);
        assert_near(failed, measured[1], 25);
        assert_near(shortfall.never_sent, measured[2], 10);
    }
}

#[test]
fn a_saturated_link_leaves_the_controller_of_a_combined_node_active() {
    play_text(include_str!("lab/combined-nodes-saturated.hw"));
}

#[test]
fn the_partitions_of_a_fetcher_share_the_default_socket_buffer() {
    // 64 KiB for each round trip of 100 ms are 655 kB/s.
    let start =
        "brokers=2; topic t rf=2 partitions=2; assign t-0 = 0,1; assign t-1 = 0,1; slow 1 50ms";
    play(&format!("{start}; traffic 600kB/s to t acks=1; wait 10min; expect isr t-0 has 1"));
    play(&format!("{start}; traffic 1MB/s to t acks=1; wait 10min; expect backlog t-0 1 > 90MB"));
}

//! Leaders that are offered more than their network or disk can take.

use highwater_engine::Fact;
use highwater_protocol::BrokerId;
use highwater_scenario::Timeline;

use super::{GB, MB, assert_near, bytes, play};

fn is_saturated(run: &Timeline) -> bool {
    run.events().any(|event| matches!(event.fact, Fact::LeaderSaturated { .. }))
}

#[test]
fn a_leader_appends_its_capacity_under_any_acks_and_every_byte_is_counted() {
    for limit in ["network.speed=10MB/s", "network.speed=50MB/s disk.speed=10MB/s"] {
        for acks in ["0", "1", "all"] {
            for producers in ["", "producers=4 batch.size=256kB", "producers=500"] {
                let text = format!(
                    "brokers=3 {limit}; topic t rf=1; traffic 100MB/s acks={acks} {producers}; wait 1d"
                );
                let run = play(&text);
                let bytes = bytes(&run);
                let slowed = bytes.slowed.expect(&text);
                assert!(is_saturated(&run), "{text}");
                // The record that is written as the day ends stands for the following second.
                assert!((863 * GB..=864 * GB + 10 * MB).contains(&bytes.disk_used), "{text}");
                let failed = bytes.rejected + bytes.unknown + slowed.expired + slowed.never_sent;
                assert_near(bytes.acknowledged + failed, 8_640 * GB, 1);
            }
        }
    }
}

#[test]
fn the_first_second_of_a_burst_is_limited_too() {
    let run =
        play("brokers=1 network.speed=500kB/s; topic t rf=1; traffic 10MB/s acks=1; wait 9500ms");
    assert_near(run.last().hosts().disk_used(BrokerId(0)), 4_500_000, 1);
}

#[test]
fn a_partition_with_few_writes_keeps_its_rate_and_leaves_the_rest_to_the_others() {
    let run = play(
        "brokers=1 disk.speed=10MB/s; topic a rf=1; topic b rf=1; topic c rf=1
        traffic 2MB/s to a producers=1 acks=1; traffic 9MB/s to b producers=1 acks=1
        traffic 30MB/s to c producers=1; wait 1h",
    );
    let slowdowns = run.last().traffic().slowdowns();
    let rates = Vec::from_iter(slowdowns.map(|slowdown| slowdown.rate.div_ceil(MB)));
    assert_eq!(rates, [4, 4]);
    assert_near(bytes(&run).disk_used, 36 * GB, 1);
}

#[test]
fn a_slow_follower_does_not_slow_down_a_saturated_leader_with_acks_1() {
    let run = play(
        "brokers=3;set network.delay.ms=1; topic t rf=3; disk-speed 0 10MB/s; network-speed 2 1MB/s
        traffic 20MB/s producers=1 acks=1; wait 100s; expect isr = 0,1",
    );
    assert_near(bytes(&run).acknowledged, GB, 2);
}

#[test]
fn writes_with_acks_0_succeed_while_others_expire() {
    let run = play(
        "brokers=1 network.speed=10MB/s; topic t rf=1; traffic 20MB/s acks=0 producers=unlimited; wait 1h",
    );
    assert_eq!(run.outcome().without_writes, 0);
    assert_near(bytes(&run).acknowledged, 36 * GB, 1);
    assert_near(bytes(&run).slowed.expect("the leader is saturated").expired, 33_600 * MB, 1);
}

#[test]
fn a_peak_is_buffered_and_delivered_afterwards() {
    let run = play(
        "brokers=3 disk.speed=10MB/s; topic t rf=3; traffic 20MB/s acks=1 producers=unlimited; wait 1min
        traffic 5MB/s acks=1 producers=unlimited; wait 1h",
    );
    assert!(run.events().any(|event| matches!(event.fact, Fact::ProducersCaughtUp { .. })));
    assert_near(bytes(&run).acknowledged, 19_200 * MB, 1);
    assert!(run.last().assumes_large_buffers());
}

#[test]
fn leaders_that_share_the_traffic_are_not_saturated() {
    let run = play(
        "brokers=3 network.speed=10MB/s; topic t rf=1 partitions=3; traffic 27MB/s to t acks=1; wait 1h",
    );
    assert!(!is_saturated(&run) && bytes(&run).slowed.is_none());
}

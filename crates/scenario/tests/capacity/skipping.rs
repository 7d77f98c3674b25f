//! Skipping time changes no outcome, and makes the cost independent of the size.

use std::rc::Rc;

use highwater_engine::{Event, Fact};
use highwater_protocol::KafkaVersion;
use highwater_scenario::failures::Failure;
use highwater_scenario::own_cluster::{ClusterChange, Load};
use highwater_scenario::recording::FrameCause;
use highwater_scenario::{RunOutcome, ScriptEnd, Settings, Timeline};

use super::{GB, MB, assert_near, play};

fn loaded(failure: Failure, load: Load, partitions: u8) -> Timeline {
    let settings = Settings::of_kafka(KafkaVersion::latest());
    let cluster = [ClusterChange::Load(Some(load)), ClusterChange::Partitions(partitions)]
        .into_iter()
        .fold(failure.scenario(), |it, change| {
            it.on_changed_cluster(Some(change), &settings).expect("it can be changed").scenario
        });
    assert_eq!(Load::of(&cluster), Some(load));
    Timeline::run(Rc::new(cluster), settings).expect("it starts")
}

fn changes<'a>(events: impl Iterator<Item = &'a Event>) -> Vec<(&'static str, u64)> {
    let is_change = |it: &&Event| {
        matches!(
            it.fact,
            Fact::IsrChanged { .. }
                | Fact::LeaderElected { .. }
                | Fact::DiskFilled { .. }
                | Fact::Registered { .. }
        )
    };
    events.filter(is_change).map(|it| (it.fact.name(), it.at)).collect()
}

/// Gives the same commands at the same times to a cluster that takes every step. Sizes may differ by one batch.
fn assert_same_without_skipping(mut run: Timeline, write_rate: u64) {
    run.advance(20_000).expect("it has room");
    let (mut cluster, mut events) = ((*run.state_at(0)).clone(), Vec::new());
    for frame in run.frames() {
        if let FrameCause::Command(command) = &frame.cause {
            cluster.run_until(frame.at, &mut events);
            cluster.submit(command, &mut events).expect("it is accepted");
        }
    }
    cluster.run_until(run.last().now(), &mut events);
    let (text, skipped, stepped) =
        (run.model().to_string(), changes(run.events()), changes(events.iter()));
    assert!(
        skipped.len() == stepped.len()
            && skipped.iter().zip(&stepped).all(|(a, b)| a.0 == b.0 && a.1.abs_diff(b.1) <= 1_500),
        "{skipped:?}\n{stepped:?}\n{text}"
    );
    let [a, b] = [run.last(), &cluster].map(|state| {
        let it = RunOutcome::of_records(state).bytes.expect("it has sizes");
        [
            it.acknowledged,
            it.rejected + it.timed_out,
            it.lost,
            it.disk_used / 3,
            it.replicated / 2,
            it.peak_disk_used,
        ]
    });
    assert!(a.iter().zip(b).all(|(a, b)| a.abs_diff(b) <= 10 * write_rate), "{a:?}\n{b:?}\n{text}");
}

#[test]
fn the_failures_end_the_same_without_skipping() {
    let load = Load { size: 30 * GB, write_rate: 2 * MB, copy_speed: 50 * MB, producers: None };
    let runs: Vec<_> = Failure::COMPARED
        .iter()
        .map(|it| loaded(*it, load, 1))
        .filter(|it| it.last().node_time() < it.last().now())
        .collect();
    assert!(runs.len() >= 3);
    runs.into_iter().for_each(|run| assert_same_without_skipping(run, load.write_rate));
}

#[test]
fn retention_full_disks_and_power_cuts_end_the_same_without_skipping() {
    for script in [
        "disk-size 2 1500MB; wait 20min",
        "wait 20min; stop all power-cut; wait 20s; start all; wait 1min",
        "stop 2 clean; wait 15min; throttle 2 1MB/s; start 2; wait 20min; throttle 2 8MB/s; until isr has 2",
        "disk-speed 0 100kB/s; stop 0 crash; wait 20s; start 0; wait 1min; disk-speed 0 off; wait 30min",
    ] {
        let run = play(&format!(
            "brokers=3; topic t rf=3 retention.bytes=1GB segment.bytes=70MB; preload name=old size=200MB; traffic 2MB/s; {script}"
        ));
        assert!(
            2 * run.last().node_time() < run.last().now(),
            "{script}: {} of {}",
            run.last().node_time(),
            run.last().now()
        );
        assert_same_without_skipping(run, 2 * MB);
    }
}

#[test]
fn ten_times_the_data_takes_about_as_many_steps() {
    let failure = Failure::named("disk-dies").expect("it exists");
    let [small, large] =
        [1_000, 10_000].map(|size| loaded(failure, Load { size: size * GB, ..Load::MEDIUM }, 1));
    // The leader also sends the writes to its other follower and to the consumer.
    assert_near(small.last().now(), 1_000 * GB / (100 - 3 * 5) / 1_000, 1);
    assert!(large.len() < 2 * small.len(), "{} and {}", small.len(), large.len());
}

#[test]
fn every_failure_is_played_to_its_end_under_every_preset() {
    for (load, partitions) in Load::PRESETS.into_iter().zip([3, 6, 1]) {
        for failure in Failure::COMPARED.iter().chain(Failure::OTHERS) {
            let run = loaded(*failure, load, partitions);
            assert!(
                *run.script_end() == ScriptEnd::Finished && !run.last().is_rebuilding(),
                "{} with {load:?}: {} steps",
                failure.name,
                run.len()
            );
        }
    }
}

#[test]
fn a_skip_ends_where_a_condition_begins_to_hold() {
    let run = play("brokers=1; topic t rf=1; traffic 1MB/s; until disk-used 0 >= 50GB");
    assert!(run.time_at(super::script_end(&run)).abs_diff(50_000_000) <= 2_000);
}

#[test]
fn a_text_without_sizes_skips_nothing() {
    let run = play("brokers=2 network.speed=1MB/s; topic t rf=2; produce a; wait 2h");
    assert_eq!((run.last().node_time(), run.outcome().bytes), (7_200_000, None));
}

#[test]
fn skipped_writes_are_acknowledged_as_fast_as_the_latest() {
    let run = play(
        "brokers=3 linger.ms=0; topic t rf=3; disk-speed 2 30MB/s; traffic 50MB/s producers=unlimited; wait 5h",
    );
    assert_eq!(run.outcome().ack_latency_p99, Some(40));
}

#[test]
fn a_run_that_was_played_and_then_extended_by_hours_can_be_repeated() {
    let [mut run, mut again] = [(); 2].map(|()| loaded(Failure::NONE, Load::MEDIUM, 1));
    run.extend_until(run.last().now() + 7_000);
    run.extend_until(10_000_000);
    again.repeat(&run.user_actions().iter().map(|it| it.to_repeat()).collect::<Vec<_>>());
    assert_eq!((again.last().now(), again.fingerprint()), (10_000_000, run.fingerprint()));
}

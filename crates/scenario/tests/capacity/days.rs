//! Ordinary clusters play for days, with Kafka's default retention.

use std::rc::Rc;

use highwater_engine::Fact;
use highwater_engine::capacity::FastForward;
use highwater_engine::cluster::Activity;
use highwater_scenario::budget::{self, Exhaustion, Expense, RunLimit};
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

use super::{GB, MB, assert_near, bytes, play, text};

const HOUR: u64 = 3_600_000;

fn scenario(rest: &str) -> Rc<Scenario> {
    Rc::new(Scenario::parse(&text(rest)).expect(rest))
}

#[test]
fn the_default_retention_keeps_a_week_and_minus_one_keeps_everything() {
    let [week, all] = ["", "retention.ms=-1"].map(|limit| {
        bytes(&play(&format!("brokers=1;topic t rf=1 {limit};traffic 1MB/s;wait 10d")))
    });
    assert_near(week.peak_disk_used, 605 * GB, 1);
    assert_near(all.peak_disk_used, 864 * GB, 1);
    play("brokers=3;topic t rf=3;produce a;wait 167h;expect kept a;wait 2h;expect gone a");
}

#[test]
fn a_preload_with_ages_expires_as_fast_as_it_was_written() {
    let [spread, new] = ["over=7d", ""].map(|ages| {
        bytes(&play(&format!(
            "brokers=1;topic t rf=1;preload name=old size=605GB {ages};traffic 1MB/s;wait 9d"
        )))
    });
    assert_near(spread.peak_disk_used, 605 * GB, 1);
    assert_near(new.peak_disk_used, 1_210 * GB, 1);
    assert_near(new.disk_used, 605 * GB, 1);
}

#[test]
fn a_slow_topic_deletes_a_segment_a_retention_time_after_it_was_rolled() {
    for (setting, hours) in [("", 8 * 24), ("segment.ms=21600000", 30)] {
        let run = play(&format!(
            "brokers=3;topic t rf=3 retention.ms=86400000 {setting};traffic 500B/s;wait 10d"
        ));
        let deletion = run.events().find(|event| matches!(event.fact, Fact::RecordsDeleted { .. }));
        assert_eq!(deletion.map(|event| event.at / HOUR), Some(hours));
    }
    play(
        "brokers=1;topic t rf=1 retention.ms=3600000 segment.ms=600000;produce a;wait 30min;produce b;wait 40min;expect gone a;expect kept b",
    );
}

#[test]
fn a_consumer_that_is_down_overnight_skips_what_retention_deletes() {
    let run = play("brokers=3;topic t rf=3 retention.ms=21600000 segment.bytes=100MB;group consumers=1 auto.offset.reset=earliest
        traffic 1MB/s;wait 10min;stop g1 crash;wait 8h;start g1;wait 1h");
    assert_near(run.outcome().group_bytes.expect("it has a group").skipped, 7_200 * MB, 5);
}

#[test]
fn the_offsets_of_a_stopped_group_expire_after_a_week() {
    let skipped = [6, 8].map(|days| {
        let run = play(&format!("brokers=3;topic t rf=3 retention.ms=-1;group consumers=1;traffic 1MB/s;wait 1h;stop g1 clean;wait {days}d;start g1;wait 1h"));
        run.outcome().group_bytes.expect("it has a group").skipped / GB
    });
    assert_eq!(skipped, [0, 691]);
}

#[test]
fn a_round_trip_limits_a_mirror_unless_its_buffer_is_large() {
    let [default, large] = ["", "consumer.receive.buffer.bytes=4194304"].map(|buffer| {
        let run = play(&format!("brokers=3;topic t rf=3;mirror link.delay.ms=100 {buffer};traffic 2MB/s;wait 10h;stop source crash;failover;wait 1d"));
        run.outcome().mirror.expect("it has a mirror")
    });
    assert_near(default.missing_bytes, (2 * MB - 5 * 65_536) * 36_000, 1);
    assert_near(default.missing_time, default.missing_bytes * 1_000 / (2 * MB), 1);
    // One round trip to MirrorMaker.
    assert_eq!(large.missing_time, 220, "{large:?}");
}

#[test]
fn a_mirror_catches_up_at_its_spare_speed() {
    let run = play(
        "brokers=3;topic t rf=3 partitions=3;mirror link.speed=6MB/s;traffic 3MB/s to t
        wait 1h;stop mirror clean;wait 8h;start mirror;wait 3h;stop source crash;failover;wait 10s",
    );
    assert_near(run.outcome().mirror.expect("it has a mirror").missing_time, 5 * HOUR, 1);
}

#[test]
fn a_mirror_that_retention_overtakes_misses_what_it_cannot_copy() {
    let run = play(
        "brokers=3;topic t rf=3 retention.ms=86400000;mirror link.speed=1MB/s;traffic 4MB/s;wait 10d",
    );
    let mirror = run.outcome().mirror.expect("it has a mirror");
    assert_near(mirror.lag_bytes, 4 * MB * 86_400, 1);
    assert_near(mirror.missing_bytes, (4 * 9 - 10) * MB * 86_400, 1);
}

#[test]
fn a_month_takes_about_as_many_steps_as_a_week() {
    let [week, month] = [4, 27].map(|days| {
        play(&format!("brokers=3 network.speed=125MB/s;topic t partitions=2 rf=3 retention.ms=86400000;group consumers=2;mirror
            traffic 2MB/s to t;wait 3d;stop 2 crash;replace-disk 2;wait 30s;start 2;wait {days}d"))
    });
    assert!(month.len() < 2 * week.len(), "{} and {}", week.len(), month.len());
    assert_near(bytes(&month).disk_used, 3 * 2 * MB * 86_400, 2);
}

#[test]
fn a_step_costs_the_same_after_many_commits() {
    let run = play("brokers=3;topic t rf=3;group consumers=1 commit=after;traffic 5/s;wait 10min");
    assert!(run.last().ledger().commit_count() > 2_900);
    assert_eq!(budget::step(run.last()), budget::step(&run.state_at(1)));
}

#[test]
fn a_limit_names_what_used_it() {
    for (script, expense) in [
        ("throttle 0 5/s;traffic 8/s to t", Expense::Unsteady(Activity::Machines)),
        (
            "group consumers=1 fails=5 retries=100 each=1min queue=3;traffic 8MB/s to t",
            Expense::Unsteady(Activity::Groups),
        ),
    ] {
        let text = format!(
            "brokers=1 offsets.topic.replication.factor=1;topic t rf=1 partitions=8;{script};wait 1d"
        );
        let run = Timeline::run_to_end(scenario(&text), Settings::NONE).expect("it starts");
        assert_eq!(run.exhaustion(), Some(Exhaustion { limit: RunLimit::Records, expense }));
    }
}

#[test]
fn a_link_that_counts_steps_opens_at_their_time_and_skips_like_any_run() {
    let scenario = scenario("brokers=3;topic t rf=3 retention.ms=3600000;traffic 1MB/s;wait 3h");
    let run = |skipping| {
        let settings = Settings::NONE.with_fast_forward(Some(skipping));
        Timeline::run(Rc::clone(&scenario), settings).expect("it starts")
    };
    let (basic, full) = (run(FastForward::Basic), run(FastForward::Full));
    let steps = full.len() - 1;
    assert_ne!(basic.time_at(steps), full.time_at(steps));
    for (address, counted) in [("own-text?", &basic), ("own-text?fast.forward=full&", &full)] {
        let mut link = Link::read(&format!("{address}at={steps}"));
        let (opened, position) = link.play(Rc::clone(&scenario)).expect("it starts");
        assert_eq!(link.at.and_then(|at| at.time()), Some(counted.time_at(steps)));
        assert_eq!(
            opened.time_at(position),
            full.time_at(full.position_at(counted.time_at(steps)))
        );
        assert_eq!(
            (opened.fingerprint(), opened.settings()),
            (full.fingerprint(), &Settings::NONE)
        );
        assert!(!Link::to(OWN_TEXT, &opened, position).write().contains("fast.forward"));
    }
}

#[test]
fn a_lost_source_always_has_writes_that_the_target_lacks() {
    for ms in [0, 250, 500, 750] {
        play(&format!(
            "brokers=3;topic t rf=3;mirror;traffic 5MB/s;wait 5s;until mirror lag = 0;wait {ms}ms;stop source crash;expect mirror missing > 0"
        ));
    }
}

#[test]
fn a_mirror_keeps_copying_its_backlog_after_a_failover() {
    let run = play(
        "brokers=3;topic t rf=3;group consumers=1;mirror link.speed=500kB/s;traffic 1MB/s;wait 1d;failover;wait 3h",
    );
    assert_near(run.outcome().mirror.expect("it has a mirror").lag_bytes, 37_800 * MB, 1);
}

#[test]
fn the_writes_of_a_long_outage_are_rejected() {
    assert_near(
        bytes(&play("brokers=3 metadata.recovery.strategy=none;topic t rf=3;traffic 1MB/s producers=unlimited;wait 1min;stop all crash;wait 1h"))
            .rejected,
        3_480 * MB,
        1,
    );
}

#[test]
fn conditions_count_skipped_time_and_wait_for_weeks() {
    play("brokers=3;topic t rf=3 retention.ms=-1;group consumers=1;traffic 1MB/s;wait 1min;stop g1 clean;wait 1h
        expect lag > 3590 and lag < 3610;until disk-used 0 > 2TB");
}

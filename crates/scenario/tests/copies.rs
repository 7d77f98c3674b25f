//! Mirrors and tiered storage, beyond the library's recorded scenarios.

use highwater_engine::PartitionId;
use highwater_engine::pair::MirrorFate;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;

use crate::capacity::{play, text};

fn fates(run: &Timeline) -> Vec<MirrorFate> {
    run.pair().unwrap().records().iter().map(|it| it.fate).collect()
}

#[test]
fn a_mirror_changes_nothing_in_the_source() {
    let [alone, mut mirrored] = ["", "mirror link.delay.ms=300;"].map(|mirror| {
        let script = "traffic 2/s;wait 3s;stop 0 crash;wait 20s;traffic off;wait 5s";
        play(&format!("brokers=3;topic t rf=3;{mirror}{script}")).outcome()
    });
    assert_eq!(mirrored.mirror.take().map(|it| it.missing + it.lag), Some(0));
    assert_eq!(alone, mirrored);
}

#[test]
fn each_missing_record_has_its_cause() {
    for (script, fate) in [
        ("stop mirror clean;produce m;wait 1s", MirrorFate::Pending),
        ("stop mirror clean;produce m;wait 1s;stop source crash", MirrorFate::Stranded),
        (
            "cut mirror source;produce m;wait 1s;failover;heal mirror source;wait 1s",
            MirrorFate::Copied,
        ),
        (
            "stop mirror clean;produce m;wait 1s;restart 0 power-cut;wait 20s",
            MirrorFate::LostInSource,
        ),
        ("cut mirror target;produce m;wait 1s;failover", MirrorFate::Buffered),
        ("produce m;wait 1s;target restart 0 power-cut;wait 20s", MirrorFate::LostInTarget),
    ] {
        assert_eq!(
            fates(&play(&format!("brokers=1;topic t rf=1;mirror replication.factor=1;{script}"))),
            [fate],
            "{script}"
        );
    }
}

#[test]
fn a_link_below_the_write_rate_falls_behind() {
    let [slow, fast] = [1, 10].map(|speed| {
        let script = "traffic 2/s;wait 30s;traffic off;stop source crash;failover";
        let run = play(&format!("brokers=3;topic t rf=3;mirror link.speed={speed}/s;{script}"));
        run.outcome().missing_in_target()
    });
    assert!((29..=33).contains(&slow) && fast <= 1, "{slow} {fast}");
}

#[test]
fn a_rebuild_copies_only_the_local_log() {
    let [whole, tiered] =
        ["", "remote.storage.enable=true local.retention.bytes=10GB"].map(|tiers| {
            let setup = format!("brokers=3 network.speed=100MB/s;topic t rf=3 {tiers}");
            let script = "stop 2 crash;replace-disk 2;start 2;wait 1h;expect isr-size = 3";
            let run = play(&format!("{setup};preload t name=old size=100GB;{script}"));
            run.outcome().bytes.unwrap().replicated / 1_000_000_000
        });
    assert!(whole == 100 && (10..=11).contains(&tiered), "{whole} {tiered}");
}

#[test]
fn what_is_not_modelled_is_refused_at_its_line() {
    for (rest, line, cause) in [
        ("brokers=3;topic t rf=3;mirror;mirror", 5, "third cluster"),
        ("brokers=3;topic t rf=3;mirror tasks.max=2", 4, "tasks.max"),
        ("brokers=3;topic t rf=3;failover", 4, "`mirror` line"),
        ("brokers=3;topic t rf=3;mirror;target produce m", 5, "failover"),
        ("brokers=3 kafka=2.3;topic t rf=3;mirror", 4, "2.3"),
        ("brokers=3 kafka=3.5;topic t rf=3 remote.storage.enable=true", 3, "3.5"),
        ("brokers=3;topic t rf=3 remote.storage.enable=true cleanup.policy=compact", 3, "compact"),
        (
            "brokers=3;topic t rf=3 remote.storage.enable=true retention.ms=5000 local.retention.ms=9000",
            3,
            "retention.ms",
        ),
    ] {
        let error = Scenario::parse(&text(rest)).expect_err(rest)[0].to_string();
        assert!(error.starts_with(&format!("{line}:")) && error.contains(cause), "{rest}: {error}");
    }
}

#[test]
fn a_slow_target_gets_each_sized_record_once() {
    let setup = "brokers=2;set network.delay.ms=396;set request.timeout.ms=3000;topic t rf=1";
    // One batch for each round trip in the target is 20 kB/s.
    let script = "traffic 4MB/s;wait 3s;traffic off;wait 30min";
    let outcome = play(&format!("{setup};mirror;{script}")).outcome();
    assert!(outcome.acknowledged > 0);
    assert_eq!(outcome.mirror.map(|it| [it.lag, it.missing, it.duplicated]), Some([0; 3]));
}

/// A tiered topic on brokers 0 and 1, whose records before offset 30 are only in remote storage.
fn tiered(cluster: &str, script: &str) -> Timeline {
    play(&format!(
        "brokers=3 {cluster};set log.initial.task.delay.ms=1000;set log.retention.check.interval.ms=3000;\
         set remote.log.manager.task.interval.ms=2000;\
         topic t rf=2 segment.records=10 remote.storage.enable=true local.retention.records=20;\
         produce m x55;wait 8s;expect local-start 0 = 30 and log-start = 0;{script}"
    ))
}

#[test]
fn fetching_from_the_last_tiered_offset_needs_level_4_2() {
    const SETTING: &str = "set follower.fetch.last.tiered.offset.enable=true";
    let (adds, joins) = ("reassign = 0,1,2;wait 20s", "expect isr has 2 and local-start 2");
    let is_stuck = "expect not isr has 2 and leo 2 = 0";
    tiered(&format!("kafka=4.3 finalized=4.2;{SETTING}"), &format!("{adds};{joins} = 50"));
    tiered("kafka=4.3 finalized=4.1", &format!("{adds};{joins} = 30"));
    let old = format!("kafka=4.3 finalized=4.1;{SETTING}");
    tiered(&old, &format!("{adds};{is_stuck};finalize;wait 20s;{joins} = 50"));
    // The follower asks the same question after `OFFSET_OUT_OF_RANGE`.
    tiered(&old, &format!("delete-records t-0 = 10;{adds};{is_stuck}"));
}

#[test]
fn turning_tiered_storage_off_is_accepted_before_3_9() {
    const CHANGE: &str = "set t remote.storage.enable=false";
    tiered(
        "kafka=3.9",
        &format!("expect refused {CHANGE} INVALID_CONFIG;{CHANGE};expect log-start = 0"),
    );
    for kafka in ["3.6", "3.8", "3.8 metadata=zookeeper"] {
        let reads = "consume from earliest;until read m54;expect not read m0";
        let adds = "reassign = 0,1,2;until isr has 2;expect verdicts = 0";
        let run = tiered(
            &format!("kafka={kafka}"),
            &format!("{CHANGE};expect log-start = 30;{reads};{adds}"),
        );
        assert!(!run.last().is_tiered(PartitionId(0)));
    }
    let is_down = "stop 1 clean;wait 1s;stop 0 clean;wait 20s";
    tiered(
        "kafka=3.8",
        &format!(
            "{is_down};{CHANGE};start 0;until leader = 0;wait 1s;expect log-start = 30 and verdicts = 0"
        ),
    );
}

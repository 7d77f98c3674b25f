//! Kafka's own values: ranges, days, broker ids, preloads of a topic, and changes of a topic's settings.

use highwater_engine::PartitionId;
use highwater_protocol::log_config::LogSetting;
use highwater_protocol::retention::UNLIMITED_TIME;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::{Kind, Scope, Setting};

use crate::capacity::text;

const FIRST: PartitionId = PartitionId(0);
const TIERED: &str = "topic t rf=1 remote.storage.enable=true";

/// Plays a text, and checks that its formatted text has the same run.
#[track_caller]
fn play(rest: &str) -> Timeline {
    let run = crate::capacity::play(rest);
    let written = run.model().to_string();
    let again = crate::capacity::play(written.split_once("cluster").expect("a cluster").1);
    assert_eq!(again.last().digest(), run.last().digest(), "{written}");
    run
}

#[test]
fn topic_and_set_take_the_same_values() {
    let start = "brokers=1 log.flush.scheduler.interval.ms=1000; topic t rf=1";
    for settings in [
        "retention.ms=31536000000 segment.ms=7776000000 retention.bytes=9223372036854775807",
        "retention.ms=0 flush.ms=0 retention.records=-1 segment.bytes=1MiB",
        "flush.ms=9223372036854775807 flush.messages=9223372036854775807",
        "remote.storage.enable=true retention.ms=-1 local.retention.ms=-1 local.retention.bytes=-1",
        "remote.storage.enable=true retention.ms=1 local.retention.ms=-2",
        "cleanup.policy=compact,delete segment.records=1 min.compaction.lag.ms=0 \
         delete.retention.ms=9223372036854775807 max.compaction.lag.ms=9223372036854775807",
    ] {
        let [created, altered] = ["", "; set t"].map(|set| {
            let script = "produce a key=k; produce b key=k; wait 40s";
            play(&format!("{start}{set} {settings}; {script}")).last().log_config(FIRST)
        });
        assert_eq!(created, altered);
        let (name, value) = settings.split(' ').next().unwrap().split_once('=').unwrap();
        let setting = *LogSetting::ALL.iter().find(|setting| setting.name() == name).unwrap();
        assert_eq!(setting.text(created.get(setting).unwrap()), value);
    }
    let unlimited = play(&format!("{start}; set t retention.ms=-1"));
    assert_eq!(unlimited.last().log_config(FIRST).retention.time, Some(UNLIMITED_TIME));
}

#[test]
fn broker_settings_play_at_both_ends_of_their_ranges() {
    let mut count = 0;
    for row in
        Setting::ALL.iter().map(|setting| setting.row()).filter(|row| row.scope == Scope::Set)
    {
        let ends = match row.kind {
            Kind::Number(least, most) => [least.into(), most.into()],
            Kind::SocketBuffer(_, most) => [-1, most.into()],
            Kind::Long(least) => [least, i64::MAX],
            _ => continue,
        };
        for value in ends {
            // The Java producer of a release does not start unless its timeouts go together.
            let kafka = if row.text.ends_with("timeout.ms") && row.is_compared {
                "generation=elr"
            } else {
                ""
            };
            let script = "produce a retries=5; stop 0 crash; wait 200ms";
            play(&format!(
                "brokers=2 {kafka}; set {}={value}; topic t rf=2 retention.ms=1; {script}",
                row.text
            ));
        }
        count += 1;
    }
    assert!(count >= 30, "{count}");
}

#[test]
fn kafka_rejects_a_change_as_a_whole() {
    for (setup, change) in [
        (&*format!("; {TIERED} local.retention.ms=600000"), "retention.ms=60000"),
        (&format!("; {TIERED}"), "flush.messages=1 local.retention.ms=-1"),
        (&format!("; {TIERED} retention.bytes=1GB"), "local.retention.bytes=2GB"),
        (&format!("; {TIERED}"), "cleanup.policy=compact"),
        (&format!("; {TIERED}"), "remote.storage.enable=false"),
        ("kafka=3.7 log.dirs=2; topic t rf=1", "remote.storage.enable=true"),
        ("kafka=4.1; topic t rf=1", "min.insync.replicas=2 segment.bytes=1000"),
        ("; topic t rf=1", "segment.bytes=2GiB"),
        ("; topic t rf=1 min.compaction.lag.ms=2", "max.compaction.lag.ms=1"),
    ] {
        let run = play(&format!(
            "brokers=1 {setup}; expect refused set t {change} INVALID_CONFIG; set t {change}"
        ));
        assert_eq!(run.last().log_config(FIRST), run.state_at(0).log_config(FIRST));
    }
    for setup in ["kafka=4.0; topic t rf=1; set t", "; topic t rf=1"] {
        let run = play(&format!("brokers=1 {setup} segment.bytes=1000; set t retention.ms=5"));
        let config = run.last().log_config(FIRST);
        assert_eq!((config.sizes.segment, config.retention.time), (Some(1_000), Some(5)));
    }
}

#[test]
fn a_change_starts_the_tasks_that_it_needs() {
    let start = "brokers=1; topic t rf=1 segment.records=1; produce a key=k; produce b key=k; produce c key=k";
    play(&format!("{start}; set t cleanup.policy=compact; wait 40s; expect gone a; expect kept c"));
    play(&format!("{start}; set t remote.storage.enable=true; wait 40s; expect remote a"));
    play(
        "brokers=1; topic t rf=1; preload name=old size=10GiB; set t retention.bytes=5GiB; wait 40s; expect log-start = 5",
    );
}

#[test]
fn the_mirror_copies_changed_settings() {
    let run = play(&format!(
        "brokers=1; {TIERED} local.retention.ms=600000; mirror replication.factor=1 consumer.receive.buffer.bytes=-1;\
         set t retention.ms=60000 local.retention.ms=-2 segment.ms=7776000000; wait 11min"
    ));
    let pair = run.last_clusters().pair().unwrap();
    assert_eq!(pair.target.log_config(FIRST), pair.source.log_config(FIRST));
    assert_eq!(pair.target.log_config(FIRST).sizes.segment_time, Some(7_776_000_000));
}

#[test]
fn group_offsets_are_synced_from_2_7() {
    for (kafka, syncs) in [("2.6", false), ("2.7", true)] {
        let run = play(&format!(
            "kafka={kafka} brokers=2; topic t rf=1; mirror sync.group.offsets.enabled=true"
        ));
        assert_eq!(run.last().config().mirror.unwrap().settings.syncs_group_offsets, syncs);
        assert_eq!(run.settings().unsupported(run.model()).is_empty(), syncs);
    }
}

#[test]
fn an_added_broker_has_any_id() {
    for brokers in ["3", "1001,1002"] {
        play(&format!(
            "brokers={brokers}; topic t rf=1; add-broker 101; add-broker 3; add-broker 2147483647; wait 5s;\
             expect refused add-broker 101; reassign t-0 = 2147483647,3,101; wait 5s; expect isr = 3,101,2147483647"
        ));
    }
}

#[test]
fn a_preload_is_divided_among_the_partitions() {
    let run = play(
        "brokers=1; topic u rf=1; topic t partitions=3 rf=1; preload t name=old size=1000B records=7 over=7d",
    );
    let capacity = &run.model().config().capacity;
    let parts = run.model().preloads().iter().map(|part| {
        assert_eq!(capacity.preload_periods[&part.name], 604_800_000);
        (part.partition.0, part.count, capacity.preloads[&part.name])
    });
    assert_eq!(Vec::from_iter(parts), [(1, 2, 333), (2, 2, 333), (3, 3, 334)]);
}

#[test]
fn a_wrong_value_is_an_error_with_its_cause() {
    for (rest, cause) in [
        ("retention.ms=-2", "from -1 to 9223372036854775807"),
        ("; set t segment.ms=9223372036854775808", "from 1 to"),
        ("; set t rf=2", "found `rf`"),
        ("; set t flush.ms=5", "log.flush.scheduler.interval.ms"),
        ("remote.storage.enable=true local.retention.ms=604800001", "found `local.retention.ms`"),
        ("; wait 90d; wait 91d", "`91d`; accepted: a duration of up to 90d"),
        ("; add-broker 2147483648", "0 to 2147483647"),
        ("; preload name=old over=1d", "size"),
        ("segment.records=2; preload name=old size=1GB over=1d", "segment.records"),
        ("partitions=3; preload t name=old records=2", "from 3 to"),
    ] {
        let errors =
            Scenario::parse(&text(&format!("brokers=1; topic t rf=1 {rest}"))).expect_err(rest);
        assert!(errors[0].to_string().contains(cause), "{}", errors[0]);
    }
}

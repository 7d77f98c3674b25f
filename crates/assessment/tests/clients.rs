//! The default clients, and how applications send with them. The measurements are those of Kafka 4.4.0.

use highwater_assessment::assessment::{Assessment, Measure, Status};
use highwater_assessment::assumptions::Assumption;
use highwater_assessment::clients;
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;

use crate::load::play;

const TOPIC: &str = "topic t rf=3 min.insync.replicas=2";

fn number(script: &str, measure: Measure) -> u64 {
    Assessment::of(&play(script)).number(measure)
}

#[test]
fn the_time_to_acknowledge_follows_linger_and_the_requests_in_flight() {
    let near = "set network.delay.ms=1";
    for (settings, partitions, traffic, measured) in [
        (near, 6, "10/s", 7..=8),
        (near, 6, "1000/s", 5..=5),
        ("", 6, "1000/s", 129..=135),
        ("producer max.in.flight.requests.per.connection=1", 1, "1000/s", 68..=69),
        ("set linger.ms=0", 1, "1000/s", 131..=131),
        ("set linger.ms=100", 1, "1000/s", 96..=96),
        ("set network.delay.ms=1;set linger.ms=100", 1, "1000/s", 53..=53),
    ] {
        // The shorter run is played record by record.
        for seconds in [3, 30] {
            let run = Assessment::of(&play(&format!(
                "brokers=3;{TOPIC} partitions={partitions};{settings};traffic {traffic} to t record.size=100B;wait {seconds}s;traffic off"
            )));
            let (median, case) =
                (run.number(Measure::AckP50), format!("{settings} {traffic} for {seconds} s"));
            assert!(
                (measured.start() * 3 / 4..=measured.end() * 2).contains(&median),
                "{case}: {median} ms"
            );
            assert_eq!(run.status(), Status::Clear, "{case}");
        }
    }
}

#[test]
fn one_producer_writes_one_batch_for_each_commit() {
    let script = |producers| {
        format!("brokers=3;{TOPIC};traffic 10000/s record.size=200B {producers};wait 10s")
    };
    // Kafka acknowledged 3,280 a second, with commits of 23 ms.
    assert_eq!(number(&script("producers=1"), Measure::AchievedRate) / 200, 4_049);
    let assumed = play(&script(""));
    assert_eq!(Assessment::of(&assumed).status(), Status::Clear);
    assert_eq!(
        clients::paragraph(&assumed, Lang::En).unwrap(),
        "The producer uses the Java 4.4 client, with acks=all. The traffic is assumed to have producers=1 batch.size=128KiB."
    );
}

#[test]
fn an_application_that_waits_for_each_ack_writes_one_record_for_each_linger_and_ack() {
    // Kafka wrote 21, 20 and 6.8 a second.
    for (linger, expected) in [(0, 25), (5, 22), (100, 7)] {
        for rate in [50, 5_000] {
            let script =
                format!("brokers=3 send=sync linger.ms={linger};{TOPIC};traffic {rate}/s;wait 30s");
            let run = Assessment::of(&play(&script));
            let (acknowledged, unsent) =
                (run.number(Measure::Acknowledged), run.number(Measure::NeverSent));
            assert!((acknowledged / 30).abs_diff(expected) <= 1, "{script}: {acknowledged}");
            assert!((acknowledged + unsent).abs_diff(30 * rate) <= 30, "{script}: {unsent}");
        }
    }
}

#[test]
fn each_wait_of_the_application_that_begins_during_a_pause_leaves_a_copy() {
    for write in ["produce m", "traffic 1/s", "traffic 1kB/s"] {
        let run = Assessment::of(&play(&format!(
            "brokers=3 send=resend resend.after.ms=2000;{TOPIC};freeze 1;freeze 2;{write};wait 5s;resume 1;resume 2;wait 5s;traffic off"
        )));
        let clause = run.describe(Measure::Duplicated, Lang::En);
        assert!(clause.ends_with("is written 3 times"), "{write}: {clause}");
    }
}

#[test]
fn a_source_that_waits_makes_a_long_block_cost_time_and_no_record() {
    for (rate, seconds) in [(200, 130), (50, 130)] {
        let run = |max_block| {
            Assessment::of(&play(&format!(
                "brokers=3 buffer.memory=1MiB max.block.ms={max_block} source.waits=true;topic t rf=2 min.insync.replicas=2;\
                 traffic {rate}/s;wait 10s;stop 1 clean;wait 60s;start 1;wait 60s;traffic off"
            )))
        };
        let (short, long) = (run(5_000), run(i64::MAX));
        assert!(
            long.number(Measure::Acknowledged).abs_diff(rate * seconds) <= 1,
            "{}",
            long.summary(Lang::En)
        );
        assert!((35_000..60_000).contains(&long.number(Measure::SourceWait)));
        assert_eq!([Measure::NeverSent, Measure::SendTimeouts].map(|it| long.number(it)), [0, 0]);
        assert!(short.number(Measure::SendTimeouts) > 5);
    }
}

#[test]
fn the_default_producer_has_a_finite_buffer() {
    let script = |producers| {
        format!(
            "brokers=3;topic t rf=2 min.insync.replicas=2;traffic 10MB/s {producers};wait 10s;stop 1 clean;wait 100s;start 1;wait 60s"
        )
    };
    assert!(number(&script(""), Measure::NeverSent).abs_diff(970_000_000) < 30_000_000);
    assert_eq!(number(&script("producers=unlimited"), Measure::NeverSent), 0);
}

#[test]
fn a_write_is_retried_unless_it_says_otherwise() {
    let script = |retries| {
        format!(
            "brokers=3;{TOPIC};stop 1,2 clean;wait 2s;produce m {retries};wait 3s;start 1,2;wait 20s"
        )
    };
    assert_eq!(["", "retries=0"].map(|it| number(&script(it), Measure::Rejected)), [0, 1]);
}

#[test]
fn a_group_commits_automatically_unless_it_says_otherwise() {
    let script = |commit| {
        format!(
            "brokers=3;{TOPIC};group t consumers=1 each=10ms {commit};wait 10s;traffic 10/s;wait 13s;stop g1 crash;start g2;wait 70s;traffic off"
        )
    };
    assert_eq!(["", "commit=after"].map(|it| number(&script(it), Measure::Reprocessed)), [30, 0]);
}

#[test]
fn the_default_delivery_timeout_is_raised_and_a_lower_one_is_an_error() {
    let outage = "topic t rf=2 min.insync.replicas=2;traffic 1/s;wait 5s;stop 1 clean;wait 200s;start 1;wait 30s";
    assert_eq!(
        number(&format!("brokers=3;set request.timeout.ms=300000;{outage}"), Measure::Rejected),
        0
    );
    let text =
        "scenario t\ncluster kafka=4.4 brokers=1\ntopic t rf=1\nset delivery.timeout.ms=30000\n";
    let error = Scenario::parse(text).unwrap_err()[0].to_string();
    assert!(error.contains("`linger.ms` + `request.timeout.ms`, which is 30005"), "{error}");
    assert!(Scenario::parse(&text.replace("kafka=4.4", "kafka=4.4 client.version=3.9")).is_ok());
}

#[test]
fn a_consumer_leaves_an_isolated_leader_when_it_refreshes_its_metadata() {
    for reader in ["group t consumers=1", "consume from 0"] {
        let run = play(&format!(
            "brokers=4;{TOPIC};assign t-0 = 3,0,1;{reader};traffic 2/s;wait 30s;isolate 3;wait 6min"
        ));
        assert!(
            (200_000..280_000).contains(&Assessment::of(&run).number(Measure::LongestWait)),
            "{reader}"
        );
        assert!(Assumption::of(&run).contains(&Assumption::FreshMetadata));
    }
}

/// On Kafka, `commitSync()` blocked until 38 s.
#[test]
fn a_commit_waits_for_a_frozen_coordinator_until_a_heartbeat_times_out() {
    play(&format!(
        "brokers=3;{TOPIC};assign t-0 = 1,2,0;topic __consumer_offsets rf=3;group t consumers=1 each=1ms commit=after;\
         traffic 1/s;wait 5500ms;freeze 0;wait 25s;expect position < 18;wait 10s;expect position > 38"
    ));
}

#[test]
fn one_record_fails_at_any_load() {
    for traffic in ["5/s", "5/s record.size=200B", "5000/s"] {
        let script = format!(
            "brokers=3;{TOPIC};group t consumers=1 fails=100 retries=2 dead-letter=true;traffic {traffic};wait 60s"
        );
        assert_eq!(number(&script, Measure::DeadLettered), 1, "{traffic}");
    }
}

#[test]
fn a_member_processes_a_record_in_a_fraction_of_a_millisecond() {
    let falls_behind = |each| {
        number(
            &format!("brokers=3;{TOPIC};group t consumers=1 each={each};traffic 8000/s;wait 5min"),
            Measure::GroupFallsBehind,
        )
    };
    assert_eq!(["0.1ms", "100us", "0.2ms"].map(falls_behind), [0, 0, 1]);
}

#[test]
fn counts_exceed_32_bits() {
    let run = play(&format!(
        "brokers=3;{TOPIC} partitions=6;traffic 1000000/s to t record.size=100B;wait 2h;traffic off"
    ));
    assert!(run.outcome().acknowledged.abs_diff(7_200_000_000) < 1_000_000);
}

#[test]
fn a_group_can_have_32_consumers_and_a_topic_256_partitions() {
    play(&format!(
        "brokers=3;{TOPIC} partitions=256;group t consumers=32;traffic 10000/s to t;wait 40s;stop g32 clean;wait 10s;expect reader t-255 = g31"
    ));
}

#[test]
fn a_write_that_fails_in_send_is_no_gain() {
    let scenario = crate::support::script(
        "topic t rf=3 min.insync.replicas=2;traffic 1000/s;wait 5s;stop 1,2 clean;wait 60s;start 1,2;wait 60s",
    );
    let comparison = crate::support::compare(&scenario, "", "max.block.ms=0");
    assert_eq!(comparison.gains(), [Measure::Blocked]);
    assert_eq!(comparison.costs(), [Measure::SendTimeouts]);
}

#[test]
fn a_result_says_that_the_defaults_reject_large_records() {
    for (size, is_said) in [("1MB", false), ("10MB", true)] {
        let run = crate::load::play(&format!(
            "brokers=3;topic t rf=3;traffic 2/s record.size={size};wait 5s"
        ));
        let clients = highwater_assessment::clients::paragraph(&run, Lang::En).unwrap();
        assert_eq!(clients.contains("max.request.size"), is_said, "{clients}");
    }
}

#[test]
fn an_application_gains_nothing_by_falling_behind() {
    let scenario = crate::support::script(&format!(
        "{TOPIC};traffic 1000/s producers=1;wait 10s;stop 1,2 clean;wait 150s;start 1,2;wait 2min"
    ));
    let comparison = crate::support::compare(&scenario, "", "send=sync");
    assert!(comparison.gains().iter().all(|gain| *gain == Measure::AckTime), "{comparison:?}");
    assert!(comparison.costs().contains(&Measure::NeverSent));
}

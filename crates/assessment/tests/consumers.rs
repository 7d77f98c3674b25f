//! A run is judged by what its applications receive.

use highwater_assessment::assessment::{Assessment, Harm, Measure, Status};
use highwater_engine::Fact;
use highwater_messages::Lang::En;
use highwater_scenario::failures::Failure;
use highwater_scenario::library;

use crate::support::{SEPARATE_COORDINATOR, TOPIC, assert_seconds, assess, play, script};

#[test]
fn stopping_any_one_group_for_minutes_is_harm() {
    for (member, name) in
        [("g1", "the first group"), ("g2", "group audit"), ("g3", "group billing")]
    {
        for traffic in ["1/s", "1MB/s"] {
            for (fault, repair) in [
                (format!("stop {member} clean"), format!("start {member}")),
                (format!("stop {member} crash"), format!("start {member}")),
                (format!("pause {member}"), format!("resume {member}")),
                (format!("cut {member} 0"), format!("heal {member} 0")),
            ] {
                for end in ["", "traffic off", &format!("{repair};wait 1min")] {
                    let lines = format!(
                        "{TOPIC};group t consumers=1;add-group audit t members=g2 commit=auto;\
                        add-group billing t members=g3 group.protocol=consumer;wait 5s;\
                        traffic {traffic};wait 10s;{fault};wait 3min;{end}"
                    );
                    let run = assess(&lines);
                    assert_eq!(run.status(), Status::Harmed(Harm::Service), "{lines}");
                    assert!(run.number(Measure::LongestWait) >= 178_000, "{lines}");
                    assert!(run.summary(En).contains(name), "{lines}: {}", run.summary(En));
                }
            }
        }
    }
}

#[test]
fn skipped_time_counts_only_for_a_reader_that_gets_nothing() {
    let setup = format!(
        "{TOPIC};group t consumers=1 each=900ms;consume t from 0;traffic 1MB/s record.size=1MB;wait 1h"
    );
    for mode in ["full", "basic"] {
        let run = Assessment::of(&play(&script(&setup), &format!("fast.forward={mode}")));
        assert_seconds(&run, Measure::LongestWait, 0);
    }
    assert_seconds(
        &assess(&format!("{setup};stop g1 crash;wait 3d")),
        Measure::LongestWait,
        3 * 86_400,
    );
}

#[test]
fn a_group_that_keeps_up_is_clear() {
    for lines in [
        "group t consumers=1 each=90ms;traffic 10/s;wait 1min",
        "group t consumers=1 each=30s;produce a;wait 1min;produce b",
        "group t consumers=1;traffic 1/s;wait 9s;start g2;wait 9s;stop g1 clean;wait 9s",
        "group t consumers=1;traffic 1/s;wait 9s;stop leader crash;wait 30s",
        "group t consumers=1;produce a;wait 5min;add-group late t members=g2 auto.offset.reset=earliest",
        "produce a;wait 5min;consume from 0",
        "group t consumers=1 each=100s;produce a",
        "group t consumers=1 each=3s workers=8;traffic 1/s;wait 100s",
        "group t consumers=1 isolation.level=read_committed;produce a tx=t1;wait 5s;commit t1",
    ] {
        let run = assess(&format!("{TOPIC};{lines}"));
        assert_eq!(run.status(), Status::Clear, "{lines}: {}", run.summary(En));
    }
}

#[test]
fn the_result_has_the_longest_wait_and_the_trend_of_the_lag() {
    for (lines, seconds, lag) in [
        // The group does a third of the work, so it is at the records of second 20 after a minute.
        ("each=300ms;traffic 10/s;wait 1min", 40, "is growing"),
        ("each=1100ms;traffic 1/s;wait 2min", 11, "is growing"),
        ("each=900ms fails=20 retries=1000;traffic 1/s;wait 2min", 100, "is growing"),
        ("each=500ms;traffic 1/s;pause g1;wait 1min;resume g1;wait 15s", 60, "is catching up"),
        ("each=500ms;traffic 1/s;pause g1;wait 1min;resume g1;wait 2min", 60, "catches up"),
        ("each=1s;traffic 1/s;pause g1;wait 30s;resume g1;wait 2min", 30, "is still behind"),
        ("isolation.level=read_committed;produce a tx=t1;traffic 1/s;wait 50s", 50, "is growing"),
    ] {
        let run = assess(&format!("{TOPIC};group t consumers=1 {lines}"));
        assert_seconds(&run, Measure::LongestWait, seconds);
        assert!(run.summary(En).ends_with(lag), "{lines}: {}", run.summary(En));
    }
}

#[test]
fn a_backlog_harms_no_record_when_the_traffic_ends() {
    let run =
        assess(&format!("{TOPIC};group t consumers=1 each=1s;traffic 5/s;wait 1min;traffic off"));
    assert_eq!(run.status(), Status::Harmed(Harm::Service));
    assert_eq!(run.number(Measure::Backlog), run.outcome.unprocessed);
    assert!(run.outcome.unprocessed > 150);
}

#[test]
fn the_time_without_reads_is_the_gap_between_the_consumers_records() {
    // Slow replication delays records without stopping them.
    let failures = Failure::all().filter(|failure| !failure.name.starts_with("slow-"));
    let mut count = 0;
    for failure in failures {
        for settings in
            ["kafka=4.4", "kafka=4.4&acks=1&min=3", "kafka=4.4&unclean=on", "kafka=2.8&min=3"]
        {
            let run = play(&failure.scenario(), settings);
            let receipts = run.events().filter(|event| matches!(event.fact, Fact::Consumed { .. }));
            let times = Vec::from_iter(receipts.map(|event| event.at).chain([run.last().now()]));
            let gaps = Vec::from_iter(
                times.windows(2).map(|pair| pair[1] - pair[0]).filter(|gap| *gap > 1_500),
            );
            let (observed, outcome) = (gaps.iter().sum::<u64>(), run.outcome());
            // A gap also has up to a second between two writes, and the backoffs of producer and consumer.
            let slack = 3_000 * (gaps.len() as u64).max(1);
            assert!(
                outcome.without_reads <= observed + 1_500
                    && observed <= outcome.without_reads.max(outcome.without_writes) + slack,
                "{} with {settings}: {} ms, but the gaps are {gaps:?}",
                failure.name,
                outcome.without_reads
            );
            count += 1;
        }
    }
    assert!(count >= 100);
}

#[test]
fn a_group_waits_at_an_isolated_leader_as_the_consumer_does() {
    for reader in ["group t consumers=1 commit=auto", "consume t from 0"] {
        let run = assess(&format!(
            "{SEPARATE_COORDINATOR};{reader};traffic 1/s to t-0;wait 3500ms;isolate 0;wait 75s;reconnect 0;wait 15s"
        ));
        assert_seconds(&run, Measure::WithoutReads, 75);
    }
}

#[test]
fn a_record_that_is_processed_after_its_loss_is_reported() {
    let run = assess(&format!(
        "{SEPARATE_COORDINATOR};group t consumers=1 each=30s;stop 2 clean;wait 5s;produce m;wait 1s;stop 0 crash;start 2;wait 40s"
    ));
    assert_eq!(run.harm(Measure::ConsumedRecordLost), Some(Harm::Records));
    assert!(run.summary(En).contains("a consumer had already read lost data"));
}

#[test]
fn the_wait_at_the_lso_is_time_without_reads() {
    let run = Assessment::of(&play(&library::scenario("open-transaction").unwrap(), ""));
    assert!(
        run.outcome.without_reads >= 59_000
            && run.summary(En).contains("an open transaction blocks reads")
    );
}

#[test]
fn one_harm_does_not_hide_that_of_a_group() {
    for (lines, expected) in [
        (
            "add-group a t members=g2;wait 5s;stop g1 crash;stop g2 crash;wait 1min",
            "2 groups have no running consumer",
        ),
        ("wait 9s;add-group late t members=g2;wait 9s", "never be processed by group late"),
        (
            "stop 2 clean;pause g1;wait 90s;resume g1;wait 10s;start 2;wait 9s",
            "records wait up to 90 s",
        ),
    ] {
        let run = assess(&format!(
            "{TOPIC};topic other rf=1;assign other-0 = 2;group t consumers=1;traffic 1/s to t-0;{lines}"
        ));
        assert!(run.summary(En).contains(expected), "{lines}: {}", run.summary(En));
    }
}

#[test]
fn a_group_does_not_skip_the_values_that_compaction_has_superseded() {
    let run = assess(
        "topic t rf=3 cleanup.policy=compact segment.records=2;group t consumers=1;produce a x9 key=k;wait 1min;\
        add-group audit t members=g2 auto.offset.reset=earliest",
    );
    assert_eq!((run.outcome.unprocessed, run.status()), (7, Status::Clear));
}

#[test]
fn a_write_that_is_left_at_a_gate_is_harm() {
    let closed = format!("{TOPIC};gate t close;produce a x2;wait 5min");
    assert_eq!(
        assess(&closed).summary(En),
        "No record is lost, but a closed gate is holding back 2 records"
    );
    assert_eq!(assess(&format!("{closed};gate t open")).number(Measure::HeldAtGate), 0);
}

#[test]
fn an_event_that_the_outbox_sends_again_waits_from_its_first_send() {
    let run = assess(&format!(
        "{TOPIC};topic new rf=1;assign new-0 = 2;group new consumers=1;app outbox=true;stop 2 crash;\
        publish e to t-0,new-0;wait 200s;start 2;wait 40s"
    ));
    assert_seconds(&run, Measure::LongestWait, 200);
}

#[test]
fn the_lag_shrinks_while_a_group_processes_skipped_time() {
    let run = assess(&format!(
        "{TOPIC};group t consumers=1 each=500ms;traffic 1MB/s record.size=1MB;wait 1min;stop g1 clean;wait 2h;start g1;wait 30min"
    ));
    // In half an hour, the group processes an hour of the 2.5 hours of writes.
    for measure in [Measure::Lag, Measure::Backlog] {
        assert_eq!(run.figure(measure, En), "5.4 GB", "{measure:?}");
    }
}

#[test]
fn a_record_that_is_processed_three_times_is_not_said_to_be_processed_twice() {
    let run = Assessment::of(&play(&library::scenario("poison-record").unwrap(), ""));
    assert_eq!(run.describe(Measure::Reprocessed, En), "m0 is processed 3 times");
}

#[test]
fn a_paused_member_receives_no_later_record() {
    let run = assess(&format!(
        "{SEPARATE_COORDINATOR};group t consumers=1 auto.offset.reset=earliest;wait 5s;pause g1;stop 2 crash;wait 15s;\
         produce m x3 to t;wait 3s;stop 0 crash;start 2;wait 30s;resume g1;wait 10s"
    ));
    assert_eq!((run.outcome.lost, run.harm(Measure::ConsumedRecordLost)), (3, None));
}

#[test]
fn a_second_group_that_falls_behind_is_named_too() {
    let summary = assess(&format!(
        "{TOPIC};group t consumers=1 each=400ms;add-group audit t members=g3 each=2s;traffic 4/s;wait 80s"
    ))
    .summary(En);
    assert!(
        ["group audit, whose lag", "the first group, whose lag"]
            .iter()
            .all(|words| summary.contains(words)),
        "{summary}"
    );
}

#[test]
fn preloaded_records_count_unless_the_group_begins_after_them() {
    let harm = |group: &str, script: &str| {
        let run = Assessment::of(&crate::load::play(&format!(
            "brokers=3;topic t rf=3 retention.ms=-1;preload t-0 name=old records=20;group t consumers=1 {group};{script}"
        )));
        assert_eq!(run.status() == Status::Clear, group.contains("latest"), "{group}");
        [Measure::Unprocessed, Measure::Reprocessed].map(|measure| run.number(measure))
    };
    let crash = "wait 8s;stop g1 crash;start g1;wait 2min";
    assert_eq!(harm("each=1s commit=before auto.offset.reset=earliest", crash), [13, 0]);
    assert_eq!(harm("each=1s commit=before auto.offset.reset=latest", crash), [0, 0]);
    let expiry = "until committed t-0 = 20;stop g1 clean;wait 8d;start g1;wait 1min";
    assert_eq!(harm("auto.offset.reset=earliest", expiry), [0, 20]);
}

//! What depends on the release of Kafka, its metadata mode and the client library.

use std::fs;
use std::rc::Rc;

use highwater_protocol::KafkaVersion;
use highwater_scenario::failures::Failure;
use highwater_scenario::link::{Link, Note};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Completion, Held, ScriptEnd, Settings, Timeline};

fn play(text: &str) -> Timeline {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    let run = Timeline::run_strict(Rc::new(scenario), Settings::NONE).expect(text);
    assert_eq!(*run.script_end(), ScriptEnd::Finished, "{text}");
    run
}

fn holds(text: &str) -> bool {
    let run = play(text);
    let applying = run.expectations().iter().filter(|it| it.held != Held::NotForThisGeneration);
    let results: Vec<_> = applying.map(|it| it.held).collect();
    assert!(!results.is_empty(), "{text}");
    results.iter().all(|held| *held == Held::Yes)
}

fn folder() -> String {
    format!("{}/releases", env!("CARGO_MANIFEST_DIR"))
}

/// A file of the folder, with one part of its text replaced.
fn changed(name: &str, from: &str, to: &str) -> String {
    let text = fs::read_to_string(format!("{}/{name}.hw", folder())).expect(name);
    assert!(text.contains(from), "{name} has no {from}");
    text.replace(from, to)
}

fn error(lines: &str) -> String {
    let errors = Scenario::parse(&format!("scenario s\n{lines}\n")).expect_err(lines);
    errors[0].to_string()
}

#[test]
fn every_case_meets_its_expectations() {
    let files: Vec<_> = fs::read_dir(folder()).expect("a folder").flatten().collect();
    assert!(!files.is_empty());
    let failing =
        files.iter().filter(|file| !holds(&fs::read_to_string(file.path()).expect("a file")));
    assert_eq!(failing.map(|file| file.file_name()).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn a_case_ends_differently_without_its_cause() {
    for (name, from, to) in [
        ("background-writeback", "wait 5min", "wait 5s"),
        ("background-writeback", "kafka=4.4", "generation=elr"),
        ("background-writeback", "kafka=4.4", "kafka=4.4 writeback=false"),
        ("session-timeout-too-short", "=4000", "=6000"),
        ("session-timeout-too-short", "kafka=4.4", "kafka=4.4 group.min.session.timeout.ms=4000"),
        ("offsets-below-min-isr", "generation=kip320", "kafka=3.7"),
        ("kraft-ignores-unclean", "kafka=3.6", "kafka=3.9"),
        ("kraft-ignores-unclean", "kafka=3.6", "generation=kip320"),
        ("log-dir-report-timeout", "wait 45s", "wait 5s"),
        ("fetch-slower-than-timeout", "slow 3 20s\nuntil not isr has 3", "slow 3 14s"),
        ("grow-with-broker-down", "kafka=2.0", "kafka=4.4"),
        ("transaction-outlives-outage", "wait 2min", "wait 2s"),
        ("rolled-segment", " segment.records=1", ""),
        ("zookeeper-quick-restart", "metadata=zookeeper", "metadata=kraft"),
        ("zookeeper-quick-restart", "kafka=3.9", "kafka=2.4"),
        ("zookeeper-first-dir", "metadata=zookeeper", "metadata=kraft"),
        ("flush-every-record", " flush.messages=1", ""),
        ("group-on-one-broker", "kafka=0.11", "kafka=0.11 offsets.topic.replication.factor=1"),
        ("group-on-one-broker", "kafka=0.11", "kafka=0.10"),
        ("traffic-without-idempotence", "idempotence off", "idempotence on"),
        ("offsets-expire", "minutes=2", "minutes=20"),
        ("hw-stays-after-shrink", "kafka=2.8", "kafka=3.1"),
        ("hw-stays-after-shrink", "kafka=2.8", "kafka=2.6"),
        ("zookeeper-reassignment-restarts", "kafka=2.8", "kafka=3.9"),
        ("isolated-controller-keeps-brokers", "kafka=3.6", "kafka=3.7"),
        ("reset-is-committed", "kafka=4.4", "generation=elr"),
        ("smaller-polls", " max.poll.records=5", ""),
        ("transaction-one-broker-left", "kafka=3.6", "kafka=3.6 transaction.state.log.min.isr=1"),
    ] {
        assert!(!holds(&changed(name, from, to)), "{name} with `{to}` for `{from}`");
    }
}

#[test]
fn a_reassignment_waits_for_a_replica_that_it_keeps_only_in_some_releases() {
    let waits =
        |version| holds(&changed("reassignment-with-a-broker-down", "generation=kip279", version));
    for version in ["kafka=2.8", "kafka=3.6 metadata=zookeeper", "kafka=3.8", "kafka=4.2"] {
        assert!(waits(version), "{version}");
    }
    for version in ["kafka=3.3", "kafka=3.7", "kafka=4.3", "kafka=4.4"] {
        assert!(!waits(version), "{version}");
    }
}

#[test]
fn every_release_fails_over_and_is_written_as_it_was_read() {
    for kafka in KafkaVersion::all_releases() {
        let text = "scenario s\ncluster kafka=4.4 brokers=3\ntopic t rf=3\nproduce m\nuntil acked m\nwait 2s\n\
                    stop leader crash\nuntil failover-done\nexpect kept m\n";
        let text = Scenario::parse(text).expect(text).with_kafka(kafka).to_string();
        assert!(holds(&text), "{text}");
        assert_eq!(play(&text).last().kafka(), kafka, "{text}");
    }
}

#[test]
fn the_mode_defaults_to_kraft_from_3_3() {
    let version = |release| {
        let text = format!("scenario s\ncluster kafka={release} brokers=3\ntopic t rf=3\n");
        Scenario::parse(&text).expect(&text).kafka().to_string()
    };
    assert_eq!(["3.2", "3.3", "3.6.2"].map(version), ["3.2 ZooKeeper", "3.3 KRaft", "3.6 KRaft"]);
}

#[test]
fn what_a_release_lacks_is_an_error() {
    for (lines, expected) in [
        ("cluster kafka=4.0 metadata=zookeeper brokers=3\ntopic t rf=3", "3.9"),
        ("cluster kafka=2.4 metadata=kraft brokers=3\ntopic t rf=3", "KRaft"),
        ("cluster kafka=3.6 elr=on brokers=3\ntopic t rf=3", "ELR"),
        ("cluster kafka=5.0 brokers=3\ntopic t rf=3", "4.4"),
        ("cluster kafka=3.6 brokers=3\ntopic t rf=3\ngroup t group.protocol=consumer", "3.6"),
        (
            "cluster kafka=4.4 brokers=3\ntopic t rf=3\ngroup t group.protocol=consumer session.timeout.ms=10000",
            "session.timeout.ms",
        ),
        (
            "cluster kafka=4.4 brokers=3\ntopic t rf=3 flush.ms=1000",
            "log.flush.scheduler.interval.ms",
        ),
        (
            "cluster kafka=3.6 brokers=3\ntopic t rf=3\nset zookeeper.session.timeout.ms=30000",
            "accepted: broker.session.timeout.ms",
        ),
        (
            "cluster kafka=2.8 brokers=3\ntopic t rf=3\nset broker.session.timeout.ms=3000",
            "accepted: zookeeper.session.timeout.ms",
        ),
        (
            "cluster kafka=2.8 brokers=3\ntopic t rf=3\nset broker.heartbeat.interval.ms=500",
            "2.8 ZooKeeper does not support",
        ),
        (
            "cluster kafka=3.1 metadata=kraft brokers=3 auto.leader.rebalance.enable=true\ntopic t rf=3",
            "3.1 KRaft does not support",
        ),
        (
            "cluster kafka=2.8 brokers=3 zookeeper.session.timeout.ms=6000\ntopic t rf=3",
            "belongs on a `set` line",
        ),
    ] {
        let message = error(lines);
        assert!(message.contains(expected), "{lines}\n{message}");
    }
}

#[test]
fn clients_that_default_to_weaker_acks_lose_what_only_the_leader_had() {
    let loses = |client: &str| {
        holds(&format!(
            "scenario s\ncluster kafka=4.4 brokers=3 client={client}\ntopic t rf=3 min.insync.replicas=2\n\
             cut 0 1\ncut 0 2\nwait 1s\nproduce m\nwait 1s\nstop 0 crash\nwait 1min\nexpect lost m\n"
        ))
    };
    let clients = ["java", "librdkafka", "sarama", "kafka-go", "kafkajs", "aiokafka"];
    let losing: Vec<_> = clients.into_iter().filter(|client| loses(client)).collect();
    assert_eq!(losing, ["sarama", "kafka-go", "aiokafka"]);
}

#[test]
fn a_text_that_relies_on_a_corrected_default_gets_the_line_that_restores_it() {
    let line_for = |text: &str| {
        let scenario = Rc::new(Scenario::parse(text).expect(text));
        Timeline::run_strict(scenario, Settings::NONE).expect(text).restoring_line()
    };
    let released = include_str!("../../../stored-data/fdaeafd/scenarios/kip101-loss.hw");
    let line = line_for(released).expect("a hint");
    let restored = released.replace("\ntopic ", &format!("\n{line}\ntopic "));
    assert!(holds(&restored), "{restored}");
    assert_eq!(line_for(&restored), None);
    assert_eq!(
        line_for(&format!("{released}\nexpect leo 0 = 99\n")),
        None,
        "it fails for another reason too"
    );
}

#[test]
fn every_failure_ends_with_running_brokers_in_every_common_release() {
    for kafka in KafkaVersion::common() {
        for failure in Failure::all() {
            let run = Timeline::run_to_end(Rc::new(failure.scenario()), Settings::of_kafka(kafka))
                .expect(failure.name);
            assert_eq!(run.completion(), Completion::Complete, "{} on {kafka}", failure.name);
            assert!(
                run.last().brokers().iter().all(|it| it.has_process()),
                "{} on {kafka}",
                failure.name
            );
        }
    }
}

#[test]
fn only_a_scripted_start_by_role_waits_for_the_zookeeper_session() {
    let runs = |start: &str| {
        holds(&format!(
            "scenario s\ncluster kafka=2.8 brokers=3\ntopic t rf=3\nstop leader crash as old\n{start}\nwait 1min\nexpect up 0\n"
        ))
    };
    assert_eq!(["start old", "start 0", "user-actions\nstart old"].map(runs), [true, false, false]);
}

#[test]
fn idempotence_is_refused_with_settings_that_a_client_rejects() {
    let is_refused = |version: &str, lines: &str| {
        let text = format!(
            "scenario s\ncluster {version} brokers=3\ntopic t rf=3\n{lines}\ntraffic off\n"
        );
        let run =
            Timeline::run_strict(Rc::new(Scenario::parse(&text).expect(&text)), Settings::NONE);
        matches!(run.expect(&text).script_end(), ScriptEnd::Refused { .. })
    };
    for lines in [
        "idempotence on\nproduce m acks=1",
        "idempotence on\ntraffic 1/s retries=0",
        "traffic 1/s acks=0\nidempotence on",
    ] {
        assert!(is_refused("kafka=4.4", lines) && !is_refused("generation=elr", lines), "{lines}");
    }
    assert!(is_refused("kafka=4.4 client=sarama", "idempotence on\ntraffic 1/s"));
    assert!(!is_refused("kafka=4.4 client=sarama", "idempotence on\ntraffic 1/s acks=all"));
}

#[test]
fn a_link_with_a_mode_that_its_scenario_cannot_have_says_so() {
    let settings = Settings::read("metadata=zookeeper&rf=2").expect("settings");
    let mut link = Link { settings, ..Link::default() };
    link.play(Rc::new(Failure::NONE.scenario())).expect("a run");
    assert_eq!(link.notes, [Note::left_out("metadata=zookeeper")]);
    assert_eq!(link.settings.write(), "rf=2");
}

#[test]
fn the_maximum_compaction_lag_needs_2_3() {
    let lines = |release| {
        format!("cluster kafka={release} brokers=1\ntopic t rf=1 max.compaction.lag.ms=1000")
    };
    assert!(error(&lines("2.2")).contains("max.compaction.lag.ms"));
    assert!(Scenario::parse(&format!("scenario s\n{}", lines("2.3"))).is_ok());
}

#[test]
fn a_part_of_a_link_that_the_release_lacks_has_a_reason() {
    let (scenario, link) =
        (Failure::NONE.scenario(), Link::read("playground?kafka=4.0&metadata=zookeeper"));
    let reason = |part| link.settings.conflict_with(part, &scenario).map(|it| it.to_string());
    assert_eq!(link.notes, [Note::left_out("metadata=zookeeper")]);
    assert!(reason("metadata=zookeeper").unwrap().contains("no ZooKeeper mode"));
    assert_eq!(reason("rf=none"), None);
}

#[test]
fn a_limit_of_the_model_is_no_refusal() {
    for lines in
        ["topic t rf=3\nexpect refused grow t to=2", "topic t rf=3\nexpect refused unregister 0"]
    {
        assert!(!holds(&format!("scenario s\ncluster kafka=4.4 brokers=3\n{lines}")), "{lines}");
    }
    assert!(holds(&changed("grow-with-broker-down", "\ngrow t to=2", "")));
}

#[test]
fn only_a_replica_that_missed_a_tombstone_disagrees_about_its_key() {
    let diverges = |from, to| play(&changed("tombstone-missed", from, to)).outcome().diverged;
    assert!(diverges("kafka=4.1", "kafka=3.9"));
    assert!(!diverges("delete.retention.ms=10000", "delete.retention.ms=1000000"));
    assert!(!diverges("produce f4 to t key=x", "produce f4 to t key=k"));
}

#[test]
fn the_outcome_counts_what_a_timeout_aborts() {
    let aborted = |end| {
        play(&changed("transaction-outlives-outage", "wait 2min", end)).outcome().aborted_by_timeout
    };
    assert_eq!(
        ["wait 2min", "abort t1\nwait 2min", "commit t1\nwait 2min"].map(aborted),
        [5, 0, 0]
    );
}

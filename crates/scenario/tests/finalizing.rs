//! The finalized level and `finalize`, compared with a rolling upgrade from Kafka 3.9.1 to 4.4.0.

use std::rc::Rc;

use highwater_engine::PartitionId;
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::{MetadataMode, Release, Rule};
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Settings, Timeline};

const UPGRADED: &str = "kafka=4.4 finalized=3.9";

fn text(cluster: &str, script: &str) -> String {
    let script = script.replace("; ", "\n");
    format!(
        "scenario s\ncluster brokers=3 min.insync.replicas=2 {cluster}\ntopic t rf=3\n{script}\n"
    )
}

/// Plays statements that are separated by semicolons, and requires their expectations to hold.
fn play(cluster: &str, script: &str) -> Timeline {
    let text = text(cluster, script);
    let scenario = Scenario::parse(&text).expect(&text);
    let run = Timeline::run_strict(Rc::new(scenario), Settings::NONE).unwrap();
    assert_eq!(*run.script_end(), ScriptEnd::Finished, "{text}");
    for expectation in run.expectations() {
        assert_eq!(expectation.held, Held::Yes, "{expectation:?}\n{text}");
    }
    run
}

fn error(cluster: &str, script: &str) -> String {
    Scenario::parse(&text(cluster, script)).expect_err(cluster)[0].to_string()
}

#[test]
fn enabling_elr_lowers_a_minimum_that_only_the_brokers_have() {
    for (cluster, script, has_elr, minimum) in [
        ("kafka=3.9", "", false, 2),
        (UPGRADED, "", false, 2),
        (UPGRADED, "finalize", true, 1),
        (UPGRADED, "finalize 4.1", true, 1),
        (UPGRADED, "finalize 4.0", false, 2),
        (UPGRADED, "set-cluster min.insync.replicas=2; finalize", true, 2),
        (UPGRADED, "finalize; set-cluster min.insync.replicas=2; finalize", true, 2),
        (UPGRADED, "set t min.insync.replicas=2; finalize", true, 2),
        ("kafka=4.4 finalized=3.9 controllers=3", "finalize", true, 1),
        ("kafka=4.4 finalized=3.9 process.roles=broker,controller", "finalize", true, 2),
        ("kafka=4.4 elr=off", "finalize", true, 1),
        ("kafka=4.4 finalized=4.0 elr=on", "finalize 4.0", true, 2),
    ] {
        let result = if minimum == 1 { "acked m" } else { "refused m NOT_ENOUGH_REPLICAS" };
        let elr = if has_elr && minimum == 2 { "not elr" } else { "elr" };
        let failure = "wait 1s; slow 1 60s; slow 2 60s; produce a acks=1; until isr = 0; wait 1s";
        let run = play(
            cluster,
            &format!(
                "{script}; {failure}; produce m retries=0; wait 1s; expect {result}; expect {elr} = none"
            ),
        );
        let found = (run.last().kafka().has_elr(), run.last().min_insync_replicas(PartitionId(0)));
        assert_eq!(found, (has_elr, minimum), "{cluster}: {script}");
    }
}

#[test]
fn a_level_applies_once_it_is_committed_and_outlasts_its_controller() {
    let cluster = format!("{UPGRADED} controllers=3");
    let pending = "cut c1 c2; cut c1 c3; finalize; expect refused finalize 4.0; wait 20s";
    assert_eq!(play(&cluster, pending).last().kafka().name(), "4.4-finalized-3.9");
    let failover = "set-cluster min.insync.replicas=3; finalize; wait 1s; stop c1 crash; wait 10s";
    let cleared = "set-cluster min.insync.replicas=3; wait 1s; expect elr = none";
    play(&cluster, &format!("{failover}; stop 2 clean; until down 2; expect elr = 2; {cleared}"));
}

#[test]
fn a_static_quorum_becomes_dynamic_from_4_1() {
    let refused = "expect refused remove-controller c3 UNSUPPORTED_VERSION";
    for (cluster, is_dynamic) in [
        ("kafka=4.4 finalized=3.9 quorum=static", true),
        ("kafka=4.1 finalized=3.8", true),
        ("kafka=4.0 finalized=3.8", false),
    ] {
        let run = play(
            &format!("{cluster} controllers=3"),
            &format!("{refused}; finalize; wait 1s; remove-controller c3; wait 1s"),
        );
        let voters = run.last().active_controller().unwrap().voters.ids().len();
        assert_eq!(voters == 2, is_dynamic, "{cluster}");
    }
}

#[test]
fn the_epoch_follows_the_level_and_the_high_watermark_follows_the_binaries() {
    let stops = "stop 1 clean; until down 1; stop 2 clean; until down 2; produce m acks=1; wait 1s";
    for (action, epoch) in [("", 2), ("finalize 3.6", 0)] {
        play(
            "kafka=4.4 finalized=3.5",
            &format!("{action}; {stops}; expect epoch = {epoch}; expect not visible m"),
        );
    }
}

#[test]
fn level_4_0_enables_two_features_that_do_not_need_it() {
    let levels = |rule: Rule| {
        (rule.required_level(MetadataMode::KRaft), rule.default_level(MetadataMode::KRaft))
    };
    for rule in [Rule::ConsumerProtocol, Rule::EpochPerTransaction] {
        assert_eq!(levels(rule), (None, Some(Release(4, 0))), "{rule:?}");
    }
    assert_eq!(levels(Rule::EpochStaysOnShrink), (Some(Release(3, 6)), None));
}

#[test]
fn the_consumer_protocol_is_off_by_default_below_level_4_0() {
    let group = "group t consumers=1 group.protocol=consumer auto.offset.reset=earliest";
    assert!(error(UPGRADED, group).contains("finalized=3.9"));
    play(
        UPGRADED,
        "group t consumers=1; finalize; add-group new t members=g2 group.protocol=consumer",
    );
}

#[test]
fn only_a_transaction_that_ends_after_finalizing_bumps_the_epoch() {
    let first = "produce a tx=one; until acked a; abort one delayed; wait 1s";
    let second = "begin two after one; produce b tx=two; until acked b; deliver one; wait 1s";
    play(UPGRADED, &format!("{first}; {second}; expect verdicts = 1"));
    play(UPGRADED, &format!("{first}; finalize; {second}; expect verdicts = 1"));
    play(UPGRADED, &format!("finalize; {first}; {second}; expect verdicts = 0"));
}

#[test]
fn an_unsupported_level_gets_the_error_of_kafka() {
    play(UPGRADED, "finalize; expect refused finalize 3.9 INVALID_UPDATE_VERSION");
    play("kafka=4.1", "expect refused finalize 4.4 INVALID_UPDATE_VERSION");
    for (cluster, cause) in [
        ("kafka=3.9 finalized=4.0", "levels 3.0 to 3.9"),
        ("kafka=4.4 finalized=3.2", "levels 3.3 to 4.4"),
        ("kafka=4.4 finalized=3.9 elr=on", "metadata.version 4.0"),
        ("generation=elr finalized=3.9", "generation"),
    ] {
        assert!(error(cluster, "").contains(cause), "{}", error(cluster, ""));
    }
}

#[test]
fn with_zookeeper_the_level_is_the_inter_broker_protocol() {
    let [old, new] =
        ["2.8-finalized-2.6", "2.8-finalized-2.7"].map(|name| KafkaVersion::by_name(name).unwrap());
    assert_eq!(
        Vec::from_iter(old.differences(new)),
        [Rule::TruncateOnFetch, Rule::AlterPartition, Rule::HighWatermarkStaysOnShrink]
    );
    assert!(old.finalize(None).is_err());
}

#[test]
fn every_level_has_a_name_and_settings() {
    for kafka in KafkaVersion::all_releases() {
        let at = |level: &Release| kafka.with_finalized(*level, Some(kafka.has_elr())).ok();
        assert_eq!(at(&kafka.release().unwrap()), Some(kafka));
        for version in Release::ALL.iter().filter_map(at) {
            assert_eq!(KafkaVersion::by_name(&version.name()), Some(version));
            assert_eq!(Settings::of_kafka(version).chosen_kafka(), Ok(Some(version)));
        }
    }
}

#[test]
fn a_link_keeps_the_level_where_its_release_supports_it() {
    let scenario = Rc::new(Scenario::parse(&text(UPGRADED, "")).unwrap());
    for (query, name, notes) in [
        ("kafka=4.1", "4.1-finalized-3.9", 0),
        ("kafka=3.6", "3.6", 0),
        ("finalized=4.4", "4.4", 0),
        ("elr=on", "4.4-finalized-3.9", 1),
        ("kafka=3.6&metadata=zookeeper&finalized=4.0", "3.6-zookeeper", 1),
    ] {
        let mut link = Link::read(&format!("s?{query}"));
        let (run, _) = link.play(Rc::clone(&scenario)).unwrap();
        assert_eq!((&*run.last().kafka().name(), link.notes.len()), (name, notes), "{query}");
    }
}

#[test]
fn a_partition_that_is_offline_when_elr_is_enabled_has_no_last_known_leader() {
    let outage = "stop 1 clean; stop 2 clean; wait 1s; stop 0 crash; until fenced 0";
    for (action, leader) in [("", "0"), ("finalize", "none")] {
        play(UPGRADED, &format!("{outage}; {action}; start 0; wait 20s; expect leader = {leader}"));
    }
}

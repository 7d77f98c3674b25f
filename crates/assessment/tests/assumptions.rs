//! A run states an assumption only if its result depends on that.

use std::rc::Rc;

use highwater_assessment::assumptions::Assumption;
use highwater_assessment::comparison::Comparison;
use highwater_assessment::remarks;
use highwater_messages::Lang;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

fn assumed(cluster: &str, rest: &str) -> String {
    let text = format!("scenario s; cluster brokers=1 kafka={cluster}; topic t rf=1 {rest}");
    let scenario = Scenario::parse(&text.replace(';', "\n")).expect(&text);
    let run = Timeline::run(Rc::new(scenario), Settings::NONE).expect("it starts");
    let (assumptions, shown) =
        (Assumption::of(&run), remarks::of_run(&run, &run.outcome(), Lang::Ko));
    assert!(
        assumptions.iter().all(|assumption| shown.concat().contains(&assumption.text(Lang::Ko)))
    );
    assumptions.iter().map(Assumption::kind).collect()
}

#[test]
fn the_age_of_a_preload_matters_if_older_data_would_expire() {
    for (topic, rest, expected) in [
        ("retention.ms=3600000", "; wait 10min", "preload-age"),
        ("", "; wait 1d", "preload-age"),
        ("", "; set t retention.ms=3600000; wait 6min; set t retention.ms=-1", "preload-age"),
        ("", "; wait 1h", ""),
        ("retention.ms=-1", "; wait 1h", ""),
        ("retention.ms=3600000", "over=1h; wait 10min", ""),
        ("retention.ms=3600000 retention.bytes=10GB", "; wait 10min", ""),
    ] {
        let rest = format!("{topic}; preload name=old size=100GB {rest}");
        assert_eq!(assumed("4.4", &rest), expected, "{rest}");
    }
}

#[test]
fn a_run_says_where_its_release_differs() {
    for (differs, agrees, rest, expected) in [
        ("2.7", "4.3", "; mirror", "mirror-release"),
        ("4.1", "4.0", "segment.bytes=1000", "invalid-config"),
        ("3.7 log.dirs=2", "3.8 log.dirs=2", "remote.storage.enable=true", "invalid-config"),
        ("4.1 finalized=3.6 log.dirs=2", "4.1 finalized=3.7 log.dirs=2", "", "invalid-config"),
        ("3.7 finalized=3.6 log.dirs=2", "3.6 log.dirs=2", "", "invalid-config"),
        (
            "3.9 finalized=3.6 log.dirs=2",
            "3.9 finalized=3.6 log.dirs=2 metadata=zookeeper",
            "",
            "invalid-config",
        ),
        ("4.1 finalized=3.6 log.dirs=2", "4.1 finalized=3.6", "", "invalid-config"),
        (
            "4.3 finalized=4.1; set follower.fetch.last.tiered.offset.enable=true",
            "4.3 finalized=4.2; set follower.fetch.last.tiered.offset.enable=true",
            "remote.storage.enable=true",
            "invalid-config",
        ),
        (
            "3.8",
            "3.9",
            "remote.storage.enable=true; set t remote.storage.enable=false",
            "tiering-turned-off",
        ),
    ] {
        assert_eq!([differs, agrees].map(|cluster| assumed(cluster, rest)), [expected, ""]);
    }
}

#[test]
fn electing_a_broker_with_a_new_disk_assumes_a_timely_report() {
    for (kafka, disk, expected) in [
        ("4.4", "replace-disk 0", "directory-report"),
        ("3.7", "replace-disk 0", "directory-report"),
        ("4.4", "", ""),
        ("3.6", "replace-disk 0", ""),
        ("3.9 metadata=zookeeper", "replace-disk 0", ""),
    ] {
        let rest =
            format!("; produce a; wait 1s; stop 0 crash; {disk}; wait 30s; start 0; wait 5s");
        assert_eq!(assumed(kafka, &rest), expected, "{kafka} {disk}");
    }
}

#[test]
fn a_comparison_that_only_states_a_loss_does_not_depend_on_the_report() {
    let scenario = Rc::new(Failure::named("disk-dies").unwrap().scenario());
    let play =
        |settings| Timeline::run(Rc::clone(&scenario), Settings::read(settings).unwrap()).unwrap();
    let run = play("kafka=4.4&rf=1&min=1");
    for (before, count) in [("kafka=4.4", 0), ("kafka=3.6&rf=1&min=1", 1)] {
        let comparison = Comparison::of_runs(&play(before), &run);
        let shown =
            highwater_assessment::assumptions::below_comparison(&run, &comparison, Lang::En);
        assert_eq!(shown.iter().count(), count, "{before}: {shown:?}");
    }
}

#[test]
fn a_transactional_id_is_assumed_to_outlast_a_week() {
    for (wait, expected) in [("6d", ""), ("8d", "transactional-id-kept")] {
        let script = format!(
            "; produce a tx=t1; until acked a; commit t1; wait {wait}; begin t2 after t1; produce b tx=t2"
        );
        let cluster =
            "2.8 transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1";
        assert_eq!(assumed(cluster, &script), expected, "{wait}");
    }
}

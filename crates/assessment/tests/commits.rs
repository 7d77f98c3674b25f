//! What a group's offset commits mean for the result of a run.

use highwater_assessment::assessment::{Harm, Measure, Status};
use highwater_messages::Lang::En;

use crate::support::{SEPARATE_COORDINATOR, TOPIC, assert_seconds, assess};

#[test]
fn a_synchronous_commit_blocks_without_a_coordinator() {
    let with = |commit| {
        assess(&format!(
            "{SEPARATE_COORDINATOR};group t consumers=1 commit={commit};traffic 1/s;wait 20s;stop 1 clean;wait 150s;start 1;wait 20s"
        ))
    };
    for run in ["after", "before"].map(with) {
        assert_seconds(&run, Measure::WithoutReads, 149);
        assert!(run.starts_with_name(Measure::WithoutReads, En));
        assert!(run.summary(En).contains("TimeoutException after 60 s"), "{}", run.summary(En));
    }
    assert_eq!(with("auto").status(), Status::Clear);
}

#[test]
fn a_restarted_group_finds_the_divergence_unless_it_builds_its_offsets() {
    for (application, skips) in [
        ("commit=after", false),
        ("commit=before", false),
        ("commit=auto", false),
        ("commit=after queue=5", true),
        ("commit=after workers=2", true),
    ] {
        let run = assess(&format!(
            "{SEPARATE_COORDINATOR};group t consumers=1 {application};traffic 1/s;wait 3500ms;stop 2 clean;wait 10s;\
            stop g1 clean;wait 3s;stop 0 crash;start 2;until leader = 2;wait 8s;start g1;wait 20s"
        ));
        assert_eq!(run.number(Measure::Unprocessed), if skips { 10 } else { 0 }, "{application}");
        assert_eq!(run.harm(Measure::ConsumedRecordLost), Some(Harm::Records), "{application}");
    }
}

#[test]
fn a_commit_includes_idle_partitions_unless_the_application_builds_its_offsets() {
    for (application, skipped) in [
        ("commit=after", 0),
        ("commit=before", 0),
        ("commit=auto", 0),
        ("commit=after workers=2", 1),
    ] {
        for start in ["consumers=1", "consumers=0;start g1;wait 9s"] {
            let lines = format!(
                "{TOPIC} partitions=2;group t {application} {start};produce a to t-0;wait 2s;stop g1 clean;wait 1s;\
                produce b to t-1;wait 2s;start g1;wait 10s"
            );
            assert_eq!(assess(&lines).number(Measure::Unprocessed), skipped, "{lines}");
        }
    }
}

#[test]
fn the_next_commit_repeats_a_lost_offset_of_an_idle_partition() {
    let run = assess(&format!(
        "{TOPIC} partitions=2;topic __consumer_offsets rf=2 min.insync.replicas=1 unclean=true;\
        assign __consumer_offsets-0 = 1,2;group t consumers=1 commit=after auto.offset.reset=earliest;stop 2 clean;wait 5s;produce a to t-1;\
        wait 2s;stop 1 crash;wait 15s;start 2;wait 15s;produce b to t-0;wait 9s;stop g1 clean;start g1;wait 20s"
    ));
    assert_eq!(
        [Measure::LostCommits, Measure::Reprocessed].map(|measure| run.number(measure)),
        [1, 0]
    );
}

#[test]
fn a_lag_that_cannot_be_determined_is_not_shown_as_zero() {
    for (group, lag) in
        [("consumers=1", "0"), ("consumers=0", "–"), ("consumers=1 commit=auto;stop 1 crash", "–")]
    {
        let run = assess(&format!("{SEPARATE_COORDINATOR};group t {group};produce a;wait 20s"));
        assert_eq!(run.figure(Measure::Lag, En), lag, "{group}");
    }
}

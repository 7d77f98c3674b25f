//! Rolling restarts, which need more steps than any other script.

use highwater_assessment::assessment::{Assessment, Measure, Status};
use highwater_scenario::Timeline;

use crate::load::play;

fn restart_each(brokers: u8, setup: &str, stop: &str) -> Timeline {
    play(&format!(
        "brokers={brokers} {setup};wait 5s;for b in all;stop b {stop};wait 2min;start b;wait 2min;end"
    ))
}

#[test]
fn a_long_run_has_the_result_of_playing_every_second() {
    for (stop, acks, is_lost) in [("clean", "all", false), ("crash", "1", true)] {
        let [long, stepped] = ["full", "off"].map(|mode| {
            let setup = format!(
                "fast.forward={mode};topic t partitions=12 rf=3 min.insync.replicas=2;\
                 group t consumers=2;traffic 6000/s to t record.size=200B acks={acks}"
            );
            restart_each(6, &setup, stop)
        });
        assert!(long.last().config().saves_steps() && 5 * long.len() < stepped.len());
        let [long, stepped] = [long, stepped].map(|run| Assessment::of(&run));
        assert_eq!(long.status(), stepped.status());
        assert_eq!(long.number(Measure::Lost) > 0, is_lost);
        for measure in [Measure::Acknowledged, Measure::Lost, Measure::AckTime] {
            let (one, other) = (long.number(measure), stepped.number(measure));
            assert!(one.abs_diff(other) <= other / 10, "{stop} {measure:?}: {one} {other}");
        }
    }
}

#[test]
fn the_largest_cluster_is_restarted_to_the_end() {
    restart_each(32, ";topic t partitions=256 rf=5 min.insync.replicas=2", "clean");
}

#[test]
fn the_short_pauses_of_a_rolling_restart_are_no_outage() {
    let setup = ";topic t partitions=32 rf=3 min.insync.replicas=2;traffic 10000/s to t";
    let run = Assessment::of(&restart_each(32, setup, "clean"));
    assert!(run.outcome.without_writes > 1_000, "{}", run.outcome.without_writes);
    assert_eq!((run.status(), run.writes.count), (Status::Clear, 0));
}

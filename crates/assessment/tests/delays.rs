//! What does and does not count as a delay, and what ends one.

use highwater_assessment::assessment::{Measure, WaitsFor};

use crate::support::{TOPIC, assess, compare, script};

#[test]
fn a_record_that_is_read_again_after_a_reset_has_not_waited() {
    let lines = "topic t rf=2 unclean=true;consume from earliest;produce a x2;wait 30s;stop 1 clean;wait 5s;produce b;\
        wait 1s;stop 0 crash;start 1;wait 60s";
    let run = compare(&script(lines), "", "kafka=2.0").now;
    assert_eq!(run.outcome.lost, 1);
    assert!(run.number(Measure::LongestWait) < 1_000);
}

#[test]
fn a_slow_ack_that_both_runs_have_is_no_cost() {
    let lines = format!(
        "set network.delay.ms=155;{TOPIC};produce a;produce b tx=x;wait 5s;produce c;wait 5s;produce d;wait 5s"
    );
    let comparison = compare(&script(&lines), "", "acks=0");
    assert!(comparison.now.ack_time() > comparison.before.ack_time());
    assert!(!comparison.costs().contains(&Measure::AckTime));
}

#[test]
fn an_outage_names_the_last_known_leader() {
    let steps = [
        "stop 2 crash",
        "stop 1 crash",
        "stop 0 crash",
        "start 0",
        "stop 0 crash",
        "start 1;start 2",
    ];
    let run = assess(&format!("{TOPIC};produce m;wait 1s;{};wait 60s", steps.join(";wait 15s;")));
    assert_eq!(
        run.waits_for(),
        Some(WaitsFor::Brokers {
            needed: 1,
            ids: [Some(0), None, None, None],
            labels: "0".parse().unwrap()
        })
    );
}

#[test]
fn the_minimum_is_not_blamed_for_an_outage_without_a_leader() {
    let lines = "topic t rf=2 min.insync.replicas=1;traffic 1/s;wait 3s;stop 0 clean;wait 500ms;stop 1 crash;start 0;wait 100s;\
        start 1;wait 30s";
    let text = compare(&script(lines), "", "min=2&acks=1").sentences(highwater_messages::Lang::En);
    assert!(text.contains("in both runs reads stop"), "{text}");
}

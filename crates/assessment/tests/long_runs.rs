//! What is said about a run in which something never ends.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Harm, Measure};
use highwater_assessment::remarks;
use highwater_messages::Lang;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

fn play(lines: &str) -> Timeline {
    let text = format!("scenario s;cluster kafka=4.4 {lines}").replace(';', "\n");
    Timeline::run(Rc::new(Scenario::parse(&text).expect(&text)), Settings::NONE).expect("it starts")
}

#[test]
fn a_mirror_that_falls_behind_is_harm_with_a_cause() {
    let slow = "brokers=3;topic t rf=3;mirror link.delay.ms=100;traffic 2MB/s;wait 5min";
    assert_eq!(Assessment::of(&play(slow)).harm(Measure::MirrorFallsBehind), Some(Harm::Service));
    assert_eq!(
        Assessment::of(&play(&slow.replace("2MB", "200kB"))).harm(Measure::MirrorFallsBehind),
        None
    );
    let failed_over = play(&format!("{slow};stop source crash;failover"));
    let cause = remarks::slow_mirror(&failed_over, Lang::En).expect("it was too slow");
    assert!(
        cause.contains("327.7 kB/s") && cause.contains("consumer.receive.buffer.bytes"),
        "{cause}"
    );
}

#[test]
fn a_copy_that_gets_as_much_as_the_slowed_producers_never_ends() {
    let run = play("brokers=3 network.speed=100MB/s;set network.delay.ms=1;topic t rf=3;preload name=old size=500GB;traffic 100MB/s producers=20
        wait 3s;stop 0 crash;replace-disk 0;wait 30s;start 0;wait 15s");
    assert!(remarks::endless_copy(&run, Lang::En).is_some() && run.last().now() < 3_600_000);
}

#[test]
fn a_run_that_is_too_long_says_what_to_change() {
    let mut run = play("brokers=1;topic t rf=1;traffic 100/s acks=0;wait 1s");
    _ = run.advance(3_600_000);
    let text = highwater_assessment::exhaustion::explain(&run, Lang::En).expect("it is too long");
    assert!(text.contains("20,000 records") && text.contains("record.size=1kB"), "{text}");
}

#[test]
fn a_group_that_cannot_keep_up_with_a_load_is_harm() {
    let harms = ["2s", "200ms"].map(|each| {
        let run = play(&format!("brokers=3;topic t rf=3;group consumers=1 each={each} max.poll.records=10;traffic 1MB/s record.size=1MB;wait 5min"));
        Assessment::of(&run).harm(Measure::GroupFallsBehind)
    });
    assert_eq!(harms, [Some(Harm::Service), None]);
}

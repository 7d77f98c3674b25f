//! The causes of runs that the library does not contrast.

use highwater_scenario::Setup;
use std::rc::Rc;

use highwater_messages::Lang;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline, library};
use highwater_storyboard::{Remark, Storyboard};

fn compared(slug: &str, before: &str, now: &str) -> Storyboard {
    let scenario =
        library::scenario(slug).unwrap_or_else(|| Failure::named(slug).unwrap().scenario());
    let [before, now] = [before, now].map(|settings| Settings::read(settings).unwrap());
    beside(Timeline::run(Rc::new(scenario), now).unwrap(), before)
}

pub(crate) fn beside(now: Timeline, before: Settings) -> Storyboard {
    let before = Setup::of(&now).with(before);
    Storyboard::new(now, Some(before))
}

fn alone(lines: &str) -> Storyboard {
    let text = format!("scenario s;cluster kafka=4.4 brokers=3 {lines};").replace(';', "\n");
    let scenario = Rc::new(Scenario::parse(&text).expect(lines));
    Storyboard::new(Timeline::run(scenario, Settings::NONE).unwrap(), None)
}

#[track_caller]
fn assert_cause(storyboard: &Storyboard, words: &str) {
    let sentence = storyboard.cause_sentence(Lang::En).expect(words);
    assert!(
        storyboard.cause().unwrap().question().is_some() && sentence.contains(words),
        "{words}: {sentence}"
    );
}

#[test]
fn the_cause_is_about_the_difference() {
    for (slug, before, now, words) in [
        ("two-crashes", "kafka=0.10", "kafka=0.11", "broker 2 truncated its log to its own HW"),
        ("rolling-restart-hw", "kafka=0.10", "kafka=3.6", "Since Kafka 0.11 (KIP-101)"),
        ("kip101-loss", "", "kafka=4.4", "broker 0 kept m2"),
        ("leader-crash", "kafka=4.4", "kafka=0.10", "session timeout of 6 s"),
        ("ack-lost", "", "acks=1", "idempotence needs acks=all"),
        ("longest-log", "", "min=3", "rejected n"),
        ("quorum-majority", "", "acks=1", "waited for broker 2"),
        ("log-recovery-loop", "", "rf=1", "still recovering its log"),
        ("log-recovery-loop", "", "rf=2", "only 1 in sync (minimum 2)"),
    ] {
        assert_cause(&compared(slug, before, now), words);
    }
}

#[test]
fn a_single_harmed_run_has_a_cause() {
    const GROUP: &str = ";topic t rf=3;group t consumers=1";
    for (lines, words) in [
        (format!("{GROUP} each=2s;traffic 1/s;wait 60s"), "faster than consumer 1"),
        (format!("{GROUP};traffic 1/s;wait 10s;stop g1 clean;wait 60s"), "No consumer"),
(format!("{GROUP} each=1s fails=1 commit=after dead-letter=false auto.offset.reset=earliest;produce a x3;wait 20s;start g1;wait 20s"), "could not process a1"),
        (format!("{GROUP} each=1s fails=5 retries=100;traffic 1/s;wait 60s"), "kept retrying #F"),
        (format!("{GROUP} each=2s auto.offset.reset=earliest;wait 5s;produce a x3;wait 3s;stop g1 crash;start g1;wait 90s"), "crashed before it committed the offset of a0"),
        (format!("{GROUP};wait 5s;produce a;wait 5s;stop g1 clean;produce b x3;wait 1s;delete-records = 2;start g1;wait 30s"), "no longer retained"),
        (format!("{GROUP};traffic 2/s;wait 10s;stop 2 crash;wait 30s;stop g1 clean;wait 70s"), "No consumer"),
        (format!("{GROUP};traffic 2/s;wait 10s;pause g1;wait 40s"), "had paused the partition"),
        (";topic t partitions=4 rf=3;group t consumers=2 each=400ms;traffic 5/s to t keys=1;wait 60s".into(), "no other consumer can share"),
        (";topic t partitions=4 rf=3;group t consumers=2 each=1s;traffic 5/s to t;wait 60s".into(), "had to read 2 partitions"),
        (";topic t rf=3;produce a tx=x;wait 2min".into(), "transaction.timeout.ms"),
        ("controllers=3;topic t rf=3;traffic 1/s;wait 3s;stop c1 crash;stop c2 crash;stop leader crash;wait 60s".into(), "no majority (1 of 3 running)"),
    ] {
        assert_cause(&alone(&lines), words);
    }
}

#[test]
fn the_moments_of_a_long_script_lead_to_its_loss() {
    let restarts = "restart 2 clean;wait 20s;".repeat(6);
    let storyboard = alone(&format!(
        ";topic t rf=3;{restarts}cut 0 1;cut 0 2;produce m acks=1;wait 1s;stop 0 crash;wait 20s"
    ));
    let moments = storyboard.moments_before_result();
    let text: String =
        moments.iter().map(|moment| moment.now.sentence(storyboard.now(), Lang::En)).collect();
    assert_eq!(moments.len(), 12);
    assert!(
        ["went down", "Broker 0 crashed", "is lost"].iter().all(|words| text.contains(words)),
        "{text}"
    );
}

#[test]
fn the_cause_of_skipped_records_is_that_of_most_of_them() {
    let storyboard = alone(
        ";topic t rf=3 retention.ms=86400000;group t consumers=1;add-group late t members=g2 auto.offset.reset=latest;\
         traffic 100kB/s;wait 1h;stop g2 crash;wait 2d;start g2;wait 10min",
    );
    assert_cause(&storyboard, "In group late, the group’s next record was no longer retained");
}

#[test]
fn a_changed_minimum_is_said_to_leave_the_offsets_topic_alone() {
    let text = "scenario s;cluster kafka=1.0 brokers=3 min.insync.replicas=2 offsets.topic.replication.factor=1;\
                topic t rf=3;group t consumers=1 auto.offset.reset=earliest;traffic 1/s;wait 2min";
    let scenario = Rc::new(Scenario::parse(&text.replace(';', "\n")).unwrap());
    let storyboard = Storyboard::new(Timeline::run(scenario, Settings::NONE).unwrap(), None);
    let remarks = |storyboard: &Storyboard| {
        storyboard.remarks(&Remark::ALL, &storyboard.assessment().outcome, Lang::En).concat()
    };
    assert!(!remarks(&storyboard).contains("the brokers’ value"));
    let lowered =
        Timeline::run(Rc::clone(storyboard.now().model()), Settings::read("min=1").unwrap());
    let compared = beside(lowered.unwrap(), Settings::NONE);
    assert!(remarks(&compared).contains("__consumer_offsets uses the brokers’ value"));
}

#[test]
fn writes_wait_for_a_broker_once_the_controller_has_shrunk_the_isr() {
    let storyboard = alone(
        ";topic t rf=3 min.insync.replicas=2;traffic 1/s;wait 3s;stop 1 crash;stop 2 crash;wait 5s",
    );
    assert!(storyboard.result_sentence(Lang::En).contains("until broker 1 or 2 returns"));
}

#[test]
fn each_harm_of_a_load_has_its_cause() {
    for (lines, words) in [
        (
            ";topic t rf=3 min.insync.replicas=3;traffic 1MB/s producers=1;wait 5s;stop 2 clean;wait 1min;start 2;wait 1min",
            "filled buffer.memory",
        ),
        (
            "network.speed=15MB/s;topic t rf=1;group t consumers=1;consume from 0;traffic 10MB/s;wait 1h",
            "as fast as broker 0 could send",
        ),
        (
            ";topic t rf=3 partitions=2;group t consumers=2 each=10ms;traffic 500/s to t;wait 10min;stop g1 crash;wait 2min",
            "Consumer 1 crashed before it committed",
        ),
        (
            ";topic t rf=3;preload name=old size=20MB;group t consumers=1 each=1s auto.offset.reset=earliest;wait 400s",
            "longer than max.poll.interval.ms",
        ),
        (";topic t rf=3;traffic 2MB/s producers=1;wait 1min", "batch.size was too small"),
        ("send=sync;topic t rf=3;traffic 100/s;wait 1min", "the ack of each record"),
        (
            ";topic t rf=3;group t consumers=1 session.timeout.ms=1000;traffic 1/s;wait 30s",
            "session.timeout.ms",
        ),
        (
            ";topic t rf=3;topic __consumer_offsets rf=3;assign __consumer_offsets-0 = 1,2,0;\
             group t consumers=1 commit=after;traffic 50/s acks=1;wait 20s;freeze 1;wait 60s;resume 1;wait 9s",
            "commitSync() blocked",
        ),
        ("send=resend;topic t rf=3;freeze 1;produce m;wait 4s;resume 1;wait 5s", "sent m again"),
        (
            "send=resend;topic t rf=3;group t consumers=1;wait 5s;freeze 1;produce m;wait 4s;resume 1;wait 9s",
            "sent m again",
        ),
        (
            ";set request.timeout.ms=100;topic t rf=2;idempotence off;slow 1 200ms;wait 2s;produce m retries=3;wait 20s",
            "idempotence",
        ),
        (
            ";topic t rf=3;group t consumers=1 each=1ms commit=before;traffic 2000/s;wait 20500ms;stop g1 crash;start g2;wait 1min",
            "before processing it",
        ),
        (
            ";topic t rf=3;group t consumers=1;traffic 2000/s;wait 20900ms;stop g1 crash;start g2;wait 1min",
            "crashed before it committed",
        ),
        (
            ";topic t rf=3;assign t-0 = 1,2,0;topic __consumer_offsets rf=3;group t consumers=1 commit=after;traffic 1/s;wait 5500ms;freeze 0;wait 1min",
            "was frozen, and commitSync() blocked",
        ),
        (
            ";topic t rf=3;assign t-0 = 2,0,1;group t consumers=1;traffic 2/s;wait 30s;isolate 2;wait 6min",
            "kept fetching from broker 2",
        ),
        (
            ";topic t rf=3 retention.ms=-1;preload name=old records=9;group t consumers=1 auto.offset.reset=earliest;wait 10s;stop g1 clean;wait 8d;start g1;wait 1min",
            "offset had expired",
        ),
        // Broker 2 could append its own partitions, if it did not have to fetch the others.
        (
            ";topic t partitions=3 rf=3;network-speed 2 5MB/s;traffic 10MB/s to t producers=50;wait 10min",
            "waited for broker 2",
        ),
    ] {
        assert_cause(&alone(lines), words);
    }
}

#[test]
fn the_producers_of_two_releases_are_the_cause_where_they_differ() {
    for (lines, before, words) in [
        (
            "rf=3;traffic 1/s;wait 30s;stop all crash;wait 10min;start all;wait 2min",
            "kafka=2.0",
            "KIP-1102",
        ),
        (
            "partitions=6 rf=2 min.insync.replicas=2;set network.delay.ms=1;traffic 3MB/s to t producers=1;wait 30s;stop 0 clean;wait 1min;start 0;wait 2min",
            "gen=kip279",
            "KIP-794",
        ),
    ] {
        let text =
            format!("scenario s;cluster kafka=4.4 brokers=3;topic t {lines}").replace(';', "\n");
        let run = Timeline::run(Rc::new(Scenario::parse(&text).expect(lines)), Settings::NONE);
        let before = Settings::read(before).unwrap();
        assert_cause(&beside(run.unwrap(), before), words);
    }
}

#[test]
fn the_cause_of_a_growing_lag_is_shown_after_it_has_grown() {
    let text = "scenario s;cluster kafka=4.4 brokers=3;topic t rf=3;group t consumers=1 each=100ms;traffic 30/s;wait 1h";
    let scenario = Rc::new(Scenario::parse(&text.replace(';', "\n")).unwrap());
    let run = Timeline::run(scenario, Settings::NONE).unwrap();
    let storyboard = Storyboard::new(run.clone(), None);
    let decision = storyboard.cause().unwrap().decisions().next().unwrap();
    assert!(run.time_at(decision.position) > 30 * 60_000);
}

#[test]
fn a_setting_of_the_producer_is_the_cause_of_what_it_changes() {
    const FREEZE: &str = "wait 5s;freeze 1;wait 7s;resume 1;wait 5s";
    const OUTAGE: &str = "wait 5s;stop 1,2 clean;wait 60s;start 1,2;wait 60s";
    for (rate, fault, setting, words) in [
        (
            1_000,
            FREEZE,
            "linger.ms=100",
            "the requests queued; with linger.ms=100, each batch waited",
        ),
        (10, FREEZE, "send=sync", "without waiting for the last ack; with send=sync"),
        (10, FREEZE, "send=resend", "left every retry to the producer; with send=resend"),
        (1_000, OUTAGE, "source.waits=true", "with source.waits=true, the source kept"),
        (1_000, OUTAGE, "max.block.ms=0", "with max.block.ms=0, send() failed at once"),
        (100, OUTAGE, "delivery.timeout.ms=40000", "writes expired after waiting for 40 s"),
    ] {
        let text = format!(
            "scenario s;cluster kafka=4.4 brokers=3;topic t rf=3 min.insync.replicas=2;traffic {rate}/s;{fault};traffic off;wait 9s"
        );
        let scenario = Rc::new(Scenario::parse(&text.replace(';', "\n")).unwrap());
        let now = Timeline::run(scenario, Settings::read(setting).unwrap()).unwrap();
        assert_cause(&beside(now, Settings::NONE), words);
    }
}

#[test]
fn a_setting_is_the_cause_for_an_application_that_waits_for_each_ack() {
    let text = "scenario s;cluster kafka=4.4 brokers=3 send=sync;topic t rf=3;traffic 20/s;wait 9s;freeze 2;wait 7s;resume 2;wait 30s";
    let scenario = Rc::new(Scenario::parse(&text.replace(';', "\n")).unwrap());
    for (setting, words) in [
        ("linger.ms=100", "with linger.ms=100, each batch waited for up to 100 ms"),
        ("source.waits=true", "with source.waits=true, the source kept"),
    ] {
        let now = Timeline::run(Rc::clone(&scenario), Settings::read(setting).unwrap()).unwrap();
        assert_cause(&beside(now, Settings::NONE), words);
    }
}

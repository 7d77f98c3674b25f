//! The caption of a live run explains the present state, with the producer's errors by Kafka's names.

use std::rc::Rc;

use highwater_messages::Lang;
use highwater_playground::actions::broker_menu;
use highwater_playground::caption::{Caption, Level, last_captioned};
use highwater_playground::milestones;
use highwater_protocol::BrokerId;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

const FOLLOWERS_CRASH: &str = "stop followers crash";

/// Traffic on three brokers, and these lines after 3.5 s.
fn play(cluster: &str, lines: &str, settings: &str) -> Timeline {
    let text = format!(
        "scenario s\ncluster kafka=4.4 brokers=3 {cluster}\ntopic t rf=3 min.insync.replicas=2\nconsume from 0\ntraffic 1/s\nwait 3500ms\n{}",
        lines.replace("; ", "\n")
    );
    Timeline::run(Rc::new(Scenario::parse(&text).unwrap()), Settings::read(settings).unwrap())
        .unwrap()
}

fn caption_at(run: &mut Timeline, second: u64, lang: Lang) -> String {
    run.extend_until(second * 1_000 + 1_000);
    let (mut found, position) = (Vec::new(), run.position_at(second * 1_000));
    milestones::extend(&mut found, run, 0);
    let last =
        Caption::at(run, &found, last_captioned(run, &found, position), Level::Milestones, lang);
    let sentence = last.continued(run, position, lang).sentence;
    format!("{} | {}", sentence.what, sentence.why)
}

#[test]
fn each_obstacle_is_explained() {
    let mut captions = String::new();
    for (cluster, lines, settings, seconds) in [
        ("", FOLLOWERS_CRASH, "", &[4, 9, 20, 50, 150][..]),
        ("", FOLLOWERS_CRASH, "acks=1", &[50]),
        ("", FOLLOWERS_CRASH, "client=sarama&acks=all", &[50]),
        ("", "stop leader crash", "", &[9]),
        ("", "traffic 1/s retries=0; stop leader crash", "", &[9]),
        ("", "reassign t-0 = 0", "", &[20]),
        ("", "stop all crash", "", &[30]),
        ("", "freeze leader", "", &[9, 25, 45]),
        ("", "cut leader controller", "", &[25, 55]),
        ("", "cut leader producer", "", &[9]),
        ("", "isolate leader", "acks=1", &[25]),
        (
            "log.dirs=2",
            "cut leader controller; fail-disk leader",
            "kafka=3.9&metadata=zookeeper",
            &[7],
        ),
        ("controllers=3", "stop c1 crash; stop c2 crash", "", &[30]),
        ("process.roles=broker,controller", "stop 0 crash; stop 1 crash", "", &[30, 150]),
    ] {
        captions += &format!("## {}\n", [cluster, lines, settings].join(" ").trim());
        let mut run = play(cluster, lines, settings);
        for second in seconds {
            for lang in [Lang::En, Lang::Ko] {
                captions += &format!("{second} s: {}\n", caption_at(&mut run, *second, lang));
            }
        }
    }
    expect_test::expect_file!["status.txt"].assert_eq(&captions);
}

#[test]
fn the_retries_end_with_the_delivery_timeout_of_the_oldest_record() {
    // That record was sent at 4 s, and `delivery.timeout.ms` is 120 s.
    let caption = caption_at(&mut play("", FOLLOWERS_CRASH, ""), 50, Lang::En);
    assert!(
        caption
            .contains("NOT_ENOUGH_REPLICAS (NotEnoughReplicasException), retrying for 74 s more"),
        "{caption}"
    );
}

#[test]
fn an_error_is_forgotten_once_writes_succeed() {
    let mut run = play("", "stop followers crash as down; wait 1min; start down; wait 30s", "");
    assert!(!caption_at(&mut run, 90, Lang::En).contains("NOT_ENOUGH_REPLICAS"));
}

#[test]
fn writes_never_stop_for_long_without_an_obstacle() {
    for failure in Failure::all() {
        let run = Timeline::run(Rc::new(failure.scenario()), Settings::NONE).unwrap();
        let mut unexplained = 0;
        for second in 0..run.last().now() / 1_000 {
            let state = run.state_at(run.position_at(second * 1_000));
            let traffic = state.traffic().running().next().unwrap();
            let is_served = state.serves_producer(traffic.partition, traffic.acks);
            let is_explained =
                is_served || state.obstacle(traffic.partition, traffic.acks).is_some();
            // The producer's backoff outlasts an obstacle by up to a second.
            unexplained = if is_explained { 0 } else { unexplained + 1 };
            assert!(unexplained <= 2, "{} at {second} s", failure.name);
        }
    }
}

#[test]
fn only_the_long_delay_of_the_menu_removes_a_follower_from_the_isr() {
    let isr_size = |id: &str| {
        let mut run = play("", "", "");
        let state = run.last().clone();
        let menu = broker_menu(&state, state.broker(BrokerId(1)).unwrap(), Lang::En);
        let item = menu.into_iter().find(|item| item.id.as_deref() == Some(id)).expect(id);
        run.act(run.len(), item.action.commands(&state, &Settings::NONE).remove(0)).unwrap();
        run.extend_until(150_000);
        run.last().registration(state.partitions().next().unwrap()).unwrap().isr.len()
    };
    assert_eq!(["broker-slow", "broker-slow-long"].map(isr_size), [3, 2]);
}

#[test]
fn a_loss_and_a_line_of_the_script_give_way_to_the_present_state() {
    let mut run = play("", "isolate leader", "acks=1");
    let caption = caption_at(&mut run, 90, Lang::En);
    assert!(
        caption.starts_with("The producer still writes to broker 0")
            && caption.ends_with("is lost: 8 records, written between 4 s and 11 s."),
        "{caption}"
    );
    let mut run = play("", "stop followers crash; wait 15s; say en \"Wait.\"", "");
    assert!(caption_at(&mut run, 20, Lang::En).starts_with("Wait."));
    assert!(caption_at(&mut run, 60, Lang::En).contains("NOT_ENOUGH_REPLICAS"));
}

#[test]
fn a_write_that_was_never_sent_has_no_error_code() {
    for settings in ["", "acks=0", "client=sarama"] {
        let caption = caption_at(&mut play("", "stop leader crash", settings), 9, Lang::En);
        assert!(
            caption.contains("connection to the leader") && !caption.contains("NETWORK"),
            "{caption}"
        );
    }
}

#[test]
fn a_producer_that_has_found_the_new_leader_has_a_connection() {
    let text = "scenario s\ncluster kafka=4.4 brokers=3\ntopic t partitions=6 rf=3 min.insync.replicas=2\n\
                traffic 6/s to t\nwait 3500ms\nstop 0,1 crash";
    let mut run = Timeline::run(Rc::new(Scenario::parse(text).unwrap()), Settings::NONE).unwrap();
    let caption = caption_at(&mut run, 30, Lang::En);
    assert!(caption.contains("Later ones wait behind it"), "{caption}");
}

#[test]
fn what_a_new_user_misread_is_explained() {
    let mut captions = String::new();
    for (cluster, lines, second) in [
        (
            "",
            "idempotence off; traffic 1/s; wait 1500ms; cut leader followers as rest; wait 40s; heal leader rest",
            70,
        ),
        (
            "process.roles=broker,controller",
            "stop 0,1 crash; replace-disk 0,1; wait 30s; start 0,1",
            100,
        ),
        ("controllers=3 broker.rack=a,b", "wait 6500ms; stop rack:a power-cut", 11),
        ("controllers=3 broker.rack=a,b", "wait 6500ms; isolate rack:a from rack:b", 11),
        ("", "stop 1 crash; wait 20s; reassign t-0 = 1", 60),
        ("", "elect preferred", 4),
    ] {
        captions += &format!("## {}\n", [cluster, lines].join(" ").trim());
        for lang in Lang::ALL {
            captions += &(caption_at(&mut play(cluster, lines, ""), second, lang) + "\n");
        }
    }
    expect_test::expect_file!["explained.txt"].assert_eq(&captions);
}

#[test]
fn a_duplicate_from_an_outbox_is_not_blamed_on_retries() {
    let lines = "app outbox=true; create-topic u rf=3; wait 2s; publish e to t-0,u-0; wait 15ms; stop producer crash; start producer; traffic 1/s";
    let mut run = play("", lines, "");
    let caption = caption_at(&mut run, 40, Lang::En);
    assert_eq!(run.outcome().duplicated, 1);
    assert_eq!(highwater_trials::caveats::duplicated_by_retries(run.last()), 0);
    assert!(!caption.contains("Retries"), "{caption}");
}

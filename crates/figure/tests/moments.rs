//! A text without captions has the playground's moments, and ends with its result.

use std::rc::Rc;

use expect_test::expect;
use highwater_diagram::sketch::PictureSize;
use highwater_engine::event::{ElectedFrom, Fact};
use highwater_figure::{Division, Figure};
use highwater_messages::Lang::En;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, library};
use highwater_test_support::sample;

const TWO_CRASHES: &str = "scenario playground\ncluster brokers=3 generation=elr\n\
    topic orders rf=3 min.insync.replicas=2\nconsume from 0\ntraffic 1/s\nuser-actions\nwait 2550ms\n\
    stop last-follower crash\nwait 14480ms\nstop follower crash\nwait 1min\n";

fn open(text: &str, division: Division) -> Figure {
    let scenario = Rc::new(Scenario::parse(text).unwrap());
    Figure::divided(scenario, Settings::read("kafka=4.4").unwrap(), division)
}

fn captions(figure: &Figure) -> Vec<String> {
    let take = figure.take().unwrap();
    (0..take.scenes().len()).map(|scene| take.text(scene, En)).collect()
}

#[test]
fn a_run_made_by_hand_reaches_its_outage_and_its_cause() {
    expect![[r#"
        3 brokers, 3 replicas, min.insync.replicas=2.
        Broker 2 crashes.
        Broker 1 crashes.
        Too few replicas are in sync.
        The minimum is 2, but the ISR has only 1, so #S is written without an ack.
        No record is lost. Writes stop until broker 1 or 2 returns. The minimum was 2 but the ISR had only 1, so the leader rejected #S."#]].assert_eq(&captions(&open(TWO_CRASHES, Division::Moments)).join("\n"));
}

#[test]
fn a_released_scene_number_keeps_its_scene() {
    let figure = open(TWO_CRASHES, Division::Events);
    assert!(figure.result().is_none() && !figure.has_moments());
    assert_eq!(captions(&figure)[1], "Broker 2 crashed.");
    for slug in sample(library::slugs()) {
        let [by_events, by_moments] = [Division::Events, Division::Moments]
            .map(|division| captions(&open(&library::text(slug).unwrap(), division)));
        assert_eq!(by_events, by_moments, "{slug}");
    }
}

#[test]
fn a_caption_in_the_text_of_a_failure_stays() {
    let text = Failure::named("crash-before-copy")
        .unwrap()
        .text()
        .replace("wait 15s", "wait 2s\nsay \"Mine.\"\nwait 13s");
    let all = captions(&open(&text, Division::Moments));
    assert!(
        all.contains(&"Mine.".to_owned()) && all.last().unwrap().starts_with("No record is lost."),
        "{all:?}"
    );
}

#[test]
fn two_runs_of_a_failure_end_with_their_result_and_its_record() {
    let size = PictureSize { width: 768, height: 244 };
    for failure in Failure::COMPARED {
        for change in ["rf=1&min=1", "min=3"] {
            let mut figure = open(failure.text(), Division::Moments);
            figure.move_control(Settings::read(change).unwrap(), En);
            let (scene, result) = figure.result().unwrap();
            assert_eq!(scene + 1, captions(&figure).len(), "{} {change}", failure.name);
            assert_eq!(figure.cause_diagrams(340, En).len(), 2, "{} {change}", failure.name);
            if let Some(record) = &result.now.record {
                let picture = figure.picture((scene, usize::MAX), size, false, En);
                let (_, now) = picture.split_once(r#"data-run="now""#).unwrap();
                assert!(now.contains(&format!(">{}<", record.name)), "{} {change}", failure.name);
            }
        }
    }
}

#[test]
fn the_diagrams_of_a_cause_show_where_each_release_truncates() {
    let figure = crate::comparison::open("two-crashes").with_both_sides().unwrap();
    let [old, new] = &figure.cause_diagrams(340, En)[..] else { panic!("two diagrams") };
    assert!(
        old.heading.as_ref().unwrap().contains("0.10") && old.svg.contains("truncates m2: HW 1")
    );
    assert!(new.svg.contains("end of epoch 0?") && !new.svg.contains("truncates m2"));
}

#[test]
fn the_last_leader_is_elected_uncleanly_while_another_replica_is_eligible() {
    let election = |topic: &str, script: &str| {
        let text = format!(
            "scenario playground\ncluster brokers=3 kafka=4.4\ntopic orders rf=3 min=2 {topic}\ntraffic 1/s\nwait 3s\n\
             stop 2 clean\nwait 100ms\nstop 1 {script}\nwait 20s\n"
        );
        let figure = open(&text, Division::Moments);
        let mut events = figure.take().unwrap().timeline().events();
        events.find_map(|event| match event.fact {
            Fact::LeaderElected { from, .. } => Some(from),
            _ => None,
        })
    };
    let broker_1_stays_eligible = "clean\nwait 200ms\nstop 0 power-cut\nwait 10s\nstart 0\nwait 5s";
    assert_eq!(election("unclean=true", broker_1_stays_eligible), Some(ElectedFrom::AnyReplica));
    let by_operator = format!("{broker_1_stays_eligible}\nelect unclean orders-0");
    assert_eq!(election("", &by_operator), Some(ElectedFrom::AnyReplica));
    let with_new_disk = format!("{broker_1_stays_eligible}\nreplace-disk 1\nstart 1");
    assert_eq!(election("", &with_new_disk), Some(ElectedFrom::LastKnownLeader));
}

#[test]
fn a_leader_that_is_saturated_without_a_fault_has_a_result_that_names_its_network() {
    let texts = ["1", "0"].map(|acks| {
        let text = format!(
            "scenario mine\ncluster brokers=3 kafka=4.4 network.speed=10MB/s\ntopic orders rf=1\n\
            traffic 20MB/s acks={acks}\nwait 10min\n"
        );
        let figure = open(&text, Division::Moments);
        let remarks = figure.warning(figure.result().unwrap().0, En).unwrap();
        assert!(remarks.starts_with("The network of broker 0 slows down the writes."), "{remarks}");
        captions(&figure).join("\n")
    });
    expect![[r#"
        Brokers: 3. One replica, min.insync.replicas=1.
        No record is lost. Writes go on, but an ack takes 6.7 s; the application blocks after 6 s with a full buffer; writes slow down from 20 MB/s to 10 MB/s for 10 min; 5.9 GB never sent. Broker 0, the leader, could not append the writes as fast as they came, under any acks.

        Brokers: 3. One replica, min.insync.replicas=1.
        No record is lost. A write can wait 6.7 s in the producer's buffer; the application blocks after 6 s with a full buffer; writes slow down from 20 MB/s to 10 MB/s for 10 min; 5.9 GB never sent. Broker 0, the leader, could not append the writes as fast as they came, under any acks."#]].assert_eq(&texts.join("\n\n"));
}

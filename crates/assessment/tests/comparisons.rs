//! The gains and costs of one run beside another, for the applications that read it.

use std::rc::Rc;

use expect_test::expect;
use highwater_assessment::assessment::{Assessment, Measure, Status};
use highwater_assessment::comparison::{Comparison, Risk};
use highwater_messages::Lang::{En, Ko};
use highwater_protocol::produce::Acks;
use highwater_scenario::failures::Failure;
use highwater_scenario::library;
use highwater_scenario::model::Scenario;

use crate::support::{TOPIC, assert_seconds, compare, play, script};

#[test]
fn consumers_wait_equally_long_with_any_acks() {
    let scenario =
        script(&format!("{TOPIC};consume from 0;traffic 1/s;wait 4500ms;cut 0 1;wait 1min"));
    let comparison = compare(&scenario, "acks=all", "acks=1");
    assert_seconds(&comparison.before, Measure::WithoutReads, 40);
    assert_seconds(&comparison.now, Measure::WithoutReads, 40);
    assert_eq!(comparison.drawbacks(), []);
    assert!(comparison.sentences(En).contains("in both runs reads stop"));
    assert!(!comparison.before.summary(En).contains("reads"));
}

#[test]
fn an_unclean_leader_below_the_minimum_gains_no_reads() {
    for kafka in ["kafka=4.4", "kafka=2.8"] {
        let gains = |name| {
            compare(
                &Failure::named(name).unwrap().scenario(),
                kafka,
                &format!("{kafka}&unclean=on"),
            )
            .gains()
        };
        assert_eq!(gains("stale-broker-returns"), [Measure::WithoutLeader]);
        assert_eq!(gains("stale-and-empty-return")[0], Measure::WithoutWrites);
    }
}

#[test]
fn only_a_read_committed_group_leaves_out_aborted_records() {
    let scenario = script(&format!(
        "{TOPIC};group t consumers=1;add-group audit t members=g2 isolation.level=read_committed;wait 5s;\
        produce a tx=t1;until acked a;produce b;wait 2s;abort t1"
    ));
    let scenario = Scenario::parse(&scenario.to_string()).unwrap();
    for (settings, expected) in [("", [2, 1]), ("isolation.level=read_committed", [1, 1])] {
        let run = play(&scenario, settings);
        assert_eq!(
            Vec::from_iter(run.last().groups().map(|group| group.results().events().count())),
            expected
        );
        assert_eq!(run.outcome().unprocessed, 0);
    }
    let comparison = compare(&scenario, "", "isolation.level=read_committed");
    assert_eq!(
        (comparison.gains(), comparison.now.status()),
        (vec![Measure::AbortedProcessed], Status::Clear)
    );
}

#[test]
fn partitions_that_a_rebalance_spares_are_a_gain_beside_the_same_longest_wait() {
    let scenario = script(&format!(
        "{TOPIC} partitions=3;group t consumers=3 max.poll.records=1;traffic 3/s to t;wait 5s;slow g1 1min;wait 2s;\
        start g4;wait 58s;slow g1 0ms;wait 20s"
    ));
    let comparison = compare(&scenario, "", "partition.assignment.strategy=cooperative-sticky");
    assert_eq!((comparison.gains(), comparison.drawbacks()), (vec![Measure::MeanWait], vec![]));
}

#[test]
fn reading_nothing_and_lucky_timing_are_no_gains() {
    let cut_off =
        script(&format!("{TOPIC};group t consumers=1;traffic 1/s;wait 5s;cut g1 0;wait 1min"));
    assert_eq!(compare(&cut_off, "", "consumers=0").gains(), []);
    for (slug, weaker, measure) in [
        ("hw-and-committed-offset", "rf=1", Measure::LongestWait),
        ("dual-publish", "acks=0", Measure::OneSided),
    ] {
        let comparison = compare(&library::scenario(slug).unwrap(), "", weaker);
        assert!(
            comparison.now.number(measure) < comparison.before.number(measure)
                && !comparison.differs_in(measure),
            "{slug}"
        );
    }
}

#[test]
fn losing_a_record_sooner_is_no_gain() {
    let comparison = compare(&library::scenario("unclean-election").unwrap(), "", "acks=0");
    assert!(
        comparison.before.harm(Measure::ConsumedRecordLost).is_some()
            && comparison.now.outcome.lost > 0
    );
    assert!(!comparison.differs_in(Measure::ConsumedRecordLost));
}

#[test]
fn a_loss_that_is_avoided_so_far_is_a_gain() {
    let scenario = script(
        "topic t rf=2 unclean=true;stop 1 crash;wait 25s;produce m x3;wait 2s;stop 0 crash;wait 25s;start 1;wait 25s",
    );
    let said = compare(&scenario, "", "unclean=off").sentences(En);
    assert!(said.starts_with("Gain: nothing is lost so far (before: 3 lost)"), "{said}");
}

#[test]
fn bytes_are_not_printed_as_writes() {
    let scenario = library::scenario("restart-before-catch-up").unwrap();
    let said = compare(&scenario, "", "min=3").sentences(En);
    assert!(said.contains("19.3 GB of writes fail (before: 1 write)"), "{said}");
    let said = compare(&scenario, "min=3", "").sentences(En);
    assert!(said.contains("1 write fails (before: 19.3 GB)"), "{said}");
    assert!(
        play(&scenario, "min=3").last().now() < 3_600_000,
        "the wait for a quiet cluster is not skipped over"
    );
}

#[test]
fn the_results_of_applications_name_their_records() {
    let mut text = String::new();
    for slug in ["effect-and-commit", "inbox", "dual-publish", "poison-record", "one-more-consumer"]
    {
        let scenario = Rc::new(library::scenario(slug).unwrap());
        let [first, second] =
            scenario.contrast().unwrap().map(|side| Assessment::play(&scenario, side).unwrap());
        for lang in [En, Ko] {
            text += &format!("{}\n", Comparison::new(&first, &second).sentences(lang));
        }
    }
    expect![[r#"
        Gain: no record is processed twice (before: m0 and m1). Cost: m2 is never processed.
        이점: 중복 처리 없음(이전: m0, m1). 대가: m2 처리 누락.
        Gain: no record is processed twice (before: m0 and m1). Cost: none in this failure.
        이점: 중복 처리 없음(이전: m0, m1). 대가: 이 장애에서는 없습니다.
        Gain: topic “new” gets b too. Cost: none here; in both runs writes stop for at least 30 s, until the fault is repaired; 1 write has an unknown result.
        이점: new 토픽에도 b 기록. 대가: 이 장애에서는 없습니다. 두 실행 모두 장애가 복구될 때까지 최소 30초 동안 쓰기가 멈춥니다. 쓰기 1건은 결과를 알 수 없습니다.
        Gain: no record is processed twice (before: m0); the consumers keep running. Cost: m1 goes to the dead letter queue.
        이점: 중복 처리 없음(이전: m0). 컨슈머가 중단되지 않음. 대가: m1은 데드 레터 큐로 이동.
        Gain: records wait up to 40 ms instead of 20 s for the group. Cost: none in this failure.
        이점: 그룹의 최대 처리 지연 20초 → 40 ms. 대가: 이 장애에서는 없습니다.
    "#]].assert_eq(&text);
}

#[test]
fn weaker_acks_are_a_risk_beside_a_transaction() {
    let scenario =
        script(&format!("{TOPIC};produce a tx=t1;traffic 1/s;wait 5s;commit t1;wait 5s"));
    let comparison = compare(&scenario, "", "acks=0");
    let said = comparison.sentences(En);
    assert!(said.contains(&Risk::WeakerAcks(Acks::None).text(En)), "{said}");
}

#[test]
fn a_comparison_names_a_group_that_is_delayed_in_both_runs() {
    for fault in ["stop g2 crash", "slow g2 2s", "pause g2;wait 1min;resume g2"] {
        let scenario = script(&format!(
            "{TOPIC};group t consumers=1;add-group audit t members=g2;wait 5s;traffic 1/s;wait 5s;{fault};wait 2min"
        ));
        for change in ["unclean=on", "acks=1", "min=3", "rf=2"] {
            let said = compare(&scenario, "", change).sentences(En);
            assert!(said.contains("group audit"), "{fault} with {change}: {said}");
        }
    }
}

#[test]
fn a_stopped_group_gains_nothing_by_skipping_its_records() {
    let scenario = script(&format!(
        "{TOPIC};group t consumers=1 each=100ms fails=2 retries=2 auto.offset.reset=earliest;produce m x5;wait 40s"
    ));
    let comparison = compare(&scenario, "commit=after", "commit=before");
    assert_eq!((comparison.gains(), comparison.drawbacks()), (vec![], vec![Measure::Unprocessed]));
}

#[test]
fn a_wait_in_both_runs_has_the_length_of_each() {
    let scenario = script(&format!(
        "{TOPIC};group t consumers=1 each=1s queue=50 session.timeout.ms=10000 auto.offset.reset=earliest;\
         traffic 3/s;wait 20s;stop g1 crash;start g2;wait 20s"
    ));
    let text = compare(&scenario, "commit=after", "commit=auto").sentences(En);
    assert!(text.contains("in both runs the longest wait is 21 s to 30 s"), "{text}");
}

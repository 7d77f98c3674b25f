//! A load together with a mirror, a group, tiered storage and the stress test.

use highwater_assessment::assessment::{Measure, coarse_duration};
use highwater_assessment::assumptions::Assumption;
use highwater_assessment::{narration, notices};
use highwater_engine::capacity::{Amount, FastForward};
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_engine::{Fact, Stop};
use highwater_messages::Lang::{En, Ko};
use highwater_playground::charts::Sample;
use highwater_playground::intent::Intent;
use highwater_playground::store::{Notice, Store};
use highwater_playground::strip;
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::own_cluster::{ClusterChange, Load};
use highwater_scenario::sweep::Position;
use highwater_scenario::{ScriptEnd, Settings};
use highwater_trials::stress::{Estimate, Incidents, Trial, play_scenario};

use crate::intents::{crash, open, pictures, result, set};

const MIRROR: ClusterChange = ClusterChange::Mirror(true);
const MEDIUM: ClusterChange = ClusterChange::Load(Some(Load::MEDIUM));

fn shaped(changes: &[ClusterChange]) -> Store {
    open("playground?kafka=4.4", changes.iter().copied().map(Intent::ChangeCluster))
}

#[test]
fn the_mirror_keeps_up_with_every_preset_during_a_rebuild() {
    for load in Load::PRESETS {
        let mut store = shaped(&[MIRROR, ClusterChange::Load(Some(load))]);
        store.apply(Intent::Failure("disk-dies"));
        let run = store.timeline();
        assert_eq!((Load::of(run.model()), run.script_end()), (Some(load), &ScriptEnd::Finished));
        assert!(!run.last_clusters().is_rebuilding() && run.exhaustion().is_none());
        assert!(run.pair().unwrap().backlog().total.number() <= 3 * load.write_rate);
        assert_eq!(Assumption::of(run), []);
    }
}

#[test]
fn a_load_and_a_mirror_are_added_and_removed_in_any_order() {
    assert_eq!(shaped(&[MIRROR, MEDIUM]).text(), shaped(&[MEDIUM, MIRROR]).text());
    assert_eq!(
        shaped(&[MEDIUM, MIRROR, ClusterChange::Load(None)]).text(),
        shaped(&[MIRROR]).text()
    );
}

#[test]
fn a_load_without_producers_gets_them_only_from_their_slider() {
    let released = ClusterChange::Load(Some(Load { producers: None, ..Load::MEDIUM }));
    let mut store = shaped(&[released, ClusterChange::WriteRate(1_000_000)]);
    assert!(!store.text().contains("producers"));
    store.apply(Intent::ChangeCluster(ClusterChange::Producers(7)));
    store.apply(Intent::Failure("disk-dies"));
    assert!(store.text().contains("traffic 1MB/s producers=7"), "{}", store.text());
}

#[test]
fn a_failover_is_described_in_bytes() {
    let mut store = shaped(&[MEDIUM, MIRROR]);
    for intent in [
        Intent::SeekTime(10_600),
        Intent::ActOnPair(PairCommand::CutMirror(Site::Source)),
        Intent::SeekTime(20_600),
        Intent::ActOnPair(PairCommand::StopCluster(Site::Source, Stop::Crash)),
        Intent::ActOnPair(PairCommand::FailOver),
        Intent::ToResult,
    ] {
        store.apply(intent);
    }
    let run = store.timeline();
    let event = run.events().find(|event| matches!(event.fact, Fact::FailedOver { .. })).unwrap();
    let group = store.result().unwrap().now.group_line(En).unwrap();
    let texts = [result(&store), narration::sentence(run, event, En).why, group.text];
    // The target lacks the ten seconds of the cut, and what was on its way when the cut began.
    expect_test::expect![[r#"
        The target lacks 52.6 MB that the source acknowledged, or 11 s of writes. Writes stop until you fail over; 200 kB of writes have an unknown result.
        The target lacks 52.6 MB that the source acknowledged.
        skips 10 MB. It had no committed offset in the target."#]].assert_eq(&texts.join("\n"));
    let picture = &pictures(&store)[0];
    assert!(picture.contains("52.6 MB missing in the target"), "{picture}");
    assert!(matches!(Sample::of(run.last()).lag, Some(Amount::Bytes(_))));
}

#[test]
fn a_second_fault_of_an_incident_can_hit_a_rebuild() {
    // Broker 0 loses its disk, and then broker 1 its power.
    const INCIDENT: u32 = 40;
    let at = Position { rf: 2, min_isr: 1, unclean: true };
    let scenario = Incidents::default().scenario_with(Some(Load::MEDIUM), INCIDENT);
    let loaded = play_scenario(scenario, &[at], &Settings::read("kafka=4.4").unwrap())[0];

    let mut store = shaped(&[ClusterChange::Brokers(5), MEDIUM]);
    store.apply(Intent::Incident(INCIDENT, at));
    let run = store.timeline();
    let fault =
        run.events().filter(|event| matches!(event.fact, Fact::Stopped { .. })).nth(1).unwrap();
    assert!(fault.at > 600_000 && run.state_at(run.position_at(fault.at - 1)).is_rebuilding());
    assert_eq!(store.derived().assessment.amount(Measure::Lost), Amount::Bytes(loaded.lost_bytes));
}

#[test]
fn the_fast_forward_of_a_link_is_hidden_and_lasts_until_a_change() {
    let mut store = shaped(&[ClusterChange::Load(Some(Load::PRESETS[0]))]);
    store.apply(Intent::Failure("disk-dies"));
    let basic = Some(FastForward::Basic);
    let link = Link { settings: Settings::NONE.with_fast_forward(basic), ..store.link() }.write();
    for intent in [set("rf=2"), Intent::ChangeCluster(MIRROR), Intent::Failure("crash-before-copy")]
    {
        let mut store = open(&link, []);
        assert!(*store.overrides() == Settings::NONE && store.change().is_none());
        store.apply(intent);
        for run in store.before_run().into_iter().chain([store.timeline()]) {
            assert_eq!(run.settings().fast_forward(), None);
        }
        store.apply(Intent::Undo);
        assert_eq!(store.timeline().settings().fast_forward(), basic);
    }
}

#[test]
fn a_live_run_that_starts_over_names_its_limit() {
    let text = "scenario busy\ncluster brokers=1 kafka=4.4 fast.forward=off\ntopic t rf=1 partitions=8\ntraffic 1MB/s to t\nwait 1h\n";
    let link = Link { slug: OWN_TEXT.to_owned(), text: Some(text.into()), ..Link::default() };
    let mut store = open(&link.write(), []);
    let (limit, end) = (store.timeline().exhaustion().unwrap(), store.timeline().last().now());
    assert!(store.timeline().is_live());
    store.apply(Intent::Seek(store.timeline().len()));
    store.apply(Intent::TogglePlay);
    store.apply(Intent::Tick(16));
    assert_eq!(store.notice, Some(Notice::Exhausted(limit, end)));
}

#[test]
fn an_incident_keeps_tiered_storage() {
    let mut store = shaped(&[MEDIUM]);
    store.apply(set("remote.storage.enable=true"));
    store.apply(Intent::Incident(40, Position { rf: 3, min_isr: 2, unclean: false }));
    assert!(store.timeline().settings().write().contains("remote.storage.enable=true"));
}

#[test]
fn a_slowdown_has_a_time_and_a_cause_unless_it_is_brief() {
    let mut texts = Vec::new();
    for failure in ["crash-before-copy", "slow-replication"] {
        let mut store = shaped(&[MEDIUM]);
        store.apply(Intent::Failure(failure));
        store.apply(Intent::ToResult);
        texts.push(result(&store));
        texts.extend(notices::slowdown_cause(store.timeline(), En));
        store.apply(Intent::SeekTime(15_000));
        assert_eq!(
            pictures(&store)[0].contains("Broker 0, limits writes"),
            failure == "slow-replication"
        );
        store.apply(set("acks=1"));
        store.apply(Intent::ToResult);
        texts.push(result(&store));
    }
    expect_test::expect![[r#"
        No record is lost. Writes wait 10 s, and then resume by themselves.
        Gain: an ack takes 23 ms instead of 220 ms. Cost: 10.7 MB of acknowledged records are lost.
        No record is lost. Writes go on, but an ack takes 27.6 s; writes slow down from 5 MB/s to 91 kB/s for 30 s.
        One batch.size per producer at a time, with a round trip of 600 ms, slows down the writes.
        Gain: an ack takes 23 ms instead of 27.6 s; producers keep their rate (before: 91 kB/s for 30 s). Cost: reads stop for 29 s instead of 0 s. Risk: a crash in mid-write can lose a record."#]].assert_eq(&texts.join("\n"));
}

#[test]
fn a_slowdown_includes_the_skipped_time() {
    let store = open("slow-writes-full-isr", [Intent::SeekTime(15_000)]);
    let summary = store.derived().assessment.summary(En);
    assert!(summary.contains("to 28.4 MB/s for 20 min"), "{summary}");
    let delays = strip::delays(store.timeline());
    assert!(delays.iter().any(|delay| delay.start < 15_000 && delay.end > 1_200_000), "{delays:?}");
}

#[test]
fn a_healthy_load_shows_no_harm_and_counts_no_records() {
    let mut store = shaped(&[MEDIUM, MIRROR]);
    store.apply(Intent::SeekTime(12_600));
    let (run, assessment) = (store.timeline(), &store.derived().assessment);
    let mut texts = vec![narration::between(run, 0, run.position_at(12_600), En)];
    texts.extend(
        [Measure::WithoutReads, Measure::NeverSent].map(|measure| assessment.describe(measure, En)),
    );
    expect_test::expect![[r#"
        The producer got an ack for 60 MB of records, and the group processed 60 MB of records.
        reads go on
        every write is sent"#]]
    .assert_eq(&texts.join("\n"));
    let picture = &pictures(&store)[0];
    assert!(picture.contains('✓') && !picture.contains('✗'), "{picture}");
}

#[test]
fn a_failover_says_once_what_is_skipped_and_omits_the_copies_of_the_source() {
    let mut store = shaped(&[MEDIUM, MIRROR]);
    for intent in [
        Intent::SeekTime(10_900),
        // The source stays up, so no record is lost.
        Intent::ActOnPair(PairCommand::FailOver),
        Intent::ToResult,
    ] {
        store.apply(intent);
    }
    assert!(result(&store).contains("14.5 MB is never processed"), "{}", result(&store));
    assert_eq!((store.result().unwrap().now.group_line(En), store.copies_result()), (None, None));
}

#[test]
fn long_times_are_in_minutes_and_a_stress_cell_has_the_sum_of_the_losses() {
    let trial = |without_writes| Trial {
        lost: 1,
        lost_bytes: Load::MEDIUM.size,
        without_writes,
        is_undecided: false,
        ..Trial::default()
    };
    let estimate = Estimate::of([0, 1_200_000].map(trial).into_iter()).unwrap();
    assert_eq!(
        [estimate.loss_text(En), estimate.outage_text(En), coarse_duration(En, 589_100)],
        ["1\u{a0}TB lost in all", "10±20 min", "10 min"]
    );
}

#[test]
fn the_producer_of_a_load_has_bytes_waiting() {
    let mut store = shaped(&[MEDIUM]);
    store.apply(Intent::SeekTime(2_500));
    store.apply(crash(2));
    store.apply(Intent::SeekTime(7_000));
    let picture = &pictures(&store)[0];
    assert!(picture.contains(" MB waiting"), "{picture}");
}

#[test]
fn a_link_keeps_the_comparison_although_one_run_waits_for_the_other() {
    let mut has_waited = false;
    for (changes, setting) in
        [(&[MEDIUM][..], "rf=2"), (&[MEDIUM], "min=3"), (&[MEDIUM, MIRROR], "rf=1")]
    {
        let mut store = shaped(changes);
        store.apply(Intent::Failure("disk-dies"));
        for intent in [set(setting), crash(1)] {
            store.apply(intent);
            store.apply(Intent::ToResult);
            has_waited |= !store.link().actions.is_empty();
            let shown = |store: &Store| (pictures(store), result(store), store.link());
            assert_eq!(pictures(&store).len(), 2);
            assert_eq!(shown(&open(&store.link().write(), [])), shown(&store), "{setting}");
        }
    }
    assert!(has_waited, "no link has a wait");
}

#[test]
fn a_record_keeps_its_name_at_the_start_of_a_sentence() {
    let mut store = shaped(&[MEDIUM, ClusterChange::Consumers(3)]);
    store.apply(Intent::Failure("disk-dies"));
    store.apply(set("rf=1"));
    store.apply(Intent::ToResult);
    for sentence in store.runs().sentences(store.moment().unwrap(), Ko) {
        assert!(sentence.starts_with("old0"), "{sentence}");
    }
}

#[test]
fn a_lost_disk_without_a_replica_is_no_gain() {
    let text = "scenario disk\ncluster brokers=3 kafka=4.4 network.speed=100MB/s\ntopic orders rf=3\n\
                preload orders-0 name=old size=500GB records=10 epoch=0\ntraffic 5MB/s\nwait 1s\n\
                stop 2 crash\nreplace-disk 2\nwait 30s\nstart 2\nwait 15s\n";
    let link = Link { slug: OWN_TEXT.to_owned(), text: Some(text.into()), ..Link::default() };
    let store = open(&link.write(), [set("rf=2")]);
    assert_eq!(
        store.timeline().user_actions().len(),
        1,
        "the run waits for the other one's rebuild"
    );
    assert!(
        store.runs().change().unwrap().comparison.not_comparable.is_some(),
        "{}",
        result(&store)
    );
}

#[test]
fn unlimited_retention_does_not_interrupt_the_skips_of_a_rebuild() {
    let mut store = shaped(&[MEDIUM]);
    store.apply(Intent::Failure("disk-dies"));
    let text = store.text().replace(" retention.ms=-1", "");
    assert_ne!(text, store.text());
    let link = Link { text: Some(text.into()), at: None, ..store.link() };
    assert_eq!(store.timeline().len(), open(&link.write(), []).timeline().len());
}

#[test]
fn two_runs_of_different_lengths_survive_undo() {
    let load = Intent::ChangeCluster(MEDIUM);
    let mut store = open("", [Intent::Failure("disk-dies"), load, set("rf=2"), Intent::ToResult]);
    let shown = |store: &Store| (pictures(store), result(store), store.copies_result());
    let before = shown(&store);
    assert!(before.0.len() == 2 && before.2.is_some(), "{before:?}");
    store.apply(Intent::Failure("crash-before-copy"));
    store.apply(Intent::Undo);
    assert_eq!(shown(&store), before);
}

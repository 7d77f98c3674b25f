//! The result of a failover on a user's cluster.

use std::rc::Rc;

use highwater_engine::Stop;
use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_messages::Lang::En;
use highwater_messages::Locale;
use highwater_playground::intent::Intent;
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_storyboard::label::Severity;
use highwater_storyboard::result::RunResult;

use crate::intents::{open, pictures, result};
use crate::result::{compare, play, said};

const MIRROR: ClusterChange = ClusterChange::Mirror(true);

fn lost_source(changes: &[ClusterChange]) -> Rc<Scenario> {
    let settings = Settings::read("kafka=4.4").unwrap();
    let cluster = changes.iter().fold(Failure::NONE.scenario(), |it, change| {
        it.on_changed_cluster(Some(*change), &settings).unwrap().scenario
    });
    let text = format!("{cluster}\nwait 10500ms\nstop source crash\nfailover\nwait 20s\n");
    Rc::new(Scenario::parse(&text).expect(&text))
}

#[test]
fn a_mirror_that_had_caught_up_is_not_called_safe() {
    let scenario = lost_source(&[MIRROR]);
    let [slow, fast] = [750, 0]
        .map(|ms| play(&scenario, &format!("sync.group.offsets.enabled=true&link.delay.ms={ms}")));
    let alone = said(&RunResult::of(&fast).unwrap());
    assert!(alone.contains("each is at risk until it is mirrored"), "{alone}");
    let result = compare(&slow, &fast).unwrap();
    let compared = said(&result);
    assert!(compared.starts_with("Gain: none lost this time"), "{compared}");
    let [_, headings] = result
        .headings([(&slow, result.before().unwrap().position), (&fast, result.now.position)], En);
    let [heading] = &headings[..] else { panic!("one heading") };
    assert_eq!((heading.severity, &*heading.lead), (Severity::Unknown, "none lost this time"));
}

#[test]
fn the_group_skips_records_whether_partitions_or_the_mirror_came_first() {
    let partitions = ClusterChange::Partitions(3);
    for changes in [[MIRROR, partitions], [partitions, MIRROR]] {
        let result = RunResult::of(&play(&lost_source(&changes), "rf=3")).unwrap();
        assert!(result.now.group_line(En).unwrap().text.starts_with("skips"), "{changes:?}");
    }
}

#[test]
fn a_failover_is_explained_by_what_had_been_mirrored() {
    let scenario = lost_source(&[MIRROR]);
    let [slow, unsynced, synced] =
        ["link.delay.ms=750", "link.delay.ms=0", "link.delay.ms=0&sync.group.offsets.enabled=true"]
            .map(|settings| play(&scenario, settings));
    let cause =
        |result: Option<RunResult>| result.unwrap().cause_sentence(&Locale::of(En, slow.last()));
    let causes =
        [RunResult::of(&slow), compare(&unsynced, &synced), compare(&slow, &unsynced)].map(cause);
    expect_test::expect![[r#"
        #N counted as written before MirrorMaker had copied it, and the target had no offset for the group.
        With offset sync off, the target had no offset for the group, so auto.offset.reset chose where it resumed; with offset sync on, the group resumed at the last offset that MirrorMaker had synced.
        No single decision explains this result. With mirror delay 750 ms: the target lacks 1 record that the source acknowledged. #N counted as written before MirrorMaker had copied it, and the target had no offset for the group. With mirror delay 0 ms: 3 records are never processed. The target had no offset for the group, so auto.offset.reset chose where it resumed."#]].assert_eq(&causes.join("\n"));
}

#[test]
fn a_source_that_returns_fills_the_gap_in_the_target() {
    let mut store = open("", [Intent::ChangeCluster(MIRROR), Intent::SelectCluster(Site::Target)]);
    let picture = pictures(&store).concat();
    assert!(picture.contains("MirrorMaker · running"), "{picture}");
    assert!(picture.contains(", not committed"), "{picture}");
    for command in [PairCommand::StopCluster(Site::Source, Stop::Crash), PairCommand::FailOver] {
        store.apply(Intent::ActOnPair(command));
    }
    store.apply(Intent::ToResult);
    assert!(result(&store).contains("The target lacks"), "{}", result(&store));
    store.apply(Intent::ActOnPair(PairCommand::StartCluster(Site::Source)));
    store.apply(Intent::ToResult);
    assert!(!result(&store).contains("The target lacks"), "{}", result(&store));
    let picture = pictures(&store).concat();
    assert!(picture.contains("running · 0 behind"), "{picture}");
}

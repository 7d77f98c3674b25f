//! A result is true of the whole run, and the picture at which playback holds shows it.

use std::rc::Rc;

use expect_test::expect_file;
use highwater_assessment::changed::Change;
use highwater_diagram::SceneSnapshot;
use highwater_diagram::diagram::{PictureSize, Subject};
use highwater_diagram::model::{MembershipView, ProcessView};
use highwater_diagram::stage::Stage;
use highwater_diagram::svg::{self, PictureHead};
use highwater_messages::Lang::En;
use highwater_playground::alternatives::alternatives;
use highwater_playground::steps::Step;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline, library};
use highwater_storyboard::result::{RunResult, Side, write_state};
use highwater_trials::comparison::{FailureResults, FailureScenario};

use crate::tradeoffs::play_table;

/// Every step of one setting from the usual settings.
pub(crate) const STEPS: [&str; 9] =
    ["rf=1", "rf=2", "rf=4", "rf=5", "min=1", "min=3", "unclean=on", "acks=1", "acks=0"];
const PHONE: PictureSize = PictureSize { width: 368, height: 316 };
const DESKTOP: PictureSize = PictureSize { width: 880, height: 380 };

pub(crate) fn play(scenario: &Rc<Scenario>, settings: &str) -> Timeline {
    Timeline::run(Rc::clone(scenario), Settings::read(&format!("kafka=4.4&{settings}")).unwrap())
        .unwrap()
}

pub(crate) fn compare(before: &Timeline, now: &Timeline) -> Option<RunResult> {
    RunResult::of_change(before, now, Rc::new(Change::new(before, now)))
}

pub(crate) fn said(result: &RunResult) -> String {
    result.lines(En).map(|it| format!("{} {}", it.lead, it.text).trim().to_owned()).join(" | ")
}

/// The held picture of one run, as SVG.
fn picture(run: &Timeline, side: &Side, stage: Stage) -> String {
    let record = side.record.as_ref();
    let scene =
        SceneSnapshot::around(&run.state_at(side.position), &[], record.map(|it| it.offset));
    let subject = Subject::of(run.last(), run.events());
    let [_, height] = stage.heights([stage.diagram(&scene, &subject, 0, En).least_height(); 2]);
    let drawing =
        stage.diagram(&scene, &subject, height, En).marking(record.map(|it| &*it.name)).draw();
    svg::document(
        &drawing.picture,
        &[],
        PictureHead { title: "", style: "" },
        run.last().node_ids(),
    )
}

/// Whether each outlined copy of a record is drawn as lost.
fn marks(svg: &str, name: &str) -> Vec<bool> {
    let copies = svg
        .split("<g ")
        .filter(|it| it.contains(" changed\"") && it.contains(&format!(">{name}<")));
    copies.map(|it| it.contains("d-tile lost")).collect()
}

#[track_caller]
fn assert_shows_its_record(run: &Timeline, side: &Side, has_two: bool, case: &str) {
    let Some(record) = &side.record else { return };
    for size in [PHONE, DESKTOP] {
        let marks =
            marks(&picture(run, side, Stage { size, has_two, has_details: false }), &record.name);
        assert!(marks.contains(&record.is_lost), "{case}: {record:?} at {size:?}");
    }
}

/// Whether a log has lost a record. With acks=0, one can also be lost before it reaches any.
fn has_lost_from_a_log(run: &Timeline) -> bool {
    run.last().lost_records().keys().any(|id| run.last().ledger().batch(*id).acked_append.is_some())
}

#[test]
fn where_outcomes_differ_the_held_pictures_show_how() {
    let (mut losses, mut outages, mut sentences) = (0, 0, String::new());
    for failure in Failure::COMPARED.iter().chain(Failure::OTHERS) {
        let scenario = Rc::new(failure.scenario());
        let before = play(&scenario, "");
        sentences += &format!("{}: {}\n", failure.name, said(&RunResult::of(&before).unwrap()));
        for step in STEPS {
            let (now, case) = (play(&scenario, step), format!("{} {step}", failure.name));
            let result = compare(&before, &now).unwrap();
            let (text, sides) =
                (said(&result), [(&before, result.before().unwrap()), (&now, &result.now)]);
            sentences +=
                &format!("  {step} at {} s: {text}\n", now.time_at(result.now.position) / 1_000);
            for (run, side) in sides {
                assert_shows_its_record(run, side, true, &case);
            }
            let (old, new) = (before.outcome(), now.outcome());
            if (old.lost > 0) != (new.lost > 0) {
                let (run, side) = sides[usize::from(new.lost > 0)];
                assert_eq!(
                    side.record.as_ref().is_some_and(|it| it.is_lost),
                    has_lost_from_a_log(run),
                    "{case}"
                );
                assert!(text.contains("lost"), "{case}: {text}");
                losses += 1;
            } else if old.lost == new.lost
                && old.without_writes.abs_diff(new.without_writes) >= 2_000
            {
                let [a, b] = sides.map(|(run, side)| write_state(run, side.position, En));
                assert_ne!(a, b, "{case}");
                outages += 1;
            }
            if !text.contains("No difference") {
                let headings = result.headings(sides.map(|(run, side)| (run, side.position)), En);
                let [a, b] = [0, 1].map(|index| {
                    let (run, side) = sides[index];
                    (
                        &headings[index],
                        picture(
                            run,
                            side,
                            Stage { size: DESKTOP, has_two: true, has_details: false },
                        ),
                    )
                });
                assert!(a != b, "{case}: {text}");
            }
        }
    }
    assert!(losses >= 20 && outages >= 30, "{losses} losses, {outages} outages");
    expect_file!["result.txt"].assert_eq(&sentences);
}

#[test]
fn the_result_of_a_failure_covers_the_whole_run() {
    for (failure, step) in
        Failure::COMPARED.iter().flat_map(|it| ["", "rf=1", "acks=1"].map(|step| (it, step)))
    {
        let (run, case) =
            (play(&Rc::new(failure.scenario()), step), format!("{} {step}", failure.name));
        let result = RunResult::of(&run).unwrap();
        assert_eq!(said(&result).contains("No record is lost"), run.outcome().lost == 0, "{case}");
        assert_eq!(result.now.record.is_some(), has_lost_from_a_log(&run), "{case}");
        assert_shows_its_record(&run, &result.now, false, &case);
    }
}

#[test]
fn the_steps_show_a_gain_and_a_cost_of_each_setting_and_end_at_what_to_set() {
    let named = |name| FailureScenario::new(Failure::named(name).unwrap(), None);
    let latest = Settings::read("kafka=4.4").unwrap();
    let mut step = Step::first(Some(Failure::COMPARED[0].name), None);
    for (gain, cost) in [
        ("an ack takes 25 ms instead of 45 ms", "1 acknowledged record is lost (#E)"),
        ("less storage (1×", "everything"),
        ("less storage (2×", "writes fail"),
        ("the write outage begins later", "8 acknowledged records are lost"),
        ("no record is lost", "writes stop"),
        ("none", "writes fail"),
        ("need not wait until broker 0 returns", "20 acknowledged records are lost"),
    ] {
        let (failure, settings) = (named(step.failure()), step.settings(&latest));
        let now = Timeline::run(Rc::clone(&failure.scenario), settings).unwrap();
        let [gained, paid] = compare(&play(&failure.scenario, ""), &now).unwrap().lines(En);
        assert!(
            gained.text.contains(gain) && paid.text.contains(cost),
            "{step:?}: {gained:?} {paid:?}"
        );
        step = Step::showing(&failure, &settings).unwrap().next();
    }
    assert_eq!(step, Step::WhatToSet);
}

fn own_faults(lines: &str, settings: &str) -> Option<String> {
    let text = format!("{}{}\nwait 60s", Failure::NONE.text(), lines.replace("; ", "\n"));
    let scenario = Rc::new(Scenario::parse(&text).unwrap());
    compare(&play(&scenario, ""), &play(&scenario, settings)).as_ref().map(said)
}

#[test]
fn before_any_fault_there_is_one_picture() {
    assert_eq!(own_faults("", "rf=5"), None);
}

#[test]
fn a_run_that_skips_a_fault_claims_no_gain() {
    let text = own_faults("stop followers crash", "rf=1").unwrap();
    assert!(
        text.contains("can’t be compared") && !text.to_lowercase().contains("no record is lost"),
        "{text}"
    );
}

#[test]
fn a_partition_that_stays_offline_gets_no_all_clear() {
    let text = own_faults("stop all crash", "acks=1").unwrap();
    assert!(text.contains("does not show") && !text.contains("none in this"), "{text}");
}

#[test]
fn a_script_without_traffic_holds_at_its_end() {
    let scenario = Rc::new(library::scenario("kip101-loss").unwrap());
    let [old, new] = ["gen=hw", "gen=kip101"]
        .map(|it| Timeline::run(Rc::clone(&scenario), Settings::read(it).unwrap()).unwrap());
    let result = compare(&old, &new).unwrap();
    assert_eq!((result.before().unwrap().position, result.now.position), (old.len(), new.len()));
    assert!(
        said(&result).starts_with("Gain: no record is lost (before: 1 lost)"),
        "{}",
        said(&result)
    );
}

#[test]
fn a_dead_disk_is_drawn_as_a_member_of_the_isr_that_counts_it() {
    let run = play(&Rc::new(Failure::named("disk-dies").unwrap().scenario()), "");
    let scene = SceneSnapshot::of(&run.state_at(run.position_at(6_000)), &[]);
    let lanes = scene.brokers.iter().flat_map(|it| &it.lanes);
    assert_eq!(lanes.filter(|it| it.membership == MembershipView::Isr).count(), 3);
    assert_eq!(scene.brokers[0].process, ProcessView::DiskFailed);
}

#[test]
fn a_run_is_not_compared_with_itself() {
    assert_eq!(own_faults("stop leader crash", "acks=all&rf=3"), None);
}

#[test]
fn weaker_acks_are_not_free_because_a_crash_came_between_two_writes() {
    assert!(own_faults("stop leader crash", "acks=1").unwrap().ends_with("can lose a record"));
}

#[test]
fn settings_that_reject_every_write_get_no_credit_for_losing_nothing() {
    let scenario = Rc::new(Failure::named("power-cut").unwrap().scenario());
    // Before 3.7 the minimum is not capped at the replication factor.
    let settings = ["kafka=2.8", "kafka=2.8&min=4"].map(|it| Settings::read(it).unwrap());
    let [before, now] = settings.map(|it| Timeline::run(Rc::clone(&scenario), it).unwrap());
    let text = said(&compare(&before, &now).unwrap());
    assert!(
        text.contains("no write ever succeeds")
            && !text.to_lowercase().contains("no record is lost"),
        "{text}"
    );
    let failures = FailureResults::scenarios(None);
    let table = play_table(&failures, settings[1], settings[0]).unwrap();
    assert!(table.survival(En).contains("no write succeeds"));
}

#[test]
fn with_acks_0_nothing_is_called_acknowledged() {
    let run = play(&Rc::new(Failure::COMPARED[0].scenario()), "acks=0");
    let stage = Stage { size: DESKTOP, has_two: false, has_details: false };
    let svg = picture(&run, &RunResult::of(&run).unwrap().now, stage);
    assert!(svg.contains("sent, lost") && !svg.contains("acknowledged") && !svg.contains(" acked"));
    let headline = Change::new(&play(run.model(), "acks=all"), &run).headline(En);
    assert!(
        headline.contains("1 sent record is lost") && !headline.contains("known"),
        "{headline}"
    );
}

fn failure(name: &str) -> Rc<Scenario> {
    Rc::new(Scenario::parse(highwater_scenario::failures::text(name).unwrap()).unwrap())
}

#[test]
fn an_outage_is_said_to_last_until_a_restart_only_if_a_later_restart_prolongs_it() {
    let text = highwater_scenario::failures::text("crash-mid-write").unwrap();
    let later =
        Rc::new(Scenario::parse(&text.replace("wait 15s\nstart", "wait 45s\nstart")).unwrap());
    for settings in STEPS {
        let [run, later] = [&failure("crash-mid-write"), &later].map(|it| play(it, settings));
        let is_prolonged = later.outcome().without_writes > run.outcome().without_writes + 20_000;
        assert_eq!(
            said(&RunResult::of(&run).unwrap()).contains("until broker"),
            is_prolonged,
            "{settings}"
        );
    }
}

#[test]
fn compare_offers_the_usual_and_the_previous_settings_once_each() {
    let run = play(&failure("disk-dies"), "acks=1");
    let names = |previous| {
        let [usual, previous] = ["kafka=4.4", previous].map(|it| Settings::read(it).unwrap());
        let all = alternatives(&run, usual, Some(previous), En).into_iter().map(|(name, _)| name);
        all.partition::<Vec<_>, _>(|it| it.contains("Kafka"))
    };
    assert_eq!(names("kafka=4.4&rf=3").1, ["acks=all"]);
    let (releases, others) = names("kafka=4.4&acks=0");
    assert_eq!(others, ["acks=all", "acks=0"]);
    assert!(releases.len() > 2 && releases.iter().all(|it| !it.contains("4.4")), "{releases:?}");
}

#[test]
fn time_goes_on_after_a_crash_of_the_producer_if_it_was_writing() {
    for (stop, is_live) in [("", true), ("traffic off\n", false)] {
        let text = format!(
            "scenario s\ncluster kafka=4.4 brokers=3\ntopic t rf=3\ntraffic 1/s\nwait 3s\n{stop}stop producer crash\n"
        );
        let mut run = play(&Rc::new(Scenario::parse(&text).unwrap()), "");
        run.extend_until(30_000);
        assert_eq!(run.last().now() > 29_000, is_live);
    }
}

#[test]
fn the_brokers_of_an_opened_partition_stay_in_their_racks() {
    let text =
        "scenario s\ncluster kafka=4.4 brokers=6 broker.rack=a,b,c\ntopic t partitions=6 rf=3\n";
    let run = play(&Rc::new(Scenario::parse(text).unwrap()), "");
    let stage = Stage { size: DESKTOP, has_two: false, has_details: true };
    for partition in 0..6 {
        let scene = SceneSnapshot::of(run.last(), &[]).of_partition(partition);
        let said =
            stage.diagram(&scene, &Subject::of(run.last(), run.events()), 380, En).describe();
        assert_eq!(scene.brokers.len(), 3);
        for broker in &scene.brokers {
            let rack = ["a", "b", "c"][usize::from(broker.id) % 3];
            assert!(said.contains(&format!("Broker {}, zone {rack}", broker.id)), "{said}");
        }
    }
}

#[test]
fn writing_on_with_one_replica_is_a_cost() {
    let text = |settings| own_faults("stop followers crash", settings).unwrap();
    assert!(text("min=1").ends_with("Cost: new records have only one copy"));
    assert!(text("acks=1").contains("until broker 1 or 2 returns. Risk: "));
    let both = own_faults("stop 0,1 crash", "acks=1").unwrap();
    assert!(
        both.contains("until broker 0 or 1 returns") && both.ends_with("can lose a record"),
        "{both}"
    );
}

#[test]
fn the_held_picture_tells_a_dead_disk_an_empty_log_and_a_stale_one_apart() {
    let held = |name, settings, size| {
        let [before, now] = ["", settings].map(|it| play(&failure(name), it));
        let result = compare(&before, &now).unwrap();
        let stage = Stage { size, has_two: true, has_details: false };
        [picture(&before, result.before().unwrap(), stage), picture(&now, &result.now, stage)]
    };
    let [_, dead] = held("disk-dies", "rf=1", PictureSize { width: 1600, ..DESKTOP });
    assert!(
        dead.contains(">disk failed<")
            && dead.contains("formerly in sync (ELR)")
            && !dead.contains("eligible to lead")
    );
    let [waiting, _] = held("stale-and-empty-return", "unclean=on", PHONE);
    assert!(waiting.contains("ELR") && waiting.contains(">empty log"));
    assert_eq!(
        waiting.matches(">#D<").count(),
        3,
        "the last record of the stale log, also in the complete log and the producer's lane"
    );
}

#[test]
fn outages_of_equal_length_differ_by_their_partitions() {
    let text = "scenario s\ncluster kafka=4.4 brokers=6\ntopic t partitions=6 rf=3 min.insync.replicas=2\n\
        traffic 6/s to t\nwait 3s\nstop 3,4 crash\nwait 60s\n";
    let scenario = Rc::new(Scenario::parse(text).unwrap());
    let (before, now) = (play(&scenario, ""), play(&scenario, "min=3"));
    let result = compare(&before, &now).unwrap();
    assert!(
        said(&result).contains("Cost: partitions without writes: 4 instead of 2"),
        "{}",
        said(&result)
    );
    assert_eq!(result.now.subject.partition.0, 1);
    assert_eq!(write_state(&now, result.now.position, En).unwrap().lead, "4 of 6 stopped");
}

#[test]
fn the_summary_says_that_minimum_3_fails_writes_on_an_ordinary_day() {
    let failures = FailureResults::scenarios(None);
    for (min, fails) in [(2, false), (3, true)] {
        let settings = Settings::read(&format!("kafka=4.4&min={min}")).unwrap();
        let table = play_table(&failures, settings, settings).unwrap();
        assert_eq!(table.survival(En).contains("Writes fail in 1 of the failures"), fails);
    }
}

#[test]
fn records_that_wait_for_the_minimum_are_a_cost_without_acks_all() {
    let scenario = Rc::new(Failure::named("first-two-disks-die").unwrap().scenario());
    let [low, high] = ["rf=4&min=2&acks=1", "rf=4&min=4&acks=1"].map(|it| play(&scenario, it));
    for result in [compare(&low, &high), RunResult::of(&high)] {
        let text = said(&result.unwrap());
        assert!(text.contains("reads stop until brokers 0 and 1 return"), "{text}");
    }
}

#[test]
fn a_record_that_a_later_leader_has_is_not_lost() {
    let scenario = Rc::new(library::scenario("leader-again").unwrap());
    let run =
        Timeline::run(scenario, Settings::read("rf=2&min=2&acks=0&unclean=on").unwrap()).unwrap();
    assert!((0..run.len()).any(|at| run.score_at(at).lost == 1));
    assert_eq!(run.outcome().lost, 0);
}

#[test]
fn writes_to_a_replaced_leader_are_not_said_to_work() {
    let run = play(&Rc::new(Failure::named("leader-isolated").unwrap().scenario()), "acks=1");
    assert_eq!(
        write_state(&run, run.position_at(23_000), En).unwrap().lead,
        "writes to old leader"
    );
}

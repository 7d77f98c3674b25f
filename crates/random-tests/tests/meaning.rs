//! What is said about the playground's failures, the faults of its menus and the library is true.

use std::rc::Rc;

use highwater_engine::idempotence::Idempotence;
use highwater_protocol::KafkaVersion;
use highwater_protocol::produce::Acks;
use highwater_random_tests::meaning::{self, Report};
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ClusterChange, Load, SiteLayout};
use highwater_scenario::settings::Setting;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Settings, Timeline, library};
use highwater_test_support::{at_least, sample};
use rayon::prelude::*;

const ACKS: [Acks; 3] = [Acks::All, Acks::Leader, Acks::None];
const USUAL: Position = Position { rf: 3, min_isr: 2, unclean: false };

fn play(scenario: Scenario, position: Position, acks: Acks) -> Timeline {
    let settings = Settings::NONE.with_kafka(KafkaVersion::latest()).with_acks(Some(acks));
    let settings = position.apply(&scenario, &settings);
    Timeline::run(Rc::new(scenario), settings).expect("it starts")
}

fn offered() -> Vec<Failure> {
    [Failure::COMPARED, Failure::OTHERS].concat()
}

/// Checks every case, and that at least so many statements were found.
fn assert_true<T: Sync>(
    cases: &[T],
    minimum: usize,
    check: impl Fn(&T) -> (String, Report) + Sync + Send,
) {
    let reports: Vec<_> = sample(cases).into_par_iter().map(check).collect();
    let failures = reports.iter().flat_map(|(name, it)| {
        it.failures.iter().map(move |it| format!("{} in {name}\n", it.message))
    });
    let failures: String = failures.collect();
    assert!(failures.is_empty(), "{failures}");
    let checked: usize = reports.iter().map(|(_, it)| it.checked).sum();
    assert!(checked >= at_least(minimum), "only {checked} statements were checked");
}

#[test]
fn every_failure_at_every_slider_position_and_acks() {
    let positions =
        |failure| Position::all().flat_map(move |it| ACKS.map(|acks| (failure, it, acks)));
    let cases: Vec<_> = offered().into_iter().flat_map(positions).collect();
    assert_true(&cases, 1_000_000, |&(failure, position, acks): &(Failure, _, _)| {
        (
            format!("{} {position:?} {acks:?}", failure.name),
            meaning::of_run(&play(failure.scenario(), position, acks)),
        )
    });
}

#[test]
fn every_failure_beside_one_changed_setting() {
    let is_one_step = |it: &Position| {
        it.rf.abs_diff(3) + it.min_isr.abs_diff(2) + u8::from(it.unclean) == 1 || it.rf == 1
    };
    let changes = || {
        Position::all()
            .filter(is_one_step)
            .map(|it| (it, Acks::All))
            .chain([(USUAL, Acks::Leader), (USUAL, Acks::None)])
    };
    let cases: Vec<_> = [&offered(), Failure::OF_STEPS]
        .concat()
        .into_iter()
        .flat_map(|failure| changes().map(move |it| (failure, it)))
        .collect();
    assert_true(&cases, 1_000, |&(failure, (position, acks))| {
        let (before, now) =
            (play(failure.scenario(), USUAL, Acks::All), play(failure.scenario(), position, acks));
        (format!("{} {position:?} {acks:?}", failure.name), meaning::of_change(&before, &now))
    });
}

#[test]
fn every_failure_beside_another_cluster() {
    use ClusterChange::{Consumers, Controllers, CopySpeed, Retries, Sites};
    let changes = [
        [Sites(SiteLayout::Two), Sites(SiteLayout::Three)],
        [Controllers(3, true), Controllers(1, true)],
        [Consumers(1), Consumers(2)],
        [Retries(None), Retries(Some(0))],
        [ClusterChange::Idempotence(None), ClusterChange::Idempotence(Some(Idempotence::Off))],
        [ClusterChange::Load(Some(Load::MEDIUM)), CopySpeed(250_000_000)],
    ];
    let cases = Vec::from_iter(
        Failure::COMPARED.iter().flat_map(|failure| changes.map(|pair| (*failure, pair))),
    );
    assert_true(&cases, 1_000, |&(failure, pair)| {
        let mut cluster = Failure::NONE.scenario();
        let [before, now] = pair.map(|change| {
            cluster = cluster.on_changed_cluster(Some(change), &Settings::NONE).unwrap().scenario;
            let text = failure.on(&cluster).to_string();
            play(Scenario::parse(&text).unwrap(), USUAL, Acks::All)
        });
        (format!("{} {pair:?}", failure.name), meaning::of_change(&before, &now))
    });
}

#[test]
fn every_failure_on_combined_nodes_with_a_static_quorum() {
    let cases: Vec<_> = Failure::COMPARED
        .iter()
        .flat_map(|failure| ["3.9", "4.4"].map(|kafka| (*failure, kafka)))
        .collect();
    assert_true(&cases, 10_000, |&(failure, kafka)| {
        let text = format!(
            "scenario s\ncluster kafka={kafka} brokers=1,2,3 process.roles=broker,controller quorum=static\ntopic orders rf=3"
        );
        let scenario = Rc::new(failure.on(&Scenario::parse(&text).unwrap()));
        let [before, now] = [Position { rf: 2, ..USUAL }, USUAL].map(|position| {
            Timeline::run(Rc::clone(&scenario), position.apply(&scenario, &Settings::NONE)).unwrap()
        });
        let mut report = meaning::of_run(&now);
        report.failures.extend(meaning::of_change(&before, &now).failures);
        (format!("{} on {kafka}", failure.name), report)
    });
}

#[test]
fn every_failure_under_load() {
    let overload =
        Load { write_rate: Load::MEDIUM.copy_speed * 6 / 10, producers: None, ..Load::MEDIUM };
    let changes = [
        (Load::MEDIUM, Position { rf: 2, ..USUAL }, Acks::All),
        (Load::PRESETS[0], Position { unclean: true, ..USUAL }, Acks::Leader),
        (overload, Position { min_isr: 1, ..USUAL }, Acks::All),
    ];
    let cases: Vec<_> =
        offered().into_iter().flat_map(|failure| changes.map(|it| (failure, it))).collect();
    assert_true(&cases, 10_000, |&(failure, (load, position, acks))| {
        let change = Some(ClusterChange::Load(Some(load)));
        let loaded = failure
            .scenario()
            .on_changed_cluster(change, &Settings::NONE)
            .expect("it can be changed");
        let (before, now) = (
            play(loaded.scenario.clone(), USUAL, Acks::All),
            play(loaded.scenario, position, acks),
        );
        let mut report = meaning::of_run(&now);
        report.failures.extend(meaning::of_change(&before, &now).failures);
        (format!("{} {load:?} {position:?} {acks:?}", failure.name), report)
    });
}

#[test]
fn the_faults_of_a_brokers_menu() {
    let faults = [
        "slow N 15s",
        "cut N controller",
        "cut N 2",
        "cut N producer",
        "freeze N",
        "stop N clean",
        "stop N crash\nreplace-disk N",
    ];
    let faults = faults.into_iter().flat_map(|it| ["0", "1"].map(|broker| it.replace('N', broker)));
    let cases: Vec<_> = faults.flat_map(|fault| ACKS.map(|acks| (fault.clone(), acks))).collect();
    assert_true(&cases, 10_000, |(fault, acks)| {
        let text = format!("{}\nwait 5s\n{fault}\nwait 100s\n", Failure::NONE.text());
        (
            format!("{fault:?} {acks:?}"),
            meaning::of_run(&play(Scenario::parse(&text).expect(&text), USUAL, *acks)),
        )
    });
}

#[test]
fn a_failover_after_each_wait_beside_one_changed_setting() {
    let scripts = [
        "",
        "stop source crash",
        "stop source crash\nwait 20s",
        "stop source crash\nwait 130s",
        "cut mirror source\nwait 5s\nstop source crash",
        "cut mirror target\nwait 5s",
        "stop 0 crash\nwait 20s\nstop source crash",
    ];
    let changes = [
        (Setting::SyncGroupOffsets, 1),
        (Setting::LinkDelay, 0),
        (Setting::TargetMinInsyncReplicas, 3),
        (Setting::ReplicationFactor, 2),
    ];
    let cases = scripts.map(|script| ACKS.map(|acks| (script, acks))).concat();
    assert_true(&cases, 10_000, |&(script, acks)| {
        let setup = "\ngroup consumers=1\nmirror link.delay.ms=750\nconsume ";
        let text = Failure::NONE.text().replacen("\nconsume ", setup, 1);
        let text = format!("{text}\nwait 5500ms\n{script}\nfailover\nwait 20s\n");
        let before = play(Scenario::parse(&text).expect(&text), USUAL, acks);
        let mut report = meaning::of_run(&before);
        for (setting, value) in changes {
            let settings = before.settings().with(setting, Some(value));
            let now = Timeline::run(Rc::clone(before.model()), settings).expect("it starts");
            report.failures.extend(meaning::of_change(&before, &now).failures);
        }
        (format!("{script:?} {acks:?}"), report)
    });
}

#[test]
fn the_library_alone_and_beside_an_old_release() {
    let slugs: Vec<_> = library::slugs().chain(Failure::all().map(|it| it.name)).collect();
    assert_true(&slugs, 100_000, |slug| {
        let scenario = Rc::new(
            library::scenario(slug).or_else(|| Some(Failure::named(slug)?.scenario())).expect(slug),
        );
        let run = Timeline::run(Rc::clone(&scenario), Settings::NONE).expect(slug);
        let mut report = meaning::of_run(&run);
        if let Ok(old) =
            Timeline::run(scenario, Settings::of_generation(highwater_protocol::Generation::Kip279))
        {
            report.failures.extend(meaning::of_change(&run, &old).failures);
        }
        (slug.to_string(), report)
    });
}

#[test]
fn the_cases_of_releases() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenario/tests/releases");
    let files: Vec<_> =
        std::fs::read_dir(folder).expect(folder).flatten().map(|it| it.path()).collect();
    assert_true(&files, 10_000, |path| {
        let scenario =
            Scenario::parse(&std::fs::read_to_string(path).expect(folder)).expect("it parses");
        let run = Timeline::run(Rc::new(scenario), Settings::NONE).expect("it starts");
        (run.model().slug().to_owned(), meaning::of_run(&run))
    });
}

/// Each scenario gets one of the 90 combinations, in turn.
#[test]
fn the_library_under_other_settings() {
    let all = Vec::from_iter(Position::all().flat_map(|it| ACKS.map(|acks| (it, acks))));
    let cases: Vec<_> = library::slugs().zip(all.iter().copied().cycle()).collect();
    assert_true(&cases, 10_000, |&(slug, (position, acks))| {
        let scenario = Rc::new(library::scenario(slug).expect(slug));
        let settings = position.apply(&scenario, &Settings::NONE.with_acks(Some(acks)));
        let [before, now] = [Settings::NONE, settings]
            .map(|it| Timeline::run(Rc::clone(&scenario), it).expect(slug));
        let mut report = meaning::of_run(&now);
        report.failures.extend(meaning::of_change(&before, &now).failures);
        (format!("{slug} {position:?} {acks:?}"), report)
    });
}

//! A cluster that the user shapes: its text, its failures, its menus and its operations.

use std::rc::Rc;

use expect_test::expect;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::{Command, Node, PartitionId, Stop};
use highwater_messages::Lang;
use highwater_playground::actions::{Action, MenuItem, broker_menu, consumer_menu};
use highwater_playground::operations::Operations;
use highwater_playground::shape;
use highwater_protocol::{BrokerId, KafkaVersion};
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ChangedCluster, ClusterChange as Change, SiteLayout};
use highwater_scenario::{Completion, Settings, Timeline, history};
use highwater_storyboard::label::CellLabel;
use highwater_trials::comparison::{FailureResult, FailureResults, FailureScenario};
use highwater_trials::stress::Incidents;

use crate::tradeoffs::play_table;

fn latest() -> Settings {
    Settings::of_kafka(KafkaVersion::latest())
}

fn change(scenario: &Scenario, settings: Settings, changes: &[Change]) -> ChangedCluster {
    let first = scenario.on_changed_cluster(Some(changes[0]), &settings).unwrap();
    changes[1..].iter().fold(first, |it, change| {
        it.scenario.on_changed_cluster(Some(*change), &it.settings).unwrap()
    })
}

fn shaped(changes: &[Change]) -> ChangedCluster {
    change(&Failure::NONE.scenario(), latest(), changes)
}

fn play(scenario: &Scenario, settings: Settings, until: u64) -> Timeline {
    let mut run = Timeline::run(Rc::new(scenario.clone()), settings).unwrap();
    run.extend_until(until);
    run
}

fn find(items: Vec<MenuItem>, id: &str) -> Action {
    items.into_iter().find(|item| item.id.as_deref() == Some(id)).expect(id).action
}

/// The history after an action that is added to it.
fn after(text: &str, run: &Timeline, action: Action) -> (String, Timeline) {
    let with = |statement| history::with_actions(text, run, run.len(), vec![statement]).unwrap();
    let (text, settings) = match action {
        Action::Statement(statement) => (with(statement).to_string(), *run.settings()),
        Action::Extend(command) => {
            let history = with(highwater_scenario::Action::Command(command));
            let changed = history.on_changed_cluster(None, run.settings()).unwrap();
            (changed.text, changed.settings)
        }
        other => panic!("{other:?} is a command"),
    };
    let run = play(&Scenario::parse(&text).unwrap(), settings, 0);
    (text, run)
}

#[test]
fn a_shaped_cluster_is_ordinary_text() {
    let changed = shaped(&[
        Change::Partitions(3),
        Change::Controllers(3, true),
        Change::Retries(Some(3)),
        Change::Idempotence(Some(Idempotence::Off)),
    ]);
    assert_eq!((changed.settings, changed.dropped), (Settings::NONE, 0));
    expect![[r#"
        scenario my-cluster
        title ko "실행 중인 클러스터"
        title en "A running cluster"

        cluster brokers=3 kafka=4.4 controllers=3 process.roles=broker,controller
        own-cluster
        topic orders partitions=3 rf=3 min.insync.replicas=2
        group orders consumers=1 commit=auto auto.offset.reset=earliest

        idempotence off
        traffic 3/s to orders retries=3
        wait 3500ms
    "#]]
    .assert_eq(&changed.text);
}

#[test]
fn every_failure_plays_to_its_end_on_every_shape() {
    let shapes: [&[Change]; 5] = [
        &[Change::Brokers(1)],
        &[Change::Brokers(2), Change::Partitions(2)],
        &[Change::Partitions(3), Change::Controllers(3, true)],
        &[Change::Brokers(4), Change::Sites(SiteLayout::TieBreaker), Change::RackDelay(40)],
        &[
            Change::Brokers(9),
            Change::Partitions(6),
            Change::Consumers(3),
            Change::Sites(SiteLayout::Three),
        ],
    ];
    for changes in shapes {
        let cluster = shaped(changes);
        for failure in Failure::all() {
            let it = FailureScenario::new(failure, Some(&cluster.scenario));
            assert_eq!(Scenario::parse(&it.text).unwrap().to_string(), *it.text);
            let cell = it.play(&Settings::NONE).unwrap();
            let name = format!("{} on {changes:?}: {cell:?}", failure.name);
            assert_ne!(cell.outcome.completion, Completion::EndedEarly, "{name}");
            assert!(cell.outcome.acknowledged > 0, "{name}");
        }
    }
}

#[test]
fn with_several_partitions_the_failures_still_tell_settings_apart() {
    let cluster = shaped(&[Change::Brokers(6), Change::Partitions(6)]).scenario;
    let result = |name, settings: &str| {
        let failure = FailureScenario::new(Failure::named(name).unwrap(), Some(&cluster));
        let cell = failure.play(&Settings::read(settings).unwrap()).unwrap();
        (FailureResult::of(&cell), cell.outcome.without_writes < 2_000)
    };
    assert_eq!(result("crash-mid-write", "acks=1").0, FailureResult::Lost);
    // A group's backlog at the end is no harm.
    assert_eq!(result("crash-mid-write", "").0, FailureResult::Survived);
    // The restart waits for every partition.
    assert_eq!(result("rolling-restart", ""), (FailureResult::Survived, true));
}

#[test]
fn actions_replay_on_a_changed_cluster_or_are_counted() {
    let wide = shaped(&[Change::Brokers(5), Change::Partitions(3)]);
    let mut run = play(&wide.scenario, wide.settings, 4_000);
    run.act(run.len(), Command::Stop(BrokerId(0), Stop::Crash)).unwrap();
    run.act(run.len(), Command::Reassign(PartitionId(2), vec![BrokerId(2), BrokerId(3)])).unwrap();
    let history = Scenario::parse(&history::write(&wide.text, &run).unwrap()).unwrap();
    for (changes, dropped) in
        [(Change::Partitions(6), 0), (Change::Partitions(1), 1), (Change::Brokers(3), 1)]
    {
        let changed = change(&history, wide.settings, &[changes]);
        assert_eq!(changed.dropped, dropped, "{}", changed.text);
        assert_eq!(changed.text.contains("reassign"), dropped == 0);
        assert!(!play(&changed.scenario, changed.settings, 0).last().brokers()[0].is_up());
    }
}

#[test]
fn the_replication_factor_returns_with_its_brokers() {
    let replicas = |changes: &[Change]| {
        let changed = shaped(changes);
        changed.settings.config(&changed.scenario).topics[0].assignments[0].len()
    };
    assert_eq!(replicas(&[Change::Brokers(1)]), 1);
    assert_eq!(replicas(&[Change::Brokers(1), Change::Partitions(2), Change::Brokers(4)]), 3);
}

#[test]
fn only_a_third_site_keeps_a_controller_when_the_first_is_lost() {
    for (layout, survives) in
        [(SiteLayout::Two, false), (SiteLayout::TieBreaker, true), (SiteLayout::Three, true)]
    {
        let cluster = change(
            &Failure::NONE.scenario(),
            latest().with_replication_factor(Some(4)),
            &[Change::Sites(layout)],
        );
        let run = play(&cluster.scenario, cluster.settings, 4_000);
        let menu = broker_menu(run.last(), &run.last().brokers()[0], Lang::En);
        let (text, run) = after(&cluster.text, &run, find(menu, "rack-power-cut"));
        assert!(text.contains("stop rack:a power-cut"), "{text}");
        assert_eq!(run.last().active_controller().is_some(), survives, "{layout:?}");
        assert_eq!(
            run.last().obstacle(PartitionId(0), run.acks()).is_none(),
            survives,
            "{layout:?}"
        );
    }
}

#[test]
fn a_cut_between_sites_includes_their_controllers_and_no_other_link() {
    let cluster = shaped(&[Change::Brokers(4), Change::Sites(SiteLayout::TieBreaker)]);
    let press = |text: &str, run: &Timeline| {
        after(
            text,
            run,
            find(broker_menu(run.last(), &run.last().brokers()[0], Lang::En), "rack-link-b"),
        )
    };
    let (text, run) = press(&cluster.text, &play(&cluster.scenario, cluster.settings, 4_000));
    let name = |(a, b): (Node, Node)| [a, b].map(|it| it.name(run.last().node_ids())).join("-");
    let cuts: Vec<_> = run.last().cut_links().map(name).collect();
    assert_eq!(cuts.join(" "), "0-1 0-3 0-c2 1-2 1-c1 2-3 2-c2 3-c1 c1-c2");
    assert_eq!(press(&text, &run).1.last().cut_links().count(), 0);
}

#[test]
fn a_delay_between_sites_adds_a_round_trip_to_acks_all_only() {
    let latency = |delay, settings: &str| {
        let cluster = shaped(&[Change::Sites(SiteLayout::Two), Change::RackDelay(delay)]).scenario;
        play(&cluster, Settings::read(settings).unwrap(), 10_000).outcome().ack_latency_p50.unwrap()
    };
    assert_eq!(latency(40, "") - latency(0, ""), 80);
    assert_eq!(latency(40, "min=1"), latency(40, ""));
    assert_eq!(latency(40, "acks=1"), latency(0, "acks=1"));
}

#[test]
fn the_single_consumer_becomes_a_group_that_rebalances() {
    let run = play(&Failure::NONE.scenario(), latest(), 5_000);
    for (id, groups) in [("consumer-add", 1), ("consumer-add-group", 2)] {
        let action = find(consumer_menu(run.last(), Node::Consumer, true, Lang::En), id);
        let (_, run) = after(Failure::NONE.text(), &run, action);
        let state = run.last();
        assert_eq!(state.members().iter().filter(|it| it.is_up).count(), 2);
        assert_eq!((state.groups().count(), state.consumer().is_none()), (groups, true));
        assert!(run.outcome().rebalancing > 0);
    }
    assert_eq!(consumer_menu(run.last(), Node::Consumer, false, Lang::En), []);
}

#[test]
fn an_added_partition_gets_records_once_the_producer_knows_it() {
    let run = play(&Failure::NONE.scenario(), latest(), 5_000);
    let growth = |run: &Timeline| {
        Operations { cluster: run.last(), partition: PartitionId(0), lang: Lang::En }.growth(true)
    };
    let (_, mut run) = after(Failure::NONE.text(), &run, growth(&run).remove(0).action.unwrap());
    let end = |run: &Timeline| run.last().acting_leader(PartitionId(1)).unwrap().log.end().0;
    assert_eq!(end(&run), 0);
    let refresh = growth(&run).remove(1).action.unwrap().commands(run.last(), run.settings());
    run.act(run.len(), refresh[0].clone()).unwrap();
    run.extend_until(run.last().now() + 10_000);
    assert!(end(&run) >= 4);
    assert_eq!(growth(&run).len(), 1);
}

#[test]
fn a_setting_from_now_on_outlasts_a_slider() {
    let mut run = play(&Failure::NONE.scenario(), latest(), 5_000);
    run.act(run.len(), Command::SetMinInsyncReplicas(PartitionId(0), 1)).unwrap();
    let history = Scenario::parse(&history::write(Failure::NONE.text(), &run).unwrap()).unwrap();
    let replayed = play(&history, latest().with_min_insync_replicas(Some(3)), 0);
    let minimum = |position| replayed.state_at(position).min_insync_replicas(PartitionId(0));
    assert_eq!((minimum(0), minimum(replayed.len())), (3, 1));
}

#[test]
fn a_restarted_producer_writes_again() {
    let mut run = play(&Failure::NONE.scenario(), latest(), 5_000);
    for is_writing in [false, true] {
        for command in Action::CrashOrStart(Node::Producer).commands(run.last(), run.settings()) {
            run.act(run.len(), command).unwrap();
        }
        assert_eq!(run.last().has_traffic(), is_writing);
    }
}

#[test]
fn commands_are_those_of_the_release() {
    let mut text = String::new();
    for release in ["2.1", "2.4", "4.4"] {
        let run = play(
            &Failure::NONE.scenario(),
            Settings::read(&format!("kafka={release}")).unwrap(),
            0,
        );
        let it = Operations { cluster: run.last(), partition: PartitionId(0), lang: Lang::En };
        let all = [
            it.elections().into(),
            it.reassignment(vec![BrokerId(2), BrokerId(1)]),
            it.growth(true),
            it.settings(1).into(),
        ];
        text += &format!("# {}\n{}\n", it.release_note(), it.description().0);
        for operation in all.concat() {
            text += &(operation.shell.unwrap_or(format!("# {}", operation.hint)) + "\n");
        }
    }
    expect_test::expect_file!["operations.txt"].assert_eq(&text);
}

#[test]
fn incidents_hit_the_brokers_that_the_cluster_has() {
    let cluster = shaped(&[Change::Brokers(2), Change::Partitions(2)]).scenario;
    for number in 1..=20 {
        let text = Incidents::default().scenario_on(Some(&cluster), number).to_string();
        let run = play(&Scenario::parse(&text).expect(&text), Settings::NONE, 0);
        assert_eq!((run.last().brokers().len(), run.last().traffic().running().count()), (2, 2));
        assert_eq!(run.deviations().count(), 0, "{text}");
    }
}

#[test]
fn a_producer_that_cannot_start_is_not_called_safe() {
    let cluster = shaped(&[Change::Idempotence(Some(Idempotence::On))]).scenario;
    let (scenarios, settings) =
        (FailureResults::scenarios(Some(&cluster)), Settings::read("acks=1").unwrap());
    let comparison = play_table(&scenarios, settings, settings).unwrap();
    assert!(
        comparison.rows.iter().all(|row| row.cell.outcome.completion == Completion::EndedEarly)
    );
    assert!(comparison.sentence(Lang::En).contains("no write succeeds"));
}

#[test]
fn the_menu_names_a_rack_that_the_quorum_depends_on() {
    for (layout, is_named) in [(SiteLayout::Two, true), (SiteLayout::TieBreaker, false)] {
        let run = play(&shaped(&[Change::Sites(layout)]).scenario, Settings::NONE, 0);
        let hint = shape::controller_racks(run.last(), Lang::En).unwrap();
        assert_eq!(hint.contains("Without zone a"), is_named, "{hint}");
        assert_eq!(shape::decisive_controller_racks(run.last(), Lang::En).is_some(), is_named);
    }
}

fn label(failure: &str, changes: &[Change], settings: &str) -> (FailureResult, CellLabel) {
    let cluster = shaped(changes).scenario;
    let failure = FailureScenario::new(Failure::named(failure).unwrap(), Some(&cluster));
    let cell = failure.play(&Settings::read(settings).unwrap()).unwrap();
    (FailureResult::of(&cell), CellLabel::in_sentences(&cell, Lang::En))
}

#[test]
fn two_replicas_get_no_credit_for_a_failure_that_needs_three() {
    for changes in [&[Change::Brokers(3)][..], &[Change::Brokers(6), Change::Partitions(6)]] {
        let result = |settings| label("disks-die-in-maintenance", changes, settings).0;
        assert_eq!(result("rf=2"), FailureResult::NotApplicable);
        assert_eq!(result("rf=3"), FailureResult::Lost);
    }
}

#[test]
fn a_cell_says_when_the_slow_broker_has_no_replica() {
    let details = |changes: &[Change]| label("slow-broker", changes, "").1.headline;
    assert_eq!(details(&[Change::Brokers(6)]), "No replica is there.");
    assert!(details(&[Change::Brokers(6), Change::Partitions(6)]).starts_with("An ack"));
}

#[test]
fn the_zone_failure_counts_the_zones_with_brokers() {
    for (layout, count) in
        [(SiteLayout::One, "two"), (SiteLayout::TieBreaker, "two"), (SiteLayout::Three, "3")]
    {
        let cluster = shaped(&[Change::Sites(layout)]).scenario;
        let title = FailureScenario::new(Failure::ZONE_LOST, Some(&cluster)).title(Lang::En);
        assert_eq!(title, format!("One of {count} zones lost"));
    }
}

#[test]
fn a_zone_with_the_quorum_returns_under_a_release_with_zookeeper() {
    let (result, _) = label("zone-lost", &[Change::Sites(SiteLayout::Two)], "kafka=2.8");
    assert_eq!(result, FailureResult::Survived);
}

#[test]
fn the_sentence_counts_lost_commits_and_runs_without_a_verdict() {
    let scenarios = FailureResults::scenarios(Some(
        &shaped(&[Change::Brokers(6), Change::Partitions(6)]).scenario,
    ));
    let (usual, two) = (Settings::NONE, Settings::read("rf=2").unwrap());
    let sentence = |own, other| play_table(&scenarios, own, other).unwrap().sentence(Lang::En);
    // The offsets topic shares the replicas that `two-down-disk-dies` stops.
    assert!(sentence(usual, two).contains("Offset commits are lost in 1 failure."));
    // Combined nodes that lose their disks take the quorum with them.
    let scenarios =
        FailureResults::scenarios(Some(&shaped(&[Change::Controllers(3, true)]).scenario));
    let table = play_table(&scenarios, usual, usual).unwrap();
    let open = table
        .rows
        .iter()
        .filter(|it| FailureResult::of(&it.cell) == FailureResult::Undecided)
        .count();
    assert!(
        table
            .survival(Lang::En)
            .ends_with(&format!("There is no verdict for {open} of the failures."))
    );
}

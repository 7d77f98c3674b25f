//! A program written against the crates of `fdaeafd`. It must compile and pass unchanged.
#![allow(deprecated)]

use std::rc::Rc;

use highwater_answers::{Moment, Question, plain, session};
use highwater_before::{PlannedChange, foresee};
use highwater_engine::command::Produce;
use highwater_engine::config::{Controllers, Timings};
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Cluster, Command, PartitionId, Stop};
use highwater_explorer::map::{Fewest, default_card};
use highwater_figure::{Figure, Film, Palette, STYLE};
use highwater_phrase::Lang;
use highwater_protocol::produce::{Acks, admit};
use highwater_protocol::{BrokerId, ErrorCode, Generation};
use highwater_scenario::choices::GroupOverrides;
use highwater_scenario::condition::{Claim, Condition, Polarity};
use highwater_scenario::{
    Action, Expectation, Generations, Held, Overrides, Scenario, ScriptEnd, Statement, Text,
    Timeline, differences, format, library, parse,
};

#[test]
fn a_cluster_is_driven_and_described() {
    assert_eq!(admit(Acks::All, 1, 2), Err(ErrorCode::NotEnoughReplicas));
    let mut cluster = Cluster::start(Overrides::NONE.config(&Scenario::free_play(3, 3))).unwrap();
    let write = Produce {
        name: "m".into(),
        count: 1,
        partition: PartitionId(0),
        acks: Acks::All,
        retries: 0,
        at: None,
        transaction: None,
        key: None,
    };
    let mut events = Vec::new();
    cluster.submit(&Command::Produce(write), &mut events).unwrap();
    cluster.run_until(1_000, &mut events);
    let ledger = cluster.ledger();
    assert_eq!(ledger.batch(ledger.by_name("m").unwrap()).outcome, ProduceOutcome::Acked(40));

    let described = highwater_kafka_text::describe(&cluster);
    let report = foresee(&described, PlannedChange::MinInsyncReplicas(2), None).ok().unwrap();
    assert_eq!(report.partitions[0].0.name, "orders-0");
    assert!(default_card().iter().any(|cell| cell.fewest == Fewest::Faults(2)));
}

#[test]
fn a_scenario_is_built_from_values() {
    let claim = Claim::Leader(PartitionId(0), Some(BrokerId(1)));
    let elected = Condition { polarity: Polarity::Is, claim };
    let actions = [
        Action::Say(Text { ko: None, en: Some("Hello".into()) }),
        Action::Command(Command::Stop(BrokerId(0), Stop::Crash)),
        Action::Until(elected.clone()),
        Action::Expect(elected.clone()),
    ];
    let under = Overrides {
        generation: None,
        brokers: None,
        replication_factor: None,
        min_insync_replicas: None,
        unclean: None,
        acks: None,
        group: GroupOverrides::NONE,
        replica_lag_time_max: None,
    };
    let statement = |action| Statement { line: 1, generations: Generations::ALL, under, action };
    let scenario = Scenario {
        slug: "mine".into(),
        title: Text::default(),
        about: Text::default(),
        contrast: None,
        generation: Generation::Elr,
        brokers: vec![BrokerId(0), BrokerId(1)],
        controllers: Controllers::One,
        placement: None,
        timings: Timings::defaults(),
        topics: Scenario::free_play(2, 2).topics,
        group: None,
        preloads: Vec::new(),
        script: actions.map(statement).into(),
    };
    assert_eq!(parse(&format(&scenario)).unwrap().script[1].action, scenario.script[1].action);
    let run = Timeline::play(Rc::new(scenario), under).unwrap();
    assert_eq!(*run.script_end(), ScriptEnd::Finished);
    assert_eq!(run.narration_at(0).map(Text::english), Some("Hello"));
    let found = Some(elected.clone());
    let expected = Expectation { line: 1, condition: elected, held: Held::Yes, found };
    assert_eq!(run.expectations(), [expected]);
}

#[test]
fn the_library_is_played_explained_and_drawn() {
    let figure = Figure::open(&library::text("two-crashes").unwrap(), Overrides::NONE).unwrap();
    let (take, other) = (figure.take().unwrap(), figure.other().unwrap());
    assert!(take.is_whole() && take.scenes().iter().any(|scene| scene.is_loss));
    assert!(!differences(take.timeline(), other.timeline()).is_empty());
    let film = Film { figure: &figure, lang: Lang::Ko, theme: Palette::Dark, style: STYLE };
    assert!(film.still(1).unwrap().contains("<svg"));

    let timeline = take.timeline();
    let moment = Moment { timeline, position: timeline.len(), lang: Lang::En };
    let answer = session::answer(moment, &Question::Record("m2".into())).unwrap();
    assert!(plain::write(&answer).contains("lost"));
}

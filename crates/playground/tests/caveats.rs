//! What stands beside the score, the table, the grid and the stress test.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_assessment::changed::Change;
use highwater_messages::Lang::En;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::ClusterChange;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::label::CellLabel;
use highwater_trials::caveats;
use highwater_trials::comparison::{FailureResults, baseline};
use highwater_trials::stress::{Incidents, Request};

use crate::tradeoffs::play_table;

fn play(lines: &str, settings: &str) -> Timeline {
    let text = format!(
        "scenario s\ncluster kafka=4.4 brokers=3\ntopic t rf=3 min.insync.replicas=2\n{}",
        lines.replace("; ", "\n")
    );
    Timeline::run(Rc::new(Scenario::parse(&text).unwrap()), Settings::read(settings).unwrap())
        .unwrap()
}

fn cluster(change: ClusterChange) -> Scenario {
    let latest = Settings::read("kafka=4.4").unwrap();
    Failure::NONE.scenario().on_changed_cluster(Some(change), &latest).unwrap().scenario
}

#[test]
fn only_a_producer_without_idempotence_duplicates_and_reorders() {
    let harms = |idempotence| {
        let run = play(
            &format!(
                "idempotence {idempotence}; traffic 1/s; wait 5s; cut 0 1,2; wait 40s; heal 0 1,2; wait 25s"
            ),
            "",
        );
        caveats::retry_harms(run.last(), run.outcome().duplicated, En)
    };
    assert_eq!(harms("on"), Vec::<String>::new());
    let harms = harms("off");
    assert!(
        matches!(&harms[..], [a, b] if a.ends_with("duplicated") && b.ends_with("out of order")),
        "{harms:?}"
    );
}

#[test]
fn the_table_names_a_producer_and_brokers_that_its_headings_do_not() {
    let below = |change| {
        let scenarios = FailureResults::scenarios(Some(&cluster(change)));
        let table = play_table(&scenarios, Settings::NONE, baseline(&Settings::NONE)).unwrap();
        let crash = CellLabel::in_sentences(&table.rows[0].cell, En);
        (caveats::of_table(&table, En).join(" "), crash.details.join(" "))
    };
    let (text, cell) = below(ClusterChange::Retries(Some(0)));
    assert!(text.contains("(retries=0)") && cell.contains("unknown"), "{text} {cell}");
    assert!(below(ClusterChange::Brokers(1)).0.contains("adds brokers for its 3 replicas"));
    assert_eq!(below(ClusterChange::Brokers(4)), (String::new(), String::new()));
}

#[test]
fn the_grid_says_what_its_rows_do_not_decide() {
    let run = play("traffic 1/s; wait 5s; set t min.insync.replicas=1 always; wait 5s", "");
    assert_eq!(
        caveats::of_grid(&run, &[], En),
        ["From 5 s on, every cell has min.insync.replicas=1, because this run sets it."]
    );
    let failure =
        Failure::named("last-copy-dies").unwrap().on(&cluster(ClusterChange::Consumers(2)));
    let run = Timeline::run(Rc::new(failure), Settings::NONE).unwrap();
    assert!(
        caveats::of_grid(&run, &[Assessment::of(&run)], En)[0]
            .contains("replication factor 3 and minimum 1")
    );
}

#[test]
fn a_client_is_named_with_the_acks_that_it_brings() {
    let [java, sarama] = ["", "client=sarama"].map(|it| play("traffic 1/s; wait 5s", it));
    let headline = Change::new(&java, &sarama).headline(En);
    assert!(headline.contains("client=sarama") && headline.contains("acks=1"), "{headline}");
}

#[test]
fn a_backlog_is_not_reported_as_a_harm() {
    let lines = "group t consumers=1 each=2s auto.offset.reset=earliest; traffic 2/s; wait 30s";
    let headline = Change::new(&play(lines, ""), &play(lines, "min=3")).headline(En);
    assert!(headline.ends_with("No record is lost."), "{headline}");
}

#[test]
fn the_stress_test_explains_why_one_replica_can_look_safest() {
    let caveat = |settings: &str| {
        let trials = |at| {
            let cluster = Some(cluster(ClusterChange::Brokers(3)).to_string());
            let request = Request {
                incidents: Incidents::default(),
                numbers: 1..101,
                positions: vec![at],
                settings: settings.into(),
                cluster,
            };
            request.run().unwrap().concat()
        };
        caveats::of_stress(trials, false, En)
    };
    assert_eq!(caveat(""), None);
    assert!(caveat("acks=1").is_some_and(|it| it.contains("its whole log can go")));
}

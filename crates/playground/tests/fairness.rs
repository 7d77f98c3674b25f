//! The compared failures are the same test for every setting.

use std::rc::Rc;

use highwater_engine::{Command, Node, PartitionId};
use highwater_messages::Lang::En;
use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::own_cluster::{ClusterChange, SiteLayout};
use highwater_scenario::recording::FrameCause;
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::label::{CellLabel, Severity};
use highwater_trials::comparison::{FailureResults, baseline};

use crate::tradeoffs::play_table;

fn settings(text: &str) -> Settings {
    Settings::read(&format!("kafka=4.4&{text}")).unwrap()
}

/// When each broker fails.
fn faults(run: &Timeline) -> Vec<(Millis, BrokerId)> {
    let faults = run.frames().filter_map(|frame| {
        let FrameCause::Command(command) = &frame.cause else { return None };
        match **command {
            Command::Stop(id, _)
            | Command::Slow(id, 1..)
            | Command::CutLink(Node::Broker(id), Node::Controller) => Some((frame.at, id)),
            _ => None,
        }
    });
    faults.collect()
}

#[test]
fn the_same_machines_fail_at_the_same_times_and_one_has_the_only_replica() {
    for layout in [SiteLayout::One, SiteLayout::Two, SiteLayout::Three] {
        let change = Some(ClusterChange::Sites(layout));
        let cluster = Failure::NONE
            .scenario()
            .on_changed_cluster(change, &settings("brokers=6"))
            .unwrap()
            .scenario;
        for failure in Failure::COMPARED {
            let (scenario, case) =
                (Rc::new(failure.on(&cluster)), format!("{} {layout:?}", failure.name));
            let play = |text| Timeline::run(Rc::clone(&scenario), settings(text)).unwrap();
            let single = play("rf=1&min=1");
            let (hit, replica) =
                (faults(&single), single.last().registration(PartitionId(0)).unwrap().replicas[0]);
            assert!(hit.iter().any(|(_, id)| *id == replica), "{case}");
            let hits_one = hit.iter().all(|(_, id)| *id == replica);
            assert_eq!(hits_one, failure.class() == FailureClass::Everyday, "{case}");
            if (*failure, layout) == (Failure::ZONE_LOST, SiteLayout::Two) {
                assert!(
                    scenario.to_string().contains("stop rack:a"),
                    "the rack with the quorum's majority"
                );
            }
            for text in ["rf=2", "min=3", "rf=4&unclean=on", "rf=5&acks=1"] {
                assert_eq!(faults(&play(text)), hit, "{case} {text}");
            }
        }
    }
}

fn labels(text: &str) -> Vec<CellLabel> {
    let (scenarios, own) = (FailureResults::scenarios(None), settings(text));
    let table = play_table(&scenarios, own, baseline(&own)).unwrap();
    table.rows.iter().map(|row| CellLabel::in_sentences(&row.cell, En)).collect()
}

#[test]
fn one_replica_looks_worse_than_three() {
    let [one, three] = ["rf=1&min=1", ""].map(labels);
    let green =
        |labels: &[CellLabel]| labels.iter().filter(|it| it.severity == Severity::Good).count();
    assert!(green(&one) < green(&three));
    // The broker is down for 15 s in the crash, and for longer than `delivery.timeout.ms` in the maintenance.
    assert_eq!(
        [0, 1, 2].map(|row| &*one[row].headline),
        [
            "Writes stop until broker 0 returns.",
            "The whole log is lost.",
            "Writes stop until broker 0 returns."
        ]
    );
    assert_eq!(
        one[10].headline, "3 acknowledged records are lost.",
        "a power cut takes only what is not on disk"
    );
}

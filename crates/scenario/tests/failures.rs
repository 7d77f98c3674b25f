//! A failure can be combined with any cluster.

use std::rc::Rc;

use highwater_protocol::BrokerId;
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{ScriptEnd, Timeline};

const CLUSTERS: [&str; 4] = [
    "scenario one\ncluster brokers=1 generation=kip279\ntopic t rf=1",
    "# A comment first.\nscenario ids\ncluster brokers=1001,1002,1003 broker.rack=west,east,north generation=strict\n\
     topic t rf=3 min.insync.replicas=2\nproduce unrelated",
    "scenario wide\ncluster brokers=4 controllers=3 generation=elr\ntopic a partitions=3 rf=3\ntopic b rf=2",
    "scenario grouped\ncluster brokers=3 generation=elr\ntopic t rf=3 min.insync.replicas=2\ngroup t consumers=1",
];

#[test]
fn every_failure_plays_on_every_cluster_as_a_value_and_as_a_text() {
    for cluster in CLUSTERS.map(|text| Scenario::parse(text).unwrap()) {
        for failure in Failure::all() {
            let scenario = failure.on(&cluster);
            let text = scenario.to_string();
            let runs = [scenario, Scenario::parse(&text).expect(&text)]
                .map(|it| Timeline::run(Rc::new(it), Settings::NONE).unwrap());
            assert_eq!(*runs[0].script_end(), ScriptEnd::Finished, "{text}");
            assert_eq!(runs[0].fingerprint(), runs[1].fingerprint(), "{text}");
            assert_eq!(runs[0].last().config().brokers, cluster.brokers(), "{text}");
            assert!(!text.contains("unrelated"));
        }
    }
}

#[test]
fn the_zone_that_fails_is_that_of_the_first_broker() {
    let scenario = Failure::named("zone-lost").unwrap().on(&Scenario::parse(CLUSTERS[1]).unwrap());
    assert!(scenario.to_string().contains("stop rack:west power-cut"));
    let run = Timeline::run(Rc::new(scenario), Settings::NONE).unwrap();
    let state = run.state_at(run.position_at(10_000));
    assert_eq!(
        [0, 1, 2].map(|id| state.broker(BrokerId(id)).unwrap().is_up()),
        [false, true, true]
    );
}

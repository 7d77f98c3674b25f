//! The scenarios of findings, as the playground plays them.

use std::rc::Rc;

use highwater_cluster_check::cluster::{Effect, Question};
use highwater_messages::Lang;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{ScriptEnd, Timeline};
use serde_json::json;

use super::{analysis, topic};

#[test]
fn every_finding_plays_at_every_slider_position() {
    let text = topic("a", 2, &["104,106,102/104,102", "106,102,104/106,102,104"])
        + &topic("b", 1, &["102/102"]);
    let plan = r#"{"partitions":[{"topic":"a","partition":1,"replicas":[106,102]}]}"#;
    let analysis =
        analysis(&text, json!({"racks": "102,104=x 106=y", "plan": plan, "elr": true, "controllers": [102, 104, 106]})).unwrap();
    let findings = analysis.report(Lang::En).findings;
    assert!(findings.len() > 8);
    for index in 0..findings.len() {
        let script = analysis.scenario(index, Lang::En).unwrap();
        let scenario = Rc::new(Scenario::parse(&script).unwrap());
        for (factor, minimum) in
            (1..=5).flat_map(|factor| (1..=factor).map(move |minimum| (factor, minimum)))
        {
            let settings = Settings::NONE
                .with_replication_factor(Some(factor))
                .with_min_insync_replicas(Some(minimum));
            let run = Timeline::run(scenario.clone(), settings).unwrap();
            assert_eq!(*run.script_end(), ScriptEnd::Finished, "{factor}/{minimum}\n{script}");
        }
    }
}

/// Otherwise the fault would miss the only replica at replication factor 1, which would look safe.
#[test]
fn a_restart_is_played_on_the_leader() {
    let analysis = analysis(&topic("a", 2, &["104,102/104,102"]), json!({})).unwrap();
    let finding = &analysis.report(Lang::En).findings[0];
    assert_eq!((finding.question, &finding.brokers[..]), (Question::Restart, &[102, 104][..]));
    assert!(analysis.scenario(0, Lang::En).unwrap().contains("stop 104 clean"));
}

#[test]
fn a_state_that_cannot_be_recreated_opens_and_says_so() {
    let text = topic("a", 2, &["7,8,9/8,9"]).replace("Leader: 8", "Leader: 7");
    let analysis = analysis(&text, json!({})).unwrap();
    assert_eq!(analysis.report(Lang::En).findings[0].effect, Effect::Unknown);
    let script = analysis.scenario(0, Lang::En).unwrap();
    assert!(
        script.contains("could not be recreated") && script.contains("a-0 = 7,8,9"),
        "{script}"
    );
    assert!(Timeline::run(Rc::new(Scenario::parse(&script).unwrap()), Settings::NONE).is_ok());
}

#[test]
fn racks_stay_apart_whatever_their_names() {
    for (racks, expected) in
        [("1=서울 2=부산", "broker.rack=r2,r1\n"), ("1=/dc/a 2=b_1", "broker.rack=/dc/a,b_1\n")]
    {
        let analysis = analysis(&topic("a", 2, &["1,2/1,2"]), json!({"racks": racks})).unwrap();
        let script = analysis.scenario(0, Lang::En).unwrap();
        assert!(script.contains(expected) && Scenario::parse(&script).is_ok(), "{script}");
    }
}

//! Finalizing an upgrade under Operate, and the cause of a loss that follows from it.

use std::rc::Rc;

use highwater_engine::PartitionId;
use highwater_messages::{Lang, Locale};
use highwater_playground::operations::Operations;
use highwater_scenario::{Settings, Timeline, library};
use highwater_storyboard::result::RunResult;

#[test]
fn operate_warns_before_finalizing_and_offers_the_precaution() {
    let scenario = library::scenario("finalize-lowers-minimum").unwrap();
    let run = Timeline::run(Rc::new(scenario), Settings::NONE).unwrap();
    let [before, after] = [0, run.len()].map(|position| {
        Operations { cluster: &run.state_at(position), partition: PartitionId(0), lang: Lang::En }
            .finalization()
    });
    assert!(
        before[0]
            .shell
            .as_ref()
            .unwrap()
            .ends_with("--entity-default --add-config min.insync.replicas=2")
    );
    assert!(before[1].shell.as_ref().unwrap().ends_with("upgrade --release-version 4.4"));
    assert!(before[1].hint.contains("from 2 to 1") && before[1].action.is_some());
    assert_eq!((after.len(), &after[0].action), (1, &None));
    assert_eq!(run.mixed_controls()[0].1, [2, 1]);
}

#[test]
fn the_cause_names_the_lowered_minimum() {
    let scenario = library::scenario("finalize-lowers-minimum").unwrap();
    let run = Timeline::run(Rc::new(scenario), Settings::NONE).unwrap();
    let text = RunResult::of(&run).unwrap().cause_sentence(&Locale::of(Lang::En, run.last()));
    assert!(text.contains("lowered the minimum from 2 to 1, so the leader accepted m3"), "{text}");
}

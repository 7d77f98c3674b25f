//! Finds the rules behind a difference. They are changed one at a time, in the order of their releases, and bisection finds
//! the steps at which the result changes.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::Rule;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;

use super::path::Step;

/// One failure on the way from one release to another.
pub(super) struct Trial<'a> {
    pub(super) scenario: &'a Scenario,
    pub(super) settings: Settings,
    pub(super) from: KafkaVersion,
}

impl Trial<'_> {
    pub(super) fn play(&self, kafka: KafkaVersion) -> Option<Assessment> {
        let scenario = Rc::new(self.scenario.clone().with_kafka(kafka));
        Assessment::play(&scenario, self.settings.without_defaults(&scenario)).ok()
    }

    fn play_after(&self, steps: &[Step]) -> Option<Assessment> {
        let change =
            |kafka: KafkaVersion, step: &Step| kafka.with_rule(step.rule, !kafka.has(step.rule));
        self.play(steps.iter().fold(self.from, change))
    }

    /// The rules that change the result, given the outcomes before and after all steps.
    fn bisect(
        &self,
        steps: &[Step],
        (before, after): (Assessment, Assessment),
        differ: &dyn Fn(&Assessment, &Assessment) -> bool,
    ) -> Vec<Rule> {
        let mut causes = Vec::new();
        let mut ranges = vec![((0_usize, before), (steps.len(), after))];
        while let Some((low, high)) = ranges.pop() {
            let middle = low.0.midpoint(high.0);
            if !differ(&low.1, &high.1) {
                continue;
            } else if middle == low.0 {
                causes.extend(steps.get(low.0).map(|step| step.rule));
            } else if let Some(outcome) = self.play_after(&steps[..middle]) {
                ranges.extend([((middle, outcome), high), (low, (middle, outcome))]);
            }
        }
        causes
    }

    /// The same without a rule that a later one makes unnecessary, or a reader would rely on it.
    pub(super) fn causes(
        &self,
        steps: &[Step],
        (before, after): (Assessment, Assessment),
        differ: &dyn Fn(&Assessment, &Assessment) -> bool,
    ) -> Vec<Rule> {
        let causes = self.bisect(steps, (before, after), differ);
        // The rules of one mode don't work in the other.
        for rule in causes.iter().filter(|rule| **rule != Rule::ZooKeeper) {
            let rest: Vec<Step> = steps.iter().copied().filter(|it| it.rule != *rule).collect();
            if let Some(outcome) = self.play_after(&rest).filter(|it| !differ(it, &after)) {
                return self.causes(&rest, (before, outcome), differ);
            }
        }
        causes
    }
}

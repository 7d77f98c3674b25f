//! Collects the failing seeds of a test, so that one run shows every kind of failure.

use std::collections::BTreeMap;

use super::case::Case;

#[derive(Default)]
pub(super) struct Failures {
    seeds: BTreeMap<String, Vec<usize>>,
    /// The first failure of each kind.
    examples: Vec<String>,
}

impl Failures {
    pub(super) fn add(&mut self, case: &Case, problem: &str, details: &str) {
        let group = format!("{:?}, {:?}: {problem}", case.fault, case.question);
        if !self.seeds.contains_key(&group) {
            self.examples.push(format!("Seed {} ({group})\n{details}", case.seed));
        }
        self.seeds.entry(group).or_default().push(case.seed);
    }

    #[track_caller]
    pub(super) fn assert_none(&self) {
        let groups = self.seeds.iter().map(|(group, seeds)| format!("{group}: seeds {seeds:?}\n"));
        let (groups, examples) = (String::from_iter(groups), self.examples.join("\n"));
        assert!(
            groups.is_empty(),
            "{groups}\nGENERATED_SEEDS=7..8 runs only seed 7.\n\n{examples}"
        );
    }
}

//! Asks My cluster, and keeps the parts of its answer that have no wording.

use std::collections::BTreeSet;
use std::fmt;

use highwater_cluster_check::cluster::{CopyEstimate, Options, Risk};
use highwater_cluster_check::files::Input;
use highwater_cluster_check::inputs::{Checked, check};
use highwater_cluster_input::paste::inventory::Inventory;
use highwater_messages::Lang;
use serde_json::Value;

#[derive(Clone)]
pub(super) struct Request {
    /// The name and the text of each file.
    pub(super) files: Vec<(&'static str, String)>,
    pub(super) options: Value,
}

#[derive(Default, Debug)]
pub(super) struct Answer {
    pub(super) is_refused: bool,
    pub(super) passes: bool,
    pub(super) safe_restarts: BTreeSet<u32>,
    pub(super) copy: Option<CopyEstimate>,
    pub(super) generations: Vec<String>,
    /// The headline, or why the input was refused. It appears only in the messages of failures.
    pub(super) headline: String,
}

impl Request {
    pub(super) fn ask(&self) -> Answer {
        self.ask_with_inventory().0
    }

    pub(super) fn ask_with_inventory(&self) -> (Answer, Inventory) {
        let inputs = Vec::from_iter(self.files.iter().map(|(name, text)| Input::new(name, text)));
        let mut options: Options = serde_json::from_value(self.options.clone()).expect("options");
        // A generated cluster has no consumer group, and so no offsets topic.
        options.has_all_topics = true;
        let refused = |headline| {
            (Answer { is_refused: true, headline, ..Answer::default() }, Inventory::default())
        };
        let analysis = match check(&inputs, &options, Lang::En, &mut |_| {}) {
            Ok(Checked::Topics { analysis: Ok(analysis), .. }) => analysis,
            Ok(Checked::Topics { analysis: Err(refusal), .. }) => {
                return refused(refusal.error.say(Lang::En));
            }
            Ok(Checked::Files(_)) => return refused("No topics were read.".to_owned()),
            Err(error) => return refused(error.to_string()),
        };
        let report = analysis.report(Lang::En);
        let safe = report.brokers.iter().filter(|broker| broker.restart == Risk::Safe);
        let answer = Answer {
            is_refused: false,
            passes: report.passes,
            safe_restarts: safe.map(|broker| broker.id).collect(),
            copy: report.copy,
            generations: report.generations,
            headline: report.headline,
        };
        (answer, analysis.inventory().clone())
    }
}

impl Answer {
    pub(super) fn min_seconds(&self) -> Option<u64> {
        self.copy.as_ref()?.min_seconds
    }

    pub(super) fn max_seconds(&self) -> Option<u64> {
        self.copy.as_ref()?.max_seconds
    }
}

impl fmt::Display for Request {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (name, text) in &self.files {
            writeln!(formatter, "--- {name}\n{}", text.trim_end())?;
        }
        writeln!(formatter, "--- options\n{}", self.options)
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Answer { passes, safe_restarts, copy, headline, .. } = self;
        writeln!(formatter, "--- answer\n{headline}")?;
        writeln!(formatter, "passes: {passes}, safe restarts: {safe_restarts:?}, copy: {copy:?}")
    }
}

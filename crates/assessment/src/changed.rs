//! What a change of settings did: a headline, and the differences in detail.

mod cluster;
mod settings;

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_engine::config::ClusterConfig;
use highwater_messages::difference::{AnswerWord, DifferenceWord, EndWord, FateWord};
use highwater_messages::{Label, Lang, Locale, assessment as words};
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerSet};
use highwater_scenario::condition::Condition;
use highwater_scenario::differences::{BatchFate, ProduceAnswer as Told};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Difference, ScriptEnd, Settings, Setup, Timeline, differences};

use crate::assessment::Assessment;
use crate::comparison::Comparison;
use crate::document::{Answer, Block};
use crate::moment::Moment;
pub use settings::{differing_settings, long_differences, short_differences};

/// The most details that are listed.
const DETAILS_MAX: usize = 5;

/// Two runs of one script: their comparison, their settings, and how their last states differ.
#[derive(Debug)]
pub struct Change {
    pub comparison: Comparison,
    before: Setup,
    now: Setup,
    mixed: [settings::Mixed; 2],
    differences: Vec<Difference>,
}

impl Change {
    /// Compares the ends of two runs.
    #[must_use]
    pub fn new(before: &Timeline, now: &Timeline) -> Change {
        Change {
            comparison: Comparison::of_runs(before, now),
            before: Setup::of(before),
            now: Setup::of(now),
            mixed: [before, now].map(Timeline::mixed_controls),
            // While traffic goes on, the last state depends on how far the run was played.
            differences: if now.is_live() { Vec::new() } else { differences(before, now) },
        }
    }

    /// Which settings differ, with every gain and cost.
    #[must_use]
    pub fn headline(&self, lang: Lang) -> String {
        let settings = long_differences(&self.before, &self.now, lang);
        words::with_settings(lang, settings, self.comparison.sentences(lang))
    }

    /// The values of the settings that differ, before and now.
    #[must_use]
    pub fn settings(&self, lang: Lang) -> [String; 2] {
        let with_acks = |setup: &Setup, run: &Assessment| {
            setup.with(setup.settings.with_acks(Some(run.setup.acks)))
        };
        let before = (&with_acks(&self.before, &self.comparison.before), &self.mixed[0]);
        let now = (&with_acks(&self.now, &self.comparison.now), &self.mixed[1]);
        [(now, before), (before, now)]
            .map(|(other, own)| settings::short_settings(other, own, lang))
    }

    /// How the last states differ, the most important difference first.
    #[must_use]
    pub fn details(&self, lang: Lang) -> Vec<String> {
        let Setup { scenario, settings } = &self.now;
        let (locale, config) = (Locale::new(lang, scenario.node_ids()), settings.config(scenario));
        let shown = self.differences.iter().take(DETAILS_MAX);
        shown.map(|it| difference(it, scenario, &config, &locale)).collect()
    }
}

/// The details of a [`Change`] as an answer. `None` for settings that don't fit the script.
pub fn since(moment: Moment<'_>, before: Settings) -> Option<Answer> {
    let before = Timeline::run_to_end(Rc::clone(moment.timeline.model()), before).ok()?;
    let change = Change::new(&before, moment.timeline);
    let mut lines = change.details(moment.lang);
    if moment.timeline.is_live() {
        lines.push(change.headline(moment.lang));
    } else if lines.is_empty() {
        lines.push(Label::NoDifference.text(moment.lang).to_owned());
    }
    let blocks = lines.iter().map(|line| Block::Text(line.as_str().into())).collect();
    let title = Label::Difference.text(moment.lang).to_owned();
    Some(Answer { title, blocks, ..Answer::default() })
}

/// How a script ended, with its own words.
pub(crate) fn ended(end: &ScriptEnd, scenario: &Scenario, lang: Lang) -> EndWord {
    script_end(end, &Locale::new(lang, scenario.node_ids()), |_, condition| {
        scenario.format_condition(condition)
    })
}

/// How a script ended; `text` writes the condition of a line that was never fulfilled.
#[must_use]
pub fn script_end(
    end: &ScriptEnd,
    locale: &Locale,
    text: impl Fn(u32, &Condition) -> String,
) -> EndWord {
    match end {
        ScriptEnd::Finished => EndWord::Finished,
        ScriptEnd::Stuck { line, condition } => EndWord::Stuck(*line, text(*line, condition)),
        ScriptEnd::Stopped { line, condition } => EndWord::Stopped(*line, text(*line, condition)),
        ScriptEnd::Refused { line, refusal: why } => EndWord::Refused(*line, locale.refusal(why)),
        ScriptEnd::TooLong { line } => EndWord::TooLong(*line),
    }
}

/// A difference in a sentence.
fn difference(
    difference: &Difference,
    scenario: &Scenario,
    config: &ClusterConfig,
    locale: &Locale,
) -> String {
    let name = |id| config.partition_name(id);
    let broker = |id: Option<BrokerId>| id.map(|id| id.0);
    match difference {
        Difference::End(change) => {
            DifferenceWord::End(ended(&change.after, scenario, locale.lang)).localize(locale)
        }
        Difference::Fate(name, change) => {
            let (before, after) = (fate(change.before), fate(change.after));
            DifferenceWord::Fate { name, before, after }.localize(locale)
        }
        Difference::Answer(name, change) => {
            let (before, after) = (answer(change.before), answer(change.after));
            DifferenceWord::Answer { name, before, after }.localize(locale)
        }
        Difference::Leader(id, change) => {
            let (before, after) = (broker(change.before), broker(change.after));
            DifferenceWord::Leader { partition: &name(*id), before, after }.localize(locale)
        }
        Difference::LeaderEpoch(id, change) => {
            let (before, after) = (change.before.0, change.after.0);
            DifferenceWord::Epoch { partition: &name(*id), before, after }.localize(locale)
        }
        Difference::Isr(id, change) => {
            let (before, after) = (members(change.before), members(change.after));
            let partition = &name(*id);
            DifferenceWord::Isr { partition, before: &before, after: &after }.localize(locale)
        }
        Difference::LogEnd(_, id, change) => {
            let (before, after) = (change.before.map(|o| o.0), change.after.map(|o| o.0));
            DifferenceWord::LogEnd { broker: id.0, before, after }.localize(locale)
        }
        Difference::HighWatermark(_, id, change) => {
            let (before, after) = (change.before.map(|o| o.0), change.after.map(|o| o.0));
            DifferenceWord::HighWatermark { broker: id.0, before, after }.localize(locale)
        }
        Difference::Consumed(change) => {
            let (before, after) = (change.before.map(|o| o.0), change.after.map(|o| o.0));
            DifferenceWord::Consumed { before, after }.localize(locale)
        }
        Difference::Verdicts(change) => {
            DifferenceWord::Verdicts { before: change.before, after: change.after }.localize(locale)
        }
        Difference::UncleanElections(change) => {
            DifferenceWord::Unclean { before: change.before, after: change.after }.localize(locale)
        }
    }
}

fn members(set: BrokerSet) -> Vec<u8> {
    set.iter().map(|id| id.0).collect()
}

/// Where the batch of this name is in a state.
pub(crate) fn fate_in(cluster: &Cluster, name: &Rc<str>) -> FateWord {
    let partition = cluster.ledger().by_name(name).map(|id| cluster.ledger().batch(id).partition);
    let inactive_leader =
        partition.filter(|id| cluster.acting_leader(*id).is_none()).and_then(|id| {
            Some(cluster.registration(id)?.leader.filter(|_| !cluster.is_forgotten(id)))
        });
    match (differences::fate(cluster, name), inactive_leader) {
        (BatchFate::Elsewhere, Some(Some(_))) => FateWord::LeaderDown,
        (BatchFate::Elsewhere, Some(None)) => FateWord::NoLeader,
        (found, _) => fate(found),
    }
}

/// What its producer has been told there.
#[must_use]
pub fn answer_in(cluster: &Cluster, name: &str) -> AnswerWord {
    let acks = cluster.ledger().by_name(name).map(|id| cluster.ledger().batch(id).acks);
    match differences::answer(cluster, name) {
        Told::Acked if acks == Some(Acks::None) => AnswerWord::Sent,
        told => answer(told),
    }
}

/// What became of a batch.
pub(crate) fn fate(fate: BatchFate) -> FateWord {
    match fate {
        BatchFate::Kept => FateWord::Kept,
        BatchFate::Lost => FateWord::Lost,
        BatchFate::Elsewhere => FateWord::Elsewhere,
        BatchFate::Absent => FateWord::Absent,
    }
}

/// What the producer was told of a batch.
pub(crate) fn answer(answer: Told) -> AnswerWord {
    match answer {
        Told::NotSent => AnswerWord::NotSent,
        Told::Pending => AnswerWord::Pending,
        Told::Acked => AnswerWord::Acked,
        Told::Refused(error) => AnswerWord::Refused(error.name()),
        Told::Unknown(error) => AnswerWord::Unknown(error.name()),
    }
}

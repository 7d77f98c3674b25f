//! What changes between two releases: every failure under both, and the rules that make the difference.
//!
//! Where two results differ, the rules are changed one at a time, in the order of their releases. Bisection finds the
//! steps at which the result changes.

mod path;

use std::rc::Rc;

use highwater_phrase::{Lang, releases as words};
use highwater_protocol::KafkaVersion;
use highwater_protocol::lag::Millis;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::timeline::Summary;
use highwater_scenario::{RunOutcome, Settings};

use crate::changed::headline;
use crate::document::{Answer, Block, Line};
use path::Step;

/// Times that differ by less count as the same: a backoff or a heartbeat can account for that.
const NOTICEABLE_MS: Millis = 2_000;

/// The playground's failures under two releases, and the rules that differ. Both versions are releases.
#[must_use]
pub fn upgrade(from: KafkaVersion, to: KafkaVersion, settings: &Settings, lang: Lang) -> Answer {
    let (steps, settings) = (path::steps(from, to), settings.without_version());
    let (mut rows, mut decisive) = (Vec::new(), Vec::new());
    let failures = || Failure::COMPARED.iter().chain(Failure::OTHERS);
    for failure in failures() {
        let scenario = failure.scenario();
        let trial = Trial { scenario: &scenario, settings, steps: &steps };
        let (Some(before), Some(after)) = (trial.play(from), trial.play(to)) else { continue };
        if !differ(&before, &after) {
            continue;
        }
        let mut causes = Vec::new();
        trial.bisect((0, before), (steps.len(), after), &mut causes);
        let [old, new] = [from, to].map(|kafka| settings.with_kafka(kafka));
        let cause = causes
            .iter()
            .map(|step| words::change(lang, step.rule, to.has(step.rule)))
            .collect::<Vec<_>>();
        let title = lang.pick(scenario.title().korean(), scenario.title().english());
        let mut result = headline(&scenario, (&old, &before), (&new, &after), lang);
        // The headline has only the new loss, which would read as the upgrade's doing.
        if before.lost > 0 {
            result = words::with_old_loss(lang, result, from.label(), before.lost);
        }
        let cause = if cause.is_empty() { words::several_changes(lang) } else { cause.join(" ") };
        rows.push(Block::Text(Line::text(format!(
            "{title}: {}",
            words::with_cause(lang, result, cause)
        ))));
        decisive.extend(causes);
    }
    let (decisive, others): (Vec<Step>, Vec<Step>) =
        steps.iter().partition(|step| decisive.contains(step));
    let mut blocks =
        vec![Block::Text(Line::text(words::summary(lang, rows.len(), failures().count())))];
    blocks.extend(rows);
    for (name, steps) in
        [(words::decisive_rules(lang), decisive), (words::other_rules(lang), others)]
    {
        if !steps.is_empty() {
            blocks.extend([Block::Heading(name), rules(&steps, to, lang)]);
        }
    }
    blocks.push(Block::Note(Line::text(words::scope(lang))));
    Answer { title: words::title(lang, from.label(), to.label()), blocks, endangered: Vec::new() }
}

/// Each rule under the release that changes it, with its source.
fn rules(steps: &[Step], to: KafkaVersion, lang: Lang) -> Block {
    let term = |step: &Step| {
        let change = words::change(lang, step.rule, to.has(step.rule));
        (step.release.label(), Line::text(format!("{change} ({})", step.rule.source())))
    };
    Block::Terms(steps.iter().map(term).collect())
}

/// One failure on the way between two releases.
struct Trial<'a> {
    scenario: &'a Scenario,
    settings: Settings,
    steps: &'a [Step],
}

impl Trial<'_> {
    fn play(&self, kafka: KafkaVersion) -> Option<RunOutcome> {
        let scenario = Rc::new(self.scenario.clone().with_kafka(kafka));
        Some(Summary::play(&scenario, self.settings.without_defaults(&scenario)).ok()?.outcome)
    }

    /// Adds the steps that change the result, between two numbers of steps whose results are known.
    fn bisect(&self, low: (usize, RunOutcome), high: (usize, RunOutcome), causes: &mut Vec<Step>) {
        if !differ(&low.1, &high.1) {
            return;
        }
        let middle = low.0.midpoint(high.0);
        if middle == low.0 {
            causes.extend(self.steps.get(low.0));
        } else if let Some(outcome) = self.play(self.steps[middle - 1].rules) {
            self.bisect(low, (middle, outcome), causes);
            self.bisect((middle, outcome), high, causes);
        }
    }
}

/// Whether an operator would notice the difference. Any loss counts, and so does a count that changes by a quarter.
fn differ(a: &RunOutcome, b: &RunOutcome) -> bool {
    let counts = [
        (a.lost, b.lost),
        (a.rejected, b.rejected),
        (a.unknown, b.unknown),
        (a.duplicated, b.duplicated),
    ];
    let times = [(a.without_writes, b.without_writes), (a.without_reads, b.without_reads)];
    counts.into_iter().any(|(a, b)| 4 * a.abs_diff(b) > a.max(b))
        || times.into_iter().any(|(a, b)| a.abs_diff(b) >= NOTICEABLE_MS)
        || (a.diverged, a.ends_without_leader) != (b.diverged, b.ends_without_leader)
}

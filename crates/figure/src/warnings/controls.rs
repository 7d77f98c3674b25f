//! Moves each control as a reader would, and compares the two runs.

use std::ops::RangeInclusive;
use std::rc::Rc;

use highwater_assessment::assessment::Measure;
use highwater_assessment::comparison::{Comparison, NotComparable};
use highwater_assessment::notices;
use highwater_engine::ledger::ProduceOutcome;
use highwater_messages::{Lang, author};
use highwater_scenario::budget::WORK_MAX;
use highwater_scenario::condition::Claim;
use highwater_scenario::roles::{Guard, TemplateKind};
use highwater_scenario::settings::Setting;
use highwater_scenario::sweep::RF_MAX;
use highwater_scenario::{Action, Settings, Timeline};

use super::script;
use crate::controls::{moves, played_values};

/// The warnings about the controls, which stand in `line`. `runs` has the run of each side of the switch.
pub(super) fn check(
    runs: &[&Timeline],
    controls: &[Setting],
    line: u32,
    lang: Lang,
) -> Vec<(u32, String)> {
    let mut check = Check { line, lang, work: 0, problems: Vec::new() };
    let mut warnings = Vec::new();
    for &control in controls {
        if let Some(values) =
            runs.iter().map(|run| played_values(control, run)).find(|values| values.len() > 1)
        {
            let values =
                Vec::from_iter(values.into_iter().map(|value| control.row().write_in_link(value)));
            warnings.push((line, author::mixed(lang, control.key(), values.join(", "))));
            continue;
        }
        let mut matters = false;
        for run in runs {
            matters |= check.try_each_value(control, run);
        }
        if !matters
            && !runs.iter().any(|run| check.matters_after_another_move(control, controls, run))
            && check.has_budget()
        {
            warnings.push((line, author::useless_control(lang, control.key())));
        }
    }
    warnings.extend((!check.has_budget()).then(|| (line, author::too_long(lang))));
    warnings.extend(check.problems.into_iter().map(|problem| {
        (problem.line, author::under(lang, problem.positions.join(", "), problem.message))
    }));
    warnings
}

/// The values of a slider, around its own, at which the script does what it says in each run.
pub(super) fn playable_values(runs: &[&Timeline], control: Setting) -> Option<RangeInclusive<u32>> {
    let mut check = Check { line: 0, lang: Lang::En, work: 0, problems: Vec::new() };
    let own = Vec::from_iter(runs.iter().flat_map(|run| played_values(control, run)));
    let (mut least, mut most) = (*own.iter().min()?, *own.iter().max()?);
    let mut is_playable = |value| {
        runs.iter().all(|before| {
            let settings =
                before.settings().with(control, Some(value)).without_defaults(before.model());
            check.play(before, settings).is_none_or(|now| {
                check.problem(control, [before, &now], &Comparison::of_runs(before, &now)).is_none()
            })
        })
    };
    while least > 1 && is_playable(least - 1) {
        least -= 1;
    }
    while most < RF_MAX.into() && is_playable(most + 1) {
        most += 1;
    }
    Some(least..=most)
}

struct Check {
    line: u32,
    lang: Lang,
    /// All runs of a check together have the budget of one run, because the editor checks while the author types.
    work: u32,
    problems: Vec<Problem>,
}

/// A line that goes wrong at some positions, such as `rf=1`.
struct Problem {
    line: u32,
    message: String,
    positions: Vec<String>,
}

impl Check {
    fn has_budget(&self) -> bool {
        self.work < WORK_MAX
    }

    fn play(&mut self, before: &Timeline, settings: Settings) -> Option<Timeline> {
        let run = self
            .has_budget()
            .then(|| Timeline::run_to_end(Rc::clone(before.model()), settings))?
            .ok()?;
        self.work += run.work();
        Some(run)
    }

    /// Records the problems of each value, and returns whether one of the values makes a difference.
    fn try_each_value(&mut self, control: Setting, before: &Timeline) -> bool {
        let mut matters = false;
        for (value, settings) in moves(control, before) {
            let Some(now) = self.play(before, settings) else { continue };
            let comparison = Comparison::of_runs(before, &now);
            matters |= comparison.not_comparable.is_some() || differs(&comparison, before);
            if let Some((line, message)) = self.problem(control, [before, &now], &comparison) {
                let position = format!("{}={}", control.key(), control.row().write_in_link(value));
                match self
                    .problems
                    .iter_mut()
                    .find(|known| known.line == line && known.message == message)
                {
                    Some(known) if known.positions.contains(&position) => {}
                    Some(known) => known.positions.push(position),
                    None => {
                        self.problems.push(Problem { line, message, positions: vec![position] })
                    }
                }
            }
        }
        matters
    }

    /// Unclean election, for example, can matter only once the minimum has been lowered.
    fn matters_after_another_move(
        &mut self,
        control: Setting,
        controls: &[Setting],
        start: &Timeline,
    ) -> bool {
        let others = controls.iter().filter(|other| **other != control);
        others.flat_map(|other| moves(*other, start)).any(|(_, settings)| {
            let Some(before) = self.play(start, settings) else { return false };
            moves(control, &before).any(|(_, settings)| {
                self.play(&before, settings)
                    .is_some_and(|now| differs(&Comparison::of_runs(&before, &now), &before))
            })
        })
    }

    /// The first line that goes wrong after a move. Later lines usually go wrong because of it.
    fn problem(
        &self,
        control: Setting,
        [before, now]: [&Timeline; 2],
        comparison: &Comparison,
    ) -> Option<(u32, String)> {
        let (lang, name) = (self.lang, control.key());
        let skipped = now.deviations().next().map(|deviation| {
            // The notice for a wait reads the state at that time, which only a full recording has.
            let recorded = Timeline::run(Rc::clone(now.model()), *now.settings());
            (
                deviation.line,
                recorded.map(|run| script::with_fix(&run, deviation, lang)).unwrap_or_default(),
            )
        });
        let faults = [before.fault_lines(), now.fault_lines()];
        let count =
            |run: usize, line: u32| faults[run].iter().filter(|other| **other == line).count();
        let unequal = faults.concat().into_iter().find(|line| count(0, *line) != count(1, *line));
        let first_fault = faults[0].first().copied().unwrap_or(self.line);
        let Some(reason) = comparison.not_comparable else {
            let waits_longer = before.faults().duration.abs_diff(now.faults().duration) >= 60_000
                && comparison.differs_in(Measure::WithoutWrites)
                && ([comparison.before, comparison.now]
                    .iter()
                    .all(|run| run.waits_for().is_none())
                    || delays_last_fault(before, now));
            return skipped
                .or_else(|| other_error([before, now], lang))
                .or_else(|| waits_longer.then(|| (first_fault, author::unequal_waits(lang))));
        };
        let ended = notices::errors_by_line(now, lang).into_iter().next();
        let (line, message) = match reason {
            _ if let Some(skipped) = skipped => skipped,
            _ if let Some((line, error)) = ended => {
                (line, format!("{error} {}", author::fix_control(lang, name)))
            }
            NotComparable::Incomplete => (self.line, author::fix_control(lang, name)),
            NotComparable::OtherFaults if let Some(line) = unequal => {
                (line, format!("{} {}", author::other_faults(lang), author::fix_broker(lang)))
            }
            NotComparable::OtherFaults => (first_fault, author::misses_replicas(lang, name)),
            NotComparable::OtherCourse => (first_fault, author::other_course(lang, name)),
        };
        Some((line, author::not_comparable(lang, message)))
    }
}

/// Whether the last fault comes at least a minute earlier or later in the second run.
fn delays_last_fault(before: &Timeline, now: &Timeline) -> bool {
    let time = |run: &Timeline| {
        let line = run.fault_lines().pop();
        let fault = run.executed().iter().rfind(|executed| Some(executed.line) == line);
        fault.map_or(0, |fault| run.time_at(fault.position))
    };
    // Only a full recording has the times of its positions.
    Timeline::run(Rc::clone(now.model()), *now.settings())
        .is_ok_and(|now| time(before).abs_diff(time(&now)) >= 60_000)
}

/// A caption that `if refused` shows in both runs, although the write fails with another error in the second.
fn other_error([before, now]: [&Timeline; 2], lang: Lang) -> Option<(u32, String)> {
    let error = |run: &Timeline, name: &str| {
        let ledger = run.last().ledger();
        match ledger.batch(ledger.by_name(name)?).outcome {
            ProduceOutcome::Refused(error) => Some(error.name()),
            _ => None,
        }
    };
    let is_shown =
        |line| now.captions().any(|caption| caption.line == line && caption.text.is_some());
    now.model().script().iter().filter(|statement| is_shown(statement.line)).find_map(|statement| {
        let Action::Template(template) = &statement.action else { return None };
        let TemplateKind::Say(_, Guard::If(condition)) = &template.kind else { return None };
        let Claim::Refused(record, None) = &condition.claim else { return None };
        let (written, moved) = (error(before, &record.batch)?, error(now, &record.batch)?);
        (written != moved)
            .then(|| (statement.line, author::other_error(lang, &*record.batch, moved, written)))
    })
}

/// A script without a fault can be about storage, or about the time that an ack takes.
fn differs(comparison: &Comparison, run: &Timeline) -> bool {
    comparison.changes_outcome()
        || run.fault_lines().is_empty() && !comparison.differences.is_empty()
}

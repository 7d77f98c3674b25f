//! Adds the engine's predictions to a case, and rejects steps whose result depends on timing.

use std::rc::Rc;

use highwater_engine::Fact;
use highwater_engine::config::Timings;
use highwater_engine::group::CommitTime;
use highwater_protocol::control::election::PREFERRED_TASK_PERIOD;
use highwater_protocol::group::AUTO_COMMIT_INTERVAL;
use highwater_protocol::lag::Millis;
use highwater_scenario::Settings;
use highwater_scenario::condition::Condition;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, Held, ScriptEnd, Timeline};

use super::case::{Case, PREDICTION};
use super::facts;
use crate::engine::script_end;

/// A step must settle within this time, which exceeds the timeouts that generated scenarios let expire.
const HORIZON: Millis = 28_000;
const SECOND: Millis = 1_000;

/// A step that cannot be compared.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Rejection {
    pub(super) step: usize,
    pub(super) reason: String,
}

/// After which steps a script also checks what the step did not change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FullCheck {
    EveryStep,
    LastStep,
}

/// A case with the state after each step.
#[derive(Clone)]
pub(super) struct Prediction {
    pub(super) case: Case,
    pub(super) scenario: Rc<Scenario>,
    initial: Vec<Condition>,
    facts: Vec<Vec<Condition>>,
    waits: Vec<Millis>,
}

impl Prediction {
    /// The predictions for a case, all of whose steps must be valid.
    pub(super) fn of(case: &Case) -> Result<Prediction, Rejection> {
        let setup = case.steps.first().map_or("", String::as_str);
        let run = play(setup, |_| {}).map_err(|reason| Rejection { step: 0, reason })?;
        let empty = Prediction {
            case: Case { steps: Vec::new() },
            scenario: Rc::clone(run.model()),
            initial: facts::of(run.model(), &run.clusters_at(0)),
            facts: Vec::new(),
            waits: Vec::new(),
        };
        case.steps.iter().enumerate().try_fold(empty, |prediction, (step, lines)| {
            prediction.then(lines).map_err(|reason| Rejection { step, reason })
        })
    }

    /// The same, without the steps that are rejected.
    pub(super) fn of_valid_steps(case: Case) -> Result<Prediction, Rejection> {
        let setup = Prediction::of(&case.through(0))?;
        Ok(case.steps[1..].iter().fold(setup, |before, step| before.then(step).unwrap_or(before)))
    }

    /// Adds a step. The state long after it is the prediction, which must also hold at other speeds.
    fn then(&self, step: &str) -> Result<Prediction, String> {
        let before = self.script(FullCheck::LastStep);
        let run = play(&format!("{before}\n{step}\nwait {HORIZON}ms"), |_| {})?;
        let settled = facts::of(run.model(), &run.clusters_at(script_end(&run)));
        let start = run.time_at(script_end(&run)).saturating_sub(HORIZON);
        let facts_after =
            |ms| facts::of(run.model(), &run.clusters_at(run.position_at(start + ms)));
        let seconds = (1..HORIZON / SECOND).map(|seconds| seconds * SECOND);
        let last_change = seconds.filter(|ms| facts_after(*ms) != settled).max().unwrap_or(0);
        // Leave time for a commit even if the engine predicts none.
        let auto_commits = run.last().groups().any(|it| it.config().commit() == CommitTime::Auto);
        let margin = if auto_commits { AUTO_COMMIT_INTERVAL + SECOND } else { 2 * SECOND };

        let mut next = self.clone();
        next.case.steps.push(step.to_owned());
        next.facts.push(settled);
        next.waits.push(last_change + margin);
        play(&next.script(FullCheck::LastStep), vary_timing)
            .map_err(|reason| format!("its result depends on timing: {reason}"))?;
        Ok(next)
    }

    /// The scenario, which waits for what each step changes and expects the rest to stay.
    pub(super) fn script(&self, check: FullCheck) -> String {
        let mut before = &self.initial;
        let mut steps = self.case.steps.clone();
        for (index, (step, facts)) in steps.iter_mut().zip(&self.facts).enumerate() {
            let line = |verb, fact| format!("\n{verb} {}", self.scenario.format_condition(fact));
            let (same, changed): (Vec<_>, Vec<_>) =
                facts.iter().partition(|it| before.contains(it));
            step.push_str(&format!("\n{PREDICTION}\nwait {}s", self.waits[index] / SECOND));
            step.extend(changed.into_iter().map(|fact| line("until", fact)));
            if check == FullCheck::EveryStep || index + 1 == self.facts.len() {
                step.extend(same.into_iter().map(|fact| line("expect", fact)));
            }
            before = facts;
        }
        Case { steps }.to_string()
    }
}

/// Closer to a real cluster: a faster network, slower starts, and time spent on checks.
fn vary_timing(scenario: &mut Scenario) {
    let timings = Timings { network_delay: 1, boot: 3 * SECOND, ..*scenario.timings() };
    *scenario = scenario.clone().with_timings(timings);
    for statement in scenario.script_mut() {
        if let Action::Wait(ms @ SECOND..) = &mut statement.action {
            *ms += 2_370;
        }
    }
}

/// Plays a script that must finish and meet its expectations.
fn play(script: &str, vary: fn(&mut Scenario)) -> Result<Timeline, String> {
    let mut scenario = Scenario::parse(script).map_err(|errors| errors[0].to_string())?;
    vary(&mut scenario);
    let run = Timeline::run_strict(Rc::new(scenario), Settings::NONE)
        .map_err(|error| error.to_string())?;
    let text = |condition| run.model().format_condition(condition);
    if let Some(failed) = run.expectations().iter().find(|it| it.held == Held::No) {
        return Err(format!("`{}` does not hold", text(&failed.condition)));
    }
    if run
        .events()
        .any(|it| matches!(it.fact, Fact::RequestRefused { .. } | Fact::ElectionRefused { .. }))
    {
        return Err("the controller rejects it".to_owned());
    }
    match run.script_end() {
        ScriptEnd::Finished if run.time_at(script_end(&run)) < PREFERRED_TASK_PERIOD => Ok(run),
        ScriptEnd::Finished => Err("it reaches the controller's periodic elections".to_owned()),
        ScriptEnd::Refused { refusal, .. } => Err(refusal.message(run.last().node_ids())),
        ScriptEnd::Stuck { condition, .. } => Err(format!("`{}` never holds", text(condition))),
        _ => Err("the script ends early".to_owned()),
    }
}

//! Plays a text step by step, checks the invariants, and writes down what was done.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_engine::{Cluster, Command, Event};
use highwater_protocol::lag::Millis;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Action, ScriptEnd, Timeline};

use crate::commands::kind_of;
use crate::failure::{Checked, Failure, Property, ensure};
use crate::invariants::Invariants;

/// The line between the faults and the repairs.
const REPAIRS: &str = "finally";

/// More steps than this in one millisecond are an endless loop.
pub(crate) const STEPS_AT_ONCE_MAX: u32 = 100_000;

/// A cluster, and what has been done to it.
pub(crate) struct Run {
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) cluster: Cluster,
    pub(crate) events: Vec<Event>,
    pub(crate) invariants: Invariants,
    /// The kinds of command that the cluster accepted from the script.
    pub(crate) commands: BTreeSet<&'static str>,
    pub(crate) has_skipped_commands: bool,
    /// The setup, and every line that was played.
    played: Vec<String>,
    /// The lines of the text, up to the repairs.
    source: Vec<String>,
}

/// Parses a text, and starts its cluster.
pub(crate) fn deploy(text: &str) -> Result<(Scenario, Cluster), Failure> {
    let invalid = |message: String| Failure::new(Property::ValidText, message);
    let scenario = Scenario::parse(text).map_err(|errors| invalid(errors[0].to_string()))?;
    let cluster = Settings::NONE.start(&scenario);
    Ok((scenario, cluster.map_err(|error| invalid(error.to_string()))?))
}

/// The lines of a text without the repairs and the expectation that a failed run adds.
pub(crate) fn without_repairs(text: &str) -> Vec<String> {
    let lines = text.lines().take_while(|line| *line != REPAIRS);
    lines.filter(|line| !line.starts_with("expect ")).map(str::to_owned).collect()
}

impl Run {
    pub(crate) fn start(text: &str, also_required: Option<Property>) -> Result<Run, Failure> {
        let source = without_repairs(text);
        let (scenario, cluster) = deploy(&source.join("\n"))?;
        let first = scenario.script().iter().find(|statement| {
            statement.action.command().is_some()
                || matches!(statement.action, Action::Wait(_) | Action::Steps(_))
        });
        let setup = first.map_or(source.len(), |statement| statement.line as usize - 1);
        Ok(Run {
            invariants: Invariants::new(&cluster, also_required),
            scenario: Rc::new(scenario),
            cluster,
            events: Vec::new(),
            commands: BTreeSet::new(),
            has_skipped_commands: false,
            played: source[..setup].to_vec(),
            source,
        })
    }

    /// A scenario that plays the run so far.
    pub(crate) fn text(&self) -> String {
        self.played.join("\n") + "\n"
    }

    /// Plays the commands and waits of the text. Commands that the cluster rejects are left out.
    pub(crate) fn play_script(&mut self) -> Checked {
        for statement in Rc::clone(&self.scenario).script() {
            match &statement.action {
                Action::Wait(ms) => self.wait(*ms)?,
                Action::Steps(count) => {
                    self.played.push(format!("steps {count}"));
                    (0..*count).try_for_each(|_| self.step(0))?;
                }
                action => {
                    let Some(command) = action.command() else { continue };
                    let line = self.source[statement.line as usize - 1].clone();
                    if self.submit_as(command, line)? {
                        self.commands.insert(kind_of(command).0);
                    } else {
                        self.has_skipped_commands = true;
                    }
                }
            }
        }
        self.played.push(REPAIRS.to_owned());
        Ok(())
    }

    /// Submits a command, unless the cluster rejects it.
    pub(crate) fn submit(&mut self, command: &Command) -> Checked {
        self.submit_as(command, self.scenario.format_command(command)).map(drop)
    }

    fn submit_as(&mut self, command: &Command, line: String) -> Result<bool, Failure> {
        let seen = self.events.len();
        // The line is written first, in case the command panics.
        self.played.push(line);
        if self.cluster.submit(command, &mut self.events).is_err() {
            self.played.pop();
            return Ok(false);
        }
        self.invariants.note_command(command, &self.cluster);
        self.invariants.check(&self.cluster, &self.events[seen..]).map(|()| true)
    }

    pub(crate) fn wait(&mut self, ms: Millis) -> Checked {
        self.played.push(format!("wait {ms}ms"));
        let until = self.cluster.now() + ms;
        let mut steps_at_once = 0;
        while let Some(at) = self.cluster.next_at().filter(|at| *at <= until) {
            steps_at_once = if at == self.cluster.now() { steps_at_once + 1 } else { 0 };
            ensure!(steps_at_once < STEPS_AT_ONCE_MAX, EventOrder, "time stands still at {at} ms");
            self.step(until)?;
        }
        self.cluster.run_until(until, &mut self.events);
        Ok(())
    }

    fn step(&mut self, skip_until: Millis) -> Checked {
        let seen = self.events.len();
        self.cluster.step_or_skip(skip_until, &mut self.events);
        self.invariants.check(&self.cluster, &self.events[seen..])
    }

    /// Plays the run's text as users do, and checks that the same happens.
    pub(crate) fn on_timeline(&self) -> Result<Timeline, Failure> {
        let (scenario, _) = deploy(&self.text())?;
        let timeline = Timeline::run_strict(Rc::new(scenario), Settings::NONE)
            .expect("its cluster has just been started");
        let differing = self.events.iter().zip(timeline.events()).find(|(ours, its)| ours != its);
        ensure!(differing.is_none(), Deterministic, "the replay differs: {differing:?}");
        match timeline.script_end() {
            // A timeline has a budget, and this run has none.
            ScriptEnd::TooLong { .. } => {}
            end => {
                ensure!(*end == ScriptEnd::Finished, Deterministic, "the replay ends with {end:?}");
                let position = timeline.executed().last().map_or(0, |last| last.position);
                let is_same = timeline.state_at(position).digest() == self.cluster.digest();
                ensure!(is_same, Deterministic, "the replay ends with another digest");
            }
        }
        Ok(timeline)
    }
}

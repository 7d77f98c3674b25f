//! A script played to its end: commands, waiting, narration, expectations.
//!
//! What can't be reached is said, never skipped.

mod batch_names;
mod lookahead;
mod result;
mod sequence;
mod story;
mod templates;

pub(crate) use result::Played;
pub use result::{Executed, Expectation, Held, ScriptEnd};

use std::rc::Rc;

use highwater_engine::Refusal;
use highwater_engine::capacity::FastForward;
use highwater_engine::mirror::Site;
use highwater_engine::pair::{Clusters, Pair};
use highwater_protocol::lag::Millis;

use crate::budget::{RUN_MAX, WAIT_MAX};
use crate::condition::{Claim, Condition};
use crate::deviation::{Deviation, DeviationKind};
use crate::fit::Fit;
use crate::judge;
use crate::model::{Scenario, Statement};
use crate::prediction::OpenQuestions;
use crate::recording::Recording;
use crate::roles::{Names, TemplateKind};
use crate::script::Action;
use crate::settings::Settings;
use batch_names::BatchNames;
use lookahead::{Forecast, Lookahead};

/// How long an `until` waits, in simulated ms: 5 minutes.
const UNTIL_MS_MAX: Millis = 300_000;

/// When an `until` gives up. With sizes it waits a week at a time up to [`RUN_MAX`], as long as a copy goes on or time can be skipped.
struct Deadline {
    at: Millis,
    latest: Millis,
    skipped: Millis,
}

impl Deadline {
    fn starting(clusters: &Clusters) -> Deadline {
        let cluster = clusters.source();
        let now = cluster.now();
        Deadline {
            at: now + UNTIL_MS_MAX,
            latest: now + WAIT_MAX,
            skipped: now - cluster.node_time(),
        }
    }

    fn allows_step(&mut self, clusters: &Clusters) -> bool {
        let cluster = clusters.source();
        let skipped = cluster.now() - cluster.node_time();
        if clusters.has_sizes()
            && (std::mem::replace(&mut self.skipped, skipped) < skipped
                || clusters.is_rebuilding()
                || clusters.pair().and_then(Pair::time_to_catch_up).is_some())
        {
            if self.latest < cluster.now() + UNTIL_MS_MAX
                && self.latest < RUN_MAX
                && cluster.config().capacity.fast_forward == FastForward::Full
            {
                self.latest += WAIT_MAX;
            }
            self.at = self.latest.min(cluster.now() + UNTIL_MS_MAX);
        }
        clusters.next_at().is_some_and(|at| at <= self.at)
    }
}

/// Plays a whole script. Only under [`Fit::Authored`] does a failed wait or a refused command end it.
pub(crate) async fn play(
    scenario: &Scenario,
    overrides: &Settings,
    fit: Fit,
    recording: &mut Recording,
) -> Played {
    let played = Played {
        fit,
        end: ScriptEnd::Finished,
        expectations: Vec::new(),
        captions: Vec::new(),
        deviations: Vec::new(),
        executed: Vec::new(),
        bindings: Vec::new(),
        asked: OpenQuestions::default(),
    };
    let mut player = ScriptPlayer {
        scenario,
        overrides,
        settings: scenario.effective_settings(overrides),
        recording,
        played,
        waited_for: None,
        stops: Vec::new(),
        stopped: None,
        has_skipped_commands: false,
        names: crate::roles::initial_names(scenario, overrides),
        batch_names: BatchNames::default(),
        lookahead: Lookahead::default(),
    };
    player.play_in_slices(&scenario.script).await;
    player.reveal();
    if let (Some((line, condition)), ScriptEnd::Finished) = (player.stopped, &player.played.end) {
        player.played.end = ScriptEnd::Stopped { line, condition };
    }
    player.played
}

struct ScriptPlayer<'a> {
    scenario: &'a Scenario,
    overrides: &'a Settings,
    /// What the settings are that statements are restricted to.
    settings: Settings,
    recording: &'a mut Recording,
    played: Played,
    /// What the script has waited for, unless it has done something since.
    waited_for: Option<Rc<Condition>>,
    /// Under which conditions the script is to stop, with their lines.
    stops: Vec<(u32, Condition)>,
    /// The first of them that has held.
    stopped: Option<(u32, Condition)>,
    /// Whether lost metadata has ended the run before a command. Later captions would describe what did not happen.
    has_skipped_commands: bool,
    names: Names,
    batch_names: BatchNames,
    lookahead: Lookahead,
}

impl ScriptPlayer<'_> {
    /// Plays a statement, or passes over it; says which.
    fn play(&mut self, statement: &Statement) -> Result<bool, ScriptEnd> {
        let (line, generation) = (statement.line, self.recording.source().generation());
        if self.played.end != ScriptEnd::Finished {
            self.leave_out(statement);
            return Ok(false);
        }
        if !statement.is_for(generation, &self.settings) {
            // A caption for another setting still marks a step of the story.
            let is_step =
                statement.action.caption().is_some() && statement.generations.contains(generation);
            if is_step && self.played.fit == Fit::Changed && self.stopped.is_none() {
                self.caption(line, None);
            }
            self.leave_out(statement);
            return Ok(false);
        }
        if statement.action != Action::Finally && self.is_stopped() {
            self.leave_out(statement);
            return self.still_short_enough(line).map(|()| false);
        }
        match &statement.action {
            action if self.has_skipped_commands && action.caption().is_some() => {}
            action if let Some(text) = action.caption() => self.say(statement, text),
            action if let Some(subject) = story::subject_of(action) => {
                self.predict(statement, subject)?
            }
            Action::Template(template) => self.template(statement, template, Site::Source)?,
            Action::OnTarget(template) => self.template(statement, template, Site::Target)?,
            action => self.act(line, action.clone())?,
        }
        Ok(true)
    }

    /// Plays an action without roles.
    fn act(&mut self, line: u32, mut action: Action) -> Result<(), ScriptEnd> {
        self.batch_names.apply(&mut action);
        let has_ended = self.recording.head().has_lost_metadata();
        match &action {
            Action::Command(_) | Action::Reconfigure(_) if has_ended => {
                self.has_skipped_commands = true;
                Ok(())
            }
            Action::Until(_) if has_ended && self.played.fit != Fit::Authored => Ok(()),
            Action::Command(_) | Action::Reconfigure(_) => self.command(line, &action),
            Action::Until(wanted) if self.played.fit != Fit::Authored => {
                self.until_or_give_up(line, wanted)
            }
            _ => self.execute(line, action),
        }
    }

    fn execute(&mut self, line: u32, action: Action) -> Result<(), ScriptEnd> {
        let result = self.carry_out(line, &action);
        self.note_executed(line, action);
        result
    }

    fn note_executed(&mut self, line: u32, action: Action) {
        let (position, at) = (self.recording.len(), self.recording.head().now());
        self.played.executed.push(Executed { line, position, at, action });
    }

    fn deviate(&mut self, line: u32, kind: DeviationKind) {
        self.played.deviations.push(Deviation { line, position: self.recording.len(), kind });
    }

    fn carry_out(&mut self, line: u32, action: &Action) -> Result<(), ScriptEnd> {
        match action {
            Action::Command(command) | Action::Reconfigure(command) => {
                let done = self.recording.command(command.clone());
                done.map_err(|refusal| ScriptEnd::Refused { line, refusal })?;
                self.still_short_enough(line)
            }
            Action::Wait(ms) => {
                self.waited_for = None;
                self.wait(*ms);
                self.still_short_enough(line)
            }
            Action::StopIf(condition) => {
                self.stops.push((line, condition.clone()));
                Ok(())
            }
            Action::Finally => {
                self.stops.clear();
                self.stopped = None;
                Ok(())
            }
            Action::Steps(count) => {
                self.waited_for = None;
                for _ in 0..*count {
                    self.still_short_enough(line)?;
                    if self.is_stopped() {
                        break;
                    }
                    self.recording.step();
                }
                self.still_short_enough(line)
            }
            Action::Until(condition) => self.until(line, condition),
            Action::Say(_) | Action::OnTarget(_) | Action::Template(_) | Action::End => Ok(()),
            Action::Expect(condition) => {
                self.expect(line, condition);
                self.still_short_enough(line)
            }
            Action::Predict(subject) => {
                let (position, head) = (self.recording.len(), self.recording.source());
                self.played.asked.ask(position, subject, head);
                Ok(())
            }
            Action::Reveal => {
                self.reveal();
                Ok(())
            }
        }
    }

    /// Whether the script is to do nothing more: one of the conditions for that holds, or has held.
    fn is_stopped(&mut self) -> bool {
        if self.stopped.is_none() && !self.stops.is_empty() {
            self.recording.evaluate(self.stops.iter().map(|(_, stop)| stop));
            let head = self.recording.head();
            self.stopped = self.stops.iter().find(|(_, stop)| judge::holds_in(head, stop)).cloned();
        }
        self.stopped.is_some()
    }

    fn wait(&mut self, ms: Millis) {
        let until = self.recording.head().now().saturating_add(ms);
        while !self.stops.is_empty() && !self.recording.is_full() {
            if self.is_stopped() {
                return;
            }
            if self.recording.head().next_at().is_none_or(|at| until < at) {
                break;
            }
            self.proceed(until, None);
        }
        self.recording.go_on(until - self.recording.head().now());
    }

    fn proceed(&mut self, until: Millis, wanted: Option<&Condition>) -> bool {
        let ends = |state: &Clusters| {
            self.stops.iter().map(|(_, it)| it).chain(wanted).any(|it| judge::holds_in(state, it))
        };
        self.recording.proceed(until, Some(&ends))
    }

    fn reveal(&mut self) {
        let (position, head) = (self.recording.len(), self.recording.source());
        self.played.asked.reveal(position, head, self.waited_for.as_ref());
    }

    fn command(&mut self, line: u32, action: &Action) -> Result<(), ScriptEnd> {
        self.waited_for = None;
        let Some(command) = self.overrides.command_of(action) else {
            if let Some(command) = action.command().filter(|_| self.played.fit == Fit::Changed) {
                self.deviate(line, DeviationKind::Overridden(command.clone()));
            }
            return Ok(());
        };
        match self.recording.head().check(&command) {
            // A run whose producer can't start would lose nothing, and look safe.
            Err(refusal @ Refusal::IdempotenceConflict) if command.traffic_plan().is_some() => {
                Err(ScriptEnd::Refused { line, refusal })
            }
            Err(refusal) if self.played.fit != Fit::Authored && refusal != Refusal::Full => {
                self.deviate(line, DeviationKind::CommandSkipped(command, refusal));
                Ok(())
            }
            _ => self.execute(line, Action::Command(command)),
        }
    }

    fn until_or_give_up(&mut self, line: u32, wanted: &Condition) -> Result<(), ScriptEnd> {
        match self.lookahead.forecast(self.recording.head(), wanted, &self.stops) {
            Forecast::Ends => self.execute(line, Action::Until(wanted.clone())),
            Forecast::OverBudget => Err(ScriptEnd::TooLong { line }),
            Forecast::Never(substitute) => {
                if let Some(substitute) = substitute.filter(|it| !it.parts().is_empty()) {
                    self.execute(line, Action::Until(substitute))?;
                }
                self.waited_for = None;
                let found = judge::actual_in(self.recording.head(), &wanted.claim);
                self.deviate(line, DeviationKind::WaitGivenUp { wanted: wanted.clone(), found });
                Ok(())
            }
        }
    }

    fn still_short_enough(&self, line: u32) -> Result<(), ScriptEnd> {
        if self.recording.is_full() { Err(ScriptEnd::TooLong { line }) } else { Ok(()) }
    }

    fn until(&mut self, line: u32, condition: &Condition) -> Result<(), ScriptEnd> {
        self.waited_for = None;
        let mut deadline = Deadline::starting(self.recording.head());
        while !judge::holds_in(self.recording.head(), condition) {
            self.recording.evaluate([condition]);
            self.still_short_enough(line)?;
            if self.is_stopped() {
                return Ok(());
            }
            if !deadline.allows_step(self.recording.head())
                || !self.proceed(deadline.latest, Some(condition))
            {
                return Err(ScriptEnd::Stuck { line, condition: condition.clone() });
            }
        }
        let reached = condition
            .parts()
            .pop()
            .map(|last| judge::actual_in(self.recording.head(), &last.claim));
        self.waited_for = reached.map(Rc::new);
        Ok(())
    }

    fn expect(&mut self, line: u32, condition: &Condition) {
        let head = self.recording.head();
        let held = if judge::holds_in(head, condition) { Held::Yes } else { Held::No };
        let found = judge::actual_in(head, &condition.claim);
        // A whole log is long to keep.
        self.recording.look(if let Claim::Log(_, _, lines) = &found.claim {
            lines.len()
        } else {
            0
        });
        self.played.expectations.push(Expectation {
            line,
            condition: condition.clone(),
            held,
            found: Some(found),
        });
    }

    /// Notes what the script never came to.
    fn leave_out(&mut self, statement: &Statement) {
        let generation = self.recording.source().generation();
        let held = if statement.is_for(generation, &self.settings) {
            Held::NotReached
        } else {
            Held::NotForThisGeneration
        };
        match &statement.action {
            Action::Expect(condition) => self.not_evaluated(statement.line, condition, held),
            Action::Template(template)
                if matches!(template.kind, TemplateKind::Action(Action::Expect(_))) =>
            {
                self.not_evaluated(statement.line, &Condition::all(Vec::new()), held);
            }
            _ => {}
        }
    }

    fn not_evaluated(&mut self, line: u32, condition: &Condition, held: Held) {
        let condition = condition.clone();
        self.played.expectations.push(Expectation { line, condition, held, found: None });
    }
}

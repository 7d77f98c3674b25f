//! Doing something to the cluster: every act makes a branch, nothing is lost.

use std::rc::Rc;

use highwater_engine::{Command, Refusal};
use highwater_messages::playground::Text;
use highwater_scenario::history;
use highwater_scenario::model::Scenario;
use highwater_scenario::recording::{Frame, FrameCause};

use super::shaping::Replay;
use super::{Notice, Store};
use crate::actions::{Action, crash_in_next_write};

impl Store {
    pub(super) fn act(&mut self, action: Action) {
        self.menu = None;
        // An action at the very start must not replace the lines that start the traffic.
        let earliest = if self.runs.now.is_live() { self.runs.now.position_at(0) } else { 0 };
        let (before, position) = (self.snapshot(), self.position.max(earliest));
        let is_command = |frame: &Frame| matches!(frame.cause, FrameCause::Command(_));
        let dropped = if self.runs.now.has_script_after(position) {
            Some(Notice::ScriptStopped)
        } else {
            self.runs.now.frames().skip(position).any(is_command).then_some(Notice::ActionsDropped)
        };
        let with = |statements| {
            history::with_actions(&self.choices.text, &self.runs.now, position, statements)
        };
        let is_done = match action {
            Action::Statement(statement) => self.replay_history(with(vec![statement])),
            Action::CrashInNextWrite(leader) => {
                self.replay_history(with(crash_in_next_write(&self.runs.now, position, leader)))
            }
            Action::Extend(command) => {
                let history = with(vec![highwater_scenario::Action::Command(command)]);
                let changed =
                    history.and_then(|it| it.on_changed_cluster(None, &self.choices.settings));
                self.replay_changed(changed, None, true)
            }
            action => {
                let commands =
                    action.commands(&self.runs.now.state_at(position), &self.choices.settings);
                self.issue(commands, position)
            }
        };
        if is_done {
            self.undo_stack.push(before);
            self.notice = self.notice.take().or(dropped);
            // What was done has consequences, and they are what the reader wants to see.
            self.play();
        }
    }

    fn replay_history(&mut self, history: Option<Scenario>) -> bool {
        // Reading its text gives the statements their lines.
        let text = history.map(|it| it.to_string()).unwrap_or_default();
        let Ok(scenario) = Scenario::parse(&text).map(Rc::new) else {
            self.notice = Some(Notice::Text(Text::NoHistory));
            return false;
        };
        let cluster = self.choices.cluster.clone();
        let replay = Replay {
            text: &text,
            settings: self.choices.settings,
            cluster,
            before: self
                .choices
                .before_following(&scenario)
                .filter(|_| self.before_run().is_some()),
            is_made_by_hand: true,
        };
        self.replay(scenario, replay)
    }

    /// Issues commands from a position on, until one is refused. Returns whether any was accepted.
    fn issue(&mut self, commands: Vec<Command>, start: usize) -> bool {
        let (mut position, before) = (start, self.before_setup());
        let result: Result<(), Refusal> = commands.into_iter().try_for_each(|command| {
            let command = command.on(self.runs.now.shown());
            position = self.runs.now.act(position, command)?;
            Ok(())
        });
        if position != start {
            (self.last_set, self.choices.before) = (None, None);
            self.derive();
            self.go_to(position);
            if let Some(before) = before {
                self.act_on_before(before);
            } else if self.runs.result().is_some() {
                // After a failover the result stays, and has to cover what follows from this action.
                self.replay_as_script();
            }
        }
        self.is_playing &= result.is_ok();
        self.notice = result.err().map(Notice::Refused);
        position != start
    }
}

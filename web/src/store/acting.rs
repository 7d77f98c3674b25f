//! Doing something to the cluster: every act makes a branch, nothing is lost.

use highwater_playground::actions::Action;

use super::{Notice, Store};

impl Store {
    pub(super) fn act(&mut self, action: Action) {
        let state = self.timeline.state_at(self.position);
        let Some(command) = action.command(&state, &self.overrides) else { return };
        self.menu = None;
        // An action at the very start must not replace the lines that start the traffic.
        let earliest = if self.timeline.is_live() { self.timeline.position_at(0) } else { 0 };
        let (before, position) = (self.snapshot(), self.position.max(earliest));
        let stops_script = self.timeline.has_script_after(position);
        match self.timeline.act(position, command) {
            Ok(position) => {
                self.undo_stack.push(before);
                self.notice = stops_script.then_some(Notice::ScriptStopped);
                self.last_set = None;
                self.compared_with = None;
                self.new_run();
                self.go_to(position);
                // What was done has consequences, and they are what the reader wants to see.
                self.play();
            }
            Err(refusal) => {
                self.is_playing = false;
                self.notice = Some(Notice::Refused(refusal));
            }
        }
    }
}

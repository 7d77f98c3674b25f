//! Goes through the statements of a script and its loops.

use std::rc::Rc;

use super::{ScriptEnd, ScriptPlayer};
use crate::model::Statement;
use crate::roles::TemplateKind;
use crate::script::Action;
use crate::timeline::pending::pause;

/// The work between two pauses, which takes a few milliseconds in a browser.
const SLICE: u32 = 4_000;

impl ScriptPlayer<'_> {
    /// Plays a script, with pauses between its statements and within its plain waits. They change nothing in the run.
    pub(super) async fn play_in_slices(&mut self, mut statements: &[Statement]) {
        let mut next_pause = SLICE;
        while let [statement, rest @ ..] = statements {
            let is_plain = self.played.end == ScriptEnd::Finished
                && self.stops.is_empty()
                && statement.is_for(self.recording.source().generation(), &self.settings);
            if let Action::Wait(ms) = statement.action
                && is_plain
            {
                let wait = self.recording.begin_wait(ms);
                while !self.recording.continue_wait(wait, next_pause) {
                    pause().await;
                    next_pause = self.recording.work + SLICE;
                }
                self.waited_for = None;
                self.note_executed(statement.line, Action::Wait(ms));
                if let Err(end) = self.still_short_enough(statement.line) {
                    self.played.end = end;
                }
                statements = rest;
            } else {
                statements = self.play_first(statement, rest);
            }
            if self.recording.work > next_pause {
                pause().await;
                next_pause = self.recording.work + SLICE;
            }
        }
    }

    /// Plays a statement, with its body if it begins a loop. Returns the statements after that.
    fn play_first<'a>(&mut self, statement: &Statement, rest: &'a [Statement]) -> &'a [Statement] {
        let was_played = self.play(statement).unwrap_or_else(|end| {
            self.played.end = end;
            false
        });
        let Action::Template(template) = &statement.action else { return rest };
        let (TemplateKind::For, Some(name)) = (&template.kind, &template.name) else { return rest };
        let length = rest.iter().take_while(|inner| inner.action != Action::End).count();
        let (body, rest) = rest.split_at(length);
        let brokers = self.names.remove(name).filter(|_| was_played).unwrap_or_default();
        if brokers.is_empty() {
            body.iter().for_each(|inner| self.leave_out(inner));
        }
        for broker in brokers {
            self.names.insert(Rc::clone(name), vec![broker]);
            let mut statements = body;
            while let [first, others @ ..] = statements {
                statements = self.play_first(first, others);
            }
        }
        rest
    }
}

//! Reads the commands that stop brokers, and matches them with those that start them again.

mod actions;
mod programs;

use super::blocks::Quote;
use super::inventory::{Change, ClusterFact, Inventory};
use actions::{Effect, Target};

/// More stopped targets than this are not matched with their starts.
const MAX_STOPPED: usize = 200;

/// The commands of one input. A start in another input may have come before the stop.
#[derive(Default)]
pub(super) struct Stops {
    /// What has been stopped, and not started again.
    stopped: Vec<(Target, Quote)>,
    /// The latest command, and the last line on which it can name what it has stopped or started.
    latest: (String, usize),
    /// The latest command with all its lines, until its output shows what it did.
    unexplained: Option<(Quote, String)>,
    has_output: bool,
    /// Whether `#` is a prompt here, and not the sign of a remark.
    has_root_prompt: bool,
}

impl Stops {
    pub(super) fn read(&mut self, line: usize, command: &str, inventory: &mut Inventory) {
        let quote = Quote::new(line, command);
        self.has_root_prompt |= programs::shows_root_prompt(command);
        self.note_unexplained(&quote, command, inventory);
        let actions = actions::of(command);
        self.latest = (quote.text.clone(), line + actions.len());
        if actions.iter().any(|(effect, _)| *effect != Effect::Start) {
            inventory.add_cluster(line, ClusterFact::Changed(Change::Stop, quote.clone()));
        }
        for (effect, target) in actions {
            match effect {
                _ if self.stopped.len() > MAX_STOPPED => return,
                Effect::Start | Effect::Restart => self.start(&target),
                Effect::Stop if self.stopped.iter().all(|(known, _)| *known != target) => {
                    self.stopped.push((target, quote.clone()))
                }
                Effect::Stop | Effect::Unknown => {}
            }
        }
    }

    fn note_unexplained(&mut self, quote: &Quote, command: &str, inventory: &mut Inventory) {
        if let Some((_, text)) = &mut self.unexplained
            && text.ends_with('\\')
        {
            text.extend([" ", command.trim_start_matches("> ")]);
        } else {
            self.end_command(inventory);
            self.unexplained = Some((quote.clone(), command.to_owned()));
            self.has_output = false;
        }
    }

    /// Notes a line of a description, which is newer than whatever else its command did.
    pub(super) fn note_description(&mut self, line: usize) {
        self.unexplained.take_if(|(quote, _)| quote.line <= line);
    }

    /// Notes the output of a known tool. A script that restarts a broker can print that too, so the name has to fit.
    pub(super) fn note_output(&mut self) {
        if !std::mem::replace(&mut self.has_output, true) {
            self.unexplained.take_if(|(_, command)| programs::suggests_query(command));
        }
    }

    /// An unknown program that its output has not explained may have stopped a broker.
    fn end_command(&mut self, inventory: &mut Inventory) {
        if let Some((quote, command)) = self.unexplained.take()
            && programs::has_unknown(&command, self.has_root_prompt, actions::has_known_effect)
        {
            inventory.add_cluster(quote.line, ClusterFact::Changed(Change::UnknownProgram, quote));
        }
    }

    /// Whether a line only repeats a name from the command above it, as Docker does on success.
    pub(super) fn is_echo(&self, line: usize, text: &str) -> bool {
        let (command, last_line) = &self.latest;
        line <= *last_line && command.split(' ').any(|word| word == text)
    }

    fn start(&mut self, target: &Target) {
        if let Some(index) =
            self.stopped.iter().rposition(|(stopped, _)| target.may_replace(stopped))
        {
            self.stopped.remove(index);
        }
        self.stopped.retain(|(stopped, _)| !target.includes(stopped));
    }

    pub(super) fn end_input(mut self, inventory: &mut Inventory) {
        self.end_command(inventory);
        for (_, quote) in self.stopped {
            inventory.add_cluster(quote.line, ClusterFact::Stopped(quote));
        }
    }
}

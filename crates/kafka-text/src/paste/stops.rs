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
}

impl Stops {
    pub(super) fn read(&mut self, line: usize, command: &str, inventory: &mut Inventory) {
        let quote = Quote::new(line, command);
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
        }
    }

    /// Notes that the latest command has printed the output of a known tool, as an alias or a wrapper does.
    pub(super) fn note_output(&mut self) {
        self.unexplained = None;
    }

    /// An unknown program without such output may have stopped a broker.
    fn end_command(&mut self, inventory: &mut Inventory) {
        if let Some((quote, command)) = self.unexplained.take()
            && programs::has_unknown(&command, actions::has_known_effect)
        {
            inventory.add_cluster(quote.line, ClusterFact::Changed(Change::Stop, quote));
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

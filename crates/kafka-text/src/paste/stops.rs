//! Decides whether the description can show what the pasted commands did to the brokers.

mod actions;

use std::collections::BTreeSet;

use super::blocks::Quote;
use super::{Doubt, Paste};
use actions::{Effect, Target};

/// More stopped targets than this are not matched with their starts.
const MAX_STOPPED: usize = 200;

#[derive(Default)]
pub(super) struct Stops {
    /// The index of the current input.
    input: usize,
    /// The inputs that describe partitions.
    describing: BTreeSet<usize>,
    /// For each input, the first command that may stop a broker.
    first_commands: Vec<(usize, Quote)>,
    /// The first such command below a partition, or beyond `MAX_STOPPED`.
    unmatched: Option<Quote>,
    /// What has been stopped, and not started again.
    stopped: Vec<(Target, Quote)>,
    /// The latest command, and the last line on which it can name what it has stopped or started.
    latest: (String, usize),
}

impl Stops {
    pub(super) fn note_partition(&mut self) {
        self.describing.insert(self.input);
    }

    pub(super) fn end_input(&mut self) {
        self.input += 1;
        self.latest = Default::default();
    }

    pub(super) fn read(&mut self, line: usize, command: &str) {
        let quote = Quote::new(line, command);
        let actions = actions::of(command);
        self.latest = (quote.text.clone(), line + actions.len());
        for (effect, target) in actions {
            if effect != Effect::Start {
                self.note_stop(&quote);
            }
            match effect {
                _ if self.unmatched.is_some() => return,
                Effect::Start | Effect::Restart => self.start(&target),
                Effect::Stop if self.stopped.iter().all(|(known, _)| *known != target) => {
                    self.stopped.push((target, quote.clone()))
                }
                Effect::Stop | Effect::Unknown => {}
            }
        }
    }

    /// Whether a line only repeats a name from the command above it, as Docker does on success.
    pub(super) fn is_echo(&self, line: usize, text: &str) -> bool {
        let (command, last_line) = &self.latest;
        line <= *last_line && command.split(' ').any(|word| word == text)
    }

    fn note_stop(&mut self, quote: &Quote) {
        if self.describing.contains(&self.input) || self.stopped.len() == MAX_STOPPED {
            self.unmatched.get_or_insert_with(|| quote.clone());
        } else if self.first_commands.last().is_none_or(|(input, _)| *input != self.input) {
            self.first_commands.push((self.input, quote.clone()));
        }
    }

    fn start(&mut self, target: &Target) {
        // A start in another input may have come before the stop.
        if self.first_commands.last().is_none_or(|(input, _)| *input != self.input) {
            return;
        }
        if let Some(index) =
            self.stopped.iter().rposition(|(stopped, _)| target.may_replace(stopped))
        {
            self.stopped.remove(index);
        }
        self.stopped.retain(|(stopped, _)| !target.includes(stopped));
    }

    /// A command is known to precede the description only if all of the description is below it in the same input.
    pub(super) fn doubt(self, paste: &Paste) -> Option<Doubt> {
        self.describing.first()?;
        let elsewhere = self
            .first_commands
            .into_iter()
            .find(|(input, _)| self.describing.iter().any(|other| other != input));
        if let Some(quote) = self.unmatched.or(elsewhere.map(|(_, quote)| quote)) {
            return Some(Doubt::StopCommand(quote));
        }
        let (_, latest) = self.stopped.last()?;
        (self.stopped.len() > count_gone(paste)).then(|| Doubt::StopNotShown(latest.clone()))
    }
}

/// The number of brokers with replicas that are in no ISR of a partition with a leader, and that no tool lists as running.
fn count_gone(paste: &Paste) -> usize {
    let listed = paste.brokers.iter().filter(|(_, broker)| broker.is_running == Some(true));
    let (mut known, mut running) =
        (BTreeSet::new(), BTreeSet::from_iter(listed.map(|(id, _)| *id)));
    for partition in paste.topics.iter().flat_map(|topic| &topic.described.partitions) {
        known.extend(partition.replicas.iter().filter(|id| !partition.adding.contains(id)));
        running.extend(partition.isr.iter().filter(|_| partition.leader.is_some()));
    }
    known.difference(&running).count()
}

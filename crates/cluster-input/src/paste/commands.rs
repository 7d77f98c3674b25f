//! Reads the commands of a transcript. One that is not known to leave the brokers alone outdates the output above it.

mod programs;
mod selection;
mod shell;
mod stops;

use std::collections::BTreeMap;

use super::Doubt;
use super::blocks::Quote;
use super::inventory::{Change, ClusterFact, Inventory};
pub(super) use programs::is_public;
pub(super) use shell::without_prompt;
use stops::Stops;

#[derive(Default)]
pub(super) struct Commands {
    /// The commands of the current input, each after the number of its first line.
    typed: Vec<(usize, String)>,
    /// The index of a topic and the line of a partition, for each output of the current input that describes the topic.
    described: Vec<(usize, usize)>,
    /// For each described topic, the command that selected it, unless some output of all topics has it too.
    selections: BTreeMap<usize, Option<Quote>>,
}

impl Commands {
    pub(super) fn read(&mut self, line: usize, text: &str) {
        match self.typed.last_mut() {
            Some((_, command))
                if command.ends_with(['\\', '^', '`', '|']) || text.starts_with("--") =>
            {
                command.truncate(command.trim_end_matches(['\\', '^', '`']).len());
                command.extend([" ", text.trim_start_matches("> ")]);
            }
            _ => self.typed.push((line, text.to_owned())),
        }
    }

    pub(super) fn note_partition(&mut self, topic: usize, line: usize) {
        let start = self.typed.last().map_or(0, |(start, _)| *start);
        if self.described.last().is_none_or(|(known, first)| *known != topic || *first < start) {
            self.described.push((topic, line));
        }
    }

    /// Whether a line only repeats a name from the command above it, as Docker does on success, or is the name that it asks for.
    pub(super) fn is_echo(&self, line: usize, text: &str) -> bool {
        self.typed.last().is_some_and(|(start, command)| {
            let words = || command.split(' ');
            let asks_name = shell::has("hostname pwd whoami", without_prompt(command));
            line < start + words().count() && words().any(|word| word == text)
                || asks_name && line == start + 1 && !text.contains(' ')
        })
    }

    pub(super) fn end_input(&mut self, inventory: &mut Inventory) {
        let typed = std::mem::take(&mut self.typed);
        let has_root_prompt = typed.iter().any(|(_, text)| programs::shows_root_prompt(text));
        let mut stops = Stops::default();
        for (line, text) in &typed {
            let is_known = programs::is_known(text, has_root_prompt);
            if !is_known {
                let fact = ClusterFact::Changed(Change::Unknown, Quote::new(*line, text));
                inventory.add_cluster(*line, fact);
            }
            stops.read(*line, text, is_known);
        }
        for quote in stops.into_quotes() {
            inventory.add_cluster(quote.line, ClusterFact::Stopped(quote));
        }
        let selections = selection::of_outputs(&typed);
        for (topic, line) in std::mem::take(&mut self.described) {
            let command = typed.partition_point(|(start, _)| *start <= line).checked_sub(1);
            let selection = command.and_then(|index| selections[index].clone());
            let known = self.selections.entry(topic).or_insert_with(|| selection.clone());
            known.take_if(|_| selection.is_none());
        }
    }

    /// A topic that only a selection describes shows that others may be missing. A new topic is no such sign.
    pub(super) fn doubt(&self, is_new: impl Fn(usize) -> bool) -> Option<Doubt> {
        let has_all = self.selections.values().any(Option::is_none);
        let selected = self.selections.iter().filter(|(topic, _)| !has_all || !is_new(**topic));
        selected.filter_map(|(_, quote)| quote.clone()).min().map(Doubt::Selection)
    }
}

//! Finds where the tail of a log begins inside a message. The next message of the same log dates what remains of that message.

use std::collections::BTreeMap;

use highwater_input::is_log;

use super::remainder::{Remainder, Run, Shape};
use super::timestamp::Timestamp;
use crate::paste::blocks::lines::Line;
use crate::paste::{gaps, harmless};

/// What is above the next line of one log.
#[derive(Default)]
enum Above {
    #[default]
    Nothing,
    /// A tool's output or other text, which a tail can follow in a paste.
    Output,
    /// The first line of a message, or a tool's error.
    Message,
    /// The heading of logged settings, or one of those settings.
    Settings,
    Run(Box<Run>),
}

/// The first line of a tail. `tail -c` may have cut it anywhere, also within its prefix.
struct FirstLine {
    source: String,
    run: Run,
}

/// The tails in one input. Each pod or service has its own.
#[derive(Default)]
pub(super) struct Tails {
    remainders: Vec<Remainder>,
    /// For each line of a remainder, the index of that remainder.
    by_line: BTreeMap<usize, usize>,
    logs: BTreeMap<String, Above>,
    first_line: Option<FirstLine>,
    /// Whether a line has followed the start of the input, or the latest command that shows a log.
    has_begun: bool,
    /// Whether that command is `tail -c`.
    counts_bytes: bool,
}

impl Tails {
    pub(super) fn is_empty(&self) -> bool {
        self.remainders.is_empty()
    }

    /// The remainder that a line is a part of.
    pub(super) fn remainder(&self, line: usize) -> Option<&Remainder> {
        self.by_line.get(&line).map(|index| &self.remainders[*index])
    }

    /// Whether a tail can begin on the next line.
    pub(super) fn may_begin(&self) -> bool {
        !self.has_begun
    }

    /// `time` is the one that the logger has written.
    pub(super) fn read(&mut self, line: &Line<'_>, time: Option<Timestamp>) {
        let text = line.text;
        if time.is_none() {
            // stern puts its prefix before an empty line too.
            if text.is_empty() || self.logs.contains_key(text) {
                return;
            }
            if shows_log(text) {
                self.end();
                self.has_begun = false;
                self.counts_bytes = text.contains("tail -c") || text.contains("tail --bytes");
                return;
            }
            if harmless::is_typed(text) {
                return self.read_output();
            }
            if !self.has_begun {
                return self.read_first_line(line);
            }
        }
        self.has_begun = true;
        if let Some(FirstLine { source, run }) = self.first_line.take() {
            let source = if line.source.ends_with(&source) { line.source } else { &source };
            self.logs.insert(source.to_owned(), Above::Run(Box::new(run)));
        }
        let above = self.logs.get_mut(line.source).map(std::mem::take).unwrap_or_default();
        let shape = if time.is_some() { Shape::Message } else { Shape::of(line) };
        let below = self.step(above, line, shape, time);
        match self.logs.get_mut(line.source) {
            Some(above) => *above = below,
            None => _ = self.logs.insert(line.source.to_owned(), below),
        }
    }

    /// Reads a tool's output, or a command that shows no log.
    pub(super) fn read_output(&mut self) {
        let is_below_output = self.first_line.is_none()
            && self.logs.len() == 1
            && matches!(self.logs.get(""), Some(Above::Output));
        if !is_below_output {
            self.end();
            self.logs.insert(String::new(), Above::Output);
        }
        self.has_begun = true;
    }

    /// Ends every log.
    pub(super) fn end(&mut self) {
        if let Some(first_line) = self.first_line.take() {
            self.add(first_line.run.end(None));
        }
        for above in std::mem::take(&mut self.logs).into_values() {
            if let Above::Run(run) = above {
                self.add(run.end(None));
            }
        }
    }

    fn read_first_line(&mut self, line: &Line<'_>) {
        let run = Run::from_cut(line, self.counts_bytes);
        // `kubectl` and `journalctl` have messages of their own above a log.
        if !run.is_logged() && harmless::is_noise(line.text) && line.text.contains(' ') {
            return;
        }
        if line.text.starts_with("Error") || gaps::is_omission(line.text) && !run.is_logged() {
            self.logs.insert(line.source.to_owned(), Above::Message);
        } else {
            self.first_line = Some(FirstLine { source: line.source.to_owned(), run });
        }
        self.has_begun = true;
    }

    fn step(
        &mut self,
        above: Above,
        line: &Line<'_>,
        shape: Shape,
        time: Option<Timestamp>,
    ) -> Above {
        if shape == Shape::Message {
            if let Above::Run(run) = above {
                let time = Timestamp::of_container(line).or(time);
                self.add(run.end(time.map(|time| (line, time))));
            }
            let is_heading = harmless::lists_settings(line.text, false);
            return if is_heading { Above::Settings } else { Above::Message };
        }
        let begin = || Above::Run(Box::new(Run::new(line, shape)));
        match (above, shape) {
            (Above::Run(mut run), _) => {
                if run.extend(line, shape) {
                    return Above::Run(run);
                }
                let above = if run.has_trace() { Above::Message } else { Above::Output };
                self.add(run.end(None));
                self.step(above, line, shape, time)
            }
            (Above::Settings, Shape::Setting) => Above::Settings,
            (_, Shape::Setting) => begin(),
            (Above::Message | Above::Settings, _) => Above::Message,
            (Above::Nothing, Shape::Exception | Shape::Indented) => begin(),
            (_, Shape::Frame | Shape::Detail | Shape::LastLine) => begin(),
            // The frames below a tool's error belong to that error.
            _ if line.text.contains("Exception") || line.text.contains("Error") => Above::Message,
            _ => Above::Output,
        }
    }

    fn add(&mut self, remainder: Option<Remainder>) {
        if let Some(remainder) = remainder {
            let index = self.remainders.len();
            for line in &remainder.lines {
                self.by_line.insert(*line, index);
            }
            self.remainders.push(remainder);
        }
    }
}

/// Whether a line is a command that can print the end of a log, or the heading that `tail` gives a file.
fn shows_log(text: &str) -> bool {
    const READERS: [&str; 7] = ["tail", "logs", "journalctl", "stern", "cat", "less", "sed"];
    const WITHOUT_PROMPT: [&str; 6] =
        ["tail ", "journalctl ", "stern ", "docker ", "kubectl ", "sudo "];
    let is_command = || {
        harmless::is_typed(text)
            || WITHOUT_PROMPT.iter().any(|start| text.starts_with(start)) && !is_log(text)
    };
    text.starts_with("==> ")
        || highwater_input::is_fence(text)
        || is_command() && text.split_whitespace().any(|word| READERS.contains(&word))
}

//! Tells the end of stern's output from a container that stops. stern prints `- pod › container` for both (`Tail.Close`).

use std::collections::BTreeSet;

use crate::paste::harmless::is_typed;

/// The runs of stern in one input.
#[derive(Default)]
pub(super) struct Stern {
    /// The lines on which stern has only reached the end of a log.
    ends: BTreeSet<usize>,
    run: Run,
}

#[derive(Default)]
struct Run {
    /// Whether stern waits for new lines, if the input has its command.
    follows: Option<bool>,
    begun: BTreeSet<String>,
    ended: BTreeSet<String>,
    /// Whether a container has begun or ended twice.
    has_repeats: bool,
    lines: Vec<usize>,
}

impl Stern {
    pub(super) fn has_ends(&self) -> bool {
        !self.ends.is_empty()
    }

    pub(super) fn is_end(&self, line: usize) -> bool {
        self.ends.contains(&line)
    }

    pub(super) fn read(&mut self, line: usize, text: &str) {
        let container = |sign| {
            text.strip_prefix(sign)
                .filter(|name| name.contains(" › ") && name.split(' ').count() <= 4)
        };
        if let Some(name) = container("+ ") {
            self.run.has_repeats |= !self.run.begun.insert(name.to_owned());
        } else if let Some(name) = container("- ") {
            self.run.has_repeats |= !self.run.ended.insert(name.to_owned());
            self.run.lines.push(line);
        } else if text.starts_with("stern ") || text.contains(" stern ") && is_typed(text) {
            self.end_run();
            self.run.follows = Some(
                !text.split(' ').any(|word| matches!(word, "--no-follow" | "--no-follow=true")),
            );
        }
    }

    /// With `--no-follow`, stern begins and ends each container exactly once.
    pub(super) fn end_run(&mut self) {
        let Run { follows, begun, ended, has_repeats, lines } = std::mem::take(&mut self.run);
        if !follows.unwrap_or(has_repeats || begun != ended) {
            self.ends.extend(lines);
        }
    }
}

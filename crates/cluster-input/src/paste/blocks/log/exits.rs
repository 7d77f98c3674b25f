//! Connects a fatal error with its exception, and with the node's next start.

use std::collections::BTreeMap;

use super::timestamp::Timestamp;
use super::{Entry, Message};
use crate::paste::blocks::Quote;
use crate::paste::blocks::lines::Line;

/// What a log says about a fatal error.
pub struct Exit {
    /// The name of the input.
    pub input: String,
    /// The innermost exception, or else the error's own line. The number counts within the input.
    pub cause: Quote,
    /// How many seconds later the same log shows a completed start.
    pub started_after: Option<u64>,
}

/// A fatal error that no start has followed yet.
struct Pending {
    /// The index of the error's entry.
    entry: usize,
    line: usize,
    time: Option<Timestamp>,
}

/// The fatal errors of one input, by the pod or service that logged them.
#[derive(Default)]
pub(super) struct Exits(BTreeMap<String, Vec<Pending>>);

impl Exits {
    /// Reads the last of the entries, which comes from `line`.
    pub(super) fn read_entry(
        &mut self,
        entries: &mut [Entry],
        input: &str,
        line: &Line<'_>,
        time: Option<Timestamp>,
    ) {
        let Some((entry, earlier)) = entries.split_last_mut() else { return };
        if entry.message == Message::FatalError {
            let cause = Quote::new(line.number, line.text);
            entry.exit =
                Some(Box::new(Exit { input: input.to_owned(), cause, started_after: None }));
            let pending = Pending { entry: earlier.len(), line: line.number, time };
            self.0.entry(line.source.to_owned()).or_default().push(pending);
        } else if entry.message == Message::Started {
            let node = super::patterns::writer(line.text);
            for pending in self.0.remove(line.source).unwrap_or_default() {
                let Entry { broker, exit: Some(exit), .. } = &mut earlier[pending.entry] else {
                    continue;
                };
                let times = pending.time.zip(time).filter(|_| broker.is_none() || *broker == node);
                exit.started_after =
                    times.and_then(|(from, to)| (to.seconds - from.seconds).try_into().ok());
            }
        }
    }

    /// Reads an exception of the message that begins on `first_line`.
    pub(super) fn read_exception(&self, entries: &mut [Entry], line: &Line<'_>, first_line: usize) {
        if let Some(pending) = self.0.get(line.source).and_then(|all| all.last())
            && pending.line == first_line
            && !line.text.starts_with("Suppressed: ")
            && let Some(exit) = &mut entries[pending.entry].exit
        {
            exit.cause = Quote::new(line.number, line.text);
        }
    }

    /// After a command, the lines may be another node's.
    pub(super) fn end_log(&mut self) {
        self.0.clear();
    }
}

//! How many controllers may fail, in a sentence or two.

use highwater_explorer::quorum::{QuorumStep, tolerated_failures};
use highwater_messages::{Lang, cli};

use crate::outcome::CommandResult;

pub(super) fn controllers(count: u8, lang: Lang) -> CommandResult {
    let found = tolerated_failures(count);
    let steps = found.fatal.iter().map(|step| match step {
        QuorumStep::Fail(id) => cli::controller_fails(lang, id.0),
        QuorumStep::TimeOut(id) => cli::controller_times_out(lang, id.0),
        QuorumStep::Write(id) => cli::controller_receives(lang, id.0),
    });
    let fatal = found.tolerated + 1;
    let lines = [
        cli::quorum_tolerates(lang, count, found.tolerated),
        cli::quorum_lost(lang, fatal, steps.collect::<Vec<_>>().join(", ")),
        cli::quorum_colocated(lang, fatal),
        cli::quorum_states(lang, found.states),
    ];
    CommandResult::fine(lines.join("\n") + "\n")
}

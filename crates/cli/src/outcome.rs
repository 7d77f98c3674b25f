//! What a subcommand came to: texts for both outputs and an exit code.

use std::ops::Range;

use anstyle::Style;

/// The exit codes that scripts rely on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Exit {
    /// All is well.
    Fine,
    /// An expectation did not hold, or a script did not reach its end.
    Failed,
    /// The command line or a scenario can't be understood.
    BadInput,
    /// What there was to say could not be written.
    NotWritten,
}

impl Exit {
    pub(crate) fn code(self) -> u8 {
        match self {
            Exit::Fine => 0,
            Exit::Failed => 1,
            Exit::BadInput => 2,
            Exit::NotWritten => 3,
        }
    }
}

/// What is printed and how the process ends.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct CommandResult {
    /// For the standard output.
    pub(crate) text: String,
    /// The parts of `text` that have a colour, in their order.
    pub(crate) styles: Vec<(Range<usize>, Style)>,
    /// For the standard error output.
    pub(crate) errors: String,
    pub(crate) exit: Exit,
}

impl CommandResult {
    pub(crate) fn fine(text: String) -> CommandResult {
        CommandResult { text, styles: Vec::new(), errors: String::new(), exit: Exit::Fine }
    }

    pub(crate) fn not_written(mut errors: String) -> CommandResult {
        errors.push('\n');
        CommandResult { errors, exit: Exit::NotWritten, ..CommandResult::fine(String::new()) }
    }

    pub(crate) fn bad_input(mut errors: String) -> CommandResult {
        errors.push('\n');
        CommandResult { errors, exit: Exit::BadInput, ..CommandResult::fine(String::new()) }
    }
}

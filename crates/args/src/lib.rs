//! Command-line arguments that the `highwater` command and the lab share.

mod compat;
mod settings;
mod values;

use clap::{Command, Parser};
pub use clap_complete::Shell;

#[expect(deprecated, reason = "released at this path")]
pub use compat::{AcksArgs, BrokersArgs, SettingsArgs, TopicArgs};
#[doc(hidden)]
pub use settings::{
    ClusterFlags, FlagsWithoutVersion, ProducerFlags, SettingFlags, TopicFlags, VersionFlags,
};
pub use values::{Generations, NameParser, generation, generations};

/// Parses a command line without the program's name.
///
/// # Errors
/// A usage error, or the help or version text if that was requested.
pub fn parse<P: Parser>(arguments: &[String]) -> Result<P, clap::Error> {
    let command = P::command();
    let arguments = normalize(&command, arguments);
    P::try_parse_from([command.get_name()].into_iter().chain(arguments))
}

/// Rewrites two supported spellings that clap rejects: `--help` after an invalid argument, and a switch with a
/// value (`--json=true`), which is ignored.
fn normalize<'a>(command: &Command, arguments: &'a [String]) -> Vec<&'a str> {
    let mut arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let Some(subcommand) = arguments.first().and_then(|name| command.find_subcommand(name)) else {
        return arguments;
    };
    let is_switch = |name: &str| {
        subcommand.get_arguments().any(|arg| {
            !arg.get_action().takes_values() && arg.get_long() == name.strip_prefix("--")
        })
    };
    let name = arguments[0];
    for argument in arguments.iter_mut().take_while(|argument| **argument != "--") {
        if matches!(*argument, "--help" | "-h") {
            return vec![name, argument];
        }
        if let Some((flag, _)) = argument.split_once('=')
            && is_switch(flag)
        {
            *argument = flag;
        }
    }
    arguments
}

/// The program's completion script for a shell.
#[must_use]
pub fn completions<P: Parser>(shell: Shell) -> String {
    let mut command = P::command();
    let name = command.get_name().to_owned();
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut command, name, &mut script);
    String::from_utf8_lossy(&script).into_owned()
}

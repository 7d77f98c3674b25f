//! Command-line arguments that the `highwater` command and the lab share.
//!
//! This crate is internal to Highwater.

pub mod completion;
mod settings;
mod values;
pub mod versions;

use clap::{Command, Parser};
pub use clap_complete::Shell;

pub use settings::{
    ClusterFlags, FlagsWithoutVersion, ProducerFlags, SettingFlags, TopicFlags, VersionFlags,
};
pub use values::{Generations, NameParser, generation, generations};

/// Parses a command line without the program's name.
///
/// # Errors
/// A usage error, or the help or version text if that was requested.
pub fn parse<P: Parser>(arguments: &[String]) -> Result<P, clap::Error> {
    parse_with(&mut P::command(), arguments)
}

/// As [`parse`], for a program that has added to the help of its command.
pub fn parse_with<P: Parser>(
    command: &mut Command,
    arguments: &[String],
) -> Result<P, clap::Error> {
    let (name, arguments) = (command.get_name().to_owned(), normalize(command, arguments));
    let matches = command.try_get_matches_from_mut([name].into_iter().chain(arguments))?;
    P::from_arg_matches(&matches).map_err(|error| error.format(command))
}

/// The subcommands that a command line names, outermost first.
#[must_use]
pub fn subcommands<'a>(command: &'a Command, arguments: &[String]) -> Vec<&'a Command> {
    let mut path: Vec<&Command> = Vec::new();
    for argument in arguments.iter().take_while(|argument| *argument != "--") {
        path.extend(path.last().unwrap_or(&command).find_subcommand(argument));
        if path.is_empty() {
            break;
        }
    }
    path
}

/// Rewrites two supported spellings that clap rejects: `--help` after an invalid argument, and a switch with a
/// value (`--json=true`), which is ignored.
fn normalize(command: &Command, arguments: &[String]) -> Vec<String> {
    let path = subcommands(command, arguments);
    let mut arguments = arguments.to_vec();
    if path.is_empty() {
        return arguments;
    }
    let is_switch = |name: &str| {
        path.iter().flat_map(|subcommand| subcommand.get_arguments()).any(|arg| {
            !arg.get_action().takes_values() && arg.get_long() == name.strip_prefix("--")
        })
    };
    for argument in arguments.iter_mut().take_while(|argument| **argument != "--") {
        if argument == "--help" || argument == "-h" {
            let names = path.iter().map(|subcommand| subcommand.get_name().to_owned());
            return names.chain([argument.clone()]).collect();
        }
        if let Some((flag, _)) = argument.split_once('=')
            && is_switch(flag)
        {
            argument.truncate(flag.len());
        }
    }
    arguments
}

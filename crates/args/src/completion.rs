//! Shell completions. The shell's script calls the program for each completion, as cargo's does.
//!
//! The value name of an argument chooses what is offered: `SCENARIO`, `RELEASE`, `FILE` and so on.

use std::ffi::OsStr;
use std::path::{self, PathBuf};

use clap::{Arg, Command, ValueHint};
use clap_complete::engine::{
    ArgValueCompleter, CompletionCandidate, PathCompleter, ValueCompleter,
};
use clap_complete::env::Shells;
use clap_complete::{CompleteEnv, Shell};
use highwater_protocol::version::Release;
use highwater_scenario::{conformance, failures, library};

use crate::versions;

/// The script sets this variable to the name of its shell.
const VARIABLE: &str = "HIGHWATER_COMPLETE";

/// The script that makes a shell ask this program, under the path by which the program was started.
#[must_use]
pub fn script(name: &str, shell: Shell) -> String {
    let mut program = std::env::args_os().next().map_or_else(|| name.into(), PathBuf::from);
    if program.components().count() > 1 {
        program = path::absolute(&program).unwrap_or(program);
    }
    let (shells, mut script) = (Shells::builtins(), Vec::new());
    if let Some(completer) = shells.completer(&shell.to_string()) {
        // Writing to a vector can't fail.
        let _ = completer.write_registration(
            VARIABLE,
            name,
            name,
            &program.to_string_lossy(),
            &mut script,
        );
    }
    String::from_utf8_lossy(&script).into_owned()
}

/// Prints the completions and exits, if the script has started the program.
pub fn answer_shell(command: fn() -> Command) {
    CompleteEnv::with_factory(|| with_values(command())).var(VARIABLE).complete();
}

/// Every name that stands for a scenario.
pub fn scenario_names() -> impl Iterator<Item = &'static str> {
    library::slugs().chain(failures::slugs()).chain(conformance::slugs())
}

fn with_values(command: Command) -> Command {
    command.mut_args(with_completer).mut_subcommands(with_values)
}

fn with_completer(arg: Arg) -> Arg {
    let value_name = arg.get_value_names().and_then(<[_]>::first).map(ToString::to_string);
    match value_name.as_deref().unwrap_or_default() {
        "SCENARIO" => arg.add(ArgValueCompleter::new(scenarios)),
        "RELEASE" | "VERSION" => arg.add(ArgValueCompleter::new(releases)),
        "FROM" | "TO" | "COLUMNS" => arg.add(ArgValueCompleter::new(version_list)),
        "FILE" | "PLAN" => arg.value_hint(ValueHint::FilePath),
        "DIR" => arg.value_hint(ValueHint::DirPath),
        _ => arg,
    }
}

fn scenarios(typed: &OsStr) -> Vec<CompletionCandidate> {
    let mut candidates = starting_with(typed, scenario_names());
    candidates.extend(PathCompleter::file().complete(typed));
    candidates
}

fn releases(typed: &OsStr) -> Vec<CompletionCandidate> {
    starting_with(typed, Release::NAMES)
}

/// Completes the last of the versions that commas separate.
fn version_list(typed: &OsStr) -> Vec<CompletionCandidate> {
    let text = typed.to_string_lossy();
    let earlier = &text[..text.rfind(',').map_or(0, |comma| comma + 1)];
    starting_with(typed, versions::names().iter().map(|name| format!("{earlier}{name}")))
}

fn starting_with(
    typed: &OsStr,
    names: impl IntoIterator<Item = impl AsRef<str>>,
) -> Vec<CompletionCandidate> {
    let typed = typed.to_string_lossy();
    let matching = names.into_iter().filter(|name| name.as_ref().starts_with(&*typed));
    matching.map(|name| CompletionCandidate::new(name.as_ref())).collect()
}

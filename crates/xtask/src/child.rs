//! Starting other programs.
//!
//! The tools this project installs are put on PATH for the children only; the person's own
//! environment is never changed.

use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, ensure};

use crate::places::Places;

/// Finds and starts programs, the project's own tools first.
pub(crate) struct Programs {
    root: PathBuf,
    path: OsString,
}

impl Programs {
    /// Programs for the workspace at `places`.
    pub(crate) fn new(places: &Places) -> Result<Self> {
        Self::with_folders(places, vec![places.node_bin(), places.tools_bin()], None)
    }

    /// The same, but a program on the user's PATH wins over a Node package's.
    pub(crate) fn preferring_installed(places: &Places) -> Result<Self> {
        Self::with_folders(places, vec![places.tools_bin()], Some(places.node_bin()))
    }

    fn with_folders(places: &Places, first: Vec<PathBuf>, last: Option<PathBuf>) -> Result<Self> {
        let inherited = env::var_os("PATH").unwrap_or_default();
        let path =
            env::join_paths(first.into_iter().chain(env::split_paths(&inherited)).chain(last))
                .context("put the tools on PATH")?;
        Ok(Self { root: places.root.clone(), path })
    }

    /// Where a program is, or `None` when this machine has none of that name.
    pub(crate) fn find(&self, name: &str) -> Option<PathBuf> {
        let file = format!("{name}{}", env::consts::EXE_SUFFIX);
        env::split_paths(&self.path)
            .map(|folder| folder.join(&file))
            .find(|candidate| candidate.is_file())
    }

    /// A command that runs `program` at the top of the repository with the tools on PATH.
    pub(crate) fn command(&self, program: &str) -> Command {
        let found = self.find(program);
        let mut command = Command::new(found.as_deref().unwrap_or(Path::new(program)));
        command.current_dir(&self.root).env("PATH", &self.path);
        // `cargo run` has set these for xtask. The build script of `ring` would run again because of them.
        for (name, _) in env::vars_os() {
            if ["CARGO_PKG_", "CARGO_MANIFEST_"]
                .iter()
                .any(|it| name.to_string_lossy().starts_with(it))
            {
                command.env_remove(name);
            }
        }
        // Trunk reads NO_COLOR as a flag and refuses every value but `true` and `false`.
        if env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty()) {
            command.env("NO_COLOR", "true");
        } else {
            command.env_remove("NO_COLOR");
        }
        command
    }

    /// What a program prints on its standard output, or `None` when it can't be run or fails.
    pub(crate) fn answer(&self, program: &str, arguments: &[&str]) -> Option<String> {
        self.find(program)?;
        let output = self
            .command(program)
            .args(arguments)
            .stdin(Stdio::null())
            .stderr(Stdio::null())
            .output()
            .ok()?;
        let text = String::from_utf8(output.stdout).ok()?;
        output.status.success().then_some(text)
    }
}

/// Runs a command whose output goes straight to the terminal.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let program = command.get_program().display().to_string();
    let status = command.status().with_context(|| format!("start {program}"))?;
    ensure!(status.success(), "{program} ended with {status}");
    Ok(())
}

/// Lets a command that runs until it is stopped take the place of this program: whoever stops the
/// one has stopped the other.
#[cfg(unix)]
pub(crate) fn become_program(command: &mut Command) -> Result<()> {
    let error = std::os::unix::process::CommandExt::exec(command);
    Err(error).context(format!("start {}", command.get_program().display()))
}

/// Runs a command that runs until it is stopped.
#[cfg(not(unix))]
pub(crate) fn become_program(command: &mut Command) -> Result<()> {
    run(command)
}

/// Runs a command that has nothing to say unless it fails.
pub(crate) fn run_quietly(command: &mut Command) -> Result<()> {
    let program = command.get_program().display().to_string();
    let output = command.output().with_context(|| format!("start {program}"))?;
    let (status, said) = (output.status, String::from_utf8_lossy(&output.stderr));
    ensure!(status.success(), "{program} ended with {status}: {}", said.trim());
    Ok(())
}

//! The wasm target, and the tools that cargo compiles: trunk and wasm-bindgen-cli.
//!
//! It never touches the person's `~/.cargo/bin`. A tool found on PATH is used when its version is
//! the wanted one.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::thread;

use anyhow::{Context, Result, bail};

use crate::child::{self, Programs};
use crate::places::Places;
use crate::progress;

pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// The version this project is tested with.
const TRUNK_VERSION: &str = "0.22.1";

/// A program that `cargo install` builds.
pub(super) struct CargoTool {
    /// The crate to install.
    package: &'static str,
    pub(super) version: String,
    /// The program whose `--version` tells whether it is there.
    pub(super) program: &'static str,
    why: &'static str,
    /// How long it takes to compile on two cores.
    minutes: u8,
    /// They leave out the features that the project does not use. Trunk does not compile without TLS.
    options: &'static [&'static str],
}

pub(super) fn trunk() -> CargoTool {
    CargoTool {
        package: "trunk",
        version: TRUNK_VERSION.to_owned(),
        program: "trunk",
        why: "serves the site, and builds it again after each edit",
        minutes: 4,
        options: &["--locked", "--no-default-features", "--features=rustls"],
    }
}

/// The command-line half of wasm-bindgen. It refuses modules of any other version, so the version
/// is read from Cargo.lock and stated nowhere else.
pub(super) fn bindgen_cli(places: &Places) -> Result<CargoTool> {
    let path = places.root.join("Cargo.lock");
    let lock = fs::read_to_string(&path).context("read Cargo.lock")?;
    let version =
        locked_version(&lock, "wasm-bindgen").context("Cargo.lock does not name wasm-bindgen")?;
    Ok(CargoTool {
        package: "wasm-bindgen-cli",
        version: version.to_owned(),
        program: "wasm-bindgen",
        why: "joins WebAssembly and JavaScript",
        minutes: 2,
        // Without --locked: the crate's own lock file may name versions that were withdrawn.
        options: &[
            "--no-default-features",
            "--bin=wasm-bindgen",
            // It spends most of its time in these two crates.
            "--config=profile.release.package.walrus.opt-level=1",
            "--config=profile.release.package.wasmparser.opt-level=1",
        ],
    })
}

/// The version of `package` in the text of a Cargo.lock.
fn locked_version<'a>(lock: &'a str, package: &str) -> Option<&'a str> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name);
    lines.next()?;
    lines.next()?.strip_prefix("version = \"")?.strip_suffix('"')
}

/// Adds the wasm target to the toolchain when it is not there.
pub(super) fn ensure_wasm_target(programs: &Programs) -> Result<()> {
    let query = ["--print", "target-libdir", "--target", WASM_TARGET];
    let libraries = programs.answer("rustc", &query);
    if libraries.is_some_and(|folder| Path::new(folder.trim()).is_dir()) {
        return Ok(());
    }
    if programs.find("rustup").is_none() {
        bail!(
            "this Rust has no target {WASM_TARGET}, and there is no rustup to add it: \
             install Rust by rustup, or the target by the package manager Rust came from"
        );
    }
    progress::step("wasm target: the standard library for WebAssembly (seconds)");
    child::run(programs.command("rustup").args(["target", "add", WASM_TARGET]))
}

/// Those of `wanted` that are not on PATH in the wanted version.
pub(super) fn missing<'a>(programs: &Programs, wanted: &'a [CargoTool]) -> Vec<&'a CargoTool> {
    let is_missing = |tool: &&CargoTool| {
        let answer = programs.answer(tool.program, &["--version"]);
        answer.as_deref().and_then(version_in) != Some(tool.version.as_str())
    };
    wanted.iter().filter(is_missing).collect()
}

/// `0.21.14` in `trunk 0.21.14`.
fn version_in(answer: &str) -> Option<&str> {
    answer.split_whitespace().nth(1)
}

/// Compiles `tools` side by side: each alone leaves one of two cores idle for long stretches.
pub(super) fn install(places: &Places, programs: &Programs, tools: &[&CargoTool]) -> Result<()> {
    for tool in tools {
        progress::step(&format!("{} {}: {}", tool.package, tool.version, tool.why));
        progress::note(&format!(
            "compiled once for all clones: about {} minutes on two cores",
            tool.minutes
        ));
    }
    let outcomes: Vec<Result<()>> = thread::scope(|scope| {
        let start = |tool| scope.spawn(move || install_one(places, programs, tool));
        let running: Vec<_> = tools.iter().map(|tool| start(*tool)).collect();
        let join = |thread: thread::ScopedJoinHandle<'_, _>| thread.join().expect("no panic");
        running.into_iter().map(join).collect()
    });
    outcomes.into_iter().collect()
}

fn install_one(places: &Places, programs: &Programs, tool: &CargoTool) -> Result<()> {
    // Apart for each tool, since cargo locks it; kept when interrupted, so the next run goes on.
    let build = places.tools.join("build").join(tool.package);
    let mut command = programs.command("cargo");
    command
        .args(["install", tool.package, "--version", &tool.version])
        .args(tool.options)
        // A tool of another version may be there already.
        .arg("--force")
        .arg("--root")
        .arg(&places.tools);
    compile_quickly(&mut command);
    command.env("CARGO_TARGET_DIR", &build);
    child::run(&mut command)?;
    // What is left over is only disk space: not worth failing for.
    fs::remove_dir_all(&build).ok();
    Ok(())
}

/// Sets the release profile so that the tool is there soon, whatever this project's flags are.
fn compile_quickly(command: &mut Command) {
    command
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env("CARGO_PROFILE_RELEASE_DEBUG", "false")
        .env_remove("CARGO_BUILD_TARGET")
        .env_remove("RUSTFLAGS");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_locked_version_is_that_of_the_very_package() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"1.0.0\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.130\"\nsource = \"…\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen"), Some("0.2.130"));
        assert_eq!(locked_version(lock, "yew"), None);
    }

    #[test]
    fn a_version_is_the_second_word_of_the_answer() {
        assert_eq!(version_in("trunk 0.21.14\n"), Some("0.21.14"));
        assert_eq!(version_in(""), None);
    }
}

//! The wasm target, and trunk as cargo compiles it.
//!
//! It never touches the person's `~/.cargo/bin`. A trunk on PATH is used when its version is
//! the wanted one.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Result, bail};

use crate::child::{self, Programs};
use crate::places::Places;
use crate::progress;

pub(crate) const WASM_TARGET: &str = "wasm32-unknown-unknown";

/// The version this project is tested with.
pub(super) const TRUNK_VERSION: &str = "0.22.1";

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

pub(super) fn has_trunk(programs: &Programs) -> bool {
    programs.answer("trunk", &["--version"]).as_deref().and_then(version_in) == Some(TRUNK_VERSION)
}

/// `0.21.14` in `trunk 0.21.14`.
fn version_in(answer: &str) -> Option<&str> {
    answer.split_whitespace().nth(1)
}

pub(super) fn compile_trunk(places: &Places, programs: &Programs) -> Result<()> {
    progress::step(&format!(
        "trunk {TRUNK_VERSION}: serves the site, and builds it again after each edit"
    ));
    progress::note("compiled once for all clones: about 4 minutes on two cores");
    // The folder is kept when the build is interrupted, so that the next run goes on.
    let build = places.tools.join("build/trunk");
    let mut command = programs.command("cargo");
    command
        .args(["install", "trunk", "--version", TRUNK_VERSION, "--locked"])
        // Trunk does not compile without TLS.
        .args(["--no-default-features", "--features=rustls"])
        // Another version may be there already.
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
    fn a_version_is_the_second_word_of_the_answer() {
        assert_eq!(version_in("trunk 0.21.14\n"), Some("0.21.14"));
        assert_eq!(version_in(""), None);
    }
}

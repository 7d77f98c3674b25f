//! Builds the site's WebAssembly modules with cargo, wasm-bindgen and wasm-opt.

use std::path::Path;
use std::process::Command;
use std::{env, fs, thread};

use anyhow::{Context, Result};

use crate::child::{self, Programs};
use crate::places::Places;
use crate::setup::WASM_TARGET;

/// The files of `web/wasm/src/bin`.
const MODULES: [&str; 5] = ["web", "analysis", "player", "editor", "cluster"];

/// With gzip, these passes give modules as small as `-O1` or `-Oz` does, in half the time of `-O1`.
/// Most other passes remove code that compresses better than what they add.
const WASM_OPT: &[&str] = &[
    "--optimize-level=1",
    "--shrink-level=1",
    "--duplicate-function-elimination",
    "--remove-unused-names",
    "--remove-unused-brs",
    "--optimize-instructions",
    // The lowest kilobyte is the far end of the stack, so an addition to an address can become the offset of a load.
    "--low-memory-unused",
    "--optimize-added-constants",
    "--coalesce-locals",
    "--rse",
    "--vacuum",
    "--reorder-locals",
    "--duplicate-function-elimination",
    // This puts the instances of a generic function next to each other, which saves 2 to 4 %.
    "--reorder-functions-by-name",
    // Whatever loads a module validates it.
    "--no-validation",
];

/// What separates compiler flags in CARGO_ENCODED_RUSTFLAGS.
const FLAG_SEPARATOR: &str = "\u{1f}";

/// A profile of the top `Cargo.toml`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    Serve,
    Release,
}

impl Profile {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Profile::Serve => "serve",
            Profile::Release => "release",
        }
    }
}

/// Writes each module and its JavaScript into [`Places::modules`].
pub(crate) fn build(places: &Places, programs: &Programs, profile: Profile) -> Result<()> {
    let mut cargo = programs.command("cargo");
    cargo.args(["build", "--package=highwater-web", "--target", WASM_TARGET]);
    if profile == Profile::Release {
        let sysroot = programs.answer("rustc", &["--print", "sysroot"]);
        cargo.envs([release_flags(|name| env::var(name).ok(), sysroot.as_deref())]);
    }
    thread::scope(|scope| {
        let tool = scope.spawn(|| child::run(&mut bindgen(programs, "build")));
        child::run(cargo.args(["--profile", profile.name()]))?;
        tool.join().expect("no panic")?;
        let start = |name| scope.spawn(move || bind(places, programs, profile, name));
        MODULES.map(start).into_iter().try_for_each(|thread| thread.join().expect("no panic"))
    })
}

/// `--package` would select other features than the tests do, and compile the shared dependencies again.
fn bindgen(programs: &Programs, subcommand: &str) -> Command {
    let mut command = programs.command("cargo");
    command.args([subcommand, "--quiet", "--bin=highwater-bindgen"]);
    command
}

/// Runs wasm-bindgen and wasm-opt on a compiled module, unless their result is up to date.
fn bind(places: &Places, programs: &Programs, profile: Profile, name: &str) -> Result<()> {
    let compiled = places.target.join(format!("{WASM_TARGET}/{}/{name}.wasm", profile.name()));
    let folder = places.modules(profile);
    let (module, stamp) =
        (folder.join(format!("{name}_bg.wasm")), compiled.with_extension("bound"));
    let modified = |path: &Path| fs::metadata(path).and_then(|file| file.modified()).ok();
    // This program has the options of wasm-opt, and that source those of wasm-bindgen.
    let inputs =
        [compiled.clone(), env::current_exe()?, places.root.join("crates/bindgen/src/main.rs")];
    if module.exists() && inputs.iter().all(|input| modified(input) < modified(&stamp)) {
        return Ok(());
    }
    child::run(bindgen(programs, "run").arg("--").arg(compiled).arg(&folder))?;
    if profile == Profile::Release {
        child::run(
            programs.command("wasm-opt").args(WASM_OPT).arg(&module).arg("-o").arg(&module),
        )?;
    }
    fs::write(&stamp, name).with_context(|| format!("write {}", stamp.display()))
}

/// The compiler flags of this person, and some that keep the name of their home folder out of the page,
/// since messages of panics name the source files of dependencies, and of the standard library where its
/// sources are installed. With the variable that they are for.
///
/// They are for WebAssembly alone, so that the site generator is compiled once, as for
/// the tests. But a person's own flags would hide those of a target, and a target's can have no spaces.
fn release_flags(
    variable: impl Fn(&str) -> Option<String>,
    sysroot: Option<&str>,
) -> (&'static str, String) {
    let encoded = variable("CARGO_ENCODED_RUSTFLAGS");
    let plain = || variable("RUSTFLAGS").map(|flags| flags.replace(' ', FLAG_SEPARATOR));
    let home = || variable("HOME").map(|home| format!("{home}/.cargo"));
    let mut flags: Vec<String> = encoded.or_else(plain).into_iter().collect();
    let is_plain = flags.is_empty();
    if let Some(cargo) = variable("CARGO_HOME").or_else(home) {
        flags.push(format!("--remap-path-prefix={cargo}/registry/src=registry"));
    }
    if let Some(sysroot) = sysroot.map(str::trim) {
        flags.push(format!("--remap-path-prefix={sysroot}/lib/rustlib/src/rust=rust"));
    }
    if is_plain && flags.iter().all(|flag| !flag.contains(' ')) {
        return ("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flags.join(" "));
    }
    ("CARGO_ENCODED_RUSTFLAGS", flags.join(FLAG_SEPARATOR))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn flags_of_the_person_are_kept_and_the_home_folder_is_renamed() {
        let flags = |set: &[(&str, &str)]| {
            let found = |name: &str| set.iter().find(|(key, _)| *key == name);
            release_flags(|name| found(name).map(|(_, value)| (*value).to_owned()), None)
        };
        let target = "CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS";
        let renamed = "--remap-path-prefix=h/.cargo/registry/src=registry";
        assert_eq!(flags(&[("HOME", "h")]), (target, renamed.to_owned()));
        let (name, kept) = flags(&[("HOME", "h"), ("RUSTFLAGS", "-C debuginfo=1")]);
        assert_eq!(kept, ["-C", "debuginfo=1", renamed].join(FLAG_SEPARATOR));
        assert_eq!(name, "CARGO_ENCODED_RUSTFLAGS");
        assert_eq!(flags(&[("HOME", "h h")]).0, "CARGO_ENCODED_RUSTFLAGS");
        let elsewhere = flags(&[("CARGO_HOME", "c"), ("HOME", "h")]).1;
        let renamed = "--remap-path-prefix=c/registry/src=registry";
        assert_eq!(elsewhere, renamed);
        assert_eq!(flags(&[]).1, "");
        let library = "--remap-path-prefix=s/lib/rustlib/src/rust=rust";
        assert_eq!(release_flags(|_| None, Some("s\n")).1, library);
    }
}

//! Building the page by trunk.
//!
//! What the page consists of is said in Trunk.toml and web/index.html; here is only which profile
//! and which folder.

use std::env;
use std::process::Command;

use anyhow::Result;

use crate::child::{self, Programs};
use crate::places::Places;
use crate::progress;
use crate::setup::{self, Need};

/// What building the site needs.
pub(crate) const NEEDS: &[Need] =
    &[Need::WasmTarget, Need::BindgenCli, Need::Trunk, Need::NodeTools];

/// What separates compiler flags in CARGO_ENCODED_RUSTFLAGS.
const FLAG_SEPARATOR: &str = "\u{1f}";

/// The variable from which `web/tooling/build` reads the site's address.
const BASE_URL: &str = "HIGHWATER_SITE";

/// Builds the release site into `dist`. The base URL takes precedence over the environment's.
pub(crate) fn build(places: &Places, base_url: Option<&str>) -> Result<()> {
    child::run(&mut build_command(places, base_url)?)
}

/// Sets up the tools, and returns the command of [`build`].
pub(crate) fn build_command(places: &Places, base_url: Option<&str>) -> Result<Command> {
    let programs = &setup::ensure(places, NEEDS)?.programs;
    let base_url = base_url.map(Into::into).or_else(|| env::var_os(BASE_URL)).unwrap_or_default();
    if !base_url.is_empty() {
        child::run(tool(places, programs, "check-base-url").env(BASE_URL, &base_url))?;
    }
    let dist = places.dist();
    progress::step(&format!("the release site into {}/", places.relative(&dist).display()));
    let mut command = trunk(programs, "build", true);
    command.env(BASE_URL, base_url).arg("--dist").arg(&dist);
    Ok(command)
}

/// Draws the link cards of the site in `dist`.
pub(crate) fn cards(places: &Places) -> Result<()> {
    let ready = setup::ensure(places, &[Need::NodeTools])?;
    child::run(tool(places, &ready.programs, "cards").arg(places.dist()))
}

/// Measures what visits to the release site load; fails when a budget is exceeded.
pub(crate) fn size(places: &Places) -> Result<()> {
    let ready = setup::ensure(places, &[Need::NodeTools, Need::Browser])?;
    let mut command = tool(places, &ready.programs, "size");
    if let Some(browser) = &ready.browser {
        command.env("CHROME", &browser.chrome);
    }
    child::run(command.arg(places.dist()))
}

fn tool(places: &Places, programs: &Programs, name: &str) -> Command {
    let mut command = programs.command("tsx");
    command.arg(places.node().join(format!("tooling/scripts/{name}.ts")));
    command
}

pub(crate) fn trunk(programs: &Programs, what: &str, is_release: bool) -> Command {
    let mut command = programs.command("trunk");
    command.arg(what);
    // A new release of trunk is none of a build's business, and a backtrace through trunk says
    // nothing about an error in the page.
    command.env("TRUNK_SKIP_VERSION_CHECK", "true").env("RUST_BACKTRACE", "0");
    if is_release {
        command.arg("--release");
        let sysroot = programs.answer("rustc", &["--print", "sysroot"]);
        let (name, flags) = release_flags(|name| env::var(name).ok(), sysroot.as_deref());
        command.env(name, flags);
    }
    command
}

/// The compiler flags of this person, and some that keep the name of their home folder out of the page,
/// since messages of panics name the source files of dependencies, and of the standard library where its
/// sources are installed. With the variable that they are for.
///
/// They are for WebAssembly alone, so that what Trunk.toml runs on this machine is compiled once, as for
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

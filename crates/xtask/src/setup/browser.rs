//! Chromium and, on request, Firefox and WebKitGTK. Their fonts are npm packages, listed in `web/tests/browser/fonts.conf`.
//!
//! On Debian and its relatives they are installed by apt-get when this person may do so; anywhere
//! else it is said what to install. A browser is never downloaded from anywhere but the package
//! manager.

use std::env;
use std::fs;
use std::io::{self, IsTerminal};
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, anyhow, bail};

use crate::child::{self, Programs};
use crate::progress;

/// Chromium without its user interface. It opens a page in a third of the time.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

const CHROME_NAMES: &[&str] =
    &[HEADLESS_SHELL, "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"];

/// A browser that tests can drive.
pub(crate) struct Browser {
    pub(crate) chrome: PathBuf,
}

/// Finds the browser, installing it where that is possible.
pub(super) fn ensure(programs: &Programs) -> Result<Browser> {
    let named = named_browser("CHROME")?;
    let find =
        || named.clone().or_else(|| CHROME_NAMES.iter().find_map(|name| programs.find(name)));
    if let Some(package) = Distribution::current().map(Distribution::chrome_package)
        && (find().is_none() || named.is_none() && package == HEADLESS_SHELL)
        && !has_package(programs, package)
        && let Err(failure) = apt_install(programs, &[package])
    {
        // The tests also run in another Chromium.
        find().ok_or(failure)?;
        progress::note(&format!("going on without {package}"));
    }
    let chrome = find().ok_or_else(|| {
        anyhow!("the browser tests need Chromium or Chrome: install it, or name it in $CHROME")
    })?;
    Ok(Browser { chrome })
}

/// Installs the programs that `web/tests/browser/engines.mjs` looks for.
pub(super) fn ensure_others(programs: &Programs) -> Result<()> {
    let has = |name| programs.find(name).is_some();
    let mut packages = Vec::new();
    if named_browser("FIREFOX")?.is_none() && !has("firefox") && !has("firefox-esr") {
        let is_debian = Distribution::current() == Some(Distribution::Debian);
        packages.push(if is_debian { "firefox-esr" } else { "firefox" });
    }
    if !has("Xvfb") {
        packages.push("xvfb");
    }
    if has("WebKitWebDriver") {
        return if packages.is_empty() { Ok(()) } else { apt_install(programs, &packages) };
    }
    // The driver's package has the second name in Ubuntu 26.04.
    let install_with = |driver| apt_install(programs, &[&packages[..], &[driver]].concat());
    install_with("webkit2gtk-driver")
        .or_else(|failure| install_with("webkitgtk-webdriver").or(Err(failure)))
}

fn named_browser(variable: &str) -> Result<Option<PathBuf>> {
    match env::var_os(variable).filter(|value| !value.is_empty()).map(PathBuf::from) {
        Some(path) if !path.is_file() => {
            Err(anyhow!("${variable} names no file: {}", path.display()))
        }
        named => Ok(named),
    }
}

/// A family of systems with apt-get.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Distribution {
    Debian,
    Ubuntu,
}

impl Distribution {
    fn current() -> Option<Self> {
        Self::from_os_release(&fs::read_to_string("/etc/os-release").ok()?)
    }

    /// Reads `/etc/os-release`; derivatives count as what they are made from.
    fn from_os_release(text: &str) -> Option<Self> {
        let value = |key: &str| {
            let mut lines = text.lines();
            lines.find_map(|line| line.strip_prefix(key)).unwrap_or("").trim_matches('"')
        };
        let mut names = value("ID=").split(' ').chain(value("ID_LIKE=").split(' '));
        names.find_map(|name| match name {
            "debian" => Some(Self::Debian),
            "ubuntu" => Some(Self::Ubuntu),
            _ => None,
        })
    }

    fn chrome_package(self) -> &'static str {
        match self {
            Self::Debian => HEADLESS_SHELL,
            Self::Ubuntu => "chromium-browser",
        }
    }
}

fn has_package(programs: &Programs, package: &str) -> bool {
    let status = programs.answer("dpkg-query", &["-W", "-f=${Status}", package]);
    status.is_some_and(|status| status == "install ok installed")
}

fn apt_install(programs: &Programs, packages: &[&str]) -> Result<()> {
    let list = packages.join(" ");
    let by_hand = format!("run: apt-get install {list}");
    if programs.find("apt-get").is_none() {
        bail!("missing: {list}, and there is no apt-get");
    }
    let is_root = programs.answer("id", &["-u"]).is_some_and(|id| id.trim() == "0");
    if !is_root && programs.find("sudo").is_none() {
        bail!("as root, {by_hand}");
    }
    progress::step(&format!("{list}: for the browser tests, by apt-get (about a minute)"));
    child::run_quietly(apt_get(programs, is_root).arg("update"))
        .context(format!("as root, {by_hand}"))?;
    child::run_quietly(
        apt_get(programs, is_root)
            .args(["install", "--yes", "--no-install-recommends"])
            .args(packages),
    )
    .context(format!("as root, {by_hand}"))
}

/// apt-get, as root; sudo asks for a password only where somebody can answer.
fn apt_get(programs: &Programs, is_root: bool) -> Command {
    let mut command = if is_root {
        programs.command("apt-get")
    } else {
        let mut sudo = programs.command("sudo");
        if !io::stdin().is_terminal() {
            sudo.arg("-n");
        }
        sudo.arg("apt-get");
        sudo
    };
    command.env("DEBIAN_FRONTEND", "noninteractive");
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn derivatives_use_the_package_names_of_their_parent() {
        let read = Distribution::from_os_release;
        assert_eq!(read("NAME=\"Debian GNU/Linux\"\nID=debian\n"), Some(Distribution::Debian));
        assert_eq!(read("ID=ubuntu\nID_LIKE=debian\n"), Some(Distribution::Ubuntu));
        assert_eq!(read("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n"), Some(Distribution::Ubuntu));
        assert_eq!(read("ID=fedora\n"), None);
    }
}

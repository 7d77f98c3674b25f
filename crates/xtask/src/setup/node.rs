//! Node packages: esbuild, wasm-opt, the linters, and what the end-to-end tests import.
//!
//! It never installs Node itself, and never changes the lock file.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use serde_json::Value;

use crate::child::{self, Programs};
use crate::places::Places;
use crate::progress;

/// The same version as `engines` in web/package.json.
const NODE_MAJOR_MIN: u32 = 26;

/// Installs what package-lock.json names, when that is not what is there.
pub(super) fn ensure(places: &Places, programs: &Programs) -> Result<()> {
    let version = programs.answer("node", &["--version"]);
    let enough = version.as_deref().and_then(major).is_some_and(|major| major >= NODE_MAJOR_MIN);
    if !enough || programs.find("npm").is_none() {
        let found = version.map_or("none".to_owned(), |version| version.trim().to_owned());
        bail!(
            "building and testing the site need Node.js {NODE_MAJOR_MIN} or newer with npm \
             (found: {found}); get it from nodejs.org or from your package manager"
        );
    }
    let path = places.node().join("package-lock.json");
    let lock =
        fs::read_to_string(&path).context(format!("read {}", places.relative(&path).display()))?;
    let lock = serde_json::from_str(&lock).context("read package-lock.json")?;
    if is_installed(&lock, &places.node()) {
        return Ok(());
    }
    progress::step("Node packages: esbuild, wasm-opt, linters, test tools (about half a minute)");
    child::run_quietly(programs.command("npm").arg("ci").current_dir(places.node()))
}

/// Whether `programs` finds a wasm-opt with the version of the npm package `binaryen`.
pub(super) fn has_pinned_wasm_opt(places: &Places, programs: &Programs) -> bool {
    let manifest = fs::read_to_string(places.node().join("package.json")).unwrap_or_default();
    let answer = programs.answer("wasm-opt", &["--version"]).unwrap_or_default();
    let version = answer.split_whitespace().nth(2);
    version.is_some_and(|version| manifest.contains(&format!("\"binaryen\": \"{version}.")))
}

/// `20` in `v20.20.2`.
fn major(version: &str) -> Option<u32> {
    version.trim().strip_prefix('v')?.split('.').next()?.parse().ok()
}

/// Whether every package of the lock file is in `folder`, in the locked version.
fn is_installed(lock: &Value, folder: &Path) -> bool {
    let Some(packages) = lock["packages"].as_object() else {
        return false;
    };
    // The entry with the empty name is the package itself. Optional packages are for particular platforms.
    packages.iter().filter(|(path, locked)| !path.is_empty() && locked["optional"] != true).all(
        |(path, locked)| {
            let manifest = fs::read_to_string(folder.join(path).join("package.json"));
            let installed: Option<Value> =
                manifest.ok().and_then(|text| serde_json::from_str(&text).ok());
            installed.is_some_and(|installed| installed["version"] == locked["version"])
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_major_version_of_node() {
        assert_eq!(major("v20.20.2\n"), Some(20));
        assert_eq!(major("20"), None);
    }

    #[test]
    fn a_package_that_is_not_there_is_noticed() {
        let lock = serde_json::json!({ "packages": { "": {}, "node_modules/none": { "version": "1.0.0" } } });
        let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
        assert!(!is_installed(&lock, folder));
        let nothing_wanted = serde_json::json!({ "packages": { "": {}, "node_modules/none": { "optional": true } } });
        assert!(is_installed(&nothing_wanted, folder));
    }
}

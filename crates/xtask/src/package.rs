//! `cargo xtask package`: the npm package and the archives, with the workspace's version.

use std::fs;
use std::io;
use std::path::Path;

use anyhow::{Context, Result, bail};
use sha2::{Digest, Sha256};

use crate::child::{self};
use crate::places::Places;
use crate::progress;
use crate::setup::{self, Need};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Replaces the contents of `target/artifacts`.
pub(crate) fn run(places: &Places) -> Result<()> {
    if !places.dist().join("api").is_dir() {
        bail!("dist/ is missing or outdated: run this without --no-build");
    }
    let programs = setup::ensure(places, &[Need::NodeTools])?.programs;
    let output = places.target.join("artifacts");
    if output.exists() {
        fs::remove_dir_all(&output).context("remove the earlier artifacts")?;
    }

    progress::step("npm package and archives");
    let script = places.node().join("npm/build/main.ts");
    child::run(programs.command("tsx").arg(script).arg(places.dist()).arg(&output).arg(VERSION))?;

    progress::step(&format!("version {VERSION} in {}/", places.relative(&output).display()));
    list_with_checksums(&output).context("write SHA256SUMS")
}

/// Prints the size of each file, and writes a list for `sha256sum --check`.
fn list_with_checksums(folder: &Path) -> io::Result<()> {
    let mut entries = fs::read_dir(folder)?.collect::<io::Result<Vec<_>>>()?;
    entries.sort_by_key(fs::DirEntry::file_name);
    let mut sums = String::new();
    for entry in entries {
        let (name, bytes) = (entry.file_name(), fs::read(entry.path())?);
        progress::note(&format!("{:>6} kB  {}", bytes.len().div_ceil(1000), name.display()));
        sums += &format!("{}  {}\n", hex::encode(Sha256::digest(bytes)), name.display());
    }
    fs::write(folder.join("SHA256SUMS"), sums)
}

//! Compares the engine's speed in the working tree with that of a git revision.
#![expect(clippy::float_arithmetic, reason = "a measurement is no part of the simulation")]

use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, anyhow, bail};
use serde_json::json;

use crate::child::{self, Programs};
use crate::places::Places;

/// The two programs alternate, so that other load slows both.
const PAIRS: usize = 21;
const MAX_SLOWDOWN_PERCENT: f64 = 10.0;

pub(crate) fn run(places: &Places, revision: &str) -> Result<()> {
    let programs = Programs::new(places)?;
    let commit = programs
        .answer(
            "git",
            &["rev-parse", "--verify", "--end-of-options", &format!("{revision}^{{commit}}")],
        )
        .ok_or_else(|| anyhow!("`{revision}` is not a git revision"))?;
    let folder = places.target.join("bench-engine");
    let baseline = folder.join(commit.trim());
    let source = baseline.join("source");
    fs::create_dir_all(&source).context("create the baseline's folder")?;
    let archive = baseline.join("source.tar");
    child::run(programs.command("git").args(["archive", commit.trim(), "-o"]).arg(&archive))?;
    child::run(programs.command("tar").arg("-xf").arg(&archive).arg("-C").arg(&source))?;
    let old = build(places, &programs, &source, &baseline.join("bench"))?;
    let new = build(places, &programs, &places.root, &folder.join("working-tree"))?;

    let mut pairs = Vec::new();
    for _ in 0..PAIRS {
        pairs.push((measure(&old)?, measure(&new)?));
    }
    let change = |(old, new): (f64, f64)| 100.0 * (new / old - 1.0);
    pairs.sort_by(|a, b| change(*a).total_cmp(&change(*b)));
    let [lower, median, upper] = [1, 2, 3].map(|quartile| change(pairs[quartile * PAIRS / 4]));
    let (old, new) = pairs[PAIRS / 2];
    println!("{revision}: {old} events/s\nworking tree: {new} events/s");
    println!(
        "{median:+.1} % in the median of {PAIRS} pairs; quartiles {lower:+.1} % and {upper:+.1} %"
    );
    if median < -MAX_SLOWDOWN_PERCENT {
        bail!("the engine is more than {MAX_SLOWDOWN_PERCENT} % slower");
    }
    Ok(())
}

/// Builds today's benchmark against the engine in `source`, as a package of its own in `folder`.
fn build(places: &Places, programs: &Programs, source: &Path, folder: &Path) -> Result<PathBuf> {
    // A JSON string is a valid TOML string.
    let [main, engine, protocol] = [
        places.root.join("crates/engine/benches/once.rs"),
        source.join("crates/engine"),
        source.join("crates/protocol"),
    ]
    .map(|path| json!(path.to_string_lossy()));
    let manifest = format!(
        r#"package = {{ name = "once", edition = "2024" }}
bin = [{{ name = "once", path = {main} }}]
dependencies.highwater-engine.path = {engine}
dependencies.highwater-protocol.path = {protocol}
profile.release = {{ lto = "thin", codegen-units = 4 }}
[workspace]
"#
    );
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(folder.join("Cargo.toml"), manifest))
        .context("write the benchmark's manifest")?;
    child::run(
        programs
            .command("cargo")
            .args(["build", "--release", "--target-dir", "target"])
            .current_dir(folder),
    )?;
    Ok(folder.join(format!("target/release/once{EXE_SUFFIX}")))
}

fn measure(program: &Path) -> Result<f64> {
    let output = Command::new(program).output().context("run the benchmark")?;
    String::from_utf8_lossy(&output.stdout)
        .trim()
        .parse()
        .map_err(|_| anyhow!("the benchmark failed: {}", String::from_utf8_lossy(&output.stderr)))
}

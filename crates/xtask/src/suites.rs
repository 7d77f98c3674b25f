//! The groups of tests and their runners.
//!
//! One group that fails does not keep the others from running; the summary names them all. No test
//! is written here.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

use crate::args::{Args, Suite};
use crate::child::{self, Programs};
use crate::places::Places;
use crate::setup::{self, Need};
use crate::{page, progress};

/// With this variable, the native tests play every case, and the site's build compresses less.
const ALL_TESTS: (&str, &str) = ("HIGHWATER_TESTS", "all");

/// Runs the suites that were asked for, and reports on each.
pub(crate) fn run(places: &Places, args: &Args) -> Result<()> {
    let suites = match args.only {
        Some(suite) => vec![suite],
        None if args.all => vec![Suite::Native, Suite::Unit, Suite::EndToEnd],
        None => vec![Suite::Native, Suite::Unit],
    };
    // A machine that lacks Node or a browser says so before anything is compiled.
    let needs = match suites[..] {
        [Suite::Native] => &[],
        [.., Suite::EndToEnd] => Need::FOR_TESTS,
        _ => &[Need::NodeTools],
    };
    let ready = setup::ensure(places, needs)?;
    let mut summary = Vec::new();
    let mut has_failed = false;
    for suite in suites {
        let title = match suite {
            Suite::Native => "native tests",
            Suite::Unit => "TypeScript tests",
            Suite::EndToEnd => "end-to-end tests",
        };
        let started = progress::step(title);
        let result = match suite {
            Suite::Native => {
                let is_short = !args.all && args.words.is_empty();
                let skipped: &[&str] = if is_short { &["--skip", "::large::"] } else { &[] };
                child::run(
                    cargo_test(&ready.programs, args).arg("--").args(skipped).args(&args.words),
                )
            }
            Suite::Unit => node_tests(places, &ready, "unit", args),
            Suite::EndToEnd if args.no_build => node_tests(places, &ready, "browser", args),
            Suite::EndToEnd => page::build(places, None, &[ALL_TESTS])
                .and_then(|()| node_tests(places, &ready, "browser", args)),
        };
        summary.push(match &result {
            Ok(()) => format!("{title}: passed in {}", started.elapsed()),
            Err(error) => format!("{title}: FAILED after {}: {error:#}", started.elapsed()),
        });
        has_failed |= result.is_err();
    }
    progress::step("summary");
    summary.iter().for_each(|line| progress::note(line));
    ensure!(!has_failed, "some tests failed");
    Ok(())
}

/// The command names no package, since each selection of packages has its own features, and so its own build.
fn cargo_test(programs: &Programs, args: &Args) -> Command {
    let mut command = programs.command("cargo");
    command.args(["test", "--no-fail-fast"]).envs(args.all.then_some(ALL_TESTS));
    command
}

/// Runs the tests in a folder of `web/tests`.
fn node_tests(places: &Places, ready: &setup::Ready, folder: &str, args: &Args) -> Result<()> {
    // The manual's examples and the npm package's results are checked with the native command.
    child::run(cargo_test(&ready.programs, args).args(["--quiet", "--no-run", "--test", "cli"]))?;
    let folder = places.node().join("tests").join(folder);
    let mut command = ready.programs.command("node");
    command.env("HIGHWATER_CLI", places.target.join("debug/highwater"));
    command.env("HIGHWATER_DIST", places.dist());
    command.envs(ready.browser.as_ref().map(|browser| ("CHROME", &browser.chrome)));
    // The timeout names a test that hangs.
    command.args(["--test", "--test-reporter=spec", "--test-timeout=600000"]);
    // By default Node leaves one core free, so two cores would run one file at a time. The tests wait much of the time.
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    command.arg(format!("--test-concurrency={}", cores.min(2).max(cores - 1)));
    let (mut files, patterns): (Vec<_>, Vec<_>) =
        args.words.iter().cloned().partition(|word| word.ends_with(".mjs"));
    command.args(patterns.iter().map(|pattern| format!("--test-name-pattern={pattern}")));
    if files.is_empty() {
        files = test_files(&folder)?;
    }
    child::run(command.args(files).current_dir(folder))
}

/// The test files, each of which gets a process. A file in `groups` replaces those that it imports.
/// They are given to Node one by one, since Node calls it a success when it finds none by itself.
fn test_files(folder: &Path) -> Result<Vec<String>> {
    let mut files = names_in(folder, ".test.mjs")?;
    if files.is_empty() {
        bail!("no *.test.mjs in {}", folder.display());
    }
    for name in names_in(&folder.join("groups"), ".mjs").unwrap_or_default() {
        let group = format!("groups/{name}");
        let text = fs::read_to_string(folder.join(&group)).context(format!("read {group}"))?;
        files.retain(|file| !text.lines().any(|line| line == format!("import \"../{file}\";")));
        files.push(group);
    }
    files.sort();
    Ok(files)
}

fn names_in(folder: &Path, suffix: &str) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        names.push(entry?.file_name().to_string_lossy().into_owned());
    }
    names.retain(|name| name.ends_with(suffix));
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_runs_in_its_group_or_else_alone() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("groups")).unwrap();
        let group = "import \"../a.test.mjs\";\n// import \"../b.test.mjs\";\n";
        for (name, text) in [("a.test.mjs", ""), ("b.test.mjs", ""), ("groups/g.mjs", group)] {
            fs::write(folder.path().join(name), text).unwrap();
        }
        assert_eq!(test_files(folder.path()).unwrap(), ["b.test.mjs", "groups/g.mjs"]);
    }

    #[test]
    fn a_folder_without_tests_is_no_success() {
        assert!(test_files(Path::new(env!("CARGO_MANIFEST_DIR"))).is_err());
    }
}

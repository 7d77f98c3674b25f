//! The groups of tests and their runners.
//!
//! One group that fails does not keep the others from running; the summary names them all. No test
//! is written here.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use crate::args::{Page, Suite, TestOptions};
use crate::child::{self, Programs};
use crate::failure::Failure;
use crate::page;
use crate::places::Places;
use crate::progress::{self, Started};
use crate::setup::{self, Browser, Need};
use crate::slowest::Timings;

const ALL: &[Suite] = &[Suite::Native, Suite::EndToEnd];

impl Suite {
    fn title(self) -> &'static str {
        match self {
            Suite::Native => "native tests",
            Suite::Web => "browser component tests",
            Suite::EndToEnd => "end-to-end tests",
        }
    }

    fn needs(self) -> &'static [Need] {
        match self {
            Suite::Native => &[],
            Suite::Web | Suite::EndToEnd => Need::ALL,
        }
    }
}

/// Sets up, runs the suites that were asked for, and reports on each.
pub(crate) fn run(places: &Places, options: &TestOptions) -> Result<(), Failure> {
    let suites: Vec<Suite> = match options.only {
        Some(suite) => vec![suite],
        None => ALL.to_vec(),
    };
    let needs: Vec<Need> = suites.iter().flat_map(|suite| suite.needs()).copied().collect();
    let ready = setup::ensure(places, &needs)?;
    let bench =
        Bench { places, programs: &ready.programs, browser: ready.browser.as_ref(), options };
    let mut failed = Vec::new();
    let mut timings = Timings::default();
    let mut summary = Vec::new();
    let mut skipped = BTreeSet::new();
    for suite in suites {
        let started: Started = progress::step(suite.title());
        let outcome = bench.run(suite, |line| {
            timings.read(line);
            skipped.extend(skipped_browser(line).map(str::to_owned));
        });
        let verdict = if outcome.is_ok() { "passed" } else { "FAILED" };
        summary.push(format!("{}: {verdict} in {}", suite.title(), started.elapsed()));
        if let Err(failure) = outcome {
            progress::note(&failure.to_string());
            failed.push(suite.title());
        }
    }
    progress::step("slowest tests");
    for (time, name) in timings.slowest(10) {
        progress::note(&format!("{:>10}  {name}", progress::readable(time)));
    }
    progress::step("summary");
    for line in summary.iter().chain(&skipped) {
        progress::note(line);
    }
    if !skipped.is_empty() {
        progress::note("on Debian and Ubuntu, `cargo xtask setup --browsers` installs them");
    }
    if failed.is_empty() {
        Ok(())
    } else {
        Err(Failure::new(format!("failed: {}", failed.join(", "))))
    }
}

/// The reason that `engines.mjs` gives for skipping a browser, from a line of Node's `spec` reporter.
fn skipped_browser(line: &str) -> Option<&str> {
    let (_, reason) = line.rsplit_once(" # ")?;
    reason.contains(": SKIPPED").then_some(reason)
}

/// What every suite runs with.
struct Bench<'a> {
    places: &'a Places,
    programs: &'a Programs,
    browser: Option<&'a Browser>,
    options: &'a TestOptions,
}

impl Bench<'_> {
    fn run(&self, suite: Suite, mut read: impl FnMut(&str)) -> Result<(), Failure> {
        let mut timed = |command| child::run_and_read(command, &mut read);
        if suite == Suite::Native {
            let tests = timed(self.native_tests());
            let examples =
                child::run(self.cargo_test().args(["--doc", "--"]).args(&self.options.filter));
            return tests.and(examples);
        }
        if self.options.page == Page::Build {
            page::build_release(self.places, self.programs)?;
        }
        // The npm package's results are compared with the native command's, which is built for its tests.
        child::run(self.cargo_test().args(["--quiet", "--no-run", "--test", "cli"]))?;
        timed(self.end_to_end_tests(suite)?)
    }

    /// It names no package, since each selection of packages has its own features, and so its own build.
    fn cargo_test(&self) -> Command {
        let mut command = self.programs.command("cargo");
        command.args(["test", "--no-fail-fast"]);
        command
    }

    fn native_tests(&self) -> Command {
        let mut command = self.cargo_test();
        // `--report-time` is unstable. Only the test binaries get the variable that allows it; the compiler does not.
        let runner = "target.'cfg(unix)'.runner = ['env', 'RUSTC_BOOTSTRAP=1']";
        command.args(["--tests", "--color=never", "--config", runner, "--"]);
        if cfg!(unix) {
            command.args(["-Zunstable-options", "--report-time"]);
        }
        command.args(&self.options.filter);
        command
    }

    fn end_to_end_tests(&self, suite: Suite) -> Result<Command, Failure> {
        let mut command = self.programs.command("node");
        command.env("HIGHWATER_CLI", self.places.target.join("debug/highwater"));
        command.current_dir(self.places.end_to_end());
        // A test that hangs is named, instead of the machine's patience ending.
        command.args(["--test", "--test-reporter=spec", "--test-timeout=600000"]);
        // By default Node leaves one core free, so two cores would run one file at a time. The tests wait much of the time.
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        command.arg(format!("--test-concurrency={}", cores.min(2).max(cores - 1)));
        let (files, patterns): (Vec<&String>, Vec<&String>) =
            self.options.filter.iter().partition(|word| word.ends_with(".mjs"));
        for pattern in patterns {
            command.arg(format!("--test-name-pattern={pattern}"));
        }
        if suite == Suite::Web {
            command.args(["components.test.mjs", "digests.test.mjs"]);
        } else if files.is_empty() {
            command.args(test_files(&self.places.end_to_end())?);
        } else {
            command.args(files);
        }
        command.env("HIGHWATER_DIST", self.places.dist());
        if let Some(browser) = self.browser {
            command.env("CHROME", &browser.chrome);
        }
        Ok(command)
    }
}

/// The end-to-end test files, each of which gets a process and a browser. A file in `groups` replaces those that it imports.
/// They are given to Node one by one, since Node calls it a success when it finds none by itself.
fn test_files(folder: &Path) -> Result<Vec<String>, Failure> {
    let mut files = names_in(folder, ".test.mjs")?;
    if files.is_empty() {
        return Err(Failure::new(format!("no *.test.mjs in {}", folder.display())));
    }
    for name in names_in(&folder.join("groups"), ".mjs")? {
        let group = format!("groups/{name}");
        let text = fs::read_to_string(folder.join(&group))
            .map_err(Failure::during(format!("read {group}")))?;
        files.retain(|file| !text.lines().any(|line| line == format!("import \"../{file}\";")));
        files.push(group);
    }
    files.sort();
    Ok(files)
}

fn names_in(folder: &Path, suffix: &str) -> Result<Vec<String>, Failure> {
    let during = || Failure::during("list the end-to-end tests");
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).map_err(during())? {
        names.push(entry.map_err(during())?.file_name().to_string_lossy().into_owned());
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
    fn a_missing_browser_is_reported_but_a_filtered_test_is_not() {
        let line = |reason| format!("﹣ the site works in Firefox (1.2ms) # {reason}");
        let missing = "tests in Firefox: SKIPPED. Install Firefox";
        assert_eq!(skipped_browser(&line(missing)), Some(missing));
        assert_eq!(skipped_browser(&line("test name does not match pattern")), None);
    }

    #[test]
    fn a_folder_without_tests_is_no_success() {
        assert!(test_files(Path::new(env!("CARGO_MANIFEST_DIR"))).is_err());
    }
}

//! The command line: which task, with which options.
//!
//! It only reads words; it never looks at the file system or starts anything.

use std::ffi::OsString;

use anyhow::{Context, Result, bail, ensure};
use lexopt::Arg::{Long, Value};
use lexopt::{Parser, ValueExt};

/// What `cargo xtask help` prints, and what follows an error in the command line.
pub(crate) const USAGE: &str = "\
usage: cargo xtask <task> [options]

  serve [--release] [--port N]   build the page, serve it on this machine, rebuild on change
  test [options] [-- FILTER…]    run the tests that need no built site, with a sample of the long loops
      --all                      run every test: whole loops, then the site in browsers
      --only native|unit|e2e     the Rust tests, the TypeScript modules', or the built site's.
                                 FILTER is what cargo test takes, or part of a name or X.test.mjs
      --no-build                 test the site that dist/ holds already
  build [--base-url URL]         build the release page into dist/; URL is where it is published
  package [options]              npm package and archives into target/artifacts/
      --no-build                 pack the page that dist/ holds already
  cards                          add the pictures for link cards to a dist/ that lacks them
  simulate [--seed N] [--minutes M]
                                 play random clusters and faults; `simulate --help` says more
  size [--no-build]              everything that a visit loads, against its budget
  tidy                           dependency direction, unused rules, file lengths and the like
  generate                       rewrite the catalog's keys, the reference of settings and the digests
  bench-engine REVISION          the engine's speed against a git revision; fails 10 % below it
  lab …                          play scenarios on real Kafka clusters; `lab help` says more
  setup [--lint]                 install what building and testing need, or only what the linters need
  setup --browsers               install Firefox and WebKitGTK, whose tests are skipped without them
  help                           this text

Each task first sets up what it needs and this machine lacks.
Tools go to $HIGHWATER_TOOLS, else $XDG_CACHE_HOME/highwater/tools, else ~/.cache/highwater/tools.
$HIGHWATER_DOWNLOADS names a mirror of github.com for prebuilt tools; `off` compiles them instead.
$HIGHWATER_SITE is the base URL for any task that builds; $HIGHWATER_CARDS=off skips link cards.
$CHROME and $FIREFOX name browsers that are not on PATH.
Exit codes: 0 done, 1 something failed, 2 wrong command line.";

const TASKS: [&str; 15] = [
    "serve",
    "test",
    "build",
    "package",
    "cards",
    "simulate",
    "size",
    "tidy",
    "generate",
    "bench-engine",
    "lab",
    "setup",
    "help",
    "-h",
    "--help",
];

/// What the command line asks for.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Args {
    pub(crate) task: String,
    /// `serve` builds the modules that readers get.
    pub(crate) release: bool,
    pub(crate) port: Option<u16>,
    pub(crate) base_url: Option<String>,
    /// `build` runs as the hook of Trunk.toml.
    pub(crate) for_trunk: bool,
    /// The task uses `dist` as it is.
    pub(crate) no_build: bool,
    pub(crate) lint: bool,
    pub(crate) browsers: bool,
    pub(crate) all: bool,
    pub(crate) only: Option<Suite>,
    /// A test runner's filter, a git revision, or the arguments of another program.
    pub(crate) words: Vec<String>,
}

/// A group of tests with one runner.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Suite {
    Native,
    /// The TypeScript modules and the manual's sources, in Node.
    Unit,
    /// The release site in Chromium, Firefox and WebKitGTK, and the npm package.
    EndToEnd,
}

/// Reads the words after `cargo xtask`.
pub(crate) fn parse(words: impl IntoIterator<Item = OsString>) -> Result<Args> {
    let mut parser = Parser::from_args(words);
    let task = parser.value().context("no task given")?.string()?;
    let mut args = Args { task: task.clone(), ..Args::default() };
    ensure!(TASKS.contains(&&*task), "there is no task `{task}`");
    if ["lab", "simulate"].contains(&&*task) {
        args.words = parser.raw_args()?.map(ValueExt::string).collect::<Result<_, _>>()?;
    }
    while let Some(arg) = parser.next()? {
        match (&*task, arg) {
            ("serve", Long("release")) => args.release = true,
            ("serve", Long("port")) => args.port = Some(parser.value()?.parse()?),
            ("build", Long("base-url")) => args.base_url = Some(parser.value()?.string()?),
            ("build", Long("for-trunk")) => args.for_trunk = true,
            ("package" | "size" | "test", Long("no-build")) => args.no_build = true,
            ("setup", Long("lint")) => args.lint = true,
            ("setup", Long("browsers")) => args.browsers = true,
            ("test", Long("all")) => args.all = true,
            ("test", Long("only")) => args.only = Some(parser.value()?.parse_with(suite)?),
            ("test" | "bench-engine", Value(word)) => args.words.push(word.string()?),
            (_, arg) => bail!("{task}: {}", arg.unexpected()),
        }
    }
    ensure!(args.base_url.as_deref() != Some(""), "--base-url needs a URL");
    ensure!(task != "bench-engine" || args.words.len() == 1, "bench-engine takes one git revision");
    ensure!(
        task != "test" || args.only.is_some() || args.words.is_empty(),
        "a FILTER needs --only: the test runners filter differently"
    );
    Ok(args)
}

fn suite(word: &str) -> Result<Suite, &'static str> {
    match word {
        "native" => Ok(Suite::Native),
        "unit" => Ok(Suite::Unit),
        "e2e" => Ok(Suite::EndToEnd),
        _ => Err("expected native, unit or e2e"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Args> {
        parse(line.split_whitespace().map(OsString::from))
    }

    #[test]
    fn words_after_two_dashes_and_after_lab_belong_to_another_program() {
        let test = read("test --all --only native -- high_watermark --nocapture").unwrap();
        assert_eq!((test.all, test.only), (true, Some(Suite::Native)));
        assert_eq!(test.words, ["high_watermark", "--nocapture"]);
        assert_eq!(read("lab diff --seed 7").unwrap().words, ["diff", "--seed", "7"]);
    }

    #[test]
    fn an_error_names_the_wrong_word() {
        for (line, expected) in [
            ("", "no task given"),
            ("srve", "`srve`"),
            ("tidy --no-build", "--no-build"),
            ("serve --port", "--port"),
            ("serve --port 70000", "70000"),
            ("build --base-url=", "needs a URL"),
            ("bench-engine", "one git revision"),
            ("test --only web", "native, unit or e2e"),
            ("test -- name", "--only"),
        ] {
            let error = read(line).expect_err(line).to_string();
            assert!(error.contains(expected), "{line}: {error}");
        }
    }
}

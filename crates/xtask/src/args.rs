//! The command line: which task, with which options.
//!
//! It only reads words; it never looks at the file system or starts anything.

/// What `cargo xtask help` prints, and what follows an error in the command line.
pub(crate) const USAGE: &str = "\
usage: cargo xtask <task> [options]

  serve [--release] [--port N]   build the page, serve it on this machine, rebuild on change
  test [options] [-- FILTER…]    run every test, and list the ten slowest
      --only native|e2e|web      the Rust tests, the built site's, or only its components'.
                                 FILTER is what cargo test takes, or part of a name or X.test.mjs
      --no-build                 test the page that dist/ holds already
  build [--base-url URL]         build the release page into dist/; URL is where it is published
  package [options]              npm package and archives into target/artifacts/
      --no-build                 pack the page that dist/ holds already
  cards                          add the pictures for link cards to a dist/ that lacks them
  simulate [--seed N] [--minutes M]
                                 play random clusters and faults; `simulate --help` says more
  size [--no-build]              everything that a visit loads, against its budget
  tidy                           dependency direction, banned words, file lengths and the like
  bench-engine REVISION          the engine's speed against a git revision; fails 10 % below it
  lab …                          play scenarios on real Kafka clusters; `lab help` says more
  setup [--lint]                 install what the other tasks would, or only what the linters need
  setup --browsers               install Firefox and WebKitGTK, whose tests are skipped without them
  help                           this text

Each task first sets up what it needs and this machine lacks.
Tools go to $HIGHWATER_TOOLS, else $XDG_CACHE_HOME/highwater/tools, else ~/.cache/highwater/tools.
$HIGHWATER_DOWNLOADS names a mirror of github.com for prebuilt tools; `off` compiles them instead.
$HIGHWATER_SITE is the base URL for any task that builds; $HIGHWATER_CARDS=off skips link cards.
$CHROME and $FIREFOX name browsers that are not on PATH.
Exit codes: 0 done, 1 something failed, 2 wrong command line.";

/// One of the things this program does.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Job {
    Help,
    Setup,
    SetupLint,
    SetupBrowsers,
    Serve(ServeOptions),
    Build {
        base_url: Option<String>,
    },
    /// For chats and networks, which draw no SVG.
    Cards,
    Package(Page),
    Test(TestOptions),
    Tidy,
    /// With the git revision to compare with.
    BenchEngine(String),
    Size {
        page: Page,
    },
    /// With the words for the lab's own program.
    Lab(Vec<String>),
    /// With the words for the simulation's own program.
    Simulate(Vec<String>),
}

/// How the page is served.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct ServeOptions {
    pub(crate) profile: Profile,
    /// The port asked for; without one the first free port from 8080 on is taken.
    pub(crate) port: Option<u16>,
}

/// How the page is compiled.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Compiles quickly.
    #[default]
    Debug,
    /// What readers get.
    Release,
}

/// Which tests run.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct TestOptions {
    /// `None` means all of them.
    pub(crate) only: Option<Suite>,
    pub(crate) page: Page,
    /// Words for the one suite's own test runner.
    pub(crate) filter: Vec<String>,
}

/// Whether the release page is built before it is looked at.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Page {
    Build,
    AsItIs,
}

/// A group of tests with one runner.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Suite {
    /// `cargo test` on this machine.
    Native,
    /// Those of the end-to-end tests that cover the page's components and the engine in WebAssembly.
    Web,
    /// The release page in Chromium, and briefly in Firefox and WebKitGTK.
    EndToEnd,
}

/// Reads the words after `cargo xtask`; the error says which word is wrong and what would be right.
pub(crate) fn parse(words: impl IntoIterator<Item = String>) -> Result<Job, String> {
    let mut words = words.into_iter();
    let Some(task) = words.next() else {
        return Err("no task given".to_owned());
    };
    match task.as_str() {
        "help" | "-h" | "--help" => Ok(Job::Help),
        "setup" => match words.next().as_deref() {
            None => Ok(Job::Setup),
            Some("--lint") => alone(words, Job::SetupLint),
            Some("--browsers") => alone(words, Job::SetupBrowsers),
            Some(other) => Err(format!("`{other}`: setup takes only --lint or --browsers")),
        },
        "build" => build(words),
        "package" => package(words),
        "cards" => alone(words, Job::Cards),
        "tidy" => alone(words, Job::Tidy),
        "bench-engine" => match (words.next(), words.next()) {
            (Some(revision), None) => Ok(Job::BenchEngine(revision)),
            _ => Err("bench-engine takes one git revision".to_owned()),
        },
        "size" => size(words),
        "serve" => serve(words),
        "test" => test(words),
        "lab" => Ok(Job::Lab(words.collect())),
        "simulate" => Ok(Job::Simulate(words.collect())),
        other => Err(format!(
            "there is no task `{other}`; the tasks are serve, test, simulate, build, package, size, tidy, lab, setup"
        )),
    }
}

fn alone(mut words: impl Iterator<Item = String>, task: Job) -> Result<Job, String> {
    match words.next() {
        None => Ok(task),
        Some(word) => Err(format!("`{word}`: this task takes no options")),
    }
}

fn build(mut words: impl Iterator<Item = String>) -> Result<Job, String> {
    let mut base_url = None;
    while let Some(word) = words.next() {
        let url = match word.split_once('=') {
            Some(("--base-url", url)) => Some(url.to_owned()),
            None if word == "--base-url" => words.next(),
            _ => return Err(format!("`{word}`: build takes only --base-url URL")),
        };
        base_url = Some(url.filter(|url| !url.is_empty()).ok_or("--base-url needs a URL")?);
    }
    Ok(Job::Build { base_url })
}

fn package(words: impl Iterator<Item = String>) -> Result<Job, String> {
    let mut page = Page::Build;
    for word in words {
        match word.as_str() {
            "--no-build" => page = Page::AsItIs,
            other => return Err(format!("`{other}`: package takes only --no-build")),
        }
    }
    Ok(Job::Package(page))
}

fn size(words: impl Iterator<Item = String>) -> Result<Job, String> {
    let mut page = Page::Build;
    for word in words {
        match word.as_str() {
            "--no-build" => page = Page::AsItIs,
            other => return Err(format!("`{other}`: size takes only --no-build")),
        }
    }
    Ok(Job::Size { page })
}

fn serve(mut words: impl Iterator<Item = String>) -> Result<Job, String> {
    let mut options = ServeOptions::default();
    while let Some(word) = words.next() {
        match word.as_str() {
            "--release" => options.profile = Profile::Release,
            "--port" => {
                let port = words.next().ok_or("--port needs a number")?;
                let port = port
                    .parse()
                    .map_err(|_| format!("--port {port}: expected a number from 1 to 65535"))?;
                options.port = Some(port);
            }
            other => return Err(format!("`{other}`: serve takes --release and --port N")),
        }
    }
    Ok(Job::Serve(options))
}

fn test(mut words: impl Iterator<Item = String>) -> Result<Job, String> {
    let mut options = TestOptions { only: None, page: Page::Build, filter: Vec::new() };
    while let Some(word) = words.next() {
        match word.as_str() {
            "--only" => options.only = Some(suite(words.next().as_deref())?),
            "--no-build" => options.page = Page::AsItIs,
            "--" => options.filter = words.by_ref().collect(),
            other => {
                return Err(format!(
                    "`{other}`: test takes --only native|web|e2e, --no-build and -- FILTER"
                ));
            }
        }
    }
    if options.only.is_none() && !options.filter.is_empty() {
        return Err("a FILTER needs --only: the test runners filter differently".to_owned());
    }
    Ok(Job::Test(options))
}

fn suite(word: Option<&str>) -> Result<Suite, String> {
    match word {
        Some("native") => Ok(Suite::Native),
        Some("web") => Ok(Suite::Web),
        Some("e2e") => Ok(Suite::EndToEnd),
        Some(other) => Err(format!("--only {other}: expected native, web or e2e")),
        None => Err("--only needs native, web or e2e".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Result<Job, String> {
        parse(line.split_whitespace().map(str::to_owned))
    }

    fn complaint(line: &str) -> String {
        read(line).expect_err("a wrong command line")
    }

    #[test]
    fn tasks_and_their_options() {
        assert_eq!(read("setup"), Ok(Job::Setup));
        for line in ["build --base-url https://a/b", "build --base-url=https://a/b"] {
            assert_eq!(read(line), Ok(Job::Build { base_url: Some("https://a/b".to_owned()) }));
        }
        assert!(complaint("build --base-url").contains("needs a URL"));
        assert_eq!(read("package --no-build"), Ok(Job::Package(Page::AsItIs)));
        assert_eq!(read("simulate --seed 7"), Ok(Job::Simulate(vec!["--seed".into(), "7".into()])));
        assert_eq!(read("--help"), Ok(Job::Help));
        assert_eq!(
            read("serve --port 9000 --release"),
            Ok(Job::Serve(ServeOptions { profile: Profile::Release, port: Some(9000) }))
        );
        assert_eq!(read("size --no-build"), Ok(Job::Size { page: Page::AsItIs }));
    }

    #[test]
    fn words_after_two_dashes_belong_to_the_test_runner() {
        assert_eq!(
            read("test --only native -- high_watermark --nocapture"),
            Ok(Job::Test(TestOptions {
                only: Some(Suite::Native),
                page: Page::Build,
                filter: vec!["high_watermark".to_owned(), "--nocapture".to_owned()],
            }))
        );
    }

    #[test]
    fn a_wrong_word_is_named_with_what_would_be_right() {
        assert_eq!(complaint(""), "no task given");
        assert!(complaint("srve").contains("`srve`"));
        assert!(complaint("tidy --fast").contains("`--fast`"));
        assert!(complaint("serve --port").contains("number"));
        assert!(complaint("serve --port 70000").contains("65535"));
        assert!(complaint("test --only unit").contains("native, web or e2e"));
        assert!(complaint("test -- name").contains("--only"));
    }
}

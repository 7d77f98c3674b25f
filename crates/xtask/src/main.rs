//! `cargo xtask`: sets up what a fresh machine lacks, serves and builds the page, runs every test,
//! and checks what no compiler checks (`tidy`, `size`).
//!
//! It never contains anything of the product: no rule of Kafka, no scenario, no drawing. It is
//! compiled before everything else, so it stays small.
#![expect(
    clippy::print_stdout,
    reason = "a command-line program: its output is for the person who started it"
)]

mod args;
mod bench_engine;
mod child;
mod failure;
mod package;
mod page;
mod places;
mod progress;
mod serve;
mod setup;
mod slowest;
mod suites;
mod tidy;

use std::process::ExitCode;

use args::Job;
use failure::Failure;
use places::Places;
use setup::Need;

fn main() -> ExitCode {
    let task = match args::parse(std::env::args().skip(1)) {
        Ok(task) => task,
        Err(wrong) => {
            eprintln!("error: {wrong}\n\n{}", args::USAGE);
            return ExitCode::from(2);
        }
    };
    match run(task) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("error: {failure}");
            ExitCode::FAILURE
        }
    }
}

fn run(task: Job) -> Result<(), Failure> {
    if task == Job::Help {
        println!("{}", args::USAGE);
        return Ok(());
    }
    let places = Places::find()?;
    match task {
        Job::Help => unreachable!("answered above, where no workspace is needed"),
        Job::Setup => setup::ensure(&places, Need::ALL).map(|_| ()),
        Job::SetupLint => setup::ensure(&places, &[Need::WasmTarget, Need::NodeTools]).map(|_| ()),
        Job::SetupBrowsers => setup::ensure(&places, &[Need::OtherBrowsers]).map(|_| ()),
        Job::Serve(options) => serve::run(&places, &options),
        Job::Build { base_url } => page::build_for(&places, base_url.as_deref()),
        Job::Cards => page::cards(&places),
        Job::Package(site) => package::run(&places, site),
        Job::Test(options) => suites::run(&places, &options),
        Job::BenchEngine(revision) => bench_engine::run(&places, &revision),
        Job::Tidy => tidy::run(&places),
        Job::Size { page } => page::size(&places, page),
        Job::Lab(words) => run_package(&places, "highwater-lab", &words),
        Job::Simulate(words) => run_package(&places, "highwater-simulation", &words),
    }
}

/// Hands over to a package's own program, which is compiled for those who want it only.
fn run_package(places: &Places, package: &str, words: &[String]) -> Result<(), Failure> {
    let cargo = ["run", "--quiet", "--locked", "--package", package, "--"];
    child::run(child::Programs::new(places)?.command("cargo").args(cargo).args(words))
}

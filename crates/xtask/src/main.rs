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
mod modules;
mod package;
mod page;
mod places;
mod progress;
mod serve;
mod setup;
mod suites;
mod tidy;

use std::process::ExitCode;

use anyhow::Result;
use args::Args;
use places::Places;
use setup::Need;

fn main() -> ExitCode {
    let args = match args::parse(std::env::args_os().skip(1)) {
        Ok(args) => args,
        Err(wrong) => {
            eprintln!("error: {wrong}\n\n{}", args::USAGE);
            return ExitCode::from(2);
        }
    };
    match run(&args) {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => {
            eprintln!("error: {failure:#}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: &Args) -> Result<()> {
    let places = &Places::find()?;
    if !args.no_build && ["package", "size"].contains(&&*args.task) {
        page::build(places, None, &[])?;
    }
    match &*args.task {
        "setup" if args.lint => {
            setup::ensure(places, &[Need::WasmTarget, Need::NodeTools]).map(drop)
        }
        "setup" if args.browsers => setup::ensure(places, &[Need::OtherBrowsers]).map(drop),
        "setup" => setup::ensure(places, Need::FOR_TESTS).map(drop),
        "serve" => serve::run(places, args),
        "build" if args.for_trunk => page::build_for_trunk(places),
        "build" => page::build(places, args.base_url.as_deref(), &[]),
        "cards" => page::cards(places),
        "package" => package::run(places),
        "test" => suites::run(places, args),
        "bench-engine" => bench_engine::run(places, &args.words[0]),
        "tidy" => tidy::run(places),
        "generate" => generate(places),
        "size" => page::size(places),
        "lab" => run_package(places, "highwater-lab", &args.words),
        "simulate" => run_package(places, "highwater-random-tests", &args.words),
        _ => {
            println!("{}", args::USAGE);
            Ok(())
        }
    }
}

/// The keys come first, because the other programs don't compile with outdated ones.
fn generate(places: &Places) -> Result<()> {
    let programs =
        [["--package", "highwater-catalog"], ["--example", "settings"], ["--example", "digests"]];
    let installed = child::Programs::new(places)?;
    programs.iter().try_for_each(|it| child::run(installed.command("cargo").arg("run").args(it)))
}

/// Hands over to a package's own program, which is compiled for those who want it only.
fn run_package(places: &Places, package: &str, words: &[String]) -> Result<()> {
    let cargo = ["run", "--quiet", "--locked", "--package", package, "--"];
    child::run(child::Programs::new(places)?.command("cargo").args(cargo).args(words))
}

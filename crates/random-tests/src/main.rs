//! Runs the simulation on consecutive seeds: `cargo xtask simulate`.
#![expect(clippy::print_stdout, reason = "a failing scenario goes to standard output")]

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use clap::Parser;
use highwater_random_tests::Simulation;

/// After so many runs, a kind of command or event that was not reached is a failure.
const RUNS_FOR_COVERAGE: u64 = 3_000;

/// A long run would otherwise spend its time on one failure.
const SHRINK_TIME: Duration = Duration::from_secs(30);

/// Plays random clusters and faults. A failure is shrunk, and printed as a scenario.
#[derive(Parser)]
#[command(name = "cargo xtask simulate")]
struct Options {
    /// The first seed; the following runs count up from it
    #[arg(long, value_name = "N", default_value_t = 0)]
    seed: u64,
    /// What is added for the next seed. A family of scenarios recurs at a fixed distance
    #[arg(long, value_name = "N", default_value_t = 1)]
    step: u64,
    /// How long to run; 0 plays one seed
    #[arg(long, value_name = "M", default_value_t = 0)]
    minutes: u32,
    /// How many seeds to play, instead of a time
    #[arg(long, value_name = "N", conflicts_with = "minutes", value_parser = clap::value_parser!(u64).range(1..))]
    runs: Option<u64>,
    /// Go on after a failure
    #[arg(long)]
    keep_going: bool,
    /// Check a scenario that an earlier run printed
    #[arg(long, value_name = "FILE", conflicts_with_all = ["seed", "minutes", "runs", "keep_going"])]
    replay: Option<PathBuf>,
}

fn main() -> ExitCode {
    let options = Options::parse();
    let has_passed = match &options.replay {
        Some(path) => match std::fs::read_to_string(path) {
            Ok(text) => Simulation::default().replay(&text).map_err(|it| println!("{it}")).is_ok(),
            Err(error) => {
                eprintln!("error: cannot read {}: {error}", path.display());
                return ExitCode::from(2);
            }
        },
        None => simulate(&options),
    };
    if has_passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn simulate(options: &Options) -> bool {
    let mut simulation = Simulation::default();
    let (start, duration) = (Instant::now(), Duration::from_secs(60 * u64::from(options.minutes)));
    let (mut seed, mut failures) = (options.seed, 0);
    loop {
        if let Err(found) = simulation.run(seed) {
            eprintln!("seed {seed} failed: {}", found.failure);
            let began = Instant::now();
            println!("{}", simulation.shrink_while(found, || began.elapsed() < SHRINK_TIME));
            failures += 1;
        }
        let played = simulation.coverage.runs + failures;
        let is_done = options.runs.map_or(start.elapsed() >= duration, |runs| played >= runs);
        if is_done || (failures > 0 && !options.keep_going) {
            break;
        }
        seed = seed.wrapping_add(options.step);
    }
    let coverage = &simulation.coverage;
    eprintln!(
        "seeds {} to {seed}: {} passed with {} events, {failures} failed",
        options.seed, coverage.runs, coverage.events
    );
    eprintln!("{}", coverage.losses);
    eprintln!(
        "comparisons with different outcomes: {}, of which {} have no cause",
        coverage.differing, coverage.without_cause
    );
    let missing = coverage.missing();
    let lacks_coverage = coverage.runs >= RUNS_FOR_COVERAGE && !missing.is_empty();
    if lacks_coverage {
        eprintln!("never reached: {}", missing.join(", "));
    }
    failures == 0 && !lacks_coverage
}

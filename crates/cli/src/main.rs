//! The `highwater` command: lists, runs, checks and describes scenarios, answers questions about them, and explores what can break.
//!
//! It never decides a rule of Kafka and never changes what a scenario says; it reads, plays and
//! prints. What each subcommand prints is made as a text first, so that all of it can be tested.

mod app;
mod args;
mod ask;
mod before;
mod check;
mod compare;
mod describe;
mod explore;
mod failures;
mod findings;
mod help;
mod list;
mod outcome;
mod output;
mod progress;
mod run;
mod save;
mod snapshot;
mod source;
mod stress;
mod suggest;
mod svg;
mod sweep;
mod table;
mod trace;
mod upgrade;
mod wrap;

use std::io;
use std::process::ExitCode;

use clap::{CommandFactory, Parser};
use highwater_args::{Shell, completion};
use highwater_report as report;

use outcome::CommandResult;

const AFTER_HELP: &str = "\
Examples:
  highwater list crash
  highwater run two-crashes --rf 2
  highwater help run

Exit codes:
  0  Success
  1  A check failed, or a run ended early
  2  Bad input
  3  The output could not be written";

const COMPLETIONS_HELP: &str = "\
The script asks this program for commands, flags, scenarios and releases. Load it when the shell starts. For bash, add this line to ~/.bashrc:
  source <(highwater completions bash)

Examples:
  highwater completions zsh";

/// Simulate Kafka replication and find out what a failure loses
#[derive(Parser)]
#[command(name = "highwater", version, args_override_self = true, after_help = AFTER_HELP)]
enum Command {
    /// List or search the scenarios of the library
    List(list::ListArgs),
    /// Run a scenario and report what happened
    Run(run::RunArgs),
    /// Run a scenario at every replication factor up to 5, min.insync.replicas and unclean setting
    Sweep(sweep::SweepArgs),
    /// Run every failure of the playground under your settings, beside RF 3, minimum 2 and acks=all
    Failures(failures::FailuresArgs),
    /// Run the same random incidents at every replication factor, minimum and unclean setting
    Stress(stress::StressArgs),
    /// Run scenarios, report failed expectations, and warn about skipped lines and controls
    Check(check::CheckArgs),
    /// Print what Kafka's tools and checkpoint files would show
    Describe(describe::DescribeArgs),
    /// Explain what caused an event or a value
    Why(ask::WhyArgs),
    /// Show what happened to a record or a batch
    Record(ask::RecordArgs),
    /// Compare a broker's view with the actual state of the cluster
    Inspect(ask::InspectArgs),
    /// Show what each single fault would lose at a given time
    #[command(after_help = ask::DANGER_EXAMPLES)]
    Danger(ask::MomentArgs),
    /// Show when in a run a single fault would have lost records
    #[command(after_help = ask::WINDOWS_EXAMPLES)]
    Windows(ask::QueryArgs),
    /// Compare runs under two to four versions or settings
    Compare(compare::CompareArgs),
    /// Play every failure under two releases, and list the rules that make a difference
    Upgrade(upgrade::UpgradeArgs),
    /// Draw a scenario as SVG, PNG or animated GIF
    Svg(svg::SvgArgs),
    /// Check a real cluster before a restart or a change, and explain its logs
    Before(before::BeforeArgs),
    /// Find out whether an application can lose or repeat a record, from its configuration
    App(app::AppArgs),
    /// Read a running cluster into a file that `before` and the page can check
    Snapshot(snapshot::SnapshotArgs),
    /// Search for the fewest faults that violate a safety property
    Explore(explore::ExploreArgs),
    /// Print a shell completion script
    #[command(after_help = COMPLETIONS_HELP)]
    Completions {
        /// The shell that loads the script
        shell: Shell,
    },
}

/// With the system's allocator, a sixth of the instructions of `before` allocate and free.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    completion::answer_shell(Command::command);
    let arguments: Vec<String> = std::env::args_os()
        .skip(1)
        .map(|argument| argument.to_string_lossy().into_owned())
        .collect();
    let width = wrap::width(&io::stdout());
    let mut definition = help::with_overview(Command::command(), width);
    let mut outcome = match highwater_args::parse_with(&mut definition, &arguments) {
        Ok(command) => execute(&command).unwrap_or_else(|error| error),
        Err(error) if error.use_stderr() => {
            CommandResult::bad_input(suggest::usage_error(error, &definition, &arguments))
        }
        // Help is output like any other: failing to write it is exit code 3. clap wraps all but the usage.
        Err(help) => CommandResult::fine(wrap::wrap(&help.to_string(), width)),
    };
    outcome.errors = wrap::wrap(&outcome.errors, wrap::width(&io::stderr()));
    ExitCode::from(output::write(&outcome).code())
}

fn execute(command: &Command) -> Result<CommandResult, CommandResult> {
    match command {
        Command::List(args) => Ok(list::list(args)),
        Command::Run(args) => run::run(args),
        Command::Sweep(args) => sweep::sweep(args),
        Command::Failures(args) => failures::failures(args),
        Command::Stress(args) => stress::stress(args),
        Command::Check(args) => check::check(args),
        Command::Describe(args) => describe::describe(args),
        Command::Why(args) => ask::why(args),
        Command::Record(args) => ask::record(args),
        Command::Inspect(args) => ask::inspect(args),
        Command::Danger(args) => ask::danger(args),
        Command::Windows(args) => ask::windows(args),
        Command::Compare(args) => compare::compare(args),
        Command::Upgrade(args) => upgrade::upgrade(args),
        Command::Svg(args) => svg::svg(args),
        Command::App(args) => app::app(args),
        Command::Before(args) => before::before(args),
        Command::Snapshot(args) => snapshot::snapshot(args),
        Command::Explore(args) => explore::explore(args),
        Command::Completions { shell } => {
            Ok(CommandResult::fine(completion::script("highwater", *shell)))
        }
    }
}

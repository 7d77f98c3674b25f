//! The `highwater` command: lists, runs, checks and describes scenarios, answers questions about them, and explores what can break.
//!
//! It never decides a rule of Kafka and never changes what a scenario says; it reads, plays and
//! prints. What each subcommand prints is made as a text first, so that all of it can be tested.

mod args;
mod ask;
mod before;
mod check;
mod describe;
mod explore;
mod list;
mod outcome;
mod output;
mod report;
mod run;
mod source;
mod svg;
mod sweep;
mod trace;

use std::process::ExitCode;

use args::Request;
use outcome::CommandResult;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args_os()
        .skip(1)
        .map(|argument| argument.to_string_lossy().into_owned())
        .collect();
    let outcome = match args::parse(&arguments, args::language_of_environment()) {
        Ok(request) => answer(&request),
        Err(mistake) => CommandResult::bad_input(format!("{mistake}\n\n{}", args::USAGE)),
    };
    ExitCode::from(output::write(&outcome).code())
}

fn answer(request: &Request) -> CommandResult {
    match request {
        Request::Help => CommandResult::fine(args::USAGE.to_owned()),
        Request::List(form) => list::list(*form),
        Request::Run(wish) => run::run(wish),
        Request::Sweep(args) => sweep::sweep(args).unwrap_or_else(|error| error),
        Request::Check(wish) => check::check(wish),
        Request::Describe(wish) => describe::describe(wish),
        Request::Ask(wish) => ask::ask(wish),
        Request::Svg(wish) => svg::svg(wish),
        Request::Explore(wish) => explore::explore(wish),
        Request::Before(wish) => before::before(wish),
    }
}

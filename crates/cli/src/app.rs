//! `highwater app`: whether an application can lose or repeat a record.

use clap::builder::PossibleValuesParser;
use highwater_application::{
    CLIENT_VERSION, Input, Options, Outcome, PROFILE, SWITCHES, TOPIC, WITH_CONSUMER, WITH_PRODUCER,
};
use highwater_args::{NameParser, TopicFlags, VersionFlags};
use highwater_assessment::plain;

use crate::args::LangArgs;
use crate::before::input;
use crate::outcome::{CommandResult, Exit};
use crate::{report, wrap};

const AFTER_HELP: &str = "\
Exits with 1 if a record can be lost or never processed, or if that is not known.

Examples:
  highwater app application.yml --failed-record dead-letter
  highwater app application.yml --profile prod --failed-record stop --rf 2
  highwater app application.yml --scenario processedTwice";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct AppArgs {
    /// Spring Boot's YAML or properties, client properties, a client's log, or - for stdin. One file can describe the topic
    #[arg(value_name = "FILE", required = true, value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
    /// The active profiles of Spring, separated by commas
    #[arg(long, value_name = "NAME", action = clap::ArgAction::Append)]
    profile: Vec<String>,
    /// The value of a placeholder
    #[arg(long, value_name = "NAME=VALUE", value_parser = pair, action = clap::ArgAction::Append)]
    set: Vec<(String, String)>,
    /// The application's topic, if several are described
    #[arg(long, value_name = "NAME")]
    topic: Option<String>,
    /// The version of the Java clients; by default the newest that supports the brokers
    #[arg(long, value_name = "RELEASE", help_heading = "Kafka version")]
    client_version: Option<String>,
    #[command(flatten)]
    version: VersionFlags,
    #[command(flatten)]
    settings: TopicFlags,
    /// What the code does when a write fails [default: handle]
    #[arg(long, value_parser = switch(0), help_heading = "The application's code")]
    send_error: Option<String>,
    /// When the code processes a record [default: inline]
    #[arg(long, value_parser = switch(1), help_heading = "The application's code")]
    processing: Option<String>,
    /// What becomes of a record that keeps failing [default: skip with Spring, otherwise stop]
    #[arg(long, value_parser = switch(2), help_heading = "The application's code")]
    failed_record: Option<String>,
    /// What the code does with a record that arrives again [default: process]
    #[arg(long, value_parser = switch(3), help_heading = "The application's code")]
    redelivery: Option<String>,
    /// The code has a producer, even if the files have no setting of one
    #[arg(long, help_heading = "The application's code")]
    with_producer: bool,
    /// The code has a consumer, even if the files have no setting of one
    #[arg(long, help_heading = "The application's code")]
    with_consumer: bool,
    #[command(flatten)]
    lang: LangArgs,
    /// Print JSON
    #[arg(long, help_heading = "Output")]
    json: bool,
    /// Print the scenario that shows an outcome, for `highwater run` or the playground
    #[arg(long, value_name = "OUTCOME", conflicts_with = "json", help_heading = "Output")]
    #[arg(value_parser = NameParser::new(Outcome::ALL.map(Outcome::key), |key| Outcome::ALL.into_iter().find(|it| it.key() == key)))]
    scenario: Option<Outcome>,
}

fn switch(index: usize) -> PossibleValuesParser {
    SWITCHES[index].values.into()
}

fn pair(text: &str) -> Result<(String, String), &'static str> {
    let (name, value) = text.split_once('=').ok_or("expected NAME=VALUE")?;
    Ok((name.to_owned(), value.to_owned()))
}

impl AppArgs {
    fn options(&self) -> Options {
        let switches = [&self.send_error, &self.processing, &self.failed_record, &self.redelivery];
        let switches = SWITCHES.iter().map(|switch| switch.name).zip(switches.map(Clone::clone));
        let named = switches.chain([
            (PROFILE, (!self.profile.is_empty()).then(|| self.profile.join(","))),
            (TOPIC, self.topic.clone()),
            (CLIENT_VERSION, self.client_version.clone()),
            (WITH_PRODUCER, self.with_producer.then(|| "true".to_owned())),
            (WITH_CONSUMER, self.with_consumer.then(|| "true".to_owned())),
        ]);
        let named = named.filter_map(|(name, value)| Some((name.to_owned(), value?)));
        let values = self.set.iter().cloned().chain(named).collect();
        Options { overrides: self.settings.0.over(&self.version.0), values, ..Options::default() }
    }
}

pub(crate) fn app(args: &AppArgs) -> Result<CommandResult, CommandResult> {
    let texts = args.files.iter().map(|name| input::read(name)).collect::<Result<Vec<_>, _>>()?;
    let inputs =
        Vec::from_iter(args.files.iter().zip(&texts).map(|(name, text)| Input { name, text }));
    let answer = highwater_application::check(&inputs, &args.options(), args.lang.get())
        .map_err(CommandResult::bad_input)?;
    if let Some(outcome) = args.scenario {
        let row = &answer.outcomes[&outcome];
        let absent = || {
            CommandResult::bad_input(format!(
                "no scenario shows `{}`: {}",
                outcome.key(),
                row.summary
            ))
        };
        return row.scenario.clone().map(CommandResult::fine).ok_or_else(absent);
    }
    let text = if args.json {
        report::pretty(&answer)
    } else {
        let text = format!("{}\n\n{}", answer.headline, plain::write(&answer.document(None)));
        let (diff, width) = (
            answer.change.as_ref().map_or("", |change| &change.diff),
            wrap::width(&std::io::stdout()),
        );
        let line = |line| {
            if diff.lines().any(|it| it == line) {
                format!("{line}\n")
            } else {
                wrap::wrap(line, width) + "\n"
            }
        };
        text.lines().map(line).collect()
    };
    let exit = if answer.keeps_records { Exit::Fine } else { Exit::Failed };
    Ok(CommandResult { exit, ..CommandResult::fine(text) })
}

//! `highwater app`: whether an application can lose or repeat a record.

use clap::builder::PossibleValuesParser;
use highwater_application::{
    CLIENT_VERSION, IGNORED, Input, Options, Outcome, PREFER, PROFILE, Part, Request, SWITCHES,
    TOPIC, WITH_CONSUMER, WITH_PRODUCER,
};
use highwater_args::{NameParser, TopicFlags, VersionFlags};
use highwater_assessment::plain;
use highwater_cluster_check::cluster;

use crate::args::LangArgs;
use crate::before::{clock, input};
use crate::outcome::{CommandResult, Exit};
use crate::{findings, report, wrap};

const AFTER_HELP: &str = "\
Exits with 1 if a record can be lost or never processed, or if that is not known.

Examples:
  highwater app application.yml --failed-record dead-letter
  highwater app application.yml --set acks=all --failed-record stop --rf 2
  highwater app application.yml --scenario processedTwice";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct AppArgs {
    /// Spring Boot's YAML or properties, client properties, a client's log, or - for stdin. Other files are searched for settings, or describe the topic
    #[arg(value_name = "FILE", required = true, value_hint = clap::ValueHint::FilePath)]
    files: Vec<String>,
    /// The active profiles of Spring, separated by commas
    #[arg(long, value_name = "NAME", action = clap::ArgAction::Append)]
    profile: Vec<String>,
    /// The value of a placeholder, of a property of Spring, or of a client's setting
    #[arg(long, value_name = "NAME=VALUE", value_parser = pair, action = clap::ArgAction::Append)]
    set: Vec<(String, String)>,
    /// A file or a key that has no effect on the clients, or a missing file; repeatable
    #[arg(long, value_name = "NAME", value_delimiter = ',')]
    ignore: Vec<String>,
    /// The file that takes precedence where nothing shows the order; repeatable
    #[arg(long, value_name = "FILE", value_delimiter = ',')]
    prefer: Vec<String>,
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
        let ignored = self.ignore.iter().map(|name| (name.clone(), IGNORED.to_owned()));
        let preferred =
            (!self.prefer.is_empty()).then(|| (PREFER.to_owned(), self.prefer.join(",")));
        Options {
            overrides: self.settings.0.over(&self.version.0),
            values: named.collect(),
            typed: self.set.iter().cloned().chain(ignored).chain(preferred).collect(),
            ..Options::default()
        }
    }
}

pub(crate) fn app(args: &AppArgs) -> Result<CommandResult, CommandResult> {
    let (lang, sources) = (args.lang.get(), input::open_all(args.files.iter())?);
    // `patch` refuses an absolute path.
    let folder = format!("{}/", std::env::current_dir().unwrap_or_default().display());
    let names = args
        .files
        .iter()
        .map(|name| if name == "-" { "" } else { name.strip_prefix(&folder).unwrap_or(name) });
    let inputs =
        Vec::from_iter(names.zip(&sources).map(|(name, source)| Input::streamed(name, &**source)));
    let mut cluster = cluster::Options::default();
    (cluster.is_brief, cluster.now) = (true, Some(clock()));
    let request = Request {
        part: Some(Part::Application),
        cluster: &cluster,
        application: &args.options(),
        lang,
    };
    let whole = highwater_application::answer(&inputs, request, &mut |_| {});
    let [above, below] = findings::around(&whole, Part::Application, lang);
    let for_people = |answer: &highwater_application::Report| {
        let text = format!(
            "{above}{}\n\n{}{below}",
            answer.headline,
            plain::write(&answer.document(None))
        );
        let (diff, width) =
            (answer.change.as_ref().map_or("", |it| &it.diff), wrap::width(&std::io::stdout()));
        let line = |line: &str| match diff.split_inclusive('\n').any(|it| it == line) {
            true => line.to_owned(),
            false => wrap::wrap(line.trim_end_matches('\n'), width) + "\n",
        };
        text.split_inclusive('\n').map(line).collect()
    };
    let answer = whole.report().map_err(|error| {
        let text = match &whole.application {
            _ if args.json || args.scenario.is_some() => String::new(),
            Some(Ok(rest)) => for_people(rest),
            _ if whole.findings.is_empty() && whole.files.len() == 1 => String::new(),
            _ => format!("{above}{below}"),
        };
        CommandResult {
            text,
            ..CommandResult::bad_input(error + &findings::other_commands(&whole, "app"))
        }
    })?;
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
    let text =
        if args.json { report::pretty(&whole.with_report(answer)) } else { for_people(answer) };
    let exit = if answer.keeps_records { Exit::Fine } else { Exit::Failed };
    Ok(CommandResult { exit, ..CommandResult::fine(text) })
}

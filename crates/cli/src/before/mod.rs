//! `highwater before`: reads files or a cluster, and prints what `highwater-before` finds out about the cluster.

mod files;
mod input;
mod json;

use std::fs;
use std::io::{self, IsTerminal, Write};
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use clap::builder::BoolishValueParser;
use highwater_args::{NameParser, generation};
use highwater_before::Objection;
use highwater_before::cluster::{Analysis, Error, Options, Progress, Report};
use highwater_before::files::Input;
use highwater_before::inputs::{AnalysisError, Checked, check};
use highwater_before::standing::EventKind;
use highwater_phrase::Lang;
use highwater_protocol::Generation;
use highwater_protocol::version::MetadataMode;

use crate::args::LangArgs;
use crate::outcome::{CommandResult, Exit};
use crate::snapshot::ClusterArgs;

#[derive(clap::Args)]
pub(crate) struct BeforeArgs {
    /// A snapshot, output of Kafka's tools or kcat, a log, a cluster's configuration or a checkpoint; - for stdin; repeatable
    #[arg(
        long,
        value_name = "FILE",
        allow_hyphen_values = true,
        required_unless_present = "bootstrap_server"
    )]
    describe: Vec<String>,
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Exit with 0 only if this broker or controller can be restarted now
    #[arg(long, value_name = "ID", group = "mode")]
    restart: Vec<u32>,
    /// Check this plan, or the output of kafka-reassign-partitions.sh --generate; - for stdin
    #[arg(long, value_name = "FILE", allow_hyphen_values = true, group = "mode")]
    reassign: Vec<String>,
    /// Check this change to every described topic
    #[arg(long, value_name = "min.insync.replicas=N", value_parser = min_isr, group = "mode")]
    set: Vec<u8>,
    /// Estimate how long this broker takes to catch up with empty disks
    #[arg(long, value_name = "ID", group = "mode")]
    replace: Vec<u32>,
    /// The replication throttle, such as 50MB/s
    #[arg(long, value_name = "RATE")]
    throttle: Option<String>,
    /// What each broker's network and disks have left for a copy, such as 100MB/s
    #[arg(long, value_name = "RATE")]
    bandwidth: Option<String>,
    /// The writes to a topic, or to all other topics together, such as orders=5MB/s; repeatable
    #[arg(long, value_name = "[TOPIC=]RATE")]
    write_rate: Vec<String>,
    /// The free space of a replaced broker, and of each for which the input has none, such as 500GB
    #[arg(long, value_name = "SIZE")]
    free_space: Option<String>,
    /// Exclude a kind of fault from the check of the current state; repeatable
    #[arg(long, value_name = "KIND", value_parser = fault(), group = "mode")]
    without: Vec<EventKind>,
    /// Shut down these brokers first
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    down: Vec<u32>,
    /// Exit with 1 if partitions are unavailable or missing, or a fault can do lasting harm; for a change, if it adds any risk
    #[arg(long)]
    fail_on_violation: bool,
    /// The brokers' version, such as 3.6
    #[arg(long, value_name = "VERSION")]
    kafka: Option<String>,
    /// Where the metadata is; by default both, where the release has both
    #[arg(long, value_name = "MODE", value_parser = MetadataMode::NAMES)]
    metadata: Option<String>,
    /// Whether eligible leader replicas are enabled
    #[arg(long, value_name = "on|off", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
    elr: Option<bool>,
    /// Replication rules; by default all that the input allows
    #[arg(long, value_parser = generation(), conflicts_with_all = ["kafka", "metadata", "elr"])]
    generation: Option<Generation>,
    /// min.insync.replicas of the topics for which the input has none
    #[arg(long, value_name = "N")]
    min_isr: Option<u8>,
    /// Likewise unclean.leader.election.enable
    #[arg(long, value_name = "on|off", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
    unclean: Option<bool>,
    /// The brokers' racks, such as 1,2=a,3,4=b
    #[arg(long)]
    racks: Vec<String>,
    /// The node ids of the controller quorum's voters
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    controllers: Option<Vec<u32>>,
    /// No broker is a controller, or the cluster uses ZooKeeper
    #[arg(long, conflicts_with = "controllers")]
    separate_controllers: bool,
    /// Print every finding and command
    #[arg(long)]
    all: bool,
    /// Write the recommended plans, and a scenario for each finding, to a new directory
    #[arg(long, value_name = "DIR")]
    out: Option<PathBuf>,
    #[command(flatten)]
    lang: LangArgs,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

fn fault() -> NameParser<EventKind> {
    NameParser::new(EventKind::FAULTS.map(EventKind::canonical_name), EventKind::by_name)
}

fn min_isr(text: &str) -> Result<u8, &'static str> {
    let count = text.strip_prefix("min.insync.replicas=").and_then(|count| count.parse().ok());
    count.filter(|count| *count > 0).ok_or("expected min.insync.replicas=N, with N from 1 to 255")
}

pub(crate) fn before(args: &BeforeArgs) -> Result<CommandResult, CommandResult> {
    let lang = args.lang.get();
    let options = options(args)?;
    let (analysis, explanation) = match check_files(args, &options)? {
        Checked::Files(explanation) => return files::answer(args, &options, &explanation),
        Checked::Topics { analysis, explanation } => (analysis, explanation),
    };
    let explained = match &explanation {
        Some(explanation) if !args.json => format!("\n{}", explanation.to_text(lang, args.all)),
        _ => String::new(),
    };
    let analysis = analysis.map_err(|error| CommandResult {
        text: explained.clone(),
        ..CommandResult::bad_input(locate(args, error))
    })?;
    let report = analysis.report(lang);
    if let Some(folder) = &args.out {
        save(folder, &analysis, &report, lang)
            .and_then(|()| explanation.iter().try_for_each(|it| files::save(folder, it)))
            .map_err(|error| {
                CommandResult::not_written(format!("{}: {error}", folder.display()))
            })?;
    }
    let text = if args.json {
        json::write(
            &analysis,
            &report,
            explanation.as_ref(),
            options.plan.is_some() || options.set_min_isr.is_some(),
            lang,
        )
    } else {
        report.to_text(lang, args.all) + &explained
    };
    let fails = !report.passes && (args.fail_on_violation || options.restart.is_some());
    Ok(CommandResult {
        text,
        errors: String::new(),
        exit: if fails { Exit::Failed } else { Exit::Fine },
    })
}

fn check_files(args: &BeforeArgs, options: &Options) -> Result<Checked, CommandResult> {
    let mut sources =
        args.describe.iter().map(|file| input::open(file)).collect::<Result<Vec<_>, _>>()?;
    if args.cluster.name().is_some() {
        sources.push(Box::new(args.cluster.take(args.lang.get())?.to_json().into_bytes()));
    }
    let stdin = if sources.len() > 1 { "stdin" } else { "" };
    let names = args.describe.iter().map(|name| if name == "-" { stdin } else { name }).chain([""]);
    let inputs: Vec<_> =
        names.zip(&sources).map(|(name, source)| Input::streamed(name, &**source)).collect();
    check(&inputs, options, args.lang.get(), &mut progress())
        .map_err(|error| CommandResult::bad_input(error.to_string()))
}

fn options(args: &BeforeArgs) -> Result<Options, CommandResult> {
    // If the last one won, as for other flags, an unchecked change could pass as safe.
    if args.reassign.len() + args.set.len() + args.restart.len() + args.replace.len() > 1 {
        let message = "only one `--reassign` or `--set` can be checked at a time, or one `--restart` or `--replace`";
        return Err(CommandResult::bad_input(message.to_owned()));
    }
    let mut options = Options::default();
    options.kafka.clone_from(&args.kafka);
    options.metadata.clone_from(&args.metadata);
    options.replace = args.replace.first().copied();
    options.throttle.clone_from(&args.throttle);
    options.bandwidth.clone_from(&args.bandwidth);
    options.write_rates = args.write_rate.join(",");
    options.free_space.clone_from(&args.free_space);
    options.elr = args.elr;
    options.generation = args.generation;
    options.min_isr = args.min_isr;
    options.unclean = args.unclean;
    options.racks = args.racks.join(" ");
    options.controllers = args.controllers.clone().or(args.separate_controllers.then(Vec::new));
    options.down.clone_from(&args.down);
    options.restart = args.restart.first().copied();
    options.plan = args.reassign.first().map(|file| input::read(file)).transpose()?;
    options.set_min_isr = args.set.first().copied();
    options.without = args.without.iter().map(|kind| kind.name().to_owned()).collect();
    Ok(options)
}

/// An error with the name of its file, and its line there.
fn locate(args: &BeforeArgs, AnalysisError { input, error }: AnalysisError) -> String {
    let file = match error {
        Error::Input(Objection::Plan(_)) => args.reassign.first().cloned(),
        _ => input.and_then(|index| args.describe.get(index).cloned().or(args.cluster.name())),
    };
    file.map(|file| format!("{file}: ")).unwrap_or_default() + &error.say(args.lang.get())
}

/// Shows a percentage on a terminal once the wait is noticeable.
fn progress() -> impl FnMut(Progress) {
    let start = Instant::now();
    move |Progress { done, total, .. }| {
        if start.elapsed() > Duration::from_millis(500) && io::stderr().is_terminal() {
            let status =
                if done < total { format!("{}%", 100 * done / total) } else { String::new() };
            let _ = write!(io::stderr(), "{status:4}\r");
        }
    }
}

/// The directory must be new, so that no plan of an earlier run is overwritten or mistaken for a current one.
fn save(folder: &Path, analysis: &Analysis, report: &Report, lang: Lang) -> io::Result<()> {
    fs::create_dir(folder)?;
    for plan in
        report.recommendations.iter().filter_map(|recommendation| recommendation.plan.as_ref())
    {
        fs::write(folder.join(&plan.name), &plan.json)?;
    }
    for index in 0..report.findings.len() {
        if let Some(scenario) = analysis.scenario(index, lang) {
            fs::write(folder.join(format!("finding-{}.hw", index + 1)), scenario)?;
        }
    }
    Ok(())
}

//! The lab's command line.

use std::path::PathBuf;

use clap::{Args, Parser, value_parser};
use highwater_args::{FlagsWithoutVersion, Generations, Shell, generations};
use highwater_protocol::version::MetadataMode;

const AFTER_HELP: &str = "\
Requires Linux, root, JDK 25, Maven and iproute2. A cluster stops when the command exits.
Exit codes: 0 the clusters behaved as expected, 1 something differs, 2 a scenario can't be run.";

/// Run scenarios on real Kafka clusters on this machine
#[derive(Parser, Debug)]
#[command(name = "highwater-lab", bin_name = "cargo xtask lab", version, args_override_self = true, after_help = AFTER_HELP)]
pub(crate) enum LabCommand {
    /// Run scenarios and compare each cluster with the expectations
    Play(Box<PlayArgs>),
    /// Search for failures of the newest Kafka, and replay each on a cluster
    Hunt(HuntArgs),
    /// Run random scenarios in the engine and on real Kafka, and shrink those that differ
    Diff(DiffArgs),
    /// Print a completion script for the highwater-lab binary
    Completions { shell: Shell },
}

#[derive(Args, Clone, Copy, Debug)]
pub(crate) struct HuntArgs {
    /// Start new searches for this long
    #[arg(long, value_name = "N", default_value_t = 30)]
    pub(crate) minutes: u32,
    /// Clusters to run at a time
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = value_parser!(u8).range(1..=8))]
    pub(crate) jobs: u8,
}

#[derive(Args, Debug)]
pub(crate) struct DiffArgs {
    /// Saved scenarios to compare again, instead of random ones
    #[arg(value_name = "FILE", conflicts_with_all = ["seed", "minutes", "count"])]
    pub(crate) files: Vec<PathBuf>,
    /// Seed of the first scenario; the following ones count up from it
    #[arg(long, value_name = "N", default_value_t = 0)]
    pub(crate) seed: u64,
    /// Generate scenarios with MirrorMaker 2 and a second cluster
    #[arg(long)]
    pub(crate) mirror: bool,
    /// Start new scenarios for this long
    #[arg(long, value_name = "N", default_value_t = 30, value_parser = value_parser!(u32).range(1..))]
    pub(crate) minutes: u32,
    /// Start at most this many scenarios
    #[arg(long, value_name = "N")]
    pub(crate) count: Option<usize>,
    /// Cluster runs to spend on shrinking each difference
    #[arg(long, value_name = "N", default_value_t = 12)]
    pub(crate) shrink_runs: usize,
    /// Save the scenarios that agree in recordings/cases/
    #[arg(long)]
    pub(crate) record: bool,
    /// Clusters to run at a time
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = value_parser!(u8).range(1..=8))]
    pub(crate) jobs: u8,
}

#[derive(Args, Debug, Default)]
pub(crate) struct PlayArgs {
    /// Library scenarios, the playground's failures or .hw files
    #[arg(value_name = "SCENARIO", required_unless_present = "all")]
    pub(crate) sources: Vec<String>,
    /// Run the whole library
    #[arg(long, conflicts_with = "sources")]
    pub(crate) all: bool,
    /// Replication rules; by default the scenario's
    #[arg(long, value_parser = generations())]
    pub(crate) generation: Option<Generations>,
    /// Kafka release; by default the scenario's, or the one that represents its generation
    #[arg(long, value_name = "VERSION", value_parser = version)]
    pub(crate) kafka: Option<String>,
    /// Metadata mode. With it, the engine takes the rules of the release instead of a generation's
    #[arg(long, value_name = "MODE", value_parser = MetadataMode::NAMES, conflicts_with = "generation")]
    pub(crate) metadata: Option<String>,
    /// Use the second of the two settings that the scenario contrasts
    #[arg(long)]
    pub(crate) second: bool,
    /// Save the cluster's behavior in recordings/
    #[arg(long)]
    pub(crate) record: bool,
    /// Keep the cluster running after the script, until Ctrl-C
    #[arg(long)]
    pub(crate) stay: bool,
    /// Clusters to run at a time
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = value_parser!(u8).range(1..=8))]
    pub(crate) jobs: u8,
    #[command(flatten)]
    pub(crate) settings: FlagsWithoutVersion,
}

/// Parses the arguments after `lab`.
pub(crate) fn parse(arguments: &[String]) -> Result<LabCommand, clap::Error> {
    let conflict = |message: &str| {
        clap::Error::raw(clap::error::ErrorKind::ArgumentConflict, format!("{message}\n"))
    };
    let command = highwater_args::parse(arguments)?;
    if let LabCommand::Play(args) = &command {
        args.settings.checked().map_err(|message| conflict(&message))?;
        if args.stay && (args.sources.len() != 1 || args.generation == Some(Generations::All)) {
            return Err(conflict("`--stay` needs one scenario and one generation"));
        }
    }
    Ok(command)
}

fn version(text: &str) -> Result<String, &'static str> {
    let is_version = text.contains('.') && text.split('.').all(|part| part.parse::<u32>().is_ok());
    is_version.then(|| text.to_owned()).ok_or("expected a version such as 4.4.0")
}

#[cfg(test)]
mod tests {
    use highwater_protocol::Generation;

    use super::*;

    fn read(line: &str) -> Result<LabCommand, clap::Error> {
        parse(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>())
    }

    #[test]
    fn options_may_stand_anywhere() {
        let line = "play --generation elr m.hw --kafka 4.1.0 --rf 4 n.hw --rf=2 --acks -1 --record";
        let Ok(LabCommand::Play(args)) = read(line) else { panic!("{line}") };
        assert_eq!(args.generation, Some(Generations::One(Generation::Elr)));
        assert_eq!(args.sources, ["m.hw", "n.hw"]);
        assert_eq!(args.kafka.as_deref(), Some("4.1.0"));
        assert_eq!(args.settings.checked().unwrap().write(), "rf=2&acks=all");
    }

    #[test]
    fn usage_errors_name_their_cause() {
        for (line, expected) in [
            ("", "Usage: cargo xtask lab"),
            ("pray", "'play'"),
            ("play", "required arguments"),
            ("play a --all", "cannot be used with '--all'"),
            ("play a --kafka four", "a version such as 4.4.0"),
            ("play a --kafka", "a value is required for '--kafka"),
            ("hunt --minutes x", "invalid value 'x'"),
            ("diff a.hw --seed 1", "cannot be used with '--seed"),
            ("play a --jobs 0", "1..=8"),
            ("play a b --stay", "`--stay` needs one scenario"),
            ("play --all --stay", "`--stay` needs one scenario"),
            ("play a --rf 3 --brokers 2", "needs 3 brokers"),
        ] {
            let error = read(line).expect_err(line);
            assert!(error.use_stderr() && error.to_string().contains(expected), "{line}: {error}");
        }
    }
}

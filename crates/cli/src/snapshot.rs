//! `highwater snapshot`: reads a running cluster, and writes the file.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use highwater_cluster_check::cluster::absence_text;
use highwater_cluster_input::snapshot::{Absence, Fact, Snapshot};
use highwater_kafka_output::commands::shell_quote;
use highwater_messages::{Lang, before, grouped, snapshot as text};
use highwater_snapshot::{Address, ClientConfig};

use crate::args::LangArgs;
use crate::outcome::CommandResult;
use crate::save::OutputFile;

/// A properties file with a long chain of certificates has a few dozen kB.
const MAX_CONFIG_BYTES: u64 = 4 << 20;

const EXAMPLES: &str = "\
Examples:
  highwater snapshot --bootstrap-server broker1:9092 -o cluster.json";

#[derive(clap::Args)]
#[command(mut_arg("bootstrap_server", |arg| arg.required(true)))]
#[command(after_help = EXAMPLES)]
pub(crate) struct SnapshotArgs {
    #[command(flatten)]
    cluster: ClusterArgs,
    /// Write to this file instead of stdout. It is replaced only by a whole snapshot
    #[arg(short, long, value_name = "FILE", help_heading = "Output")]
    out: Option<PathBuf>,
    #[command(flatten)]
    lang: LangArgs,
}

/// How to reach a cluster. There is no default address.
#[derive(clap::Args)]
pub(crate) struct ClusterArgs {
    /// Read the cluster of this broker; with several, of the first that answers
    #[arg(long, value_name = "HOST:PORT", value_delimiter = ',', help_heading = "Connection")]
    bootstrap_server: Vec<Address>,
    /// Kafka's client.properties, for TLS and SASL
    #[arg(long, value_name = "FILE", requires = "bootstrap_server", help_heading = "Connection")]
    command_config: Option<PathBuf>,
}

impl ClusterArgs {
    /// The address as given, if there is one.
    pub(crate) fn name(&self) -> Option<String> {
        self.bootstrap_server
            .iter()
            .map(Address::to_string)
            .reduce(|all, next| format!("{all},{next}"))
    }

    pub(crate) fn take(&self, lang: Lang) -> Result<Snapshot, CommandResult> {
        self.take_with(&self.client_config(lang)?, lang)
    }

    fn client_config(&self, lang: Lang) -> Result<ClientConfig, CommandResult> {
        let config = self.command_config.as_deref().map(|path| self.config(path, lang)).transpose();
        Ok(config.map_err(CommandResult::bad_input)?.unwrap_or_default())
    }

    fn take_with(&self, config: &ClientConfig, lang: Lang) -> Result<Snapshot, CommandResult> {
        highwater_snapshot::take(&self.bootstrap_server, config).map_err(|error| {
            CommandResult::bad_input(match &self.command_config {
                Some(path) if error.is_unsupported() => {
                    format!("{}\n\n{}", error.say(lang), self.kafka_commands(path, lang))
                }
                _ => error.say(lang),
            })
        })
    }

    fn config(&self, path: &Path, lang: Lang) -> Result<ClientConfig, String> {
        let (name, mut bytes) = (path.display(), Vec::new());
        match File::open(path)
            .and_then(|file| file.take(MAX_CONFIG_BYTES + 1).read_to_end(&mut bytes))
        {
            Ok(length) if length as u64 <= MAX_CONFIG_BYTES => {}
            Ok(_) => return Err(format!("{name}: larger than {} MiB", MAX_CONFIG_BYTES >> 20)),
            Err(error) => return Err(format!("{name}: {error}")),
        }
        ClientConfig::parse(&bytes).map_err(|error| match error.is_unsupported() {
            true => {
                format!("{name}: {}\n\n{}", error.say(lang), self.kafka_commands(path, lang))
            }
            false => format!("{name}: {}", error.say(lang)),
        })
    }

    /// The commands that give nearly the same facts. Their errors go into the file too, where they prevent an all-clear.
    fn kafka_commands(&self, config: &Path, lang: Lang) -> String {
        let (server, config) =
            (shell_quote(&self.name().unwrap_or_default()), shell_quote(&config.to_string_lossy()));
        let to = format!("--bootstrap-server {server} --command-config {config}");
        [
            text::use_kafka_tools(lang),
            format!("    kafka-topics.sh {to} --describe > cluster.txt 2>&1"),
            format!(
                "    kafka-configs.sh {to} --describe --all --entity-type brokers >> cluster.txt 2>&1"
            ),
            format!("    kafka-broker-api-versions.sh {to} >> cluster.txt 2>&1"),
            format!("    # {}", text::kraft_only(lang)),
            format!("    kafka-features.sh {to} describe >> cluster.txt 2>&1"),
            format!("    kafka-metadata-quorum.sh {to} describe --replication >> cluster.txt 2>&1"),
            "\n    highwater before cluster.txt".to_owned(),
        ]
        .join("\n")
    }
}

pub(crate) fn snapshot(args: &SnapshotArgs) -> Result<CommandResult, CommandResult> {
    let lang = args.lang.get();
    let Some(out) = args.out.as_deref().filter(|path| *path != Path::new("-")) else {
        return Ok(CommandResult::fine(args.cluster.take(lang)?.to_json()));
    };
    let config = args.cluster.client_config(lang)?;
    let inputs = args.cluster.command_config.iter().chain(config.stores()).map(PathBuf::as_path);
    let file = OutputFile::new(out, &Vec::from_iter(inputs), lang)?;
    let snapshot = args.cluster.take_with(&config, lang)?;
    file.write(snapshot.to_json().as_bytes())?;
    Ok(CommandResult::fine(summary(&snapshot, &out.to_string_lossy(), lang)))
}

fn summary(snapshot: &Snapshot, file: &str, lang: Lang) -> String {
    /// A request that the release lacks is no news.
    fn failure<T>(fact: &Fact<T>) -> Option<(&str, Absence)> {
        fact.get()
            .err()
            .filter(|why| *why != Absence::Unsupported)
            .map(|why| (fact.request.as_str(), why))
    }
    let topics = snapshot.topics.get().map_or(&[][..], Vec::as_slice);
    let brokers = snapshot.brokers.get().map_or(&[][..], Vec::as_slice);
    let settings =
        topics.iter().map(|it| &it.settings).chain(brokers.iter().map(|it| &it.settings));
    let Snapshot { quorum, hidden_partitions, fenced_brokers, elr, reassignments, .. } = snapshot;
    let others = [
        failure(quorum),
        failure(hidden_partitions),
        failure(fenced_brokers),
        failure(elr),
        failure(reassignments),
    ];
    let sizes = brokers.iter().flat_map(|it| {
        [it.log_dirs.as_ref().and_then(failure), it.offsets.as_ref().and_then(failure)]
    });
    let failures: BTreeSet<_> =
        settings.map(failure).chain(sizes).chain(others).flatten().collect();
    let failures: Vec<_> = failures
        .into_iter()
        .map(|(request, why)| format!("{request} ({})", absence_text(why, lang)))
        .collect();

    let partitions: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    let [topics, partitions] = [topics.len(), partitions].map(|count| grouped(count as u64));
    let mut lines = vec![text::saved(lang, file, topics, partitions, brokers.len())];
    let hidden = hidden_partitions.get().ok().filter(|count| **count > 0);
    lines.extend(hidden.map(|count| before::hidden_partitions(lang, grouped(*count as u64))));
    lines.extend((!failures.is_empty()).then(|| text::not_read(lang, failures.join(", "))));
    lines.push(text::next(lang, format!("highwater before {}", shell_quote(file))));
    lines.join("\n") + "\n"
}

//! The arguments of `highwater before`: a question, as a command or as a flag, and what all questions share.

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::ColorChoice;
use clap::builder::BoolishValueParser;
use highwater_args::{NameParser, generation};
use highwater_cluster_check::EventKind;
use highwater_protocol::Generation;
use highwater_protocol::version::MetadataMode;

use crate::args::LangArgs;
use crate::outcome::CommandResult;
use crate::snapshot::ClusterArgs;

const EXAMPLES: &str = "\
Without a command, the current state is checked. A check exits with 0 only if its answer is yes.

Examples:
  highwater before topics.txt quorum.txt
  highwater before restart 1 topics.txt quorum.txt";

const RESTART_EXAMPLES: &str = "\
Examples:
  highwater before restart 1 topics.txt quorum.txt
  highwater before restart 2 --bootstrap-server broker1:9092";

const REPLACE_EXAMPLES: &str = "\
Examples:
  highwater before replace 3 topics.txt quorum.txt --write-rate 5MB/s";

const REASSIGN_EXAMPLES: &str = "\
Examples:
  highwater before reassign plan.json topics.txt quorum.txt --throttle 50MB/s";

const SET_EXAMPLES: &str = "\
Examples:
  highwater before set min.insync.replicas=2 topics.txt quorum.txt";

const CLUSTER: &str = "What the input may not say";
const COPIES: &str = "Copies";
const OUTPUT: &str = "Output";
const FLAGS: &str = "Questions as flags";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES, args_conflicts_with_subcommands = true, subcommand_negates_reqs = true)]
#[command(disable_help_subcommand = true)]
pub(crate) struct BeforeArgs {
    #[command(subcommand)]
    command: Option<QuestionCommand>,
    /// Refuse files without topics, which are otherwise only explained
    #[arg(long)]
    pub(super) fail_on_violation: bool,
    /// Exclude a kind of fault from the check of the current state; repeatable
    #[arg(long, value_name = "KIND", value_parser = fault(), group = "mode")]
    pub(super) without: Vec<EventKind>,
    #[command(flatten)]
    shared: SharedArgs,
    /// As `before restart`
    #[arg(long, value_name = "ID", value_parser = node, group = "mode", help_heading = FLAGS)]
    restart: Vec<u32>,
    /// As `before replace`
    #[arg(long, value_name = "ID", value_parser = node, group = "mode", help_heading = FLAGS)]
    replace: Vec<u32>,
    /// As `before reassign`
    #[arg(long, value_name = "PLAN", allow_hyphen_values = true, group = "mode", help_heading = FLAGS)]
    reassign: Vec<String>,
    /// As `before set`
    #[arg(long, value_name = "SETTING", value_parser = min_isr, group = "mode", help_heading = FLAGS)]
    set: Vec<u8>,
}

#[derive(clap::Subcommand)]
enum QuestionCommand {
    /// Can this broker or controller be restarted now?
    #[command(after_help = RESTART_EXAMPLES)]
    Restart {
        /// The id of the broker or controller
        #[arg(value_parser = node)]
        id: u32,
        #[command(flatten)]
        shared: SharedArgs,
    },
    /// Can this broker get empty disks now, and how long does it take to catch up?
    #[command(after_help = REPLACE_EXAMPLES)]
    Replace {
        /// The id of the broker
        #[arg(value_parser = node)]
        id: u32,
        #[command(flatten)]
        shared: SharedArgs,
    },
    /// Is this reassignment safe, and does its copy finish and fit?
    #[command(after_help = REASSIGN_EXAMPLES)]
    Reassign {
        /// A plan, or the output of kafka-reassign-partitions.sh --generate; - for stdin
        plan: String,
        #[command(flatten)]
        shared: SharedArgs,
    },
    /// Can every described topic get this setting?
    #[command(after_help = SET_EXAMPLES)]
    Set {
        /// min.insync.replicas=N
        #[arg(value_parser = min_isr)]
        setting: u8,
        #[command(flatten)]
        shared: SharedArgs,
    },
}

#[derive(clap::Args)]
pub(super) struct SharedArgs {
    /// A snapshot, output of Kafka's tools or kcat, a log, a cluster's configuration or a checkpoint; - for stdin
    #[arg(value_name = "FILE", required_unless_present_any = ["describe", "bootstrap_server"])]
    files: Vec<String>,
    /// One more FILE; repeatable
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    describe: Vec<String>,
    /// Shut down these brokers or controllers first
    #[arg(long, value_name = "IDS", value_delimiter = ',')]
    pub(super) down: Vec<u32>,
    #[command(flatten)]
    pub(super) cluster: ClusterArgs,
    /// The brokers' version, such as 3.6
    #[arg(long, value_name = "VERSION", help_heading = CLUSTER)]
    pub(super) kafka: Option<String>,
    /// Where the metadata is; by default both, where the release has both
    #[arg(long, value_name = "MODE", value_parser = MetadataMode::NAMES, help_heading = CLUSTER)]
    pub(super) metadata: Option<String>,
    /// Whether eligible leader replicas are enabled
    #[arg(long, value_name = "on|off", value_parser = BoolishValueParser::new(), hide_possible_values = true, help_heading = CLUSTER)]
    pub(super) elr: Option<bool>,
    /// Replication rules; by default all that the input allows
    #[arg(long, value_parser = generation(), conflicts_with_all = ["kafka", "metadata", "elr"], help_heading = CLUSTER)]
    pub(super) generation: Option<Generation>,
    /// min.insync.replicas of the topics for which the input has none
    #[arg(long, value_name = "N", help_heading = CLUSTER)]
    pub(super) min_isr: Option<u8>,
    /// Likewise unclean.leader.election.enable
    #[arg(long, value_name = "on|off", value_parser = BoolishValueParser::new(), hide_possible_values = true, help_heading = CLUSTER)]
    pub(super) unclean: Option<bool>,
    /// The racks of brokers and controllers, such as 1,2=a,3,4=b
    #[arg(long, help_heading = CLUSTER)]
    pub(super) racks: Vec<String>,
    /// The node ids of the controller quorum's voters
    #[arg(long, value_name = "IDS", value_delimiter = ',', help_heading = CLUSTER)]
    pub(super) controllers: Option<Vec<u32>>,
    /// No broker is a controller, or the cluster uses ZooKeeper
    #[arg(long, conflicts_with = "controllers", help_heading = CLUSTER)]
    pub(super) separate_controllers: bool,
    /// The description has all topics, although it lacks __consumer_offsets
    #[arg(long, help_heading = CLUSTER)]
    pub(super) all_topics: bool,
    /// The time with which a snapshot is compared, such as 2027-01-05T09:30:00Z; by default the clock's
    #[arg(long, value_name = "TIME", help_heading = CLUSTER)]
    pub(super) now: Option<String>,
    /// The replication throttle, such as 50MB/s
    #[arg(long, value_name = "RATE", help_heading = COPIES)]
    pub(super) throttle: Option<String>,
    /// What each broker's network and disks have left for a copy, such as 100MB/s
    #[arg(long, value_name = "RATE", help_heading = COPIES)]
    pub(super) bandwidth: Option<String>,
    /// The writes to a topic, or to all other topics together, such as orders=5MB/s; repeatable
    #[arg(long, value_name = "[TOPIC=]RATE", help_heading = COPIES)]
    pub(super) write_rate: Vec<String>,
    /// The free space of a replaced broker, and of each for which the input has none, such as 500GB
    #[arg(long, value_name = "SIZE", help_heading = COPIES)]
    pub(super) free_space: Option<String>,
    /// Print every finding, command and assumption
    #[arg(long, help_heading = OUTPUT)]
    pub(super) all: bool,
    /// Print only errors, and the checks that warn or don't pass
    #[arg(short, long, conflicts_with_all = ["all", "json", "markdown"], help_heading = OUTPUT)]
    pub(super) quiet: bool,
    /// Print JSON
    #[arg(long, help_heading = OUTPUT)]
    pub(super) json: bool,
    /// Print the answer as Markdown
    #[arg(long, conflicts_with_all = ["all", "json"], help_heading = OUTPUT)]
    pub(super) markdown: bool,
    /// When to use colour; auto uses it on a terminal, unless NO_COLOR is set
    #[arg(long, value_name = "WHEN", default_value = "auto", help_heading = OUTPUT)]
    pub(super) color: ColorChoice,
    /// Write the recommended plans, and a scenario for each finding, to a new directory
    #[arg(long, value_name = "DIR", help_heading = OUTPUT)]
    pub(super) out: Option<PathBuf>,
    #[command(flatten)]
    pub(super) lang: LangArgs,
}

/// The names of the commands, for suggestions.
pub(crate) const QUESTIONS: [&str; 4] = ["restart", "replace", "reassign", "set"];

#[derive(Clone, Copy)]
pub(super) enum Question<'a> {
    State,
    Restart(u32),
    Replace(u32),
    /// The file that has the plan.
    Reassign(&'a str),
    SetMinIsr(u8),
}

/// What is asked, however it was spelled.
pub(super) struct Request<'a> {
    pub(super) question: Question<'a>,
    pub(super) args: &'a SharedArgs,
}

impl BeforeArgs {
    pub(super) fn request(&self) -> Result<Request<'_>, CommandResult> {
        let (question, args) = match &self.command {
            Some(QuestionCommand::Restart { id, shared }) => (Question::Restart(*id), shared),
            Some(QuestionCommand::Replace { id, shared }) => (Question::Replace(*id), shared),
            Some(QuestionCommand::Reassign { plan, shared }) => (Question::Reassign(plan), shared),
            Some(QuestionCommand::Set { setting, shared }) => {
                (Question::SetMinIsr(*setting), shared)
            }
            None => (self.question_in_flags()?, &self.shared),
        };
        Ok(Request { question, args })
    }

    fn question_in_flags(&self) -> Result<Question<'_>, CommandResult> {
        let mut questions = (self.restart.iter().map(|id| Question::Restart(*id)))
            .chain(self.replace.iter().map(|id| Question::Replace(*id)))
            .chain(self.reassign.iter().map(|plan| Question::Reassign(plan)))
            .chain(self.set.iter().map(|value| Question::SetMinIsr(*value)));
        let first = questions.next().unwrap_or(Question::State);
        // If the last one won, as for other flags, an unchecked change could pass as safe.
        if questions.next().is_some() {
            let message = "only one `--reassign` or `--set` can be checked at a time, or one `--restart` or `--replace`";
            return Err(CommandResult::bad_input(message.to_owned()));
        }
        Ok(first)
    }
}

impl SharedArgs {
    /// A file that is named twice is read once.
    pub(super) fn files(&self) -> impl Iterator<Item = &String> {
        let mut seen = BTreeSet::new();
        self.describe.iter().chain(&self.files).filter(move |name| seen.insert(*name))
    }
}

fn fault() -> NameParser<EventKind> {
    NameParser::new(EventKind::FAULTS.map(EventKind::canonical_name), EventKind::by_name)
}

fn node(text: &str) -> Result<u32, &'static str> {
    text.parse().map_err(|_| {
        if text.contains(',') {
            "expected one node id; to ask about it while other nodes are down, name those with `--down`"
        } else {
            "expected a node id, such as 1"
        }
    })
}

fn min_isr(text: &str) -> Result<u8, &'static str> {
    let count = text.strip_prefix("min.insync.replicas=").and_then(|count| count.parse().ok());
    count.filter(|count| *count > 0).ok_or("expected min.insync.replicas=N, with N from 1 to 255")
}

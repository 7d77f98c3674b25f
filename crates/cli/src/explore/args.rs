//! The arguments of `highwater explore`.

use std::collections::BTreeSet;
use std::num::NonZeroUsize;

use clap::value_parser;
use highwater_args::{NameParser, ProducerFlags, TopicFlags, generation};
use highwater_explorer::kafka::{Disturbance, Forbidden, Guard};
use highwater_explorer::reference::{ReferenceInvariant, Variant};
use highwater_explorer::search::FaultKind;
use highwater_protocol::Generation;
use highwater_scenario::near::similar;

use crate::args::LangArgs;
use crate::suggest::did_you_mean;

/// Arguments that only the search of one Kafka partition takes.
const PARTITION: &[&str] = &[
    "source",
    "min-isr",
    "unclean",
    "acks",
    "preloaded",
    "fetch_records",
    "question",
    "without",
    "exhibit",
    "operations",
    "limit",
    "no_reduction",
];

/// Arguments that it shares only with the safety map.
const MAP: &[&str] = &["generation", "rf", "faults"];

/// Further arguments that apply to a single search, and not to a table of results.
const SINGLE_SEARCH: &[&str] = &[
    "depth",
    "memory",
    "reference",
    "claim",
    "replicas",
    "log",
    "epochs",
    "scenario",
    "fail_on_violation",
];

/// One thread inserts all states, which limits how many others can be kept busy.
const DEFAULT_THREADS_MAX: NonZeroUsize = NonZeroUsize::new(8).unwrap();

const AFTER_HELP: &str = "\
Without --faults, --deeds, --limit or a guard, up to three searches run: three admin operations, \
then two faults, then one of each.

Examples:
  highwater explore --generation hw --rf 2
  highwater explore kip101-loss --faults 2 --scenario";

#[derive(clap::Args)]
#[command(after_help = AFTER_HELP)]
pub(crate) struct ExploreArgs {
    /// Start from the settings of this library scenario or .hw file
    #[arg(value_name = "SCENARIO")]
    pub(super) source: Option<String>,
    /// The violation to search for
    #[arg(long, value_name = "QUESTION", help_heading = "What to search for")]
    #[arg(value_parser = NameParser::new(Forbidden::ALL.map(Forbidden::name), Forbidden::by_name))]
    pub(super) question: Option<Forbidden>,
    /// Disable a protocol guard, by default in settings where it matters
    #[arg(long, value_name = "GUARD", value_parser = guard(), help_heading = "What to search for")]
    pub(super) without: Vec<Guard>,
    /// Use the settings where a guard matters, with the guard enabled
    #[arg(long, value_name = "GUARD", value_parser = guard(), help_heading = "What to search for")]
    pub(super) exhibit: Option<Guard>,
    /// Print JSON
    #[arg(long, help_heading = "Output")]
    pub(super) json: bool,
    /// Print the counterexample as a scenario for `run`
    #[arg(long, help_heading = "Output")]
    pub(super) scenario: bool,
    /// Do not report progress
    #[arg(long, help_heading = "Output")]
    pub(super) quiet: bool,
    /// Exit with 1 if a violation is found, or if a limit ends the search early
    #[arg(long, help_heading = "Output")]
    pub(super) fail_on_violation: bool,
    /// Threads to use; the result is the same [default: the number of cores, at most 8]
    #[arg(long, value_name = "N", value_parser = value_parser!(u8).range(1..=32), help_heading = "How to search")]
    threads: Option<u8>,
    /// Disable symmetry and state reductions, to cross-check a result
    #[arg(long, help_heading = "How to search")]
    pub(super) no_reduction: bool,
    #[command(flatten)]
    pub(super) lang: LangArgs,
    /// Replication rules
    #[arg(long, value_name = "GENERATION", value_parser = generation(), help_heading = "Settings")]
    pub(super) generation: Option<Generation>,
    #[command(flatten)]
    pub(super) topic: TopicFlags,
    #[command(flatten)]
    pub(super) producer: ProducerFlags,
    /// Records to produce
    #[arg(long, value_name = "N", help_heading = "Settings")]
    pub(super) records: Option<u8>,
    /// Records in the log at the start
    #[arg(long, value_name = "N", help_heading = "Settings")]
    pub(super) preloaded: Option<u8>,
    /// Maximum records per fetch
    #[arg(long, value_name = "N", help_heading = "Settings")]
    pub(super) fetch_records: Option<u8>,
    /// Maximum faults
    #[arg(long, value_name = "N", help_heading = "Bounds")]
    pub(super) faults: Option<u8>,
    /// Maximum admin operations: clean-stop, reassignment, reconfiguration
    #[arg(long = "deeds", value_name = "N", help_heading = "Bounds")]
    pub(super) operations: Option<u8>,
    #[arg(long, value_name = "KIND=N", value_parser = limit, help = limit_help(), help_heading = "Bounds")]
    pub(super) limit: Vec<(FaultKind, Option<u8>)>,
    /// Maximum distinct states
    #[arg(long, value_name = "N", help_heading = "Bounds")]
    pub(super) states: Option<u32>,
    /// Maximum steps
    #[arg(long, value_name = "N", help_heading = "Bounds")]
    pub(super) depth: Option<u32>,
    /// Maximum memory
    #[arg(long, value_name = "MIB", value_parser = value_parser!(u64).range(..=u64::MAX >> 20), help_heading = "Bounds")]
    pub(super) memory: Option<u64>,
    /// Search the published abstract model instead
    #[arg(long, value_name = "VARIANT")]
    #[arg(value_parser = NameParser::new(Variant::ALL.map(Variant::name), Variant::by_name))]
    #[arg(conflicts_with_all = [PARTITION, MAP].concat(), help_heading = "Abstract model")]
    pub(super) reference: Vec<Variant>,
    /// The ISR invariant to check
    #[arg(long, value_name = "CLAIM")]
    #[arg(value_parser = NameParser::new(["strong", "weak"], ReferenceInvariant::by_name), requires = "reference")]
    #[arg(conflicts_with_all = [PARTITION, MAP].concat(), help_heading = "Abstract model")]
    pub(super) claim: Option<ReferenceInvariant>,
    /// Number of replicas
    #[arg(long, value_name = "N", requires = "reference")]
    #[arg(conflicts_with_all = [PARTITION, MAP].concat(), help_heading = "Abstract model")]
    pub(super) replicas: Option<u8>,
    /// Maximum log length
    #[arg(long, value_name = "N", requires = "reference")]
    #[arg(conflicts_with_all = [PARTITION, MAP].concat(), help_heading = "Abstract model")]
    pub(super) log: Option<u8>,
    /// Highest leader epoch
    #[arg(long, value_name = "N", requires = "reference")]
    #[arg(conflicts_with_all = [PARTITION, MAP].concat(), help_heading = "Abstract model")]
    pub(super) epochs: Option<u8>,
    /// Compute the safety map; takes --generation, --rf, --faults, --records and --states
    #[arg(long)]
    #[arg(conflicts_with_all = [PARTITION, SINGLE_SEARCH].concat())]
    #[arg(help_heading = "Other searches")]
    pub(super) map: bool,
    /// Compute the fault-tolerance table; takes --states
    #[arg(long)]
    #[arg(conflicts_with_all = [PARTITION, SINGLE_SEARCH, MAP, &["records", "json"]].concat(), help_heading = "Other searches")]
    pub(super) card: bool,
    /// Compute how many of N controllers may fail
    #[arg(long, value_name = "N", value_parser = value_parser!(u8).range(1..=5))]
    #[arg(conflicts_with_all = [PARTITION, SINGLE_SEARCH, MAP, &["records", "states", "json"]].concat())]
    #[arg(help_heading = "Other searches")]
    pub(super) controllers: Option<u8>,
}

impl ExploreArgs {
    pub(super) fn threads(&self) -> NonZeroUsize {
        let cores = || std::thread::available_parallelism().unwrap_or(NonZeroUsize::MIN);
        let requested = self.threads.and_then(|threads| NonZeroUsize::new(threads.into()));
        requested.unwrap_or_else(|| cores().min(DEFAULT_THREADS_MAX))
    }

    /// Whether the arguments bound the faults or admin operations.
    pub(super) fn has_fault_budget(&self) -> bool {
        self.faults.or(self.operations).is_some()
            || self.exhibit.is_some()
            || !self.limit.is_empty()
            || !self.without.is_empty()
    }
}

fn guard() -> NameParser<Guard> {
    NameParser::new(Guard::ALL.map(Guard::name), Guard::by_name)
}

fn kinds() -> Vec<&'static str> {
    let kinds = Disturbance::KINDS.iter().chain(&Disturbance::OPERATION_KINDS);
    let names: BTreeSet<&str> = kinds.map(|(_, name)| *name).collect();
    Vec::from_iter(names)
}

fn limit_help() -> String {
    format!(
        "Maximum of one kind, or KIND=free to not count it; repeatable [kinds: {}]",
        kinds().join(", ")
    )
}

fn limit(text: &str) -> Result<(FaultKind, Option<u8>), String> {
    let expected =
        || format!("expected KIND=N (0 to 255) or KIND=free; the kinds are {}", kinds().join(", "));
    let (kind, max) = text.trim().split_once(['=', ' ']).ok_or_else(expected)?;
    let max = match max.trim() {
        "free" => None,
        max => Some(max.parse().map_err(|_| expected())?),
    };
    let unknown = || expected() + &did_you_mean(&similar(kind, kinds()));
    Ok((Disturbance::kind_by_name(kind).ok_or_else(unknown)?, max))
}

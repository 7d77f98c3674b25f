//! What Kafka's tools print when they succeed. A message of a failure or of work in progress is not listed.
//!
//! Source: the tools of eight releases from 0.10.2 to 3.9, and of 4.3.1.

use std::sync::OnceLock;

use regex_lite::Regex;

use super::phrases::after_start;

/// How a line begins, and a pattern for all the rest of the line. `{L}` is a list of names.
type Row = (&'static str, &'static str);

const LIST: &str = r"[\w.-]+(?:, ?[\w.-]+)*";

const ROWS: &[Row] = &[
    // `kafka-reassign-partitions.sh`
    ("Status of partition reassignment:", ""),
    (
        "Reassignment of ",
        r"(?:partition|replica) \S+ (?:is completed?\.|completed successfully\.?)",
    ),
    ("Clearing broker-level throttles on broker", "s?(?: {L})?"),
    ("Clearing topic-level throttles on topic", "s?(?: {L})?"),
    ("Throttle was removed.", ""),
    ("Current partition replica assignment", ""),
    ("Proposed partition reassignment configuration", ""),
    ("Save this to use as the --reassignment-json-file option during rollback", ""),
    (
        "Warning: You must run ",
        "(?:--verify|Verify) periodically, until the reassignment completes, [^:]*",
    ),
    ("The ", r"(?:inter-broker |replica-alter-dir )?throttle limit was set to \d+ B/s"),
    ("Successfully started reassignment of partitions.", ""),
    ("Successfully started partition reassignment", "s? for {L}"),
    ("Successfully started log directory move", "s? for: {L}"),
    ("Successfully started moving log directory to ", r"\S+ for replica \S+ with broker \d+"),
    ("Successfully cancelled partition reassignment", "s? for: {L}"),
    ("None of the specified partition reassignments are active.", ""),
    // The tool prints no line break after this sentence.
    (
        "None of the specified partition moves are active.",
        "(?:Clearing broker-level throttles on brokers? {L})?",
    ),
    ("No partition reassignments found", r"\.?"),
    // `kafka-leader-election.sh` and `kafka-preferred-replica-election.sh`
    ("Successfully completed leader election ", r"\((?:PREFERRED|UNCLEAN)\) for partitions {L}"),
    ("Successfully completed preferred ", "(?:leader|replica) election for partitions {L}"),
    ("Valid replica already elected for partitions", "(?: {L})?"),
    ("Preferred replica already elected for partitions", "(?: {L})?"),
    ("Created preferred replica election path with ", r"\S+"),
    ("Successfully started preferred replica election for partitions ", r"\w*\([\w.,\[\] -]*\)"),
    (
        "This tool is deprecated. Please use kafka-leader-election tool. Tracking issue: KAFKA-8405",
        "",
    ),
    // `kafka-topics.sh`
    ("Created topic ", r"\S+"),
    ("Updated config for topic ", r"\S+"),
    ("Adding partitions succeeded!", ""),
    ("Topic ", r"\S+ is (?:already )?marked for deletion\."),
    ("Note: This will have no impact if delete.topic.enable is not set to true.", ""),
    ("WARNING: If partitions are increased for a topic that has a key, ", "[a-z ]*"),
    ("WARNING: Altering topic configuration from this script has been deprecated", "[a-z. ]*"),
    ("Going forward, please use kafka-configs.sh for this functionality", ""),
    ("Only topic id will be used when both --topic and --topic-id are specified", r"[\w. ]*"),
    // `kafka-configs.sh`
    ("Completed updating config for ", ENTITY),
    ("Completed Updating config for ", ENTITY),
    ("Completed updating default config for ", r"\S+ in the cluster[.,]"),
    ("Quota configs for ", r".* are (?:\w+=[\d.E]+(?:, )?)*"),
    (
        "SCRAM credential configs for user-principal ",
        r"'.*' are (?:SCRAM-SHA-\d+=iterations=\d+(?:, )?)*",
    ),
    // `kafka-features.sh`
    ("`metadata` flag is deprecated and may be removed in a future release.", ""),
    ("", r"[a-z.]+\.version (?:was|can be) (?:(?:up|down)graded to \d+|disabled)\."),
    // `kafka-metadata-quorum.sh`
    ("Added controller ", CONTROLLER),
    ("DRY RUN of adding controller ", CONTROLLER),
    ("Removed ", r" ?KRaft controller \d+ with directory id \S+"),
    ("DRY RUN of removing ", r" ?KRaft controller \d+ with directory id \S+"),
    // `kafka-cluster.sh`
    ("Cluster ID: ", r"[\w-]+"),
    ("Broker ", r"\d+ is no longer registered\."),
    // `kafka-storage.sh`
    ("Formatting ", r"(?:[a-z ]+ directory )?\S*[/\\]\S*(?: with metadata\.version \S+)?"),
    ("Bootstrap metadata: BootstrapMetadata(", r".*\)"),
    ("All of the log directories are already formatted.", ""),
    ("Found log director", "(?:y|ies):"),
    ("Found metadata: ", r"\S*\{.*\}"),
    // `kafka-acls.sh`
    ("Adding ACLs for resource `", "[^`]*`:"),
    ("Current ACLs for resource `", "[^`]*`:"),
    ("ACLs for principal `", "[^`]*`"),
    ("Acl (pattern=", r".*\) already exists\."),
    ("(principal=", r".*, host=\S+, operation=\w+, permissionType=\w+\)"),
    ("User:", r".* has (?:Allow|Deny) permission for operations: \w+ from hosts: \S+"),
    ("Are you sure you want to remove ACLs:", ""),
    ("Are you sure you want to delete all ACLs for resource ", r"(?:filter )?`[^`]*`\? \(y/n\)"),
    ("from resource ", r"(?:filter )?`[^`]*`\? \(y/n\)"),
    // Every tool
    ("", r"\d{1,2}\.\d{1,2}\.\d{1,2}(?:-[\w.]+)?(?: \(Commit:\w+\))?"),
    (
        "Option --",
        r"\S+ has been deprecated and will be removed in a future version\. Use --\S+ instead\.",
    ),
    ("WARNING: The 'kafka.tools' package is deprecated", "[a-z.' ]*"),
    ("Warning: --zookeeper is deprecated", "[A-Za-z,. ]*"),
    ("Warning: ignoring deprecated --zookeeper option", "[A-Za-z. -]*"),
    ("Use --bootstrap-server instead", "[a-z. ]*"),
];

/// `topic orders.`, `broker: 1.` or `entity: user-principal 'alice', client-id 'shop'.`
const ENTITY: &str =
    r"entity: [\w -]+(?:'[^']*')?(?:, [\w -]+(?:'[^']*')?)?\.|[a-z-]+:? \S+(?:, ?\S+)*";
const CONTROLLER: &str = r"\d+ with directory id \S+ and endpoints: \S+(?:, \S+)*";

/// A pattern is compiled when a line first needs it.
static PATTERNS: [OnceLock<Regex>; ROWS.len()] = [const { OnceLock::new() }; ROWS.len()];

fn compile(pattern: &str) -> Regex {
    Regex::new(&format!("^(?:{})$", pattern.replace("{L}", LIST)))
        .expect("a test compiles each pattern")
}

/// Whether a whole line is one of these messages.
pub(super) fn is_success(line: &str) -> bool {
    // A line that begins with a version or a feature's name is short.
    const MAX_WITHOUT_START: usize = 60;
    ROWS.iter().zip(&PATTERNS).any(|((start, pattern), regex)| {
        let rest = after_start(line, start)
            .filter(|_| !start.is_empty() || line.len() <= MAX_WITHOUT_START);
        rest.is_some_and(|rest| regex.get_or_init(|| compile(pattern)).is_match(rest))
    })
}

/// The lines that a message announces, and that are harmless only below that message.
#[derive(Clone, Copy, Default)]
pub(super) enum Announced {
    #[default]
    Nothing,
    Directories,
    Answer,
}

impl Announced {
    /// Returns whether a line was announced.
    pub(super) fn read(&mut self, line: &str) -> bool {
        let is_announced = match self {
            Announced::Nothing => false,
            Announced::Directories => line.contains(['/', '\\']) && !line.contains(' '),
            Announced::Answer => matches!(line, "y" | "Y" | "n" | "N"),
        };
        if line.starts_with("Found log director") {
            *self = Announced::Directories;
        } else if line.ends_with("(y/n)") {
            *self = Announced::Answer;
        } else if !is_announced {
            *self = Announced::Nothing;
        }
        is_announced
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_pattern_accepts_another_sentence_on_its_line() {
        for (start, pattern) in ROWS {
            let joined = "x: 1. Error: Reassignment of partition a-0 is still in progress.";
            assert!(!compile(pattern).is_match(joined), "{start}");
        }
    }
}

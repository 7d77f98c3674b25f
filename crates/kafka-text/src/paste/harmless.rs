//! The lines that are known to say nothing about a cluster's health. Any other line that is not read prevents an all-clear.

use highwater_input::{is_fence, is_log, is_prompt};

/// How the messages of the JVM, shells, `ssh`, `kubectl`, Docker and Kafka's tools begin.
const NOISE_STARTS: &[&str] = &[
    "SLF4J",
    "log4j:WARN",
    "Picked up ",
    "NOTE: Picked up ",
    "OpenJDK 64-Bit Server VM warning: If the number of processors",
    "OpenJDK 64-Bit Server VM warning: Option",
    "OpenJDK 64-Bit Server VM warning: Sharing",
    "Error: JMX",
    "WARNING: An illegal reflective access",
    "WARNING: Illegal reflective access",
    "WARNING: Please consider reporting",
    "WARNING: Use --illegal-access",
    "WARNING: All illegal access",
    "WARNING: Due to limitations in metric names",
    "Warning: --zookeeper is deprecated",
    "Use --bootstrap-server instead",
    "Created topic ",
    "Completed updating ",
    "Warning: Permanently added",
    "Last login: ",
    "egrep: warning: egrep is obsolescent",
    "Defaulted container",
    "Defaulting container name",
    "Unable to use a TTY",
    "If you don't see a command prompt",
    "What's next",
    "Try Docker Debug",
    "Learn more at https://docs.docker.com",
    "Welcome to ZooKeeper",
    "JLine support is",
    "WATCHER::",
    "WatchedEvent state:SyncConnected",
    "[zk: ",
];

/// Warnings and errors about a tool's own set-up.
const NOISE_PHRASES: &[&str] = &[
    "was supplied but isn't a known config",
    "were supplied but are not used yet",
    "Reconfiguration failed: No configuration found",
    "`version` is obsolete",
    "[warning][os,container]",
];

/// Kafka logs many faults as INFO, such as a quorum without a majority. These words keep such a line from being routine.
const FAULT_WORDS: &[&str] = &[
    "cannot",
    "can't",
    "corrupt",
    "corrupted",
    "crashed",
    "dead",
    "denied",
    "disconnected",
    "disconnecting",
    "down",
    "error",
    "errors",
    "expired",
    "failed",
    "failing",
    "failure",
    "fatal",
    "fence",
    "fenced",
    "fencing",
    "halting",
    "isr",
    "lost",
    "majority",
    "not",
    "offline",
    "refused",
    "rejected",
    "renouncing",
    "resigned",
    "resigning",
    "shutdown",
    "timed",
    "timeout",
    "unable",
    "unavailable",
    "unclean",
    "under-replicated",
    "unreachable",
];

/// The same for the names of states and records.
const FAULT_PHRASES: &[&str] = &[
    "Exception",
    "ransition to Candidate",
    "ransition to Prospective",
    "ransition to Resigned",
    "ransition to Unattached",
    "ransition to Voted",
    "the leader is (none)",
    "Deactivated periodic tasks",
    "inControlledShutdown=1",
    "FenceBrokerRecord",
    "UnregisterBrokerRecord",
    "CONTROLLED_SHUTDOWN",
    "OfflinePartition",
    "OfflineReplica",
];

/// INFO lines of a healthy cluster that can have those words.
const ROUTINE_PHRASES: &[&str] = &[
    // Members of groups come and go.
    "Preparing to rebalance group",
    "has failed, removing it from the group",
    "has left group",
    "transitioned to Dead",
    " expired offsets",
    // A fetcher stops when it has no partition left.
    "[ReplicaFetcherThread-",
    "[ReplicaFetcherManager on broker",
    // These connections close when they are idle.
    "name=forwarding] Node",
    "name=alter-partition] Node",
    "name=registration] Node",
    "Node -1 disconnected",
    "The active controller appears to be node",
    "Transition from SHUTDOWN to STARTING",
    "fenced=-1, inControlledShutdown=0",
    "not in preferred replica",
    "because it does not exist",
];

/// Whether a line is a prompt with its command, markup, or a message that tools print on any cluster.
pub(super) fn is_noise(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().take(5).collect();
    let is_short_message = matches!(
        words[..],
        ["EOF" | "exit" | "logout"]
            | ["exit", "code" | "status", "0"]
            | ["real" | "user" | "sys", _]
            | ["Connecting", "to", _]
            | ["Connection", "to", _, "closed."]
            | ["==>", _, "<=="]
    );
    is_short_message
        || is_fence(line)
        || is_typed(line)
        || !line.contains(char::is_alphanumeric)
        || words.len() <= 2 && line.starts_with('(') && has_kafka_logger(line)
        || NOISE_STARTS.iter().any(|start| line.starts_with(start))
        || NOISE_PHRASES.iter().any(|phrase| line.contains(phrase))
}

/// Stricter than [`is_prompt`]: librdkafka's log, kcat's messages, a percentage and a remark after `#` look like prompts too.
fn is_typed(line: &str) -> bool {
    let Some(at) = line.find(['$', '#', '%', '❯', '➜', '>']).filter(|_| is_prompt(line)) else {
        return false;
    };
    let (before, rest) = line.split_at(at);
    let is_message = match rest.strip_prefix('%') {
        Some(command) => {
            before
                .rsplit(' ')
                .next()
                .is_some_and(|word| word.starts_with(|c: char| c.is_ascii_digit()))
                || command
                    .trim_start()
                    .starts_with(|c: char| c.is_ascii_digit() || c.is_uppercase())
        }
        None => line.starts_with('#') && suggests_fault(line),
    };
    !is_message && !is_log(before)
}

/// Whether Kafka logged a line below WARN, and nothing in it suggests a fault.
pub(super) fn is_routine(line: &str) -> bool {
    let level = || line.split_whitespace().take(5).find(|word| is_log(word));
    let is_info = level().is_some_and(|word| {
        matches!(word.trim_matches(['[', ']', ':']), "INFO" | "DEBUG" | "TRACE")
    });
    is_info
        && (has_default_layout(line) || has_kafka_logger(line) || line.ends_with("Config values:"))
        && (!suggests_fault(line) || ROUTINE_PHRASES.iter().any(|phrase| line.contains(phrase)))
}

/// `[2025-03-04 09:12:40,118] INFO …`
fn has_default_layout(line: &str) -> bool {
    let time = line.strip_prefix('[').and_then(|rest| rest.split_once("] "));
    time.is_some_and(|(time, _)| time.chars().all(|c| c.is_ascii_digit() || "-:,. ".contains(c)))
}

fn has_kafka_logger(line: &str) -> bool {
    ["(kafka.", "(org.apache.kafka.", "(state.change.logger)", "INFO org.apache.kafka."]
        .iter()
        .any(|name| line.contains(name))
}

/// A part of a name, as in `failed-orders` or `request.timeout.ms`, is not a word.
fn suggests_fault(line: &str) -> bool {
    let mut words = line.split(|c: char| !c.is_alphanumeric() && !"-_.'".contains(c));
    let is_fault = |word: &str| {
        FAULT_WORDS.iter().any(|it| word.trim_end_matches('.').eq_ignore_ascii_case(it))
    };
    words.any(is_fault) || FAULT_PHRASES.iter().any(|phrase| line.contains(phrase))
}

/// Whether a line may come from some logger, although it resembles a command or a setting.
pub(super) fn may_be_logged(line: &str) -> bool {
    let is_time = |bytes: &[u8]| {
        matches!(bytes, [b':', b'0'..=b'5', b'0'..=b'9', b':', b'0'..=b'5', b'0'..=b'9'])
    };
    is_log(line)
        || line.starts_with("{\"")
        || line.contains(" msg=")
        || line.as_bytes().windows(6).any(is_time)
        || suggests_fault(line)
}

/// Whether a line begins the settings that a broker or a client logs when it starts, or continues them.
pub(super) fn lists_settings(line: &str, was_listing: bool) -> bool {
    line.ends_with("Config values:") || was_listing && line.split_whitespace().nth(1) == Some("=")
}

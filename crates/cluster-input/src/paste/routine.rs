//! Tells the INFO lines of a healthy cluster from those that may report a fault.

use highwater_input::{is_level, is_log};

use super::phrases::Phrases;

/// Kafka logs many faults as INFO, such as a quorum without a majority. These words keep such a line from being routine.
const FAULT_WORDS: &[&str] = &[
    "cannot",
    "can't",
    "closed",
    "closing",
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
    "stopped",
    "stopping",
    "timed",
    "timeout",
    "unable",
    "unavailable",
    "unclean",
    "under-replicated",
    "unreachable",
    "unregistered",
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
    "has been removed after session timeout expiration",
    "fenced from the group because",
    "will not trigger rebalance",
    "is dead, skipping rebalance stage",
    // A producer has left a transaction open.
    "Completed rollback of ongoing transaction",
    // Partitions move between fetchers.
    "Removed fetcher for partitions",
    "Added fetcher to broker",
    "fetchers as part of become-",
    // A tool or a client ends.
    "(org.apache.kafka.common.metrics.Metrics)",
    "App info kafka.admin.client",
    "App info kafka.consumer",
    "App info kafka.producer",
    // These connections close when they are idle.
    "name=forwarding] Node",
    "name=alter-partition] Node",
    "name=registration] Node",
    "Node -1 disconnected",
    "The active controller appears to be node",
    "fenced=-1, inControlledShutdown=0",
    "not in preferred replica",
    "because it does not exist",
];

/// The parts of Kafka that log elections, fencing and shutdowns, often in neutral words.
const STATE_COMPONENTS: &[&str] = &[
    "[Broker id=",
    "[BrokerLifecycleManager",
    "[BrokerServer",
    "[Controller",
    "[KafkaServer",
    "[QuorumController",
    "[RaftManager",
    "[SharedServer",
    "StateMachine",
    "kafka.controller.",
    "kafka.raft.KafkaRaftClient",
    "name=heartbeat]",
    "state.change.logger",
    // Strimzi's layout has only the last part of a logger's name.
    "] KafkaRaftClient:",
    "] logger:",
    "[quorum-controller-",
];

/// Of their lines, only these are routine: new topics, settings and periodic tasks.
const ROUTINE_STATE_PHRASES: &[&str] = &[
    "CreateTopics result",
    "Creating new partition",
    "New partition creation",
    "New topics:",
    "partition(s) to local",
    "Replayed ConfigRecord",
    "Replayed ProducerIdsRecord",
    "Replayed RemoveTopicRecord",
    "Replayed TopicRecord",
    "Acquired new producerId block",
    "auto leader balancing",
    "automatic preferred replica leader election",
    "controller events were completed",
    "Leader imbalance ratio",
    "Periodic task",
    "from metadata cache in response to UpdateMetadata",
    "deleted brokers: , all live",
    "deleted brokers: , bounced brokers: ,",
];

/// These identify Kafka in a layout without the logger's full name, such as Strimzi's.
const KAFKA_CONTEXTS: &[&str] = &[
    "[GroupCoordinator ",
    "[LocalLog partition=",
    "[ProducerStateManager partition=",
    "[SnapshotEmitter id=",
    "[SnapshotGenerator id=",
    "[TransactionCoordinator id=",
    "[UnifiedLog partition=",
];

/// The same for the threads that do a broker's routine work.
const KAFKA_THREADS: &[&str] = &[
    "[data-plane-kafka-",
    "[group-coordinator-",
    "[group-metadata-manager-",
    "[kafka-log-cleaner-thread-",
    "[kafka-scheduler-",
    "-metadata-loader-event-handler]",
    "-raft-io-thread]",
];

/// The later lines of the log cleaner's statistics, and of a consumer's new assignment.
const ROUTINE_DETAILS: &[&str] = &[
    "(dirty section = [",
    " MB of log processed in ",
    "% of total time)",
    "Buffer utilization: ",
    "Start size: ",
    "End size: ",
    "% size reduction (",
    "Assigned partitions: ",
    "Current owned partitions: ",
    "Added partitions (assigned - owned): ",
    "Revoked partitions (owned - assigned): ",
];

/// The loggers of segments, groups, transactions, metadata snapshots and clients. Their faults have words that suggest one.
const ROUTINE_LOGGERS: &[&str] = &[
    "(kafka.coordinator.",
    "(kafka.log.",
    "(org.apache.kafka.clients.",
    "(org.apache.kafka.common.utils.",
    "(org.apache.kafka.coordinator.",
    "(org.apache.kafka.image.publisher.",
    "(org.apache.kafka.storage.internals.epoch.",
    "(org.apache.kafka.storage.internals.log.",
];

static ROUTINE: Phrases = Phrases::new(&[ROUTINE_PHRASES]);

/// Whether a line continues a routine message that has several lines.
pub(super) fn is_routine_detail(line: &str) -> bool {
    static DETAILS: Phrases = Phrases::new(&[ROUTINE_DETAILS]);
    DETAILS.occur_in(line) && !has_warning(line)
}

/// Whether the end of a message, whose level is cut off, has words that only routine messages have.
pub(super) fn has_routine_phrase(line: &str) -> bool {
    !is_log(line) && ROUTINE.occur_in(line)
}

/// Whether a line names a logger that says nothing about replication in neutral words.
pub(super) fn names_routine_work(line: &str) -> bool {
    ROUTINE_LOGGERS.iter().any(|name| line.contains(name)) && !line.contains("LogDirFailureChannel")
}

/// Whether Kafka logged a line below WARN, and nothing in it suggests a fault.
pub(super) fn is_routine(line: &str) -> bool {
    static THREADS: Phrases = Phrases::new(&[KAFKA_THREADS]);
    static STATE: Phrases = Phrases::new(&[STATE_COMPONENTS]);
    static ROUTINE_STATE: Phrases = Phrases::new(&[ROUTINE_STATE_PHRASES]);
    let is_kafka = || {
        has_kafka_logger(line)
            || has_default_layout(line) && !ends_with_logger(line)
            || is_from_server(line)
            || THREADS.occur_in(line)
            || line.ends_with("Config values:")
    };
    let is_neutral =
        || (!STATE.occur_in(line) || ROUTINE_STATE.occur_in(line)) && !suggests_fault(line);
    // A fetcher stops when it has no partition left.
    let is_idle_fetcher = || {
        line.contains("[ReplicaFetcherThread-")
            && ["Shutting down", "Stopped", "Shutdown completed"]
                .iter()
                .any(|step| line.contains(step))
    };
    is_below_warning(line)
        && is_kafka()
        && (ROUTINE.occur_in(line) || is_neutral() || is_idle_fetcher())
}

/// Whether a line's level is INFO, DEBUG or TRACE.
pub(super) fn is_below_warning(line: &str) -> bool {
    let level = level(line).map(|word| word.trim_matches(['[', ']', ':']));
    matches!(level, Some("INFO" | "DEBUG" | "TRACE")) && !has_warning(line)
}

/// Whether a line's level is ERROR or FATAL.
pub(super) fn is_error(line: &str) -> bool {
    let mut words = line.split_ascii_whitespace().take(5);
    words.any(|word| matches!(word.trim_matches(['[', ']', ':']), "ERROR" | "FATAL"))
}

/// The word that gives a line's level.
pub(super) fn level(line: &str) -> Option<&str> {
    let is_framework = |word: &str| word.starts_with("SLF4J") || word.starts_with("log4j:");
    line.split_ascii_whitespace().take(5).find(|word| is_level(word) || is_framework(word))
}

/// Whether a broker or a controller logged a line, rather than a tool or a client.
pub(super) fn is_from_server(line: &str) -> bool {
    const MARKS: &[&str] = &[
        "(kafka.cluster.",
        "(kafka.coordinator.",
        "(kafka.log.",
        "(kafka.network.",
        "(kafka.server.",
        "(org.apache.kafka.server.fault.",
        "(org.apache.kafka.storage.",
        "[ReplicaFetcher",
        "ToControllerChannelManager",
    ];
    static SERVER: Phrases = Phrases::new(&[MARKS, STATE_COMPONENTS, KAFKA_CONTEXTS]);
    SERVER.occur_in(line)
}

/// Whether a warning or an error begins anywhere in a line, as it does after a missing line break.
pub(super) fn has_warning(line: &str) -> bool {
    static LEVELS: Phrases = Phrases::new(&[&["] WARN ", "] ERROR ", "] FATAL "]]);
    LEVELS.occur_in(line)
}

/// `… (com.example.Health)`
pub(super) fn ends_with_logger(line: &str) -> bool {
    let last_word = line.strip_suffix(')').and_then(|rest| rest.rsplit_once(' '));
    last_word.is_some_and(|(_, word)| word.starts_with('(') && word.contains('.'))
}

/// `[2025-03-04 09:12:40,118] INFO …`
pub(super) fn has_default_layout(line: &str) -> bool {
    let is_in_time = |c| matches!(c, '0'..='9' | '-' | ':' | ',' | '.' | ' ');
    line.strip_prefix('[').is_some_and(|rest| rest.trim_start_matches(is_in_time).starts_with("] "))
}

pub(super) fn has_kafka_logger(line: &str) -> bool {
    static LOGGERS: Phrases = Phrases::new(&[&[
        "(kafka.",
        "(org.apache.kafka.",
        "(org.apache.zookeeper.",
        "(state.change.logger)",
        "INFO org.apache.kafka.",
    ]]);
    LOGGERS.occur_in(line)
}

/// A part of a name, as in `failed-orders` or `request.timeout.ms`, is not a word.
pub(super) fn suggests_fault(line: &str) -> bool {
    static PHRASES: Phrases = Phrases::new(&[FAULT_PHRASES]);
    static WORDS: Phrases = Phrases::new(&[FAULT_WORDS]);
    let is_in_word = |c: char| c.is_alphanumeric() || matches!(c, '-' | '_' | '.' | '\'');
    let lower = line.to_ascii_lowercase();
    let is_fault = |word: &str| FAULT_WORDS.contains(&word.trim_end_matches('.'));
    // Most lines have none of the words even as a part of another word, and need not be split.
    PHRASES.occur_in(line)
        || WORDS.occur_in(&lower) && lower.split(|c| !is_in_word(c)).any(is_fault)
}

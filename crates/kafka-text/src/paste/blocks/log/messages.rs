//! The known log messages, in the wordings of Kafka 0.10.2 to 4.x and of librdkafka.

use regex_lite::{Captures, Regex};

use super::Entry;

/// What a line says. Lists of brokers are as `1,2,3`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    IsrShrank {
        from: String,
        to: String,
    },
    IsrExpanded {
        from: String,
        to: String,
    },
    IsrUpdated {
        isr: String,
        is_under_min: bool,
    },
    /// ZooKeeper or the controller has a newer state of the partition.
    IsrUpdateRejected,
    Truncated {
        offset: String,
    },
    TruncatedCommitted {
        offset: String,
        high_watermark: String,
    },
    /// Up to 1.1, a follower exits rather than truncate to a leader with a shorter log.
    TruncationRefused,
    /// A broker's session ended.
    Fenced {
        brokers: String,
    },
    ControlledShutdown {
        broker: String,
    },
    Stopped {
        broker: String,
    },
    /// A step of a broker's shutdown or failure, which another line reports.
    BrokerLeaving,
    LogDirFailed,
    BecameLeader {
        epoch: String,
        offset: String,
        isr: Option<String>,
    },
    UncleanElection,
    NoLeader,
    /// The ISR's members or size, and the minimum, where the line has them.
    NotEnoughReplicas {
        isr: Option<String>,
        size: Option<usize>,
        min: Option<String>,
    },
    NotEnoughReplicasAfterAppend,
    LeaderChanged,
    /// A produce request timed out or lost its connection.
    NoProduceResponse,
    BatchExpired,
    /// The consumer is no longer a member of its group's generation.
    CommitRejected,
    CommitFailed,
    PollTimeout,
    ConsumerSawTruncation,
    OffsetOutOfRange,
    /// A step of an event that another line reports, such as a truncation that has no effect.
    Routine,
}

impl Message {
    /// Whether it can mean that a replica or a broker has dropped out. Every message does unless it is listed here.
    pub(crate) fn is_fault(&self) -> bool {
        !matches!(
            self,
            Message::IsrExpanded { .. }
                | Message::IsrUpdated { is_under_min: false, .. }
                | Message::BecameLeader { .. }
                | Message::Truncated { .. }
                | Message::CommitRejected
                | Message::PollTimeout
                | Message::OffsetOutOfRange
                | Message::Routine
        )
    }

    /// The ISR after the event, if the line has it.
    pub(crate) fn isr(&self) -> Option<&str> {
        match self {
            Message::IsrShrank { to: isr, .. }
            | Message::IsrExpanded { to: isr, .. }
            | Message::IsrUpdated { isr, .. } => Some(isr),
            Message::BecameLeader { isr, .. } | Message::NotEnoughReplicas { isr, .. } => {
                isr.as_deref()
            }
            _ => None,
        }
    }
}

/// Words of the line, a pattern that must match too, and the message. The first row that matches counts.
/// `{P}` is a partition, `{L}` a list of brokers, and `{S}` the prefix of a broker's own messages.
type Row = (&'static str, &'static str, fn(&Groups<'_>) -> Message);

const ROWS: &[Row] = &[
    // `Partition`
    ("Shrinking ISR", r"ISR (?:for partition {P} )?from (?<a>{L}) to (?<b>{L})", |it| {
        Message::IsrShrank { from: it.list("a"), to: it.list("b") }
    }),
    ("Expanding ISR", r"ISR (?:for partition {P} )?from (?<a>{L}) to (?<b>{L})", |it| {
        Message::IsrExpanded { from: it.list("a"), to: it.list("b") }
    }),
    ("ISR updated to", r"ISR updated to \[?(?<a>{L})\]? *(?<b>\(under-min-isr\))?", |it| {
        Message::IsrUpdated { isr: it.list("a"), is_under_min: it.has("b") }
    }),
    ("not equal to that in zookeeper", "", |_| Message::IsrUpdateRejected),
    ("Failed to alter partition to", "", |_| Message::IsrUpdateRejected),
    ("Failed to update ISR to", "", |_| Message::IsrUpdateRejected),
    // With KRaft, a leader logs no shrink when the controller removes a replica.
    ("Skipped the become-", r"change for {P} .*?\bleader=-1", |_| Message::NoLeader),
    ("Skipped the become-", r"change for {P} .*?(?:isr=|ISR )\[(?<a>{L})\]", isr_updated),
    ("Current leader is -1", r"Follower {P} starts", |_| Message::NoLeader),
    ("starts at leader epoch", r"Follower {P} starts", |_| Message::Routine),
    (
        "starts at leader epoch",
        r"{P} (?:with topic id \S+ )?starts at leader epoch (?<a>\d+) from offset (?<b>\d+)(?:.*? ISR \[(?<c>{L})\])?",
        leader,
    ),
    (
        "starts at Leader Epoch",
        r"{P} starts at Leader Epoch (?<a>\d+) from offset (?<b>\d+)",
        leader,
    ),
    (
        "min.isr requirement",
        r"current ISR (?:\w*[(\[](?<a>{L})[)\]]|: (?<n>\d+)) is insufficient to satisfy the min.isr requirement of (?<b>\d+) for partition {P}(?:, live replica\(s\) broker.id are : \w*[(\[](?<c>{L}))?",
        not_enough,
    ),
    (
        "below required minimum",
        r"for partition {P} is \[(?<n>\d+)\], below required minimum \[(?<b>\d+)\]",
        not_enough,
    ),
    // `UnifiedLog`, `Log` and `AbstractFetcherThread`
    (
        "below high watermark",
        r"Truncating {P} to offset (?<a>\d+) below high watermark (?<b>\d+)",
        |it| Message::TruncatedCommitted { offset: it.list("a"), high_watermark: it.list("b") },
    ),
    ("because log truncation is not allowed", "", |_| Message::TruncationRefused),
    ("has no effect as the largest offset", "", |_| Message::Routine),
    ("Truncating partition", r"Truncating partition {P} ", |_| Message::Routine),
    ("Truncating to offset", r"Truncating to offset (?<a>\d+)", truncated),
    ("Truncating log", r"Truncating log {P} to offset (?<a>\d+)", truncated),
    (
        "Reset fetch offset for",
        r"partition {P} from \d+ to current leader's latest offset (?<a>\d+)",
        truncated,
    ),
    ("has an older epoch", r"Partition {P} has an older epoch", |_| Message::LeaderChanged),
    // `ReplicaManager` and `LogManager`
    ("Stopping serving replicas in dir", "", |_| Message::LogDirFailed),
    ("Shutdown broker because all log dirs", "", |_| Message::LogDirFailed),
    // `KafkaServer`, `BrokerServer`, `BrokerLifecycleManager` and `LoggingSignalHandler`
    (
        "ing controlled shutdown",
        r"(?:id=|Server )(?<a>\d+)\],? (?:Starting|Beginning) controlled",
        shutdown,
    ),
    ("shut down completed", r"{S} shut down completed", |it| Message::Stopped {
        broker: it.list("a"),
    }),
    ("shutting down", r"{S} shutting down", |_| Message::BrokerLeaving),
    ("to SHUTTING_DOWN", r"{S} Transition from \w+ to SHUTTING_DOWN", |_| Message::BrokerLeaving),
    ("to SHUTDOWN", r"{S} Transition from \w+ to SHUTDOWN", |_| Message::BrokerLeaving),
    ("Terminating process due to signal", "", |_| Message::BrokerLeaving),
    // The controllers
    ("deleted brokers: ", r"deleted brokers: \d", |_| Message::BrokerLeaving),
    ("because its session has timed out", r"Fencing broker (?<a>\d+)", |it| Message::Fenced {
        brokers: it.list("a"),
    }),
    ("Broker failure callback for", r"callback for (?<a>{L})", |it| Message::Fenced {
        brokers: it.list("a"),
    }),
    (
        "has requested and been granted a",
        r"broker (?<a>\d+) has requested and been granted an? (?:controlled|immediate) shutdown",
        shutdown,
    ),
    ("Shutting down broker", r"Controller.*Shutting down broker (?<a>\d+)", shutdown),
    ("UNCLEAN partition change", r"change for {P}", |_| Message::UncleanElection),
    ("partition change for", r"change for {P} .*?leader: \d+ -> -1", |_| Message::NoLeader),
    ("partition change for", r"change for {P} .*?isr: \[[^\]]*\] -> \[(?<a>{L})\]", isr_updated),
    ("for new partition", r"new partition {P} .*?isr=\[(?<a>{L})\]", isr_updated),
    ("Created partition", r"partition {P} .*?isr=\[(?<a>{L})\]", isr_updated),
    ("using an unclean election", "", |_| Message::UncleanElection),
    ("There's potential data loss", r"is alive for {P}", |_| Message::UncleanElection),
    ("Failed to elect leader for", r"partition {P} under strategy Offline", |_| Message::NoLeader),
    ("No broker in ISR for", r"partition {P} is alive", |_| Message::NoLeader),
    // The Java consumer
    ("Commit cannot be completed since", "", |_| Message::CommitRejected),
    ("Offset commit cannot be completed since", "", |_| Message::CommitRejected),
    (
        "Offset commit failed",
        r"not aware of this member|generation id is not valid|is rebalancing|member epoch is stale",
        |_| Message::CommitRejected,
    ),
    ("Offset commit failed", "", |_| Message::CommitFailed),
    ("consumer poll timeout has expired", "", |_| Message::PollTimeout),
    ("Truncation detected for partition", "", |_| Message::ConsumerSawTruncation),
    ("is out of range for partition", "", |_| Message::OffsetOutOfRange),
    ("OffsetOutOfRangeException", "no configured reset policy", |_| Message::OffsetOutOfRange),
    // The Java producer, and errors by their code or exception
    (" record(s) for ", r"Expiring \d+ record\(s\) for {P}", |_| Message::BatchExpired),
    ("Got error produce response", "Error: (?:REQUEST_TIMED_OUT|NETWORK_EXCEPTION)", |_| {
        Message::NoProduceResponse
    }),
    ("NOT_ENOUGH_REPLICAS_AFTER_APPEND", "", |_| Message::NotEnoughReplicasAfterAppend),
    ("NotEnoughReplicasAfterAppendException", "", |_| Message::NotEnoughReplicasAfterAppend),
    ("NOT_ENOUGH_REPLICAS", "", not_enough),
    ("NotEnoughReplicasException", "", not_enough),
    ("NOT_LEADER_", "NOT_LEADER_(?:OR_FOLLOWER|FOR_PARTITION)", |_| Message::LeaderChanged),
    ("NotLeader", "NotLeader(?:OrFollower|ForPartition)Exception", |_| Message::LeaderChanged),
    ("_LEADER_EPOCH", "(?:FENCED|UNKNOWN)_LEADER_EPOCH", |_| Message::LeaderChanged),
    ("LeaderEpochException", "", |_| Message::LeaderChanged),
    ("LEADER_NOT_AVAILABLE", "", |_| Message::NoLeader),
    ("LeaderNotAvailableException", "", |_| Message::NoLeader),
    // librdkafka
    ("Broker: Not enough in-sync replicas", "", not_enough),
    ("written to insufficient number of in-sync replicas", "", |_| {
        Message::NotEnoughReplicasAfterAppend
    }),
    ("Broker: Not leader for partition", "", |_| Message::LeaderChanged),
    ("Timed out ProduceRequest", "", |_| Message::NoProduceResponse),
    ("Broker: Offset out of range", "", |_| Message::OffsetOutOfRange),
    ("Local: Message timed out", "", |_| Message::BatchExpired),
    ("Application maximum poll interval", "", |_| Message::PollTimeout),
];

/// `orders-0`, or `[orders,0]` up to 0.11.
const PARTITION: &str = r"\[?(?<topic>[\w.-]{1,249})[-,](?<number>\d{1,10})\b\]?";
const SERVER: &str = r"\[(?:KafkaServer id=|BrokerServer id=|Kafka Server )(?<a>\d+)\],?";
const LIST: &str = r"\d+(?:, ?\d+)*";

/// Kafka's messages have their facts early, and can go on for very long.
const MAX_LENGTH: usize = 2_000;

fn leader(groups: &Groups<'_>) -> Message {
    let isr = groups.has("c").then(|| groups.list("c"));
    Message::BecameLeader { epoch: groups.list("a"), offset: groups.list("b"), isr }
}

fn isr_updated(groups: &Groups<'_>) -> Message {
    Message::IsrUpdated { isr: groups.list("a"), is_under_min: false }
}

fn truncated(groups: &Groups<'_>) -> Message {
    Message::Truncated { offset: groups.list("a") }
}

fn shutdown(groups: &Groups<'_>) -> Message {
    Message::ControlledShutdown { broker: groups.list("a") }
}

fn not_enough(groups: &Groups<'_>) -> Message {
    let get = |name| groups.has(name).then(|| groups.list(name));
    let isr = get("a").or(get("c"));
    let size = get("n")
        .and_then(|size| size.parse().ok())
        .or(isr.as_ref().map(|it| it.split(',').count()));
    Message::NotEnoughReplicas { isr, size, min: get("b") }
}

struct Groups<'a>(Captures<'a>);

impl Groups<'_> {
    fn has(&self, name: &str) -> bool {
        self.0.name(name).is_some()
    }

    /// A number, or numbers between commas.
    fn list(&self, name: &str) -> String {
        self.0.name(name).map_or("", |it| it.as_str()).replace(' ', "")
    }

    fn partition(&self) -> Option<String> {
        self.has("topic").then(|| format!("{}-{}", self.list("topic"), self.list("number")))
    }
}

pub(crate) fn may_be_message(text: &str) -> bool {
    ROWS.iter().any(|(words, ..)| text.contains(words))
}

pub(crate) struct Patterns {
    rows: Vec<Regex>,
    time: Regex,
    broker: Regex,
    partition: Regex,
}

impl Patterns {
    pub(crate) fn new() -> Patterns {
        let compile = |pattern: &str| {
            Regex::new(
                &pattern.replace("{P}", PARTITION).replace("{L}", LIST).replace("{S}", SERVER),
            )
            .expect("tests compile each pattern")
        };
        Patterns {
            rows: ROWS.iter().map(|(_, pattern, _)| compile(pattern)).collect(),
            time: compile(r"(?:\d{4}-\d\d-\d\d[ T])?\d\d:\d\d:\d\d(?:[.,]\d{1,3})?"),
            broker: compile(r"(?:broker=|Broker id=|replicaId=|\] on broker )(\d+)"),
            partition: compile(r"[Pp]artition[ =]{P}"),
        }
    }

    pub(crate) fn entry(&self, line: &str) -> Option<Entry> {
        let line = &line[..line.floor_char_boundary(MAX_LENGTH)];
        let mut rows = ROWS.iter().zip(&self.rows).filter(|((words, ..), _)| line.contains(words));
        let (message, groups) =
            rows.find_map(|((.., message), regex)| Some((message, Groups(regex.captures(line)?))))?;
        let mut entry = Entry {
            message: message(&groups),
            time: None,
            broker: None,
            partition: groups.partition(),
        };
        // Both exceptions have the same text.
        if line.contains("NotEnoughReplicasAfterAppendException") {
            entry.message = Message::NotEnoughReplicasAfterAppend;
        }
        self.add_context(&mut entry, line);
        Some(entry)
    }

    /// Takes the time, the broker and the partition from a line, where the entry has none.
    pub(super) fn add_context(&self, entry: &mut Entry, line: &str) {
        let line = &line[..line.floor_char_boundary(MAX_LENGTH)];
        let time = || Some(self.time.find(line)?.as_str().replace('T', " ").replace(',', "."));
        entry.time = entry.time.take().or_else(time);
        entry.broker = entry.broker.or_else(|| self.broker.captures(line)?[1].parse().ok());
        entry.partition =
            entry.partition.take().or_else(|| Groups(self.partition.captures(line)?).partition());
    }
}

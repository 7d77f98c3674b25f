//! The messages of the Java client, librdkafka, sarama, kafka-go, KafkaJS and aiokafka.

use super::Message;
use super::patterns::{Groups, Reading, Row};
use super::servers::not_enough;

pub(super) const ROWS: &[Row] = &[
    // The Java consumer
    ("Commit cannot be completed since", "", |_| Message::CommitRejected),
    ("Offset commit cannot be completed since", "", |_| Message::CommitRejected),
    (
        "Offset commit failed",
        r"not aware of this member|generation id is not valid|is rebalancing|member epoch is stale",
        |_| Message::CommitRejected,
    ),
    ("Offset commit failed", "", |_| Message::CommitFailed),
    ("OffsetOutOfRangeException", "no configured reset policy", |_| Message::OffsetOutOfRange),
    // The Java producer
    ("not present in metadata after", "", |_| Message::MetadataTimedOut),
    (" record(s) for ", r"Expiring \d+ record\(s\) for {P}", |_| Message::BatchExpired),
    ("Got error produce response", "Error: (?:REQUEST_TIMED_OUT|NETWORK_EXCEPTION)", |_| {
        Message::NoProduceResponse
    }),
    // `NetworkClient`, which brokers use too
    ("without a matching listener", "", |_| Message::MissingListener),
    ("could not be established", r"Connection to node (?<a>\d+)", connection_failed),
    ("could not be established", "Connection to node -", |_| Message::BootstrapFailed),
    // librdkafka
    ("Timed out ProduceRequest", "", |_| Message::NoProduceResponse),
    ("Local: Message timed out", "", |_| Message::BatchExpired),
    ("|FAIL|", r"\[thrd:\S*/(?<a>\d+)\]", connection_failed),
    ("|FAIL|", r"\[thrd:\S*/bootstrap\]", |_| Message::BootstrapFailed),
    (" brokers are down", r"\d/\d+ brokers are down", connection_failed),
    // KafkaJS
    ("Request Produce(", "timed out", |_| Message::NoProduceResponse),
    // aiokafka
    ("OffsetCommit failed", "due to group error", |_| Message::CommitRejected),
    ("OffsetCommit failed", "", |_| Message::CommitFailed),
    ("Unable connect to node", r"with id (?<a>\d+)", connection_failed),
];

/// The names and texts that the libraries have for each error. A name that ends in `E` goes on with `xception` or `rror`.
///
/// Source: `Errors` (Java), `rdkafka.c`, `errors.go` (sarama), `error.go` (kafka-go), `protocol/error.js` and `errors.py`.
pub(super) const ERRORS: &[(&[&str], Reading)] = &[
    (
        &[
            "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
            "NotEnoughReplicasAfterAppend",
            "written to insufficient number of in-sync replicas",
            "written to the log, but to fewer in-sync",
            "Not Enough Replicas After Append",
        ],
        |_| Message::NotEnoughReplicasAfterAppend,
    ),
    (
        &[
            "NOT_ENOUGH_REPLICAS",
            "NotEnoughReplicasE",
            "Broker: Not enough in-sync replicas",
            "rejected since there are fewer in-sync",
            "] Not Enough Replicas",
        ],
        not_enough,
    ),
    (
        &[
            "NOT_LEADER_OR_FOLLOWER",
            "NOT_LEADER_FOR_PARTITION",
            "NotLeaderOrFollowerE",
            "NotLeaderForPartitionE",
            "Broker: Not leader for partition",
            "a replica that is not the leader for",
            "is not the leader for that topic-partition",
            "FENCED_LEADER_EPOCH",
            "UNKNOWN_LEADER_EPOCH",
            "LeaderEpochException",
            "Broker: Leader epoch is",
            "leader epoch in the request is",
        ],
        |_| Message::LeaderChanged,
    ),
    (
        &[
            "LEADER_NOT_AVAILABLE",
            "LeaderNotAvailableE",
            "Broker: Leader not available",
            "] Leader Not Available",
            "currently no leader for this partition",
            "no leader for this topic-partition",
        ],
        |_| Message::NoLeader,
    ),
    (&["KAFKA_STORAGE_ERROR", "KafkaStorageE", "error when trying to access log file"], |_| {
        Message::LogDirFailed
    }),
    (
        &[
            "INVALID_REPLICATION_FACTOR",
            "InvalidReplicationFactorE",
            "Broker: Invalid replication factor",
            "Replication-factor is invalid",
            "] Invalid Replication Factor",
        ],
        |_| Message::TooFewBrokers,
    ),
    (
        &[
            "UNKNOWN_TOPIC_OR_PART",
            "UnknownTopicOrPartitionE",
            "Broker: Unknown topic or partition",
            "partition that does not exist on this broker",
            "does not host this topic-partition",
        ],
        |_| Message::UnknownPartition,
    ),
    (
        &[
            "OUT_OF_ORDER_SEQUENCE_NUMBER",
            "OutOfOrderSequence",
            "received an out of order sequence number",
        ],
        |_| Message::OutOfOrderSequence,
    ),
    (
        &[
            "Truncation detected for partition",
            "LogTruncationException",
            "Partition log truncation detected",
        ],
        |_| Message::ConsumerSawTruncation,
    ),
    (
        &[
            "is out of range for partition",
            "OffsetOutOfRangeError",
            "Broker: Offset out of range",
            "range of offsets maintained by the server",
        ],
        |_| Message::OffsetOutOfRange,
    ),
    (
        &[
            "consumer poll timeout has expired",
            "Application maximum poll interval",
            "Local: Maximum application poll interval",
        ],
        |_| Message::PollTimeout,
    ),
    (
        &[
            "IllegalGenerationError",
            "UnknownMemberIdError",
            "RebalanceInProgressError",
            "Broker: Unknown member",
            "Broker: Group rebalance in progress",
            "group generation id is not valid",
            "is not the current generation",
            "in the current generation",
            "A rebalance for the group is in progress",
            "] Rebalance In Progress",
            "coordinator is not aware of this member",
            "so a rejoin is needed",
        ],
        |_| Message::Rebalanced,
    ),
    (
        &[
            "RequestTimedOutError",
            "Broker: Request timed out",
            "exceeded the user-specified time limit",
            "The request timed out",
            "Broker disconnected before response",
            "disconnected before a response was received",
        ],
        |_| Message::NoResponse,
    ),
    (
        &[
            "Local: All broker connections are down",
            "Local: Broker transport failure",
            "has run out of available brokers",
            "failed to dial: failed to open connection",
            "KafkaJSConnectionError",
            "[Connection] Connection error",
            "[Connection] Connection timeout",
            "KafkaConnectionError",
        ],
        |_| Message::ConnectionFailed { node: None },
    ),
];

pub(super) fn connection_failed(groups: &Groups<'_>) -> Message {
    Message::ConnectionFailed { node: groups.has("a").then(|| groups.list("a")) }
}

//! The lines that a broker or a controller logs while it starts. An excerpt of a log may have any stretch of them.

use super::Message;
use super::patterns::Row;

pub(super) const ROWS: &[Row] = &[
    ("Kafka Server started", "", |_| Message::Started),
    ("] started", r"{S} started", |_| Message::Started),
    ("], started", r"{S} started", |_| Message::Started),
    // Only fetchers start at other times too.
    ("]: Starting", r"INFO.*?\[Replica(?:Fetcher|AlterLogDirs)[^\]]*\]: Starting", |_| {
        Message::Routine
    }),
    ("]: Starting", r"INFO.*?\]: Starting(?:$| +\()", |_| Message::BrokerStarting),
    ("at path /brokers/ids/", r"Registered broker \d", |_| Message::BrokerStarting),
    (" logs in ", r"Loaded \d+ logs in ", |_| Message::BrokerStarting),
    // A new partition has these lines with offset 0.
    ("with initial high watermark", r"watermark [1-9]", |_| Message::BrokerStarting),
    ("[LogLoader partition=", r"INFO.*? offset [1-9]", |_| Message::BrokerStarting),
];

/// Words that identify a step without a pattern. Sources: Kafka 3.9.1 and 4.3.1, and logs of 4.4.0.
pub(super) const STEPS: &[&str] = &[
    // The process and its servers
    "Registered signal handlers",
    "rejectClientInitiatedRenegotiation",
    "KafkaConfig values:",
    "RemoteLogManagerConfig values:",
    "Transition from SHUTDOWN to STARTING",
    "Transition from STARTING to STARTED",
    "starting (kafka.server.KafkaServer)",
    "Cluster ID = ",
    "/meta.properties (kafka.server.KafkaServer)",
    "authorizerStart completed",
    "Completed initial ACL load",
    // The coordinators
    " Starting up.",
    " Startup complete.",
    "Starting ShareGroup",
    // ZooKeeper
    "Connecting to zookeeper on",
    "[ZooKeeperClient Kafka server]",
    "Client environment:",
    "Initiating client connection, connectString",
    "jute.maxbuffer value is",
    "zookeeper.request.timeout value is",
    "Opening socket connection to server",
    "Socket connection established, initiating session",
    "Session establishment complete",
    "Updated cache from existing None",
    "Creating /brokers/ids/",
    "znode at /brokers/ids/",
    // The metadata
    "[LogLoader partition=__cluster_metadata",
    "Initialized snapshots with IDs",
    "nitializeNewPublishers",
    "loader is still catching up",
    "loader finished catching up",
    "handleLoadSnapshot",
    "Publishing initial metadata",
    // The logs
    "Loading logs",
    "No logs found to be loaded",
    "Skipping recovery ",
    "Attempting recovery for all logs",
    "clean shutdown file was found",
    "Recovering unflushed segment",
    "Deleting segments as part of log recovery",
    "from interrupted swap operation",
    "Loading producer state from snapshot file",
    "Completed load of Log(",
    "Starting log cleanup with",
    "Starting log flusher with",
    "Starting the log cleaner",
    // The listeners
    "Updated connection-accept-rate",
    "-plane acceptor and processor",
    "Enabling request processing",
    "Awaiting socket connections on",
];

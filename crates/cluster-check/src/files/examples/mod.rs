//! An input of each kind, for readers who have none at hand.

/// Three brokers' `leader-epoch-checkpoint`.
pub const EPOCHS: &str = include_str!("epochs.txt");

/// Two brokers' `replication-offset-checkpoint`.
pub const HIGH_WATERMARKS: &str = include_str!("high-watermarks.txt");

/// The replication settings of a Docker Compose file with three combined nodes.
pub const COMPOSE: &str = include_str!("compose.yaml");

/// The output of `kafka-consumer-groups.sh --describe`.
pub const CONSUMER_GROUP: &str = include_str!("consumer-group.txt");

/// The logs of a broker and a producer, while two followers fall behind.
pub const LOG: &str = include_str!("log.txt");
